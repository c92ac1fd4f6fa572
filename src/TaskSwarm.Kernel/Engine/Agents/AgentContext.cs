using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Agents;

/// <summary>
/// What an agent can read and do during one reaction. Agents must not keep it: used after that reaction, or to act from
/// another thread, it throws <see cref="InvalidOperationException"/>.
/// </summary>
public sealed class AgentContext
{
    private readonly RegionCore _region;
    private readonly int _number;

    internal AgentContext(RegionCore region, int number)
    {
        _region = region;
        _number = number;
    }

    /// <summary>The reacting agent.</summary>
    public AgentId Self => Reading.Reacting.Id;

    /// <summary>The reacting agent's name.</summary>
    public string Name => Reading.Reacting.Name;

    /// <summary>The instant of the event.</summary>
    public SimTime Now => Reading.Now;

    /// <summary>The agent's random stream for its behaviour.</summary>
    public RandomStream Random => Acting.Reacting.Stream(StreamPurposes.Behaviour, _region.Seed);

    /// <summary>The world snapshot published at the start of the window.</summary>
    public WorldView World => Reading.World;

    /// <summary>The product of the speed faults on the agent; 1 without any.</summary>
    public double SpeedFactor
    {
        get
        {
            HasReadSpeed = true;
            return Speed;
        }
    }

    /// <summary>The <see cref="SpeedFactor"/>, without setting <see cref="HasReadSpeed"/>.</summary>
    internal double Speed => Reading.Reacting.SpeedFactor;

    /// <summary>Whether the agent's code has read <see cref="SpeedFactor"/> since this flag was reset, and so is taken
    /// to have applied the factor itself.</summary>
    internal bool HasReadSpeed { get; set; }

    /// <summary>The product of the scenario's misreporting factors on the agent's bids; 1 without any.</summary>
    public double BidFactor => Reading.Reacting.BidFactor;

    /// <summary>Another of the agent's random streams, independent of <see cref="Random"/>.</summary>
    /// <param name="purpose">A constant name.</param>
    public RandomStream Stream(string purpose) => Acting.Reacting.Stream(purpose, _region.Seed);

    /// <summary>The name of any agent.</summary>
    public string NameOf(AgentId agent) => Reading.Run.Agents.NameOf(agent);

    /// <summary>Sends a message through the network.</summary>
    /// <exception cref="ArgumentOutOfRangeException">There is no such agent.</exception>
    public void Send(AgentId to, IMessage message)
    {
        ArgumentNullException.ThrowIfNull(message);
        Acting.Send(to, message);
    }

    /// <summary>Sends a message that is a structure, without allocating memory in steady state.</summary>
    /// <remarks>The receiver must not keep the <see cref="IMessage"/> that it is given: its memory is reused after the
    /// reaction. A pattern such as <c>case Bid bid</c> makes a copy.</remarks>
    /// <exception cref="ArgumentOutOfRangeException">There is no such agent.</exception>
    public void Send<TMessage>(AgentId to, TMessage message)
        where TMessage : struct, IMessage => Acting.Send(to, message);

    /// <summary>Sends one message to several agents, in the given order.</summary>
    public void Broadcast(IReadOnlyList<AgentId> to, IMessage message)
    {
        ArgumentNullException.ThrowIfNull(to);
        RegionCore region = Acting;
        for (int i = 0; i < to.Count; i++)
        {
            ArgumentNullException.ThrowIfNull(message);
            region.Send(to[i], message);
            if (i > 0)
            {
                region.MarkAsCopy();
            }
        }
    }

    /// <summary>Sets a timer; it may be shorter than the lookahead.</summary>
    /// <param name="delay">Above zero.</param>
    /// <param name="tag">Passed to <see cref="Agent.OnTimer"/>.</param>
    public TimerId Schedule(SimDuration delay, IMessage tag)
    {
        ArgumentNullException.ThrowIfNull(tag);
        return Acting.Schedule(delay, tag);
    }

    /// <summary>
    /// Puts a question to somebody outside the run. The agent gets an <see cref="Answer"/> from
    /// <see cref="AgentId.Outside"/> after a simulated time, however long the responder really takes. The answer is
    /// stored with the run, and the same question is never asked again.
    /// </summary>
    /// <param name="question">The question.</param>
    /// <param name="delay">The simulated time until the answer; above zero. All questions that are asked within this
    /// time can be in flight together.</param>
    public void Ask(Question question, SimDuration delay)
    {
        ArgumentNullException.ThrowIfNull(question);
        Acting.Schedule(delay, new AnswerDue(question));
        Acting.Run.Gateway.Begin(question);
    }

    /// <summary>Cancels a pending timer of this agent. A timer that has fired must not be cancelled.</summary>
    public void Cancel(TimerId timer) => Acting.Reacting.Cancel(timer);

    /// <summary>Publishes the agent's position and velocity; other agents see them from the next window on.</summary>
    /// <exception cref="ArgumentException">A component is infinite or NaN.</exception>
    public void Publish(Body body) => Acting.Publish(body);

    /// <summary>Emits a domain event.</summary>
    public void Emit(DomainEvent domainEvent)
    {
        ArgumentNullException.ThrowIfNull(domainEvent);
        Acting.Emit(domainEvent);
    }

    /// <summary>Writes to the program's log at the level Information, with the run, the simulated time and the agent.
    /// The entry is not stored with the run, and is no part of its digest. Without a log, nothing happens.</summary>
    /// <param name="messageTemplate">A constant with named properties: <c>"queue has {Length} jobs"</c>.</param>
    /// <param name="values">The properties' values, in order. Agents and tasks are logged by name.</param>
    public void Log(string messageTemplate, params ReadOnlySpan<object?> values)
    {
        ArgumentNullException.ThrowIfNull(messageTemplate);
        RunCore run = Acting.Run;
        run.Log?.Write(run, Self, Now, messageTemplate, values);
    }

    /// <summary>
    /// Requests a new agent. It starts one lookahead from now; then <see cref="AgentSpawned"/> reports its number.
    /// </summary>
    /// <remarks>Once an agent has created another, the run takes no more snapshots. A resume then simulates from the
    /// last snapshot before that, or from the start if there is none.</remarks>
    public void Spawn(AgentBlueprint blueprint)
    {
        ArgumentNullException.ThrowIfNull(blueprint);
        Acting.Spawn(blueprint);
    }

    /// <summary>Permanently removes this agent from the run after the reaction.</summary>
    /// <param name="reason">Why; a text is only shown.</param>
    public void Stop(Reason reason) => Acting.StopReacting(reason);

    /// <summary>Ends the whole run at the end of this window.</summary>
    /// <param name="reason">Why; a text is only shown.</param>
    public void FinishRun(Reason reason) => Acting.Finish(reason);

    /// <summary>Moves the messages that this reaction has sent to an agent so far into a queue, in order, so that they
    /// are not transmitted.</summary>
    internal void Intercept(AgentId to, Queue<IMessage> taken) => Acting.Intercept(to, taken);

    /// <summary>Whether the user's code makes bids, as a class of this program or from outside the run.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public bool HasOutsideBids => Reading.Run.Simulation.HasUserBids;

    /// <inheritdoc cref="Simulation.BidRule"/>
    internal Type? BidRule => Reading.Run.Simulation.BidRule;

    /// <summary>Whether the reacting agent is one of the <see cref="Simulation.Bidders"/>.</summary>
    internal bool IsAmongBidders => Reading.Run.Simulation.Bidders?.Contains(Self) != false;

    /// <inheritdoc cref="AnswerGateway.NoteNeeded"/>
    internal void NoteConsulted(string responder) => Acting.Run.Gateway.NoteNeeded(responder);

    /// <inheritdoc cref="Simulation.HasOutsideAwards"/>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public bool HasOutsideAwards => Reading.Run.Simulation.HasOutsideAwards;

    /// <summary>Blocks the reaction until a question is answered; no simulated time passes.</summary>
    internal string Consult(Question question) => Acting.Run.Questions.AwaitAnswer(question).Text;

    /// <inheritdoc cref="AnswerGateway.Converse"/>
    internal void Converse(ExternalAgentDialogue dialogue) => Acting.Run.Questions.Converse(dialogue);

    /// <inheritdoc cref="Simulation.ForkKey"/>
    internal ulong ForkKey => Reading.Run.Simulation.ForkKey;

    /// <summary>How many agents the run had at its start, not counting those that forks have added.</summary>
    internal int AgentsAtStart =>
        (Reading.Run.Simulation.Past is [var (_, first), ..] ? first : Reading.Run.Simulation).Agents.Count;

    /// <summary>
    /// The next message or timer tag that the agent will handle at the current instant; null if there is none.
    /// </summary>
    internal IMessage? Following => Reading.Due.NextAt(Now);

    /// <summary>The main agent of the reacting machine. A <see cref="Companion"/> uses this to reach the agent that it
    /// runs beside.</summary>
    internal Agent Machine => Reading.Reacting.Agent;

    /// <summary>Whether the machine's main agent has a pending timer whose delay is at most one heartbeat.</summary>
    internal bool HasTimerWithinHeartbeat => Reading.Reacting.NearTimerAt > Now;

    /// <summary>How a leader is replaced when it fails; null if the scenario gives it no successors.</summary>
    internal Role? RoleOf(AgentId leader) => Reading.Run.Succession.RoleOf(leader);

    /// <inheritdoc cref="RegionCore.SendControl"/>
    internal void SendControl(IReadOnlyList<AgentId> to, IControlMessage message) => Acting.SendControl(to, message);

    /// <summary>Sets a timer on the control channel.</summary>
    internal void ScheduleControl(SimDuration delay, IControlMessage tag) => Acting.ScheduleControl(delay, tag);

    /// <inheritdoc cref="RegionCore.PassOn"/>
    internal void PassOn(AgentId sender, AirFrame frame, SimTime start) => Acting.PassOn(sender, frame, start);

    /// <summary>How long the agent's radio needs to send what it has queued, and a message to some agents; zero if the
    /// bandwidth is unlimited. Other agents' use of a shared channel is not known.</summary>
    internal SimDuration TimeToSend(IReadOnlyList<AgentId> to, int bytes)
    {
        RegionCore region = Reading;
        NetworkModel network = region.Run.Simulation.Network;
        if (network.FixedDelay is not null)
        {
            return SimDuration.Zero;
        }

        var time = new SimDuration(Math.Max(0, (region.Reacting.Link.BusyUntil - Now).Micros));
        foreach (AgentId receiver in to)
        {
            var crossing = new NetworkModel.Crossing(
                Self, region.Reacting.NetworkGroup, receiver, region.Run.Agents.NetworkGroupOf(receiver), bytes, Now);
            time += NetworkModel.IsOfEnvironment(crossing) ? default : network.LinkOf(crossing).AirtimeOf(bytes);
        }

        return time;
    }

    /// <summary>Whether the agent's radio has a large message to send, behind which all but urgent ones wait.</summary>
    internal bool IsSendingLarge => Reading.Reacting.Link.LargeUntil > Now;

    /// <summary>The delays of the link to an agent, as the scenario states them.</summary>
    /// <returns>The shortest round-trip time, and the longest time by which a message can overtake an earlier
    /// message.</returns>
    internal (SimDuration RoundTrip, SimDuration Reordering) DelaysTo(AgentId other)
    {
        RegionCore region = Reading;
        return region.Run.Simulation.Network.DelaysBetween(
            region.Reacting.NetworkGroup, region.Run.Agents.NetworkGroupOf(other));
    }

    /// <inheritdoc cref="NetworkModel.LongestDelay"/>
    internal SimDuration LongestDelay => Reading.Run.Simulation.Network.LongestDelay;

    /// <summary>The longest round-trip time of a short message to an agent and its answer, without queueing.</summary>
    internal SimDuration LongestRoundTripTo(AgentId other)
    {
        const int Bytes = 128;
        (LinkSpec there, LinkSpec back) = LinksTo(other);
        return there.LongestDelay + back.LongestDelay + ((there.AirtimeOf(Bytes) + back.AirtimeOf(Bytes)) * there.Hops);
    }

    /// <summary>Whether the scenario has another agent whose class matches a predicate. Always true if the reacting
    /// agent was spawned.</summary>
    internal bool HasOtherAgent(Func<Type, bool> fits)
    {
        RunAgentRegistry agents = Reading.Run.Agents;
        return agents.IsSpawned(Self) || Enumerable.Range(0, Reading.Run.Simulation.Agents.Count)
            .Any(index => index != Self.Index && fits(agents.TypeOf(new AgentId(index))));
    }

    /// <inheritdoc cref="NetworkModel.IsLossy"/>
    internal bool IsNetworkLossy =>
        Reading.Run.Simulation.Network is var network && (network.IsLossy || (network.Fades && World.HasBody(Self)));

    /// <summary>
    /// Whether messages to or from an agent can queue, because the link has a limited bandwidth in either direction.
    /// </summary>
    internal bool MayQueueTo(AgentId other) =>
        LinksTo(other) is { There.BitsPerSecond: > 0 } or { Back.BitsPerSecond: > 0 };

    private (LinkSpec There, LinkSpec Back) LinksTo(AgentId other)
    {
        RegionCore region = Reading;
        return region.Run.Simulation.Network.LinksBetween(
            region.Reacting.NetworkGroup, region.Run.Agents.NetworkGroupOf(other));
    }

    /// <summary>The link between two agents that have radios, as the scenario states it.</summary>
    internal LinkSpec LinkBetween(AgentId from, AgentId to) => Reading.Run.Simulation.Network.LinkOf(
        new(from, Reading.Run.Agents.NetworkGroupOf(from), to, Reading.Run.Agents.NetworkGroupOf(to), 0, Now));

    /// <summary>Records for readers a message that the agent has passed to itself without the network.</summary>
    internal void RecordOwn(IMessage message, bool isSent) =>
        Acting.RecordMessage(Acting.Reacting, isSent, Self, message);

    /// <summary>Counts the time until an instant as negotiation, in a protocol that has rounds instead of calls.
    /// </summary>
    internal void CountNegotiationUntil(SimTime until) => Acting.Reacting.Negotiation.Wait(Now, until);

    /// <summary>Whether another agent is within the range of the link to it.</summary>
    internal bool IsInRange(AgentId other) => Reading.Run.Simulation.Network.IsInRange(
        new(Self, Reading.Reacting.NetworkGroup, other, Reading.Run.Agents.NetworkGroupOf(other), 0, Now), World);

    /// <summary>Decides which agents hear the frequent broadcasts that are not simulated as messages.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Broadcasts Broadcasts => Reading.Run.Broadcasts;

    /// <summary>
    /// When a data transfer from another agent to this one was interrupted before its end; null if it was not.
    /// </summary>
    internal SimTime? BrokeOffAt(AgentId sender, SimTime since, SimTime end) =>
        Reading.Run.Transfers.BrokeOffAt(sender, Self, since, SimTime.Min(end, Now), World);

    /// <summary>How long a transfer to or from another agent's starting place has been stalled so far, by network cuts
    /// or by this agent's silence.</summary>
    internal SimDuration TimeCutFrom(AgentId place, SimTime since, SimTime end) =>
        Reading.Run.Transfers.TimeCut(Self, place, since, SimTime.Min(end, Now));

    /// <summary>Whether a load can be taken at the agent's position. Agents cannot sense loads anywhere else.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public bool FindsLoad(int load, Vec3 here) => Reading.Run.Loads.IsAtHand(load, here);

    /// <summary>Whether a load that the agent has taken is still with it.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public bool HoldsLoad(int load) => Reading.HoldsLoad(load);

    /// <summary>Takes a load that the agent has found. If another agent took it earlier in the same window, this agent
    /// gets <see cref="AnotherWasQuicker"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void TakeLoad(int load, Vec3 here) => Acting.MoveLoad(load, here, isTaken: true);

    /// <summary>Puts down a load that the agent holds, so that any agent can take it there.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void LeaveLoad(int load, Vec3 here) => Acting.MoveLoad(load, here, isTaken: false);

    /// <summary>Whether an agent's class is or derives from a type. Agents may know each other's class, but not each
    /// other's state.</summary>
    internal bool IsA<TAgent>(AgentId agent) => Reading.Run.Agents.TypeOf(agent).IsAssignableTo(typeof(TAgent));

    /// <summary>The region, for reading; throws once this context's reaction has returned.</summary>
    private RegionCore Reading => _region.OpenContext == _number ? _region : ThrowExpired();

    /// <summary>
    /// The region, for changes; throws once this context's reaction has returned, and on any other thread.
    /// </summary>
    private RegionCore Acting => _region.OpenContext == _number && _region.IsOnItsThread ? _region : ThrowExpired();

    [DoesNotReturn]
    private static RegionCore ThrowExpired() => throw new InvalidOperationException(
        "An AgentContext was used after its reaction had returned, or on another thread. Use the context that the "
        + "current reaction was given; to act later, call context.Schedule(delay, tag) and go on in OnTimer.");
}

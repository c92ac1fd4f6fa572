using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <summary>
/// One agent with its kernel state: the agent object, its streams, counters, digest and failures. Hosts decide where
/// and when a cell takes its turn; the cell defines what the turn does, so every host produces the same run.
/// </summary>
/// <remarks>The class has four files: turns, failures, succession and companions. They are one class because all change
/// the same fields during a turn.</remarks>
public sealed partial class AgentCell
{
    private readonly AgentBlueprint _blueprint;
    [Transient]
    private string? _firstPurpose;
    [Transient]
    private RandomStream? _firstStream;
    private RareState? _rare;
    private NegotiationMeter? _negotiation;
    [Transient]
    private Agent? _agent;

    internal AgentCell(AgentId id, string name, AgentBlueprint blueprint, int squad)
    {
        Id = id;
        Name = name;
        _blueprint = blueprint;
        Squad = squad;
        Digest = StableHash.Of(name);
    }

    /// <summary>The agent's number.</summary>
    public AgentId Id { get; }

    /// <summary>The agent's name.</summary>
    public string Name { get; }

    /// <summary>The number of the agent's squad in <see cref="Simulation.Squads"/>.</summary>
    public int Squad { get; }

    /// <summary>The agent's life-cycle state.</summary>
    public AgentStatus Status { get; private set; }

    /// <summary>The agent; a new instance after each restart.</summary>
    /// <exception cref="InvalidOperationException">It runs in another process.</exception>
    [Transient]
    public Agent Agent
    {
        get => _agent ?? Elsewhere();
        private set => _agent = value;
    }

    /// <summary>The hash of all events that the agent handled or emitted.</summary>
    public ulong Digest { get; internal set; }

    internal int NetworkGroup => NetworkModel.GroupOf(_blueprint);

    internal bool IsEnvironment => _blueprint.IsEnvironment;

    internal bool IsLeader => _blueprint.IsLeader;

    internal int Incarnation { get; private set; } = 1;

    internal long Sequence { get; set; }

    internal long Emitted { get; set; }

    /// <summary>How many messages it has sent through the network.</summary>
    internal long Sent { get; set; }

    /// <summary>Allocated when the agent first negotiates.</summary>
    internal NegotiationMeter Negotiation => _negotiation ??= new NegotiationMeter();

    internal NegotiationCost NegotiationCost => _negotiation?.Cost ?? default;

    internal LinkQueue Link;

    internal double SpeedFactor => _rare?.SpeedFactor ?? 1;

    internal double BidFactor => _rare?.BidFactor ?? 1;

    /// <summary>Whether the machine on which the agent runs is under a <see cref="Fault.Silence"/>.</summary>
    internal bool IsSilent => _rare is not null && (Holder == Id ? _rare.Silences > 0 : _rare.Tenure!.IsHolderSilent);

    /// <summary>Whether the agent's state is checkpointed for a restart.</summary>
    [Transient]
    internal bool Checkpoints { get; set; }

    /// <summary>Whether an exception counts as a crash, about which the squad's policy decides.</summary>
    [Transient]
    internal bool AreBugsSupervised { get; init; }

    private RareState Rare => _rare ??= new RareState();

    internal int NextChild() => Rare.Children++;

    /// <summary>The agent's random stream for a purpose. The first stream has a fast path: most agents have at most
    /// one, and a purpose is usually the same string object.</summary>
    internal RandomStream Stream(string purpose, ulong seed) =>
        ReferenceEquals(_firstPurpose, purpose) ? _firstStream! : FindOrOpen(purpose, seed);

    private RandomStream FindOrOpen(string purpose, ulong seed)
    {
        if ((_firstPurpose ??= purpose) == purpose)
        {
            return _firstStream ??= new RandomStream(seed, Name, purpose);
        }

        foreach ((string known, RandomStream stream) in Rare.OtherStreams ??= [])
        {
            if (known == purpose)
            {
                return stream;
            }
        }

        var opened = new RandomStream(seed, Name, purpose);
        Rare.OtherStreams!.Add((purpose, opened));
        return opened;
    }

    /// <summary>Writes the state between two windows: the cell's fields, the positions of its streams, the
    /// agent.</summary>
    internal void Capture(StateWriter writer)
    {
        writer.Write(Name);
        AgentState.Write(writer, this);
        IEnumerable<(string Purpose, RandomStream Stream)> streams =
            _firstStream is null ? [] : [(_firstPurpose!, _firstStream), .. _rare?.OtherStreams ?? []];
        FieldCodec<IReadOnlyList<(string, ulong)>>.Write(
            writer, [.. streams.Select(static s => (s.Purpose, s.Stream.Position))]);
        AgentState.Write(writer, Agent);
    }

    internal void Restore(StateReader reader, ulong seed)
    {
        string? name = reader.ReadString();
        if (name != Name)
        {
            throw new InvalidOperationException($"the state belongs to agent {name}, but the scenario has {Name}");
        }

        AgentState.Read(reader, this);
        foreach ((string purpose, ulong position) in reader.Read<IReadOnlyList<(string, ulong)>>())
        {
            // Purposes are compared by reference first, so this must be the interned object that all constants share.
            Stream(string.Intern(purpose), seed).Position = position;
        }

        AgentState.Read(reader, _agent ??= _blueprint.Create());
    }

    /// <summary>Creates the agent as it is at the start of the run.</summary>
    internal void CreateAgent()
    {
        Agent = _blueprint.Create();
        AsyncReactionCheck.Refuse(Agent.GetType());
        AgentState.RequireKept(Agent);
    }

    private Agent Elsewhere() => throw new InvalidOperationException($"Agent {Name} lives in another process.");

    /// <summary>Applies the agent's final state, received from the process that runs it.</summary>
    internal void EndRemotely(ulong digest, long emitted, AgentStatus status, AgentMessagesAndDistance tally)
    {
        Sent = tally.Sent;
        if (tally.Negotiation != NegotiationCost)
        {
            _negotiation = NegotiationMeter.Of(tally.Negotiation);
        }

        if (tally.Metres is not null)
        {
            Rare.RemoteMetres = tally.Metres;
        }

        Digest = digest;
        Emitted = emitted;
        Status = status;
    }

    /// <summary>Marks the agent as stopped by the process that runs it.</summary>
    internal void StopRemotely() => Status = AgentStatus.Stopped;

    /// <summary>How many messages the agent has sent, and how far it has travelled. An agent that is down counts its
    /// travel up to its crash.</summary>
    internal AgentMessagesAndDistance TallyAt(SimTime end)
    {
        SimTime until = Status == AgentStatus.Up ? end : _rare?.CrashedAt ?? end;
        return new AgentMessagesAndDistance(
            Sent, _agent is null ? _rare?.RemoteMetres : _agent.Embodied.MetresUntil(until), NegotiationCost);
    }

    internal void Cancel(TimerId timer) => (Rare.CancelledTimers ??= []).Add(timer.Sequence);

    /// <summary>Handles the agent's events of the window, in order.</summary>
    /// <param name="region">The agent's region, which has opened the window.</param>
    /// <returns>Null when all are handled.</returns>
    public AgentCrash? TakeTurn(RegionCore region)
    {
        region.Due.BeginTurn(Id);
        return HandleEvents(region);
    }

    /// <summary>
    /// Continues after a crash: a new instance replaces the failed one and handles the rest of the window.
    /// </summary>
    /// <returns>Null when all events are handled; else the agent has crashed again.</returns>
    public AgentCrash? Resume(RegionCore region)
    {
        if (_rare?.InterruptedTurn is not Envelope[] rest)
        {
            return null;
        }

        _rare.InterruptedTurn = null;
        region.Due.ContinueTurn(rest);
        RegionCore? outer = region.EnterThread();
        AgentCrash? crash = HandleEvents(region);
        region.LeaveThread(outer);
        return crash;
    }

    /// <summary>Prefetches what a turn accesses.</summary>
    internal void ReadAhead()
    {
        Prefetch.ReadObject(_agent);
        Prefetch.ReadObject(_firstStream);
    }

    private AgentCrash? HandleEvents(RegionCore region)
    {
        while (region.Due.HasNext)
        {
            ref readonly Envelope envelope = ref region.Due.Next();
            region.Events++;
            region.Run.Tap?.OnDue(this, envelope);
            if (HandleSafely(region, envelope) is AgentCrash crash)
            {
                Rare.InterruptedTurn = region.Due.Rest();
                return crash;
            }
        }

        return null;
    }

    /// <summary>Handles an event, and catches exceptions from creating, saving or restoring the agent. Reactions catch
    /// their own exceptions.</summary>
    private AgentCrash? HandleSafely(RegionCore region, in Envelope envelope)
    {
        try
        {
            return HandleOne(region, envelope);
        }
        catch (Exception error)
        {
            region.Begin(this, envelope.Time);
            return Fail(region, envelope.Time, envelope.Payload.GetType().Name, error);
        }
    }

    private AgentCrash? HandleOne(RegionCore region, in Envelope envelope)
    {
        // A control message in a frame for the shared channel is handled like any other frame, so check the type too.
        if (ControlChannel.Has(envelope.Sequence) && envelope.Payload is IControlMessage)
        {
            return HandleControl(region, envelope);
        }

        // Messages of other agents need no type check.
        if (envelope.TimerOf != 0 || envelope.Sender.Index < 0)
        {
            if (envelope.Payload is KernelCommand command)
            {
                return HandleCommand(region, envelope.Time, command);
            }

            RecordInput(region, envelope);
        }

        if (envelope.TimerOf == 0 && region.HasBrokenOff(envelope))
        {
            region.CountDropped(envelope);
            return null;
        }

        if (Protocol is not null && envelope.Payload is IStatusMessage)
        {
            Protocol.OnStatus(region, this, envelope);
        }

        if (Status != AgentStatus.Up)
        {
            region.CountDropped(envelope);
            return Status == AgentStatus.Down && envelope.TimerOf == Incarnation && MovingBody is { } body
                ? MoveWhileDown(region, envelope.Time, body, envelope.Payload)
                : null;
        }

        if (!IsInRoleProtocol)
        {
            return HandleForAgent(region, envelope);
        }

        // A reaction may move the envelope in memory.
        SimTime now = envelope.Time;
        AgentId sender = envelope.Sender;
        long sequence = envelope.Sequence;
        AgentCrash? crash = HandleForAgent(region, envelope);
        WakeCompanions(region, now, heard: sender, sequence);
        return crash;
    }

    private AgentCrash? HandleForAgent(RegionCore region, in Envelope envelope)
    {
        if (envelope.TimerOf != 0 && IsObsolete(envelope))
        {
            return null;
        }

        if (MayBeSucceeded && CheckHolder(region, envelope.Time) is AgentCrash deposed)
        {
            region.CountDropped(envelope);
            return deposed;
        }

        // An agent with a journal needs no periodic checkpoints: the journal is always more recent.
        if (Checkpoints && !Agent.KeepsJournal
            && envelope.Time - Rare.CheckpointAt >= region.PolicyOf(this).CheckpointEvery)
        {
            SaveCheckpoint(envelope.Time);
        }

        return Protocol?.TryDefer(region, this, envelope) == true ? null : React(region, envelope, isRecorded: false);
    }

    /// <summary>
    /// Records a message from outside as an event, even if the agent is down, since a replay must deliver it again.
    /// </summary>
    private void RecordInput(RegionCore region, in Envelope envelope)
    {
        if (envelope.Sender == AgentId.Outside)
        {
            // The memory of a message is reused once it has been handled.
            IMessage message = MessageBoxPool.Keep(envelope.Payload);
            region.Begin(this, envelope.Time).Emit(new InputReceived(envelope.Sequence, message));
            region.Commit(this);
        }
    }

    internal bool IsObsolete(in Envelope timer) =>
        timer.TimerOf != Incarnation || _rare?.CancelledTimers?.Remove(timer.Sequence) == true;

    /// <summary>Lets the agent react to a timer or a message. <paramref name="isRecorded"/> says that the message's
    /// arrival has already been recorded for readers.</summary>
    internal AgentCrash? React(RegionCore region, in Envelope envelope, bool isRecorded)
    {
        ulong digest = Digest;
        long emitted = Emitted;
        long sequence = Sequence;
        AgentContext context = region.Begin(this, envelope.Time);
        Digest = StableHash.Combine(
            StableHash.Combine(Digest, (ulong)envelope.Time.Micros),
            ((ulong)(uint)envelope.Sender.Index << 32) ^ (ulong)envelope.Sequence);
        try
        {
            if (envelope.TimerOf != 0)
            {
                HandleTimer(region, context, envelope);
            }
            else
            {
                Agent.OnMessage(context, envelope.Sender, envelope.Payload);
                if (!isRecorded)
                {
                    _negotiation?.OnReceived(region.Now, envelope.Payload, IsLeader);
                    region.RecordMessage(this, isSent: false, envelope.Sender, envelope.Payload);
                }
            }

            region.Commit(this);
            if (envelope.TimerOf == 0)
            {
                region.Release(envelope.Payload);
            }
        }
        catch (Exception error)
        {
            Digest = digest;
            Emitted = emitted;
            Sequence = sequence;
            return Fail(region, envelope.Time, envelope.Payload.GetType().Name, error);
        }

        KeepJournal(envelope.Time);
        return null;
    }

    /// <summary>Passes a timer to the agent. For an <see cref="AnswerDue"/>, delivers the answer instead and records it
    /// as an input, so that the digest covers it.</summary>
    private void HandleTimer(RegionCore region, AgentContext context, in Envelope timer)
    {
        if (timer.Payload is not AnswerDue due)
        {
            Agent.OnTimer(context, timer.Payload);
            return;
        }

        Response got = region.Run.Questions.AwaitAnswer(due.Question);
        var answer = new Answer(due.Question, got.Text, got.IsRefusal, got.InputTokens, got.OutputTokens);
        context.Emit(new InputReceived(timer.Sequence, answer));
        Agent.OnMessage(context, AgentId.Outside, answer);
    }
}

/// <summary>An agent crashed, by the scenario or by a bug; <see cref="AgentCell.Resume"/> handles the rest of its
/// window.</summary>
/// <param name="Directive">The directive for the supervisor.</param>
/// <param name="Cause">Why.</param>
public sealed record AgentCrash(SupervisionDirective Directive, Reason Cause)
{
    /// <summary>The number of the last squad that an escalated failure has reached.</summary>
    internal int? EscalatedTo { get; init; }
}

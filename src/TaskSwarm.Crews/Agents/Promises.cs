using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.Crews.Agents;

/// <summary>
/// Compares the speed that agents promise in their bids with the speed that they deliver. Once an agent has been slower
/// than promised twice in a row, any speed it promises above the planned speed is discounted. Merely taking longer than
/// planned is not a broken promise: that happens to honest agents too.
/// </summary>
internal sealed class Promises(CrewState crew)
{
    /// <summary>A promise is broken if the work takes more than this multiple of the promised time.</summary>
    private const double Tolerance = 1.1;

    private const int MaxBroken = 2;

    /// <summary>
    /// For each agent that has promised more than the planned speed: the ratio of promised to planned speed in its last
    /// bid, and the number of consecutive broken promises.
    /// </summary>
    private readonly SortedDictionary<int, (double Haste, int Broken)> _records = [];

    /// <summary>See <see cref="ContractNetInitiator.FactorOf"/>.</summary>
    [Transient]
    public Func<AgentId, double> FactorOfFailures { get; set; } = static _ => 1;

    /// <summary>The factor by which an agent's prices and reported costs are raised in a re-auction.</summary>
    public double DiscountOf(int agent) => HasteOf(agent) * FactorOfFailures(CrewAgents.AgentOf(agent));

    /// <summary>
    /// Records the speed that a proposal promises, and returns its cost multiplied by <see cref="HasteOf"/>.
    /// </summary>
    public double Weigh(int agent, Propose proposal)
    {
        long planned = crew.ExpectedMicros(agent, proposal.Conversation.Task.Number);
        double haste = proposal.Terms is { Start: SimTime start, End: SimTime end }
            ? (double)planned / Math.Max(1, (end - start).Micros)
            : 1;
        if (haste > Tolerance)
        {
            _records[agent] = (haste, _records.GetValueOrDefault(agent).Broken);
        }
        else
        {
            _records.Remove(agent);
        }

        return proposal.Cost * HasteOf(agent);
    }

    public void Forget(int agent) => _records.Remove(agent);

    /// <summary>Checks whether an agent kept its promised speed on a task that it did alone.</summary>
    /// <returns><c>Outdated</c> if the agent has just become discounted; otherwise <c>None</c>.</returns>
    public AllocationChange Judge(AgentContext context, int agent, InformDone report)
    {
        int task = report.Conversation.Task.Number;
        if (!_records.TryGetValue(agent, out (double Haste, int Broken) record)
            || crew[task] is not { Phase: TaskPhase.Running, Team: [int holder] } || holder != agent)
        {
            return AllocationChange.None;
        }

        long took = (report.CompletedAt - crew[task].Start).Micros;
        int broken = took * record.Haste > Tolerance * crew.ExpectedMicros(agent, task) ? record.Broken + 1 : 0;
        _records[agent] = (record.Haste, broken);
        if (broken != MaxBroken)
        {
            return AllocationChange.None;
        }

        context.Emit(new BidderDiscounted(agent, Math.Round(record.Haste, 3)));
        return AllocationChange.Outdated;
    }

    /// <summary>1 while an agent is believed.</summary>
    private double HasteOf(int agent) =>
        _records.TryGetValue(agent, out (double Haste, int Broken) record) && record.Broken >= MaxBroken
            ? record.Haste
            : 1;
}

/// <summary>
/// From now on the dispatcher multiplies the bids of the agent with index <c>Agent</c> by <c>Factor</c>.
/// </summary>
internal sealed record BidderDiscounted(int Agent, double Factor) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note =>
        new("no longer believes the bids of an agent", IsFault: true, Other: CrewAgents.AgentOf(Agent));
}

/// <summary>Lists the discounted agents among the problems of a run.</summary>
internal sealed class PromiseLog(CrewPlan plan) : IRunReader, ITroubleSource
{
    private readonly SortedDictionary<int, double> _factors = [];

    public IReadOnlyList<string> Troubles =>
    [
        .. _factors.Select(each => plan.Whole.Agents[each.Key].Name
            + Invariant($" repeatedly promised {each.Value:0.#} times its real speed, so its later bids were raised")),
    ];

    public void OnEvent(in EventRecord record)
    {
        if (record.Event is BidderDiscounted discounted)
        {
            _factors[discounted.Agent] = discounted.Factor;
        }
    }
}

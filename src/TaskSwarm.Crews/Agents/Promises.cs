using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.Crews.Agents;

/// <summary>
/// Compares the pace that agents promise in their bids with the one that they keep. Once an agent has been slower than
/// promised twice in a row, what it promises beyond the plan's pace is no longer believed. Work that takes longer than
/// planned is no broken promise: that happens to honest agents too.
/// </summary>
internal sealed class Promises(CrewState crew)
{
    /// <summary>A promise is broken by work that takes this many times as long.</summary>
    private const double Tolerance = 1.1;

    private const int MaxBroken = 2;

    /// <summary>Of the agents that have promised more than the plan's pace: how many times that pace in their last bid,
    /// and how many promises they have broken in a row.</summary>
    private readonly SortedDictionary<int, (double Haste, int Broken)> _records = [];

    /// <summary>The factor by which an agent's bids and reported costs are raised; 1 while it is believed.</summary>
    public double DiscountOf(int agent) =>
        _records.TryGetValue(agent, out (double Haste, int Broken) record) && record.Broken >= MaxBroken
            ? record.Haste
            : 1;

    /// <summary>Notes what a proposal promises, and returns the cost with which it competes.</summary>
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

        return proposal.Cost * DiscountOf(agent);
    }

    /// <summary>Judges the report of a task that an agent has done alone.</summary>
    /// <returns>That the plan is outdated, if the agent is discounted from now on.</returns>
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
}

/// <summary>The dispatcher raises the bids of the agent with an index by a factor from now on.</summary>
internal sealed record BidderDiscounted(int Agent, double Factor) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note =>
        new("no longer believes the bids of an agent", IsFault: true, Other: CrewAgents.AgentOf(Agent));
}

/// <summary>Names the agents that were discounted.</summary>
internal sealed class PromiseLog(CrewPlan plan) : IRunReader, ITroubleSource
{
    private readonly SortedDictionary<int, double> _factors = [];

    public IReadOnlyList<string> Troubles =>
    [
        .. _factors.Select(each => Invariant(
            $"{plan.Whole.Agents[each.Key].Name} kept promising {each.Value:0.#} times its pace, and was discounted")),
    ];

    public void OnEvent(in EventRecord record)
    {
        if (record.Event is BidderDiscounted discounted)
        {
            _factors[discounted.Agent] = discounted.Factor;
        }
    }
}

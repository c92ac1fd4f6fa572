using System.Numerics;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>An initiator now multiplies the bids of an agent by <c>Factor</c>, since the agent has failed
/// <c>Failed</c> of its last <c>Awards</c> awards.</summary>
internal sealed record BidsRaised(AgentId Bidder, int Failed, int Awards, double Factor) : DomainEvent;

/// <summary>An agent with a lower bid has not won a task, because of its record.</summary>
internal sealed record RecordDecided(TaskId Task, AgentId PassedOver, int Failed, int Awards, double Factor)
    : DomainEvent, IExplainedEvent
{
    public EventExplanation Explain() => EventExplanation.Of(
        ExplanationKind.Plan, Task,
        $"counts the bid of {PassedOver} {Factor:0.##} times, which has failed {Failed} of its last {Awards} awards");
}

/// <summary>What an initiator has seen of how its bidders keep their awards, and what it therefore expects their bids
/// to cost. Only an agent that fails clearly more often than the others has its bids raised. Silence is no failure,
/// since a lost message looks the same; it becomes one if the agent turns out to have restarted.</summary>
internal sealed class BidderRecords
{
    /// <summary>A record holds the outcomes of so many awards.</summary>
    private const int Remembered = 12;
    private const int LeastFailures = 3;

    /// <summary>Failures are put down to chance unless that is less likely than this.</summary>
    private const double Significance = 0.001;

    /// <summary>The others' rate of failures is estimated as if they had also failed half of one in so many awards.
    /// </summary>
    private const double PriorAwards = 5;

    /// <summary>A failure comes on average when about half of the work is done.</summary>
    private const double ShareLost = 0.5;

    /// <summary>An agent whose bids are raised may win nothing, and so could not show that it has recovered. Its oldest
    /// failure is forgotten whenever the initiator has had so many results for each agent that it knows.</summary>
    private const int ResultsToForget = 2;

    private readonly Dictionary<AgentId, Record> _records = [];
    private readonly SortedSet<AgentId> _raised = [];
    private int _results;

    /// <summary>By how much an agent's costs can be expected to exceed its bids; 1 for most.</summary>
    public double FactorOf(AgentId agent) => _raised.Count > 0 && _raised.Contains(agent) ? _records[agent].Factor : 1;

    /// <summary>What a bid can be expected to cost. A bid may be negative, as for a profit.</summary>
    public double Expected(AgentId bidder, double cost) =>
        FactorOf(bidder) is > 1 and double factor ? cost + ((factor - 1) * Math.Abs(cost)) : cost;

    public void OnAwarded(AgentId agent, SimTime now)
    {
        Record record = Of(agent);
        record.MayFail = true;
        record.AwardedAt = now;
    }

    public void OnDone(AgentContext context, AgentId agent)
    {
        Record record = Of(agent);
        record.Add(isFailure: false);
        record.MayFail = true;
        if (_raised.Count == 0)
        {
            return;
        }

        bool forgets = ++_results >= ResultsToForget * _records.Count;
        _results = forgets ? 0 : _results;
        foreach (AgentId raised in _raised.Where(one => forgets || one == agent).ToArray())
        {
            if (forgets)
            {
                _records[raised].ForgetOldestFailure();
            }

            Judge(context, raised);
        }
    }

    /// <summary>One crash counts once, however many awards it takes.</summary>
    public void OnFailed(AgentContext context, AgentId agent)
    {
        Record record = Of(agent);
        record.WasSilent = false;
        if (record.MayFail)
        {
            record.MayFail = false;
            record.Add(isFailure: true);
            Judge(context, agent);
        }
    }

    /// <summary>An agent has lost awards by its silence.</summary>
    public void OnSilent(AgentId agent) => Of(agent).WasSilent = true;

    public void OnBack(AgentContext context, AgentId agent, SimTime upSince)
    {
        if (_records.GetValueOrDefault(agent) is not { WasSilent: true } record)
        {
            return;
        }

        record.WasSilent = false;
        if (upSince > record.AwardedAt)
        {
            OnFailed(context, agent);
        }
    }

    /// <summary>Records which agent would have won a call but for its record.</summary>
    public void Explain(AgentContext context, TaskId task, Bid winner, SortedDictionary<int, double> bids)
    {
        foreach (AgentId agent in _raised)
        {
            Record record = _records[agent];
            if (agent != winner.Bidder && bids.TryGetValue(agent.Index, out double cost)
                && cost >= winner.Cost && cost < Expected(agent, winner.Cost))
            {
                context.Emit(new RecordDecided(task, agent, record.Failed, record.Count, record.Factor));
            }
        }
    }

    /// <summary>The chance of so many failures or more, by the binomial distribution.</summary>
    private static double ChanceOf(int failures, int awards, double rate)
    {
        double term = 1;
        for (int k = 0; k < awards; k++)
        {
            term *= rate;
        }

        double sum = 0;
        for (int k = awards; k >= failures; k--)
        {
            sum += term;
            term *= k * (1 - rate) / ((awards - k + 1) * rate);
        }

        return sum;
    }

    private Record Of(AgentId agent) => _records.GetOrAdd(agent, static _ => new Record());

    private void Judge(AgentContext context, AgentId agent)
    {
        Record record = _records[agent];
        record.Factor = record.Failed < LeastFailures ? 1 : FactorFor(record);
        if (record.Factor == 1)
        {
            _raised.Remove(agent);
        }
        else if (_raised.Add(agent))
        {
            context.Emit(new BidsRaised(agent, record.Failed, record.Count, record.Factor));
        }
    }

    /// <summary>Each success takes the failures that the agent has beyond the others, in their proportion.</summary>
    private double FactorFor(Record record)
    {
        double rate = (_records.Values.Sum(static one => one.Failed) - record.Failed + 0.5)
            / (_records.Values.Sum(static one => one.Count) - record.Count + PriorAwards);
        double excess = record.Failed - (rate * record.Count);
        return ChanceOf(record.Failed, record.Count, rate) < Significance
            ? 1 + (ShareLost * excess / (record.Count - record.Failed + 1))
            : 1;
    }

    private sealed class Record
    {
        /// <summary>A bit for each award that is remembered, the latest lowest; it is set for a failure.</summary>
        private uint _failures;

        public int Count { get; private set; }

        public int Failed => BitOperations.PopCount(_failures);

        public double Factor { get; set; } = 1;

        /// <summary>Whether the agent has won or done a task since its last failure.</summary>
        public bool MayFail { get; set; }

        public bool WasSilent { get; set; }

        public SimTime AwardedAt { get; set; }

        public void Add(bool isFailure)
        {
            _failures = ((_failures << 1) | (isFailure ? 1u : 0)) & ((1u << Remembered) - 1);
            Count = Math.Min(Remembered, Count + 1);
        }

        /// <summary>The successes before it are forgotten with it.</summary>
        public void ForgetOldestFailure()
        {
            Count = BitOperations.Log2(_failures);
            _failures &= (1u << Count) - 1;
        }
    }
}

using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>The accounts of a run with payments, in the unit of its bids. A task is paid once, when it is done, to the
/// agent that has done it. A penalty is due if an award ends after its holder has broken it or has crashed; an award
/// that only lost messages have ended costs nothing.</summary>
internal sealed class PaymentLedger
{
    /// <summary>By open task, the latest contract with each of its winners; the present one last.</summary>
    private readonly Dictionary<TaskId, List<Contract>> _contracts = [];
    private readonly SortedDictionary<AgentId, Account> _accounts = [];
    private int _paid;

    public bool IsEmpty => _accounts.Count == 0;

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case AwardPriced priced:
                Open(priced);
                break;
            case AwardCosted costed:
                Find(costed.Task, record.Agent)?.Cost = costed.Cost;
                break;
            case AwardBroken broken:
                Find(broken.Task, broken.Holder)?.IsBroken = true;
                break;
            case AgentCrashed:
                NoteCrash(record.Agent);
                break;
            case TaskReannounced again:
                EndAward(again.Task);
                break;
            case TaskCompleted done:
                Pay(done);
                break;
            case TaskFailed or TaskExpired or TaskCancelled:
                EndAward(((TaskEvent)record.Event).Task);
                _contracts.Remove(((TaskEvent)record.Event).Task);
                break;
        }
    }

    /// <param name="metrics">Gets the figures.</param>
    /// <param name="workers">The agents that are listed even if they have won nothing.</param>
    /// <param name="nameOf">The name of an agent.</param>
    public void Report(MetricSet metrics, IEnumerable<AgentId> workers, Func<AgentId, string> nameOf)
    {
        double total = _accounts.Values.Sum(static account => account.Income);
        metrics.Set(CommonMetrics.PaymentsTotal, total);
        metrics.Set(CommonMetrics.PaymentsMean, _paid == 0 ? 0 : total / _paid);
        metrics.Set(CommonMetrics.PaymentsPenalties, _accounts.Values.Sum(static account => account.Penalties));
        foreach (AgentId agent in workers.Union(_accounts.Keys))
        {
            Account account = _accounts.GetValueOrDefault(agent) ?? new Account();
            string name = nameOf(agent);
            metrics.Set(CommonMetrics.AccountIncome.Of(name), account.Income);
            metrics.Set(CommonMetrics.AccountCost.Of(name), account.Cost);
            metrics.Set(CommonMetrics.AccountPenalties.Of(name), account.Penalties);
            metrics.Set(CommonMetrics.AccountProfit.Of(name), account.Income - account.Cost - account.Penalties);
        }
    }

    private Contract? Find(TaskId task, AgentId agent) =>
        _contracts.GetValueOrDefault(task)?.Find(contract => contract.Agent == agent);

    private void Open(AwardPriced priced)
    {
        EndAward(priced.Task);
        _accounts.TryAdd(priced.Winner, new Account());
        List<Contract> contracts = _contracts.GetOrAdd(priced.Task, static _ => []);
        double cost = Find(priced.Task, priced.Winner)?.Cost ?? priced.Price;
        contracts.RemoveAll(contract => contract.Agent == priced.Winner);
        contracts.Add(new Contract(priced.Winner, priced.Price) { Cost = cost, Penalty = priced.Penalty });
    }

    private void NoteCrash(AgentId agent)
    {
        foreach (List<Contract> contracts in _contracts.Values)
        {
            contracts[^1].IsBroken |= contracts[^1].Agent == agent;
        }
    }

    private void EndAward(TaskId task)
    {
        if (_contracts.GetValueOrDefault(task) is [.., var contract])
        {
            _accounts[contract.Agent].Penalties += contract.IsBroken ? contract.Penalty : 0;
            contract.Penalty = 0;
        }
    }

    private void Pay(TaskCompleted done)
    {
        if (Find(done.Task, done.By) is { } contract)
        {
            _accounts[done.By].Income += contract.Price;
            _accounts[done.By].Cost += contract.Cost;
            _paid++;
        }

        _contracts.Remove(done.Task);
    }

    private sealed class Contract(AgentId agent, double price)
    {
        public AgentId Agent { get; } = agent;

        public double Price { get; } = price;

        /// <summary>The price, unless the agent has bid for the task.</summary>
        public double Cost { get; set; }

        /// <summary>0 once the award has ended.</summary>
        public double Penalty { get; set; }

        public bool IsBroken { get; set; }
    }

    private sealed class Account
    {
        public double Income { get; set; }

        public double Cost { get; set; }

        public double Penalties { get; set; }
    }
}

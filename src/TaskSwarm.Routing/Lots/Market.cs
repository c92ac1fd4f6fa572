namespace TaskSwarm.Routing.Lots;

/// <summary>The initiator's side of a negotiation with agents that can price sets of tasks
/// (<see cref="IPricedPlan"/>). It sees only prices and sets of tasks.</summary>
/// <remarks>Its owner calls <see cref="Open"/>, then the steps of the protocol, each when the market is idle, and at
/// last <see cref="Close"/>. Until then, agents bid on drafts of their plans.</remarks>
/// <param name="tasks">The tasks of the present negotiation.</param>
internal abstract class Market(ILotTasks tasks) : PlanNegotiation
{
    /// <summary>The agents whose drafts have changed since the opening.</summary>
    private readonly SortedSet<int> _changed = [];

    /// <summary>The holder of each task at the opening.</summary>
    private readonly SortedDictionary<int, int> _holders = [];

    public Allotment Allotment { get; } = new();

    /// <summary>Whether an agent has fallen silent after the opening, or could not keep its bids. The market can then
    /// only be closed.</summary>
    public bool HasLostAgent { get; private set; }

    /// <summary>Whether there is no task or no agent.</summary>
    public bool IsEmpty => Allotment.Tasks.Count == 0 || Allotment.Agents.Count == 0;

    /// <summary>The tasks of a closed market, ascending, with their holders before and after it.</summary>
    public IEnumerable<(int Task, int Before, int After)> Results =>
        _holders.Select(one => (one.Key, one.Value, IsAdopted ? Allotment.HolderOf(one.Key) : one.Value));

    protected ILotTasks Tasks => tasks;

    protected sealed override IEnumerable<int> Changed => _changed;

    /// <summary>Asks agents for the prices of their plans, and for the tasks that they can give up.</summary>
    /// <param name="agents">The agents.</param>
    /// <param name="open">The tasks without a holder.</param>
    /// <param name="call">The call that an agent answers with <see cref="PlanPriced"/>.</param>
    public void Open(IEnumerable<int> agents, IEnumerable<int> open, Func<int, RoundStep, RoundCall> call)
    {
        Allotment.Clear();
        _changed.Clear();
        _holders.Clear();
        HasLostAgent = false;
        AddTasks(open, Allotment.Nobody);
        BeginOpening(agents, agent => call(agent, Current));
    }

    /// <summary>Has the agents adopt the best allocation; or, if it is not wanted, ends without a change.</summary>
    public void Close(bool isWanted)
    {
        Allotment.RevertToBest();
        NextRound();
        if (isWanted)
        {
            BeginCommit(_ => new AdoptPlan(Current, Allotment.Epoch));
        }
        else
        {
            IsClosed = true;
        }
    }

    /// <summary>Called when the agents that take part, and their tasks, are known.</summary>
    protected abstract void OnOpened();

    /// <summary>Notes the price of a draft that has changed; infinity if the agent could not keep its bid.</summary>
    protected void SetPrice(int agent, double price)
    {
        HasLostAgent |= !double.IsFinite(price);
        _changed.Add(agent);
        Allotment.SetPrice(agent, price);
    }

    protected sealed override void Admit(int agent, RoundReply reply)
    {
        if (reply is PlanPriced { Tasks.IsDefault: false } priced)
        {
            Allotment.AddAgent(agent);
            Allotment.SetPrice(agent, priced.Price);
            AddTasks(priced.Tasks, agent);
        }
    }

    protected sealed override void OnAdmitted()
    {
        Allotment.MarkAsBest(tasks);
        OnOpened();
    }

    protected sealed override void OnUnanswered() => HasLostAgent = true;

    private void AddTasks(IEnumerable<int> added, int holder)
    {
        foreach (int task in added)
        {
            Allotment.AddTask(task, holder);
            _holders[task] = holder;
        }
    }
}

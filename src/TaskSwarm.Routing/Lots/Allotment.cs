namespace TaskSwarm.Routing.Lots;

/// <summary>What the auctioneer knows of the allocation: who holds which task, and the price of each agent's plan. It
/// can go back to the best allocation so far: the one that leaves out the least, and of those the cheapest.</summary>
internal sealed class Allotment
{
    /// <summary>The holder of an open task.</summary>
    public const int Nobody = -1;

    /// <summary>An allocation is a new best only if it is cheaper by this share; less is noise of the sum.</summary>
    private const double Rounding = 1e-9;

    private readonly Dictionary<int, (int Holder, WinningBid Bid)> _awards = [];
    private readonly Dictionary<int, Member> _members = [];
    private readonly List<(int Task, int Holder, WinningBid Bid)> _sinceBest = [];

    /// <summary>All tasks, in the order in which they were added.</summary>
    public List<int> Tasks { get; } = [];

    /// <summary>The tasks without a holder.</summary>
    public List<int> Open { get; } = [];

    /// <summary>The agents that take part, ascending.</summary>
    public List<int> Agents { get; } = [];

    /// <summary>The number of the best allocation so far, from 1.</summary>
    public int Epoch { get; private set; }

    /// <summary>What the agents' waits for each other have added to their prices since the opening.</summary>
    public double SharedPrice { get; set; }

    public double BestPrice { get; private set; }

    /// <summary>The <see cref="ILotTasks.LossOf"/> the tasks that the best allocation leaves out.</summary>
    public int[] BestOpen { get; private set; } = [];

    public void Clear()
    {
        _awards.Clear();
        _members.Clear();
        _sinceBest.Clear();
        Tasks.Clear();
        Open.Clear();
        Agents.Clear();
        SharedPrice = 0;
    }

    public void AddAgent(int agent)
    {
        _members.Add(agent, new Member());
        Agents.Insert(~Agents.BinarySearch(agent), agent);
    }

    public void AddTask(int task, int holder)
    {
        Tasks.Add(task);
        _awards.Add(task, (holder, default));
        Enter(task, holder);
    }

    public bool Has(int task) => _awards.ContainsKey(task);

    /// <summary><see cref="Nobody"/> also for a task that is not in the auction.</summary>
    public int HolderOf(int task) =>
        _awards.TryGetValue(task, out (int Holder, WinningBid) award) ? award.Holder : Nobody;

    /// <summary>The bid with which a task last changed hands.</summary>
    public WinningBid BidOn(int task) => _awards[task].Bid;

    public int HeldBy(int agent) => _members[agent].Held;

    public double PriceOf(int agent) => _members[agent].Price;

    public void SetPrice(int agent, double price) => _members[agent].Price = price;

    public void Move(int task, int winner, WinningBid bid)
    {
        (int holder, WinningBid before) = _awards[task];
        _sinceBest.Add((task, holder, before));
        Assign(task, winner, bid);
    }

    /// <summary>Takes the allocation for the best so far, as after a change of prices.</summary>
    public void MarkAsBest(ILotTasks tasks)
    {
        BestOpen = tasks.LossOf(Open);
        _sinceBest.Clear();
        BestPrice = PriceWith(tasks);
        Epoch++;
    }

    /// <returns>Whether the allocation is the best so far.</returns>
    public bool MarkIfBest(ILotTasks tasks)
    {
        int order = tasks.LossOf(Open).AsSpan().SequenceCompareTo(BestOpen);
        bool isBest = order < 0 || (order == 0 && PriceWith(tasks) < BestPrice - (Rounding * Math.Abs(BestPrice)));
        if (isBest)
        {
            MarkAsBest(tasks);
        }

        return isBest;
    }

    /// <summary>Gives each task to its holder in the best allocation. The prices of the agents stay.</summary>
    public void RevertToBest()
    {
        for (int i = _sinceBest.Count - 1; i >= 0; i--)
        {
            (int task, int holder, WinningBid bid) = _sinceBest[i];
            Assign(task, holder, bid);
        }

        _sinceBest.Clear();
    }

    private double PriceWith(ILotTasks tasks) =>
        Agents.Sum(agent => _members[agent].Price) + Open.Sum(task => tasks.PriceOfLeavingOut(task) ?? 0)
        + SharedPrice;

    private void Assign(int task, int winner, WinningBid bid)
    {
        int holder = _awards[task].Holder;
        if (holder == Nobody)
        {
            Open.Remove(task);
        }
        else
        {
            _members[holder].Held--;
        }

        _awards[task] = (winner, bid);
        Enter(task, winner);
    }

    private void Enter(int task, int holder)
    {
        if (holder == Nobody)
        {
            Open.Add(task);
        }
        else
        {
            _members[holder].Held++;
        }
    }

    private sealed class Member
    {
        public double Price { get; set; }

        public int Held { get; set; }
    }
}

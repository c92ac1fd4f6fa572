using System.Runtime.InteropServices;

namespace TaskSwarm.Routing.Lots;

/// <summary>One task of a lot: who has it before the lot and after it, and for which bid.</summary>
internal readonly record struct Sale(int Task, int Holder, int Winner, WinningBid Bid);

/// <summary>Some related tasks that their holders give up on trial. They are auctioned one after the other, each to the
/// lowest bid, and the result is then kept or dropped as a whole.</summary>
/// <param name="number">Its number in its round.</param>
internal sealed class Lot(int number)
{
    public const int NoTask = -1;

    /// <summary>A task that is still to be sold will cost at least about this share of what a mean one has saved. A lot
    /// that leaves less for it is given up early.</summary>
    private const double ShareToResell = 0.4;

    private static readonly (double, int) NoBid = (double.PositiveInfinity, Allotment.Nobody);

    private readonly List<(int Agent, double Change)> _changes = [];
    private double _reserve;
    private (double Bid, int Bidder) _lowest = NoBid;
    private (double Bid, int Bidder) _next = NoBid;
    private int _unsold;

    /// <summary>By how much it has changed the sum of the prices of the tasks that are left out.</summary>
    private double _leftOut;

    public int Number { get; } = number;

    /// <summary>The agents that are asked for bids.</summary>
    public List<int> Bidders { get; } = [];

    /// <summary>In the order of their auctions.</summary>
    public List<int> Tasks { get; } = [];

    public List<Sale> Sales { get; } = [];

    /// <summary>How many of its tasks had no holder.</summary>
    public int OpenBefore { get; set; }

    /// <summary>Whether a holder may not bid on its own tasks.</summary>
    public bool MustMove { get; set; }

    /// <summary>Whether it is two tasks that change places.</summary>
    public bool IsSwap { get; set; }

    /// <summary>An idle agent that alone is asked for the first task; else <see cref="Allotment.Nobody"/>. Its first
    /// task is dear, so it would never win one, even if its whole route were cheaper.</summary>
    public int Newcomer { get; set; } = Allotment.Nobody;

    /// <summary>Whether a task stays open if leaving it out costs less than the lowest bid (a reserve price). Tasks
    /// that are worth doing only together are sold in lots without that.</summary>
    public bool HasReservePrices { get; set; }

    /// <summary>By how much it may raise the sum of all prices.</summary>
    public double Tolerance { get; set; }

    /// <summary>By how much it has changed that sum so far.</summary>
    public double Change { get; private set; }

    public bool IsSold => Sales.Count == Tasks.Count;

    /// <summary>The agents whose plans the settled lot changes.</summary>
    public IEnumerable<int> Agents => _changes.Select(static own => own.Agent);

    /// <summary>The sales in which a task changes hands.</summary>
    public IEnumerable<Sale> Moves => Sales.Where(static sale => sale.Winner != sale.Holder);

    public int NextTask => Tasks[Sales.Count];

    /// <summary>Whether it will leave out more than before.</summary>
    public bool IsHopeless => _unsold > OpenBefore + MaxDisplaced;

    /// <summary>By how much more it may raise the sum of all prices. Room for an open task has no limit on its price.
    /// </summary>
    public double Room => OpenBefore > 0 ? double.PositiveInfinity : Tolerance - Change;

    /// <summary>The most that the next task may cost.</summary>
    public double Ceiling => Room - (_reserve * (Tasks.Count - Sales.Count - 1));

    /// <summary>How many more tasks than its open ones may stay unsold, since those are more important.</summary>
    public int MaxDisplaced { get; set; }

    public void Take(int holder, Offer offer)
    {
        Tasks.AddRange(offer.Tasks);
        AddChange(holder, -offer.Saving);
        _reserve = ShareToResell * Math.Max(0, -Change) / Math.Max(1, Tasks.Count);
    }

    /// <summary>The task that an agent has won last, if it has not been told yet; else <see cref="NoTask"/>.</summary>
    public int JustWonBy(int agent) => Sales is [.., var last] && last.Winner == agent ? last.Task : NoTask;

    public void Hear(int bidder, double bid)
    {
        if (bid > Ceiling)
        {
            return;
        }

        if ((bid, bidder).CompareTo(_lowest) < 0)
        {
            _next = _lowest;
            _lowest = (bid, bidder);
        }
        else if ((bid, bidder).CompareTo(_next) < 0)
        {
            _next = (bid, bidder);
        }
    }

    /// <summary>Awards the next task to the lowest bid; without one it stays open.</summary>
    /// <param name="holder">Its holder before the lot.</param>
    /// <param name="priceIfOpen">See <see cref="ILotTasks.PriceOfLeavingOut"/>.</param>
    public void Sell(int holder, double? priceIfOpen)
    {
        _lowest = HasReservePrices && _lowest.Bid > priceIfOpen ? NoBid : _lowest;
        Sales.Add(new Sale(NextTask, holder, _lowest.Bidder, new WinningBid(_lowest.Bid, _next.Bidder, _next.Bid)));
        bool isOpen = _lowest.Bidder == Allotment.Nobody;
        if (!isOpen)
        {
            AddChange(_lowest.Bidder, _lowest.Bid);
        }

        if (priceIfOpen is not double price)
        {
            _unsold += isOpen ? 1 : 0;
        }
        else if (isOpen != (holder == Allotment.Nobody))
        {
            _leftOut += isOpen ? price : -price;
            Change += isOpen ? price : -price;
        }

        _lowest = NoBid;
        _next = NoBid;
    }

    /// <summary>Leaves out the agents that have won their own tasks back, unless those are cheaper now. They keep their
    /// plans, and are free for other lots.</summary>
    public void Settle()
    {
        _changes.RemoveAll(own => own.Change >= 0 && !Sales.Exists(sale => Involves(sale, own.Agent)));
        Change = _leftOut + _changes.Sum(static own => own.Change);
    }

    /// <summary>Whether an agent has offered or won a task; once settled, whether its plan changes.</summary>
    public bool Changes(int agent) => _changes.Exists(own => own.Agent == agent);

    public Share ShareOf(int agent) =>
        new(Number, [.. Sales.Where(sale => sale.Winner == agent).Select(static sale => sale.Task)]);

    /// <summary>Takes what an agent's share costs after its plan has changed.</summary>
    public void Requote(int agent, double change)
    {
        _changes[_changes.FindIndex(own => own.Agent == agent)] = (agent, change);
        Change = _leftOut + _changes.Sum(static own => own.Change);
    }

    private static bool Involves(Sale sale, int agent) =>
        sale.Holder != sale.Winner && (sale.Holder == agent || sale.Winner == agent);

    private void AddChange(int agent, double change)
    {
        Change += change;
        foreach (ref (int Agent, double Change) own in CollectionsMarshal.AsSpan(_changes))
        {
            if (own.Agent == agent)
            {
                own.Change += change;
                return;
            }
        }

        _changes.Add((agent, change));
    }
}

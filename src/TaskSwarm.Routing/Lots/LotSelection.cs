using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Routing.Lots;

/// <summary>Draws the lots of one round from the places of the tasks and their holders, as in slack induction by string
/// removals (Christiaens and Vanden Berghe, Transportation Science 54(2), 2020).</summary>
internal sealed class LotSelection
{
    /// <summary>The most tasks that one agent is asked for, unless it is to give up all.</summary>
    private const double LongestString = 10;

    /// <summary>Strings may be this long even where plans are shorter on average.</summary>
    private const double ShortPlanString = 3;

    /// <summary>A round lasts as long as its largest lot, so none has more than this many times the mean size.
    /// </summary>
    private const double MaxShareOfSize = 2;

    private const int MaxOpenInLot = 3;

    /// <summary>The shares of the lots that are swaps, that empty a plan, and that have a newcomer.</summary>
    private const double SwapShare = 0.02;
    private const double EmptyingShare = 0.05;
    private const double NewcomerShare = 0.05;

    /// <summary>The share of the lots that begin at an open task, while room is sought and afterwards.</summary>
    private const double ShareSeekingRoom = 0.5;
    private const double ShareRetrying = 0.03;

    /// <summary>The share of those lots that have tasks of the same size, instead of the nearest.</summary>
    private const double AlikeShare = 0.75;

    /// <summary>The share of the lots in which any further agent bids, however far away its tasks are.</summary>
    private const double OutsiderShare = 0.2;

    private readonly Allotment _allotment;
    private readonly ILotTasks _tasks;
    private readonly LotOptions _options;
    private readonly RandomStream _random;
    private readonly int[] _idle;
    private readonly double _longest;
    private readonly int _maxSize;

    public LotSelection(Allotment allotment, ILotTasks tasks, LotOptions options, RandomStream random)
    {
        _allotment = allotment;
        _tasks = tasks;
        _options = options;
        _random = random;
        _idle = [.. allotment.Agents.Where(agent => allotment.HeldBy(agent) == 0)];
        double meanPlan = (double)allotment.Tasks.Count / Math.Max(1, allotment.Agents.Count - _idle.Length);
        _longest = Math.Min(options.Size, Math.Clamp(meanPlan, ShortPlanString, LongestString));
        _maxSize = (int)Math.Ceiling(MaxShareOfSize * options.Size);
    }

    /// <summary>A lot with its bidders and its open tasks.</summary>
    /// <param name="number">Its number in the round.</param>
    /// <param name="ask">Receives what each holder is to be asked for.</param>
    public Lot Draw(int number, Action<int, OfferRequest> ask)
    {
        var lot = new Lot(number);
        List<int> open = _allotment.Open;
        bool isForOpen =
            open.Count > 0 && _random.NextDouble() < (_options.SeeksRoom ? ShareSeekingRoom : ShareRetrying);
        int seed = Any(isForOpen ? open : _allotment.Tasks);
        int holder = _allotment.HolderOf(seed);
        ReadOnlySpan<int> around = _tasks.Around(seed, _random);
        double draw = _random.NextDouble();
        if (holder == Allotment.Nobody)
        {
            AddOpenTasks(lot, seed, around);

            // Room for a large task is where other large ones are, which may be anywhere.
            around = draw < AlikeShare ? _tasks.Alike(seed, _random) : around;
        }
        else if (draw < SwapShare && _options.Swaps && TryAskForSwap(lot, seed, around, ask))
        {
            return lot;
        }
        else if (draw > 1 - EmptyingShare && _allotment.HeldBy(holder) <= _maxSize)
        {
            lot.MustMove = true;
            ask(holder, new OfferRequest(number, seed, _allotment.HeldBy(holder)));
            Invite(lot, around, newcomerShare: 0.5);
            return lot;
        }

        AskForStrings(lot, around, ask);
        Invite(lot, around, NewcomerShare);
        return lot;
    }

    private int Any(IReadOnlyList<int> items) => items[_random.NextInt(items.Count)];

    private void AddOpenTasks(Lot lot, int seed, ReadOnlySpan<int> around)
    {
        lot.Tasks.Add(seed);
        foreach (int task in around[..Math.Min(around.Length, _maxSize)])
        {
            bool isOpen = _allotment.Has(task) && _allotment.HolderOf(task) == Allotment.Nobody;
            if (isOpen && lot.Tasks.Count < MaxOpenInLot && !lot.Tasks.Contains(task))
            {
                lot.Tasks.Add(task);
            }
        }

        lot.OpenBefore = lot.Tasks.Count;
    }

    private bool TryAskForSwap(Lot lot, int seed, ReadOnlySpan<int> around, Action<int, OfferRequest> ask)
    {
        int other = around[_random.NextInt(Math.Min(around.Length, _maxSize))];
        int first = _allotment.HolderOf(seed);
        int second = _allotment.HolderOf(other);
        if (second == first || second == Allotment.Nobody)
        {
            return false;
        }

        lot.IsSwap = true;
        lot.MustMove = true;
        lot.Bidders.AddRange([first, second]);
        ask(first, new OfferRequest(lot.Number, seed, 1));
        ask(second, new OfferRequest(lot.Number, other, 1));
        return true;
    }

    private void AskForStrings(Lot lot, ReadOnlySpan<int> around, Action<int, OfferRequest> ask)
    {
        int strings = (int)_random.NextUniform(1, 4 * _options.Size / (1 + _longest));
        int room = _maxSize - lot.Tasks.Count;
        foreach (int task in around)
        {
            int holder = _allotment.HolderOf(task);
            if (holder == Allotment.Nobody || lot.Bidders.Contains(holder))
            {
                continue;
            }

            int count = Math.Min(room, 1 + _random.NextInt((int)Math.Min(_allotment.HeldBy(holder), _longest)));
            if (count <= 0 || lot.Bidders.Count == strings)
            {
                return;
            }

            room -= count;
            lot.Bidders.Add(holder);
            ask(holder, new OfferRequest(lot.Number, task, count));
        }
    }

    private void Invite(Lot lot, ReadOnlySpan<int> around, double newcomerShare)
    {
        for (int i = 0; i < around.Length && lot.Bidders.Count < _options.Bidders; i++)
        {
            Invite(lot, _allotment.HolderOf(around[i]));
        }

        if (_random.NextDouble() < OutsiderShare)
        {
            Invite(lot, Any(_allotment.Agents));
        }

        if (_idle.Length == 0)
        {
            return;
        }

        int idle = Any(_idle);
        Invite(lot, idle);
        lot.Newcomer = _random.NextDouble() < newcomerShare ? idle : Allotment.Nobody;
    }

    private static void Invite(Lot lot, int agent)
    {
        if (agent != Allotment.Nobody && !lot.Bidders.Contains(agent))
        {
            lot.Bidders.Add(agent);
        }
    }
}

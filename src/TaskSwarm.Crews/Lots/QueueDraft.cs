using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Crews.Lots;

/// <summary>A queue on which a worker bids, in the order that it chooses itself.</summary>
internal sealed class QueueDraft(QueueTerms terms) : IPricedPlan
{
    /// <summary>Each position is valued with the whole queue, so a long queue tries only so many, evenly spread.
    /// </summary>
    private const int MaxPlaces = 24;

    /// <summary>The most tasks that one improvement moves, and the longest queue in which it reverses stretches.
    /// </summary>
    private const int MaxMoved = 40;

    /// <summary>A smaller share of a price counts as a rounding error.</summary>
    private const double Rounding = 1e-12;

    private readonly List<int> _tasks = [];
    private QueueValue? _value;

    public double Price => terms.PriceOf(_value);

    public bool IsFeasible => _value is not null;

    public QueueValue Stated => terms.Stated(_value!.Value);

    public IReadOnlyList<int> Tasks => _tasks;

    public void Reset(IEnumerable<int> tasks)
    {
        _tasks.Clear();
        _tasks.AddRange(tasks);
        _value = terms.Valuation.ValueOf(_tasks);
    }

    public IEnumerable<(int Task, SimTime Start, SimTime End)> Times()
    {
        List<(SimTime Start, SimTime End)> times = [];
        terms.Valuation.ValueOf(_tasks, times);
        return _tasks.Zip(times, static (task, time) => (task, time.Start, time.End));
    }

    public void CopyFrom(IPricedPlan other)
    {
        var draft = (QueueDraft)other;
        _tasks.Clear();
        _tasks.AddRange(draft._tasks);
        _value = draft._value;
    }

    public int[] TasksAround(int task, int count, RandomStream random) =>
        TaskStrings.Around(_tasks, task, count, random);

    public bool TryCopyWithout(IPricedPlan other, ReadOnlySpan<int> tasks)
    {
        CopyFrom(other);
        foreach (int task in tasks)
        {
            _tasks.Remove(task);
        }

        _value = tasks.IsEmpty ? _value : terms.Valuation.ValueOf(_tasks);
        return IsFeasible;
    }

    public double PriceOfAdding(int task, double limit) => Cheapest(task).Price - Price;

    public bool TryAdd(int task, double limit)
    {
        (double price, int place, QueueValue? value) = Cheapest(task);
        if (double.IsFinite(price))
        {
            _tasks.Insert(place, task);
            _value = value;
        }

        return double.IsFinite(price);
    }

    /// <summary>Moves single tasks, and reverses stretches (2-opt).</summary>
    public void Improve(double effort, RandomStream random)
    {
        foreach (int task in random.Shuffled(_tasks).Take(MaxMoved))
        {
            double before = Price;
            int place = _tasks.IndexOf(task);
            _tasks.RemoveAt(place);
            (double price, int better, QueueValue? value) = Cheapest(task);
            bool isBetter = IsCheaper(price, before);
            _tasks.Insert(isBetter ? better : place, task);
            _value = isBetter ? value : _value;
        }

        for (int first = 0; first < _tasks.Count && _tasks.Count <= MaxMoved; first++)
        {
            for (int count = 2; first + count <= _tasks.Count; count++)
            {
                TryReverse(first, count);
            }
        }
    }

    private static bool IsCheaper(double price, double than) => price < than - (Rounding * Math.Abs(than));

    private void TryReverse(int first, int count)
    {
        _tasks.Reverse(first, count);
        QueueValue? value = terms.Valuation.ValueOf(_tasks);
        if (IsCheaper(terms.PriceOf(value), Price))
        {
            _value = value;
        }
        else
        {
            _tasks.Reverse(first, count);
        }
    }

    private (double Price, int Place, QueueValue? Value) Cheapest(int task)
    {
        if (!terms.MayTake(task))
        {
            return (double.PositiveInfinity, 0, null);
        }

        (double Price, int Place, QueueValue? Value) At(int place)
        {
            QueueValue? value = terms.Valuation.ValueWith(_tasks, task, place);
            return (terms.PriceOf(value), place, value);
        }

        (double Price, int Place, QueueValue? Value) best = At(terms.Valuation.PlaceOfLeastDetour(_tasks, task));
        for (int place = _tasks.Count; place >= 0 && !terms.IsDetourEnough; place -= 1 + (_tasks.Count / MaxPlaces))
        {
            best = place != best.Place && At(place) is var other && other.Price < best.Price ? other : best;
        }

        return best;
    }
}

using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Routing.Lots;

/// <summary>Decides which sold lots are kept, as in simulated annealing: a dearer allocation is tolerated up to a
/// random limit. A price holds only for the plan for which it was given, so lots that are kept together have no agent
/// in common.</summary>
internal sealed class LotAcceptance
{
    /// <summary>The weight of the latest round in <see cref="_usualSaving"/>.</summary>
    private const double Smoothing = 0.1;

    /// <summary>By task, in how many rounds it was open. One that is hard to place takes the place of an easier one.
    /// </summary>
    private readonly Dictionary<int, int> _absences = [];

    /// <summary>What a holder saves for each task that it offers. It is a median, which a liar does not move.</summary>
    private double _usualSaving;

    public void Clear()
    {
        _absences.Clear();
        _usualSaving = 0;
    }

    /// <summary>Draws the tolerance of each lot, once all have their offers. A lot that exceeds it can then be given up
    /// early.</summary>
    public void DrawTolerances(List<Lot> lots, double heat, RandomStream random)
    {
        double[] savings =
            [.. lots.Where(static lot => lot.Change < 0).Select(static lot => -lot.Change / lot.Tasks.Count).Order()];
        if (savings.Length > 0)
        {
            double median = savings[savings.Length / 2];
            _usualSaving = _usualSaving == 0 ? median : _usualSaving + (Smoothing * (median - _usualSaving));
        }

        foreach (Lot lot in lots)
        {
            lot.Tolerance = random.NextExponential(heat * _usualSaving);
        }
    }

    public void CountAbsences(List<int> open)
    {
        foreach (int task in open)
        {
            _absences[task] = _absences.GetValueOrDefault(task) + 1;
        }
    }

    /// <summary>Takes the lots to keep now out of some settled ones, the best first. It also removes those that are
    /// too dear: the rest need new prices from the agents of the kept ones.</summary>
    public List<Lot> TakeBest(List<Lot> sold, ILotTasks tasks, LotOptions options)
    {
        Lot[] passed =
        [
            .. from lot in sold
               where lot.Agents.Any() && double.IsFinite(lot.Change)
               let verdict = Judge(lot, tasks, options)
               where verdict != Verdict.Worse
               orderby verdict, lot.Change
               select lot,
        ];
        HashSet<int> changed = [];
        HashSet<int> moved = [];
        List<Lot> kept = [];
        foreach (Lot lot in passed)
        {
            if (!changed.Overlaps(lot.Agents) && !moved.Overlaps(lot.Tasks))
            {
                changed.UnionWith(lot.Agents);
                moved.UnionWith(lot.Moves.Select(static sale => sale.Task));
                kept.Add(lot);
            }
        }

        sold.Clear();
        sold.AddRange(passed.Except(kept));
        return kept;
    }

    private static bool IsPlaced(Sale sale) => sale.Holder == Allotment.Nobody && sale.Winner != Allotment.Nobody;

    private static bool IsDropped(Sale sale) => sale.Holder != Allotment.Nobody && sale.Winner == Allotment.Nobody;

    private Verdict Judge(Lot lot, ILotTasks tasks, LotOptions options)
    {
        Verdict byPrice = lot.Change <= lot.Tolerance ? Verdict.WithinTolerance : Verdict.Worse;
        if (lot.OpenBefore == 0)
        {
            return byPrice;
        }

        IEnumerable<Sale> wanted = lot.Sales.Where(sale => tasks.PriceOfLeavingOut(sale.Task) is null);
        int[] placed = [.. wanted.Where(IsPlaced).Select(static sale => sale.Task)];
        int[] dropped = [.. wanted.Where(IsDropped).Select(static sale => sale.Task)];
        int order = tasks.LossOf(dropped).AsSpan().SequenceCompareTo(tasks.LossOf(placed));
        if (order != 0)
        {
            return order < 0 ? Verdict.LeavesOutLess : Verdict.Worse;
        }

        if (dropped.Length > 0 && !options.MayReplace)
        {
            return Verdict.Worse;
        }

        return options.SeeksRoom && AbsencesOf(dropped) < AbsencesOf(placed) ? Verdict.LeavesOutEasier : byPrice;
    }

    private int AbsencesOf(int[] tasks) => tasks.Sum(_absences.GetValueOrDefault);

    /// <summary>From the best to the worst.</summary>
    private enum Verdict
    {
        LeavesOutLess,
        LeavesOutEasier,
        WithinTolerance,
        Worse,
    }
}

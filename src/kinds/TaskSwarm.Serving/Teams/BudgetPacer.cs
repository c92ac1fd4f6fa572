using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.Serving.Teams;

/// <summary>A router's account of the budget. It spreads what is left over the tasks that are still to begin.</summary>
[FormerName("TaskSwarm.Serving.Teams.Purse")]
internal sealed class BudgetPacer(TeamPlan plan)
{
    /// <summary>Prices are known only afterwards, so the money of so many tasks is kept back, for an unlucky end.
    /// </summary>
    private const double MaxSpareTasks = 10;

    private const double MaxSpareShare = 0.025;

    /// <summary>The curve counts as much as the bills of so many tasks.</summary>
    private const double TrustInCurve = 50;

    private readonly Bill[] _bills = [.. plan.Members.Select(_ => new Bill(0, 0))];

    /// <summary>Whether each task takes one answer, whose price is known beforehand.</summary>
    private readonly bool _isCertain = !plan.Options.IsChecked && plan.Options.Votes.Value == 1
        && plan.Members.Index().All(member => member.Item.Live is null
            && plan.Learnt.Select(row => plan.OutcomeOf(member.Index, row).Usd).Distinct().Count() == 1);

    /// <summary>The US dollars that the curve has promised for the tasks that have begun.</summary>
    private double _planned;

    /// <summary>Of those, what it has promised for further tries of the tasks that are open.</summary>
    private double _pending;

    /// <summary>The part of a task that is due at the higher of two worths.</summary>
    private double _dueAbove;

    private int _begun;

    private double Billed => _bills.Sum(bill => bill.Usd);

    private int Waiting => plan.Tasks.Length - _begun;

    private double Spare => _isCertain ? 0 : Math.Min(MaxSpareTasks, MaxSpareShare * plan.Tasks.Length);

    /// <summary>Bills may overtake each other, or get lost: the latest counts.</summary>
    public void Take(AgentId model, Bill bill)
    {
        if (bill.Number > _bills[model.Index].Number)
        {
            _bills[model.Index] = bill;
        }
    }

    /// <summary>What a right answer to the next task is worth, and what the task is expected to cost then.</summary>
    public (double Worth, double Usd) Plan()
    {
        if (plan.Options.Budget?.Value is not double budget)
        {
            return (SpendingCurve.Priceless, 0);
        }

        double committed = Billed + Math.Max(0, _pending);
        double each = ((budget * (plan.Tasks.Length - Spare)) - committed) / Math.Max(1, Waiting);
        double trust = (TrustInCurve * budget) + double.Epsilon;
        double usd = each * (_planned + trust) / (committed + trust);
        ((double Worth, double Usd) below, (double Worth, double Usd) above) = plan.Curve!.Around(usd);
        if (above.Usd <= below.Usd)
        {
            return below;
        }

        // The curve has steps. Tasks take turns between two of them, so that no money is left for the end.
        _dueAbove += (usd - below.Usd) / (above.Usd - below.Usd);
        bool isDue = _dueAbove >= 1;
        _dueAbove -= isDue ? 1 : 0;
        return isDue ? above : below;
    }

    /// <summary>Notes the first award of a task, with what <see cref="Plan"/> expected it to cost.</summary>
    public void Begin(double usd)
    {
        _begun++;

        // A fork may bring a budget.
        _planned = plan.Options.Budget is null ? Billed : _planned + usd;
        _pending += RetriesIn(usd);
    }

    /// <summary>Notes the end of a task that has begun with this expectation.</summary>
    public void End(double usd) => _pending -= RetriesIn(usd);

    /// <summary>The US dollars that an answer may be expected to cost. A further try leaves enough for the first try
    /// of every other task.</summary>
    public double AllowanceFor(bool isFirstTry)
    {
        if (plan.Options.Budget?.Value is not double budget)
        {
            return double.MaxValue;
        }

        // Sums of prices are not exact.
        const double Rounding = 1 + 1e-9;
        double left = (budget * plan.Tasks.Length * Rounding) - Billed;
        return Math.Max(0, isFirstTry ? left : left - (plan.Curve!.Least * Waiting) - (budget * Spare));
    }

    private double RetriesIn(double usd) =>
        plan.Options.IsChecked || plan.Options.Votes.Value > 1 ? Math.Max(0, usd - (plan.Curve?.Least ?? 0)) : 0;
}

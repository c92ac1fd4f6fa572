using TaskSwarm.Kernel.Codec;
using TaskSwarm.Serving.Teams.Forecasts;
using TaskSwarm.Serving.Teams.Rules;

namespace TaskSwarm.Serving.Teams;

/// <summary>
/// What a task costs on average if a right answer is worth so many US dollars. That worth is the Lagrange multiplier
/// of the budget: with one worth for all tasks, each dollar goes where it buys most. The curve follows from what the
/// models would bid for the tasks that they have learnt from.
/// </summary>
[Immutable]
internal sealed class SpendingCurve
{
    /// <summary>A worth at which no price matters.</summary>
    public const double Priceless = 1e9;

    /// <summary>A worth at which only the price matters, and no task is voted on.</summary>
    public const double Worthless = 1e-9;

    /// <summary>With a check, each task of the sample takes a bid for each pair of models.</summary>
    private const int CheckedSample = 100;

    private const int UncheckedSample = 2000;

    /// <summary>By rising worth.</summary>
    private readonly List<(double Worth, double Usd)> _points = [];

    public SpendingCurve(TeamPlan plan)
    {
        int size = plan.Options.IsChecked ? CheckedSample : UncheckedSample;
        int[] sample = plan.Learnt.Length > 0 ? [.. plan.Learnt.Take(size)] : [plan.Tasks[0]];
        Prospect[][] tasks = Array.ConvertAll(sample, plan.Experience.Expect);
        if (plan.Options.IsChecked)
        {
            AddCascades(plan, sample, tasks);
            return;
        }

        if (plan.Options.Votes.Value > 1)
        {
            AddVotes(plan, [.. tasks.Take(CheckedSample)]);
            return;
        }

        IGrouping<double, (double Worth, double Usd)>[] steps =
            [.. tasks.SelectMany(all => Upgrades(plan, all)).GroupBy(step => step.Worth).OrderBy(same => same.Key)];

        double usd = 0;
        for (int i = 0; i < steps.Length; i++)
        {
            usd += steps[i].Sum(step => step.Usd) / sample.Length;
            _points.Add((i + 1 == steps.Length ? Priceless : (steps[i].Key + steps[i + 1].Key) / 2, usd));
        }
    }

    /// <summary>What a task costs at least, in US dollars.</summary>
    public double Least => _points[0].Usd;

    /// <summary>The highest worth at which a task costs no more than some US dollars, and the next above it, each with
    /// what a task costs then. At the ends of the curve, the two are the same.</summary>
    public ((double Worth, double Usd) Below, (double Worth, double Usd) Above) Around(double usd)
    {
        int below = _points.FindLastIndex(point => point.Usd <= usd);
        return (_points[Math.Max(0, below)], _points[Math.Min(_points.Count - 1, below + 1)]);
    }

    /// <summary>The cheapest model alone, and then votes at rising worths. A majority always votes, and each of the
    /// others in half of the tasks.</summary>
    private void AddVotes(TeamPlan plan, Prospect[][] tasks)
    {
        const double Step = 1.5;
        int votes = plan.Options.Votes.Value;
        double PriceOfVote(Prospect[] models, double worth) => models.OrderBy(model => plan.BidOf(model, worth))
            .Take(votes).Select((model, turn) => turn <= votes / 2 ? model.Usd : model.Usd / 2).Sum();

        _points.Add((Worthless, tasks.Average(models => models.Min(model => model.Usd))));
        for (double worth = Worthless * Step; worth < Priceless; worth *= Step)
        {
            double usd = tasks.Average(models => PriceOfVote(models, worth));
            if (usd > _points[^1].Usd || _points.Count == 1)
            {
                _points.Add((worth, usd));
            }
        }
    }

    private static double PriceOf(TeamPlan plan, IEnumerable<(int Model, Prospect Expected)> cascade) =>
        Cascade.SumsOf(plan, cascade.Select(turn => turn.Expected)).Last().Usd;

    /// <summary>Cascades at rising worths. Under a check that errs, their order changes with the worth.</summary>
    private void AddCascades(TeamPlan plan, int[] rows, Prospect[][] tasks)
    {
        const double Step = 1.2;
        double[] efforts = [.. plan.Experience.Forecasts.Select(model => plan.EffortOf(plan.WithCheck(model.Mean)))];
        List<double> worths = [Worthless];
        for (double worth = efforts.Min(); worth < efforts.Max() / Forecast.LeastChance; worth *= Step)
        {
            worths.Add(worth);
        }

        foreach (double worth in worths.Append(Priceless))
        {
            double usd =
                rows.Zip(tasks, (row, first) => PriceOf(plan, plan.Experience.CascadeOf(row, first, worth))).Average();
            if (_points is [] || usd > _points[^1].Usd)
            {
                _points.Add((worth, usd));
            }
            else if (usd == 0)
            {
                // Tries of free models take a worth too.
                _points[^1] = (worth, usd);
            }
        }

        _points[^1] = (Priceless, _points[^1].Usd);
    }

    /// <summary>The cheapest model, and then each that takes the task over as the worth rises, with what it costs more.
    /// </summary>
    private static IEnumerable<(double Worth, double Usd)> Upgrades(TeamPlan plan, Prospect[] all)
    {
        Prospect holder = all.MinBy(expected => (plan.EffortOf(expected), -expected.Chance));
        yield return (0, holder.Usd);
        double WorthOf(Prospect better) =>
            (plan.EffortOf(better) - plan.EffortOf(holder)) / (better.Chance - holder.Chance);
        while (all.Any(other => other.Chance > holder.Chance))
        {
            Prospect next = all.Where(other => other.Chance > holder.Chance).MinBy(WorthOf);
            yield return (WorthOf(next), next.Usd - holder.Usd);
            holder = next;
        }
    }
}

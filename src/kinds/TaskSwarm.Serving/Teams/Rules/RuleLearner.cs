using TaskSwarm.Serving.Teams.Forecasts;

namespace TaskSwarm.Serving.Teams.Rules;

/// <summary>
/// Freezes what recorded models know at the start into a <see cref="TeamRule"/>. Its choices are the cascades that
/// their bids most often lead to. Each gets a forecast as a model does, and its points are its chance less its price,
/// at the worth that spends the budget on the tasks that were learnt from.
/// </summary>
internal sealed class RuleLearner
{
    private const int Sample = 300;
    private const int CommonCascades = 6;

    /// <summary>The draw varies the worth by this share, so that like tasks need not all change choice at once.
    /// </summary>
    private const double Spread = 0.1;

    private const double MostPoints = 10_000_000;

    private readonly TeamPlan _plan;
    private readonly Cascade[] _choices;
    private readonly IReadOnlyList<Forecast> _forecasts;

    /// <summary>By task that was learnt from, and choice.</summary>
    private readonly Prospect[][] _expected;

    public RuleLearner(TeamPlan plan)
    {
        _plan = plan;
        _choices = plan.Options.IsChecked
            ? [.. Worths().SelectMany(CascadesAt).DistinctBy(KeyOf)
                .Select(models => new Cascade(models, IsChecked: true))]
            : [.. plan.Members.Select((_, model) => new Cascade([model], IsChecked: false))];
        _forecasts = plan.Options.IsChecked
            ? [.. plan.Experience.Forecaster.Fit([.. _choices.Select(ResultsOf)]).Zip(_choices, WithoutLuck)]
            : plan.Experience.Forecasts;
        _expected =
            Array.ConvertAll(plan.Learnt, row => _forecasts.Select(one => one.Of(plan.Traits.MetBy(row))).ToArray());
    }

    public TeamRule Learn()
    {
        double worth = WorthOfBudget();
        int[] used = [.. Trials(worth).Select(trial => trial.Choice).Distinct().Order()];

        // Only differences between the choices count.
        double[] Leads(Func<int, double> value) => Array.ConvertAll(used, choice => value(choice) - value(used[0]));
        double[] bases = Leads(choice => ValueOf(_forecasts[choice].Of([]), worth));
        double[] draws = Leads(choice => PerDraw(choice, worth));
        double[][] effects =
            [.. _plan.Traits.Conditions.Select(
                (_, k) => Leads(choice => ValueOf(_forecasts[choice].Effects[k], worth)))];
        double most = effects.Append(bases).SelectMany(leads => leads).Max(Math.Abs);
        long PointsOf(double lead) => most > 0 ? (long)Math.Round(lead / most * MostPoints) : 0;
        return new TeamRule(
            [
                .. used.Select((choice, k) => new RuleChoice(
                    [.. _choices[choice].Models.Select(model => _plan.Table.Models[model])], PointsOf(bases[k]),
                    PointsOf(draws[k]))),
            ],
            [
                .. _plan.Traits.Conditions.Zip(
                    effects, (condition, leads) => new RuleTerm(condition, [.. leads.Select(PointsOf)]))
                    .Where(term => term.Points.Any(points => points != 0)),
            ]);
    }

    private static string KeyOf(int[] models) => string.Join(',', models);

    /// <summary>Those at which the team would spend its budget, and somewhat more and less.</summary>
    private IEnumerable<double> Worths()
    {
        double[] shares = [1, 0.75, 1.25];
        return _plan.Options.Budget?.Value switch
        {
            null => [SpendingCurve.Priceless],
            0 => [_plan.Curve!.Around(0).Below.Worth],
            double budget => shares.Select(share => _plan.Curve!.Around(share * budget))
                .SelectMany(near => new[] { near.Below.Worth, near.Above.Worth }).Append(SpendingCurve.Worthless)
                .Distinct(),
        };
    }

    /// <summary>The most common cascades, and the most common that begins with each model.</summary>
    private IEnumerable<int[]> CascadesAt(double worth)
    {
        Experience known = _plan.Experience;
        int[][] cascades =
        [
            .. from row in _plan.Learnt.Take(Sample)
               let models = known.CascadeOf(row, known.Expect(row), worth).Select(turn => turn.Model).ToArray()
               group models by KeyOf(models) into same
               orderby same.Count() descending
               select same.First(),
        ];
        return cascades.Take(CommonCascades).Concat(cascades.DistinctBy(models => models[0]));
    }

    private Prospect[] ResultsOf(Cascade cascade) => Array.ConvertAll(_plan.Learnt, row => cascade.On(_plan, row));

    /// <summary>A cascade was chosen because it has fared well on the tasks that were learnt from. So its mean is what
    /// the bids expect of it, which allow for luck.</summary>
    private Forecast WithoutLuck(Forecast fitted, Cascade cascade)
    {
        Prospect Expected(int row) =>
            Cascade.SumsOf(_plan, _plan.Experience.CascadeOf(row, cascade.Models).Select(one => one.Expected)).Last();
        return fitted with { Mean = Prospect.MeanOf(Array.ConvertAll(_plan.Learnt, Expected)) };
    }

    private double WorthOfBudget()
    {
        const int Halvings = 30;
        double budget = _plan.Options.Budget?.Value ?? double.PositiveInfinity;
        bool Fits(double worth) => Trials(worth).Average(trial => Math.Max(0, trial.Usd)) <= budget * (1 + 1e-9);
        double high = SpendingCurve.Priceless;
        double low = Fits(high) ? high : SpendingCurve.Worthless;
        for (int step = 0; step < Halvings && low < high; step++)
        {
            double middle = Math.Sqrt(low * high);
            (low, high) = Fits(middle) ? (middle, high) : (low, middle);
        }

        return low;
    }

    /// <summary>What it would choose for the tasks that were learnt from, with all draws.</summary>
    private IEnumerable<(int Choice, double Usd)> Trials(double worth)
    {
        double[] perDraw = [.. _choices.Select((_, choice) => PerDraw(choice, worth))];
        int rounds = 1 + (TeamRule.Draws / _expected.Length);
        int trials = rounds * _expected.Length;
        for (int trial = 0; trial < trials; trial++)
        {
            Prospect[] task = _expected[trial % _expected.Length];
            long draw = (long)trial * TeamRule.Draws / trials;
            int best = Enumerable.Range(0, task.Length).MaxBy(k => ValueOf(task[k], worth) + (draw * perDraw[k]));
            yield return (best, task[best].Usd);
        }
    }

    private double ValueOf(Prospect expected, double worth) =>
        expected.Chance - ((expected.Usd + (_plan.Options.WaitPrice * expected.Seconds / 60)) / worth);

    private double PerDraw(int choice, double worth) =>
        worth < SpendingCurve.Priceless ? Spread * _forecasts[choice].Mean.Usd / worth / TeamRule.Draws : 0;
}

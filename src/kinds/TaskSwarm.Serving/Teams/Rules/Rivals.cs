using static System.FormattableString;

namespace TaskSwarm.Serving.Teams.Rules;

/// <summary>A simple way to spend the budget, with its result on the tasks that count.</summary>
/// <param name="Key">Its word in the names of metrics.</param>
/// <param name="Title">Its name for people.</param>
/// <param name="Models">Whom it asks, in words.</param>
/// <param name="Result">The mean over its draws and over the checker's errors, or that of a <see cref="RivalRun"/>.
/// </param>
internal sealed record Rival(string Key, string Title, string Models, ShareAndPrice Result);

/// <summary>Chooses the rivals of a team among the recorded models. Like the team, they know only the tasks that are
/// learnt from. Unlike it, they treat all tasks alike.</summary>
internal sealed class Rivals(TeamPlan plan, RivalRun run)
{
    private const int LongestCascade = 50;

    private double Budget => (plan.Options.Budget?.Value ?? double.PositiveInfinity) * (1 + 1e-9);

    public IEnumerable<Rival> Choose()
    {
        Option[] singles = [.. plan.Table.Models.SelectMany((_, model) => OptionsOf([model], isChecked: false))];
        if (singles is [])
        {
            yield break;
        }

        Option[] affordable = [.. Affordable(singles).OrderByDescending(option => RankOf(option.Mean))];
        Substitute[] substitutes =
        [
            .. affordable.Select(option => new Substitute(option.Cascade.Models[0], Share: 1)),
            .. DearSubstitutes([.. singles.Except(affordable)]),
        ];
        yield return RivalOf("single", "one model", new Mix(affordable[0], affordable[0], 0), substitutes);
        yield return RivalOf("mix", "mix of two", BestMix(singles), substitutes);
        if (plan.Options.IsChecked)
        {
            // Under a check that errs, weak models do harm: the most accurate first, up to some price, may be better.
            Option[] ranked = [.. singles.OrderByDescending(option => RankOf(option.Mean))];
            IEnumerable<int[]> orders = singles.Select(dearest => ranked.Where(one => one.Mean.Usd <= dearest.Mean.Usd)
                .Select(one => one.Cascade.Models[0]).Take(LongestCascade).ToArray());
            Mix best = orders.Prepend(GreedyOrder()).Select(order => BestMix(OptionsOf(order, isChecked: true)))
                .MaxBy(mix => (-Math.Max(mix.Mean.Usd, Budget), RankOf(mix.Mean)))!;
            yield return RivalOf("cascade", "cascade", best, substitutes);
        }
    }

    private static (double Chance, double Saving) RankOf(Prospect mean) => (Math.Round(mean.Chance, 9), -mean.Usd);

    /// <summary>Those within the budget, or else the cheapest.</summary>
    private IEnumerable<Option> Affordable(Option[] options) =>
        options.Where(option => option.Mean.Usd <= Budget).DefaultIfEmpty(options.MinBy(option => option.Mean.Usd)!);

    /// <summary>The model beyond the budget with most right answers for a dollar, then the dearer ones.</summary>
    private IEnumerable<Substitute> DearSubstitutes(Option[] dear)
    {
        double least = dear.MaxBy(option => option.Mean.Chance / option.Mean.Usd)?.Mean.Usd ?? 0;
        return dear.Where(option => option.Mean.Usd >= least).OrderBy(option => option.Mean.Usd)
            .Select(option => new Substitute(option.Cascade.Models[0], ShareOf(0, option.Mean.Usd)));
    }

    private Mix BestMix(Option[] options) => Affordable(options)
        .SelectMany(cheap => options.Where(dear => cheap.Mean.Usd <= Budget && dear.Mean.Usd > Budget)
            .Select(dear => new Mix(cheap, dear, ShareOf(cheap.Mean.Usd, dear.Mean.Usd)))
            .Prepend(new Mix(cheap, cheap, 0)))
        .MaxBy(mix => RankOf(mix.Mean))!;

    private double ShareOf(double cheap, double dear) => (plan.Options.Budget!.Value.Value - cheap) / (dear - cheap);

    /// <summary>The cascades that stop after each model of an order.</summary>
    private Option[] OptionsOf(int[] order, bool isChecked)
    {
        var whole = new Cascade(order, isChecked);
        Prospect[][] tasks = Array.ConvertAll(plan.Learnt, row => whole.AfterEachTry(plan, row).ToArray());
        return
        [
            .. order.Select((_, last) => new Option(
                new Cascade(order[..(last + 1)], isChecked),
                Prospect.MeanOf(Array.ConvertAll(tasks, task => task[last])))),
        ];
    }

    /// <summary>Next comes the model with most right answers for a dollar on the tasks that are still open.</summary>
    private int[] GreedyOrder()
    {
        List<int> order = [];
        double[] open = Array.ConvertAll(plan.Learnt, _ => 1.0);
        double GainOf(int model)
        {
            // One usual task is added, for when none is open.
            double Sum(Func<Prospect, double> part) => plan.Learnt
                .Select((row, k) => (open[k] + (1.0 / open.Length)) * part(plan.WithCheck(plan.OutcomeOf(model, row))))
                .Sum();
            return Sum(outcome => outcome.Chance) / Sum(plan.EffortOf);
        }

        while (order.Count < Math.Min(LongestCascade, plan.Table.Models.Length))
        {
            order.Add(Enumerable.Range(0, plan.Table.Models.Length).Except(order).MaxBy(GainOf));
            open = [.. plan.Learnt.Select(
                (row, k) => open[k] * (1 - plan.ChanceToPass(plan.OutcomeOf(order[^1], row).Chance)))];
        }

        return [.. order];
    }

    private Rival RivalOf(string key, string title, Mix mix, Substitute[] substitutes)
    {
        (Cascade cheap, Cascade dear) = (mix.Cheap.Cascade, mix.Dear.Cascade);
        string Names(IEnumerable<int> models) => string.Join(", ", models.Select(plan.TitleOf));
        string added = Names(dear.Models.Except(cheap.Models));
        string others = cheap.IsChecked
            ? Invariant($", and also {added} for {100 * mix.Share:0.#} % of the tasks")
            : Invariant($" for {100 * (1 - mix.Share):0.#} % of the tasks and {added} for the rest");
        string models = Names(cheap.Models) + (mix.Share > 0 ? others : "");
        if (run.IsNeeded)
        {
            ShareAndPrice simulated = run.Of(new FixedRouting(cheap, dear, mix.Share, substitutes));
            return new Rival(key, title, models + ", or else the best that can answer within the budget", simulated);
        }

        return new Rival(
            key, title, models,
            new ShareAndPrice([.. plan.Tasks.Select(row => mix.Of(cheap.On(plan, row), dear.On(plan, row)))]));
    }

    /// <summary>A cascade with its mean result on the tasks that are learnt from.</summary>
    private sealed record Option(Cascade Cascade, Prospect Mean);

    /// <summary>A share of the tasks, from 0 to 1, goes to the dear option.</summary>
    private sealed record Mix(Option Cheap, Option Dear, double Share)
    {
        public Prospect Mean => Of(Cheap.Mean, Dear.Mean);

        public Prospect Of(Prospect cheap, Prospect dear) => cheap + ((dear - cheap) * Share);
    }
}

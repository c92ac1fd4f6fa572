using System.Collections.Immutable;
using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.Serving.Teams.Forecasts;

/// <summary>What follows from the tasks that are learnt from, which all agents know alike.</summary>
/// <remarks>It caches what follows from failures. Threads may race to fill the cache, with the same values.</remarks>
[Immutable]
internal sealed class Experience
{
    private const int MaxCached = 2000;

    /// <summary>After so many failures, a planned cascade keeps the order that the other models have by then.</summary>
    private const int MaxReplanned = 12;

    private readonly TeamPlan _plan;

    /// <summary>The trait with values that tells most about the models' chances; empty if there is none.</summary>
    private readonly Trait _groups;

    /// <summary>For each value of that trait, and last for other tasks.</summary>
    private readonly FailureRecord?[] _cache;

    private int _cached;

    public Experience(TeamPlan plan)
    {
        _plan = plan;
        Prospect[][] came =
            [.. plan.Table.Models.Select(
                (_, model) => Array.ConvertAll(plan.Learnt, row => plan.OutcomeOf(model, row)))];
        Forecaster = new Forecaster(plan.Traits, plan.Learnt);
        Forecast[] recorded = came is [] ? [] : Forecaster.Fit(came);
        ImmutableArray<Prospect> none = [.. new Prospect[plan.Traits.Conditions.Count + 1]];
        Forecasts =
            [.. plan.Members.Select((_, m) => m < came.Length ? recorded[m] : new Forecast(plan.PriorOf(m), none))];
        Learnt =
        [
            .. came.Select(
                (own, model) => own.Select((one, k) => new Evidence(one, Expect(model, plan.Learnt[k]))).ToArray()),
        ];
        SharedPrice = SharedPriceOf([.. Learnt.Where(own => own[0].Promised.Usd > 0)]);
        int[] met = [.. plan.Learnt.SelectMany(plan.Traits.MetBy)];
        Support = met.CountBy(condition => condition).ToDictionary();
        _groups = plan.Traits.All.Where(trait => trait.Kind == ConditionKind.Is).DefaultIfEmpty()
            .MaxBy(trait => met.Where(trait.Has).Sum(k => recorded.Sum(one => Math.Abs(one.Effects[k].Chance))));
        _cache = new FailureRecord?[_groups.Count + 1];
    }

    public Forecaster Forecaster { get; }

    /// <summary>For each model. That of a live one is only its prior.</summary>
    public IReadOnlyList<Forecast> Forecasts { get; }

    /// <summary>For each recorded model, in the order of <see cref="TeamPlan.Learnt"/>.</summary>
    public IReadOnlyList<Evidence[]> Learnt { get; }

    /// <summary>How many of those tasks meet a condition.</summary>
    public IReadOnlyDictionary<int, int> Support { get; }

    /// <summary>The share, from 0 to 1, of what a price differs from its forecast that is due to the task, and so meets
    /// other models too.</summary>
    public double SharedPrice { get; }

    /// <summary>The first answer of each model to a task.</summary>
    public Prospect[] Expect(int row) => [.. Forecasts.Select((_, model) => Expect(model, row))];

    /// <summary>What is known after some models have failed on a task, in this order.</summary>
    public FailureRecord After(int row, ReadOnlySpan<int> failed)
    {
        int group = GroupOf(row);
        FailureRecord record = _cache[group] ??= RecordOf(group);
        foreach (int model in failed)
        {
            record = After(record, model);
        }

        return record;
    }

    /// <summary>The models that would win a checked task one after another, each with its prospect then.</summary>
    /// <param name="row">The task.</param>
    /// <param name="first">Its <see cref="Expect(int)"/>.</param>
    /// <param name="worth">The US dollars that a right answer is worth.</param>
    public IEnumerable<(int Model, Prospect Expected)> CascadeOf(int row, Prospect[] first, double worth) =>
        TriesOf(row, first, [.. Enumerable.Range(0, first.Length)], expected => _plan.BidOf(expected, worth))
            .TakeWhile((one, turn) => turn == 0 || _plan.BidOf(one.Expected, worth) <= worth);

    /// <summary>The same for models in a given order.</summary>
    public IEnumerable<(int Model, Prospect Expected)> CascadeOf(int row, int[] models) =>
        TriesOf(row, Expect(row), [.. models], _ => 0);

    private IEnumerable<(int Model, Prospect Expected)> TriesOf(
        int row, Prospect[] first, List<int> left, Func<Prospect, double> bid)
    {
        FailureRecord record = After(row, []);
        var discount = new Prospect(1, 1, 1);
        Prospect Now(int model) =>
            _plan.WithCheck(Forecasts[model].Bounded(first[model] * record.Of(model).Ratio * discount));
        for (int turn = 0; left.Count > 0; turn++)
        {
            if (turn <= MaxReplanned)
            {
                left = [.. left.OrderBy(model => bid(Now(model)))];
            }

            int winner = left[0];
            yield return (winner, Now(winner));
            left.RemoveAt(0);
            if (turn < MaxReplanned)
            {
                record = After(record, winner);
            }
            else
            {
                discount *= FailureRecord.Discount;
            }
        }
    }

    /// <summary>The intraclass correlation of the ratios of prices to their forecasts.</summary>
    private static double SharedPriceOf(Evidence[][] models)
    {
        const double Nothing = 1e-9;
        if (models.Length < 2)
        {
            return 0;
        }

        double[][] tasks = [.. models[0].Select((_, k) => Array.ConvertAll(models, own => own[k].Ratio.Usd - 1))];
        double squares = tasks.Sum(task => RidgeRegression.Dot(task, task));
        double products = tasks.Sum(task => task.Sum() * task.Sum()) - squares;
        return Math.Clamp(products / (models.Length - 1) / (squares + Nothing), 0, 1);
    }

    private Prospect Expect(int model, int row) =>
        Forecasts[model].Bounded(Forecasts[model].Of(_plan.Traits.MetBy(row)));

    private int GroupOf(int row) =>
        _plan.Traits.MetBy(row).FirstOrDefault(_groups.Has, _groups.First + _groups.Count) - _groups.First;

    private FailureRecord RecordOf(int group) => new(
        this,
        [
            .. _plan.Learnt.Select((row, k) => new UnsolvedTask(
                k, IsAlike: group < _groups.Count && GroupOf(row) == group, Chance: 1,
                Learnt.Aggregate(default(Evidence), (sum, own) => sum + own[k]))),
        ]);

    private FailureRecord After(FailureRecord record, int failed)
    {
        if (record.Next[failed] is { } known)
        {
            return known;
        }

        if (Interlocked.Increment(ref _cached) % MaxCached == 0)
        {
            Array.Clear(_cache);
        }

        return record.Next[failed] = record.After(_plan, failed);
    }
}

using System.Collections.Immutable;
using System.Numerics;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Serving.Teams;

/// <summary>An answer as expected or as it came: the chance that it is right, its US dollars and its seconds.
/// </summary>
internal readonly record struct Prospect(double Chance, double Usd, double Seconds)
{
    public static Prospect operator +(Prospect a, Prospect b) =>
        new(a.Chance + b.Chance, a.Usd + b.Usd, a.Seconds + b.Seconds);
}

/// <summary>
/// What one model knows of itself. It predicts an answer from the task's description. If others have failed on the
/// task, it scales that by how it has fared on the tasks that the same models failed on.
/// </summary>
internal sealed class TrackRecord
{
    /// <summary>After each failure, as many tasks are assumed to have gone as before that failure. Sets of failed
    /// models quickly become too rare to speak for themselves. This and the discount were chosen on SWE-bench,
    /// with the seeds 101 to 200.</summary>
    private const double AssumedTasks = 30;

    /// <summary>Those tasks are assumed to have been so much less often right, since a failure is bad news.</summary>
    private const double FailureDiscount = 0.65;

    /// <summary>No record proves that a model is never right, or always.</summary>
    private const double LeastChance = 0.001;

    private const int MaxRemembered = 20_000;

    private readonly TeamPlan _plan;
    private readonly Forecast _chance;
    private readonly Forecast _usd;
    private readonly Forecast _seconds;

    /// <summary>The model's own awards after failures, by the set of the failed.</summary>
    private readonly Dictionary<ulong, Evidence> _awards = [];

    /// <summary>For each task that was learnt from: what came, and what the description promised.</summary>
    [Transient]
    private readonly Evidence[] _learnt;

    /// <summary>The sums of those, by the set of the failed.</summary>
    [Transient]
    private readonly Dictionary<ulong, Evidence> _sums = [];

    public TrackRecord(TeamPlan plan, int model)
    {
        _plan = plan;
        int[] rows = plan.Members[model].Live is null ? plan.Learnt : [];
        Prospect[] came = [.. rows.Select(row => plan.OutcomeOf(model, row))];
        Prospect prior = plan.PriorOf(model);

        // Awards depend on how models differ, which varies less between groups of tasks than each model does.
        var lead = new Forecast(plan.Traits, 0, rows, [.. rows.Select(row => LeadOf(plan, model, row))]);
        _chance = new Forecast(plan.Traits, prior.Chance, rows, [.. came.Select(outcome => outcome.Chance)], lead);
        _usd = new Forecast(plan.Traits, prior.Usd, rows, [.. came.Select(outcome => outcome.Usd)]);
        _seconds = new Forecast(plan.Traits, prior.Seconds, rows, [.. came.Select(outcome => outcome.Seconds)]);
        _learnt = [.. rows.Zip(came, (row, outcome) => new Evidence(outcome, ByDescription(row)))];
    }

    /// <param name="row">The task in the table.</param>
    /// <param name="failed">The models that have failed on it, in order.</param>
    public Prospect Expect(int row, ReadOnlySpan<int> failed)
    {
        var factors = new Prospect(1, 1, 1);
        ulong key = 0;
        for (int count = 1; count <= failed.Length; count++)
        {
            key = KeyWith(key, failed[count - 1]);
            (Prospect came, Prospect promised) = LearntAfter(key, failed[..count]) + _awards.GetValueOrDefault(key);
            factors = new Prospect(
                FactorOf(came.Chance, promised.Chance, _chance.Mean, factors.Chance * FailureDiscount),
                FactorOf(came.Usd, promised.Usd, _usd.Mean, factors.Usd),
                FactorOf(came.Seconds, promised.Seconds, _seconds.Mean, factors.Seconds));
        }

        Prospect usual = ByDescription(row);
        return new Prospect(
            Math.Clamp(usual.Chance * factors.Chance, LeastChance, 1 - LeastChance), usual.Usd * factors.Usd,
            usual.Seconds * factors.Seconds);
    }

    /// <summary>Learns from an award. The chance is the check's verdict, or NaN if nobody knows.</summary>
    public void Learn(int row, ReadOnlySpan<int> failed, Prospect came)
    {
        if (failed.IsEmpty)
        {
            _usd.Learn(row, came.Usd);
            _seconds.Learn(row, came.Seconds);
            if (!double.IsNaN(came.Chance))
            {
                _chance.Learn(row, came.Chance);
            }

            return;
        }

        ulong key = 0;
        foreach (int model in failed)
        {
            key = KeyWith(key, model);
        }

        if (!double.IsNaN(came.Chance))
        {
            _awards[key] = _awards.GetValueOrDefault(key) + new Evidence(came, ByDescription(row));
        }
    }

    /// <summary>A model's score on a task that was learnt from, less the mean of the others.</summary>
    private static double LeadOf(TeamPlan plan, int model, int row) =>
        plan.OutcomeOf(model, row).Chance - Enumerable.Range(0, plan.Table.Models.Length)
            .Where(other => other != model).Select(other => plan.OutcomeOf(other, row).Chance)
            .DefaultIfEmpty().Average();

    /// <summary>A sum does not depend on the order of the failures.</summary>
    private static ulong KeyWith(ulong key, int model) => unchecked(key + StableHash.Mix((ulong)model + 1));

    private static double FactorOf(double came, double promised, double mean, double before) =>
        mean <= 0 ? before : (came + (AssumedTasks * mean * before)) / (promised + (AssumedTasks * mean));

    /// <summary>Effects add up, so together they could promise less than nothing.</summary>
    private Prospect ByDescription(int row)
    {
        const double LeastShareOfMean = 0.01;
        return new Prospect(
            Math.Clamp(_chance.Of(row), LeastChance, 1 - LeastChance),
            Math.Max(_usd.Of(row), LeastShareOfMean * Math.Abs(_usd.Mean)),
            Math.Max(_seconds.Of(row), LeastShareOfMean * Math.Abs(_seconds.Mean)));
    }

    /// <summary>The sum over the learnt tasks that all of some models failed on. Live models have none.</summary>
    private Evidence LearntAfter(ulong key, ReadOnlySpan<int> failed)
    {
        if (_sums.TryGetValue(key, out Evidence sum))
        {
            return sum;
        }

        for (int first = 0; first < _learnt.Length; first += 64)
        {
            ulong tasks = ulong.MaxValue >> Math.Max(0, first + 64 - _learnt.Length);
            foreach (int model in failed)
            {
                tasks &= model < _plan.LearntFailures.Count ? _plan.LearntFailures[model][first / 64] : ulong.MaxValue;
            }

            for (; tasks != 0; tasks &= tasks - 1)
            {
                sum += _learnt[first + BitOperations.TrailingZeroCount(tasks)];
            }
        }

        if (_sums.Count == MaxRemembered)
        {
            _sums.Clear();
        }

        return _sums[key] = sum;
    }

    private readonly record struct Evidence(Prospect Came, Prospect Promised)
    {
        public static Evidence operator +(Evidence a, Evidence b) => new(a.Came + b.Came, a.Promised + b.Promised);
    }
}

using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Serving.Teams.Forecasts;

/// <summary>
/// What one model knows of itself. It predicts an answer from the task's description. If others have failed on the
/// task, it scales that by how it has fared on the tasks that the same models failed on. Its awards correct both.
/// </summary>
internal sealed class TrackRecord(TeamPlan plan, int model)
{
    /// <summary>Stands for the condition that all tasks meet.</summary>
    private const int AllTasks = -1;

    /// <summary>So many further tasks of a group are assumed to have gone as predicted.</summary>
    private const double AssumedTasks = 30;

    /// <summary>What its first tries have added to the effects of groups, by condition.</summary>
    private readonly Dictionary<int, Correction> _corrections = [];

    /// <summary>Its awards after failures, by the set of the failed.</summary>
    private readonly Dictionary<ulong, Evidence> _awards = [];

    /// <summary>A live model's answers to the tasks that are learnt from, until it has all.</summary>
    private readonly List<Prospect> _studied = [];

    private Forecast? _ofStudies;

    private Forecast Forecast => _ofStudies ?? plan.Experience.Forecasts[model];

    /// <summary>An answer to a task of the table, with the price of its check.</summary>
    public Prospect Expect(int row, TeamTerms terms) =>
        plan.WithCheck(After(row, terms.Failed.AsSpan()) * new Prospect(1, terms.PriceFactor, 1));

    /// <summary>The <see cref="TeamTerms.PriceFactor"/> after its answer has failed at a price in US dollars.</summary>
    public double PriceFactorAfter(int row, TeamTerms terms, double usd)
    {
        double usual = After(row, [.. terms.Failed, model]).Usd;
        double shared = plan.Experience.SharedPrice;
        double gain = shared / (1 + (terms.Failed.Length * shared));
        return usual > 0 ? terms.PriceFactor + (gain * ((usd / usual) - terms.PriceFactor)) : terms.PriceFactor;
    }

    /// <summary>Takes a live model's answer to the next task that is learnt from.</summary>
    public void Study(Prospect came)
    {
        _studied.Add(came);
        if (_studied.Count == plan.Learnt.Length)
        {
            _ofStudies = plan.Experience.Forecaster.Fit([[.. _studied]])[0];
            _studied.Clear();
        }
    }

    /// <summary>Learns from an award. The chance is what the check suggests, or NaN if nobody knows.</summary>
    public void Learn(int row, ReadOnlySpan<int> failed, Prospect came)
    {
        bool isJudged = !double.IsNaN(came.Chance);
        Prospect promised = ByDescription(row);
        if (failed.IsEmpty)
        {
            Correct(row, (isJudged ? came : came with { Chance = promised.Chance }) - promised);
        }
        else if (isJudged)
        {
            _awards[KeyOf(failed)] = _awards.GetValueOrDefault(KeyOf(failed)) + new Evidence(came, promised);
        }
    }

    /// <summary>A sum does not depend on the order of the failures.</summary>
    private static ulong KeyOf(ReadOnlySpan<int> failed)
    {
        ulong key = 0;
        foreach (int other in failed)
        {
            key = unchecked(key + StableHash.Mix((ulong)other + 1));
        }

        return key;
    }

    private IEnumerable<int> GroupsOf(int row) =>
        plan.Traits.MetBy(row).TakeWhile(k => plan.Traits.Conditions[k].Kind == ConditionKind.Is).Prepend(AllTasks);

    private Prospect After(int row, ReadOnlySpan<int> failed)
    {
        Evidence after = failed.IsEmpty
            ? default
            : plan.Experience.After(row, failed).Of(model) + _awards.GetValueOrDefault(KeyOf(failed));
        return Forecast.Bounded(ByDescription(row) * after.Ratio);
    }

    private Prospect ByDescription(int row)
    {
        Prospect sum = Forecast.Of(plan.Traits.MetBy(row));
        foreach (int group in _corrections.Count == 0 ? [] : GroupsOf(row))
        {
            sum += _corrections.GetValueOrDefault(group).Effect;
        }

        return Forecast.Bounded(sum);
    }

    private void Correct(int row, Prospect residual)
    {
        bool hasLearnt = plan.Members[model].Live is null || _ofStudies is not null;
        foreach (int group in GroupsOf(row))
        {
            (Prospect effect, int awards) = _corrections.GetValueOrDefault(group);
            (int learnt, double assumed) = group == AllTasks
                ? (plan.Learnt.Length, 1)
                : (plan.Experience.Support.GetValueOrDefault(group), AssumedTasks);
            Prospect step = residual * (1 / ((hasLearnt ? learnt : 0) + assumed + awards + 1));
            _corrections[group] = new Correction(effect + step, awards + 1);
            residual -= step;
        }
    }

    private readonly record struct Correction(Prospect Effect, int Awards);
}

using TaskSwarm.Experiments.Stress;
using TaskSwarm.Kernel.Runs;
using static System.FormattableString;

namespace TaskSwarm.App.Comparisons;

/// <summary>The part of the result of <c>stress</c> that says where a safeguard first fails.</summary>
internal sealed class LimitReport(Safeguard safeguard, StressResult result, Func<Trouble, string> commandOf)
{
    private const int NameWidth = 11;

    public IEnumerable<string> Lines()
    {
        string rule = Invariant($"the {safeguard.Name} of {safeguard.Asked:0.##} m");
        if (result.Limits.Count == 0)
        {
            yield return Invariant($"{rule} fails without any further fault: {result.Calm.Distance:0.##} m");
            yield break;
        }

        yield return $"where {rule} first fails, with one condition made worse at a time:";
        foreach (StrainLimit limit in result.Limits)
        {
            yield return $"  {limit.Strain.Name,-NameWidth}{Describe(limit)}";
            if (limit.Fails is { } failed)
            {
                yield return $"  {"",-NameWidth}{commandOf(failed.Trouble)}";
            }
        }
    }

    public object Fields() => new
    {
        name = safeguard.Name,
        asked = safeguard.Asked,
        least = safeguard.Least,
        limits = result.Limits.Select(limit => new
        {
            condition = limit.Strain.Name,
            holds = limit.Holds is null ? null : Fields(limit.Holds),
            fails = limit.Fails is null ? null : Fields(limit.Fails),
            isComplete = limit.IsComplete,
        }),
    };

    private static string LevelOf(Trial trial) => ((Trouble.Strained)trial.Trouble).Level.Text;

    private object Fields(Trial trial) => new
    {
        level = LevelOf(trial),
        settings = trial.Trouble.Settings,
        distance = trial.Achievement.Distance,
        undone = trial.Achievement.Undone,
        failure = trial.Achievement.Failure,
        command = commandOf(trial.Trouble),
    };

    /// <summary>A distance that is kept because nobody does the work is no success, so that is said too.</summary>
    private static string Describe(StrainLimit limit)
    {
        List<string> clauses = [];
        if (limit.Fails is { } failed)
        {
            clauses.Add(Invariant($"fails at {LevelOf(failed)}, with {failed.Achievement.Distance:0.##} m"));
        }

        if (limit.Holds is { } held)
        {
            clauses.Add($"{(limit.Fails is null ? "holds up to" : "holds at")} {LevelOf(held)}");
        }

        if (limit.Undone is { } undone)
        {
            clauses.Add($"tasks are left undone at {LevelOf(undone)}");
        }

        if (limit is { Idle: { } idle, Fails: null })
        {
            clauses.Add($"nobody sets out at {LevelOf(idle)}");
        }

        if (!limit.IsComplete)
        {
            clauses.Add(clauses.Count == 0 ? "not tried; raise --runs" : "raise --runs to try the other levels");
        }

        return clauses.Count > 0 ? string.Join("; ", clauses) : "is already beyond the levels that are tried";
    }
}

namespace TaskSwarm.Serving.Teams.Forecasts;

/// <summary>Sums over some answers: what came, and what their tasks' descriptions had promised.</summary>
internal readonly record struct Evidence(Prospect Came, Prospect Promised)
{
    /// <summary>1 where nothing was promised, as for a free model.</summary>
    public Prospect Ratio => new(
        Promised.Chance > 0 ? Came.Chance / Promised.Chance : 1, Promised.Usd > 0 ? Came.Usd / Promised.Usd : 1,
        Promised.Seconds > 0 ? Came.Seconds / Promised.Seconds : 1);

    public static Evidence operator +(Evidence a, Evidence b) => new(a.Came + b.Came, a.Promised + b.Promised);

    public static Evidence operator *(Evidence a, double weight) => new(a.Came * weight, a.Promised * weight);
}

/// <summary>A task that was learnt from, after some models have tried it.</summary>
/// <param name="Number">Its place in <see cref="TeamPlan.Learnt"/>.</param>
/// <param name="IsAlike">Whether it is of the same group, such as the topic, as the task that is bid for.</param>
/// <param name="Chance">That all of them would have failed the check.</param>
/// <param name="Others">The answers of all recorded models that have not tried it.</param>
internal readonly record struct UnsolvedTask(int Number, bool IsAlike, double Chance, Evidence Others);

/// <summary>How each model has fared on the tasks that some others have failed on.</summary>
/// <param name="experience">The tasks that were learnt from.</param>
/// <param name="open">Those that are left.</param>
/// <param name="before">The record before the last failure; null if none has failed.</param>
/// <param name="change">The factors by which that failure has changed the answers of all others together.</param>
internal sealed class FailureRecord(
    Experience experience, UnsolvedTask[] open, FailureRecord? before = null, Prospect change = default)
{
    /// <summary>Sets of failed models quickly become too rare to speak for themselves. So many tasks are assumed to
    /// have changed for a model as for all, and so many of a group to have gone as all tasks have.</summary>
    private const double AssumedTasks = 30;

    /// <summary>So many tasks are assumed to have changed by the <see cref="Discount"/>.</summary>
    private const double DiscountedTasks = 3;

    private const double Negligible = 1e-4;

    private readonly Sums?[] _sums = new Sums?[experience.Forecasts.Count];

    /// <summary>A further failure is bad news: without evidence, it scales a prospect by this.</summary>
    public static Prospect Discount => new(0.65, 1, 1);

    /// <summary>The records after the failure of one more model, as far as they are worked out.</summary>
    public FailureRecord?[] Next { get; } = new FailureRecord?[experience.Forecasts.Count];

    public Evidence Of(int model) => SumsOf(model).Alike;

    /// <summary>The record after the failure of one more model. A live one has no answers to these tasks.</summary>
    public FailureRecord After(TeamPlan plan, int failed)
    {
        if (experience.Learnt.ElementAtOrDefault(failed) is not { } answers || open is [])
        {
            return new FailureRecord(experience, open, this, Discount);
        }

        List<UnsolvedTask> left = [];
        Evidence earlier = default;
        Evidence now = default;
        foreach (UnsolvedTask task in open)
        {
            Evidence others = task.Others + (answers[task.Number] * -1);
            double chance = task.Chance * (1 - plan.ChanceToPass(answers[task.Number].Came.Chance));
            earlier += others * task.Chance;
            now += others * chance;
            if (chance > Negligible)
            {
                left.Add(task with { Chance = chance, Others = others });
            }
        }

        Prospect assumed = earlier.Promised * (DiscountedTasks / open.Sum(task => task.Chance));
        var seen = new Evidence(now.Came + (assumed * Discount), (now.Promised * earlier.Ratio) + assumed);
        return new FailureRecord(
            experience, [.. left], this, seen.Promised.Chance > Negligible ? seen.Ratio : Discount);
    }

    private Sums SumsOf(int model) => _sums[model] ??= before is null ? new Sums(default, default) : Add(model, before);

    private Sums Add(int model, FailureRecord earlier)
    {
        Prospect assumed = experience.Forecasts[model].Mean * AssumedTasks;
        var all = new Evidence(assumed * earlier.SumsOf(model).All.Ratio * change, assumed);
        Evidence alike = default;
        Evidence[]? learnt = experience.Learnt.ElementAtOrDefault(model);
        foreach ((int number, bool isAlike, double chance, _) in learnt is null ? [] : open)
        {
            Evidence weighted = learnt![number] * chance;
            all += weighted;
            alike += isAlike ? weighted : default;
        }

        return new Sums(all, alike == default ? all : alike + new Evidence(assumed * all.Ratio, assumed));
    }

    private sealed record Sums(Evidence All, Evidence Alike);
}

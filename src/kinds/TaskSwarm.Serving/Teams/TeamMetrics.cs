using TaskSwarm.Kernel.Metrics;
using static TaskSwarm.Kernel.Metrics.MetricDirection;

namespace TaskSwarm.Serving.Teams;

/// <summary>The metrics of a team of models, and of what it is compared with.</summary>
internal static class TeamMetrics
{
    public const string Best = "best";
    public const string Hindsight = "hindsight";
    public const string Rule = "rule";

    private static readonly string[] Rivals = [Best, Hindsight, Rule, "cascade", "mix", "single"];

    public static readonly MetricDefinition AnsweredCorrectShare =
        new("outcomes.answered.correct.share", "accuracy so far", MetricDefinition.Share);

    public static readonly MetricDefinition AnsweredCostPerTaskUsd =
        new("outcomes.answered.cost.per.task.usd", "cost per task so far", "USD");

    public static readonly MetricDefinition CallsPerTask = new("outcomes.calls.per.task", "model calls per task")
    {
        Direction = Lower,
        Matters = static (value, _) => value != 1,
    };

    public static readonly MetricDefinition CorrectHighShare =
        new("outcomes.correct.high.share", "accuracy (upper bound)", MetricDefinition.Share);

    public static readonly MetricDefinition CorrectLowShare =
        new("outcomes.correct.low.share", "accuracy (lower bound)", MetricDefinition.Share);

    public static readonly MetricDefinition CorrectShare =
        new("outcomes.correct.share", "accuracy", MetricDefinition.Share) { Direction = Higher };

    public static readonly MetricDefinition CostHighUsd = new("outcomes.cost.high.usd", "cost (upper bound)", "USD");
    public static readonly MetricDefinition CostLowUsd = new("outcomes.cost.low.usd", "cost (lower bound)", "USD");

    public static readonly MetricDefinition CostPerTaskUsd =
        new("outcomes.cost.per.task.usd", "cost per task", "USD") { Direction = Lower };

    public static readonly MetricDefinition Learnt = new("outcomes.learnt", "tasks learnt from");
    public static readonly MetricDefinition Refusals = new("outcomes.refusals", "calls refused");
    public static readonly MetricDefinition Tasks = new("outcomes.tasks", "tasks scored");

    public static readonly MetricDefinition TeamAskedShare =
        new("team.*.asked.share", "tasks tried", MetricDefinition.Share) { IsOfAgent = true };

    public static readonly MetricDefinition TeamPlace =
        new("team.*.place", "order of asking") { IsOfAgent = true };

    public static readonly MetricDefinition TeamRightShare =
        new("team.*.right.share", "tasks solved", MetricDefinition.Share) { IsOfAgent = true };

    public static readonly MetricDefinition TeamUsd =
        new("team.*.usd", "spent", "USD") { IsOfAgent = true };

    public static readonly MetricDefinition AloneCorrectShare =
        new("outcomes.alone.*.correct.share", "accuracy alone", MetricDefinition.Share);

    public static readonly MetricDefinition AloneCostPerTaskUsd =
        new("outcomes.alone.*.cost.per.task.usd", "cost per task alone", "USD");

    public static readonly MetricDefinition RivalCorrectHighShare =
        new("outcomes.*.correct.high.share", "accuracy (upper bound)", MetricDefinition.Share) { Parts = Rivals };

    public static readonly MetricDefinition RivalCorrectLowShare =
        new("outcomes.*.correct.low.share", "accuracy (lower bound)", MetricDefinition.Share) { Parts = Rivals };

    public static readonly MetricDefinition RivalCorrectShare =
        new("outcomes.*.correct.share", "accuracy", MetricDefinition.Share) { Parts = Rivals };

    public static readonly MetricDefinition RivalCostHighUsd =
        new("outcomes.*.cost.high.usd", "cost (upper bound)", "USD") { Parts = Rivals };

    public static readonly MetricDefinition RivalCostLowUsd =
        new("outcomes.*.cost.low.usd", "cost (lower bound)", "USD") { Parts = Rivals };

    public static readonly MetricDefinition RivalCostPerTaskUsd =
        new("outcomes.*.cost.per.task.usd", "cost per task", "USD") { Parts = Rivals };

    /// <summary>The accuracy of a rival, which a sweep draws over its price.</summary>
    public static MetricDefinition OverPrice(string rival) =>
        RivalCorrectShare.Of(rival) with { TradedAgainst = RivalCostPerTaskUsd.Of(rival) };
}

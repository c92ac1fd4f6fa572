using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.Serving.Teams.Rules;

/// <summary>What a team is held against, on the tasks that count. No agent sees any of it, and each part is worked out
/// when it is first needed.</summary>
[Immutable]
internal sealed class TeamBaselines(TeamPlan plan, RivalRun run)
{
    /// <summary>Each recorded model by itself.</summary>
    public ShareAndPrice[] Alone => field ??=
        [.. plan.Table.Models.Select((_, model) => ResultOf(row => plan.OutcomeOf(model, row)))];

    /// <summary>The recorded model with most right answers, and the cheaper of equals. There has to be one.</summary>
    public int Best => Alone.Index().MinBy(model => (-model.Item.Share, model.Item.Price)).Index;

    /// <summary>Each task goes to the cheapest model that is right, and to none if none is.</summary>
    public ShareAndPrice Hindsight => field ??= ResultOf(row => plan.Table.Models
        .Select((_, model) => plan.OutcomeOf(model, row)).Where(outcome => outcome.Chance == 1)
        .DefaultIfEmpty().MinBy(outcome => outcome.Usd));

    public Rival[] Rivals => field ??= [.. new Rivals(plan, run).Choose()];

    /// <summary>Whether the rivals are simulated, while all others are figures of the table.</summary>
    public bool AreRivalsSimulated => run.IsNeeded;

    /// <summary>Why the team has no rule; null if it has one.</summary>
    public string? LackOfRule => plan switch
    {
        { Options.Votes.Value: > 1 } => "its models vote; run it without outcomes.votes",
        _ when plan.Members.Count > plan.Table.Models.Length =>
            "it has live models, and a rule is learnt and tested on a record of every model on every task",
        _ => null,
    };

    /// <summary>The result of following the rule.</summary>
    public ShareAndPrice OfRule => field ??= ResultOf(Follow);

    /// <summary>The file of the rule.</summary>
    public string RuleText => RuleJson.Write(Rule, OfRule, plan.HasPrices);

    private TeamRule Rule => field ??= new RuleLearner(plan).Learn();

    private ShareAndPrice ResultOf(Func<int, Prospect> outcome) => new([.. plan.Tasks.Select(outcome)]);

    private Prospect Follow(int row)
    {
        IEnumerable<int> models = Rule.ModelsFor(plan.Table.Tasks[row], plan.Traits.DescriptionOf(row))
            .Select(name => Array.BinarySearch(plan.Table.Models, name, StringComparer.Ordinal));
        return new Cascade([.. models], plan.Options.IsChecked).On(plan, row);
    }
}

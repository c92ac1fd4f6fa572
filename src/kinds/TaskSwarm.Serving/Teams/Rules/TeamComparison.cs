using static System.FormattableString;

namespace TaskSwarm.Serving.Teams.Rules;

/// <summary>A team's result beside its rule, its rivals and the bounds of hindsight.</summary>
internal sealed class TeamComparison(TeamPlan plan, TeamBaselines baselines, ShareAndPrice team)
{
    /// <summary>A price counts as lower than another below this share of it.</summary>
    private const double Cheaper = 0.95;

    /// <summary>Each result with its name in metrics, which the team's lacks, and its name for people.</summary>
    public IEnumerable<(string? Rival, string Title, ShareAndPrice Result)> Results()
    {
        yield return (null, "team", team);
        if (baselines.LackOfRule is null)
        {
            yield return (TeamMetrics.Rule, "its rule", baselines.OfRule);
        }

        foreach (Rival rival in baselines.Rivals)
        {
            yield return (rival.Key, rival.Title, rival.Result);
        }

        if (baselines.Alone is not [])
        {
            yield return (TeamMetrics.Best, "best alone", baselines.Alone[baselines.Best]);
            yield return (TeamMetrics.Hindsight, "hindsight", baselines.Hindsight);
        }
    }

    /// <summary>Whether the team was worth it: against its best rival, and the best model at any price.</summary>
    public IEnumerable<string> Verdict()
    {
        // One that is as good for no more money says most.
        Rival? strongest = baselines.Rivals.MaxBy(rival => (
            AnswersAhead(rival) >= 0 && !IsCheaperThan(rival), AnswersAhead(rival), -rival.Result.Price));
        if (strongest is not null)
        {
            yield return VerdictOn(strongest);
            yield return $"  alternative  {strongest.Result.Brief(plan.HasPrices)}, by {strongest.Models}";
        }

        if (baselines.Alone is not [])
        {
            ShareAndPrice best = baselines.Alone[baselines.Best];
            yield return $"  best model   {best.Brief(plan.HasPrices)}, by {plan.TitleOf(baselines.Best)}"
                + (baselines.AreRivalsSimulated ? ", if nothing kept it from answering" : "");
            if (plan.Table.Models.Length < plan.Members.Count)
            {
                yield return "All but the team leave out live models.";
            }
        }
    }

    public IEnumerable<string> Details()
    {
        if (baselines.LackOfRule is null && Cheaper * baselines.OfRule.Price > plan.Options.Budget?.Value)
        {
            yield return "Its rule exceeds the budget, since a rule keeps no account of what is spent.";
        }

        yield return $"Accuracy on the {Counted.Of(team.Tasks, "task")} not learnt from (95 % intervals):";
        foreach ((_, string title, ShareAndPrice result) in Results())
        {
            yield return $"  {title,-10} {result.Text(plan.HasPrices)}";
        }

        if (baselines.Alone is [])
        {
            yield break;
        }

        yield return "Whom they ask:";
        foreach (Rival rival in baselines.Rivals)
        {
            yield return $"  {rival.Title,-10} {rival.Models}";
        }

        yield return $"  best alone {plan.TitleOf(baselines.Best)}";
    }

    private double AnswersAhead(Rival rival) => Math.Round((rival.Result.Share - team.Share) * team.Tasks);

    private bool IsCheaperThan(Rival rival) => plan.HasPrices && team.Price < Cheaper * rival.Result.Price;

    private string VerdictOn(Rival rival)
    {
        (double lead, double margin) = team.LeadOver(rival.Result);
        string budget = Cheaper * rival.Result.Price <= plan.Options.Budget?.Value ? " at this budget" : "";
        string other = $"the best alternative{budget} ({rival.Title})";
        string points = Invariant($"{100 * Math.Abs(lead):0.0} points");
        return (AnswersAhead(rival), IsCheaperThan(rival)) switch
        {
            ( < 0, _) => $"The team is {points} ahead of {other}{(lead < margin ? ", which may be chance" : "")}.",
            (0, true) => $"The team is as often right as {other}, and cheaper.",
            (0, false) => $"The team is not better than {other}.",
            (_, true) => $"The team is not better than {other}: it is cheaper, but {points} behind.",
            _ => $"The team is not better than {other}: it is {points} behind.",
        };
    }
}

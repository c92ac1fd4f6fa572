using static System.FormattableString;

namespace TaskSwarm.Serving.Teams.Rules;

/// <summary>A team's result beside its rule, its rivals and the bounds of hindsight.</summary>
internal sealed class TeamComparison(TeamPlan plan, TeamBaselines baselines, ShareAndPrice team)
{
    /// <summary>A price counts as lower than another below this share of it.</summary>
    private const double Cheaper = 0.95;

    /// <summary>Each result with the start of its metrics' names, and its name for people.</summary>
    public IEnumerable<(string Metric, string Title, ShareAndPrice Result)> Results()
    {
        yield return ("outcomes", "team", team);
        if (baselines.LackOfRule is null)
        {
            yield return ("outcomes.rule", "its rule", baselines.OfRule);
        }

        foreach (Rival rival in baselines.Rivals)
        {
            yield return ($"outcomes.{rival.Key}", rival.Title, rival.Result);
        }

        if (baselines.Alone is not [])
        {
            yield return ("outcomes.best", "best alone", baselines.Alone[baselines.Best]);
            yield return ("outcomes.hindsight", "hindsight", baselines.Hindsight);
        }
    }

    public IEnumerable<string> Lines()
    {
        Rival? strongest =
            baselines.Rivals.MaxBy(one => (Math.Round(one.Result.Share * team.Tasks), -one.Result.Price));
        if (strongest is not null)
        {
            yield return VerdictOn(strongest);
        }

        if (baselines.LackOfRule is null && Cheaper * baselines.OfRule.Price > plan.Options.Budget?.Value)
        {
            yield return "Its rule exceeds the budget, since a rule keeps no account of what is spent.";
        }

        yield return Invariant($"Right answers to the {team.Tasks} tasks that were not learnt from (95 % intervals):");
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

        yield return $"  best alone {plan.Members[baselines.Best].Name}";
        if (plan.Table.Models.Length < plan.Members.Count || plan.Options.Deadline is not null)
        {
            yield return "All but the team leave out live models and deadlines.";
        }
    }

    private string VerdictOn(Rival rival)
    {
        (double lead, double margin) = team.LeadOver(rival.Result);
        double halfTask = 0.5 / team.Tasks;
        string other = $"its best rival ({rival.Title})";
        bool isCheaper = plan.HasPrices && team.Price < Cheaper * rival.Result.Price;
        if (lead > halfTask)
        {
            string doubt = lead < margin ? ", which may be chance" : "";
            return Invariant($"The team is {100 * lead:0.0} points ahead of {other}{doubt}.");
        }

        return (isCheaper, lead > -halfTask) switch
        {
            (true, true) => $"The team is as often right as {other}, and cheaper.",
            (true, false) => $"The team is not better than {other}, only cheaper.",
            _ => $"The team is not better than {other}.",
        };
    }
}

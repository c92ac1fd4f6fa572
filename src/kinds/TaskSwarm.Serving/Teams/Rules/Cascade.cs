namespace TaskSwarm.Serving.Teams.Rules;

/// <summary>Recorded models that are asked in turn until an answer passes the check. Without a check, it is one.
/// </summary>
internal sealed record Cascade(int[] Models, bool IsChecked)
{
    /// <summary>Its result on a task of the table, as the mean over the checker's errors.</summary>
    public Prospect On(TeamPlan plan, int row) => AfterEachTry(plan, row).Last();

    /// <summary>The result if it stopped after the first model, after the second, and so on.</summary>
    public IEnumerable<Prospect> AfterEachTry(TeamPlan plan, int row) => IsChecked
        ? SumsOf(plan, Models.Select(model => plan.WithCheck(plan.OutcomeOf(model, row))))
        : [plan.OutcomeOf(Models[0], row)];

    /// <summary>The result after each of some checked tries. Without prices, each costs 1.</summary>
    public static IEnumerable<Prospect> SumsOf(TeamPlan plan, IEnumerable<Prospect> tries)
    {
        Prospect sum = default;
        double needed = 1;
        foreach ((double right, double usd, double seconds) in tries)
        {
            sum += new Prospect(right * plan.ChanceToPass(1), plan.HasPrices ? usd : 1, seconds) * needed;
            needed *= 1 - plan.ChanceToPass(right);
            yield return sum;
        }
    }
}

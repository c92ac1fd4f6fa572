using Xunit;

namespace TaskSwarm.Tests.AllKinds.Referee;

/// <summary>
/// What a referee finds on random days of the fuzzing program's first seed. A law is listed with the number of days on
/// which it is tested; the fuzzing program judges all laws on any number of days.
/// </summary>
[Trait("Category", "Long")]
public sealed class RefereeLaws
{
    private const int Seed = 1;

    private static readonly Dictionary<(string Trial, int Number), (RandomDay Day, IReadOnlyList<Finding> Findings)>
        Judged = [];

    [Theory]
    [InlineData(RandomDays.Fleets, Law.RunsToItsEnd, 200)]
    [InlineData(RandomDays.Fleets, Law.BreaksNoInvariant, 200)]
    [InlineData(RandomDays.Fleets, Law.PassesTheAudit, 200)]
    [InlineData(RandomDays.Fleets, Law.ReportsOnlyWhatIsDone, 200)]
    [InlineData(RandomDays.Fleets, Law.ClosesEveryTask, 200)]
    [InlineData(RandomDays.Fleets, Law.CompletesWhatIsBegun, 200)]
    [InlineData(RandomDays.Fleets, Law.UsesTimeBetweenTours, 200)]
    [InlineData(RandomDays.Fleets, Law.GivesUpNothingPossible, 200)]
    [InlineData(RandomDays.Fleets, Law.PrefersLateToNever, 200)]
    [InlineData(RandomDays.Crews, Law.RunsToItsEnd, 200)]
    [InlineData(RandomDays.Crews, Law.BreaksNoInvariant, 200)]
    [InlineData(RandomDays.Crews, Law.PassesTheAudit, 200)]
    [InlineData(RandomDays.Crews, Law.ReportsOnlyWhatIsDone, 200)]
    [InlineData(RandomDays.Crews, Law.ClosesEveryTask, 200)]
    [InlineData(RandomDays.Crews, Law.GivesUpNothingPossible, 200)]
    internal void A_law_holds_on_every_day(string trial, Law law, int days)
    {
        foreach (int number in LawCases.Seeds(0, days))
        {
            (RandomDay day, IReadOnlyList<Finding> findings) = Judge(trial, number);
            if (findings.FirstOrDefault(f => f.Law == law) is { } broken)
            {
                Assert.Fail(FormattableString.Invariant(
                    $"{day.Report(broken)}\nagain: dotnet run -c Release --project tests/TaskSwarm.Fuzz -- ")
                    + FormattableString.Invariant($"--seed {Seed} --only {trial} --trial {number}"));
            }
        }
    }

    /// <summary>Each day runs once, however many laws are tested on it.</summary>
    private static (RandomDay Day, IReadOnlyList<Finding> Findings) Judge(string trial, int number)
    {
        if (!Judged.TryGetValue((trial, number), out (RandomDay Day, IReadOnlyList<Finding> Findings) judged))
        {
            RandomDay day = RandomDays.Of(trial, TrialChance.Of(Seed, number));
            Judged.Add((trial, number), judged = (day, day.Findings()));
        }

        return judged;
    }
}

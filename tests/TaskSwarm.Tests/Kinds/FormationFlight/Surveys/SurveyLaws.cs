using Shouldly;
using Xunit;
using Xunit.Abstractions;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Surveys;

[Trait("Category", "Long")]
public sealed class SurveyLaws(ITestOutputHelper output)
{
    [Fact]
    [Trait("Category", "Exhaustive")]
    public void A_survey_takes_little_longer_than_a_central_optimum_however_its_field_is_drawn()
    {
        List<(double Gap, double Extra, double Turned)> changes = [];
        foreach (int seed in LawSeeds.From(1, TestExtent.Of(3, 50)))
        {
            var field = RandomField.Of(seed);
            double seconds = SecondsFor(field);
            changes.Add((
                (seconds / CentralSurvey.SecondsFor(field)) - 1, (SecondsFor(field.WithExtraPoints()) / seconds) - 1,
                (SecondsFor(field.Turned(seed)) / seconds) - 1));
            (double gap, double extra, double turned) = changes[^1];
            output.WriteLine(
                Invariant($"{seed}: {field.Drones} drones, {seconds:0} s, {gap:P1} {extra:P1} {turned:P1}"));
        }

        changes.Average(change => change.Gap).ShouldBeLessThan(0.08);
        changes.Max(change => Math.Abs(change.Extra)).ShouldBeLessThan(0.03);
        changes.Average(change => Math.Abs(change.Turned)).ShouldBeLessThan(0.01);

        // Corners are rounded to millimetres, which can lead the search to other routes.
        changes.Count(change => Math.Abs(change.Turned) >= 0.03).ShouldBeLessThanOrEqualTo(changes.Count / 100);
    }

    private static double SecondsFor(RandomField field)
    {
        var flown = FlownMission.Of(field.Sections(), "duration=1h");
        flown.HasFailed.ShouldBeFalse(field.Sections());
        return flown.Samples.Last().Seconds;
    }
}

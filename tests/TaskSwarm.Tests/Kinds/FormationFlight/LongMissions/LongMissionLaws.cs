using Shouldly;
using Xunit;
using Xunit.Abstractions;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight.LongMissions;

/// <summary>A <see cref="RandomMission"/> is refused if it has a flaw, for that flaw, and is completed otherwise.
/// </summary>
public sealed class LongMissionLaws(ITestOutputHelper output)
{
    public static TheoryData<int> Seeds => [.. LawSeeds.From(0, 30)];

    [Theory]
    [Trait("Category", "Long")]
    [MoreData(0)]
    [MoreData(25)]
    [MoreData(10)]
    [InlineData(21)]
    [InlineData(32)]
    public void A_mission_is_completed_safely_or_refused_with_its_reason(int seed) => Judge(seed);

    [Theory]
    [Trait("Category", "Long")]
    [Trait("Category", "Exhaustive")]
    [MemberData(nameof(Seeds))]
    public void Each_of_many_missions_is_completed_safely_or_refused_with_its_reason(int seed) => Judge(seed);

    /// <summary>What is wrong with the way a mission was treated, and a line on how it went.</summary>
    internal static (string[] Findings, string Summary) Try(RandomMission mission)
    {
        string refusal = string.Join("; ", SomeFlight.ProblemsOf(mission.Text));
        if (refusal.Length > 0 || mission.Flaw != Flaw.None)
        {
            string? reason = mission.Flaw switch
            {
                Flaw.WaypointInZone => "waypoint 2",
                Flaw.PadInZone => "pads[0]",
                Flaw.OutOfReach => "batter",
                _ => null,
            };
            bool isJustified = reason is not null && refusal.Contains(reason, StringComparison.Ordinal);
            return (isJustified ? [] : [$"its flaw is {mission.Flaw}"], $"refused: {refusal}");
        }

        var flown = FlownMission.Of(SomeFlight.Of(mission.Text));
        var referee = new MissionReferee(mission, flown);

        // The zones of a random mission may lie in its area.
        IEnumerable<string> troubles = flown.Troubles
            .Where(trouble => !trouble.EndsWith("nearly all of it where drones may not fly", StringComparison.Ordinal));
        string[] findings =
        [
            .. referee.Findings(), .. troubles, .. flown.Result.Violations.Select(v => $"{v}"),
            .. flown.Result.Audit!.Findings.Select(finding => $"{finding}"),
            .. flown.Result.EndReason == "the mission is flown" ? [] : new[] { $"{flown.Result.EndReason}" },
        ];
        return (findings, Invariant($"{flown.Samples.Last().Seconds:0} s, least distance {referee.Closest():0.00} m, ")
            + Invariant($"{1000 * flown.Metric("energy.kj") / mission.Batteries.Sum():0.0} batteries for each drone"));
    }

    private void Judge(int seed)
    {
        var mission = new RandomMission(seed);

        (string[] findings, string summary) = Try(mission);

        output.WriteLine(summary);
        findings.ShouldBeEmpty($"{summary}\n{mission.Text}");
    }
}

using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.FormationFlight.Escorts;

/// <summary>An entry of <c>targets</c>: something that moves by itself, and that a formation can follow.</summary>
[Section("a target")]
internal sealed record TargetSection(
    [Name("name by which legs follow it")] Located<string> Name,
    [Place("where it starts, which is all that the drones know of it beforehand; required without a track")] Vec3? At,
    [Place("places to which it moves in straight lines, in order", MaxItems = 100_000, Default = "[]")]
    IReadOnlyList<Vec3> Waypoints,
    [Field("its speed between them", Above = "0m/s", Max = "200m/s", Default = "4m/s")] double Speed,
    [Field("instead of at and waypoints: a file with its times and places, as for one drone of a show")]
    Located<string>? Track,
    [Instant("time of the run at which it sets off, or its track begins", Max = "3650d", Default = "0s")]
    SimDuration Release,
    [Field("distance within which a drone senses it", Above = "0m", Max = "100km", Default = "150m")] double Range,
    [Field("standard deviation of a sighting on each axis", Min = "0m", Max = "100m", Default = "0.05m")] double Noise)
    : ICheckedSection
{
    public void Check(SectionProblems problems)
    {
        if (At is null && Track is null)
        {
            problems.Add(nameof(At), "nothing", "the place where it starts, such as [0, 0, 0], or a track");
        }

        string[] ofWaypoints = [nameof(At), nameof(Waypoints), nameof(Speed)];
        foreach (string field in ofWaypoints.Where(field => Track is not null && problems.States(field)))
        {
            problems.Add(field, "it beside a track", "only one of them", "the track gives all places and times");
        }
    }
}

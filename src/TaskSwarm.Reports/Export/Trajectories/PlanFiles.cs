using TaskSwarm.Kernel;
using static System.FormattableString;

namespace TaskSwarm.Reports.Export.Trajectories;

/// <summary>The files of an export for QGroundControl, and what a pilot must know of them.</summary>
internal static class PlanFiles
{
    public const string Ending = ".plan";

    /// <summary>Autopilots with little memory hold no longer missions.</summary>
    private const int MaxItems = 500;

    private const int MaxNamed = 20;

    /// <summary>The plans of all agents. Their names have a number only if the agent used several batteries.</summary>
    public static IEnumerable<(string Name, TrajectoryPlan Plan)> Of(TrajectorySet set)
    {
        foreach ((string stem, FlightPath agent) in set.FileStems())
        {
            List<TrajectoryPlan> plans = TrajectoryPlan.ByBattery(set, agent);
            foreach ((int i, TrajectoryPlan plan) in plans.Index())
            {
                yield return (plans.Count == 1 ? stem + Ending : Invariant($"{stem}_battery-{i + 1}{Ending}"), plan);
            }
        }
    }

    public static void WriteWhole(TrajectorySet set, FlightPath agent, Stream stream) =>
        TrajectoryPlan.Whole(set, agent).Write(stream);

    /// <summary>The notes on an export, a sentence or two each.</summary>
    /// <param name="set">The trajectories.</param>
    /// <param name="onlyFile">The name of the one plan that is asked for; null for a folder or an archive.</param>
    public static IEnumerable<string> Notes(TrajectorySet set, string? onlyFile)
    {
        List<string> notes = ["Plans hold no obstacles."];
        (string Name, TrajectoryPlan Plan)[] files =
            onlyFile is null ? [.. Of(set)] : [(onlyFile, TrajectoryPlan.Whole(set, set.Agents[0]))];
        if (set.Ceiling is double ceiling)
        {
            notes.Add(CeilingNote(ceiling, [.. files.Select(file => file.Plan)]));
        }

        if (set.Agents.Count > 1)
        {
            notes.Add("Plans share no clock: drones do not keep their separation.");
        }

        if (onlyFile is not null && Of(set).Count() is > 1 and var batteries)
        {
            notes.Add(Invariant($"{onlyFile} takes {batteries} batteries; a folder or .zip gets a plan for each."));
        }

        return [.. notes, .. Warnings(files)];
    }

    private static string CeilingNote(double ceiling, TrajectoryPlan[] plans) =>
        Invariant($"No autopilot reads the ceiling of {ceiling:0.##} m from a plan: ")
        + "set GF_MAX_VER_DIST in PX4, or FENCE_ALT_MAX in ArduPilot."
        + (plans.Any(plan => plan.HomeHeight > 0) ? " Both count from home, so subtract the height of its roof." : "")
        + (plans.Any(plan => plan.IsLowered) ? " Higher points are lowered to the ceiling." : "");

    private static IEnumerable<string> Warnings(IEnumerable<(string Name, TrajectoryPlan Plan)> plans) =>
        from file in plans
        from flaw in FlawsOf(file.Plan)
        group file.Name by flaw into names
        select $"{names.Key}: {Listing.Some(names, MaxNamed)}.";

    private static IEnumerable<string> FlawsOf(TrajectoryPlan plan)
    {
        if (plan.Items > MaxItems)
        {
            yield return Invariant($"Plans with over {MaxItems} items, which some autopilots cannot hold");
        }

        if (plan.TakesOffAgain)
        {
            yield return "Plans that go on after a landing, where ArduCopter stops unless MIS_OPTIONS has bit 2 set";
        }

        if (plan.TakesOffBelowHome)
        {
            yield return "Plans with a takeoff that ends below their home, which PX4 rejects";
        }

        if (plan.EndsInTheAir)
        {
            yield return "Plans that end in the air, and need a landing";
        }

        if (plan.EndsAtFault)
        {
            yield return "Plans that end where a simulated fault struck";
        }
    }
}

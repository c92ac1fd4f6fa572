using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Reports.Export.Trajectories;

/// <summary>The tops of the obstacles on which agents start. All other pads lie at height 0.</summary>
internal sealed class LaunchRoofs(IEnumerable<SceneArea> areas, IReadOnlyList<FlightPath> agents)
{
    /// <summary>A start may lie so far above its roof, m.</summary>
    private const double HighestStart = 5;

    private readonly SceneArea[] _roofs =
    [
        .. areas.Where(area => area is { IsObstacle: true, Form: AreaForm.Box or AreaForm.Cylinder })
            .Where(area => agents.Select(agent => agent.At(0).Position)
                .Any(start => IsUnder(area, start) && start.Z <= area.High.Z + HighestStart))
            .OrderByDescending(area => area.High.Z),
    ];

    /// <summary>The height of the roof under a place, m; 0 if there is none.</summary>
    public double LevelAt(Vec3 place) => Array.Find(_roofs, roof => IsUnder(roof, place))?.High.Z ?? 0;

    /// <summary>The height of a place above that level, m.</summary>
    public double HeightOf(Vec3 place) => place.Z - LevelAt(place);

    private static bool IsUnder(SceneArea area, Vec3 place)
    {
        const double Slack = PlanWaypoints.Tolerance;
        Vec3 half = (area.High - area.Low) / 2;
        Vec3 offset = (place - area.Low - half) with { Z = 0 };
        bool isWithin = area.Form == AreaForm.Cylinder
            ? offset.Length <= half.X + Slack
            : Math.Abs(offset.X) <= half.X + Slack && Math.Abs(offset.Y) <= half.Y + Slack;
        return isWithin && place.Z >= area.High.Z - Slack;
    }
}

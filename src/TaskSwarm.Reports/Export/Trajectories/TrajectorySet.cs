using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.Reports.Export.Trajectories;

/// <summary>What is asked of the trajectories of a run.</summary>
/// <param name="From">The time that becomes 0.</param>
/// <param name="To">The last time.</param>
/// <param name="Rate">Points a second; null for as many as the run has recorded.</param>
/// <param name="Map">Where on the Earth the run is to be; null for where its scenario has it.</param>
internal sealed record TrajectoryRequest(SimTime From, SimTime To, double? Rate = null, MapProjection? Map = null);

/// <summary>The trajectories of all agents of a run that emit <see cref="ITrajectoryEvent"/>, on one time grid.
/// </summary>
internal sealed record TrajectorySet(IReadOnlyList<FlightPath> Agents, TrajectoryRequest Request)
{
    /// <summary>Times are whole milliseconds.</summary>
    public const double HighestRate = 1000;

    /// <summary>Where on the Earth they are; null if nobody has said.</summary>
    public MapProjection? Map => Request.Map;

    /// <summary>Points a second.</summary>
    public double Rate { get; } = Request.Rate ?? Math.Min(HighestRate, Math.Round(1 / Agents.Min(a => a.Step), 6));

    public long Millis { get; } =
        (long)Math.Round(1000 * (Math.Min(Agents.Max(a => a.End), Request.To.Seconds) - Request.From.Seconds));

    /// <summary>The polygons that agents stay inside, or outside if they are obstacles.</summary>
    public IReadOnlyList<SceneArea> Fence { get; private init; } = [];

    /// <summary>The greatest height at which they may fly, m; null if there is none.</summary>
    public double? Ceiling { get; private init; }

    /// <summary>What moves beside the agents, such as a boat that they follow.</summary>
    public IReadOnlyList<Mark> Targets { get; private init; } = [];

    public LaunchRoofs Roofs { get; private init; } = new([], []);

    /// <summary>Reads the trajectories of a run.</summary>
    /// <exception cref="RunArchiveException">The run has none in the time that is asked for.</exception>
    public static TrajectorySet Of(IRunHistory run, TrajectoryRequest request, CancellationToken cancellation = default)
    {
        var agents = new SortedDictionary<int, FlightPath>();
        foreach (EventRecord record in run.Events())
        {
            cancellation.ThrowIfCancellationRequested();
            if (record.Event is ITrajectoryEvent { Body: var body })
            {
                FlightPath trajectory = TrajectoryOf(record);
                if (trajectory.IsEmpty
                    && run.Facts.Simulation.Agents.ElementAtOrDefault(record.Agent.Index)?.Body is { } start)
                {
                    trajectory.Add(0, start);
                }

                trajectory.Add(record.Time.Seconds, body);
            }

            if (record.Event is ILightEvent light)
            {
                TrajectoryOf(record).AddLight(record.Time.Seconds, light.Rgb);
            }

            agents.GetValueOrDefault(record.Agent.Index)?.Milestones.Read(record.Time.Seconds, record.Event);
        }

        FlightPath[] moving = [.. agents.Values.Where(agent => !agent.IsEmpty)];
        if (moving.Length == 0)
        {
            throw new RunArchiveException(
                $"Trajectories require recorded positions and velocities, as in flights; {run.Facts.Name} of kind "
                + $"{run.Facts.Simulation.Kind} has none. Use --format csv for its positions.");
        }

        Scene scene = run.Facts.Simulation.Scene();
        foreach (AutopilotCommand command in scene.Autopilot?.CommandsIn(run.Events()) ?? [])
        {
            agents.GetValueOrDefault(command.Agent.Index)?.Commands.Add(command);
        }

        foreach ((int index, FlightPath agent) in agents)
        {
            agent.RallyPoints = scene.Autopilot?.RallyPointsOf(new AgentId(index)) ?? [];
            agent.OwnFence = scene.Autopilot?.FenceOf(new AgentId(index)) ?? [];
        }

        var set = new TrajectorySet(moving, request with { Map = request.Map ?? run.Facts.Simulation.Map })
        {
            Fence = [.. scene.Areas.Where(a => a.Form == AreaForm.Polygon && (a.IsObstacle || a.IsFence))],
            Ceiling = scene.Ceiling,
            Targets = [.. scene.Marks.Where(mark => mark.Path.Count > 0)],
            Roofs = new LaunchRoofs(scene.Areas, moving),
        };
        return set.Millis > 0 ? set : throw new RunArchiveException(Invariant(
            $"The time range is empty: the trajectories end at {moving.Max(agent => agent.End):0.###} s."));

        FlightPath TrajectoryOf(EventRecord record) =>
            agents.GetOrAdd(record.Agent.Index, _ => new FlightPath(run.Facts.NameOf(record.Agent)));
    }

    /// <summary>How the name of each agent's file begins; only letters, digits and dashes of its own are kept.
    /// </summary>
    public IEnumerable<(string Stem, FlightPath Agent)> FileStems() => Agents
        .GroupBy(
            agent => string.Concat(agent.Name.Select(c => char.IsLetterOrDigit(c) ? c : '-')),
            StringComparer.OrdinalIgnoreCase)
        .SelectMany(same => same.Select((agent, i) => (i == 0 ? same.Key : Invariant($"{same.Key}_{i + 1}"), agent)));

    /// <summary>The points of an agent at the rate, from 0 to the end; at least two.</summary>
    public IEnumerable<TrajectoryPoint> PointsOf(FlightPath agent)
    {
        for (long k = 0, millis = -1; millis < Millis; k++)
        {
            millis = (long)Math.Min(Millis, Math.Round(k * 1000 / Rate));
            double seconds = Request.From.Seconds + (millis / 1000.0);
            yield return new TrajectoryPoint(millis, agent.At(seconds), agent.LightAt(seconds));
        }
    }
}

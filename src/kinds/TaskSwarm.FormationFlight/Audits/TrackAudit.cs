using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Audits;

/// <summary>Checks each drone's sampled track against the fence, the drone's speed limits and its tasks, and recomputes
/// the totals of distance and energy. The fence geometry is implemented apart from that of the simulation.</summary>
internal sealed class TrackAudit(FlightPlan plan) : RunAudit
{
    private const string Fences = "fences";

    /// <summary>Tolerance for the rounding of samples, m.</summary>
    private const double Rounding = 0.01;

    private readonly List<Track> _tracks = [];
    private readonly SpeedCheck _speeds = new(plan);
    private readonly ArrivalCheck _arrivals = new(plan);
    private readonly PointCheck _points = new(plan);

    public override IReadOnlyList<string> Rules
    {
        get
        {
            List<string> rules = [];
            if (plan.Airspace.Fence is not null)
            {
                rules.Add(Fences);
            }

            if (_speeds.Applies)
            {
                rules.Add(SpeedCheck.Rule);
            }

            rules.AddRange(_arrivals.Rules);
            if (_points.Applies)
            {
                rules.Add(PointCheck.Rule);
            }

            return rules;
        }
    }

    public override void OnEvent(in EventRecord record)
    {
        _speeds.OnEvent(record);
        _arrivals.OnEvent(record);
        _points.OnEvent(record);
        if (record.Event is not (DroneSampled or FenceBreached))
        {
            return;
        }

        while (_tracks.Count <= record.Agent.Index)
        {
            _tracks.Add(new Track());
        }

        Track track = _tracks[record.Agent.Index];
        if (record.Event is not DroneSampled sample)
        {
            // The drone reports the breach itself, which fails the run, so the audit need not report it.
            track.Breach = null;
            track.NextCheck = double.PositiveInfinity;
            return;
        }

        track.Metres += track.Last?.Position.DistanceTo(sample.Position) ?? 0;
        track.Last = sample;
        if (track.Metres >= track.NextCheck && plan.Airspace.Fence is { } fence
            && plan.Airspace.Terrain.HeightOf(sample.Position) > 0)
        {
            (double room, string where) = RoomAt(fence, sample.Position);
            track.NextCheck = track.Metres + room;
            if (room < -Rounding - track.Deepest)
            {
                track.Deepest = -room;
                track.Breach = new AuditFinding(
                    Fences, FlightPlan.NameOf(record.Agent.Index, plan.Drones.Count),
                    Invariant($"flies {-room:0.##} m {where}"), record.Time);
            }
        }
    }

    public override void OnScenarioChanged(SimTime at)
    {
        _speeds.OnScenarioChanged();
        foreach (Track track in _tracks.Where(track => double.IsFinite(track.NextCheck)))
        {
            track.NextCheck = 0;
        }
    }

    public override IEnumerable<AuditFinding> Conclude(RunResult result) =>
    [
        .. _tracks.Select(track => track.Breach).OfType<AuditFinding>(),
        .. _speeds.Findings,
        .. _arrivals.Findings,
        .. _points.Findings,
        .. Total(result, CommonMetrics.DistanceKm, _tracks.Sum(track => track.Metres) / 1000, 0.001),
        .. Total(result, DroneMetrics.EnergyKj, _tracks.Sum(track => track.Last?.Energy ?? 0) / 1000, 0.001),
    ];

    /// <summary>The distance to the nearest fence, no-fly zone or ceiling, m, negative beyond it; and the words for a
    /// breach of it.</summary>
    private static (double Room, string Where) RoomAt(FenceSection fence, Vec3 place)
    {
        double below = (fence.Ceiling ?? double.MaxValue) - place.Z;
        double within = fence.Area is null ? double.MaxValue : DepthIn(fence.Area, place);
        double clear = fence.KeepOut.Count == 0 ? double.MaxValue : -fence.KeepOut.Max(zone => DepthIn(zone, place));
        if (clear < Math.Min(below, within))
        {
            return (clear, "inside a no-fly zone");
        }

        return within < below ? (within, "beyond the fence") : (below, "above the ceiling");
    }

    /// <summary>Level distance from the nearest side of a polygon, m; negative outside.</summary>
    private static double DepthIn(IReadOnlyList<Vec3> corners, Vec3 place)
    {
        double nearest = double.MaxValue;
        bool isInside = false;
        Vec3 from = VectorMath.Horizontal(corners[^1] - place);
        for (int i = 0; i < corners.Count; i++)
        {
            Vec3 to = VectorMath.Horizontal(corners[i] - place);
            nearest = Math.Min(nearest, VectorMath.NearestOnSegment(from, to).Length);
            isInside ^= from.X > 0 != to.X > 0 && from.X * to.Y > from.Y * to.X == from.X > 0;
            from = to;
        }

        return isInside ? nearest : -nearest;
    }

    private sealed class Track
    {
        public DroneSampled? Last { get; set; }

        public double Metres { get; set; }

        /// <summary>The value of <see cref="Metres"/> at which to check again: the drone cannot reach the fence sooner.
        /// </summary>
        public double NextCheck { get; set; }

        public double Deepest { get; set; }

        public AuditFinding? Breach { get; set; }
    }
}

using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>A drone's way out at its assigned height, with its departure in seconds of the run. <c>IsClearBelow</c>
/// says that by then no drone waits under its start.</summary>
internal sealed record ScheduledExit(WayOut Way, TimedWay Flight, double Leaves, bool IsClearBelow);

/// <summary>Assigns heights and departure times to the drones of one roll call. A drone that hears nothing cannot tell
/// whether the other drones are lost too, so it plans for all, and flies its own part. The method is revised
/// prioritised planning (Cap, Novak, Kleiner and Selecky, IEEE T-ASE 12(3), 2015): each way avoids the drones that are
/// planned already, and the waiting places of all others, so each drone finds its way free in the end.</summary>
/// <remarks>Where drones block each other in a circle, or would wait too long, one passes nearer than the separation.
/// </remarks>
[Immutable]
internal sealed class WayOutSchedule(LostLinkPlan procedure)
{
    private const double StepSeconds = 0.5;

    /// <summary>Drones that start nearer than the separation keep this share of their distance.</summary>
    private const double StartShare = 0.95;

    /// <summary>How much longer a drone will wait in order to use the layer that its number assigns, s. Drones that
    /// disagree about the roll call then still fly at different heights more often than not.</summary>
    private const double OwnLayerSeconds = 4;

    /// <summary>How far a drone may step aside to pass a drone above or below it, in separations. Drones outside its
    /// reservation are then still the rest of a separation away.</summary>
    private const double Sidestep = 0.65;
    private const int SidestepDirections = 8;

    /// <summary>The shares of the separation that the planner tries to keep, from the best to the worst.</summary>
    private static readonly double[] Shares = [1, 0.8, 0.6, 0.45, 0.3, 0];

    /// <summary>Only a cache: after a total silence, every drone asks for the same schedule.</summary>
    private Tuple<Roll, Dictionary<AgentId, ScheduledExit>>? _latest;

    public ScheduledExit ExitOf(AgentId drone, Roll roll)
    {
        Tuple<Roll, Dictionary<AgentId, ScheduledExit>>? known = _latest;
        if (known is null || known.Item1.At != roll.At || !known.Item1.Drones.SequenceEqual(roll.Drones))
        {
            known = Tuple.Create(roll, Plan(roll));
            _latest = known;
        }

        return known.Item2[drone];
    }

    private Dictionary<AgentId, ScheduledExit> Plan(Roll roll)
    {
        List<Waiting> waiting = WaitingIn(roll);
        List<Planned> planned = [];
        Dictionary<AgentId, ScheduledExit> exits = [];
        int level = 0;
        while (waiting.Count > 0)
        {
            int before = waiting.Count;
            foreach (Waiting drone in waiting.ToArray())
            {
                if (BestFor(drone, waiting, planned, level) is { } best)
                {
                    bool isClear = !waiting.Exists(other => IsBelow(other.Way.Start, drone.Way.Start));
                    exits[drone.Id] = new ScheduledExit(drone.Way, best.Trace.Way, best.Leaves, isClear);
                    planned.Add(best);
                    waiting.Remove(drone);
                    level = 0;
                }
            }

            level += waiting.Count == before ? 1 : 0;
        }

        return exits;
    }

    private List<Waiting> WaitingIn(Roll roll)
    {
        FlightPlan plan = procedure.Flight;
        List<Reservation> earlier = Reservation.OfMissing(procedure, roll, before: roll.At);
        List<Waiting> waiting = [];
        double room = (2 * plan.Control.Collision) + Margins.ForNoise(plan);
        bool IsTaken(Vec3 spot) => waiting.Exists(other => other.Way.Spot.DistanceTo(spot) < room);
        foreach (LastPosition drone in roll.Drones.Where(drone => drone.At >= roll.At))
        {
            var way = WayOut.From(procedure, drone.Id, drone.Stop);
            var reserved = Reservation.For(procedure, drone, way, earlier);
            if (way.Pad is null && IsTaken(way.Spot))
            {
                way = WayOut.Down(plan, drone.Stop, IsTaken);
            }

            waiting.Add(new Waiting(drone.Id, way, [.. LayersOf(way, drone.Id).Select(TraceOf)], reserved));
        }

        return waiting;
    }

    /// <summary>The corners of a way out for each layer of its band, beginning with the layer that the drone's number
    /// assigns.</summary>
    private IEnumerable<Vec3[]> LayersOf(WayOut way, AgentId drone)
    {
        const double Rounding = 0.01;
        double gap = procedure.Layers.Gap;
        int layers = 1 + (int)((way.Band.Depth / gap) + Rounding);
        return Enumerable.Range(drone.Index, layers)
            .Select(layer => way.CornersAt(procedure.Flight, way.Band.Top - (gap * (layer % layers))));
    }

    private IEnumerable<PiecewiseLinearWay> SidestepsOf(Waiting drone) =>
        from step in Polygon.Inscribed(Vec3.Zero, Sidestep * procedure.Guard.Separation, SidestepDirections)
        from corners in LayersOf(drone.Way, drone.Id)
        select TraceOf([corners[0], corners[0] + step, corners[1] + step, .. corners[2..]]);

    private PiecewiseLinearWay TraceOf(Vec3[] corners) =>
        new(TimedWay.Through(procedure.Flight, corners), procedure.Guard);

    /// <returns>The best way and departure for a drone; null if waiting drones block all its ways.
    /// <paramref name="level"/> is the index in <see cref="Shares"/> of the distance to keep from them.</returns>
    private Planned? BestFor(Waiting drone, List<Waiting> waiting, List<Planned> planned, int level)
    {
        bool IsBlocked(PiecewiseLinearWay trace) => waiting.Exists(other => other.Id != drone.Id
            && trace.Passes(other.Traces[0].Start, Distance(trace, other.Traces[0], Shares[level])));
        IEnumerable<PiecewiseLinearWay> sidesteps = Shares[level] < Sidestep ? SidestepsOf(drone) : [];
        PiecewiseLinearWay[] open =
            [.. drone.Traces.Concat(sidesteps).Where(trace => !IsBlocked(trace)).Take(drone.Traces.Length)];
        return Shares
            .Select(share => open.Select(trace => FirstDeparture(trace, drone.Reserved, planned, share))
                .OfType<Planned>().MinBy(plan => plan.Leaves + (plan.Trace == drone.Traces[0] ? 0 : OwnLayerSeconds)))
            .FirstOrDefault(best => best is not null);
    }

    private Planned? FirstDeparture(PiecewiseLinearWay trace, Reservation reserved, List<Planned> planned, double share)
    {
        Planned? blocker = null;
        for (double leaves = reserved.Begins; leaves <= reserved.Latest; leaves += StepSeconds)
        {
            bool Meets(Planned other) =>
                trace.Meets(other.Trace, leaves - other.Leaves, Distance(trace, other.Trace, share));
            if (blocker is null || !Meets(blocker))
            {
                blocker = planned.Find(Meets);
            }

            if (blocker is null)
            {
                return new Planned(trace, leaves);
            }
        }

        return null;
    }

    private bool IsBelow(Vec3 place, Vec3 other) =>
        place.Z < other.Z && VectorMath.Horizontal(place - other).Length < procedure.Guard.Separation;

    private double Distance(PiecewiseLinearWay one, PiecewiseLinearWay other, double share) =>
        Math.Min(share * procedure.Guard.Separation, StartShare * one.Start.DistanceTo(other.Start));

    private sealed record Waiting(AgentId Id, WayOut Way, PiecewiseLinearWay[] Traces, Reservation Reserved);

    private sealed record Planned(PiecewiseLinearWay Trace, double Leaves);
}

using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>The space in which an unheard drone can be, whichever layer and departure time it gets. Its blocks expire
/// one after another, each when the drone must have passed it.</summary>
/// <param name="LostAt">The time of the last contact with the drone.</param>
/// <param name="Begins">The drone's earliest departure, in seconds of the run.</param>
/// <param name="Latest">The drone's latest departure, in seconds of the run.</param>
/// <param name="Blocks">The blocks in order of flight: the waiting place, the column above and below it, and so on to
/// the space above the landing spot.</param>
internal sealed record Reservation(SimTime LostAt, double Begins, double Latest, ImmutableArray<ReservedBlock> Blocks)
{
    /// <summary>The factor by which a way out may take longer than planned, and its increase for each second of
    /// <see cref="LostLinkPlan.Doubt"/>, since short link losses between lost drones make them stop.</summary>
    private const double Slowness = 1.2, SlownessForDoubt = 0.4;

    /// <summary>A long line is reserved in pieces of about this flight time, which expire separately, s.</summary>
    private const double PieceSeconds = 10;
    private const int MaxPieces = 16;

    /// <summary>The largest part of <see cref="LostLinkPlan.Doubt"/> that widens the blocks, s.</summary>
    private const double MaxDoubtSeconds = 1;

    /// <summary>Where the drone lands.</summary>
    public Vec3 Spot => Blocks[^1].To;

    /// <summary>The reservations of the drones that were missing at a roll call, in the order in which they were lost.
    /// Only those lost before <paramref name="before"/> are planned, since later ones do not delay a drone lost then.
    /// </summary>
    public static List<Reservation> OfMissing(LostLinkPlan procedure, Roll roll, SimTime before)
    {
        List<Reservation> reservations = [];
        var limit = SimTime.Min(roll.At, before);
        foreach (LastPosition drone in roll.Drones.Where(drone => drone.At < limit).OrderBy(drone => drone.At))
        {
            reservations.Add(For(procedure, drone, WayOut.From(procedure, drone.Id, drone.Stop), reservations));
        }

        return reservations;
    }

    /// <summary>The reservation of a drone, which waits until the drones that were lost before it must be out of its
    /// way. The expiry times count from the end of all earlier reservations, since the drones that leave ahead of this
    /// one may have to wait for them too.</summary>
    public static Reservation For(LostLinkPlan procedure, LastPosition drone, WayOut way, List<Reservation> others)
    {
        ReservedBlock[] blocks = [.. BlocksOf(procedure, drone, way)];
        double begins = (drone.At + procedure.LeavesAfter).Seconds;
        double free = begins;
        double displaced = 0;
        foreach (ReservedBlock taken in others.Where(other => other.LostAt + procedure.Doubt < drone.At)
            .SelectMany(other => other.Blocks))
        {
            free = Math.Max(free, taken.Until);
            if (taken.Until > drone.At.Seconds && blocks[0].Touches(taken, procedure.Guard))
            {
                displaced = Math.Max(displaced, taken.Radius);
            }

            foreach (ReservedBlock own in blocks)
            {
                if (taken.Until > begins + own.Enters && own.Touches(taken, procedure.Guard))
                {
                    begins = taken.Until - own.Enters;
                }
            }
        }

        // A drone that was lost inside another drone's reservation waits beside that reservation.
        blocks[1] = blocks[1] with { Radius = blocks[1].Radius + displaced };
        return new Reservation(
            drone.At,
            begins,
            free + procedure.LongestTurn,
            [.. blocks.Select(block => block with { Enters = begins + block.Enters, Until = free + block.Until })]);
    }

    /// <summary>The blocks, with times from the earliest departure.</summary>
    private static IEnumerable<ReservedBlock> BlocksOf(LostLinkPlan procedure, LastPosition drone, WayOut way)
    {
        FlightPlan plan = procedure.Flight;
        double separation = procedure.Guard.Separation;
        double doubt = Math.Min(MaxDoubtSeconds, procedure.Doubt.Seconds);
        double error = (drone.Speed * (procedure.RollPeriod.Seconds + doubt)) + (doubt * separation / 2);
        double slowness = Slowness + (SlownessForDoubt * procedure.Doubt.Seconds);
        double Deadline(double seconds) =>
            procedure.LongestTurn + PiecewiseLinearWay.TouchdownSeconds + (slowness * seconds);

        var high = TimedWay.Through(plan, way.CornersAt(plan, way.Band.Top));
        var low = TimedWay.Through(plan, way.CornersAt(plan, way.Band.Bottom));
        double sooner = Math.Max(0, low.Lines[0].Ends - high.Lines[0].Ends);
        double later = Math.Max(0, high.Lines[0].Ends - low.Lines[0].Ends);
        double landed = Deadline(Math.Max(low.Seconds, high.Seconds));

        // A drone whose computer is down may stay at its start, and a drone with too little energy descends there.
        Vec3 start = way.Start;
        double gone = drone.IsDown ? landed : Deadline(low.Lines[0].Ends + later);
        double bottom = Math.Min(start.Z, way.Band.Bottom);
        double ground = Math.Min(bottom, plan.Airspace.Terrain.LevelAt(start));
        double down = Deadline((start.Z - ground) / plan.Model.LandingSpeed);
        var column =
            new ReservedBlock(start, start, bottom, Math.Max(start.Z, way.Band.Top), separation + error, 0, gone);
        yield return column with { Bottom = start.Z, Top = start.Z, Radius = separation };
        yield return column;
        yield return column with { Bottom = ground, Top = bottom, Enters = double.PositiveInfinity, Until = down };

        double length = Math.Max(separation, VectorMath.Horizontal(way.Spot - start).Length);
        foreach ((double begins, double ends) in low.Lines[1..^1].SelectMany(PiecesOf))
        {
            Vec3 from = low.At(begins).Position;
            Vec3 to = low.At(ends).Position;
            double top = Math.Max(way.Band.Top, Math.Max(from.Z, to.Z));
            double radius = separation + (error * VectorMath.Horizontal(way.Spot - from).Length / length);
            yield return new ReservedBlock(
                from, to, Math.Min(top, Math.Min(from.Z, to.Z)), top, radius, begins - sooner, Deadline(ends + later));
        }

        double above = Math.Max(way.Spot.Z, Math.Max(way.Band.Top, way.Track[^1].Z));
        yield return new ReservedBlock(
            way.Spot, way.Spot, way.Spot.Z, above, separation, low.Lines[^1].Begins - sooner, landed);
    }

    private static IEnumerable<(double Begins, double Ends)> PiecesOf(Course.Line line)
    {
        int count = (int)Math.Min(MaxPieces, Math.Ceiling(line.Profile.Seconds / PieceSeconds));
        double seconds = line.Profile.Seconds / count;
        return Enumerable.Range(0, count).Select(i => (line.Begins + (i * seconds), line.Begins + ((i + 1) * seconds)));
    }
}

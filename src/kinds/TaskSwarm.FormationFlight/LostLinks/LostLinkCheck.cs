using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>The pre-flight check of the lost-link procedure. It judges the <see cref="SampleWaysOut"/>.</summary>
internal sealed class LostLinkCheck(FlightPlan plan, LostLinkPlan procedure)
{
    /// <summary>The procedure in one line.</summary>
    public string Text
    {
        get
        {
            string after = Invariant($"after {plan.Control.LinkTimeout.Seconds:0.#} s, ");
            if (procedure.Peers is { } peers)
            {
                string own = Range([.. plan.Drones.Select(peers.Of)]);
                return procedure.Turns is null
                    ? $"{after}continue the search at {own}"
                    : Invariant($"{after}fly home at {own}, and take turns of {procedure.Turns.Seconds / 60:0} min");
            }

            double[] heights = [.. Ways.Where(way => way is { Pad: not null, Track.Length: > 1 })
                .SelectMany(way => way.Track.Select(corner => corner.Z).Append(way.Band.Top))];
            return after + (LandsOnTheSpot ? "land on the spot" : "fly home")
                + (heights.Length > 0 ? $", at {Range(heights)} if no other drone hears it" : "");
        }
    }

    public IEnumerable<string> Warnings => new[] { LackOfRoom, LackOfWay, LackOfEnergy }.OfType<string>();

    /// <summary>Why unheard drones may collide; null if there is room for the procedure.</summary>
    public string? LackOfRoom
    {
        get
        {
            int drones = plan.Drones.Count;
            if (procedure.Peers is { } peers && peers.Count < drones)
            {
                return Invariant($"{peers.Count} of {drones} peers have a lost-link height; others may collide");
            }

            double apart = ProximityPairs.SmallestDistance([.. plan.Pads.Select(VectorMath.Horizontal)]);
            double needed = (2 * plan.Control.Collision) + Margins.ForNoise(plan);
            if (apart < needed)
            {
                return Invariant($"pads are {apart:0.##} m apart; landings without a link need {needed:0.##} m");
            }

            return Array.Find(Ways, way => !way.Band.IsFree) is { } tight
                ? $"from {PlaceOf(tight)}, no height is free for a way home without a link, so unheard drones may "
                    + "collide; raise fence.ceiling"
                : null;
        }
    }

    /// <summary>Why the battery may not last for the way out; null if it does.</summary>
    public string? LackOfEnergy => Ways.Length == 0 ? null : plan.Types.Select(LackOfEnergyOf).FirstOrDefault(
        lack => lack is not null);

    /// <summary>A warning that names a place from which a drone without a link cannot get home; null if there is no
    /// such place.</summary>
    public string? LackOfWay =>
        !LandsOnTheSpot && OneWayMissionRange.Of(plan) is null && Array.Find(Ways, way => way.Pad is null) is { } none
            ? $"from {PlaceOf(none)}, no way home clears the ground and obstacles within the fence; a drone without "
                + "a link lands there"
            : null;

    private bool LandsOnTheSpot => plan.Control.WithoutStation == WithoutStation.Land;

    private WayOut[] Ways => procedure.SampleWays;

    /// <summary>The most energy that any sampled way out needs for a type of drone, J.</summary>
    public double MostJoulesOf(DroneType type) =>
        Ways.Select(way => JoulesOf(plan.For(type.First), way)).DefaultIfEmpty().Max();

    /// <summary>The reserve that a type of drone needs, as a share of its battery: its own if that suffices, else in
    /// whole percent. A drone turns home in time to land with its reserve, so the reserve must cover what the way out
    /// needs beyond the usual way home.</summary>
    public double ReserveFor(DroneType type)
    {
        FlightPlan own = plan.For(type.First);
        double lacking = Ways.Select(way => JoulesOf(own, way) - EnergyBudget.ForHome(own, way.Start, way.Spot))
            .DefaultIfEmpty().Max();
        return lacking > 0
            ? Math.Min(1, Math.Ceiling(100 * (own.Model.Reserve + (lacking / own.Model.Battery))) / 100)
            : own.Model.Reserve;
    }

    private static string PlaceOf(WayOut way) => Invariant($"[{(int)way.Start.X}, {(int)way.Start.Y}]");

    private double JoulesOf(FlightPlan own, WayOut way)
    {
        double waiting = procedure.LeavesAfter.Seconds + procedure.LongestTurn + PiecewiseLinearWay.TouchdownSeconds;
        var highest = TimedWay.Through(plan, way.CornersAt(plan, way.Band.Top));
        return EnergyBudget.Margin * (highest.JoulesOf(own) + EnergyBudget.ForHover(own, waiting));
    }

    private string Range(double[] heights)
    {
        double[] ends = [heights.Min(), heights.Max()];
        int digits = plan.Scale < 1 ? 1 : 0;
        return string.Join(" to ", ends.Select(end => Invariant($"{Math.Round(end, digits)}")).Distinct()) + " m";
    }

    /// <summary>A warning if the stated reserve of a drone type is too small, unless the mission leaves enough energy
    /// anyway; else null.</summary>
    private string? LackOfEnergyOf(DroneType type)
    {
        double needed = ReserveFor(type);
        return type.HasStatedReserve && needed > type.Model.Reserve
            && needed > 1 - (EnergyEstimate.Of(plan, type).Joules / type.Model.Battery)
            ? plan.PrefixOf(type) + "with a low battery, drones without a link may land on the way, or collide; "
                + Invariant($"they need a drones.reserve of {needed:0%}")
            : null;
    }
}

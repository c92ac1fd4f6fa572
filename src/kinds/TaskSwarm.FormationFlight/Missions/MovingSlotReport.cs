using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Escorts;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>What the pre-flight report says of a leg whose slots follow a target, orbit or change shape in flight. No
/// planner slows these down or leads them round a hazard.</summary>
/// <param name="plan">The <see cref="FlightPlan.Foreseen"/> plan.</param>
/// <param name="leg">One of its legs.</param>
internal sealed class MovingSlotReport(FlightPlan plan, FormationLeg leg)
{
    private Formation Shape => leg.Shape.With(leg.Slots);

    private string Name => Invariant($"leg {leg.Number + 1}");

    private double Seconds => leg.Course.Seconds + leg.Route.Hold.Seconds;

    private MovingTarget? Target => leg.Escort?.Target is int index ? plan.Targets[index] : null;

    /// <summary>The lines on what the leg does; none for an ordinary one.</summary>
    public IEnumerable<(string Topic, string Text)> Rows()
    {
        if (leg.Escort is not null)
        {
            Vec3 centre = leg.Course.End.Origin;
            string around = Target?.Name ?? Invariant($"[{centre.X:0}, {centre.Y:0}]");
            string turn = leg.Route.Orbit is { } period ? Invariant($", one turn in {period.Seconds:0.#} s") : "";
            yield return (
                Target is null ? "orbit" : "follow", Invariant($"{Name}: {around} for about {Seconds:0} s{turn}"));
        }

        if (leg.Change is { } change && change.Longest.Length > plan.Control.Tolerance)
        {
            yield return (
                "reshape", Invariant($"{Name}: moves of up to {change.Longest.Length:0} m in its first ")
                    + Invariant($"{change.Seconds:0} s"));
        }
    }

    public IEnumerable<string> Warnings()
    {
        string?[] all = leg.Escort is null ? [Unfinished(), Blocked()] : [TooFast(), TooFar(), Unfinished(), Blocked()];
        return all.OfType<string>();
    }

    private string? TooFast()
    {
        FlightPlan group = plan.For(leg.Group);
        double rate = leg.Escort!.OrbitRate;
        double orbit = leg.OrbitSpeed;
        double LimitAlong(Vec3 direction) => EnergyBudget.SpeedAlong(group, direction, group.Model.MaxSpeed);
        (Vec3 from, double needed, double limit) = leg.Course.Lines
            .Select(line => (line.From, Needed: line.Profile.Peak + orbit, Limit: LimitAlong(line.Direction)))
            .Append((From: leg.Course.End.Origin, Needed: orbit, Limit: LimitAlong(plan.Wind.Upwind)))
            .MaxBy(line => line.Needed - line.Limit);
        if (needed >= limit && !plan.Ideal)
        {
            string remedy = orbit > 0 ? "lengthen the orbit, or use faster drones" : "use faster drones";
            string job =
                Target is null ? "its orbit" : Invariant($"{Target.Name} after [{(int)from.X}, {(int)from.Y}]");
            return Invariant($"{Name} needs {needed:0.#} m/s to keep up with {job} (limit {limit:0.#} m/s), ")
                + $"so drones fall behind; {remedy}";
        }

        return orbit * rate > group.Model.Braking && !plan.Ideal
            ? Invariant($"the orbit of {Name} needs {orbit * rate:0.#} m/s2 (limit {group.Model.Braking:0.#}), so ")
                + "drones leave their slots; lengthen it"
            : null;
    }

    private string? TooFar()
    {
        double nearest = Shape.Offsets.Min(offset => (offset + leg.Escort!.Lift).Length);
        return Target is { } target && nearest >= target.Range
            ? Invariant($"the slots of {Name} are {nearest:0} m or more from {target.Name}, which drones sense only ")
                + Invariant($"within {target.Range:0} m; raise its range, or fly nearer")
            : null;
    }

    private string? Unfinished() => leg.FliesThrough && leg.Change is { } change && change.Seconds > Seconds
        && change.Longest.Length > plan.Control.Tolerance
        ? Invariant($"{Name} ends after {Seconds:0} s, before its shape is complete; lengthen it")
        : null;

    private string? Blocked() => plan.Ideal ? null : SlotPositionSampler.MovingPlaces(leg)
        .SelectMany(instant => instant.Places, (instant, place) => WhyBlocked(place) is string why
            ? Invariant($"a drone of {Name} has to leave its place at [{(int)place.X}, {(int)place.Y}], which ")
                + $"lies {why}{(instant.Seconds < leg.Change?.Seconds ? ", since the shape is still changing" : "")}"
            : null)
        .FirstOrDefault(warning => warning is not null);

    /// <remarks><see cref="GroundClearance"/> tells of a ground that the mission states.</remarks>
    private string? WhyBlocked(Vec3 place) => PreflightCheck.Obstruction(plan, place)
        ?? (!plan.Airspace.Terrain.IsStated && plan.Airspace.Terrain.HeightOf(place) < -Airspace.Touching
            ? "under the ground"
            : null)
        ?? (plan.Airspace.Nearby(place, plan.Control.Tolerance) is { } near ? $"too near to {near.Solid.Name}" : null);
}

using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.FormationFlight.Escorts;

/// <summary>How a leg follows a target, or orbits a fixed point, instead of flying a course.</summary>
/// <param name="Target">The target's index; null for the place where the formation forms up.</param>
/// <param name="Offset">Where the formation is from it: ahead, to the left and up, m. The frame's origin lies straight
/// above the target, and the level part is added to the slots, so that it turns with them.</param>
/// <param name="OrbitRate">How fast the frame turns, rad/s anticlockwise; 0 if it faces where the target goes.</param>
internal sealed record Escort(int? Target, Vec3 Offset, double OrbitRate)
{
    /// <summary>A target that stands for less long may only be slow, or turning.</summary>
    private static readonly SimDuration ShortestStop = SimDuration.FromMillis(5000);

    private static readonly Vec3 UsualOffset = new(0, 0, 30);

    /// <summary>How long the leg lasts once the formation has formed and sees the target; null for no limit.</summary>
    public SimDuration? For { get; private init; }

    /// <summary>The place whose passing ends the leg; null for none.</summary>
    public Vec3? Until { get; private init; }

    /// <summary>Without another end, the leg ends once a target that has moved has stood for this long.</summary>
    public SimDuration Stop { get; private init; }

    public Vec3 Lift => VectorMath.Up * Offset.Z;

    /// <summary>The escort of a leg; null for a leg with a course.</summary>
    public static Escort? Of(ScenarioReading scenario, FlightPlan plan, LegSection leg)
    {
        if (leg is { Follow: null, Orbit: null })
        {
            return null;
        }

        int? target = leg.Follow is { } name ? IndexOf(scenario, plan, name) : null;
        SimDuration turns = (leg.Orbit ?? SimDuration.Zero) * leg.Repeat;
        bool hasSetLength = leg.Until is null && (target is not int i || plan.Targets[i].IsFixed || leg.Repeat > 1);
        return new Escort(
            target, leg.Offset ?? (leg.Follow is null ? Vec3.Zero : UsualOffset), 2 * Math.PI / leg.Orbit?.Seconds ?? 0)
        {
            For = leg.For ?? (hasSetLength ? Longer(turns, leg.Hold) : null),
            Until = leg.Until,
            Stop = Longer(ShortestStop, leg.Hold),
        };
    }

    private static SimDuration Longer(SimDuration one, SimDuration other) => one > other ? one : other;

    private static int? IndexOf(ScenarioReading scenario, FlightPlan plan, Located<string> name)
    {
        string[] names = [.. plan.Targets.Select(target => target.Name)];
        if (Array.IndexOf(names, name.Value) is >= 0 and int index)
        {
            return index;
        }

        scenario.Problem(name.Problem(
            $"\"{name.Value}\", which is no target", "the name of an entry of targets",
            Suggestion.DidYouMean(name.Value, names)));
        return null;
    }
}

using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>An entry of <c>pads</c>.</summary>
[Section("a pad")]
internal sealed record PadSection(
    [Place("position (default: each drone is served where it started)")] Located<Vec3>? At,
    [Field("drones served at once; others wait on the ground", Min = 1, Max = 100_000, Default = 1)] int Places,
    [Duration("time to swap a battery", Max = "24h")] SimDuration? Swap,
    [Duration("instead of a swap: time to charge an empty battery", Max = "24h")] SimDuration? Charge) : ICheckedSection
{
    public void Check(SectionProblems problems)
    {
        if (Swap.HasValue == Charge.HasValue)
        {
            problems.Add(
                nameof(Swap), Swap is null ? "nothing" : "both swap and charge",
                "one time, such as swap: 60s or charge: 40min");
        }
    }
}

/// <summary>A pad on which batteries are swapped or charged, with the spot where each drone lands, m.</summary>
internal sealed record BatteryPad(PadSection Section, IReadOnlyList<Vec3> Spots)
{
    /// <summary>Seconds to swap or charge a battery of which the share <paramref name="used"/> is spent.</summary>
    public double SecondsFor(double used) => Section.Swap?.Seconds ?? (Section.Charge!.Value.Seconds * used);
}

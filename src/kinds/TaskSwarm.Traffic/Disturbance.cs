using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Traffic;

/// <summary>What an <see cref="Incident"/> does to its crossing, whose name the words continue.</summary>
internal closed record Disturbance : ReasonData
{
    /// <summary>Lanes are counted from 0.</summary>
    public sealed record LaneClosed(string Road, int Lane) : Disturbance;

    public sealed record SignalDark : Disturbance;

    public sealed record Miscount(double Factor) : Disturbance;

    public override FormattableString Words => this switch
    {
        LaneClosed c => $"has lane {c.Lane + 1} of {c.Road} closed",
        SignalDark => $"is dark",
        Miscount c => $"counts {c.Factor} times the vehicles",
    };
}

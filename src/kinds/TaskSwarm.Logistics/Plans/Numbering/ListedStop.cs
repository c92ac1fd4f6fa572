using TaskSwarm.Kernel.World;

namespace TaskSwarm.Logistics.Plans.Numbering;

/// <summary>What a row of a plan says of its order or, in a start, of its vehicle. Null stands for unknown.</summary>
internal sealed record ListedStop(int Line, string Vehicle, string Order, string What)
{
    public Vec3? At { get; init; }

    /// <summary>The customer and the address.</summary>
    public string? Address { get; init; }

    /// <summary>The ends of its window in microseconds, each null if it is open.</summary>
    public (long? From, long? To)? Window { get; init; }

    /// <summary>How the load aboard changes here, in each dimension of the scenario.</summary>
    public double[]? LoadChange { get; init; }

    /// <summary>Its cell in the column with a title.</summary>
    public Func<string, string?> CellUnder { get; init; } = _ => null;
}

namespace TaskSwarm.Kernel.Routing;

/// <summary>The cheapest feasible insertion of a request into a route.</summary>
/// <param name="Cost">Increase of the route's cost; <see cref="Impossible"/> if no insertion is feasible.</param>
/// <param name="PickupBefore">The pickup goes before the stop that currently has this index.</param>
/// <param name="DeliveryBefore">The delivery goes before the stop that currently has this index.</param>
public readonly record struct Insertion(long Cost, int PickupBefore, int DeliveryBefore)
{
    /// <summary>The cost of an infeasible insertion.</summary>
    public const long Impossible = long.MaxValue;

    /// <summary>No position is feasible.</summary>
    public static Insertion None => new(Impossible, -1, -1);

    /// <summary>Whether there is a feasible position.</summary>
    public bool IsFeasible => Cost != Impossible;
}

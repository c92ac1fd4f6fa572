namespace TaskSwarm.Routing;

/// <summary>
/// What the steps of a search count as, so that it stops at the same point on every machine. The unit is the time that
/// the segments of one stop take, some 30 nanoseconds. The weights are rough ratios of processor time; they decide how
/// many steps a given effort buys, so changing one changes plans.
/// </summary>
internal static class SearchWork
{
    /// <summary>The work in a unit of effort, which takes one or two microseconds.</summary>
    public const int PerEffort = 50;

    /// <summary>Copying the nodes of a route, and its start and end, take as long as so many stops.</summary>
    private const int PerRoute = 4;

    /// <summary>The factors on the work of a route that the evaluator walks too, and of one for which it has to ask the
    /// roads or find chargers.</summary>
    private const int Evaluated = 2;
    private const int EvaluatedOnRoads = 8;

    /// <summary>So many positions of a single stop, or so many glances at a route, take as long as one stop.</summary>
    private const int PositionsPerUnit = 4;
    private const int GlancesPerUnit = 8;

    /// <summary>The draws and the bookkeeping of a step.</summary>
    private const int PerStep = 20;

    public static int OfBuild(int stops, SearchVehicle vehicle)
    {
        int work = stops + PerRoute;
        if (!vehicle.HasFixedTrips)
        {
            return work * EvaluatedOnRoads;
        }

        return vehicle.NeedsEvaluator ? work * Evaluated : work;
    }

    public static int OfScan(int stops, bool hasPickup) => 1 + (hasPickup ? stops : stops / PositionsPerUnit);

    public static int OfGlances(int count) => count / GlancesPerUnit;

    /// <summary>A step also copies the list of absent requests.</summary>
    public static int OfStep(int absent) => PerStep + (absent / 2);
}

namespace TaskSwarm.Routing;

/// <summary>
/// What the steps of a search count as, so that it stops at the same point on every machine. The unit is the time that
/// the evaluator takes for one stop, some 40 nanoseconds. The weights are rough ratios of processor time; they decide
/// how many steps a given effort buys, so changing one changes plans.
/// </summary>
internal static class SearchWork
{
    /// <summary>The work in a unit of effort, which takes about two microseconds.</summary>
    public const int PerEffort = 50;

    /// <summary>Copying the nodes of a route, and its start and end, take as long as so many stops.</summary>
    private const int PerRoute = 5;

    /// <summary>A changed route takes most of its segments from the one before, so many of them in a unit.</summary>
    private const int StopsPerUnit = 2;

    /// <summary>The work for a stop where the evaluator has to ask the roads or find chargers; else it is 1.</summary>
    private const int PerStopOnRoads = 7;

    /// <summary>So many positions of a single stop, or so many glances at a route, make a unit.</summary>
    private const int PositionsPerUnit = 8;
    private const int GlancesPerUnit = 8;

    /// <summary>The draws and the bookkeeping of a step.</summary>
    private const int PerStep = 20;

    public static int OfBuild(int stops, SearchVehicle vehicle)
    {
        int work = PerRoute + (stops / StopsPerUnit);
        if (!vehicle.NeedsEvaluator)
        {
            return work;
        }

        return work + ((stops + PerRoute) * (vehicle.HasFixedTrips ? 1 : PerStopOnRoads));
    }

    public static int OfScan(int stops, bool hasPickup) => 2 + (hasPickup ? stops : stops / PositionsPerUnit);

    public static int OfGlances(int count) => count / GlancesPerUnit;

    /// <summary>A step also copies the list of absent requests.</summary>
    public static int OfStep(int absent) => PerStep + (absent / 2);
}

using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Routing.Slack;

/// <summary>What can make a day later than its plan. Times are microseconds.</summary>
internal interface IDelays
{
    /// <summary>The factor on each travel time.</summary>
    Spread Travel { get; }

    /// <summary>The factor on each service time.</summary>
    Spread Service { get; }

    /// <summary>The time that a delivery takes longer because nobody is at home.</summary>
    Spread AtDoor { get; }

    /// <summary>Whether <see cref="InJams"/> can change a travel time.</summary>
    bool HasJams { get; }

    /// <summary>The wait in the depot for late orders, on a route with some stops.</summary>
    Spread InDepot(int stops);

    /// <summary>The time for repairs during some work.</summary>
    Spread Repairs(long work);

    /// <summary>How long a trip takes in the jams that are known.</summary>
    long InJams(VehicleSpec vehicle, Vec3 from, Vec3 to, Trip trip, long departure);
}

using TaskSwarm.Kernel.World;
using TaskSwarm.Maps;
using TaskSwarm.Tests.Kinds.Logistics;

namespace TaskSwarm.Tests.Streets;

/// <summary>
/// Streets of 1 km, each of which takes a car 100 s, unless a test adds tags. Node 1 is at (0, 0).
/// <code>
///         5 -5- 6
///         4     6
///   1 -1- 2 -2- 3 -3- 4      Way 2 is the Bridge.
/// </code>
/// </summary>
public abstract class StreetTest : DispatcherTest
{
    private protected const string Road = "highway=primary,maxspeed=36";

    private protected static MapProjection Plane { get; } = new(new GeoPoint(0, 10));

    private protected static GeoPoint At(double x, double y) => Plane.ToEarth(new Vec3(x, y, 0));

    /// <summary>The first of two equal keys counts. The gate is in the middle of the bridge.</summary>
    private protected static OsmWriter Town(string bridge = "", string gate = "")
    {
        var town = new OsmWriter();
        Array.ForEach([At(0, 0), At(1e3, 0), At(2e3, 0), At(3e3, 0), At(1e3, 1e3), At(2e3, 1e3)], at => town.Node(at));
        town.Way(Road + ",name=West", 1, 2);
        town.Way($"{bridge},{Road},name=Bridge", 2, town.Node(At(1500, 0), gate), 3);
        town.Way(Road + ",name=East", 3, 4);
        town.Way(Road, 2, 5);
        town.Way(Road + ",name=North", 5, 6);
        town.Way(Road, 6, 3);
        return town;
    }

    private protected string Map => PathOf("map.osm.pbf");
}

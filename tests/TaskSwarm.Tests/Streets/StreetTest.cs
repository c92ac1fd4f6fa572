using TaskSwarm.Kernel.World;
using TaskSwarm.Maps;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Streets;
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

    /// <summary>Westdorf at (0, 0) and Ostdorf at (9 km, 0), with houses along the road between them.</summary>
    private protected static OsmWriter TwoTowns()
    {
        var map = new OsmWriter();
        long House(double x, double y, string street, string number, string more = "") =>
            map.Node(At(x, y), $"addr:street={street},addr:housenumber={number},{more}");
        long Building(double x, string tags)
        {
            GeoPoint[] places = [At(x, 20), At(x + 40, 20), At(x + 40, 40), At(x, 40)];
            long[] corners = [.. places.Select(place => map.Node(place))];
            return map.Way(tags, [.. corners, corners[0]]);
        }

        map.Node(At(0, 0), "place=village,name=Westdorf");
        map.Node(At(9000, 0), "place=village,name=Ostdorf");
        long border = map.Node(At(1000, 0));
        House(120, 20, "Mühlenstraße", "12", "addr:postcode=1111");
        House(160, 20, "Mühlenstraße", "12a");
        House(300, 20, "Mühlenstraße", "20-24");
        House(100, 520, "Hauptstraße", "1");
        House(9100, 20, "Hauptstraße", "1", "addr:postcode=2222");
        House(9200, 20, "Hauptstraße", "3");
        House(2000, 20, "North Main Street", "5");
        House(2500, 20, "Saint Mary Road", "5");
        House(4000, 20, "Via Giuseppe Garibaldi", "10/A");
        House(950, 20, "Muehlenstr.", "50");
        House(3000, 20, "Bodaweg", "3");
        House(3500, 20, "Bödaweg", "3");
        map.Way(Road + ",name=Mühlenstraße,name:en=Mill Street", map.Node(At(0, 0)), border);
        map.Way(Road, border, map.Node(At(10_000, 0)));
        map.Way(Road + ",name=Feldweg", map.Node(At(0, 1000)), map.Node(At(1000, 1000)));
        map.Way("addr:interpolation=odd", House(500, -20, "Mühlenstraße", "3"), House(700, -20, "Mühlenstraße", "11"));
        Building(400, "building=yes,addr:street=Mühlenstraße,addr:housenumber=30");
        map.Relate("type=associatedStreet,name=Mühlenstraße", "house", Building(800, "addr:housenumber=40"));
        return map;
    }

    private protected string Map => PathOf("map.osm.pbf");

    private protected static StreetTable Table(byte[] map, StreetProfile profile, params GeoPoint[] places) =>
        StreetTable.Of(StreetNetwork.Of(map, profile), [.. places.Select(at => new StreetPlace(OsmPoint.Of(at)))]);

    private protected StreetTable Table(OsmWriter town, string profile, params GeoPoint[] places) =>
        Table(OsmFile.Read(town.Save(Map)), StreetProfile.Of(profile)!, places);

    /// <summary>The kilometres to the first stop of the last run.</summary>
    private protected double FirstLeg() => ColumnReader.NumberOf(Sheet("leg_km")[1])!.Value;
}

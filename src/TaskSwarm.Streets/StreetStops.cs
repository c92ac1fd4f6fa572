using static System.FormattableString;

namespace TaskSwarm.Streets;

/// <summary>Puts some places on the streets that connect them, and says what is wrong with each. A table of trips
/// cannot know from where a vehicle comes, so it is parked in the direction in which it arrives from home.</summary>
internal sealed class StreetStops
{
    /// <summary>A place is named if its street is further away.</summary>
    private const double NearMetres = 100;

    /// <summary>A place leaves an island for a street that is at most so much further away.</summary>
    private const double IslandMetres = 200;

    /// <summary>A place is named if another street near it is reached so many milliseconds sooner, with the walk.
    /// </summary>
    private const int MuchSooner = 300_000;

    /// <summary>A component with fewer states is a fragment, such as a car park or a clipped street.</summary>
    private const int LeastComponent = 100;

    private readonly StreetNetwork _network;
    private readonly Kerbs _kerbs;
    private readonly int _component;

    /// <param name="network">The streets.</param>
    /// <param name="places">The places.</param>
    /// <param name="home">The number of the place whose streets are used; null for those that connect most places, and
    /// the first place on them.</param>
    public StreetStops(StreetNetwork network, StreetPlace[] places, int? home)
    {
        _network = network;
        _kerbs = new Kerbs(network);
        StreetSpot?[] nearest = [.. places.AsParallel().AsOrdered().Select(place => _kerbs.For(place, null))];
        _component = ComponentOf(nearest, home is { } row ? nearest[row] : null);
        Spots = network.Profile.NeedsWayBack ? [.. nearest.Zip(places, Connected)] : nearest;
        Faults = [.. places.Select((place, p) => FaultOf(place.At, nearest[p], Spots[p]))];
        int first = home ?? Array.FindIndex(Spots, spot => spot is not null);
        if (!network.Profile.IsPlain && Spots.ElementAtOrDefault(first) is { } start)
        {
            Park(places, start);
        }
    }

    /// <summary>Null for a place that cannot be reached.</summary>
    public StreetSpot?[] Spots { get; }

    /// <summary>What is wrong with each place, as a clause after its name; null if nothing.</summary>
    public string?[] Faults { get; }

    /// <summary>The street of a vehicle on its way, among those that connect the places.</summary>
    public StreetSpot? Under(OsmPoint vehicle) => _kerbs.Under(vehicle, _component);

    private int ComponentOf(StreetSpot?[] nearest, StreetSpot? home)
    {
        TurnGraph graph = _network.Graph;
        int? wanted = home is null ? null : graph.Components[home.Edge];
        return nearest.OfType<StreetSpot>().CountBy(spot => graph.Components[spot.Edge])
            .Where(c => graph.Sizes.GetValueOrDefault(c.Key) >= LeastComponent)
            .OrderByDescending(c => (c.Key == wanted, c.Value))
            .Concat(graph.Sizes.OrderByDescending(c => c.Value)).FirstOrDefault().Key;
    }

    private StreetSpot? Connected(StreetSpot? near, StreetPlace place)
    {
        if (near is null || _network.Graph.Components[near.Edge] == _component)
        {
            return near;
        }

        return _kerbs.For(place, _component) is { } other && other.Metres <= near.Metres + IslandMetres ? other : null;
    }

    private void Park(StreetPlace[] places, StreetSpot home)
    {
        var search = new StreetSearch(_network.Graph);
        search.Run(home, [.. Spots.OfType<StreetSpot>()]);
        Parallel.For(0, places.Length, p =>
        {
            if (Spots[p] is { } spot)
            {
                Spots[p] = spot.AsStop(places[p].At, search.Arrival(home, spot), _network);
                Faults[p] ??= SecondChoiceTo(Spots[p]!, home, search);
            }
        });
    }

    /// <summary>Names a street near a stop's door that is much easier to reach; null if there is none.</summary>
    private string? SecondChoiceTo(StreetSpot stop, StreetSpot home, StreetSearch search)
    {
        OsmPoint door = stop.Door!.Value;
        int time = search.Best(home, stop).Time;
        (int Saved, int Edge, double Metres) best = (MuchSooner, -1, 0);
        foreach (int edge in time > MuchSooner ? _network.EdgesNear(door, stop.Metres + NearMetres) : [])
        {
            StreetEdge other = _network.Edges[edge];
            if (other.Use is not { HasDoors: true, Access: > StreetAccess.Private })
            {
                continue;
            }

            (int offset, double metres) = _network.NearestOn(edge, door);
            if (metres <= stop.Metres + NearMetres
                && search.Best(home, _network.Graph.SpotAt(edge, offset, metres).AsStop(door, default, _network))
                    is { Exists: true } way
                && time - way.Time > best.Saved)
            {
                best = (time - way.Time, edge, metres);
            }
        }

        return best.Edge < 0 ? null
            : Invariant($"is served from {NameOf(stop.Edge)}, although {NameOf(best.Edge)}, {best.Metres:0} m away, ")
                + Invariant($"is {best.Saved / 60e3:0} min nearer by {_network.Profile.Name}; ")
                + "if its door is there, move the place";
    }

    private string NameOf(int edge) => _network.Edges[edge].Way.Name is [_, ..] name ? name : "a way without a name";

    private string? FaultOf(OsmPoint place, StreetSpot? nearest, StreetSpot? spot)
    {
        if (spot?.Metres <= NearMetres)
        {
            return null;
        }

        string profile = _network.Profile.Name;
        if (spot is not null)
        {
            return Invariant($"is {spot.Metres:0} m from where it is reached by {profile}, on {NameOf(spot.Edge)}; ")
                + "the rest is walked, so check the place";
        }

        string why = nearest switch
        {
            not null when _network.Profile.Size != default => "its street is an island for a vehicle of that size, "
                + "with no way there and back; check its limits, move the place, or take a larger extract",
            not null => "its street is an island, with no way there and back; move the place, or take a larger extract",
            null when _network.Map.Covers(place) => "it is over 1 km from any street; correct the place",
            null => "it is outside the extract; correct the place, or take a larger extract",
        };
        return $"cannot be reached by {profile}: {why}";
    }
}

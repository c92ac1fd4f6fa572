using System.Collections.Concurrent;
using TaskSwarm.Streets.Addresses;

namespace TaskSwarm.Streets;

/// <summary>A place to which vehicles go.</summary>
/// <param name="At">Its door.</param>
/// <param name="Address">A text that may name its street.</param>
/// <param name="EntersZones">Whether it is visited while the pedestrian zone around it is open.</param>
internal sealed record StreetPlace(OsmPoint At, string? Address = null, bool EntersZones = false);

/// <summary>Chooses where a vehicle stops for a place. Each street counts as some metres further away than it is, the
/// less it suits, and the nearest wins.</summary>
internal sealed class Kerbs(StreetNetwork network)
{
    /// <summary>How far a place may be from its street.</summary>
    public const double MaxMetres = 1000;

    /// <summary>For a tunnel, bridge, ramp, motorway or ferry.</summary>
    private const double NoDoorMetres = 150;

    /// <summary>For another street than that of the address.</summary>
    private const double OtherStreetMetres = 75;

    /// <summary>For a private way, which may be the neighbour's.</summary>
    private const double PrivateMetres = 10;

    /// <summary>A pedestrian zone is entered only to save a walk of more than this.</summary>
    private const double ZoneMetres = 50;

    /// <summary>A vehicle that is this near to a street is on it.</summary>
    private const double OnStreetMetres = 0.5;

    private readonly ConcurrentDictionary<string, string[]> _spellings = new();

    /// <summary>The stop for a place, in one component or in any; null if no street is near.</summary>
    public StreetSpot? For(StreetPlace place, int? component)
    {
        if (network.Profile.IsPlain)
        {
            return Under(place.At, component);
        }

        TypedAddress? address = place.Address is null ? null : new(place.Address);
        Dictionary<string, bool> isOwn = [];
        double Handicap(StreetEdge edge, double metres)
        {
            if (edge.Use.Hours is not null && !place.EntersZones)
            {
                return double.PositiveInfinity;
            }

            string name = edge.Way.Name;
            if (address is not null && !isOwn.ContainsKey(name))
            {
                isOwn[name] = address.Mentions(_spellings.GetOrAdd(name, Spellings.Of));
            }

            return (edge.Use.HasDoors ? 0 : NoDoorMetres)
                + (isOwn.GetValueOrDefault(name, true) ? 0 : OtherStreetMetres)
                + (edge.Use is { Access: StreetAccess.Private, Hours: null } ? PrivateMetres : 0);
        }

        return Nearest(place.At, component, Handicap);
    }

    /// <summary>The street of a vehicle on its way. One that is right on a motorway or in a tunnel, such as a broken
    /// van, is meant to be there.</summary>
    public StreetSpot? Under(OsmPoint vehicle, int? component) =>
        Nearest(vehicle, component, (edge, metres) => edge.Use.HasDoors || metres < OnStreetMetres ? 0 : NoDoorMetres);

    /// <summary>The hours of the pedestrian zone that saves a long walk to a place; null if none does.</summary>
    public DeliveryHours? ZoneAround(StreetPlace place)
    {
        StreetSpot? inside = For(place with { EntersZones = true }, null);
        if (inside is null || network.Edges[inside.Edge].Use.Hours is not { } hours)
        {
            return null;
        }

        return For(place with { EntersZones = false }, null)?.Metres < inside.Metres + ZoneMetres ? null : hours;
    }

    private StreetSpot? Nearest(OsmPoint place, int? component, Func<StreetEdge, double, double> handicap)
    {
        (double Score, int Edge, int Offset, double Metres) best = (double.MaxValue, 0, 0, double.MaxValue);
        for (double reach = MaxMetres / 25; reach <= MaxMetres && best.Score > reach / 5; reach *= 5)
        {
            foreach (int edge in network.EdgesNear(place, reach))
            {
                if (component is not null && network.Graph.Components[edge] != component)
                {
                    continue;
                }

                (int offset, double metres) = network.NearestOn(edge, place);
                double score = metres < best.Score ? metres + handicap(network.Edges[edge], metres) : metres;
                if (score < best.Score)
                {
                    best = (score, edge, offset, metres);
                }
            }
        }

        return best.Metres <= MaxMetres ? network.Graph.SpotAt(best.Edge, best.Offset, best.Metres) : null;
    }
}

using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Streets;

namespace TaskSwarm.Logistics.Travel;

/// <summary>Puts the places and closures of a scenario on its streets, and names those that are not.</summary>
internal sealed class StreetInput(ScenarioReading<LogisticsSections> scenario, WorkingDays days, Located<string> path)
{
    private const double ClosureMetres = 50;

    private readonly Dictionary<string, StreetTravel> _profiles = [];
    private readonly TravelSection _travel = scenario.Sections.Travel!;
    private readonly (string Name, Vec3 At)[] _places =
        [.. new MatrixPlaces(scenario).All.Concat(PastPlacesOf(scenario.Sections)).DistinctBy(place => place.At)];

    public Dictionary<Vec3, int> Rows => field ??= _places.Index().ToDictionary(p => p.Item.At, p => p.Index);

    /// <summary>The streets of a group; null if its profile has none.</summary>
    public StreetTravel? For(VehicleGroup group, string name)
    {
        if (StreetProfile.Of(name.ToLowerInvariant(), _travel.LorryTonnes, _travel.LorryHeight) is not { } profile)
        {
            return null;
        }

        IEnumerable<Vec3> PlaceOf(VehiclePlace end) => end.Depot is null ? [end.At]
            : scenario.Sections.Depots!.Where(depot => depot.Key == end.Depot).Select(depot => depot.Value);
        int[] ends = [.. new[] { group.Depot.Value, group.End?.Value }.OfType<VehiclePlace>().SelectMany(PlaceOf)
            .Select(place => Rows[place])];
        if (!_profiles.TryGetValue(profile.Name, out StreetTravel? streets))
        {
            streets = Read(profile, ends.FirstOrDefault());
            _profiles.Add(profile.Name, streets);
        }

        foreach (int row in ends.Where(row => streets.Table.Spots[row] is null))
        {
            scenario.Problem(new Problem(
                group.Name.Place, group.Name.Path.Split('.')[0], $"a start or end off the streets of {path.Value}",
                "one near a street", $"{_places[row].Name} {streets.Table.Faults[row]}"));
        }

        return streets;
    }

    private static IEnumerable<(string Name, Vec3 At)> PastPlacesOf(LogisticsSections sections) =>
        (sections.Past?.Orders ?? []).SelectMany(order => order.Sites, (_, site) => ("history", site.At));

    private StreetTravel Read(StreetProfile profile, int start)
    {
        MapProjection plane = scenario.Map ?? throw new FileRefusedException(
            path.Problem("streets in a scenario without degrees", "places with lat and lon, or an origin"));
        StreetTable Around(int? row) => StreetTable.Of(
            scenario.ReadBytes(path.Value, OsmFile.Read),
            profile with { Speeds = [.. (_travel.Speeds ?? []).Select(s => (s.Key, s.Value * 3.6))] },
            _places.Select(place => plane.ToEarth(place.At)), row);
        StreetTable table;
        try
        {
            if (_places.Length > StreetTable.MaxPlaces)
            {
                throw new FileRefusedException(path.Problem(
                    $"{_places.Length} places", $"at most {StreetTable.MaxPlaces} on streets", "divide the day"));
            }

            StreetTable most = Around(null);
            table = most.Spots[start] is not null ? most : Around(start);
        }
        catch (Exception e) when (e is InvalidDataException or IOException)
        {
            throw new FileRefusedException(path.Problem($"\"{path.Value}\" ({e.Message})", OsmFile.Expected));
        }

        foreach ((string name, Vec3 at) in scenario.Sections.Depots!.Concat(scenario.Sections.Chargers ?? [])
            .Where(place => table.Faults[Rows[place.Value]] is not null))
        {
            scenario.Note($"warning: {name} {table.Faults[Rows[at]]}");
        }

        StreetClosure[] closures = [.. (_travel.Closed ?? []).Select(closed => ClosureOf(closed, table, plane))];
        string key = $"{table.Key} {plane.Origin} {string.Join(' ', closures.Select(c => (c.Name, c.At, c.During)))}";
        StreetTravel streets = StreetCache.Shared(key, () => new StreetTravel(table, plane, closures));
        (string depot, Vec3 home) = _places[start];
        string? FaultOf(Vec3 at) => streets.CutsOff(home, at) || streets.CutsOff(at, home)
            ? $"has no way by {profile.Name} from {depot} and back that avoids all closures; its vehicle may wait for "
                + "their end, with all its later stops"
            : table.Faults[Rows[at]];
        scenario.Warn(scenario.Sections.Requests!.SelectMany(
            r => new[] { r.Pickup, r.Delivery }.OfType<SiteDeclaration>(), (r, s) => (r.Name, FaultOf(s.At))));
        return streets;
    }

    /// <summary>A street is blocked in the middle between each two junctions.</summary>
    private StreetClosure ClosureOf(ClosureDeclaration closed, StreetTable table, MapProjection plane)
    {
        StreetNetwork network = table.Network;
        string? name = closed.Street?.Value;
        bool IsMeant(OsmWay way) => way.Name != "" && way.Name.Equals(name, StringComparison.OrdinalIgnoreCase);
        (int Edge, int Offset)[] blocks = [];
        if (closed.At is not { } at)
        {
            blocks =
                [.. network.Edges.Index().Where(e => IsMeant(e.Item.Way)).Select(e => (e.Index, e.Item.Length / 2))];
        }
        else if (table.Snap(OsmPoint.Of(plane.ToEarth(at.Value))) is { Metres: <= ClosureMetres } spot)
        {
            blocks = [(spot.Edge, spot.Offset)];
        }

        if (blocks is [] && network.Map.Ways.Any(IsMeant))
        {
            scenario.Note($"closing {name} changes no way by {network.Profile.Name}");
        }
        else if (blocks is [])
        {
            scenario.Problem(closed.At?.Problem($"no street by {network.Profile.Name} within 50 m", "a point on one")
                ?? closed.Street!.Value.Problem($"\"{name}\"", $"the name of a street in {path.Value}",
                    Suggestion.DidYouMean(name!, network.Map.Ways.Select(way => way.Name).Distinct())));
        }

        (int edge, int offset) = blocks.ElementAtOrDefault(blocks.Length / 2);
        return new StreetClosure(
            name ?? "street", blocks is [] ? default : plane.ToPlane(network.PlaceOf(edge, offset)),
            days.On(0, closed.During), blocks.ToLookup(block => block.Edge, block => block.Offset),
            AdmitsVisitors: name is not null);
    }
}

[Section("a closure")]
internal sealed record ClosureDeclaration(
    [Field("start and end, as times of day")] DayWindow During,
    [Field("name of the street")] Located<string>? Street,
    [Field("a point at which the nearest street is blocked", Min = "-20000km", Max = "20000km", Dimensions = 2)]
    Located<Vec3>? At) : ICheckedSection
{
    public void Check(SectionProblems problems)
    {
        During.Check(problems, nameof(During));
        if (Street is null == At is null)
        {
            problems.Add(nameof(Street), "both or none of street and at", "one of them");
        }
    }
}

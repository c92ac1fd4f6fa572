using TaskSwarm.Kernel;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Streets;

namespace TaskSwarm.Logistics.Travel;

/// <summary>Snaps a scenario's places and closures to its street map, and reports those that are off the streets.
/// </summary>
/// <remarks>A vehicle parks on the nearest street that it can both reach and leave. It prefers the street in the stop's
/// <c>address</c>, and avoids bridges, tunnels and motorways. It enters a private way only for a stop there.</remarks>
internal sealed class StreetPlaceSnapper(
    ScenarioReading<LogisticsSections> scenario, TimeOfDayConverter days, PedestrianZoneWindows zones,
    Located<string> path)
{
    private const double ClosureMetres = 50;

    private readonly Dictionary<string, StreetPathFinder> _byProfile = [];
    private readonly Dictionary<StreetNetwork, StreetPathFinder> _byNetwork = [];
    private readonly TravelSection _travel = scenario.Sections.Travel!;
    private readonly (string Name, Vec3 At)[] _places =
        [.. new MatrixRowMatcher(scenario).All.Concat(PastPlacesOf(scenario.Sections)).DistinctBy(place => place.At)];

    private readonly ILookup<Vec3, (RequestDeclaration Request, SiteDeclaration Site)> _stops = (
        from request in scenario.Sections.Requests!
        from site in new[] { request.Pickup, request.Delivery }.OfType<SiteDeclaration>()
        select (request, site)).ToLookup(stop => stop.site.At);

    /// <summary>The closures and (place, problem) pairs already warned about, so that no warning is repeated for
    /// another profile.</summary>
    private readonly HashSet<object> _warned = [];

    public Dictionary<Vec3, int> Rows => field ??= _places.Index().ToDictionary(p => p.Item.At, p => p.Index);

    private MapProjection Plane => scenario.Map ?? throw new FileRefusedException(
        path.Problem("streets in a scenario without degrees", "places with lat and lon, or an origin"));

    /// <summary>The street travel model for a vehicle group; null if the group's profile is not a street profile.
    /// </summary>
    public StreetPathFinder? For(VehicleGroup group, string name)
    {
        if (ProfileOf(group, name.ToLowerInvariant()) is not { } profile)
        {
            return null;
        }

        IEnumerable<Vec3> PlaceOf(TourEndpoint end) => end.Depot is null ? [end.At]
            : scenario.Sections.Depots!.Where(depot => depot.Key == end.Depot).Select(depot => depot.Value);
        int[] ends = [.. new[] { group.Depot.Value, group.End?.Value }.OfType<TourEndpoint>().SelectMany(PlaceOf)
            .Select(place => Rows[place])];
        if (!_byProfile.TryGetValue(profile.Key, out StreetPathFinder? streets))
        {
            StreetNetwork network = NetworkOf(profile);
            streets = _byNetwork.GetValueOrDefault(network) ?? Read(network, ends.FirstOrDefault(), group);
            _byNetwork[network] = streets;
            _byProfile[profile.Key] = streets;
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

    private static VehicleSize SizeOf(VehicleGroup group) =>
        new(group.Tonnes ?? 0, group.Height ?? 0, group.Width ?? 0);

    private StreetProfile? ProfileOf(VehicleGroup group, string name)
    {
        VehicleSize size = SizeOf(group);
        if (StreetProfile.Of(name)?.Name == "lorry")
        {
            size = size.Or(new VehicleSize(_travel.LorryTonnes ?? 0, _travel.LorryHeight ?? 0, 0));
        }

        return StreetProfile.Of(name, size) is { } profile
            ? profile with { Speeds = [.. (_travel.Speeds ?? []).Select(speed => (speed.Key, speed.Value * 3.6))] }
            : null;
    }

    private StreetNetwork NetworkOf(StreetProfile profile)
    {
        _ = Plane;
        if (_places.Length > StreetTable.MaxPlaces)
        {
            throw new FileRefusedException(path.Problem(
                $"{_places.Length} places", $"at most {StreetTable.MaxPlaces} on streets", "divide the day"));
        }

        try
        {
            return StreetNetwork.Of(scenario.ReadBytes(path.Value, OsmFile.Read), profile);
        }
        catch (Exception e) when (e is InvalidDataException or IOException)
        {
            throw new FileRefusedException(path.Problem($"\"{path.Value}\" ({e.Message})", OsmFile.Expected));
        }
    }

    private StreetPathFinder Read(StreetNetwork network, int start, VehicleGroup group)
    {
        StreetPlace[] places =
        [
            .. _places.Select(place => new StreetPlace(
                OsmPoint.Of(Plane.ToEarth(place.At)),
                _stops[place.At].Select(stop => stop.Site.Address).FirstOrDefault(address => address is not null))),
        ];
        string?[] inZones = network.HasZones ? EnterZones(network, places) : new string?[places.Length];
        var most = StreetTable.Of(network, places);
        StreetTable table = most.Spots[start] is not null ? most : StreetTable.Of(network, places, start);
        foreach ((string name, Vec3 at) in scenario.Sections.Depots!.Concat(scenario.Sections.Chargers ?? [])
            .Where(place => table.Faults[Rows[place.Value]] is not null))
        {
            scenario.Note($"warning: {name} {table.Faults[Rows[at]]}");
        }

        // Each kind of problem gets its own warning list, so that many warnings about long walks do not hide an
        // unreachable order.
        bool sizesDiffer = scenario.Sections.Vehicles!.DistinctBy(SizeOf).Count() > 1;
        string whose = sizesDiffer ? $" (for a vehicle like {group.Name.Value})" : "";
        WarnOfStops(row => table.Spots[row] is null ? table.Faults[row] : null, whose);
        WarnOfStops(row => table.Spots[row] is not null && inZones[row] is null ? table.Faults[row] : null, whose);
        WarnOfStops(row => table.Spots[row] is null ? null : inZones[row], "");
        StreetClosure[] closures = [.. (_travel.Closed ?? []).Select(closed => ClosureOf(closed, table))];
        string key = $"{table.Key} {Plane.Origin} {string.Join(' ', closures.Select(c => (c.Name, c.At, c.During)))}";
        StreetPathFinder streets = StreetCache.Shared(key, () => new StreetPathFinder(table, Plane, closures));
        WarnOfClosures(streets, start);
        WarnOfStops(row => ClosedStreetAt(row, table, closures), "");
        return streets;
    }

    /// <summary>Marks the places in pedestrian zones that vehicles drive to. Returns a warning text for each place in a
    /// zone, on how it is served.</summary>
    private string?[] EnterZones(StreetNetwork network, StreetPlace[] places)
    {
        var kerbs = new Kerbs(network);
        string?[] remarks = new string?[places.Length];
        foreach (IGrouping<Vec3, (RequestDeclaration, SiteDeclaration)> stops in _stops)
        {
            int row = Rows[stops.Key];
            if (kerbs.ZoneAround(places[row]) is { } hours)
            {
                bool enters = zones.TryEnter(stops, hours);
                places[row] = places[row] with { EntersZones = enters };
                string misfit = stops.Count() == 1 ? "its times do not fit" : "not all orders at its door fit";
                remarks[row] = $"is in a pedestrian zone that is {hours}, "
                    + (enters ? "so it is served while that is open" : $"and {misfit}, so the driver walks to it");
            }
        }

        return remarks;
    }

    private void WarnOfStops(Func<int, string?> faultAt, string whose)
    {
        List<(Located<string> Name, string? Fault)> faults = [];
        foreach (IGrouping<Vec3, (RequestDeclaration Request, SiteDeclaration)> stops in _stops)
        {
            if (faultAt(Rows[stops.Key]) is { } fault && _warned.Add((stops.Key, fault)))
            {
                faults.AddRange(stops.Select(stop => (stop.Request.Name, (string?)(fault + whose))));
            }
        }

        scenario.Warn(faults);
    }

    /// <summary>The warning text for a place on a street that is closed during one of the place's time windows; null
    /// for any other place.</summary>
    private string? ClosedStreetAt(int row, StreetTable table, StreetClosure[] closures)
    {
        bool Meets(StreetClosure closure) => _stops[_places[row].At].Any(stop => stop.Site.Window is not { } window
            || (days.On(0, window) is var open && open.Ready < closure.During.Due && closure.During.Ready < open.Due));
        bool Blocks(StreetClosure closure) => table.Spots[row] is { } spot && closure.Blocks.Contains(spot.Edge);
        return Array.Find(closures, one => one.AdmitsVisitors && Blocks(one) && Meets(one)) is { } shut
            ? $"is on the closed {shut.Name}, which its vehicle enters all the same; if it may not, change its window"
            : null;
    }

    /// <summary>Warns, for each closure, of the orders that no detour reaches.</summary>
    private void WarnOfClosures(StreetPathFinder streets, int start)
    {
        (string depot, Vec3 home) = _places[start];
        ILookup<StreetClosure, string> cutOff = (
            from stops in _stops
            from closure in streets.BlockingClosures(home, stops.Key).Concat(streets.BlockingClosures(stops.Key, home))
            from stop in stops
            select (closure, stop.Request.Name.Value)).ToLookup(order => order.closure, order => order.Value);
        foreach ((ClosureDeclaration declared, StreetClosure closure) in (_travel.Closed ?? []).Zip(streets.Closures))
        {
            if (cutOff.Contains(closure) && _warned.Add(declared))
            {
                string fault = $"leaves no way by {streets.Table.Network.Profile.Name} from {depot} and back for "
                    + $"{Listing.Some(cutOff[closure].Distinct())}; their vehicles may wait for its end, with all "
                    + "their later stops";
                scenario.Warn([(declared.Subject, fault)]);
            }
        }
    }

    /// <summary>Resolves a declared closure to blocked points: the middle of each edge of a named street, or the street
    /// point nearest to a given position.</summary>
    private StreetClosure ClosureOf(ClosureDeclaration closed, StreetTable table)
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
        else if (table.Under(OsmPoint.Of(Plane.ToEarth(at.Value))) is { Metres: <= ClosureMetres } spot)
        {
            blocks = [(spot.Edge, spot.Offset)];
        }

        if (blocks is [] && network.Map.Ways.Any(IsMeant))
        {
            scenario.Warn([(closed.Subject, _warned.Add(closed) ? $"changes no way by {network.Profile.Name}" : null)]);
        }
        else if (blocks is [])
        {
            scenario.Problem(closed.At?.Problem($"no street by {network.Profile.Name} within 50 m", "a point on one")
                ?? closed.Street!.Value.Problem($"\"{name}\"", $"the name of a street in {path.Value}",
                    Suggestion.DidYouMean(name!, network.Map.Ways.Select(way => way.Name).Distinct())));
        }

        (int edge, int offset) = blocks.ElementAtOrDefault(blocks.Length / 2);
        return new StreetClosure(
            name ?? "street", blocks is [] ? default : Plane.ToPlane(network.PlaceOf(edge, offset)),
            days.On(0, closed.During), blocks.ToLookup(block => block.Edge, block => block.Offset),
            AdmitsVisitors: name is not null);
    }
}

[Section("a closure")]
internal sealed record ClosureDeclaration(
    [Instant("start and end, as times of day")] DayWindow During,
    [Field("name of the street")] Located<string>? Street,
    [Field("a point at which the nearest street is blocked", Min = "-20000km", Max = "20000km", Dimensions = 2)]
    Located<Vec3>? At) : ICheckedSection
{
    /// <summary>The closure's name in warnings, with its location in the scenario file.</summary>
    public Located<string> Subject => Street is { } street
        ? street with { Value = $"closing {street.Value}" }
        : new Located<string>("the closure", At!.Value.Place, At.Value.Path);

    public void Check(SectionProblems problems)
    {
        During.Check(problems, nameof(During));
        if (Street is null == At is null)
        {
            problems.Add(nameof(Street), "both or none of street and at", "one of them");
        }
    }
}

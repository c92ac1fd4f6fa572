using TaskSwarm.Kernel;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Plans.Numbering;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Travel;

/// <summary>Finds the row of a matrix for each place of a scenario.</summary>
internal sealed class MatrixRowMatcher
{
    /// <summary>How many metres a place may be from its row's point, in addition to the snapping distance that the
    /// routing service reports.</summary>
    private const double Tolerance = 250;

    private const string Order = "depots, stops of orders, starts and ends of vehicles, chargers";

    private readonly ScenarioReading<LogisticsSections> _scenario;
    private readonly (string Name, Vec3 At)[] _places;
    private readonly (string Name, Vec3 At)[] _added;
    private readonly int _depotsAndStops;

    public MatrixRowMatcher(ScenarioReading<LogisticsSections> scenario)
    {
        _scenario = scenario;
        LogisticsSections sections = scenario.Sections;
        IReadOnlyList<RequestDeclaration> orders = sections.AllRequests!;
        int first = scenario.CountAtStart(nameof(LogisticsSections.Requests), orders.Count);
        _places = [.. sections.Depots!.Select(d => (d.Key, d.Value)), .. orders.Take(first).SelectMany(Of)];
        _depotsAndStops = _places.Length;
        _places =
        [
            .. _places,
            .. sections.Vehicles!.Where(g => g.Depot.Value.Depot is null)
                .Select(g => (g.Name.Value + ".start", g.Depot.Value.At)),
            .. sections.Vehicles!.Where(g => g.End is { Value.Depot: null })
                .Select(g => (g.Name.Value + ".end", g.End!.Value.Value.At)),
            .. (sections.Chargers ?? []).Select(c => (c.Key, c.Value)),
        ];
        _added = [.. orders.Skip(first).SelectMany(Of)];
    }

    public IEnumerable<(string Name, Vec3 At)> All => _places.Concat(_added);

    /// <summary>The places whose coordinates differ from those of the same name in an earlier scenario.</summary>
    public IEnumerable<(string Name, Vec3 At)> MovedSince(MatrixRowMatcher before)
    {
        ILookup<string, Vec3> old = before.All.ToLookup(p => p.Name, p => p.At, StringComparer.Ordinal);
        return All.Where(p => old.Contains(p.Name) && !old[p.Name].Contains(p.At));
    }

    /// <summary>Maps each place to its matrix row. Adds a note if some places have no row, and reports a problem if
    /// none has.</summary>
    public Dictionary<Vec3, int> RowsIn(MatrixFile file, Located<string> name)
    {
        var rows = Match(file, name).Where(m => m.Row >= 0).DistinctBy(m => m.At).ToDictionary(m => m.At, m => m.Row);
        string[] outside = [.. All.Where(p => !rows.ContainsKey(p.At)).Select(p => p.Name)];
        if (outside.Length == _places.Length + _added.Length)
        {
            _scenario.Problem(name.Problem(
                Invariant(
                    $"\"{name.Value}\", whose {file.Count} rows are not the {_places.Length} places of the scenario"),
                $"rows with their names or coordinates, or one for each in the order {Order}",
                "travel.places can list the place of each row"));
        }
        else if (outside.Length > 0)
        {
            _scenario.Note($"{name.Value} has no row for {Listing.Some(outside, limit: 3)}: "
                + "ways there and back are estimated from the straight line");
        }

        return rows;
    }

    private IEnumerable<(int Row, Vec3 At)> Match(MatrixFile file, Located<string> name)
    {
        if (_scenario.Sections.Travel?.Places is { } listed)
        {
            return listed.Count == file.Count ? listed.Index() : [];
        }

        if (file.Points.Length > 0 && _scenario.Map is { } map)
        {
            (Vec3 At, double Moved, int Row)[] points =
                [.. file.Points.Select((p, row) => (At: map.ToPlane(p.At), p.Moved, row)).OrderBy(p => p.At.X)];
            double[] east = [.. points.Select(p => p.At.X)];
            double reach = Tolerance + points.Max(p => p.Moved);
            int From(double x) => Array.BinarySearch(east, x) is var at && at < 0 ? ~at : at;
            return _places.Concat(_added).Select(
                p => (Nearest(points.AsSpan(From(p.At.X - reach)..From(p.At.X + reach)), p.At), p.At));
        }

        // Labels 0, 1, 2, ... are probably not names: data frames write them for unnamed rows.
        bool isNumbered = file.Names.Index().All(n => n.Item == Invariant($"{n.Index}"));
        ILookup<string, int> byName = file.Names.Index().ToLookup(n => n.Item, n => n.Index, StringComparer.Ordinal);
        (string Name, Vec3 At)[] lacking = [.. _places.Take(_depotsAndStops).Where(p => !byName.Contains(p.Name))];
        List<(int Row, Vec3 At)> named =
            [.. _places.Concat(_added).Select(p => (byName[p.Name].FirstOrDefault(-1), p.At))];
        if (lacking is [var depot] && _scenario.Sections.Depots!.Any(d => d.Key == depot.Name)
            && file.Names.Except(_places.Select(p => p.Name)).ToArray() is [var spare])
        {
            if (!isNumbered)
            {
                _scenario.Note($"{name.Value}: the only spare row, {spare}, is taken for {depot.Name}");
                named.Add((byName[spare].First(), depot.At));
            }
            else if (named.Take(_depotsAndStops).Where((m, i) => m.Row >= 0 && m.Row != i).Any())
            {
                _scenario.Note($"{name.Value}: its labels are taken for row numbers, not for the orders of those names"
                    + $"; to match by name, write {depot.Name} for {spare} there");
            }
        }

        if (!isNumbered || lacking is [])
        {
            WarnOfRowNumbers(file, name.Value);
            return named;
        }

        _scenario.Note($"{name.Value} does not say where its rows are: they are taken in the order {Order}");
        return file.Count == _places.Length || file.Count == _depotsAndStops
            ? _places.Take(file.Count).Select(p => p.At).Index()
            : [];
    }

    /// <summary>Warns if the matrix's labels are generated row numbers such as <c>order-3</c>, which silently become
    /// wrong when orders are sorted or replaced.</summary>
    private void WarnOfRowNumbers(MatrixFile file, string path)
    {
        var numbers = new RowNumberDetector(
            _scenario, "order", [.. _scenario.Sections.Requests!.Select(r => r.Name.Value)]);
        if (numbers.AreGiven && file.Names.FirstOrDefault(label => numbers.HasForm(label.Split('.')[0])) is { } first)
        {
            _scenario.Note($"{path}: warning: labels such as {first} only count the rows of the orders, and are wrong "
                + "once rows are inserted, deleted or sorted; label the matrix with ids, or give travel.places");
        }
    }

    /// <summary>The matrix row whose point best fits a place, allowing for the row's snapping distance; -1 if no point
    /// is within the tolerance.</summary>
    private static int Nearest(ReadOnlySpan<(Vec3 At, double Moved, int Row)> points, Vec3 place)
    {
        double least = Tolerance;
        int best = -1;
        foreach ((Vec3 at, double moved, int row) in points)
        {
            double distance = at.DistanceTo(place);
            double error = Math.Min(distance, Math.Abs(distance - moved));
            if (error < least)
            {
                (least, best) = (error, row);
            }
        }

        return best;
    }

    private static IEnumerable<(string Name, Vec3 At)> Of(RequestDeclaration request) =>
        request is { Pickup: { } pickup, Delivery: { } delivery }
            ? [(request.Name.Value + ".pickup", pickup.At), (request.Name.Value + ".delivery", delivery.At)]
            : [(request.Name.Value, (request.Pickup ?? request.Delivery)!.At)];
}

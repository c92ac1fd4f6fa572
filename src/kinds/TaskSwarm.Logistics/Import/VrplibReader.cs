using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;

namespace TaskSwarm.Logistics.Import;

/// <summary>
/// Reads capacitated instances in the format of CVRPLIB, a form of TSPLIB: <c>KEY : value</c> lines, then the sections
/// for coordinates, demands, time windows, service times and the depot. Instances with a matrix of their own are
/// refused; the rules of other variants are left out, with a note.
/// </summary>
internal static partial class VrplibReader
{
    /// <summary>No route needs more minutes: a thousand customers a vehicle, each a thousand units away.</summary>
    private const double LongEnough = 1_000_000;

    /// <summary>The name of the section that every instance has.</summary>
    public const string Coordinates = "NODE_COORD_SECTION";

    private const string Demands = "DEMAND_SECTION";
    private const string Windows = "TIME_WINDOW_SECTION";
    private const string Services = "SERVICE_TIME_SECTION";
    private const string Depots = "DEPOT_SECTION";

    /// <summary>Keys and sections that are read, or that set no rule.</summary>
    private static readonly ImmutableArray<string> Known =
    [
        Coordinates, Demands, Windows, Services, Depots, "NAME", "COMMENT", "TYPE", "DIMENSION", "CAPACITY", "VEHICLES",
        "DISTANCE", "SERVICE_TIME", "EDGE_WEIGHT_TYPE", "EDGE_WEIGHT_FORMAT", "NODE_COORD_TYPE", "DISPLAY_DATA_TYPE",
        "DISPLAY_DATA_SECTION", "BEST_KNOWN", "SCALE",
    ];

    /// <summary>Reads an instance from the text of its file. Reports all errors at once.</summary>
    public static InstanceReadResult Read(string text, string file)
    {
        var lines = InstanceText.SplitAll(file, text);
        Dictionary<string, string> head = HeadOf(lines);

        // These differ in how they round, which scenarios do not.
        if (head.GetValueOrDefault("EDGE_WEIGHT_TYPE") is { } distances
            and not ("EUC_2D" or "EXACT_2D" or "FLOOR_2D" or "CEIL_2D"))
        {
            lines.AddForFile("EDGE_WEIGHT_TYPE", InstanceText.Quoted(distances), "EUC_2D: distances of coordinates");
            return new InstanceReadResult(null, lines.Errors);
        }

        if (!head.ContainsKey("CAPACITY"))
        {
            string type = head.TryGetValue("TYPE", out string? stated) ? $" in TYPE {InstanceText.Quoted(stated)}" : "";
            lines.AddForFile("CAPACITY", "none" + type, "one capacity for all vehicles, as in TYPE CVRP");
            return new InstanceReadResult(null, lines.Errors);
        }

        double capacity = NumberOf(lines, head, "CAPACITY");
        RoutingNode[] nodes = NodesOf(lines, head);
        List<InstanceToken[]> depots = Section(lines, Depots, 1);
        if (depots is [[{ Text: not "1" } depot], ..])
        {
            lines.Reject(depot, "depot", "node 1 as the only depot");
        }

        if (lines.Errors.Count > 0)
        {
            return new InstanceReadResult(null, lines.Errors);
        }

        string name = head.GetValueOrDefault("NAME", InstanceFile.NameOf(file));
        int? vehicles = VehiclesIn("trucks:" + head.GetValueOrDefault("VEHICLES")) ?? VehiclesIn(name)
            ?? VehiclesIn(head.GetValueOrDefault("COMMENT", ""));
        var instance = new RoutingInstance(
            name, RoutingFamily.DeliveryOnly, vehicles ?? EnoughVehicles(nodes, capacity), capacity, nodes);
        string[] ignored = [.. LeftOut(lines, head, depots.Count)];
        return new InstanceReadResult(instance, [])
        {
            Notes = ignored.Length == 0
                ? []
                : [$"left out {string.Join(", ", ignored)}, so results do not compare with published ones"],
        };
    }

    private static RoutingNode[] NodesOf(InstanceText lines, Dictionary<string, string> head)
    {
        int count = (int)NumberOf(lines, head, "DIMENSION");
        if (count > InstanceLimits.MaxNodes)
        {
            lines.AddForFile("DIMENSION", Invariant($"{count}"), Invariant($"at most {InstanceLimits.MaxNodes} nodes"));
            return [];
        }

        List<InstanceToken[]> places = Numbered(lines, Coordinates, 3), demands = Numbered(lines, Demands, 2);
        List<InstanceToken[]> windows = Numbered(lines, Windows, 3), services = Numbered(lines, Services, 2);
        if (demands.Count == 0 && lines.Rows.Any(row => TitleOf(row) == Depots))
        {
            lines.AddForFile(Demands, "none", "a demand for each node, as in TYPE CVRP");
        }
        else if (places.Count != count || demands.Count != count)
        {
            lines.AddForEnd(
                "nodes", Invariant($"{places.Count} coordinates and {demands.Count} demands"),
                Invariant($"{count} of each, as DIMENSION says; is the file truncated?"));
        }

        foreach ((string section, int rows) in new[] { (Windows, windows.Count), (Services, services.Count) })
        {
            if (rows > 0 && rows != count)
            {
                lines.AddForEnd(section, Invariant($"{rows} nodes"), Invariant($"{count}, as DIMENSION says"));
            }
        }

        // DISTANCE limits a route's length together with its service times, which is its duration here.
        double limit = OptionalNumber(head, "DISTANCE") is > 0 and var longest ? longest : LongEnough;
        double service = OptionalNumber(head, "SERVICE_TIME");
        double Time(InstanceToken word, string field) => lines.Number(word, field, 0, InstanceLimits.MaxNumber) ?? 0;
        return lines.Errors.Count > 0 ? [] :
        [
            .. places.TakeWhile(_ => !lines.IsHopeless).Select((place, i) => new RoutingNode(
                i, ValueOf(lines, place[1], "x"), ValueOf(lines, place[2], "y"),
                ValueOf(lines, demands[i][1], "demand"),
                windows.Count > 0 ? Time(windows[i][1], "ready time") : 0,
                windows.Count > 0 ? Time(windows[i][2], "due time") : Math.Min(limit, LongEnough),
                services.Count > 0 ? Time(services[i][1], "service time") : i > 0 ? service : 0)),
        ];
    }

    /// <summary>A fifth more than the loads need; where time limits the routes, one for every four customers, as in
    /// Solomon's instances.</summary>
    private static int EnoughVehicles(RoutingNode[] nodes, double capacity)
    {
        int customers = nodes.Length - 1;
        int forLoads = (int)Math.Ceiling(nodes.Sum(n => n.Demand) / capacity * 1.2) + 1;
        return Math.Min(customers, nodes[0].Due < LongEnough ? Math.Max(forLoads, (customers + 3) / 4) : forLoads);
    }

    private static IEnumerable<string> LeftOut(InstanceText lines, Dictionary<string, string> head, int depots)
    {
        IEnumerable<string> names = head.Keys.Order(StringComparer.Ordinal)
            .Concat(lines.Rows.Select(TitleOf).Where(title => title.EndsWith("_SECTION", StringComparison.Ordinal)));
        IEnumerable<string> unknown = names.Except(Known).Take(InstanceLimits.MaxErrors).Select(InstanceText.Quoted);
        if (OptionalNumber(head, "DISTANCE") > 0 && lines.Rows.Any(row => TitleOf(row) == Windows))
        {
            unknown = unknown.Append("'DISTANCE'");
        }

        return depots > 1 ? unknown.Append("all depots but the first (they become customers)") : unknown;
    }

    private static string TitleOf(InstanceToken[] row) => row[0].Text.TrimEnd(':');

    private static Dictionary<string, string> HeadOf(InstanceText lines)
    {
        var head = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (InstanceToken[] row in lines.Rows.TakeWhile(row => TitleOf(row) != Coordinates))
        {
            string line = string.Join(' ', row.Select(word => word.Text));
            int colon = line.IndexOf(':', StringComparison.Ordinal);
            if (colon > 0)
            {
                head.TryAdd(line[..colon].Trim(), line[(colon + 1)..].Trim());
            }
        }

        return head;
    }

    /// <summary>The number of a key; 0 if it has none.</summary>
    private static double OptionalNumber(Dictionary<string, string> head, string key) =>
        double.TryParse(head.GetValueOrDefault(key), NumberStyles.Float, CultureInfo.InvariantCulture, out double value)
        && value is > 0 and <= InstanceLimits.MaxNumber ? value : 0;

    private static double NumberOf(InstanceText lines, Dictionary<string, string> head, string key)
    {
        if (OptionalNumber(head, key) is >= 1 and var value)
        {
            return value;
        }

        lines.AddForFile(key, InstanceText.Quoted(head.GetValueOrDefault(key, "")), "a number of at least 1");
        return 1;
    }

    private static double ValueOf(InstanceText lines, in InstanceToken word, string field) =>
        lines.Number(word, field, -InstanceLimits.MaxNumber, InstanceLimits.MaxNumber) ?? 0;

    /// <summary>The rows of a section by the numbers of their nodes.</summary>
    private static List<InstanceToken[]> Numbered(InstanceText lines, string name, int words) =>
    [
        .. Section(lines, name, words)
            .OrderBy(row => int.TryParse(row[0].Text, CultureInfo.InvariantCulture, out int number) ? number : 0),
    ];

    /// <summary>The rows of a section; those with too few words are reported.</summary>
    private static List<InstanceToken[]> Section(InstanceText lines, string name, int words)
    {
        var rows = new List<InstanceToken[]>();
        foreach (InstanceToken[] row in lines.Rows.SkipWhile(row => TitleOf(row) != name).Skip(1))
        {
            if (char.IsLetter(row[0].Text[0]) || row[0].Text == "-1")
            {
                break;
            }

            if (row.Length < words)
            {
                lines.Add(row[0], name, Invariant($"{row.Length} words"), Invariant($"{words} words"));
                break;
            }

            rows.Add(row);
        }

        return rows;
    }

    /// <summary>The number of vehicles in a name such as <c>A-n32-k5</c>, or in a comment that says it.</summary>
    private static int? VehiclesIn(string text) =>
        Fleet().Match(text) is { Success: true } match && int.TryParse(
            match.Groups[1].ValueSpan, NumberStyles.None, CultureInfo.InvariantCulture, out int vehicles)
            && vehicles is > 0 and <= InstanceLimits.MaxVehicles
                ? vehicles
                : null;

    [GeneratedRegex(@"(?:-k|trucks: ?)(\d{1,5})", RegexOptions.IgnoreCase)]
    private static partial Regex Fleet();
}

using System.Globalization;
using System.Text;

namespace TaskSwarm.Logistics.Import;

/// <summary>
/// Converts a routing instance to a self-contained scenario of kind logistics. A unit of length becomes a kilometre,
/// one of time a minute, and all vehicles drive 60 km/h: travel time equals distance, as in the literature.
/// </summary>
internal sealed class RoutingImporter(
    string name, string description, Func<string, string, InstanceReadResult> read) : IScenarioImporter
{
    private const int PlanningMinutes = 30;

    public string Name => name;

    public string Description => description;

    public ImportResult Import(string text, string file)
    {
        var result = read(text, file);
        if (result.Instance is { } instance)
        {
            return new ImportResult(Write(instance, file), [])
            {
                Notes = [.. result.Notes.Select(note => $"{file}: {note}")],
            };
        }

        string format = InstanceReader.FormatOf(text);
        return format != name && InstanceReader.Read(text, file).Instance is not null
            ? new ImportResult(null, [new Problem(
                new SourcePlace(file, 0, 0), "instance", $"format {format}", name, $"use import {format}")])
            : new ImportResult(null, result.Errors);
    }

    private string Write(RoutingInstance instance, string file)
    {
        var text = new StringBuilder();
        WriteHead(text, instance, file);
        WriteFleet(text, instance);
        text.Append("requests:\n");
        foreach (var (named, pickup, delivery) in instance.Requests)
        {
            WriteRequest(text, named, pickup, delivery);
        }

        return text.ToString();
    }

    private void WriteHead(StringBuilder text, RoutingInstance instance, string file)
    {
        var end = PlanningMinutes + (int)Math.Ceiling(instance.Depot.Due) + 60;
        var rounds = 4000 + (20 * instance.Requests.Count());
        text.Append(string.Create(CultureInfo.InvariantCulture, $$"""
            # Imported from {{Path.GetFileName(file)}} ({{name}}: {{description}}).
            # 1 unit of length is 1 km, 1 unit of time is 1 min, all vehicles drive 60 km/h.
            taskswarm: 1
            kind: logistics
            name: {{ImportText.SafeName(instance.Name)}}
            description: {{instance.Requests.Count()}} requests, {{instance.Vehicles}} vehicles.
            seed: 1
            duration: {{end}}min
            planning: {{PlanningMinutes}}min

            network: { latency: 1ms }
            allocation: { strategy: contract-net, replyWithin: 500ms, heartbeat: 10min }
            reauction: { rounds: {{rounds}}, dayRounds: 40, clusterSize: 10, swaps: true }


            """).ReplaceLineEndings("\n"));
    }

    private static void WriteFleet(StringBuilder text, RoutingInstance instance)
    {
        var depot = instance.Depot;
        var shift = $"[{Time(depot.Ready, up: true)}, {Time(depot.Due, up: false)}]";
        text.Append(string.Create(CultureInfo.InvariantCulture, $$"""
            depots:
              depot: {{Place(depot)}}
            vehicles:
              - { name: truck, count: {{instance.Vehicles}}, depot: depot, speed: 60km/h, costPerKm: 1, fixedCost: 1000,
                  capacity: { load: {{ImportText.Number(instance.Capacity)}} }, shift: {{shift}} }

            """).ReplaceLineEndings("\n"));
    }

    private static void WriteRequest(StringBuilder text, RoutingNode named, RoutingNode? pickup, RoutingNode delivery)
    {
        text.Append(
            CultureInfo.InvariantCulture,
            $"  - {{ name: request-{named.Number}, load: {{ load: {ImportText.Number(named.Demand)} }},\n");
        if (pickup is not null)
        {
            text.Append("      pickup: ").Append(Site(pickup)).Append(",\n");
        }

        text.Append("      delivery: ").Append(Site(delivery)).Append(" }\n");
    }

    private static string Site(RoutingNode node)
    {
        var window = $"[{Time(node.Ready, up: true)}, {Time(node.Due, up: false)}]";
        var service = Time(node.Service, up: true);
        return Invariant($"{{ at: {Place(node)}, window: {window}, service: {service}, node: {node.Number} }}");
    }

    private static string Place(RoutingNode node) => $"[{ImportText.Number(node.X)}km, {ImportText.Number(node.Y)}km]";

    /// <summary>
    /// Minutes where they are exact to the microsecond; else whole microseconds, rounded so that feasibility is kept.
    /// </summary>
    private static string Time(double minutes, bool up)
    {
        var micros = minutes * 60_000_000;
        if (Math.Round(minutes * 1000) / 1000 == minutes)
        {
            return ImportText.Number(minutes) + "min";
        }

        var whole = (long)(up ? Math.Ceiling(micros) : Math.Floor(micros));
        return whole.ToString(CultureInfo.InvariantCulture) + "us";
    }
}

/// <summary>
/// Converts a public instance to vehicles and requests. One unit of length is a kilometre, one unit of time a minute,
/// and all vehicles drive 60 km/h, so that travel time equals distance, as in the literature. A microsecond is then
/// 1/60,000,000 of a unit and a millimetre a millionth: rounding up, which keeps every plan feasible for a checker that
/// does not round, is far below the precision of any instance.
/// </summary>
internal static class InstanceConversion
{
    /// <summary>Metres in one unit of length.</summary>
    public const double MetresPerUnit = 1000;

    /// <summary>Microseconds in one unit of time.</summary>
    public const double MicrosPerUnit = 60_000_000;

    /// <summary>Nanoseconds per millimetre at 60 km/h.</summary>
    public const long PaceNanos = 60_000;

    /// <summary>A unit of length costs 1, the default cost of a kilometre in scenarios.</summary>
    private const long CostPerMillimetre = 1000;

    /// <summary>The vehicles of an instance, all identical.</summary>
    /// <param name="instance">The instance.</param>
    /// <param name="planningMicros">Planning time before time 0 of the instance.</param>
    /// <param name="fixedCostUnits">Cost of using a vehicle, in units of length.</param>
    public static IReadOnlyList<VehicleSpec> Fleet(
        RoutingInstance instance, long planningMicros, double fixedCostUnits)
    {
        var digits = instance.Vehicles.ToString(System.Globalization.CultureInfo.InvariantCulture).Length;
        return [.. Enumerable.Range(1, instance.Vehicles).Select(v => new VehicleSpec(
            "truck-" + v.ToString(System.Globalization.CultureInfo.InvariantCulture).PadLeft(digits, '0'),
            PlaceOf(instance.Depot),
            new LoadVector(Thousandths(instance.Capacity)),
            PaceNanos,
            DetourPermille: 1000,
            VehicleSpec.Unlimited,
            WindowOf(instance.Depot, planningMicros),
            CostPerMillimetre: CostPerMillimetre,
            FixedCost: (long)(fixedCostUnits * MetresPerUnit * 1000) * CostPerMillimetre))];
    }

    /// <summary>The requests of an instance, by the number of their pickup or customer.</summary>
    public static IReadOnlyList<TransportRequest> Requests(RoutingInstance instance, long planningMicros) =>
    [
        .. instance.Requests.Select((request, id) => new TransportRequest(
            id, Invariant($"request-{request.Named.Number}"), new LoadVector(Thousandths(request.Named.Demand)),
            request.Pickup is null ? null : SiteOf(request.Pickup, planningMicros),
            SiteOf(request.Delivery, planningMicros))),
    ];

    private static ServiceSite SiteOf(RoutingNode node, long planningMicros) =>
        new(PlaceOf(node), WindowOf(node, planningMicros), Micros(node.Service, up: true), node.Number);

    private static Vec3 PlaceOf(RoutingNode node) => new(node.X * MetresPerUnit, node.Y * MetresPerUnit, 0);

    private static TimeWindow WindowOf(RoutingNode node, long planningMicros) =>
        new(planningMicros + Micros(node.Ready, up: true), planningMicros + Micros(node.Due, up: false));

    private static long Micros(double units, bool up) =>
        (long)(up ? Math.Ceiling(units * MicrosPerUnit) : Math.Floor(units * MicrosPerUnit));

    private static long Thousandths(double amount) => (long)Math.Round(amount * LoadVector.Scale);
}

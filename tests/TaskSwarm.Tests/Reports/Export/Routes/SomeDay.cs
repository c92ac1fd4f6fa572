using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Export.Routes;
using TaskSwarm.Tests.AllKinds;
using TaskSwarm.Tests.Hosting;

namespace TaskSwarm.Tests.Reports.Export.Routes;

/// <summary>A day of two vehicles whose times can be worked out by hand, and its route sheets.</summary>
internal static class SomeDay
{
    /// <summary>Anna needs a minute for a kilometre, Ben two. Nobody can carry the piano.</summary>
    public const string Scenario = """
        taskswarm: 1
        kind: logistics
        name: day
        duration: 10h
        planning: 10min
        reauction: { rounds: 20, dayRounds: 5 }
        depots: { west: [0km, 0km], east: [200km, 0km] }
        vehicles:
          - { name: anna, depot: west, speed: 60km/h, capacity: { kg: 10 }, costPerKm: 2, fixedCost: 5 }
          - { name: ben, depot: east, speed: 30km/h, capacity: { kg: 10 } }
        requests:
          - { name: flowers, load: { kg: 4 }, pickup: { at: [10km, 0km], window: [1h, 2h], service: 5min },
              delivery: { at: [10km, 24km], window: [1h, 3h], service: 3min } }
          - { name: bread, load: { kg: 2.5 }, pickup: { at: [10km, 30km], window: [2h, 3h], service: 2min },
              delivery: { at: [0km, 30km], service: 4min } }
          - { name: tea, load: { kg: 1 }, pickup: { at: [203km, 4km], window: [2h, 3h], service: 2min },
              delivery: { at: [203km, 0km], window: [3h, 4h], service: 1min } }
          - { name: piano, load: { kg: 50 }, pickup: { at: [5km, 0km] }, delivery: { at: [6km, 0km] } }
        """;

    /// <summary>The day begins at 8, after ten minutes of planning.</summary>
    public static readonly RunCalendar Monday = new(new DateTime(2026, 3, 2, 7, 50, 0));

    public static readonly MapProjection Berlin = new(new GeoPoint(52.5, 13.4));

    public static RouteSheet SheetOf(string scenario, Func<Simulation, Simulation>? change = null)
    {
        Simulation simulation = TextRuns.Load(scenario);
        return RouteSheet.Of(LiveHistory.Of(change?.Invoke(simulation) ?? simulation));
    }

    /// <summary>The file that is written for a path.</summary>
    public static MemoryStream Write(RouteSheet sheet, string path)
    {
        using var written = new MemoryStream();
        RouteFile.Check(sheet, path);
        RouteFile.Write(sheet, path, written);
        return new MemoryStream(written.ToArray());
    }

    public static string TextOf(RouteSheet sheet, string path) => new StreamReader(Write(sheet, path)).ReadToEnd();

    /// <summary>The rows of a CSV file by the names of their columns; the first load is <c>load</c>.</summary>
    public static IReadOnlyList<Dictionary<string, string?>> RowsOf(RouteSheet sheet)
    {
        IReadOnlyList<string?[]> records = ExportedRows.Records(TextOf(sheet, "routes.csv"));
        string[] names = [.. records[0].Select(c => c!.StartsWith("load_", StringComparison.Ordinal) ? "load" : c)];
        return [.. records.Skip(1).Select(r => names.Zip(r).ToDictionary(c => c.First, c => c.Second))];
    }

    /// <summary>The same run with other names for a vehicle and an order.</summary>
    public static Simulation Renamed(Simulation simulation, string vehicle, string order) => simulation with
    {
        CreateReaders = () => [new Renamer(simulation.CreateReaders().OfType<IRouteSource>().Single(), vehicle, order)],
    };

    private sealed class Renamer(IRouteSource source, string vehicle, string order) : IRouteSource, IRunReader
    {
        public IRouteReader NewRouteReader() => new Reader(source.NewRouteReader(), vehicle, order);

        public void OnEvent(in EventRecord record)
        {
        }
    }

    private sealed class Reader(IRouteReader reader, string vehicle, string order) : IRouteReader
    {
        public DrivenRoutes Routes => reader.Routes with
        {
            Tours =
            [
                .. reader.Routes.Tours.Select(t => t with
                {
                    Vehicle = vehicle,
                    Stops = [.. t.Stops.Select(s => s with { Order = s.Order is null ? null : Named(s.Order) })],
                }),
            ],
            Orders = [.. reader.Routes.Orders.Select(Named)],
        };

        public void OnEvent(in EventRecord record) => reader.OnEvent(record);

        private RouteOrder Named(RouteOrder found) => found with { Name = order };
    }
}

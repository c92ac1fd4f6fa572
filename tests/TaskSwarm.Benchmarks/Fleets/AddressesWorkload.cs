using System.Diagnostics;
using TaskSwarm.Benchmarks.Growth;
using TaskSwarm.Kernel.World;
using TaskSwarm.Maps;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Fleets;

/// <summary>Has the command <c>locate</c> find the addresses of public extracts, as people might type them.</summary>
internal static class AddressesWorkload
{
    public const string Name = "addresses";

    private const double NearMetres = 30;
    private const double FarMetres = 100;

    public static int Run(string? benchmarks)
    {
        string folder = Directory.CreateTempSubdirectory("taskswarm-addresses-").FullName;
        Console.WriteLine("| map | exact | within 30 m of the house | of the object | over 100 m, unnamed | seconds |");
        Console.WriteLine("|---|---:|---:|---:|---:|---:|");
        bool isMet = true;
        foreach (string map in (string[])["Helsinki", "Liechtenstein"])
        {
            string file = map.ToLowerInvariant() + ".osm.pbf";
            isMet &= Measure(map, Path.Combine(benchmarks ?? "../shared/benchmarks", "streets", file), folder);
        }

        Directory.Delete(folder, recursive: true);
        return isMet ? 0 : 1;
    }

    private static bool Measure(string name, string map, string folder)
    {
        TypedSample[] samples = TypedAddresses.Draw(map, 1000, seed: 2);
        double reading = Locate(samples[..1], map, folder).Seconds;
        (double seconds, (GeoPoint? At, bool IsExact)[] found) = Locate(samples, map, folder);
        double Share(Func<TypedSample, GeoPoint, bool> holds) =>
            samples.Zip(found).Average(one => one.Second.At is { } at && holds(one.First, at) ? 1.0 : 0);

        double ofHouse =
            Share((drawn, at) => drawn.Namesakes.Min(own => TypedAddresses.Metres(own, at)) <= NearMetres);
        double ofObject = Share((sample, at) => TypedAddresses.Metres(sample.At, at) <= NearMetres);
        int unnamed = samples.Zip(found).Count(
            one => one.Second is ({ } at, true) && TypedAddresses.Metres(one.First.At, at) > FarMetres);
        double exact = found.Average(one => one.IsExact ? 1.0 : 0);
        Console.WriteLine(Invariant(
            $"| {name} | {exact:0.0%} | {ofHouse:0.0%} | {ofObject:0.0%} | {unnamed} | {seconds - reading:0.0} |"));
        return ofHouse >= 0.97 && unnamed == 0 && seconds - reading < 2;
    }

    private static (double Seconds, (GeoPoint?, bool)[] Found) Locate(TypedSample[] samples, string map, string folder)
    {
        string table = Path.Combine(folder, "addresses.csv");
        string located = Path.Combine(folder, "located.csv");
        File.WriteAllLines(
            table, samples.Select((sample, row) => Invariant($"{row},\"{sample.Text}\"")).Prepend("id,address"));
        long start = Stopwatch.GetTimestamp();
        _ = MeasuredRun.OfCommand(
            600, "dotnet", MeasuredRun.BuiltProgram, "locate", table, "--streets", map, "--out", located, "--force");
        double seconds = Stopwatch.GetElapsedTime(start).TotalSeconds;
        return (seconds, [.. File.ReadLines(located).Skip(1).Select(line => Found(TextTable.CellsOf(line, ',')))]);
    }

    private static (GeoPoint?, bool) Found(string[] cells) =>
        (ColumnReader.NumberOf(cells[2]), ColumnReader.NumberOf(cells[3])) is ({ } lat, { } lon)
            ? (new GeoPoint(lat, lon), cells[4] == "exact")
            : (null, false);
}

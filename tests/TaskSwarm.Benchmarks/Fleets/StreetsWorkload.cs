using System.Diagnostics;
using TaskSwarm.Benchmarks.Growth;
using TaskSwarm.Kernel.World;
using TaskSwarm.Maps;
using TaskSwarm.Streets;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Fleets;

/// <summary>Times the command <c>matrix</c> for 1,000 places that are spread over a map.</summary>
internal static class StreetsWorkload
{
    public const string Name = "streets";

    public static int Run(string? benchmarks)
    {
        string folder = Directory.CreateTempSubdirectory("taskswarm-streets-").FullName;
        Environment.SetEnvironmentVariable("XDG_CACHE_HOME", folder);
        string monaco = Path.Combine(benchmarks ?? "../shared/benchmarks", "streets", "monaco.osm.pbf");
        Console.WriteLine("| map | nodes of ways | seconds | MB | seconds from the cache |\n|---|---|---|---|---|");
        bool isMet = !File.Exists(monaco) || Measure("Monaco", monaco, folder, 2);
        string region = new InventedTown(radius: 258, bends: 4).Build().Save(Path.Combine(folder, "region.osm.pbf"));
        isMet &= Measure("invented region", region, folder, 60);
        Directory.Delete(folder, recursive: true);
        return isMet ? 0 : 1;
    }

    private static bool Measure(string name, string file, string folder, int maxSeconds)
    {
        var map = StreetMap.Unpack(OsmFile.Read(file));
        Directory.Delete(Path.Combine(folder, "taskswarm"), recursive: true);
        int[] nodes = [.. map.Ways.Where(w => new OsmTags(w.Tags).Look is MapLineKind.Street or MapLineKind.MainRoad)
            .SelectMany(way => way.Nodes)];
        (string places, string table) = (Path.Combine(folder, "places.csv"), Path.Combine(folder, name + ".json"));
        File.WriteAllLines(places, Enumerable.Range(0, 1000).Select(i => map.Points[nodes[nodes.Length / 1000 * i]])
            .Select(at => Invariant($"{at.Degrees.Latitude},{at.Degrees.Longitude}")).Prepend("lat,lon"));
        (double Seconds, double Megabytes) Once()
        {
            long start = Stopwatch.GetTimestamp();
            var run = MeasuredRun.OfCommand(
                600, "dotnet", MeasuredRun.BuiltProgram, "matrix", places, "--streets", file, "--out", table,
                "--force");
            return (File.Exists(table) ? Stopwatch.GetElapsedTime(start).TotalSeconds : double.NaN, run.Megabytes);
        }

        (double seconds, double megabytes) = Once();
        Console.WriteLine(
            Invariant($"| {name} | {map.Points.Length:N0} | {seconds:0.0} | {megabytes:0} | {Once().Seconds:0.0} |"));
        return seconds < maxSeconds && megabytes < 2000;
    }
}

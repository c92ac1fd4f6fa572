using System.CommandLine;
using System.Globalization;
using TaskSwarm.App.Output;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Export.Trajectories;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.App.Runs;

/// <summary>The part of <c>export</c> that writes trajectories: its options, and its files.</summary>
internal sealed class TrajectoryExport(Terminal terminal)
{
    private const string Nothing = "nothing was exported";

    public Option<double?> Rate { get; } = Options.NumberAboveZero(
        "--rate", TrajectorySet.HighestRate,
        "Points a second of trajectories; by default those that the run recorded.");

    public Option<MapProjection?> Origin { get; } = Options.Of(
        "--origin", "LAT,LON[,ALT]", "Where on the Earth [0, 0] of trajectories is, instead of the scenario's origin.",
        ReadOrigin, "degrees north and east and perhaps metres above sea level, such as 47.3977,8.5456,488");

    /// <summary>Writes the trajectories of a run to a file or a folder.</summary>
    /// <returns>The exit code.</returns>
    public int Write(
        IRunHistory run, TrajectoryFormat format, string path, bool mayReplace, SimTime from, SimTime to,
        ParseResult parsed)
    {
        var set = TrajectorySet.Of(
            run, new TrajectoryRequest(from, to, parsed.GetValue(Rate), parsed.GetValue(Origin)));
        terminal.Error.WriteLines(format.Check(set, path));
        string written = Invariant(
            $"written, with {Readable.Of(set.Agents.Count, "path")} of {Readable.Time(set.Millis / 1000.0)}");
        if (!format.IsOneFile(path))
        {
            return WriteFolder(set, format, path, mayReplace, written);
        }

        return OutputFile.Objection(path, mayReplace) is { } objection
            ? throw new UsageException($"{path}: {objection}")
            : OutputFile.WriteLong(
                terminal, path, (draft, interrupts) =>
                {
                    using FileStream stream = File.Create(draft);
                    format.Write(set, path, stream, interrupts);
                },
                written, Nothing);
    }

    private int WriteFolder(TrajectorySet set, TrajectoryFormat format, string folder, bool mayReplace, string written)
    {
        (string Path, FlightPath Agent)[] files =
            [.. format.FilesOf(set).Select(f => (Path.Combine(folder, f.Name), f.Agent))];
        if (File.Exists(folder) || (!mayReplace && files.Any(file => File.Exists(file.Path))))
        {
            throw new UsageException(File.Exists(folder)
                ? $"{folder}: is a file; name a folder or a .zip"
                : $"{folder}: has such files already; use --force to replace them");
        }

        try
        {
            Directory.CreateDirectory(folder);
            foreach ((string path, FlightPath agent) in files)
            {
                string? reason = OutputFile.Write(path, draft =>
                {
                    using FileStream stream = File.Create(draft);
                    format.WriteAgent!(set, agent, stream);
                });
                if (reason is not null)
                {
                    throw new IOException(reason);
                }
            }

            // A show is all tables of its folder, so one of an earlier export would fly along.
            int others = Directory.GetFiles(folder, "*" + format.Ending).Length - files.Length;
            terminal.Error.WriteLine(
                $"{folder}: {written}{(others > 0 ? $"; it also has {Readable.Of(others, "older file")}" : "")}");
            return ExitCode.Done;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            terminal.Error.WriteLine($"{folder}: cannot be written ({OutputFile.Reason(e)})");
            return ExitCode.Failed;
        }
    }

    private static MapProjection? ReadOrigin(string text) => text.Split(',').Select(
        part => double.TryParse(part, NumberStyles.Float, CultureInfo.InvariantCulture, out double n) ? n : double.NaN)
        .ToArray() is [>= -85 and <= 85 and var north, >= -180 and <= 180 and var east, .. var altitude]
        && altitude is [] or [>= -500 and <= 9000]
            ? new MapProjection(new GeoPoint(north, east)) { Altitude = altitude is [var metres] ? metres : null }
            : null;
}

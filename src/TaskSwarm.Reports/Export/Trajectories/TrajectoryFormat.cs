using System.IO.Compression;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Reports.Export.Trajectories;

/// <summary>A format in which trajectories are exported, by its name on the command line. <paramref name="WriteAgent"/>
/// is null if one file holds all agents.</summary>
internal sealed record TrajectoryFormat(
    string Name, string Ending, Action<TrajectorySet, FlightPath, Stream>? WriteAgent)
{
    /// <summary>Polynomial pieces that fit into the 4 kB of a Crazyflie's memory for trajectories.</summary>
    private const int CrazyfliePieces = 31;

    /// <summary>Points of all agents: some gigabytes of text.</summary>
    private const double MaxPoints = 1e8;

    public static IReadOnlyList<TrajectoryFormat> All { get; } =
    [
        new("skybrush", ".csv", TrajectoryTables.WriteSkybrush),
        new("crazyswarm", ".csv", TrajectoryTables.WriteCrazyswarm) { HasLights = false, MaxSteps = CrazyfliePieces },
        new("qgc", PlanFiles.Ending, PlanFiles.WriteWhole) { HasLights = false, NeedsDegrees = true },
        new("geojson", ".geojson", null) { NeedsDegrees = true },
        new("ulog-csv", "_vehicle_local_position_0.csv", TrajectoryTables.WriteUlog),
    ];

    private bool HasLights { get; init; } = true;

    private bool NeedsDegrees { get; init; }

    private bool HasPlans => Ending == PlanFiles.Ending;

    private int MaxSteps { get; init; } = int.MaxValue;

    /// <summary>Whether a path names one file, not a folder with a file for each agent.</summary>
    public bool IsOneFile(string path) => WriteAgent is null || path.EndsWithIgnoringCase(".zip") || IsOfAgent(path);

    /// <summary>Checks that trajectories can be written to a path.</summary>
    /// <returns>What the format loses of them, one sentence each.</returns>
    /// <exception cref="RunArchiveException">They cannot.</exception>
    public IReadOnlyList<string> Check(TrajectorySet set, string path)
    {
        double steps = Math.Ceiling(set.Millis / 1000.0 * set.Rate);
        string? objection = null;
        if (NeedsDegrees && set.Map is null)
        {
            objection = $"{Name} needs latitudes and longitudes, and the scenario has no origin; use --origin LAT,LON.";
        }
        else if (IsOfAgent(path) && set.Agents.Count > 1)
        {
            objection = Invariant(
                $"{Name} writes one file for each of the {set.Agents.Count} agents; use a folder or .zip.");
        }
        else if (steps * set.Agents.Count > MaxPoints)
        {
            objection = Invariant($"The export exceeds {MaxPoints:0} points; lower --rate, or use --from and --to.");
        }

        if (objection is not null)
        {
            throw new RunArchiveException(objection);
        }

        string? onlyFile = IsOfAgent(path) ? Path.GetFileName(path) : null;
        string?[] notes =
        [
            !HasLights && set.Agents.Any(agent => agent.HasLights) ? $"Lights are omitted: {Name} has none." : null,
            !HasPlans && set.Agents.Any(agent => agent.RallyPoints.Count + agent.Commands.Count > 0)
                ? "Camera commands and rally points are omitted: only qgc has them."
                : null,
            WriteAgent is not null && set.Targets.Count > 0 ? "Targets are omitted: geojson and csv have them." : null,
            .. HasPlans ? PlanFiles.Notes(set, onlyFile) : [],
            steps > MaxSteps
                ? Invariant($"Each file has {steps} pieces, and a Crazyflie holds {MaxSteps}: lower --rate.")
                : null,
        ];
        return [.. notes.OfType<string>()];
    }

    /// <summary>The files of a folder or an archive.</summary>
    public IEnumerable<(string Name, Action<Stream> Write)> FilesOf(TrajectorySet set)
    {
        Action<Stream> WriterOf(FlightPath agent) => stream => WriteAgent!(set, agent, stream);
        return HasPlans
            ? PlanFiles.Of(set).Select(file => (file.Name, (Action<Stream>)file.Plan.Write))
            : set.FileStems().Select(file => (file.Stem + Ending, WriterOf(file.Agent)));
    }

    public void Write(TrajectorySet set, string path, Stream stream, CancellationToken cancellation)
    {
        if (WriteAgent is null)
        {
            TrajectoryMap.Write(set, stream, cancellation);
        }
        else if (IsOfAgent(path))
        {
            WriteAgent(set, set.Agents[0], stream);
        }
        else
        {
            using var zip = new ZipArchive(stream, ZipArchiveMode.Create, leaveOpen: true);
            foreach ((string name, Action<Stream> write) in FilesOf(set))
            {
                cancellation.ThrowIfCancellationRequested();
                using Stream entry = zip.CreateEntry(name).Open();
                write(entry);
            }
        }
    }

    private bool IsOfAgent(string path) =>
        WriteAgent is not null && path.EndsWithIgnoringCase(Path.GetExtension(Ending));
}

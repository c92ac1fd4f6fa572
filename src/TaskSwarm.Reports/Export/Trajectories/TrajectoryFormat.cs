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
        new("qgc", ".plan", TrajectoryPlan.Write) { HasLights = false, NeedsDegrees = true },
        new("geojson", ".geojson", null) { NeedsDegrees = true },
        new("ulog-csv", "_vehicle_local_position_0.csv", TrajectoryTables.WriteUlog),
    ];

    private bool HasLights { get; init; } = true;

    private bool NeedsDegrees { get; init; }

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

        string?[] notes =
        [
            !HasLights && set.Agents.Any(agent => agent.HasLights) ? $"Lights are omitted: {Name} has none." : null,
            Name == "qgc" ? "Plans hold no obstacles." : null,
            Name == "qgc" && set.Ceiling is double ceiling
                ? Invariant($"Higher points are lowered to the ceiling of {ceiling:0.##} m. No autopilot reads it ")
                    + "from a plan: set GF_MAX_VER_DIST in PX4, or FENCE_ALT_MAX in ArduPilot."
                : null,
            Name == "qgc" && set.Agents.Count > 1 ? "Plans share no clock: drones do not keep their separation." : null,
            steps > MaxSteps
                ? Invariant($"Each file has {steps} pieces, and a Crazyflie holds {MaxSteps}: lower --rate.")
                : null,
        ];
        return objection is null ? [.. notes.OfType<string>()] : throw new RunArchiveException(objection);
    }

    /// <summary>The name of an agent's file; only letters, digits and dashes of its own name are kept.</summary>
    public IEnumerable<(string Name, FlightPath Agent)> FilesOf(TrajectorySet set) => set.Agents
        .GroupBy(
            agent => string.Concat(agent.Name.Select(c => char.IsLetterOrDigit(c) ? c : '-')),
            StringComparer.OrdinalIgnoreCase)
        .SelectMany(same => same.Select(
            (agent, i) => (i == 0 ? same.Key + Ending : Invariant($"{same.Key}_{i + 1}{Ending}"), agent)));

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
            foreach ((string name, FlightPath agent) in FilesOf(set))
            {
                cancellation.ThrowIfCancellationRequested();
                using Stream entry = zip.CreateEntry(name).Open();
                WriteAgent(set, agent, entry);
            }
        }
    }

    private bool IsOfAgent(string path) =>
        WriteAgent is not null && path.EndsWithIgnoringCase(Path.GetExtension(Ending));
}

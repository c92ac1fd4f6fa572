using System.IO.Enumeration;

namespace TaskSwarm.Experiments.Comparison;

/// <summary>
/// Gives a run the zero of a count that it lacks while other runs have it; a mean over the others would be too high.
/// Any other missing metric, such as the mean time to recover in a run without failures, is undefined and stays so.
/// </summary>
internal static class OmittedZeros
{
    private const string MissedOfOptimum = "optimum.tasks.missed";

    /// <summary>A run reports these only if it has the thing that they count, so that summaries stay short.</summary>
    private static readonly string[] OfUnusedParts =
    [
        "negotiation.rounds", "negotiation.called", "negotiation.proposals", "negotiation.refusals",
        "negotiation.silent", "negotiation.late", "monitors.contract.net.unwatched", "planning.sessions",
        "planning.effort", "reauction.rounds.missed", "cost.wages", "cost.daily", "learning.updates",
    ];

    /// <summary>Older versions left these out, and stores and results files keep their runs.</summary>
    private static readonly string[] OfOlderVersions =
    [
        "tasks.redundant", "tasks.throughput.per.second", "failures.successions", "drones.landed", "splits",
        "splits.made.finer", "splits.made.coarser", "foraging.episodes", "foraging.steps",
        "requests.goodput.per.second",
    ];

    /// <summary>A vehicle that stays in its depot has no metrics of its own.</summary>
    private static readonly string[] OfIdleVehicles =
        ["vehicle.*.stops", "vehicle.*.distance.km", "vehicle.*.hours", "vehicle.*.load.share", "vehicle.*.cost"];

    /// <summary>The runs of a comparison, by column and seed, with their zeros.</summary>
    public static ComparedRun[][] Restore(IReadOnlyList<IReadOnlyList<ComparedRun>> runs)
    {
        string[] names = [.. runs.SelectMany(column => column).SelectMany(run => run.Metrics.Keys).Distinct()];
        string[] counts = [.. names.Intersect([.. OfUnusedParts, .. OfOlderVersions, MissedOfOptimum])];
        string[] ofVehicles = Array.FindAll(names, IsOfVehicle);
        return [.. runs.Select(column => column.Select(run => WithZeros(run, counts, ofVehicles)).ToArray())];
    }

    private static ComparedRun WithZeros(ComparedRun run, string[] counts, string[] ofVehicles)
    {
        if (!run.Counts)
        {
            return run;
        }

        List<string> missing = [.. counts];

        // A very large fleet lists no vehicle at all, however far they drove.
        if (run.Metrics.GetValueOrDefault("vehicles.used", -1) == 0 || ofVehicles.Any(run.Metrics.ContainsKey))
        {
            missing.AddRange(ofVehicles);
        }

        // Without an optimum, nobody knows how many tasks could have been done.
        if (!run.Metrics.ContainsKey("optimum.objective"))
        {
            missing.Remove(MissedOfOptimum);
        }

        missing.RemoveAll(run.Metrics.ContainsKey);
        if (missing.Count == 0)
        {
            return run;
        }

        var metrics = new SortedDictionary<string, double>(run.Metrics.ToDictionary(), StringComparer.Ordinal);
        foreach (string name in missing)
        {
            metrics[name] = 0;
        }

        return run with { Metrics = metrics };
    }

    private static bool IsOfVehicle(string name) =>
        OfIdleVehicles.Any(pattern => FileSystemName.MatchesSimpleExpression(pattern, name, ignoreCase: false));
}

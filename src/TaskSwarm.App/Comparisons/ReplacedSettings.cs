namespace TaskSwarm.App.Comparisons;

/// <summary>
/// Settings that an option replaces in every run of a comparison, so that <c>--set</c> does not change them: seeds are
/// those of <c>--seeds</c>.
/// </summary>
internal static class ReplacedSettings
{
    /// <summary>Refuses several values of such a setting, since all runs would be the same; says of a single value that
    /// it has no effect.</summary>
    /// <exception cref="UsageException">A setting that has no effect has several values.</exception>
    public static void Check(Terminal terminal, IReadOnlyList<ComparisonColumn> columns)
    {
        foreach ((string path, string option) in new[]
            { ("seed", "--seeds"), ("duration", "--duration"), ("allocation.strategy", "--strategy or --strategies") })
        {
            string[] values =
            [
                .. columns.Where(c => IsReplaced(path, c.Overrides)).SelectMany(c => c.Overrides.Set)
                    .Where(set => set.StartsWith(path + "=", StringComparison.Ordinal))
                    .Select(set => set[(path.Length + 1)..]).Distinct(),
            ];
            UsageException.ThrowIf(values.Length > 1, path == "seed"
                ? $"seed: found {values.Length} values; use --seeds {string.Join(',', values)} instead"
                : $"{path}: found {values.Length} values, which {option} overrides; use only one of the two");
            terminal.Error.WriteLines(values.Select(only => $"{path}={only} is ignored: {option} overrides it"));
        }
    }

    private static bool IsReplaced(string path, ScenarioOverrides overrides) => path switch
    {
        "duration" => overrides.Duration is not null,
        "allocation.strategy" => overrides.Strategy is not null,
        _ => true,
    };
}

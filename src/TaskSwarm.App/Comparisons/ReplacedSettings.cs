using TaskSwarm.App.Output;
using TaskSwarm.Experiments.Comparison;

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
        Check(terminal, columns, "seed", "--seeds");
        Check(terminal, columns.Where(c => c.Overrides.Duration is not null), "duration", "--duration");
        Check(
            terminal, columns.Where(c => c.Overrides.Strategy is not null), "allocation.strategy",
            "--strategy or --strategies");
    }

    private static void Check(Terminal terminal, IEnumerable<ComparisonColumn> columns, string path, string option)
    {
        string[] values =
        [
            .. columns.SelectMany(c => c.Overrides.Set).Where(s => s.StartsWith(path + "=", StringComparison.Ordinal))
                .Select(set => set[(path.Length + 1)..]).Distinct(),
        ];
        if (values.Length > 1)
        {
            throw new UsageException(
                path == "seed"
                    ? $"seed: found {values.Length} values; use --seeds {string.Join(',', values)} instead"
                    : $"{path}: found {values.Length} values, which {option} overrides; use only one of the two");
        }

        terminal.Error.WriteLines(values.Select(only => $"{path}={only} is ignored: {option} overrides it"));
    }
}

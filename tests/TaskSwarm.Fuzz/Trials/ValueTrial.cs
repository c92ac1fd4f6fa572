using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests.Scenarios.BadInput;

namespace TaskSwarm.Fuzz.Trials;

/// <summary>A shipped scenario with one to three extreme values given by <c>--set</c>.</summary>
internal sealed partial class ValueTrial : ITrial
{
    private static readonly string[] Numbers =
    [
        "0", "-1", "1", "2", "1e-300", "1e-12", "1e-6", "0.001", "0.999999", "1000", "65536", "1e6", "1e9", "9000000",
        "2147483647", "2147483648", "1e15", "999999999999999", "9007199254740991", "9223372036854775807", "1e300",
    ];

    private readonly string[] _files = [.. Samples.ScenarioFiles];
    private readonly Dictionary<string, (string Path, string Value)[]> _leaves = new(StringComparer.Ordinal);

    public string Name => "values";

    public int Share => 19;

    public bool IsInterrupted => true;

    public string? Make(Random random, string folder)
    {
        string file = random.Pick(_files);
        if (!_leaves.TryGetValue(file, out (string Path, string Value)[]? leaves))
        {
            ScenarioResult loaded = Shipped.Loader.LoadFile(file, ScenarioOverrides.None);
            _leaves.Add(file, leaves = [.. Leaves(JsonNode.Parse(loaded.Document), "")]);
        }

        var sets = new List<string>();
        for (int left = random.Next(1, 4); left > 0; left--)
        {
            (string path, string value) = random.Pick(leaves);
            sets.AddRange(["--set", $"{path}={Extreme(random, value)}"]);
        }

        return RunCheck.Objection(random, file, sets);
    }

    // The unit is kept: without it most values would be rejected before the run.
    private static string Extreme(Random random, string value) =>
        NumberWithUnit().Match(value) is { Success: true } match
            ? random.Pick(Numbers) + match.Groups["unit"].Value
            : Mutation.Of(value, random.Next());

    private static IEnumerable<(string Path, string Value)> Leaves(JsonNode? node, string path) => node switch
    {
        JsonObject map => map.SelectMany(e => Leaves(e.Value, path.Length == 0 ? e.Key : $"{path}.{e.Key}")),
        JsonArray list => list.SelectMany((item, i) => Leaves(item, FormattableString.Invariant($"{path}[{i}]"))),
        _ => [(path, node?.ToString() ?? "")],
    };

    [GeneratedRegex(@"^-?[0-9.]+(e[-+]?[0-9]+)? ?(?<unit>[A-Za-z%][A-Za-z0-9/^]*)?$")]
    private static partial Regex NumberWithUnit();
}

using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace TaskSwarm.Web.Start;

/// <summary>A position of a slider.</summary>
/// <param name="Text">Its value for people, such as <c>150 %</c>.</param>
/// <param name="Set">The changes that it stands for, as for <c>--set</c>; none for the scenario's own value.</param>
internal sealed record SliderStep(string Text, IReadOnlyList<string> Set);

/// <summary>Something of a scenario that can be more or less.</summary>
/// <param name="Name">Unique in its scenario: the path of the value, or a word if it changes several.</param>
/// <param name="Label">Its name for people.</param>
/// <param name="Steps">Its positions, ascending; one of them is the scenario's own.</param>
internal sealed record Slider(string Name, string Label, SliderStep[] Steps)
{
    /// <summary>The index of the scenario's own value.</summary>
    public int Own => Array.FindIndex(Steps, static step => step.Set.Count == 0);
}

/// <summary>Finds what is worth trying in a scenario by the names of its fields, whatever its kind.</summary>
internal static partial class ScenarioSliders
{
    private const int MaxCounts = 4;

    /// <summary>A count goes up to twice its value, in about this many steps.</summary>
    private const int CountSteps = 24;

    private static readonly int[] LoadPercents = [25, 50, 75, 100, 125, 150, 200];
    private static readonly double[] LossPercents = [0, 0.1, 0.5, 1, 2, 5, 10, 20];

    /// <summary>Whole numbers at the top of a scenario that count nothing.</summary>
    private static readonly string[] NoCounts = ["taskswarm", "seed", "bestKnown"];

    /// <summary>The sliders of a scenario: sizes of its groups, its load, and the loss of messages.</summary>
    /// <param name="document">The scenario as JSON.</param>
    /// <param name="isValid">Whether the scenario can run with changes. Faults name agents, and formations need their
    /// drones, so a slider ends at the last step that can.</param>
    public static Slider[] Of(string document, Func<IReadOnlyList<string>, bool> isValid)
    {
        JsonObject scenario = JsonNode.Parse(document)!.AsObject();
        return
        [
            .. Counts(scenario).Take(MaxCounts).Concat([Load(scenario), Loss(scenario)])
                .Select(slider => Limited(slider, isValid)).Where(static slider => slider.Steps.Length > 1),
        ];
    }

    private static IEnumerable<Slider> Counts(JsonObject scenario)
    {
        foreach ((string key, JsonNode? section) in scenario.Where(field => !NoCounts.Contains(field.Key)))
        {
            IEnumerable<(JsonNode? Count, string Label)> groups = section switch
            {
                JsonArray list => list.OfType<JsonObject>().Select(one => (one["count"], $"{key}: {one["name"]}")),
                JsonObject group => [(group["count"], key)],
                _ => [(section, key)],
            };
            foreach ((JsonNode? count, string label) in groups)
            {
                if (count is JsonValue value && value.TryGetValue(out int own) && own > 0)
                {
                    yield return Count(PathOf(count), label, own);
                }
            }
        }
    }

    private static Slider Count(string path, string label, int own)
    {
        int max = Math.Max(2 * own, own + 4);
        int stride = Math.Max(1, max / CountSteps);
        IEnumerable<int> counts = Enumerable.Range(1, max).Where(count => (count - own) % stride == 0);
        return new Slider(
            path, label, [.. counts.Select(n => new SliderStep(Text(n), n == own ? [] : [$"{path}={Text(n)}"]))]);
    }

    /// <summary>Scales all streams of work at once. They are entries of lists; an interval elsewhere is that of a
    /// protocol or of shifts.</summary>
    private static Slider Load(JsonObject scenario)
    {
        JsonNode[] paces =
        [
            .. ValuesIn(scenario).Where(value => PathOf(value).Contains('[', StringComparison.Ordinal)
                && value.Parent is JsonObject && value.GetPropertyName() is "perHour" or "rate" or "every"
                && Amount().IsMatch(value.ToString())),
        ];
        static string Scaled(JsonNode pace, double factor)
        {
            (double number, string unit) = Split(pace.ToString());
            double scaled = pace.GetPropertyName() == "every" ? number / factor : number * factor;
            return $"{PathOf(pace)}={Text(scaled)}{unit}";
        }

        return new Slider("load", "load",
        [
            .. LoadPercents.Where(percent => percent == 100 || paces.Length > 0).Select(percent => new SliderStep(
                $"{Text(percent)} %", percent == 100 ? [] : [.. paces.Select(pace => Scaled(pace, percent / 100.0))])),
        ]);
    }

    private static Slider Loss(JsonObject scenario)
    {
        const string Path = "network.loss";
        (double number, string unit) = Split(scenario["network"]?["loss"]?.ToString() ?? "0");
        double own = Math.Round(unit == "%" ? number : 100 * number, 6);
        return new Slider(Path, "messages lost",
        [
            .. LossPercents.Union([own]).Order().Select(percent => new SliderStep(
                $"{Text(percent)} %", percent.Equals(own) ? [] : [$"{Path}={Text(percent)}%"])),
        ]);
    }

    private static Slider Limited(Slider slider, Func<IReadOnlyList<string>, bool> isValid)
    {
        // By bisection, since each test loads the scenario. Mostly the whole range is valid, so its end comes first.
        int LastValid(int end)
        {
            (int good, int bad) = end == slider.Own || isValid(slider.Steps[end].Set) ? (end, end) : (slider.Own, end);
            while (Math.Abs(bad - good) > 1)
            {
                int middle = (good + bad) / 2;
                (good, bad) = isValid(slider.Steps[middle].Set) ? (middle, bad) : (good, middle);
            }

            return good;
        }

        return slider with { Steps = slider.Steps[LastValid(0)..(LastValid(slider.Steps.Length - 1) + 1)] };
    }

    private static IEnumerable<JsonNode> ValuesIn(JsonNode? node) => node switch
    {
        JsonObject fields => fields.SelectMany(field => ValuesIn(field.Value)),
        JsonArray items => items.SelectMany(ValuesIn),
        null => [],
        _ => [node],
    };

    private static string PathOf(JsonNode value) => value.GetPath()["$.".Length..];

    private static (double Number, string Unit) Split(string text) => Amount().Match(text) is { Success: true } found
        ? (double.Parse(found.Groups["number"].Value, CultureInfo.InvariantCulture), found.Groups["unit"].Value)
        : (0, "");

    private static string Text(double number) => number.ToString("0.###", CultureInfo.InvariantCulture);

    [GeneratedRegex(@"\A(?<number>[0-9]+(\.[0-9]+)?) ?(?<unit>[a-z%]*)\z")]
    private static partial Regex Amount();
}

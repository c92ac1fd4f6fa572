using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>A file that an evaluation tool has written, and what the readers of such files share.</summary>
/// <param name="path">The file.</param>
/// <param name="rows">Receives its outcomes.</param>
/// <param name="notes">Receives what was assumed.</param>
internal abstract class EvaluationLog(string path, OutcomeRows rows, ICollection<string> notes)
{
    private const int LongestDescription = 100;

    private readonly HashSet<(string Model, int Task)> _own = [];

    /// <summary>For each model the number of its outcomes that an earlier file has given.</summary>
    private readonly SortedDictionary<string, int> _superseded = new(StringComparer.Ordinal);

    protected string File => path;

    protected OutcomeRows Rows => rows;

    /// <summary>The number of answers at which the tool itself met an error; they count as wrong.</summary>
    protected int Errors { get; set; }

    /// <exception cref="InputException">The content is not what the tool writes.</exception>
    public void Read(byte[] content)
    {
        try
        {
            Read(PythonJson.Parse(content));
        }
        catch (JsonException e)
        {
            var place = new SourcePlace(path, (int)(e.LineNumber ?? 0) + 1, 1);
            throw new InputException([new Problem(place, "file", JsonInstance.CauseOf(e), "a whole file")]);
        }

        foreach ((string model, int count) in _superseded)
        {
            Note(Invariant($"warning: left out {count} outcomes of {model}, which a newer or finished run has too"));
        }

        if (Errors > 0)
        {
            Note(Invariant($"warning: {Errors} answers ended in an error, and count as wrong"));
        }
    }

    /// <summary>Reads the values of a JSON file, or the lines of JSON Lines.</summary>
    protected abstract void Read(List<JsonElement> values);

    /// <summary>Whether this file gives the outcome of a model on a task, since no earlier one has.</summary>
    protected bool Gives(string model, int task)
    {
        if (rows.Has(model, task) && !_own.Contains((model, task)))
        {
            _superseded[model] = _superseded.GetValueOrDefault(model) + 1;
            return false;
        }

        _own.Add((model, task));
        return true;
    }

    /// <summary>Takes the field of a map that has a task's text by its name, or else the only field.</summary>
    protected void TakePrompt(int task, JsonElement map)
    {
        string[] names = [.. FieldsOf(map).Select(field => field.Name).Where(name => !OutcomeTitles.MayReveal(name))];
        string? only = names is [var one] ? one : null;
        if (OutcomeTitles.Prompts.SelectMany(title => names.Where(name => OutcomeTitles.Fold(name) == title))
            .FirstOrDefault(only) is string chosen)
        {
            rows.SetPrompt(task, chosen, At(map, chosen).ToString());
        }
    }

    protected void Note(string sentence) => notes.Add($"{path}: {sentence}");

    /// <summary>The value at a path of keys; undefined if there is none.</summary>
    public static JsonElement At(JsonElement value, params ReadOnlySpan<string> keys)
    {
        foreach (string key in keys)
        {
            if (value.ValueKind != JsonValueKind.Object || !value.TryGetProperty(key, out value))
            {
                return default;
            }
        }

        return value;
    }

    protected static IEnumerable<JsonElement> ItemsOf(JsonElement list) =>
        list.ValueKind == JsonValueKind.Array ? list.EnumerateArray() : [];

    public static IEnumerable<JsonProperty> FieldsOf(JsonElement map) =>
        map.ValueKind == JsonValueKind.Object ? map.EnumerateObject() : [];

    /// <summary>A value as text; null if it is missing or empty.</summary>
    protected static string? TextOf(JsonElement value) => value.ToString() is { Length: > 0 } text ? text : null;

    /// <summary>An amount; NaN if there is none.</summary>
    public static double AmountOf(JsonElement value) =>
        value.ValueKind == JsonValueKind.Number && value.GetDouble() is >= 0 and < 1e9 ? value.GetDouble() : double.NaN;

    /// <summary>A number, a boolean, or a word such as <c>C</c>; null for anything else.</summary>
    protected static double? ScoreOf(JsonElement value) =>
        double.TryParse(value.ToString(), NumberStyles.Float, CultureInfo.InvariantCulture, out double x)
        && double.IsFinite(x)
            ? x
            : OutcomeCells.ScoreOfWord(value.ToString());

    /// <summary>Takes the short values of a map as descriptions of a task.</summary>
    protected void Describe(int task, JsonElement map)
    {
        foreach (JsonProperty field in FieldsOf(map))
        {
            bool isPlain = field.Value.ValueKind is not (JsonValueKind.Object or JsonValueKind.Array);
            if (isPlain && !OutcomeTitles.MayReveal(field.Name))
            {
                string text = field.Value.ToString();
                rows.Describe(task, field.Name, text[..Math.Min(text.Length, LongestDescription)]);
            }
        }
    }

    /// <summary>The one of several scorers, metrics or filters that is read.</summary>
    /// <exception cref="InputException">The chosen one is not there.</exception>
    protected string Choose(string what, IEnumerable<string> offered, string? chosen)
    {
        string[] all = [.. offered.Distinct()];
        if (all.Length == 0 || (chosen is not null && !all.Contains(chosen)))
        {
            throw all.Length == 0
                ? new InputException(path, "no scores", "the samples of an evaluation that was scored")
                : new InputException(path, $"no {what} \"{chosen}\"", $"one of {string.Join(", ", all)}");
        }

        if (chosen is null && all.Length > 1)
        {
            rows.Mapper.Assume(
                "", $"read the {what} {all[0]}", $"outcomes.columns.right can choose {string.Join(", ", all[1..])}");
        }

        return chosen ?? all[0];
    }
}

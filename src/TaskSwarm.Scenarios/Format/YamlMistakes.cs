using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Import;
using YamlDotNet.Core;

namespace TaskSwarm.Scenarios.Format;

/// <summary>Recognises common typos in YAML, and says what to type instead.</summary>
internal static partial class YamlMistakes
{
    public const string QuotePath = @"put a path in single quotes: 'data\orders.csv'";

    private const string SpaceAfterColon = "a space after the colon";

    /// <summary>Advice by a phrase of the parser's message.</summary>
    private static readonly (string Phrase, string Hint)[] Hints =
    [
        ("flow sequence", "close the [ with ], and put commas between its items"),
        ("flow mapping", "close the { with }, put commas between its fields, and texts with a colon in quotes"),
        ("escape", QuotePath),
        ("hexadecimal", QuotePath),
        ("quoted scalar", "close the quotes"),
        ("block mapping", "indent the fields of one section alike"),
        ("block collection", "indent the items of one list alike, each with its dash"),
        ("cannot start any token", "put a text that starts with @, ` or % in quotes"),
        ("makes no sense", "check that all brackets and quotes before it are closed"),
    ];

    public static Problem Explain(SourceText source, YamlException error)
    {
        string reason = new string([.. error.Message.TrimEnd('.').Select(c => char.IsControl(c) ? ' ' : c)])
            .ToLowerInvariant();
        int line = (int)error.Start.Line;
        IEnumerable<(int Number, string Text)> lines =
            TextBytes.Lines(() => new StringReader(source.Text)).Where(one => one.Text.TrimStart() is [not '#', ..]);

        // The parser reports the start of the structure that a tab breaks, and a colon only at the next field.
        IEnumerable<(int Number, string Text)> suspects = reason.Contains(" tab ", StringComparison.Ordinal)
            ? lines.Where(one => one.Number >= line && IndentTab().IsMatch(one.Text)).Take(1)
            : lines.TakeWhile(one => one.Number <= line).TakeLast(2).Reverse();
        return suspects.Select(one => InLine(source, one.Number, one.Text)).FirstOrDefault(found => found is not null)
            ?? new Problem(
                source.PlaceAt(line, error.Start.Column), "", $"text that is not YAML ({reason})", "valid YAML",
                Array.Find(Hints, known => reason.Contains(known.Phrase, StringComparison.Ordinal)).Hint);
    }

    /// <summary>The problem of a key without a value in braces that is no key: <c>{ latency:20ms }</c>, or the 5 of
    /// <c>{ detour: 1,5 }</c>; null for any other key.</summary>
    /// <param name="key">The key.</param>
    /// <param name="value">Its value.</param>
    /// <param name="before">The value before it.</param>
    /// <param name="path">The map.</param>
    public static Problem? InKey(ScalarNode key, SourceNode value, SourceNode? before, NodePath path)
    {
        if (key.IsQuoted || value is not ScalarNode { Kind: ScalarKind.Null, Text: "" }
            || ScenarioSchema.IsExtension(path.ToString()))
        {
            return null;
        }

        if (before is ScalarNode whole && AreOneNumber(whole, key))
        {
            return new Problem(
                whole.Place, path.ToString(), $"\"{whole.Text},{ScalarNode.Shorten(key.Text)}\"",
                "a point before decimals", $"write {whole.Text}.{ScalarNode.Shorten(key.Text)}");
        }

        if (TightColon().IsMatch(key.Text))
        {
            return new Problem(key.Place, path.ToString(), key.Describe(), SpaceAfterColon, Spaced(key.Text));
        }

        return null;
    }

    /// <summary>Two items of a list that look like one number with a decimal comma, as in <c>[0,5h, 2h]</c>: the first
    /// of them and a sentence for the user; null if there are none.</summary>
    public static (ScalarNode Whole, string Sentence)? DecimalCommaIn(IReadOnlyList<SourceNode> items)
    {
        bool? hasSpaces = null;
        for (int i = 1; i < items.Count; i++)
        {
            // [0,0,10] is only tight. A unit on one side, or spaces after other commas, make it look like a number.
            if (items[i - 1] is ScalarNode whole && items[i] is ScalarNode rest && AreOneNumber(whole, rest)
                && (rest.Kind == ScalarKind.Text || (hasSpaces ??= HasSpaces(items))))
            {
                string a = whole.Text;
                string b = ScalarNode.Shorten(rest.Text);
                return (whole, $"{a},{b} is read as two items; write {a}.{b} for one, or {a}, {b} for two");
            }
        }

        return null;
    }

    /// <summary>Advice for a text that was refused and looks like a typo; null if it does not.</summary>
    public static string? HintFor(SourceNode refused)
    {
        if (refused is not ScalarNode { IsQuoted: false } scalar)
        {
            return null;
        }

        if (DecimalComma().IsMatch(scalar.Text))
        {
            return $"write decimals with a point: {scalar.Text.Replace(',', '.')}";
        }

        return TightColon().IsMatch(scalar.Text) ? Spaced(scalar.Text) : null;
    }

    private static Problem? InLine(SourceText source, int number, string line)
    {
        if (IndentTab().Match(line) is { Success: true } tab)
        {
            return new Problem(
                source.PlaceAt(number, tab.Length), "", "a tab at the start of the line", "spaces",
                "indent with spaces, not tabs");
        }

        if (line.StartsWith("```", StringComparison.Ordinal))
        {
            return new Problem(
                source.PlaceAt(number, 1), "", "the fence of a code block", "only YAML", "delete the lines with ```");
        }

        int start = LineStart().Match(line).Length;
        string text = Comment().Replace(line[start..], "");
        if (TightColon().Match(text) is { Success: true } tight)
        {
            return new Problem(
                source.PlaceAt(number, start + tight.Length), "", $"\"{ScalarNode.Shorten(text)}\"", SpaceAfterColon,
                Spaced(text));
        }

        return SecondColon().Match(text) is { Success: true, Groups: var found }
            ? new Problem(
                source.PlaceAt(number, start + found["colon"].Index + 1), "", "a colon in a text without quotes",
                "the text in quotes, or one field a line",
                $"write {found["key"]}: {TableImport.ToYaml(ScalarNode.Shorten(found["text"].Value))}")
            : null;
    }

    private static string Spaced(string text) =>
        "write " + ScalarNode.Shorten(text.Insert(text.IndexOf(':', StringComparison.Ordinal) + 1, " "));

    private static bool AreOneNumber(ScalarNode whole, ScalarNode rest) =>
        whole.Kind == ScalarKind.Number && Touch(whole, rest) && DecimalComma().IsMatch($"{whole.Text},{rest.Text}");

    private static bool HasSpaces(IReadOnlyList<SourceNode> items) => items.Zip(items.Skip(1)).Any(
        pair => pair is (ScalarNode a, ScalarNode b) && a.Place.Line == b.Place.Line && !Touch(a, b));

    /// <summary>Whether only a comma stands between two values.</summary>
    private static bool Touch(ScalarNode a, ScalarNode b) =>
        a.Place.Line == b.Place.Line && b.Place.Column == a.Place.Column + a.Text.Length + 1;

    [GeneratedRegex(@"\A *\t")]
    private static partial Regex IndentTab();

    [GeneratedRegex(@"\A *(?:- +)*")]
    private static partial Regex LineStart();

    [GeneratedRegex(@"\s+(?:#.*)?\z", RegexOptions.NonBacktracking)]
    private static partial Regex Comment();

    /// <summary>Not the colon of a drive, or of an address such as <c>https://</c>.</summary>
    [GeneratedRegex(@"\A\p{L}[\w-]{0,63}:(?=[^\s/\\])")]
    private static partial Regex TightColon();

    [GeneratedRegex(@"\A(?<key>[\w-]{1,64}): +(?<text>[^\s""'\[{&*|>].*?(?<colon>:)(?: .*)?)\z")]
    private static partial Regex SecondColon();

    [GeneratedRegex(@"\A-?[0-9]{1,15},[0-9]{1,15} ?[^\s0-9,.:-]{0,12}\z")]
    private static partial Regex DecimalComma();
}

using System.Globalization;
using System.Text.RegularExpressions;

namespace TaskSwarm.Serving.Teams.Forecasts;

internal enum ConditionKind
{
    Is,
    AtLeast,
    WordsAtLeast,
    HasWord,
}

/// <summary>A statement about one field of a task's description, with a text or a number to compare.</summary>
internal sealed record TaskCondition(string Field, ConditionKind Kind, string Text = "", double Number = 0)
{
    public bool HasNumber => Kind is ConditionKind.AtLeast or ConditionKind.WordsAtLeast;

    public bool HoldsFor(FieldValue value) => Kind switch
    {
        ConditionKind.Is => value.Text == Text,
        ConditionKind.AtLeast => value.Number >= Number,
        ConditionKind.WordsAtLeast => value.Words.Length >= Number,
        _ => value.Vocabulary.Contains(Text),
    };
}

/// <summary>A field of a task's description. Programs in any language have to read it alike to follow a rule, so no
/// table of Unicode decides what a word is.</summary>
internal sealed partial class FieldValue(string written)
{
    public string Text { get; } = written.Trim();

    /// <summary>Null if it is no finite number.</summary>
    public double? Number =>
        double.TryParse(Text.Replace(',', '.'), NumberStyles.Float, CultureInfo.InvariantCulture, out double number)
        && double.IsFinite(number)
            ? number
            : null;

    public string[] Words => field ??= [.. Word().Matches(Text).Select(word => Lower(word.Value))];

    public HashSet<string> Vocabulary => field ??= new HashSet<string>(Words, StringComparer.Ordinal);

    private static string Lower(string word) => word.AsSpan().ContainsAnyInRange('A', 'Z')
        ? string.Concat(word.Select(letter => char.IsAscii(letter) ? char.ToLowerInvariant(letter) : letter))
        : word;

    /// <summary>A run of digits and letters of alphabets, or one sign of an East Asian script.</summary>
    [GeneratedRegex(@"[0-9A-Za-z\u00c0-\u1fff]+|[\u3040-\ud7a3]")]
    private static partial Regex Word();
}

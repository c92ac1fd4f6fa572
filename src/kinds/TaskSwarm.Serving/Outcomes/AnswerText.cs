using System.Globalization;
using System.Text.RegularExpressions;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>When two answers are the same: apart from case, spaces, a full stop, enclosing marks and the way in which
/// a number is written.</summary>
internal static partial class AnswerText
{
    /// <summary>A number that equal answers share; 0 for an empty one.</summary>
    public static int BallotOf(string answer) =>
        PlainOf(answer) is { Length: > 0 } plain ? (int)StableHash.Of(plain) | 1 : 0;

    public static bool AreSame(string one, string other) => PlainOf(one) == PlainOf(other);

    private static string PlainOf(string answer)
    {
        string words = string.Join(' ', answer.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        string bare = words.TrimEnd('.').Trim('"', '\'', '*', '(', ')', '`').TrimEnd('.');
        string amount = bare.TrimStart('$', ' ');
        string digits = Grouped().IsMatch(amount) ? amount.Replace(",", "", StringComparison.Ordinal) : amount;
        return decimal.TryParse(digits, NumberStyles.Float, CultureInfo.InvariantCulture, out decimal number)
            ? number.ToString("G29", CultureInfo.InvariantCulture)
            : bare.ToUpperInvariant();
    }

    /// <summary>A number with commas between its thousands.</summary>
    [GeneratedRegex(@"\A-?[1-9][0-9]{0,2}(,[0-9]{3})+(\.[0-9]+)?\z")]
    private static partial Regex Grouped();
}

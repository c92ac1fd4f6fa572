using System.Globalization;
using System.Text.RegularExpressions;

namespace TaskSwarm.Streets.Addresses;

/// <summary>A number such as <c>12</c>, <c>12 B</c>, <c>12-16</c> or <c>12/3</c>.</summary>
/// <param name="Value">Its first digits.</param>
/// <param name="Rest">What follows them, in lower case and without spaces.</param>
internal readonly partial record struct HouseNumber(int Value, string Rest)
{
    /// <summary>The numbers of a tag, such as <c>76, 76a</c>, without remarks such as <c>5. floor</c>.</summary>
    public static HouseNumber[] In(string text) =>
    [
        .. from part in text.Split([',', ';'], StringSplitOptions.TrimEntries).Index()
           let number = Form().Match(part.Item)
           where number.Success && (part.Index == 0 || number.Length == part.Item.Length)
           select new HouseNumber(
               int.Parse(number.Groups[1].Value, CultureInfo.InvariantCulture),
               Plain(number.Groups[2].Value)),
    ];

    /// <summary>Whether it is a range with another number on its side of the street, as 12-16 is with 14.</summary>
    public bool Covers(HouseNumber other)
    {
        if (Rest is not ['-', .. var digits] || !int.TryParse(digits, CultureInfo.InvariantCulture, out int end))
        {
            return false;
        }

        bool isOnItsSide = (other.Value - Value) % 2 == 0 || (end - Value) % 2 != 0;
        return other.Rest == "" && isOnItsSide
            && other.Value >= Math.Min(Value, end) && other.Value <= Math.Max(Value, end);
    }

    public override string ToString() => Value.ToString(CultureInfo.InvariantCulture) + Rest;

    /// <summary>Equal for <c>10/A</c> and <c>10a</c>, and for both ways to write a half.</summary>
    private static string Plain(string rest)
    {
        string plain = rest.Replace(" 1/2", "½", StringComparison.Ordinal).Replace(" ", "", StringComparison.Ordinal)
            .Replace('–', '-').ToLowerInvariant();
        return plain is ['/' or '-', >= 'a' and <= 'z', ..] ? plain[1..] : plain;
    }

    [GeneratedRegex(
        @"\A([0-9]{1,5})(?![0-9])((?: 1/2\b| ?½| ?[-/]? ?(?:bis|ter|[a-z])(?!\p{L}))?(?: ?[-–/] ?[0-9]+[a-z]?)?)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Form();
}

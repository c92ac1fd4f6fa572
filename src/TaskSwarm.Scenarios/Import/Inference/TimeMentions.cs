using System.Text.RegularExpressions;

namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>Finds times of day in remarks of any language, such as <c>Closed 12:30-13:30</c> or <c>14点以后</c>.
/// </summary>
internal static partial class TimeMentions
{
    private const string Hour = "(?:[01]?[0-9]|2[0-4])";
    private const string Minute = "[0-5][0-9]";

    public static bool AreIn(string cell) =>
        cell.Any(char.IsLetter) && Mention().IsMatch(ForeignCell.Rewrite(cell));

    /// <summary>A clock; an hour with a word for hours after it or a preposition before it; two hours with a dash or a
    /// short word between them; a part of the day.</summary>
    [GeneratedRegex($$"""
        (?<![0-9A-Za-z]|[0-9][.,:]){{Hour}}
          (?:(?::|\ ?h\ ?|u){{Minute}}(?![0-9]) | \.{{Minute}}\ ?[-–]\ ?{{Hour}}\.{{Minute}}
            | (?:\.{{Minute}})?\ ?(?:(?:[ap]\.?m|h|hs|hrs?|u|uhr|uur|heures|horas|hod|óra\w*|ч|час\w*|giờ|o.clock)\b
              |น\.|โมง|बजे))
        | \b(?:after|before|until|till|by|from|between|ab|bis|nach|vor|zwischen|avant|après|las|às|dalle|alle|le|ore|na
            |voor|tot|kl|klo|godz|od|do|po|przed|saat|jam|pukul|после|до|с|الساعة)\.?\ {{Hour}}(?:\.{{Minute}})?
          (?![.,/]?\w|\ ?(?:kg|min|m|%)\b)
        | (?<=\p{L}:?\ )(?:[7-9]|1[0-9])\ ?[-–]\ ?(?:1[0-9]|2[0-2])(?![-\w])
        | (?<=\p{L}\ ){{Hour}}\.[03]0(?![0-9.]|\ ?(?:\p{Sc}|kg|eur|usd|m\b))
        | [一二两三四五六七八九十][点點時] | [上下]午 | 午[前後] | 오[전후]
        | \b(?:mornings?|afternoons?|evenings?|noon|(?:vor|nach)mittags?)\b
        """, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Mention();
}

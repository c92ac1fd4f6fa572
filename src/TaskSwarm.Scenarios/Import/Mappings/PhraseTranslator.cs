using System.Text.RegularExpressions;

namespace TaskSwarm.Scenarios.Import.Mappings;

/// <summary>Translates the words and phrases inside a time or an amount, such as <c>s/d</c> in <c>8 s/d 12</c>. The
/// longest phrase wins, and none matches a part of a word.</summary>
internal sealed class PhraseTranslator
{
    private readonly string[] _translations;
    private readonly Regex? _phrases;

    public PhraseTranslator(string[] translations)
    {
        _translations = translations;
        string pattern = string.Join(
            '|',
            from translation in translations
            let pair = translation.Split('=', 2)
            where AppliesInsideCells(pair[0], pair[1])
            orderby pair[0].Length descending
            select PatternOf(pair[0]));
        _phrases = pattern == "" ? null : new Regex(pattern, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);
    }

    public string Translate(string cell) =>
        _phrases?.Replace(cell, found => NotationWords.MeaningOf(found.Value, _translations) ?? found.Value).Trim()
        ?? cell;

    /// <summary>Translations such as <c>0=</c>, <c>-=</c> or <c>small=5</c> would corrupt the numbers of other cells,
    /// and so are about whole cells only.</summary>
    private static bool AppliesInsideCells(string phrase, string meaning)
    {
        if (phrase == "" || char.IsDigit(phrase[0]) || meaning == NotationWords.Skip)
        {
            return false;
        }

        bool isClock = meaning.Contains(':', StringComparison.Ordinal) && ClockCell.Read(meaning) is not null;
        return phrase.Any(char.IsLetter) ? isClock || meaning is not [>= '0' and <= '9', ..] : meaning == "-";
    }

    /// <summary>The point of an abbreviation belongs to its word: <c>ca.5</c> must not become <c>.5</c>.</summary>
    private static string PatternOf(string phrase)
    {
        string before = char.IsLetter(phrase[0]) ? @"(?<![\p{L}\p{M}]\.?)" : "";
        string after = phrase[^1] switch
        {
            >= '0' and <= '9' => "(?![0-9.,:])",
            _ when phrase.Any(char.IsLetter) => @"(?![\p{L}\p{M}.])",
            _ => "",
        };
        return before + Regex.Escape(phrase) + after;
    }
}

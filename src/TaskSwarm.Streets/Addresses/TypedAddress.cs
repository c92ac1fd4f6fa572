using System.Text.RegularExpressions;

namespace TaskSwarm.Streets.Addresses;

/// <summary>An address as somebody has written it, cut into words and numbers. Which of them are the street, only a map
/// can tell.</summary>
internal sealed partial class TypedAddress
{
    /// <summary>Shorter numbers beside a street are not taken for postcodes.</summary>
    public const int PostcodeDigits = 4;

    /// <summary>A name has at most so many words.</summary>
    private const int MaxWordsOfName = 7;

    /// <summary>The rest of a longer text is a remark.</summary>
    private const int MaxWords = 30;

    private readonly string _text;
    private readonly Word[] _words;

    public TypedAddress(string text)
    {
        _text = text;
        List<Word> words = [];
        int part = 0;
        foreach (Match word in Token().Matches(text).Take(MaxWords))
        {
            if (word.Groups["comma"].Success)
            {
                part++;
            }
            else if (!word.Groups["sign"].Success)
            {
                words.Add(new Word(word.Value, Spellings.KeyOf(word.Value), word.Index, part));
            }
        }

        _words = [.. words];
        Phrases =
        [
            .. from first in Enumerable.Range(0, _words.Length)
               from count in Enumerable.Range(1, Math.Min(MaxWordsOfName, _words.Length - first))
               select new Phrase(first, first + count - 1, string.Concat(words.Slice(first, count).Select(w => w.Key))),
        ];
    }

    /// <summary>All runs of words that could be a name.</summary>
    public Phrase[] Phrases { get; }

    /// <summary>Whether it has one of the spellings of a name, or nearly.</summary>
    public bool Mentions(string[] spellings) => spellings.Any(
        key => Array.Exists(Phrases, phrase => phrase.Key == key || Spellings.IsTypoOf(phrase.Key, key)));

    public string TextOf(Phrase phrase) =>
        _text[_words[phrase.First].Index..(_words[phrase.Last].Index + _words[phrase.Last].Text.Length)];

    /// <summary>Whether a phrase has only words, and no comma between them.</summary>
    public bool IsPlain(Phrase phrase) => AreTogether(phrase.First, phrase.Last)
        && !phrase.Key.Any(char.IsAsciiDigit);

    /// <summary>Whether another word stands next to a phrase, without a comma or number between them.</summary>
    public bool GoesOn(Phrase phrase) =>
        IsWordBeside(phrase.First - 1, phrase.First) || IsWordBeside(phrase.Last + 1, phrase.Last);

    public bool AreTogether(int one, int other) => _words[one].Part == _words[other].Part;

    /// <summary>The words of the house number that goes with a street; null if there is none. It follows the street or
    /// leads it, if need be beyond a comma.</summary>
    public Phrase? NumberOf(Phrase street)
    {
        int after = street.Last + 1;
        int before = street.First - 1;
        before -= IsLetterAfterNumber(before) ? 1 : 0;
        (int At, bool IsTogether)[] choices =
        [
            .. new[] { after, before }.Where(at => at >= 0 && at < _words.Length && _words[at].IsNumber)
                .Select(at => (at, AreTogether(at, at == after ? street.Last : street.First))),
        ];
        bool IsLong(int at) => _words[at].Text.TakeWhile(char.IsAsciiDigit).Count() >= PostcodeDigits;
        int first = choices.Where(c => c.IsTogether || !IsLong(c.At)).OrderBy(c => (!c.IsTogether, IsLong(c.At)))
            .Select(c => c.At).FirstOrDefault(-1);
        if (first < 0)
        {
            return null;
        }

        int last = IsLetterAfterNumber(first + 1) && first + 1 != street.First ? first + 1 : first;
        return new Phrase(first, last, string.Concat(_words[first..(last + 1)].Select(word => word.Text)));
    }

    private bool IsWordBeside(int at, int other) =>
        at >= 0 && at < _words.Length && !_words[at].IsNumber && AreTogether(at, other) && !IsLetterAfterNumber(at);

    private bool IsLetterAfterNumber(int at) => at > 0 && at < _words.Length
        && _words[at].Key is [>= 'a' and <= 'z'] or "bis" or "ter"
        && _words[at - 1].Text.All(char.IsAsciiDigit) && AreTogether(at - 1, at);

    [GeneratedRegex(
        @"(?<comma>[,;\n|(])|(?<sign>\b(?:nr|no|n°)\.? ?(?=[0-9]))|[\p{L}\p{M}]+"
        + @"|[0-9]+(?:(?:bis|ter|[a-z])(?!\p{L}))?(?: ?[-–/] ?[0-9]{1,3}[a-z]?(?![0-9\p{L}]))?",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Token();

    /// <summary>A word or number. Its part is the number of commas before it.</summary>
    private sealed record Word(string Text, string Key, int Index, int Part)
    {
        public bool IsNumber => char.IsAsciiDigit(Text[0]);
    }
}

/// <summary>Some words of an address that follow each other, by their numbers, and their key.</summary>
internal sealed record Phrase(int First, int Last, string Key)
{
    public bool Overlaps(Phrase? other) => other is not null && First <= other.Last && other.First <= Last;
}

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
            else if (!word.Groups["noise"].Success)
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

    /// <summary>Whether it has the street and number with which an address of the map begins.</summary>
    public bool HasHouseOf(string address)
    {
        ILookup<bool, Word> words = new TypedAddress(address)._words.Where(w => w.Part == 0).ToLookup(w => w.IsNumber);
        return Mentions([string.Concat(words[false].Select(word => word.Key))])
            && words[true].All(number => Array.Exists(Phrases, phrase => phrase.Key == number.Key));
    }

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
    /// leads it, if need be beyond other words or a comma.</summary>
    public Phrase? NumberOf(Phrase street)
    {
        int after = street.Last + 1;
        int before = street.First - 1;
        while (IsWordBeside(after, street.Last))
        {
            after++;
        }

        while (IsWordBeside(before, street.First))
        {
            before--;
        }

        before -= IsLetterAfterNumber(before) ? 1 : 0;
        int first = (
            from choice in new[] { (At: after, End: street.Last), (At: before, End: street.First) }
            where choice.At >= 0 && choice.At < _words.Length && _words[choice.At].IsNumber
            let isNext = Math.Abs(choice.At - choice.End) == 1 || choice.At + 2 == street.First
            let isTogether = AreTogether(choice.At, choice.End)
            let isLong = _words[choice.At].Text.TakeWhile(char.IsAsciiDigit).Count() >= PostcodeDigits
            where (isTogether && (isNext || !isLong)) || (isNext && !isLong)
            orderby !isTogether, !isNext, isLong
            select choice.At).FirstOrDefault(-1);
        if (first < 0)
        {
            return null;
        }

        int last = IsLetterAfterNumber(first + 1) && first + 1 != street.First ? first + 1 : first;
        string number = string.Concat(_words[first..(last + 1)].Select(word => word.Text));
        return new Phrase(first, last, first < street.First ? FlatBeforeHouse().Replace(number, "") : number);
    }

    private bool IsWordBeside(int at, int other) =>
        at >= 0 && at < _words.Length && !_words[at].IsNumber && AreTogether(at, other) && !IsLetterAfterNumber(at);

    /// <summary>Not the first of several abbreviations, as in <c>1 a. d. Kirche</c>.</summary>
    private bool IsLetterAfterNumber(int at) => at > 0 && at < _words.Length
        && _words[at].Key is [>= 'a' and <= 'z'] or "bis" or "ter"
        && _words[at - 1].Text.All(char.IsAsciiDigit) && AreTogether(at - 1, at)
        && !(_text.AsSpan(_words[at].Index) is [_, '.', ..] && at + 1 < _words.Length && AreTogether(at, at + 1));

    /// <summary>A comma; what says nothing of the house, such as <c>Flat 2</c> or <c>3rd floor</c>; a word; a number.
    /// </summary>
    [GeneratedRegex("""
        (?<comma>[,;\n|(])
        | (?<noise>\b(?:nr|no|n\.?[°º]|num|n[uú]mero)\.?[ ]?(?=[0-9])
            | \b(?:apt|apartment|flat|floor|unit|suite|ste|room|top|etage|wohnung|whg|stiege|as|bus|piso|postfach
                |(?:p\.?[ ]?o\.?[ ]?)?box)\.?[ ]?\#?[0-9]+[a-z]?\b
            | (?<=[0-9].*)\#[ ]?[0-9]+[a-z]?\b
            | (?:[0-9]+(?:\.|st|nd|rd|th|e|er)|(?<=,[ ]?)[0-9]+)[ ]?(?:floor|og|etage|étage|stock|krs|kerros)\b)
        | [\p{L}\p{M}]+
        | [0-9]+(?:[ ]1/2\b|[ ]?½|(?:[ ]?[-/][ ]?)?(?:bis|ter|[a-z])(?![\p{L}]))?
            (?:[ ]?[-–/][ ]?[0-9]{1,3}[a-z]?(?![0-9\p{L}]))?
        """, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Token();

    /// <summary>The flat in <c>4/16 Mill Road</c>.</summary>
    [GeneratedRegex(@"\A[0-9]+/(?=[0-9])")]
    private static partial Regex FlatBeforeHouse();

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

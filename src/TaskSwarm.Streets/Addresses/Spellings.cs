using System.Text;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Streets.Addresses;

/// <summary>The ways in which people write the name of a street or town. Each is a key: lower case, without accents,
/// spaces and punctuation.</summary>
internal static class Spellings
{
    /// <summary>In a shorter key, one wrong letter makes another word.</summary>
    private const int LeastWithTypo = 5;

    /// <summary>A name with many words that can be abbreviated gets only so many spellings.</summary>
    private const int MaxSpellings = 100;

    /// <summary>Whole words in English, French, Spanish, Italian, German and Finnish, and their abbreviations.
    /// </summary>
    private static readonly (string Word, string Short)[] Words = Pairs(
        "street st str, road rd, avenue ave av, boulevard bd blvd bld, drive dr, lane ln, place pl, square sq, "
        + "court ct, crescent cres, terrace ter terr, close cl, highway hwy, parkway pkwy, gardens gdns, circle cir, "
        + "north n, south s, east e, west w, northeast ne, northwest nw, southeast se, southwest sw, mount mt, "
        + "saint st, sainte ste, rue r, route rte, chemin ch chem, impasse imp, allee all, avenida av avda, calle c, "
        + "plaza pl pza, via v, viale vle, piazza pza pzza, corso cso, sankt st, doktor dr, professor prof, "
        + "burgermeister bgm, burgemeester burg, general gal gen, eerste 1e, tweede 2e, derde 3e, first 1st, "
        + "second 2nd, third 3rd, fourth 4th, fifth 5th, sixth 6th, seventh 7th, eighth 8th, ninth 9th, tenth 10th, "
        + "pohjoinen pohj, etelainen etel et, itainen it, lantinen lant");

    /// <summary>After these, people leave out articles and first names, as in <c>Via Garibaldi</c>.</summary>
    private static readonly string[] LeadingKinds =
        "rue avenue boulevard place quai calle avenida paseo plaza carrer rua via viale piazza corso ulica".Split(' ');

    /// <summary>Endings in German, Dutch, Finnish and Swedish, and their abbreviations.</summary>
    private static readonly (string Word, string Short)[] Endings = Pairs(
        "strasse str, gasse g, platz pl, weg w, straat str, laan ln, plein pl, katu k, tie t, kuja kj, gatan g, "
        + "vagen v");

    /// <summary>The key of a text as it stands.</summary>
    public static string KeyOf(string text) => string.Concat(WordsOf(text));

    /// <summary>What is equal for <c>Bödastr.</c> and <c>Boeda-Straße</c>, but not for <c>Bodastraße</c>.
    /// </summary>
    public static string IdentityOf(string name)
    {
        string spelledOut = SpelledOut(name);
        return string.Concat(WordsOf(spelledOut).Select(InFull)) + AccentsOf(spelledOut);
    }

    /// <summary>The letters with accents, in lower case.</summary>
    public static string AccentsOf(string text) => Ascii.IsValid(text) ? "" : string.Concat(
        text.Normalize().ToLowerInvariant().Where(c => char.IsLetter(c) && !char.IsAscii(c) && c != 'ß'));

    /// <summary>The keys of a name: as it stands first, then with abbreviations and with <c>ae</c> for <c>ä</c>.
    /// </summary>
    public static string[] Of(string name) =>
        [.. Abbreviated(name).Concat(Abbreviated(SpelledOut(name))).Where(key => key != "").Distinct()];

    /// <summary>Whether a typed key differs from another by one letter that is wrong, missing, added or swapped.
    /// </summary>
    public static bool IsTypoOf(string typed, string key)
    {
        if (key.Length < LeastWithTypo || Math.Abs(typed.Length - key.Length) > 1)
        {
            return false;
        }

        int same = typed.AsSpan().CommonPrefixLength(key);
        ReadOnlySpan<char> one = typed.AsSpan(same);
        ReadOnlySpan<char> other = key.AsSpan(same);
        if (one.Length != other.Length)
        {
            return one.Length > other.Length ? other.SequenceEqual(one[1..]) : one.SequenceEqual(other[1..]);
        }

        return one.Length > 0 && (one[1..].SequenceEqual(other[1..])
            || (one[0] == other[1] && one[1] == other[0] && one[2..].SequenceEqual(other[2..])));
    }

    private static string[] WordsOf(string text)
    {
        // These letters do not fall apart into a base and an accent. Maps and people often write an s too many.
        string plain = TableColumn.Fold(text).Replace("ß", "ss", StringComparison.Ordinal)
            .Replace("sss", "ss", StringComparison.Ordinal).Replace("æ", "ae", StringComparison.Ordinal)
            .Replace("œ", "oe", StringComparison.Ordinal).Replace('ø', 'o').Replace('ł', 'l').Replace('đ', 'd');
        return plain.Split('_', StringSplitOptions.RemoveEmptyEntries);
    }

    private static string SpelledOut(string name) => name.Normalize().ToLowerInvariant()
        .Replace("ä", "ae", StringComparison.Ordinal).Replace("ö", "oe", StringComparison.Ordinal)
        .Replace("ü", "ue", StringComparison.Ordinal).Replace("ø", "oe", StringComparison.Ordinal)
        .Replace("å", "aa", StringComparison.Ordinal);

    private static string InFull(string word) => word switch
    {
        [.., 's', 't', 'r'] => word + "asse",
        [.., 'g', 'a', 's', 's'] => word + "e",
        _ => word,
    };

    private static string[] Abbreviated(string name)
    {
        string[] keys = [""];
        string[] words = WordsOf(name);
        foreach ((int index, string word) in words.Index())
        {
            bool mayLack = LeadingKinds.Contains(words[0]) && index > 0 && index < words.Length - 1;
            string[] forms = [.. FormsOf(word).Concat(mayLack ? ["", word[..1]] : []).Distinct()];
            keys = [.. forms.SelectMany(_ => keys, (form, key) => key + form).Take(MaxSpellings)];
        }

        return keys;
    }

    private static IEnumerable<string> FormsOf(string word) => ((string[])
    [
        word,
        InFull(word),
        .. Words.Where(pair => pair.Word == word).Select(pair => pair.Short),
        .. Words.Where(pair => pair.Short == word && word.Length > 1).Select(pair => pair.Word),
        .. Endings.Where(pair => word.EndsWith(pair.Word, StringComparison.Ordinal))
            .Select(pair => word[..^pair.Word.Length] + pair.Short),
    ]).Distinct();

    private static (string, string)[] Pairs(string list) =>
    [
        .. from entry in list.Split(", ")
           let words = entry.Split(' ')
           from abbreviation in words[1..]
           select (words[0], abbreviation),
    ];
}

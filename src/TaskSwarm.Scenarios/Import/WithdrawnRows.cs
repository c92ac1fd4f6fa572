using System.Text.RegularExpressions;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Recognises the marks by which an office says that an order or a vehicle is not to be planned.</summary>
internal static partial class WithdrawnRows
{
    private const RegexOptions AnyCase = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    /// <summary>Whether a cell withdraws its row, by itself or as the answer to the folded title of its column.
    /// </summary>
    public static bool IsMarked(string title, string cell) =>
        Withdrawn().IsMatch(cell)
        || (No().IsMatch(cell) && TitleOfUse().IsMatch(title))
        || (Yes().IsMatch(cell) && TitleOfWithdrawal().IsMatch(title));

    [GeneratedRegex(
        @"\A(?:cancell?ed|void|inactive|unavailable|not[ _]available|out[ _]of[ _](?:service|order)|sold|sick"
        + "|off[ _](?:road|duty)|(?:in |under )?(?:workshop|maintenance|repair)|in shop|broken(?: down)?|retired"
        + "|on leave|completed?|finished|storniert|(?:in )?(?:werkstatt|reparatur|wartung)|defekt|inaktiv|krank"
        + @"|urlaub|nicht verfügbar|außer betrieb|erledigt)\z",
        AnyCase)]
    private static partial Regex Withdrawn();

    [GeneratedRegex(
        @"\A(?:(?:is|vehicle|van|truck)_)?(?:avail(?:able|ability)?|active|enabled|in_(?:service|use)|operational"
        + @"|on_duty|usable|status|verfugbar(?:keit)?|verfuegbar|einsatzbereit|aktiv)(?:_(?:today|heute|flag|y_n))?\z")]
    private static partial Regex TitleOfUse();

    [GeneratedRegex(
        @"\A(?:is_)?(?:unavailable|not_available|inactive|disabled|cancell?ed|deleted|out_of_service|off_road"
        + @"|(?:in_)?(?:workshop|maintenance|repair)|broken|storniert|gesperrt|defekt|werkstatt)\z")]
    private static partial Regex TitleOfWithdrawal();

    [GeneratedRegex(@"\A(?:0|n|no|false|off|nein|falsch)\z", AnyCase)]
    private static partial Regex No();

    [GeneratedRegex(@"\A(?:1|x|y|yes|true|j|ja|wahr)\z", AnyCase)]
    private static partial Regex Yes();
}

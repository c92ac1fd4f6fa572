namespace TaskSwarm.Streets.Addresses;

internal enum MatchQuality
{
    /// <summary>The map has the house, and nothing speaks against it.</summary>
    Exact,

    /// <summary>It has a place that somebody should check.</summary>
    Guessed,

    /// <summary>It fits several places equally well.</summary>
    Ambiguous,
    NotFound,
}

/// <summary>What has come of looking up an address.</summary>
/// <param name="Quality">How sure it is.</param>
/// <param name="At">Its place; null if it is ambiguous or not found.</param>
/// <param name="Address">What the map has there, such as <c>Dorfstrasse 4, Triesen</c>; empty without a place.</param>
/// <param name="Remark">Why it is not exact, with any candidates; empty if it is.</param>
internal sealed record AddressMatch(MatchQuality Quality, OsmPoint? At, string Address, string Remark)
{
    public static AddressMatch Missing(string why, IEnumerable<string> candidates) =>
        new(MatchQuality.NotFound, null, "", why + Listed("; it has ", ", ", candidates));

    public static AddressMatch Question(IEnumerable<string> candidates) =>
        new(MatchQuality.Ambiguous, null, "", Listed("it may be ", " or ", candidates));

    private static string Listed(string lead, string joint, IEnumerable<string> candidates)
    {
        const int Most = 6;
        string[] quoted = [.. candidates.Take(Most + 1).Select(candidate => $"'{candidate}'")];
        string more = quoted.Length > Most ? joint + "others" : "";
        return quoted is [] ? "" : lead + string.Join(joint, quoted.Take(Most)) + more;
    }
}

namespace TaskSwarm.Kernel.Tasks;

/// <summary>The details of <see cref="ReasonCode.NoBids"/>: how many agents refused for which reason, and how many did
/// not answer. The order of the refusals does not matter.</summary>
internal sealed record MissingBids(IReadOnlyList<(Reason Why, int Count)> Refusals, int Silent) : ReasonData
{
    public override FormattableString Words => Refusals
        .OrderBy(static refusal => refusal.Why.Text, StringComparer.Ordinal)
        .Select(static FormattableString (refusal) => $"{refusal.Count} refused: {refusal.Why}")
        .Concat(Silent > 0 ? [$"{Silent} did not answer"] : [])
        .DefaultIfEmpty<FormattableString>($"")
        .Aggregate(static FormattableString (list, next) => $"{list}, {next}");

    public bool Equals(MissingBids? other) => other is not null && Silent == other.Silent
        && Refusals.Count == other.Refusals.Count && Refusals.All(other.Refusals.Contains);

    public override int GetHashCode() => Silent + Refusals.Sum(static refusal => refusal.Count);
}

using static System.FormattableString;

namespace TaskSwarm.Kernel.Tasks;

/// <summary>The details of <see cref="ReasonCode.NoBids"/>: how many agents refused for which reason, and how many did
/// not answer. The order of the refusals does not matter.</summary>
internal sealed record MissingBids(IReadOnlyList<(Reason Why, int Count)> Refusals, int Silent) : ReasonData
{
    public override string Text => string.Join(", ", Refusals
        .Select(static refusal => (refusal.Why.Text, refusal.Count))
        .OrderBy(static refusal => refusal.Text, StringComparer.Ordinal)
        .Select(static refusal => Invariant($"{refusal.Count} refused: {refusal.Text}"))
        .Concat(Silent > 0 ? [Invariant($"{Silent} did not answer")] : []));

    public bool Equals(MissingBids? other) => other is not null && Silent == other.Silent
        && Refusals.Count == other.Refusals.Count && Refusals.All(other.Refusals.Contains);

    public override int GetHashCode() => Silent + Refusals.Sum(static refusal => refusal.Count);
}

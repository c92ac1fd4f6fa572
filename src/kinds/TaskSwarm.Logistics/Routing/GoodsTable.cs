using TaskSwarm.Kernel.Routing;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Routing;

/// <summary>The goods that <c>apart</c> lists, each with its bit in <see cref="TransportRequest.Goods"/>. Names are
/// compared without regard to case, since tables vary in it.</summary>
internal sealed class GoodsTable
{
    private const int MaxGoods = 64;

    private readonly List<string> _names;

    /// <summary>The bits of each list.</summary>
    private readonly ulong[] _lists;

    public GoodsTable(LogisticsSections sections)
    {
        IReadOnlyList<IReadOnlyList<Located<string>>> lists = sections.Apart ?? [];
        _names =
            [.. lists.SelectMany(list => list, (_, name) => name.Value).Distinct(StringComparer.OrdinalIgnoreCase)];
        _lists = [.. lists.Select(list => list.Aggregate(0UL, (bits, name) => bits | BitOf(name.Value)))];
    }

    public ulong BitOf(string? name) =>
        _names.FindIndex(known => known.Equals(name, StringComparison.OrdinalIgnoreCase)) is >= 0 and int bit
            ? 1UL << bit
            : 0;

    public ulong ApartFrom(ulong goods) =>
        _lists.Where(list => (list & goods) != 0).Aggregate(0UL, (bits, list) => bits | list) & ~goods;

    /// <summary>Refuses too many goods and lists of one, and warns of goods that may be misspelt.</summary>
    /// <returns>True if no problem was found.</returns>
    public bool Check(ScenarioReading<LogisticsSections> scenario)
    {
        const string Field = nameof(LogisticsSections.Apart);
        if (_names.Count > MaxGoods)
        {
            scenario.Problem(Field, Invariant($"{_names.Count} different goods"), Invariant($"at most {MaxGoods}"));
            return false;
        }

        if (Array.Exists(_lists, list => ulong.PopCount(list) < 2))
        {
            scenario.Problem(Field, "a list of fewer than two goods", "lists such as [[food, solvent]]");
            return false;
        }

        string[] unlisted =
        [
            .. scenario.Sections.Requests!.Select(order => order.Goods?.Value).OfType<string>()
                .Distinct(StringComparer.Ordinal).Where(name => BitOf(name) == 0),
        ];
        if (_names is [] && unlisted is not [])
        {
            scenario.Note("goods have no effect: apart does not say which must not travel together");
        }

        if (_names is not [] && scenario.Sections.Requests!.All(order => order.Goods is null))
        {
            scenario.Note("warning: apart has no effect: no order has goods; for a table, say --column goods=TITLE");
        }

        foreach (string name in unlisted)
        {
            if (Suggestion.DidYouMean(name, _names) is { } meant)
            {
                scenario.Note($"warning: the goods \"{name}\" travel with all others, since apart lacks them; {meant}");
            }
        }

        return true;
    }
}

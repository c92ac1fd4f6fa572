using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Logistics.Plans.Numbering;

/// <summary>Matches a served order by its cells where they contradict its id, since a customer would otherwise get
/// nothing, or be served twice. Each such match is reported as an assumption.</summary>
/// <param name="orders">The orders of the plan and of the scenario.</param>
internal sealed class ServedOrderMatcher(RowDescriptionsToMatch orders)
{
    private readonly CellComparer _comparer = orders.Comparer;
    private readonly ILookup<string, Description> _byId = orders.Current.ToLookup(IdOf);

    /// <param name="isId">Whether an order of the plan is matched by its id.</param>
    /// <param name="mapper">Receives the assumptions.</param>
    /// <returns>The served orders whose ids no longer name them, each with its current name; null if it is gone.
    /// </returns>
    public List<(string Listed, string? Current)> Match(Predicate<Description> isId, Lazy<TableMapper> mapper)
    {
        HashSet<string> taken = [.. orders.Listed.Select(IdOf)];
        ILookup<string?, Description> byPlace = orders.Current.ToLookup(one => one.Cells[Description.Place]);
        List<(Description Listed, string? Current)> matches = [];
        foreach (Description served in orders.Listed.Where(one => one.StopsDone > 0 && isId(one)))
        {
            Description? sameId = _byId[IdOf(served)].MinBy(other => other.Name != served.Name);
            if (sameId is not null && !_comparer.AreUnrelated(served, sameId))
            {
                continue;
            }

            Description? equal = byPlace[served.Cells[Description.Place]]
                .FirstOrDefault(other => !taken.Contains(IdOf(other)) && _comparer.AreEqual(served, other));
            if (equal is not null)
            {
                taken.Add(IdOf(equal));
            }

            if ((equal ?? sameId) is not null)
            {
                matches.Add((served, equal?.Name));
            }
        }

        Assume(
            matches.Where(match => match.Current is null),
            "does not count for the order that has its id now, whose place and other cells differ",
            "if it is the same order, correct its row in the plan too");
        Assume(
            matches.Where(match => match.Current is not null),
            "counts for the order that has the same cells and a new id",
            "if that is a further order, keep the served one in the table");
        return matches.ConvertAll(match => (match.Listed.Name, match.Current));

        void Assume(IEnumerable<(Description Listed, string? Current)> some, string reading, string remedy)
        {
            if (some.Select(match => match.Listed).ToArray() is [_, ..] listed)
            {
                string names = TableReading.Some(listed.Select(_comparer.NameOf));
                mapper.Value.Assume(
                    "", $"what is done for {names} {reading}", remedy, listed.Select(one => one.Line).Order());
            }
        }
    }

    private static string IdOf(Description order) => PlanMatcher.KeyOfOrder(order.Name);
}

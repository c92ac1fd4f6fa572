using TaskSwarm.Kernel;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Logistics.Plans.Numbering;

/// <summary>Matches an order of a plan under way by its cells where they contradict its id, since a customer would
/// otherwise get nothing, another's load, or two visits. Each such match is reported as an assumption.</summary>
/// <param name="orders">The orders of the plan and of the scenario.</param>
internal sealed class OrderIdMatcher(RowDescriptionsToMatch orders)
{
    private readonly CellComparer _comparer = orders.Comparer;
    private readonly ILookup<string, Description> _byId = orders.Current.ToLookup(IdOf);

    /// <param name="isId">Whether an order of the plan is matched by its id.</param>
    /// <param name="mapper">Receives the assumptions.</param>
    /// <returns>The orders whose ids no longer name them, each with its current name; null if it is gone.</returns>
    public List<(string Listed, string? Current)> Match(Predicate<Description> isId, Lazy<TableMapper> mapper)
    {
        HashSet<string> taken = [.. orders.Listed.Select(IdOf)];
        ILookup<string?, Description> byPlace = orders.Current.ToLookup(one => one.Cells[Description.Place]);
        List<(Description Listed, string? Current)> matches = [];
        foreach (Description planned in orders.Listed.Where(one => isId(one)))
        {
            Description? sameId = _byId[IdOf(planned)].MinBy(other => other.Name != planned.Name);
            if (sameId is not null && !_comparer.AreUnrelated(planned, sameId))
            {
                continue;
            }

            Description? equal = byPlace[planned.Cells[Description.Place]]
                .FirstOrDefault(other => !taken.Contains(IdOf(other)) && _comparer.AreEqual(planned, other));
            if (equal is not null)
            {
                taken.Add(IdOf(equal));
            }

            if ((equal ?? sameId) is not null)
            {
                matches.Add((planned, equal?.Name));
            }
        }

        Assume(
            matches.Where(match => match.Current is null),
            "does not count for the order that has its id now, whose cells differ",
            "if it is the same order, correct its row in the plan too");
        Assume(
            matches.Where(match => match.Current is not null),
            "counts for the order that has the same cells and a new id",
            "if that is a further order, keep the former one in the table");
        return matches.ConvertAll(match => (match.Listed.Name, match.Current));

        void Assume(IEnumerable<(Description Listed, string? Current)> some, string reading, string remedy)
        {
            if (some.Select(match => match.Listed).ToArray() is [_, ..] listed)
            {
                string names = Listing.Some(listed.Select(_comparer.NameOf));
                IEnumerable<int> lines = listed.Select(one => one.Line).Order();
                mapper.Value.Assume("", $"what is done or loaded for {names} {reading}", remedy, lines);
            }
        }
    }

    private static string IdOf(Description order) => PlanMatcher.KeyOfOrder(order.Name);
}

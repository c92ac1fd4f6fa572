using Links = System.Collections.Generic.IEnumerable<(int From, int To)>;

namespace TaskSwarm.Scenarios.Format;

/// <summary>The communication graph of consensus strategies: a standard graph, or pairs of agents.</summary>
public sealed class Topology : IShaped<Topology>
{
    // Creates the links for a number of agents; null for a complete graph.
    private readonly Func<int, Links>? _shape;
    private readonly IReadOnlyList<IReadOnlyList<Located<string>>> _pairs;

    private Topology(Func<int, Links>? shape, IReadOnlyList<IReadOnlyList<Located<string>>>? pairs = null)
    {
        _shape = shape;
        _pairs = pairs ?? [];
    }

    /// <summary>The complete graph.</summary>
    public static Topology Complete { get; } = new(null);

    /// <inheritdoc/>
    public static Shape<Topology> Shaped { get; } = Shape.Form(
        scalar: Shape.Choice(
            ("complete", Complete),
            ("ring", new Topology(agents => Enumerable.Range(0, agents).Select(a => (a, (a + 1) % agents)))),
            ("line", new Topology(agents => Enumerable.Range(1, agents - 1).Select(a => (a - 1, a)))),
            ("star", new Topology(agents => Enumerable.Range(1, agents - 1).Select(a => (0, a))))),
        list: Shape.List(Shape.List(Shape.Name().Located(), 2, 2)).Select(pairs => new Topology(_ => [], pairs)));

    /// <summary>The links as pairs of agent indices; null for a complete graph.</summary>
    /// <param name="scenario">Collects problems with unknown names.</param>
    /// <param name="names">The agents' names by index.</param>
    public IReadOnlyList<(int From, int To)>? LinksOf(ScenarioReading scenario, IReadOnlyList<string> names)
    {
        ILookup<string, int> places =
            names.Index().ToLookup(name => name.Item, name => name.Index, StringComparer.Ordinal);
        return _shape is null ? null : [.. _shape(names.Count), .. _pairs.Select(p => (Find(p[0]), Find(p[1])))];

        int Find(Located<string> name)
        {
            if (!places.Contains(name.Value))
            {
                scenario.Problem(name.Problem(
                    $"no agent \"{name.Value}\"", "the name of an agent", Suggestion.DidYouMean(name.Value, names)));
            }
            return places[name.Value].FirstOrDefault();
        }
    }
}

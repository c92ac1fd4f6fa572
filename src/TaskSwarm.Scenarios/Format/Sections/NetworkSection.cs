namespace TaskSwarm.Scenarios.Format.Sections;

/// <summary>The section <c>network</c>: a default link, and exceptions.</summary>
[Section("the network")]
internal sealed record NetworkSection(
    [Field("minimum one-way delay of a message", Above = "0s", Default = "10ms", Reason = NetworkSection.Lookahead)]
    SimDuration Latency,
    [Field("maximum extra delay of a message, uniformly distributed from 0", Default = "0s")] SimDuration Jitter,
    [Field("share of messages that are lost", Default = "0%")] double Loss,
    [Field("outgoing bandwidth per agent (default: unlimited)", Unit = "bit/s")] long? Bandwidth,
    [Field("maximum distance between sender and receiver (default: unlimited)", Above = "0m")] double? Range,
    [Field("overrides for links between particular agents; the last match wins", MaxItems = 100, Default = "[]")]
    IReadOnlyList<LinkDeclaration> Links)
{
    /// <summary>Why a latency must be positive.</summary>
    public const string Lookahead =
        "the smallest latency is the lookahead: how far agents may run side by side before a message can reach them";

    /// <summary>The default link, for agents in no entry of <see cref="Links"/>.</summary>
    public LinkSpec Base { get; } = new(Latency)
    {
        Jitter = Jitter,
        Loss = Loss,
        BitsPerSecond = Bandwidth ?? 0,
        Range = Range ?? 0,
    };
}

/// <summary>Properties of the links between some agents that differ from the default link.</summary>
[Section("a link")]
internal sealed record LinkDeclaration(
    [Agents("agents on one side: a name or pattern, or a list of them")] IReadOnlyList<Located<string>> From,
    [Agents("agents on the other side")] IReadOnlyList<Located<string>> To,
    [Field("true: only from the first side to the second", Default = false)] bool OneWay,
    [Field("minimum one-way delay of a message", Above = "0s", Reason = NetworkSection.Lookahead)] SimDuration? Latency,
    [Field("maximum extra delay, uniformly distributed")] SimDuration? Jitter,
    [Field("share of messages that are lost", Unit = "%")] double? Loss,
    [Field("bandwidth per sender", Unit = "bit/s")] long? Bandwidth,
    [Field("maximum distance", Above = "0m")] double? Range)
{
    /// <summary>Applies the differences to the default link.</summary>
    public LinkSpec Change(LinkSpec link) => new(Latency ?? link.Latency)
    {
        Jitter = Jitter ?? link.Jitter,
        Loss = Loss ?? link.Loss,
        BitsPerSecond = Bandwidth ?? link.BitsPerSecond,
        Range = Range ?? link.Range,
    };
}

/// <summary>Converts links between named agents to the kernel's links between groups: agents in the same entries form a
/// group.</summary>
internal static class NetworkPlan
{
    /// <summary>The group of each agent, and the network between the groups.</summary>
    public static int[] Make(
        NetworkSection section, Roster roster, int agents, IReadOnlyList<LinkCut> cuts, out NetworkModel network)
    {
        int[] groups = new int[agents];
        var sides = new List<(bool IsFrom, bool IsTo)[]> { new (bool, bool)[section.Links.Count] };
        for (int link = 0; link < section.Links.Count; link++)
        {
            var from = roster.Find(section.Links[link].From).Select(id => id.Index).ToHashSet();
            var to = roster.Find(section.Links[link].To).Select(id => id.Index).ToHashSet();
            Split(groups, sides, link, from, to);
        }
        network = new NetworkModel(sides.Count, [.. sides.SelectMany(_ => sides, (a, b) => Link(section, a, b))], cuts);
        return groups;
    }

    // Each entry splits every group into at most four: agents on neither side, on one, on the other, or on both.
    private static void Split(
        int[] groups, List<(bool IsFrom, bool IsTo)[]> sides, int link, HashSet<int> from, HashSet<int> to)
    {
        var parts = Enumerable.Range(0, sides.Count).ToDictionary(group => (Group: group, Side: (false, false)));
        int Add((int Group, (bool, bool) Side) part)
        {
            sides.Add([.. sides[part.Group].Select((side, i) => i == link ? part.Side : side)]);
            return parts[part] = sides.Count - 1;
        }

        for (int agent = 0; agent < groups.Length; agent++)
        {
            (int, (bool, bool)) part = (groups[agent], (from.Contains(agent), to.Contains(agent)));
            groups[agent] = parts.TryGetValue(part, out int number) ? number : Add(part);
        }
    }

    private static LinkSpec Link(NetworkSection section, (bool IsFrom, bool IsTo)[] a, (bool IsFrom, bool IsTo)[] b) =>
        section.Links.Where((link, i) => (a[i].IsFrom && b[i].IsTo) || (!link.OneWay && a[i].IsTo && b[i].IsFrom))
            .Aggregate(section.Base, (spec, link) => link.Change(spec));
}

namespace TaskSwarm.Streets;

/// <summary>
/// The graph that is searched, without forbidden turns. Its states are the junctions, and one more for each beginning
/// of a forbidden sequence of arcs, as in the automaton of Aho and Corasick. So restrictions may lead via ways and
/// overlap, and cost nothing where there are none.
/// </summary>
internal sealed class TurnGraph
{
    /// <summary>The milliseconds of detour that are preferred to a street for destinations, or to turning round on a
    /// large road.</summary>
    public const int DetourPenalty = 1_800_000;

    /// <summary>A private way leads to its own doors, and to streets that have no other access.</summary>
    private const int PrivatePenalty = 8 * DetourPenalty;
    private const int UTurnPenalty = 300_000;

    /// <summary>A U-turn pays only to evade a restriction. For so many arcs after one, states know the last arc.
    /// </summary>
    private const int UTurnArcs = 12;

    private const int MaxViaArcs = 20;

    private readonly List<StreetEdge> _edges;
    private readonly int _junctions;
    private readonly int[] _firstArc, _nextArc;

    /// <summary>By junction, the freest street that leads there.</summary>
    private readonly StreetAccess[] _access;
    private readonly int _turnTime;
    private readonly List<(int Parent, int Arc)> _prefixes = [];
    private readonly Dictionary<(int State, int Arc), int> _children = [];
    private readonly HashSet<(int State, int Arc)> _forbidden = [];
    private readonly ILookup<int, int> _prefixesAt;

    public TurnGraph(StreetNetwork network)
    {
        _edges = network.Edges;
        _junctions = network.Junctions;
        _access = new StreetAccess[network.Junctions];
        _turnTime = network.Profile.IsPlain ? 0 : 1000 * network.Profile.TurnSeconds;
        _firstArc = [.. Enumerable.Repeat(-1, _junctions)];
        _nextArc = new int[2 * _edges.Count];
        foreach (int arc in Enumerable.Range(0, _nextArc.Length).Where(IsOpen))
        {
            int tail = Head(arc ^ 1);
            _nextArc[arc] = _firstArc[tail];
            _firstArc[tail] = arc;
            _access[Head(arc)] = (StreetAccess)Math.Max((int)_access[Head(arc)], (int)_edges[arc / 2].Use.Access);
        }

        Restrict(network);
        foreach (int arc in Enumerable.Range(0, _nextArc.Length).Where(IsTwoWayLargeRoad))
        {
            StateAfter(arc);
        }

        _prefixesAt = Enumerable.Range(_junctions, _prefixes.Count).ToLookup(JunctionOf);
        First = new int[_junctions + _prefixes.Count + 1];
        for (int state = 0; state + 1 < First.Length; state++)
        {
            First[state + 1] = First[state] + Turns(state).Count();
        }

        Links = new StreetStep[First[^1]];
        Origins = new (int, int)[First[^1]];
        for (int state = 0, link = 0; link < Links.Length; state++)
        {
            foreach (int arc in Turns(state))
            {
                Origins[link] = (state, arc);
                Links[link++] = StepFrom(state, arc, Whole(arc), Next(state, arc));
            }
        }

        int[] components = StrongComponents();
        Components = [.. Enumerable.Repeat(-1, _edges.Count)];
        Sizes = components.CountBy(component => component).ToDictionary();
        foreach ((int state, int arc) in Origins.Where((o, l) => components[o.State] == components[Links[l].Index]))
        {
            ref int known = ref Components[arc / 2];
            if (Sizes[components[state]] > Sizes.GetValueOrDefault(known))
            {
                known = components[state];
            }
        }
    }

    /// <summary>The first link of each state, and the end of the last one's.</summary>
    public int[] First { get; }

    public StreetStep[] Links { get; }

    public (int State, int Arc)[] Origins { get; }

    /// <summary>The strongly connected component of each edge; -1 if no way leads back to it.</summary>
    public int[] Components { get; }

    /// <summary>The number of states in each component.</summary>
    public Dictionary<int, int> Sizes { get; }

    public StreetStretch Whole(int arc) =>
        arc % 2 == 0 ? new(arc / 2, 0, _edges[arc / 2].Length) : new(arc / 2, _edges[arc / 2].Length, 0);

    public StreetStep StepOn(StreetStretch stretch, int index = -1)
    {
        StreetUse use = _edges[stretch.Edge].Use;
        double limit = stretch.To > stretch.From ? use.Forward : use.Backward;
        double speed = stretch.Length == 0 ? 1 : limit;
        int Time(double kmh) => (int)Math.Min(1e8, Math.Round(stretch.Length * 36.0 / kmh));
        return speed == 0 ? StreetStep.None
            : new(index, Time(speed), Time(use.TimedAt ?? speed), stretch.Length);
    }

    /// <summary>Within 10 cm of a junction, a spot is on all of its streets.</summary>
    public StreetSpot SpotAt(int edge, int offset, double metres)
    {
        int[] both = [2 * edge, (2 * edge) + 1];
        IEnumerable<int> StatesAt(int junction) => _prefixesAt[junction].Prepend(junction);
        StreetRamp Ramp(int from, int to, int state) => new(new(edge, from, to), StepOn(new(edge, from, to), state));
        StreetRamp Entry(int state, int arc)
        {
            StreetStretch stretch = Whole(arc) with { To = offset };
            return new StreetRamp(stretch, StepFrom(state, arc, stretch, state));
        }

        if (Array.FindAll(both, arc => Math.Abs(Whole(arc).To - offset) <= 10) is [var ending, ..])
        {
            StreetRamp[] stays = [.. StatesAt(Head(ending)).Select(state => Ramp(offset, offset, state))];
            return new StreetSpot(edge, offset, metres, stays[..1], stays);
        }

        return new StreetSpot(
            edge, offset, metres, [.. both.Where(IsOpen).Select(a => Ramp(offset, Whole(a).To, Next(Head(a ^ 1), a)))],
            [.. both.Where(IsOpen).SelectMany(arc => StatesAt(Head(arc ^ 1)).Where(state => !Forbids(state, arc))
                .Select(state => Entry(state, arc)))]);
    }

    private bool IsOpen(int arc) => (arc % 2 == 0 ? _edges[arc / 2].Use.Forward : _edges[arc / 2].Use.Backward) > 0;

    /// <summary>The state after such an arc knows it, and so knows a U-turn.</summary>
    private bool IsTwoWayLargeRoad(int arc) => _edges[arc / 2].Use.IsLarge && IsOpen(arc) && IsOpen(arc ^ 1);

    private int Head(int arc) => arc % 2 == 0 ? _edges[arc / 2].Head : _edges[arc / 2].Tail;

    private long WayOf(int arc) => _edges[arc / 2].Way.Id;

    private int NodeAfter(int arc) =>
        _edges[arc / 2].Way.Nodes[arc % 2 == 0 ? _edges[arc / 2].Last : _edges[arc / 2].First];

    private int JunctionOf(int state) => state < _junctions ? state : Head(_prefixes[state - _junctions].Arc);

    private IEnumerable<int> Turns(int state)
    {
        for (int arc = _firstArc[JunctionOf(state)]; arc >= 0; arc = _nextArc[arc])
        {
            if (!Forbids(state, arc))
            {
                yield return arc;
            }
        }
    }

    /// <summary>The state of the longest proper suffix of a state's arcs.</summary>
    private int Suffix(int state) => _prefixes[state - _junctions] is var (parent, arc) && parent >= _junctions
        ? Next(Suffix(parent), arc)
        : JunctionOf(state);

    private int Next(int state, int arc)
    {
        if (_children.TryGetValue((state, arc), out int child))
        {
            return child;
        }

        return state < _junctions ? Head(arc) : Next(Suffix(state), arc);
    }

    private bool Forbids(int state, int arc) =>
        state >= _junctions && (_forbidden.Contains((state, arc)) || Forbids(Suffix(state), arc));

    /// <summary>A drive from a state into an arc, with the cost of turning round and of entering a restricted street.
    /// </summary>
    private StreetStep StepFrom(int state, int arc, StreetStretch stretch, int index)
    {
        StreetUse use = _edges[arc / 2].Use;
        StreetStep step = StepOn(stretch, index);
        if (state >= _junctions && _prefixes[state - _junctions].Arc == (arc ^ 1))
        {
            step = step.Then(new StreetStep(0, use.IsLarge ? DetourPenalty : UTurnPenalty, _turnTime, 0), index);
        }

        if (use.Access >= _access[Head(arc ^ 1)])
        {
            return step;
        }

        int penalty = use.Access == StreetAccess.Private ? PrivatePenalty : DetourPenalty;
        return step with { Weight = step.Weight + penalty };
    }

    /// <summary>The state after a sequence of arcs; states that do not exist yet are added.</summary>
    private int StateAfter(params int[] arcs)
    {
        int state = Head(arcs[0] ^ 1);
        foreach (int arc in arcs)
        {
            if (_children.TryAdd((state, arc), _junctions + _prefixes.Count))
            {
                _prefixes.Add((state, arc));
            }

            state = _children[(state, arc)];
        }

        return state;
    }

    private void Restrict(StreetNetwork network)
    {
        HashSet<long> named = [.. network.Map.Restrictions.SelectMany(rule => rule.From.Concat(rule.To))];
        ILookup<long, int> arcs =
            Enumerable.Range(0, _nextArc.Length).Where(a => named.Contains(WayOf(a)) && IsOpen(a)).ToLookup(WayOf);
        foreach (OsmRestriction rule in network.Map.Restrictions)
        {
            string[] words = network.Profile.TurnRuleOf(new(rule.Tags))?.Split('_') ?? [];
            int[][] paths = [.. rule.From.SelectMany(way => arcs[way]).SelectMany(arc => Follow(rule, [arc]))
                .Where(p => p is not [var a, var b] || WayOf(a) != WayOf(b) || a == (b ^ 1) == words.Contains("u"))];
            IEnumerable<int[]> deviations =
                from path in paths
                from length in Enumerable.Range(1, path.Length - 1)
                from other in Turns(Head(path[length - 1])).Select(arc => (int[])[.. path[..length], arc])
                where !paths.Any(allowed => allowed.AsSpan().StartsWith(other))
                select other;
            IEnumerable<int[]> forbidden = words switch
            {
                ["no", .., not "red"] => paths,
                ["only", ..] => deviations,
                _ => [],
            };
            foreach (int[] path in forbidden)
            {
                _forbidden.Add((StateAfter(path[..^1]), path[^1]));
            }

            // Where the only way on is barred or clipped, the others stay forbidden.
            _forbidden.UnionWith(
                from arc in rule.From.SelectMany(way => arcs[way])
                where words is ["only", ..] && rule.To is [var to] && !arcs.Contains(to) && NodeAfter(arc) == rule.Node
                from turn in Turns(Head(arc))
                select (StateAfter(arc), turn));
        }

        for (int round = 0, done = 0; round < UTurnArcs; round++)
        {
            for (int end = _prefixes.Count; done < end; done++)
            {
                foreach (int arc in Turns(Head(_prefixes[done].Arc)).ToList())
                {
                    StateAfter(arc);
                }
            }
        }
    }

    /// <summary>The sequences of arcs that a restriction means and that begin with some.</summary>
    private List<int[]> Follow(OsmRestriction rule, int[] path)
    {
        bool isThrough = rule.Via is [] ? NodeAfter(path[^1]) == rule.Node : !rule.Via.Except(path.Select(WayOf)).Any();
        List<int[]> paths = [];
        foreach (int arc in Turns(Head(path[^1])))
        {
            if (isThrough && rule.To.Contains(WayOf(arc)))
            {
                paths.Add([.. path, arc]);
            }
            else if (rule.Via.Contains(WayOf(arc)) && path.Length <= MaxViaArcs && path.All(a => Head(a) != Head(arc)))
            {
                paths.AddRange(Follow(rule, [.. path, arc]));
            }
        }

        return paths;
    }

    /// <summary>Tarjan's algorithm without recursion. Components are numbered from 1, with gaps.</summary>
    private int[] StrongComponents()
    {
        int[] next = First[..^1];
        int[] order = new int[next.Length];
        int[] low = new int[next.Length];
        int[] found = new int[next.Length];
        Stack<int> path = new(Enumerable.Range(0, next.Length));
        Stack<int> open = new();
        for (int count = 0; path.TryPeek(out int state);)
        {
            if (order[state] == 0)
            {
                order[state] = low[state] = ++count;
                open.Push(state);
            }
            else if (next[state] == First[state + 1])
            {
                for (path.Pop(); low[state] == order[state] && found[state] == 0;)
                {
                    found[open.Pop()] = order[state];
                }
            }
            else if (Links[next[state]].Index is var to && order[to] == 0)
            {
                path.Push(to);
            }
            else
            {
                if (found[to] == 0)
                {
                    low[state] = Math.Min(low[state], low[to]);
                }

                next[state]++;
            }
        }

        return found;
    }
}

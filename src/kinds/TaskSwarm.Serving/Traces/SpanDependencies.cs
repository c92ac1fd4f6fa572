using static System.FormattableString;

namespace TaskSwarm.Serving.Traces;

/// <summary>
/// Infers what the spans of one trace wait for, in one sweep over their starts and ends. A span waits for the siblings
/// that have ended since the last of its siblings began, or else for what that one waited for, and then for the
/// recorded gap. So what another span has taken up belongs to that branch, and what none has is joined. A group begins
/// and ends by the same rule. Calls that take their recorded times thus reproduce the trace.
/// </summary>
internal sealed class SpanDependencies
{
    private readonly List<LinkedStep> _steps = [];
    private readonly Dictionary<SpanNode, Scope> _scopes = [];
    private int _numbered;

    /// <summary>The steps of a trace, each after those that it waits for.</summary>
    /// <param name="nodes">See <see cref="SpanTree.Of"/>.</param>
    public static List<LinkedStep> StepsOf(List<SpanNode> nodes) => new SpanDependencies().Sweep(nodes);

    /// <summary>The starts and ends of all but the whole trace. At one instant, ends come first, children before their
    /// parents. Starts follow, parents first, and a span without duration ends right after its start.</summary>
    private static IEnumerable<(SpanNode Node, bool IsEnd)> EventsOf(List<SpanNode> nodes)
    {
        var events = new List<(long At, int Order, bool IsEnd)>();
        for (int i = 1; i < nodes.Count; i++)
        {
            events.Add((nodes[i].Start, i, false));
            events.Add((nodes[i].Over, nodes[i].Over > nodes[i].Start ? -i : i, true));
        }

        events.Sort();
        return events.Select(one => (nodes[Math.Abs(one.Order)], one.IsEnd));
    }

    /// <summary>The nearest of a scope and its ancestors that is under way, with path compression.</summary>
    private static Scope NearestOpen(Scope scope)
    {
        while (scope.HasEnded)
        {
            if (scope.Outer!.HasEnded)
            {
                scope.Outer = scope.Outer.Outer;
            }

            scope = scope.Outer!;
        }

        return scope;
    }

    private List<LinkedStep> Sweep(List<SpanNode> nodes)
    {
        SpanNode trace = nodes[0];
        var arrival = new LinkedStep("start") { NotBefore = trace.Start };
        _steps.Add(arrival);
        var whole = new Scope(null, new ReplayTime(arrival, 0, trace.Start));
        _scopes[trace] = whole;
        foreach ((SpanNode node, bool isEnd) in EventsOf(nodes))
        {
            if (isEnd)
            {
                End(node);
            }
            else
            {
                Begin(node);
            }
        }

        // A job ends with its last step, so a gap after that needs a step of its own.
        if (whole.Ended.Exists(end => end.Delay > 0) || whole.Ended.TrueForAll(end => end.At < trace.End))
        {
            Add(new LinkedStep("end"), [Join(whole).DelayedTo(trace.End)]);
        }

        return _steps;
    }

    private void Begin(SpanNode node)
    {
        var scope = new Scope(_scopes[node.Parent!], Awaited(node).DelayedTo(node.Start));
        _scopes[node] = scope;
        if (!node.IsStep)
        {
            return;
        }

        _numbered++;
        var step = new LinkedStep(Invariant($"{_numbered}-{node.Span.Name.Replace(' ', '-')}"))
        {
            Call = node.Span.Call,
            Takes = node.Span.Call is null ? node.End - node.Start : null,
        };
        Add(step, [scope.Start]);
        scope.Latest = new ReplayTime(step, 0, node.End);
    }

    private ReplayTime Awaited(SpanNode node)
    {
        SpanNode parent = node.Parent!;
        Scope scope = _scopes[parent];
        if (scope.HasEnded || !parent.IsStep)
        {
            return Join(scope);
        }

        // A child that outlives a step runs beside it.
        if (!parent.Encloses(node))
        {
            return scope.Start;
        }

        // Some recorders end a call only after the tools that it has asked for. The model has answered before those.
        scope.Latest = scope.Latest with { At = Math.Min(scope.Latest.At, node.Start) };
        return Join(scope);
    }

    private void End(SpanNode node)
    {
        // What is left of a call after its tools is the model's time, and so no gap.
        Scope scope = _scopes[node];
        scope.Latest = node.IsStep ? Join(scope) with { At = node.End } : Join(scope).DelayedTo(node.End);
        scope.HasEnded = true;

        // A span that ends after its parent can also be awaited outside it.
        Scope parent = _scopes[node.Parent!];
        parent.Ended.Add(scope.Latest);
        if (parent.HasEnded)
        {
            NearestOpen(parent).Ended.Add(scope.Latest);
        }
    }

    /// <summary>What the next span in a scope waits for. Several ends become one step, so that n spans after m others
    /// need n + m links.</summary>
    private ReplayTime Join(Scope scope)
    {
        if (scope.Ended is [ReplayTime only])
        {
            scope.Latest = only;
        }
        else if (scope.Ended.Count > 1)
        {
            var join = new LinkedStep(Invariant($"{_numbered + 1}-join"));
            Add(join, scope.Ended);
            scope.Latest = new ReplayTime(join, 0, scope.Ended.Max(end => end.At));
        }

        scope.Ended.Clear();
        return scope.Latest;
    }

    private void Add(LinkedStep step, List<ReplayTime> after)
    {
        step.Links.AddRange(after.Select(time => new StepLink(time.Step, time.Delay)));
        _steps.Add(step);
    }

    /// <summary>An instant of the replay.</summary>
    /// <param name="Step">The step whose end it moves with.</param>
    /// <param name="Delay">Microseconds after that end.</param>
    /// <param name="At">When it was in the recording, in microseconds of the trace.</param>
    private readonly record struct ReplayTime(LinkedStep Step, long Delay, long At)
    {
        public ReplayTime DelayedTo(long at) => new(Step, Delay + Math.Max(0, at - At), at);
    }

    /// <summary>The state of the sweep among the children of a span.</summary>
    private sealed class Scope(Scope? outer, ReplayTime start)
    {
        /// <summary>That of an ancestor, with only ended ones in between; null for the whole trace.</summary>
        public Scope? Outer { get; set; } = outer;

        public ReplayTime Start { get; } = start;

        /// <summary>What the last child waited for. At first the span's start, and once that has ended, its end.
        /// </summary>
        public ReplayTime Latest { get; set; } = start;

        /// <summary>The ends since the last child began.</summary>
        public List<ReplayTime> Ended { get; } = [];

        public bool HasEnded { get; set; }
    }
}

using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.Serving.Sessions;

/// <summary>Runs a random agent program twice at once: as it is recorded in spans, and as a replay should run it. The
/// times of the replay follow from the program's own sequences and joins, never from the spans.</summary>
internal sealed class RandomAgentProgram
{
    /// <summary>Microseconds. All times are multiples, so that no overlap is small enough for clock skew.</summary>
    private const long Tick = 50_000;

    private const int MaxDepth = 3;
    private const string Chat = "chat";
    private const string Tool = "execute_tool";
    private const string Agent = "invoke_agent";

    private readonly Random _random;
    private readonly bool _isTangled;
    private int _ids;

    /// <param name="seed">Chooses the program.</param>
    /// <param name="isTangled">Whether spans overlap at will, outlive their parents, or have lost them. The spans then
    /// hide the program, so its calls keep their recorded times; otherwise they get others.</param>
    public RandomAgentProgram(int seed, bool isTangled)
    {
        _random = new Random(seed);
        _isTangled = isTangled;
        bool hasRoot = _random.Next(2) == 0;
        Time end = hasRoot ? Group(Agent, "", default, depth: 0) : Sequence("", default, depth: 0);
        Takes = Math.Max(Takes, end.Replayed);
    }

    private enum Work
    {
        Tool,
        Agent,
        AgentInTool,
        Query,
        Call,
        ToolsInCall,
    }

    /// <summary>The spans in the flat format. A call's prompt has as many tokens as its id says.</summary>
    public List<string> Spans { get; } = [];

    /// <summary>The start and the duration in the replay of each call, tool and query, by id, in microseconds.
    /// </summary>
    public SortedDictionary<int, (long Start, long Takes)> Steps { get; } = [];

    /// <summary>The microseconds of the whole replay.</summary>
    public long Takes { get; private set; }

    /// <summary>A span in the flat format; null stands for an operation that is not of generative AI.</summary>
    public static string SpanOf(int id, string parent, long start, long end, string? operation)
    {
        string attributes = operation is null
            ? "'db.system.name':'sqlite'"
            : Invariant($"'gen_ai.operation.name':'{operation}','gen_ai.usage.input_tokens':{id},")
                + "'gen_ai.usage.output_tokens':1";
        return Invariant($$$"""
            {'trace_id':'t','span_id':'{{{id}}}','parent_span_id':'{{{parent}}}','name':'{{{id}}}',
             'start_time':{{{start * 1000}}},'end_time':{{{end * 1000}}},'attributes':{ {{{attributes}}} }}
            """).Replace('\'', '"');
    }

    private long Gap() => _random.Next(3) * Tick;

    /// <summary>Longer than the stagger of branches, so that all of them begin before one ends.</summary>
    private long Duration() => _random.Next(2, 40) * Tick;

    private bool Tangles() => _isTangled && _random.Next(5) == 0;

    /// <summary>A call, and then stages of parallel branches, each of which waits for all of the stage before.
    /// </summary>
    private Time Sequence(string parent, Time start, int depth)
    {
        int first = _ids + 1;
        Time called = Run(Work.Call, parent, start, depth);
        Time end = called;
        for (int stages = _random.Next(4); stages > 0; stages--)
        {
            Time fork = Tangles() ? start.After(Duration()) : end.After(Gap());
            for (int branches = _random.Next(1, 4); branches > 0; branches--)
            {
                string named = Tangles() ? "" : parent;
                if (fork.Recorded >= called.Recorded && Tangles())
                {
                    named = Invariant($"{first}");
                }

                var work = (Work)_random.Next((int)Work.ToolsInCall + 1);
                end = end.Max(Run(work, named, fork.After(_random.Next(2) * Tick), depth));
            }
        }

        return end;
    }

    private Time Run(Work work, string parent, Time start, int depth) => work switch
    {
        Work.Agent when depth < MaxDepth => Group(Agent, parent, start, depth),
        Work.AgentInTool when depth < MaxDepth => Group(Tool, parent, start, depth),
        Work.ToolsInCall when depth < MaxDepth => ToolsInCall(parent, start, depth),
        Work.Call => Leaf(Chat, parent, start),
        Work.Query => Leaf(null, parent, start),
        _ => Leaf(Tool, parent, start),
    };

    private Time Leaf(string? operation, string parent, Time start)
    {
        int id = ++_ids;
        long recorded = Duration();
        long replayed = operation == Chat && !_isTangled ? Duration() : recorded;
        var end = new Time(start.Recorded + recorded, start.Replayed + replayed);
        Steps[id] = (start.Replayed, replayed);
        Write(id, parent, start, end, operation);
        if (_random.Next(4) == 0)
        {
            // Its HTTP request, which is no step.
            Spans.Add(SpanOf(++_ids, Invariant($"{id}"), start.Recorded + Tick, end.Recorded, null));
        }

        return end;
    }

    private Time Group(string operation, string parent, Time start, int depth, bool mayTangle = true)
    {
        int id = ++_ids;
        Time first = start.After(Gap());
        Time last = Sequence(Invariant($"{id}"), first, depth + 1);
        if (mayTangle && depth > 0 && Tangles())
        {
            // Its span is lost.
            return last;
        }

        Time end = mayTangle && Tangles() ? first.After(Duration()) : last.After(Gap());
        Write(id, parent, start, end, operation);
        return end;
    }

    /// <summary>The span of the call stays open for its tools. What is left after them is the model's time too.
    /// </summary>
    private Time ToolsInCall(string parent, Time start, int depth)
    {
        int id = ++_ids;
        long recorded = Duration();
        long replayed = _isTangled ? recorded : Duration();
        Steps[id] = (start.Replayed, replayed);
        var answered = new Time(start.Recorded + recorded, start.Replayed + replayed);
        Time end = Leaf(Tool, Invariant($"{id}"), answered);
        if (_random.Next(2) == 0)
        {
            Time next = _random.Next(2) == 0 ? answered.After(Tick) : end.After(Gap());
            end = end.Max(Group(Tool, Invariant($"{id}"), next, depth, mayTangle: false));
        }

        end = end with { Recorded = end.Recorded + (_isTangled ? 0 : Gap()) };
        Write(id, parent, start, end, Chat);
        return end;
    }

    private void Write(int id, string parent, Time start, Time end, string? operation)
    {
        Spans.Insert(_random.Next(Spans.Count + 1), SpanOf(id, parent, start.Recorded, end.Recorded, operation));
        Takes = Math.Max(Takes, end.Replayed);
    }

    /// <summary>An instant of the program in both runs, in microseconds.</summary>
    private readonly record struct Time(long Recorded, long Replayed)
    {
        public Time After(long micros) => new(Recorded + micros, Replayed + micros);

        public Time Max(Time other) => new(Math.Max(Recorded, other.Recorded), Math.Max(Replayed, other.Replayed));
    }
}

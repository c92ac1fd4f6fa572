using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Fleet;
using TaskSwarm.Serving.Requests;

namespace TaskSwarm.Serving.Engine;

/// <summary>Limits of an engine, with the names and defaults of vLLM's options.</summary>
/// <param name="Sequences">Most sequences that run at once (<c>max-num-seqs</c>).</param>
/// <param name="StepTokens">Most tokens of a step (<c>max-num-batched-tokens</c>).</param>
/// <param name="Blocks">Blocks of the KV cache.</param>
/// <param name="IsAsynchronous">Whether a step is planned when the one before it starts (<c>async-scheduling</c>), so
/// that an arrival waits for up to one more step.</param>
internal sealed record EngineLimits(int Sequences, int StepTokens, int Blocks, bool IsAsynchronous = true);

/// <summary>
/// An inference engine with continuous batching, by the rules of vLLM's scheduler: chunked prefill, preemption by
/// recomputation, and a cache of common prefixes. Deterministic, with exact arithmetic.
/// </summary>
/// <remarks>
/// Steps that only decode are alike until a sequence ends, a request enters or memory runs out: they are planned
/// together, and their time is a closed sum. So the cost follows from requests, not from steps, and the result is that
/// of single steps. All methods first carry out the steps that are over.
/// </remarks>
internal sealed class InferenceEngine(EngineLimits limits, StepTime initial)
{
    /// <summary>Most steps of a plan: sums of their times stay far below 64 bits.</summary>
    private const int MaxSteps = 4096;

    private readonly KvCache _cache = new(limits.Blocks);
    private readonly List<Sequence> _running = [];
    private readonly List<Sequence> _waiting = [];
    private readonly List<int> _admitted = [];
    private readonly List<ServedRequest> _served = [];
    private StepTime _time = initial;
    private StepTime _nextTime = initial;

    // The step in progress, its start in microseconds and further picoseconds, and how many alike are planned from it.
    private long _step;
    private SimTime _start;
    private long _startPicos;
    private int _planned;

    // Of the step in progress: its tokens, contexts that decode, and pairs of tokens in the attention of prompts.
    private long _tokens;
    private long _context;
    private long _pairs;

    /// <summary>Whether there is a step in progress.</summary>
    public bool IsBusy => _planned > 0;

    /// <summary>End of the planned steps, after which something may have changed; only while busy.</summary>
    public SimTime PlanEnd => Ceiling(_startPicos + Duration(_planned));

    public int Running => _running.Count;

    /// <summary>Number of requests that wait for a place in the batch.</summary>
    public int Waiting => _waiting.Count;

    public KvCache Cache => _cache;

    /// <summary>The requests that run or wait, as they were added.</summary>
    public IEnumerable<Request> Requests => Sequences.Select(s => s.Request);

    /// <summary>The same, with their progress.</summary>
    public IEnumerable<Sequence> Sequences => _running.Concat(_waiting).Where(s => !s.IsAborted);

    /// <summary>The load, for estimates of waiting times.</summary>
    public EngineLoad Load => new(
        Running, Waiting, _running.Sum(s => (long)s.Known) + _waiting.Sum(s => (long)s.Known),
        _running.Sum(s => s.IsDecoding ? 0L : s.Left) + _waiting.Sum(s => (long)s.Known));

    /// <summary>End of the last step; only while not busy.</summary>
    public SimTime IdleSince => Ceiling(_startPicos);

    /// <summary>Adds a request. With a target, it is admitted before those with later ones, as by vLLM's priorities.
    /// </summary>
    public void Add(Request request, SimTime now, SimTime? target = null)
    {
        Advance(now);
        var sequence = new Sequence(request) { EarliestStep = _step, Target = target };
        _waiting.Add(sequence);
        if (!IsBusy)
        {
            _start = now;
            _startPicos = 0;
            Schedule();
            return;
        }

        sequence.EarliestStep += limits.IsAsynchronous ? 2 : 1;
        if (_waiting.Count == 1 || target is not null)
        {
            // Behind others that wait and that it cannot pass, it changes nothing.
            _planned = (int)Math.Min(_planned, sequence.EarliestStep - _step);
        }
    }

    /// <summary>Gives up a request; a running one leaves the batch at the end of the step in progress.</summary>
    public void Abort(int request, SimTime now)
    {
        Advance(now);
        _waiting.RemoveAll(s => s.Request.Number == request);
        if (_running.Find(s => s.Request.Number == request) is { } sequence)
        {
            sequence.IsAborted = true;
        }

        // Whoever waited behind it may enter now.
        _planned = Math.Min(_planned, 1);
    }

    /// <summary>Loses all requests and the whole cache, as in a crash.</summary>
    public void Reset()
    {
        _running.Clear();
        _waiting.Clear();
        _admitted.Clear();
        _served.Clear();
        _cache.Reset();
        _planned = 0;
    }

    /// <summary>Sets the constants of all steps after the one in progress.</summary>
    public void ChangeTime(StepTime time, SimTime now)
    {
        Advance(now);
        _nextTime = time;
        _planned = Math.Min(_planned, 1);
    }

    /// <summary>Carries out the steps that are over.</summary>
    public void Advance(SimTime now)
    {
        while (IsBusy)
        {
            int over = StepsUntil(now);
            if (over == 0)
            {
                return;
            }

            FinishSteps(over);
            if (_planned == 0)
            {
                RemoveFinished();
                Schedule();
            }
        }
    }

    /// <summary>The requests that entered the batch for the first time since the last call.</summary>
    public int[] TakeAdmitted() => Drain(_admitted);

    /// <summary>The requests that were served since the last call, in order.</summary>
    public ServedRequest[] TakeServed() => Drain(_served);

    private static T[] Drain<T>(List<T> items)
    {
        T[] all = [.. items];
        items.Clear();
        return all;
    }

    private SimTime Ceiling(long picos) =>
        _start + new SimDuration((picos + StepTime.PerMicro - 1) / StepTime.PerMicro);

    /// <summary>Duration of the next steps of the plan, in picoseconds: while all sequences decode, every step adds a
    /// token to each context.</summary>
    private long Duration(long steps) => (steps * _time.Of(_tokens, _context, _pairs))
        + (_pairs > 0 ? 0 : _time.Context * _tokens * (steps * (steps - 1) / 2));

    private int StepsUntil(SimTime now)
    {
        // A plan is far shorter than 40 days.
        long micros = Math.Min((now - _start).Micros, 1L << 41);
        long elapsed = (micros * StepTime.PerMicro) - _startPicos;
        if (Duration(_planned) <= elapsed)
        {
            return _planned;
        }

        int over = 0;
        int notOver = _planned;
        while (notOver - over > 1)
        {
            int middle = (over + notOver) / 2;
            (over, notOver) = Duration(middle) <= elapsed ? (middle, notOver) : (over, middle);
        }

        return over;
    }

    private void FinishSteps(int steps)
    {
        long picos = _startPicos + Duration(steps);
        _start += new SimDuration(picos / StepTime.PerMicro);
        _startPicos = picos % StepTime.PerMicro;
        foreach (Sequence sequence in _running)
        {
            int generated = sequence.IsDecoding ? steps : 0;
            sequence.Computed += sequence.IsDecoding ? steps : sequence.Scheduled;
            if (!sequence.IsDecoding && sequence.Left == 0)
            {
                generated = 1;
                sequence.IsDecoding = true;
                sequence.FirstToken ??= Ceiling(_startPicos);
                _cache.Share(sequence, isFinished: false);
            }

            sequence.Generated += generated;
        }

        _context += _pairs > 0 ? 0 : _tokens * steps;
        _step += steps;
        _planned -= steps;
    }

    /// <summary>Removes what is complete or aborted from the batch.</summary>
    private void RemoveFinished()
    {
        SimTime now = Ceiling(_startPicos);
        foreach (Sequence sequence in _running)
        {
            if (sequence.IsAborted)
            {
                _cache.Release(sequence);
            }
            else if (sequence.IsFinished)
            {
                _served.Add(new ServedRequest(
                    sequence.Request.Number, sequence.FirstToken!.Value, now, sequence.Cached, sequence.Preemptions));
                _cache.Share(sequence, isFinished: true);
                _cache.Release(sequence);
            }
        }

        _running.RemoveAll(static s => s.IsAborted || s.IsFinished);
    }

    /// <summary>Plans the next step, and all after it that are alike.</summary>
    private void Schedule()
    {
        _time = _nextTime;
        int budget = limits.StepTokens;
        if (TryScheduleRunning(ref budget))
        {
            Admit(ref budget);
        }

        _tokens = 0;
        _pairs = 0;
        long sum = 0;
        int longest = 0;
        int decoding = 0;
        foreach (Sequence sequence in _running)
        {
            _tokens += sequence.Scheduled;
            if (sequence.IsDecoding)
            {
                sum += sequence.Computed;
                longest = Math.Max(longest, sequence.Computed);
                decoding++;
            }
            else
            {
                _pairs += (long)sequence.Scheduled * ((2L * sequence.Computed) + sequence.Scheduled);
            }
        }

        _context = _time.ContextOf(sum, longest, decoding);
        if (_running.Count == 0)
        {
            _planned = 0;
        }
        else if (_pairs > 0)
        {
            _planned = 1;
        }
        else
        {
            _planned = StepsAlike();
        }
    }

    /// <summary>Schedules the batch in order of admission. Without a free block, the sequence admitted last loses its
    /// blocks and returns to the front of the queue.</summary>
    /// <returns>Whether none was preempted.</returns>
    private bool TryScheduleRunning(ref int budget)
    {
        int before = _running.Count;
        for (int i = 0; i < _running.Count; i++)
        {
            Sequence sequence = _running[i];
            sequence.Scheduled = Math.Min(sequence.Left, budget);
            while (i < _running.Count && !_cache.TryGrow(sequence, sequence.Computed + sequence.Scheduled))
            {
                Sequence last = _running[^1];
                _running.RemoveAt(_running.Count - 1);
                _cache.Release(last);
                last.IsDecoding = false;
                last.EarliestStep = _step + 1;
                last.Preemptions++;
                _waiting.Insert(0, last);
            }

            budget -= i < _running.Count ? sequence.Scheduled : 0;
        }

        return _running.Count == before;
    }

    /// <summary>Admits requests while budget, places and memory allow.</summary>
    private void Admit(ref int budget)
    {
        if (_running.Count == 0 && _waiting.Count > 0)
        {
            // An engine without work does not wait for its plan.
            _step = Math.Max(_step, _waiting[0].EarliestStep);
        }

        while (_waiting.Count > 0 && _running.Count < limits.Sequences && budget > 0
            && _waiting[0].EarliestStep <= _step && NextWaiting() is var sequence && _cache.TryAdmit(sequence))
        {
            _waiting.Remove(sequence);
            _running.Add(sequence);
            sequence.Scheduled = Math.Min(sequence.Left, budget);
            budget -= sequence.Scheduled;
            if (sequence.Preemptions == 0)
            {
                sequence.Cached = sequence.Computed;
                _admitted.Add(sequence.Request.Number);
            }
        }
    }

    /// <summary>The first of the queue, or with targets the earliest one that may enter. Preempted ones come first.
    /// </summary>
    private Sequence NextWaiting() => _waiting[0] is { Target: not null, Preemptions: 0 }
        ? _waiting.Where(s => s.EarliestStep <= _step).MinBy(s => s.Target ?? SimTime.Never)!
        : _waiting[0];

    /// <summary>The steps until a sequence ends, a request may enter, or memory runs out.</summary>
    private int StepsAlike()
    {
        int steps = MaxSteps;
        foreach (Sequence sequence in _running)
        {
            steps = Math.Min(steps, sequence.Request.Output - sequence.Generated);
        }

        foreach (Sequence next in _waiting)
        {
            steps = next.EarliestStep > _step ? (int)Math.Min(steps, next.EarliestStep - _step) : steps;
            if (next.Target is null)
            {
                // Nobody behind it can pass it.
                break;
            }
        }

        int fitting = 1;
        int tooMany = steps + 1;
        while (tooMany - fitting > 1)
        {
            // Memory mostly suffices, so the whole plan is tried first.
            int tried = tooMany > steps ? steps : (fitting + tooMany) / 2;
            int lacking = _running.Sum(s => KvCache.Lacking(s, s.Computed + tried));
            (fitting, tooMany) = lacking <= _cache.Available ? (tried, tooMany) : (fitting, tried);
        }

        return fitting;
    }
}

internal sealed class Sequence(Request request)
{
    public Request Request { get; set; } = request;

    /// <summary>The first step for which it can be planned.</summary>
    public long EarliestStep { get; set; }

    /// <summary>Orders the queue, the earliest first; null for the order of arrival.</summary>
    public SimTime? Target { get; set; }

    /// <summary>Tokens of its output so far.</summary>
    public int Generated { get; set; }

    /// <summary>Tokens whose keys and values are in memory.</summary>
    public int Computed { get; set; }

    /// <summary>Tokens of the planned step.</summary>
    public int Scheduled { get; set; }

    /// <summary>Whether its prompt is computed, so that each step adds a token.</summary>
    public bool IsDecoding { get; set; }

    public bool IsAborted { get; set; }

    public SimTime? FirstToken { get; set; }

    public int Preemptions { get; set; }

    /// <summary>Tokens of its prompt that were cached when it was first admitted.</summary>
    public int Cached { get; set; }

    /// <summary>Blocks of its own.</summary>
    public int Blocks { get; set; }

    /// <summary>Number of the cached segments of its prompt that it uses.</summary>
    public int Segments { get; set; }

    /// <summary>Tokens in these segments.</summary>
    public int SharedTokens { get; set; }

    /// <summary>Tokens of its prompt and of its output so far.</summary>
    public int Known => Request.Prompt + Generated;

    /// <summary>Tokens of its prompt that have been read. Those that a preemption repeats count once.</summary>
    public int Input => Generated > 0 ? Request.Prompt : Computed;

    /// <summary>Tokens still to be computed before the next token of output.</summary>
    public int Left => Known - Computed;

    public bool IsFinished => Generated >= Request.Output;
}

internal readonly record struct ServedRequest(
    int Request, SimTime FirstToken, SimTime End, int Cached, int Preemptions);

using System.Collections.Immutable;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Requests;
using static System.FormattableString;

namespace TaskSwarm.Serving.Sessions;

/// <summary>Draws one session of a pipeline: the rounds of its loops, the lengths of its calls, and every attempt that
/// its checkers may ask for.</summary>
/// <param name="pipeline">The steps.</param>
/// <param name="sections">The scenario.</param>
/// <param name="stream">The index of the stream.</param>
/// <param name="random">The random numbers of the stream's steps.</param>
/// <param name="room">The greatest <see cref="Size"/> that it may have.</param>
internal sealed class SessionGenerator(
    Pipeline pipeline, ServingSections sections, int stream, RandomStream random, long room)
{
    /// <summary>Segments of prompts that take as much memory as a call.</summary>
    private const int SegmentsPerCall = 50;

    /// <summary>Tokens at which a growing prompt is cut, far beyond every context, so that sums stay integers.
    /// </summary>
    private const int LongestPrompt = 100_000_000;

    private readonly ArrivalsSection _arrivals = sections.Requests[stream].Arrivals!;
    private readonly List<SessionStep> _steps = [];
    private readonly List<Request> _calls = [];

    /// <summary>For each entry, the step that its successors wait for, and how many steps it has had.</summary>
    private readonly int[] _ends = new int[pipeline.Entries.Count];
    private readonly int[] _uses = new int[pipeline.Entries.Count];

    /// <summary>For each entry, the prompts and answers of its latest calls.</summary>
    private readonly Dictionary<int, ImmutableArray<PrefixSegment>[]> _contexts = [];

    /// <summary>For the first entry of a loop, what it continues of the round before.</summary>
    private readonly Dictionary<int, ImmutableArray<PrefixSegment>[]?> _carried = [];

    /// <summary>The end of the round before, for which the next step has to wait.</summary>
    private int? _lastRound;
    private string _name = "";
    private long _segments;

    /// <summary>The memory that the session takes, in calls.</summary>
    public long Size => Math.Max(_steps.Count, _calls.Count + (_segments / SegmentsPerCall));

    /// <summary>The session; null if there is no room for it.</summary>
    public DrawnSession? Draw(string name, SimTime arrival)
    {
        _name = name;
        Add(pipeline.Parts);
        return Size > room
            ? null
            : new DrawnSession(
                [.. _calls.Select(call => call with { Arrival = arrival })], new SessionGraph(name, [.. _steps]));
    }

    private void Add(IReadOnlyList<PipelinePart> parts)
    {
        foreach (PipelinePart part in parts)
        {
            SessionStepSection last = pipeline.Entries[part.Last].Section;
            if (part.Repeated.Count == 0)
            {
                AddStep(part.Last);
            }
            else if (last.Loop is { } loop)
            {
                AddRounds(part, loop);
            }
            else
            {
                AddAttempts(part, last.Checker!);
            }

            foreach (int entry in part.Entries)
            {
                _ends[entry] = _steps.Count - 1;
            }
        }
    }

    private void AddRounds(PipelinePart part, LoopSection loop)
    {
        int rounds = loop.Min;
        while (rounds < (loop.Max ?? int.MaxValue) && random.NextDouble() >= 1 / (loop.Mean - loop.Min + 1))
        {
            rounds++;
        }

        PipelineEntry last = pipeline.Entries[part.Last];
        int from = last.From!.Value;
        ImmutableArray<PrefixSegment>[]? ofOuterLoop = _carried.GetValueOrDefault(from);
        Add(part.Repeated);
        for (int round = 1; round < rounds && Size <= room; round++)
        {
            _lastRound = _steps.Count - 1;
            _carried[from] = last.Carried is int carried ? _contexts[carried] : ofOuterLoop;
            Add(part.Repeated);
        }

        _carried[from] = ofOuterLoop;
    }

    /// <summary>All attempts have the same lengths, so a later prompt does not depend on which of them has passed.
    /// </summary>
    private void AddAttempts(PipelinePart part, StepCheckerSection checker)
    {
        int start = _steps.Count;
        Add(part.Repeated);
        int length = _steps.Count - start;
        int last = start + (length * (checker.Retries + 1)) - 1;
        _steps[^1] = _steps[^1] with
        {
            Check = DrawCheck(part.Last, new(pipeline.Entries[part.Last].From!.Value, start, last, true, false)),
        };
        while (_steps.Count <= last && Size <= room)
        {
            int shift = _steps.Count - start;
            foreach ((int place, SessionStep step) in _steps.GetRange(start, length).Index())
            {
                StepCheck? check = step.Check is { } first
                    ? DrawCheck(step.Entry, first with { Start = first.Start + shift, Last = first.Last + shift })
                    : null;
                int InThisAttempt(int awaited) => awaited < start ? awaited : awaited + shift;
                _steps.Add(step with
                {
                    After = place == 0 ? [_steps.Count - 1] : [.. step.After.Select(InThisAttempt)],
                    Work = Repeat(step, start, shift),
                    Check = place == length - 1 ? check! with { Last = last } : check,
                });
            }
        }
    }

    private StepCheck DrawCheck(int entry, StepCheck check)
    {
        StepCheckerSection checker = pipeline.Entries[entry].Section.Checker!;
        double chance = random.NextDouble();
        return check with { PassesRight = chance >= checker.FalseReject, PassesWrong = chance < checker.FalseAccept };
    }

    /// <summary>The work of a step of the attempt that begins at <paramref name="start"/>, so many steps later. The
    /// version of a segment counts the steps up to the one that writes it.</summary>
    private StepWork Repeat(SessionStep step, int start, int shift)
    {
        PrefixSegment Renew(PrefixSegment old) =>
            old.Version > start ? old with { Version = old.Version + shift } : old;
        return step.Work switch
        {
            StepWork.Tool tool => tool with { Name = NextNameOf(step.Entry) },
            StepWork.Calls calls => AddCalls(
                step.Entry,
                _calls.GetRange(calls.First, calls.Count)
                    .ConvertAll(call => call with { Prefix = [.. call.Prefix.Select(Renew)] })),
            StepWork.Pause pause => pause,
        };
    }

    private void AddStep(int entry)
    {
        SessionStepSection section = pipeline.Entries[entry].Section;
        ImmutableArray<int> after = _lastRound is int before
            ? [before]
            : [.. pipeline.Entries[entry].After.Select(awaited => _ends[awaited]).Distinct()];
        _lastRound = null;
        StepWork work = section.Takes is { } takes
            ? new StepWork.Tool(NextNameOf(entry), takes, section.Capacity)
            : AddCalls(entry, DrawCalls(entry));
        _steps.Add(new SessionStep(after, work) { Entry = entry });
    }

    private List<Request> DrawCalls(int index)
    {
        PipelineEntry entry = pipeline.Entries[index];
        ImmutableArray<PrefixSegment>[] earlier = _carried.GetValueOrDefault(index)
            ?? (entry.Continues is int continued ? _contexts[continued] : [_arrivals.PrefixOf(stream)]);
        var contexts = new ImmutableArray<PrefixSegment>[entry.Models.Count];
        var calls = new List<Request>();
        int asked = 0;
        foreach ((int i, ImmutableArray<int> models) in entry.Models.Index())
        {
            // Voters get the same question.
            asked = i > 0 && entry.Section.Votes is not null ? asked : Length(entry.Section.Prompt);
            int output = Length(entry.Section.Output);
            var own = new PrefixSegment((long)(random.NextUInt64() >> 1), asked + output, Version: _steps.Count + 1);
            ImmutableArray<PrefixSegment> before = earlier[i % earlier.Length];
            int prompt = (int)Math.Min(LongestPrompt, before.Sum(segment => (long)segment.Tokens) + asked);
            contexts[i] = pipeline.Continued.Contains(index) ? before.Add(own) : before;
            calls.Add(new Request(0, stream, SimTime.Zero, prompt, output) { Prefix = contexts[i], Models = models });
        }

        _contexts[index] = contexts;
        return calls;
    }

    /// <summary>Gives calls their names and their chances of right answers, as those of the next step.</summary>
    private StepWork.Calls AddCalls(int entry, List<Request> calls)
    {
        SessionStepSection section = pipeline.Entries[entry].Section;
        bool isVote = section.Votes is not null;
        string name = NextNameOf(entry);
        ulong question = random.NextUInt64();
        foreach ((int i, Request call) in calls.Index())
        {
            string part = isVote ? sections.Models[call.Models[0]].Name : Invariant($"{i + 1}");
            _segments += call.Prefix.Length;
            _calls.Add(call with
            {
                Role = new CallRole(calls.Count == 1 ? name : $"{name}/{part}", _steps.Count, entry, section.Task),
                AnswerSeed = isVote ? question : random.NextUInt64(),
            });
        }

        int needed = section.Votes?.Value ?? section.First ?? section.Count;
        return new StepWork.Calls(_calls.Count - calls.Count, calls.Count, needed, isVote);
    }

    private string NextNameOf(int entry)
    {
        string name = $"{_name}/{pipeline.Entries[entry].Section.Name.Value}";
        return ++_uses[entry] == 1 ? name : Invariant($"{name}#{_uses[entry]}");
    }

    private int Length(int? mean) => ArrivalGenerator.Length(mean!.Value, _arrivals.Spread, random);
}

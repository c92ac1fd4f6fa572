using System.Collections.Immutable;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Requests;

namespace TaskSwarm.Serving.Sessions;

/// <summary>What one arrival brings, as it was drawn or read from a trace.</summary>
/// <param name="Calls">All calls that it may make, without numbers, in the order of their steps.</param>
/// <param name="Graph">When they are made.</param>
internal readonly record struct DrawnSession(ImmutableArray<Request> Calls, SessionGraph Graph)
{
    public static DrawnSession Of(Request single) => new([single], SessionGraph.OfOneCall);
}

/// <summary>
/// The steps of one session and their dependencies. Each round of a loop and each possible attempt has steps of its
/// own, so a step runs at most once, and waits only for steps before it.
/// </summary>
internal sealed class SessionGraph
{
    private readonly List<int>?[] _successors;

    /// <param name="name">See <see cref="Name"/>.</param>
    /// <param name="steps">See <see cref="Steps"/>.</param>
    public SessionGraph(string? name, ImmutableArray<SessionStep> steps)
    {
        Name = name;
        Steps = steps;
        _successors = new List<int>?[steps.Length];
        for (int step = 0; step < steps.Length; step++)
        {
            foreach (int before in steps[step].After)
            {
                (_successors[before] ??= []).Add(step);
            }
        }
    }

    /// <summary>The graph of an independent request.</summary>
    public static SessionGraph OfOneCall { get; } = new(null, [new SessionStep([], new StepWork.Calls(0, 1, 1))]);

    /// <summary>The name of a job, whose deadline and budget apply to all its steps together. Null for a single request
    /// and for a conversation, where they apply to each request.</summary>
    public string? Name { get; }

    public ImmutableArray<SessionStep> Steps { get; }

    /// <summary>The graph of a conversation, from the pause before each turn.</summary>
    public static SessionGraph OfTurns(IEnumerable<SimDuration> pauses) => new(
        null,
        [
            .. pauses.Select((pause, turn) =>
                new SessionStep(turn == 0 ? [] : [turn - 1], new StepWork.Calls(turn, 1, 1)) { Delay = pause }),
        ]);

    /// <summary>The steps that wait for a step, in ascending order.</summary>
    public IReadOnlyList<int> SuccessorsOf(int step) => _successors[step] ?? [];

    /// <summary>The graph of a job for reports, given its first request. What waits for the last check waits for
    /// whichever has passed.</summary>
    public JobGraph Describe(Request first)
    {
        ILookup<int?, int> checks = Steps.Index().ToLookup(step => step.Item.Check?.Last, step => step.Index);
        JobStep Of(SessionStep step) => new(
            [.. step.After.Union(step.After.SelectMany(before => checks[before]))], step.Delay,
            step.Work is StepWork.Calls calls
                ? [.. Enumerable.Range(first.Number + calls.First, calls.Count).Select(number => new TaskId(number))]
                : [],
            (step.Work as StepWork.Tool)?.Name, (step.Work as StepWork.Pause)?.Before);
        return new JobGraph(Name!, first.Arrival, [.. Steps.Select(Of)]);
    }
}

/// <summary>A step of a session.</summary>
/// <param name="After">The indices of the steps that must have ended, each once.</param>
/// <param name="Work">What it does.</param>
internal sealed record SessionStep(ImmutableArray<int> After, StepWork Work)
{
    /// <summary>The index of its entry in the stream's <c>steps</c>; 0 in a stream without them.</summary>
    public int Entry { get; init; }

    /// <summary>Time from the end of the last step that it waits for, or from the arrival, until it begins.</summary>
    public SimDuration Delay { get; init; }

    /// <summary>What it decides as a checker; null for other steps.</summary>
    public StepCheck? Check { get; init; }
}

/// <summary>What a step does.</summary>
internal closed record StepWork
{
    /// <summary>Calls of models.</summary>
    /// <param name="First">The <see cref="Request.Place"/> of the first one; the others follow it.</param>
    /// <param name="Count">Their number.</param>
    /// <param name="Needed">The answers after which the step ends. In a vote, so many calls are made, and the others
    /// replace those whose models are down.</param>
    /// <param name="IsVote">Whether the step has one result, that of the majority.</param>
    public sealed record Calls(int First, int Count, int Needed, bool IsVote = false) : StepWork;

    /// <summary>A tool, which needs no instance.</summary>
    /// <param name="Name">The name of this use of it.</param>
    /// <param name="Takes">Its time.</param>
    /// <param name="Capacity">Most uses at once by the steps of one entry, in all sessions; null for no limit.</param>
    public sealed record Tool(string Name, SimDuration Takes, int? Capacity) : StepWork;

    /// <summary>Nothing: the step ends after its <see cref="SessionStep.Delay"/>.</summary>
    /// <param name="Before">The name of the step that it delays.</param>
    public sealed record Pause(string Before) : StepWork;
}

/// <summary>The check at the end of an attempt. The next attempt waits for it, and is skipped if it passes.</summary>
/// <param name="Of">The <see cref="SessionStep.Entry"/> whose answers it judges.</param>
/// <param name="Start">The index of the attempt's first step.</param>
/// <param name="Last">The index of the check of the last attempt, for which all later steps wait.</param>
/// <param name="PassesRight">Whether it passes if those answers are right.</param>
/// <param name="PassesWrong">Whether it passes if one of them is wrong.</param>
internal sealed record StepCheck(int Of, int Start, int Last, bool PassesRight, bool PassesWrong);

/// <summary>The part that a request has in a job.</summary>
/// <param name="Name">The name of its task.</param>
/// <param name="Step">The index of its step in the <see cref="SessionGraph"/>.</param>
/// <param name="Entry">See <see cref="SessionStep.Entry"/>.</param>
/// <param name="Task">Its type of task; null for that of its stream.</param>
internal sealed record CallRole(string Name, int Step, int Entry, string? Task);

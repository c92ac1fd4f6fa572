using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Requests;
using TaskSwarm.Serving.Sessions;

namespace TaskSwarm.Serving.Traces;

/// <summary>Makes the steps of a trace into those that a router runs.</summary>
internal static class TracedSessions
{
    /// <summary>A session.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="traced">Its steps.</param>
    /// <param name="requestOf">Makes a request without a role.</param>
    public static DrawnSession Of(string name, IReadOnlyList<TracedStep> traced, Func<TracedCall, Request> requestOf)
    {
        var calls = new List<Request>();
        var steps = new List<SessionStep>();
        foreach (TracedStep step in traced)
        {
            string fullName = $"{name}/{step.Name}";
            StepWork work = step switch
            {
                { Call: not null } => new StepWork.Calls(calls.Count, Count: 1, Needed: 1),
                { Takes: long micros } => new StepWork.Tool(fullName, new SimDuration(micros), Capacity: null),
                _ => new StepWork.Pause(fullName),
            };
            if (step.Call is { } call)
            {
                // Many calls may be on one line, from which their seeds come.
                Request request = requestOf(call);
                calls.Add(request with
                {
                    Role = new CallRole(fullName, steps.Count, Entry: 0, Task: null),
                    AnswerSeed = StableHash.Mix(StableHash.Combine(request.AnswerSeed, StableHash.Of(fullName))),
                });
            }

            steps.Add(new SessionStep(step.After, work) { Delay = new SimDuration(step.Delay) });
        }

        return new DrawnSession([.. calls], new SessionGraph(name, [.. steps]));
    }
}

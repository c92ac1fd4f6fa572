using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Fleet;
using TaskSwarm.Serving.Requests;
using TaskSwarm.Serving.Routing;

namespace TaskSwarm.Serving.Sessions;

/// <summary>
/// Gives each call a target: the time by which its session should end, which is its arrival plus a multiple of its
/// work, done and left. Engines admit the earliest target first. So a short session passes a long one, but only until
/// that has been slowed down by the multiple, and none starves. Work is the seconds of calls on an idle instance.
/// </summary>
internal sealed class SessionTargets(ServingPlan plan, ExpectedOutputs outputs)
{
    /// <summary>The multiple.</summary>
    private const double Stretch = 3;

    /// <summary>By stream and entry of its steps, the work that finished sessions had left at such a call.</summary>
    private readonly SortedDictionary<(int Stream, int Entry), (double Seconds, long Calls)> _left = [];

    /// <summary>The priority of the tasks of some requests that a session sends together: the milliseconds by which
    /// their release is past their target.</summary>
    public int PriorityOf(OpenSession session, IReadOnlyList<Request> requests, SimTime release)
    {
        if (!plan.RanksCalls || requests is not [Request first, ..])
        {
            return 0;
        }

        // A conversation waits for a person, so each of its turns stands by itself.
        double left = requests.Sum(request => WorkOf(request, outputs.Of(request)));
        double slack = Stretch * left;
        if (first.Role is not null)
        {
            (double seconds, long calls) = _left.GetValueOrDefault((first.Stream, first.Entry));
            left = Math.Max(left, seconds / Math.Max(1, calls));
            slack = (first.Arrival - release).Seconds + (Stretch * (session.Work + left));
            session.WorkAtCalls.Add((first.Entry, session.Work));
        }

        return (int)Math.Clamp(-1000 * slack, -int.MaxValue, int.MaxValue);
    }

    public void NoteAnswer(OpenSession session, Request request) =>
        session.Work += plan.RanksCalls ? WorkOf(request, request.Output) : 0;

    /// <summary>Learns from a session that is done.</summary>
    public void NoteDone(OpenSession session)
    {
        foreach ((int entry, double work) in session.WorkAtCalls)
        {
            (int, int) step = (plan.Requests[session.Number].Stream, entry);
            (double seconds, long calls) = _left.GetValueOrDefault(step);
            _left[step] = (seconds + session.Work - work, calls + 1);
        }
    }

    private double WorkOf(Request request, double output)
    {
        InstancePlan instance = plan.Sorts.FirstOrDefault(sort => request.Allows(sort.Model), plan.Sorts[0]);
        LatencyEstimate idle = instance.Expect(load: default, request.Prompt, cached: 0, output);
        return idle.FirstToken + (idle.PerToken * output);
    }
}

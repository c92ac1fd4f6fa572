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
    private static readonly double Stretch = double.Parse(Environment.GetEnvironmentVariable("STRETCH") ?? "3");

    /// <summary>By stream and entry of its steps, the work that finished sessions have had after such a call.</summary>
    private readonly SortedDictionary<(int Stream, int Entry), (double Seconds, long Calls)> _left = [];

    /// <summary>The priority of a request's task: the milliseconds by which its release is past its target.</summary>
    public int PriorityOf(OpenSession session, Request request, SimTime release)
    {
        if (!plan.RanksCalls || Stretch < 0)
        {
            return 0;
        }

        // A conversation waits for a person, so each of its turns stands by itself.
        (double seconds, long calls) = _left.GetValueOrDefault((request.Stream, request.Entry));
        double own = WorkOf(request, outputs.Of(request));
        double slack = request.Role is null
            ? Stretch * own
            : (request.Arrival - release).Seconds + (Stretch * (session.Work + own + (seconds / Math.Max(1, calls))));
        return (int)Math.Clamp(-1000 * slack, -int.MaxValue, int.MaxValue);
    }

    public void NoteAnswer(OpenSession session, Request request)
    {
        if (plan.RanksCalls && request.Role is not null)
        {
            session.Work += WorkOf(request, request.Output);
            session.WorkAtAnswers.Add((request.Entry, session.Work));
        }
    }

    /// <summary>Learns from a session that is done.</summary>
    public void NoteDone(OpenSession session)
    {
        foreach ((int entry, double work) in session.WorkAtAnswers)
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

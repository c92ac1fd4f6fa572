using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Agents;

/// <summary>
/// Tells the dispatcher of a worker's travel and changes of speed. A central planner gets places and speeds. Under
/// <see cref="CrewPlan.PlansByBids"/> it gets only the times that follow from them; see <see cref="ReportedTimes"/>.
/// </summary>
internal sealed class WorkerReports(WorkerPlanView member, WorkQueue queue)
{
    /// <summary>Whether the dispatcher has yet to hear that the worker's times have changed.</summary>
    private bool _hasNews;

    /// <summary>Whether it has yet to hear how long a waiting task takes since then.</summary>
    private bool _owesDuration;

    /// <summary>Whether <see cref="SendTimes"/> has anything to tell.</summary>
    public bool AreTimesDue => _hasNews || (_owesDuration && queue.Jobs.Any(ShowsPace));

    /// <param name="context">The worker's context.</param>
    /// <param name="leg">The worker's new leg.</param>
    /// <param name="leftAt">When it gave up its previous leg.</param>
    public void SendLeg(AgentContext context, Leg leg, SimTime leftAt)
    {
        IMessage report = leg switch
        {
            _ when !member.Plan.PlansByBids => new LegChanged(leg, context.Now),
            { Goal: >= 0 } => new ArrivalExpected(leg.Goal, leg.Until, context.Now),
            _ when leg.To == member.Self.Home => new ArrivalExpected(ArrivalExpected.Home, leg.Until, context.Now),
            _ => new ArrivalExpected(ArrivalExpected.Nowhere, leftAt, context.Now),
        };
        context.Send(DispatcherId, report);
    }

    public void OnSpeedChanged(AgentContext context)
    {
        if (member.Plan.PlansByBids)
        {
            _hasNews = true;
        }
        else
        {
            context.Send(DispatcherId, new SpeedChanged(context.SpeedFactor));
        }
    }

    public void SendTimes(AgentContext context, QueueForecast forecast)
    {
        IEnumerable<AwardProgress> running =
            from job in queue.Jobs
            where job is { Running: true, Committed: false, IsTeamwork: false, IsRemake: false }
            select new AwardProgress(
                job.Id, job.Start, queue.ExpectedEndOf(job, context.Now, context.SpeedFactor), HasBegun: true);
        IEnumerable<AwardProgress> waiting = forecast.Waiting.Select((queued, at) =>
            new AwardProgress(new TaskId(queued.Task), forecast.StartOf(at), forecast.EndOf(at), HasBegun: false));
        context.Send(
            DispatcherId,
            new TimesExpected([.. running.Concat(waiting).OrderBy(static times => times.Task.Number)], _hasNews));
        _hasNews = false;
        _owesDuration = !queue.Jobs.Any(ShowsPace);
    }

    private bool ShowsPace(Job job) => job is { Running: false, IsRemake: false } && member.MicrosOf(job) > 0;
}

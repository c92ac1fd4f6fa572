using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>Tracks whether a run has been ended early, and works out why it stops.</summary>
internal sealed class RunStopReasonTracker(RunCore run)
{
    private Reason? _reason;

    public RunFailure? Failure { get; private set; }

    public bool HasEnded => _reason is not null;

    public void End(Reason reason) => _reason = reason;

    public void Fail(RunFailure failure)
    {
        // All failures of a run lie in its last window; the earliest is reported.
        if (Failure is null || failure.Time < Failure.Time)
        {
            Failure = failure;
        }

        End(new CommonEnding.Failed());
    }

    public RunStateAtStop Stop(bool interrupted)
    {
        run.Readers.Trail?.CatchUp();
        string? unanswered = run.Questions.Unanswered;
        bool isFailureResumable = Failure is not null && run.IsWindowDropped;
        interrupted |= unanswered is not null || isFailureResumable;
        if (interrupted)
        {
            run.ForgetOpenWindow();
        }

        bool early = interrupted || HasEnded || run.NextEvent == SimTime.Never;
        SimTime end = early ? SimTime.Min(run.Window.End, run.Simulation.End) : run.Simulation.End;
        if (!interrupted)
        {
            run.Readers.Inspect(end + new SimDuration(1), isEnd: true);
        }

        Reason interruption = unanswered is null ? new CommonEnding.Interrupted() : Reason.FromText(unanswered);
        Reason reason = interrupted && !isFailureResumable ? interruption : _reason ?? WhyOver(end);
        return new RunStateAtStop(end, interrupted, reason, Failure, run.Commits.Events, run.Commits.Traffic)
        {
            IsFailureResumable = isFailureResumable,
        };
    }

    private CommonEnding WhyOver(SimTime end) => end < run.Simulation.End
        ? new CommonEnding.NoEventsLeft(FindLostLeader())
        : new CommonEnding.OutOfTime(FindLostLeader());

    private LostLeader? FindLostLeader()
    {
        foreach ((int number, AgentBlueprint agent) in
            run.Simulation.Agents.Index().Where(static a => a.Item.IsLeader))
        {
            var leader = new AgentId(number);
            if (run.World.HasLeft(leader))
            {
                return new LostLeader(agent.Name, IsJournalCutOff: false);
            }

            if (run.Simulation.ProtocolOf(leader) is not null && run.World.DownSince(leader) < SimTime.Never)
            {
                return new LostLeader(agent.Name, IsJournalCutOff: true);
            }
        }

        return null;
    }
}

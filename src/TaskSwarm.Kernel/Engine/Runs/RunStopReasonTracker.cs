using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>Tracks whether a run has been ended early, and works out why it stops.</summary>
internal sealed class RunStopReasonTracker(RunCore run)
{
    public const string FailureReason = "an error has stopped the run";

    public const string OutOfTime = "end of the simulated time";

    /// <summary>How a reason ends if the leader is lost for good.</summary>
    public const string LeaderLostEnd = " was lost, and nobody took over";

    private string? _reason;

    public RunFailure? Failure { get; private set; }

    public bool HasEnded => _reason is not null;

    public void End(string reason) => _reason = reason;

    public void Fail(RunFailure failure)
    {
        // All failures of a run lie in its last window; the earliest is reported.
        if (Failure is null || failure.Time < Failure.Time)
        {
            Failure = failure;
        }

        End(FailureReason);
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

        string reason = interrupted && !isFailureResumable ? unanswered ?? "interrupted" : WhyEnded(end);
        return new RunStateAtStop(end, interrupted, reason, Failure, run.Commits.Events, run.Commits.Traffic)
        {
            IsFailureResumable = isFailureResumable,
        };
    }

    private string WhyEnded(SimTime end) =>
        _reason ?? ((end < run.Simulation.End ? "no events left" : OutOfTime) + LostLeader());

    /// <summary>
    /// The clause to add to the reason for the end if the run was left without a leader; otherwise empty.
    /// </summary>
    private string LostLeader()
    {
        foreach ((int number, AgentBlueprint agent) in
            run.Simulation.Agents.Index().Where(static a => a.Item.IsLeader))
        {
            var leader = new AgentId(number);
            if (run.World.HasLeft(leader))
            {
                return $"; {agent.Name}{LeaderLostEnd}";
            }

            if (run.Simulation.ProtocolOf(leader) is not null && run.World.DownSince(leader) < SimTime.Never)
            {
                return $"; nobody replaced {agent.Name}, since no agent could reach its journal";
            }
        }

        return "";
    }
}

using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Agents;

/// <summary>
/// Keeps the award of a running coalition task while a member is silent. The members work side by side, so the
/// reachable members are asked whether any member has stopped. The wait is at most as long as the work that a restart
/// would discard, which at worst doubles the loss (ski rental; Karlin, Manasse, Rudolph and Sleator, Algorithmica 3,
/// 1988).
/// </summary>
internal sealed class SilentTeams(CrewState crew, ContractNetInitiator contractNet)
{
    /// <summary>The awards that are kept, by task.</summary>
    private readonly SortedDictionary<int, (int Attempt, SimTime Until)> _kept = [];

    public bool IsKept(int task) => _kept.TryGetValue(task, out (int Attempt, SimTime Until) kept)
        && kept.Attempt == contractNet.AttemptOf(new TaskId(task)) && crew[task].Phase == TaskPhase.Running;

    /// <summary>
    /// Keeps the award of a silent agent's task if it is a running coalition task; returns whether it is kept.
    /// </summary>
    public bool Keep(AgentContext context, int task)
    {
        TaskProgress progress = crew[task];
        if (progress is not { Phase: TaskPhase.Running, Team.Count: > 1 })
        {
            return false;
        }

        if (!IsKept(task))
        {
            _kept[task] = (contractNet.AttemptOf(new TaskId(task)), context.Now + (context.Now - progress.Start));
            Ask(context, task);
        }

        return true;
    }

    /// <summary>Resumes asking about the kept awards, because a crash loses the timers.</summary>
    public void OnRestart(AgentContext context)
    {
        foreach (int task in _kept.Keys.Where(IsKept))
        {
            Ask(context, task);
        }
    }

    public void OnTimer(AgentContext context, AskTag tag)
    {
        if (!_kept.TryGetValue(tag.Task, out (int Attempt, SimTime Until) kept) || kept != (tag.Attempt, tag.Until))
        {
            return;
        }

        if (!IsKept(tag.Task) || crew[tag.Task].Team.All(crew.IsUp))
        {
            _kept.Remove(tag.Task);
        }
        else if (context.Now < kept.Until)
        {
            Ask(context, tag.Task);
        }
        else
        {
            GiveUp(context, tag.Task);
        }
    }

    public void OnBroken(AgentContext context, TeamBroken broken)
    {
        if (IsKept(broken.Task) && _kept[broken.Task].Attempt == broken.Attempt)
        {
            GiveUp(context, broken.Task);
        }
    }

    private void Ask(AgentContext context, int task)
    {
        (int attempt, SimTime until) = _kept[task];
        IReadOnlyList<int> team = crew[task].Team;
        context.Broadcast([.. team.Where(crew.IsUp).Select(AgentOf)], new TeamQuery(task, attempt, team));
        context.Schedule(crew.Plan.ContractNet.Heartbeat, new AskTag(task, attempt, until));
    }

    private void GiveUp(AgentContext context, int task)
    {
        _kept.Remove(task);
        contractNet.Reannounce(context, new TaskId(task), ReasonCode.TeamMemberLost);
    }

    internal sealed record AskTag(int Task, int Attempt, SimTime Until) : IUnrecordedMessage;
}

/// <summary>
/// Asks a coalition member whether all members are still working. Only a negative answer is sent, as
/// <see cref="TeamBroken"/>.
/// </summary>
internal sealed record TeamQuery(int Task, int Attempt, IReadOnlyList<int> Team) : IUnrecordedMessage;

/// <summary>Reports that a member of a coalition has stopped.</summary>
internal sealed record TeamBroken(int Task, int Attempt) : IUnrecordedMessage;

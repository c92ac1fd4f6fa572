using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Experiments.Storms;

/// <summary>Judges the tasks that a run has left undone only because of its storm.</summary>
/// <param name="calm">The run without the storm.</param>
/// <param name="run">The run with it.</param>
/// <param name="due">The instant by which even a single agent would have done all that the storm has left.</param>
internal sealed class LivenessCheck(StormRun calm, StormRun run, SimTime due)
{
    private readonly AgentId[] _initiators = [.. calm.Initiators];
    private readonly Survivors _survivors = new(run, calm.Initiators);
    private readonly IReadOnlyList<LoadPlace> _loads = run.Core.Loads.Places;

    private TaskLedger Ledger => run.Ended.Ledger;

    private TreeStaffing Trees => field ??= new TreeStaffing(calm, run, _survivors);

    /// <summary>A task that waits for an undone input is judged by that input.</summary>
    public IEnumerable<StormFinding> Findings() =>
        from undone in Shortfall.Of(run.Ended).Undone
        from task in undone.Tasks
        where IsDemanded(task) && InputsOf(task.Id).All(static input => input.State == TaskState.Done)
        select Judge(task, SimTimeFormatter.Of(run.Simulation).TextOf(undone.Why.Words));

    /// <summary>The tasks that are undone only because of the storm, whatever the verdict on them.</summary>
    public TaskId[] Undone() =>
    [
        .. Shortfall.Of(run.Ended).Undone.SelectMany(static undone => undone.Tasks).Where(IsDemanded)
            .Select(static task => task.Id),
    ];

    /// <summary>A longer run may bring tasks that the scenario does not ask for. A part is judged by the task
    /// above it, which another contractor may split in another way.</summary>
    private bool IsDemanded(TaskRecord task) => task.Parent is null && (calm.Ended.Ledger.Find(task.Id) is { } same
        ? same.State == TaskState.Done
        : task.Release <= calm.Simulation.End);

    private StormFinding Judge(TaskRecord task, string reason)
    {
        string text = $"{task.Name} is not done: {reason}";
        List<HashSet<AgentId>> cores = _survivors.CoresAround(JournalFor(task.Id));
        string?[] proofs = [.. cores.Select(core => IsResultInReach(task.Id, core) ? null : Excuse(task.Id, core))];
        if (!proofs.Contains(null))
        {
            return new StormFinding(StormVerdict.Excused, proofs.FirstOrDefault() ?? "no core is left", text);
        }

        if (Trees.LacksAgents(task.Id))
        {
            return new StormFinding(StormVerdict.Excused, "no bidder for the task or for a part is in reach", text);
        }

        return LimitOn(task) is string limit
            ? new StormFinding(StormVerdict.Undecided, $"{limit} may have ruled the task out", text)
            : new StormFinding(StormVerdict.Liveness, SortOf(task), text);
    }

    /// <summary>The reason of a task that an agent holds is that of an earlier attempt.</summary>
    private static string SortOf(TaskRecord task) => task.State is TaskState.Awarded or TaskState.Started
        ? $"{task.State}"
        : $"{task.State} {task.Why?.Code} {task.Why?.Data?.GetType().Name}";

    private AgentId JournalFor(TaskId task) => _initiators
        .OrderByDescending(initiator => initiator == calm.Log.Announcers.GetValueOrDefault(task, AgentId.None))
        .Select(run.JournalOf).FirstOrDefault(AgentId.None);

    /// <summary>Whether an agent has done a task, and could tell that to a member of a core, or to the
    /// manager of a program.</summary>
    private bool IsResultInReach(TaskId task, HashSet<AgentId> core) =>
        run.Log.Finishers.TryGetValue(task, out AgentId finisher)
        && (run.IsProgramsManager(JournalFor(task))
            ? _survivors.AreLinked(finisher, JournalFor(task))
            : core.Any(member => _survivors.AreLinked(finisher, member)));

    private string? Excuse(TaskId task, HashSet<AgentId> core)
    {
        // The core has to repeat an input of which it cannot know that it is done.
        IEnumerable<TaskId> Unheard(TaskId needing) => InputsOf(needing).Select(static input => input.Id)
            .Where(input => !run.Log.Reported.Contains(input) && !IsResultInReach(input, core)
                && !BoardsInReach(core).Any(board => board.ClosingOf(input) is not null));
        return Sequences.Reachable([task], Unheard).Select(needed => WhyImpossible(needed, core))
            .FirstOrDefault(static proof => proof is not null);
    }

    private string? WhyImpossible(TaskId task, HashSet<AgentId> core)
    {
        if (run.Simulation.HasPeers && Ledger.Find(task)?.AnnouncedAt < SimTime.Never
            && BoardsInReach(core).All(board => board.Find(task) is null && board.ClosingOf(task) is null))
        {
            return "no peer that reaches the core knows of the task";
        }

        foreach (LoadPlace load in _loads.Where(at => at.Load == task.Number && !core.Contains(at.Holder)))
        {
            if (load.LiesAt is null)
            {
                return "the load or part is with an agent outside the core";
            }

            if (SpecOf(task)?.Locations.Count > 0 && HasStoppedUnheard(load.Holder, task, core))
            {
                return "the load lies where its vehicle broke down unheard";
            }
        }

        // Of a kind without facts, only the agents themselves say what they can do.
        bool Refuses(AgentId agent) => calm.Log.HasBid.TryGetValue((task, agent), out bool hasBid) && !hasBid
            && !run.Log.HasBid.GetValueOrDefault((task, agent), true);
        return run.Simulation.Facts is null && core.All(Refuses)
            ? "every agent of the core refuses the task, also without a storm"
            : run.Log.Referee.WhyImpossible(run.Ended, task, core);
    }

    /// <summary>What the peers know that can talk with a member of a core; nothing under a leader.</summary>
    private IEnumerable<PeerBoard> BoardsInReach(HashSet<AgentId> core) =>
        from agent in !run.Simulation.HasPeers ? [] : run.Agents
        where core.Any(member => _survivors.AreLinked(agent, member))
        select ((PeerAgent)run.Core.CellAt(agent).Agent).Board;

    /// <summary>Whether the message that a vehicle sends at its crash could reach neither journal nor peer.</summary>
    private bool HasStoppedUnheard(AgentId vehicle, TaskId task, HashSet<AgentId> core)
    {
        SimTime at = run.Log.Outages.FindLast(outage => outage.Agent == vehicle).From;
        bool IsUp(AgentId peer) =>
            !run.Log.Outages.Exists(down => down.Agent == peer && down.From <= at && at < down.Until);
        return (JournalFor(task) == AgentId.None ? core.Where(IsUp) : [JournalFor(task)])
            .All(listener => run.Core.Broadcasts.DelayOf(vehicle, listener, at, metres: 0) is null);
    }

    private string? LimitOn(TaskRecord task) =>
        (task.State == TaskState.Expired && task.EndedAt < due)
        || (SpecOf(task.Id) is { } spec && SimTime.Min(spec.Deadline, spec.WindowEnd) < due)
            ? "a deadline or window"
            : run.Log.Referee.LimitOn(task.Id, due);

    /// <summary>Most protocols of peers send no calls from which a task could be read.</summary>
    private TaskSpec? SpecOf(TaskId task) =>
        calm.Log.Tasks.GetValueOrDefault(task) ?? run.Log.Tasks.GetValueOrDefault(task)
        ?? (run.Core.CellAt(run.Agents.First()).Agent as PeerAgent)?.Board.Plan[task].Spec;

    private IEnumerable<TaskRecord> InputsOf(TaskId task) =>
        (SpecOf(task)?.After ?? []).Select(Ledger.Find).OfType<TaskRecord>();
}

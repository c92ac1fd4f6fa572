using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <content>Crashes, restarts and the other faults of a cell.</content>
public sealed partial class AgentCell
{
    /// <summary>When the agent crashed, while it awaits its restart; else <see cref="SimTime.Never"/>.</summary>
    internal SimTime DownSince => Status == AgentStatus.Down ? Rare.CrashedAt : SimTime.Never;

    /// <summary>The agent that has the body, if it keeps moving while down; otherwise null.</summary>
    private IMovesWhileDown? MovingBody => Agent.Embodied as IMovesWhileDown;

    private AgentCrash? HandleCommand(RegionCore region, SimTime now, KernelCommand command)
    {
        if (Status == AgentStatus.Stopped || (Status == AgentStatus.Down && MovingBody is { IsLost: true }))
        {
            return null;
        }

        switch (command)
        {
            case KernelCommand.Start:
                // A spawned agent whose squad went down before its start is started by its restart.
                return Incarnation == 1 ? Start(region, now) : null;
            case KernelCommand.Crash crash:
                SimTime repaired = crash.Permanent ? SimTime.Never : now + (crash.RepairAfter ?? SimDuration.Zero);
                return !NoteCrashOfFormerHolder(repaired) && Status == AgentStatus.Up
                    ? CrashByScenario(region, now, crash)
                    : null;
            case KernelCommand.RandomCrash random:
                return Status == AgentStatus.Up && random.Incarnation == Incarnation
                    ? CrashByRate(region, now)
                    : null;
            case KernelCommand.Revive revive:
                return Status == AgentStatus.Down && revive.Incarnation == Incarnation && TryFillRole(region, now)
                    ? Revive(region, now)
                    : null;
            case KernelCommand.SquadOrder order:
                return FollowSquad(region, now, order);
            case KernelCommand.ChildFailed notice:
                return HandleChildFailure(region, now, notice);
            case KernelCommand.Silence silence:
                Rare.Silences += silence.Begins ? 1 : -1;
                return null;
            case KernelCommand.Bids bids:
                Rare.SetBids(bids.FaultNumber, bids.Factor);
                return null;
            case KernelCommand.Update:
                return Status == AgentStatus.Up ? Update(region, now) : null;
            case KernelCommand.Speed speed:
                Rare.SetSpeed(speed.FaultNumber, speed.Factor);
                return Status == AgentStatus.Up
                    ? Guarded(region, now, "SpeedChanged", static (agent, context) => agent.ReactToSpeed(context))
                    : null;
            case FailoverProtocolCommand step:
                return step.Incarnation == Incarnation ? step.Execute(region, this, now) : null;
            case KernelCommand.WatchLeaders:
                WakeCompanions(region, now, heard: AgentId.None);
                return null;
            default:
                throw new InvalidOperationException($"The kernel has no rule for {command.GetType().Name}.");
        }
    }

    /// <summary>Restarts or stops with its squad. The decision is recorded here and not where the failure is escalated,
    /// since failures at the same instant can still change it.</summary>
    private AgentCrash? FollowSquad(RegionCore region, SimTime now, KernelCommand.SquadOrder order)
    {
        if (order.Failed == Id)
        {
            Record(region, now, order.Decision);
        }

        string squad = order.Decision.Squad;
        if (order.Decision.Directive == SupervisionDirective.Restart)
        {
            var upAt = SimTime.Max(order.UpAt, Rare.RepairedAt);
            return Halt(region, now, new CrashCause.SquadRestart(squad), SupervisionDirective.Restart, upAt);
        }

        return NoteCrashOfFormerHolder(upAt: SimTime.Never)
            ? null
            : CrashMachine(region, now, new CrashCause.SquadStop(squad), SupervisionDirective.Stop, SimTime.Never);
    }

    private void Record(RegionCore region, SimTime now, DomainEvent happened)
    {
        region.Begin(this, now).Emit(happened);
        region.Commit(this);
    }

    private AgentCrash? Start(RegionCore region, SimTime now)
    {
        DrawNextCrash(region, now);
        AgentCrash? crash = Guarded(region, now, "Start", static (agent, context) => agent.OnStart(context));
        if (NeedsCheckpoint && crash is null)
        {
            SaveCheckpoint(now);
        }

        StartCompanions(region, now);
        return crash;
    }

    private AgentCrash? Guarded(RegionCore region, SimTime now, string what, Action<Agent, AgentContext> react)
    {
        ulong digest = Digest;
        long emitted = Emitted;
        long sequence = Sequence;
        AgentContext context = region.Begin(this, now);
        Digest = StableHash.Combine(Digest, (ulong)now.Micros);
        try
        {
            react(Agent, context);
            region.Commit(this);
        }
        catch (Exception error)
        {
            Digest = digest;
            Emitted = emitted;
            Sequence = sequence;
            return Fail(region, now, what, error);
        }

        KeepJournal(now);
        return null;
    }

    /// <summary>Handles an exception in agent code, which is a bug, by the scenario's error policy.</summary>
    private AgentCrash? Fail(RegionCore region, SimTime now, string reactedTo, Exception error)
    {
        region.Abandon();
        bool isOfUser = error is UserCodeException;
        string message =
            (isOfUser ? error.Message : $"{error.GetType().Name}: {error.Message}").ReplaceLineEndings(" ");
        ErrorPolicy usual = AreBugsSupervised ? ErrorPolicy.Restart : region.OnError;

        // Running out of memory depends on the computer, so treating it as a simulated crash would break determinism.
        ErrorPolicy policy = error is OutOfMemoryException ? ErrorPolicy.Escalate : usual;
        bool isInBody = Status == AgentStatus.Down && MovingBody is not null;
        var bug = new CrashCause.Bug(message);
        if (policy == ErrorPolicy.Restart && !isInBody)
        {
            return CrashUnderPolicy(region, now, bug, error);
        }

        if (policy == ErrorPolicy.Escalate)
        {
            var failure = new RunFailure(Name, now, reactedTo, message, region.Seed, error.ToString());
            region.Report(failure, isResumable: isOfUser);
        }

        if (isInBody)
        {
            // The agent is already down, and crashing it again would run the same failing code.
            Leave(region, now, bug);
            return null;
        }

        return GoDown(region, now, bug, SupervisionDirective.Stop, SimTime.Never);
    }

    private AgentCrash? CrashByScenario(RegionCore region, SimTime now, KernelCommand.Crash crash) => crash switch
    {
        { Permanent: true } => CrashMachine(region, now, crash.Cause, SupervisionDirective.Stop, SimTime.Never),
        { RepairAfter: { } repair } => BreakDown(region, now, crash.Cause, now + repair),
        _ => CrashUnderPolicy(region, now, crash.Cause, bug: null),
    };

    private AgentCrash? CrashByRate(RegionCore region, SimTime now)
    {
        SimTime upAt = now + DrawExponential(region.Run.Agents.CrashRateOf(Id)!.MeanTimeToRepair, region.Seed);
        return BreakDown(region, now, new CrashCause.RandomFailure(), upAt);
    }

    private AgentCrash? BreakDown(RegionCore region, SimTime now, Reason cause, SimTime repairedAt)
    {
        Rare.RepairedAt = repairedAt;
        return CrashMachine(region, now, cause, SupervisionDirective.Restart, repairedAt);
    }

    /// <summary>
    /// Applies the supervision policy to a crash or a bug. If a user's decider throws, the run fails.
    /// </summary>
    private AgentCrash? CrashUnderPolicy(RegionCore region, SimTime now, Reason cause, Exception? bug)
    {
        try
        {
            return Supervise(region, new AgentFailure(Id, Name, now, cause.Text) { Exception = bug }, cause);
        }
        catch (UserCodeException error)
        {
            string message = $"{error.Message.TrimEnd('.')} (squad {region.Run.Simulation.Squads[Squad].Name}, "
                + $"deciding about: {cause})";
            FailRun(region, now, message.ReplaceLineEndings(" "), error.ToString(), isResumable: true);
            return GoDown(region, now, cause, SupervisionDirective.Stop, SimTime.Never);
        }
    }

    /// <summary>Applies the squad's policy. An injected crash can cause a failover (<see cref="CrashMachine"/>); a bug
    /// cannot (<see cref="GoDown"/>), since the successor would have the same bug.</summary>
    private AgentCrash? Supervise(RegionCore region, AgentFailure failure, Reason origin)
    {
        SimTime now = failure.At;
        SupervisionPolicy policy = region.PolicyOf(this);
        SupervisionDecision decision = policy.Decide(failure, CollectionsMarshal.AsSpan(Rare.Restarts), now);
        SupervisionRule rule = policy.RuleOf(decision.Directive);
        string squad = region.Run.Simulation.Squads[Squad].Name;
        var decided = new SupervisorDecided(squad, decision.Directive, IsForSquad: false, rule);
        Reason cause = rule == SupervisionRule.RestartLimit
            ? new CrashCause.AtRestartLimit(origin, policy.MaxRestarts, policy.Within)
            : origin;
        if (decision.Directive == SupervisionDirective.Escalate)
        {
            return Escalate(region, failure, cause, decided);
        }

        SimTime upAt = SimTime.Never;
        if (decision.Directive == SupervisionDirective.Restart)
        {
            policy.NoteRestart(Rare.Restarts, now);
            upAt = now + decision.Pause;
        }

        AgentCrash? crash = failure.Exception is null
            ? CrashMachine(region, now, cause, decision.Directive, upAt)
            : GoDown(region, now, cause, decision.Directive, upAt);
        Record(region, now, decided);
        return crash;
    }

    private AgentCrash? Escalate(RegionCore region, AgentFailure failure, Reason cause, SupervisorDecided decided)
    {
        SimTime now = failure.At;
        List<EscalatedFailure> decisions = region.Run.Squads.Escalate(Squad, failure);
        EscalatedFailure escalation = decisions[^1];
        if (escalation.Directive == SupervisionDirective.Escalate)
        {
            string top = region.Run.Simulation.Squads[escalation.Squad].Name;
            string message = $"the failure ({cause}) was escalated beyond the top squad {top}";
            FailRun(region, now, message, failure.Exception?.ToString() ?? cause.Text, isResumable: false);
        }
        else
        {
            region.Outbox.Escalations.Add(escalation);
        }

        AgentCrash? crash = failure.Exception is null
            ? Halt(region, now, cause, SupervisionDirective.Escalate, SimTime.Never)
            : GoDown(region, now, cause, SupervisionDirective.Escalate, SimTime.Never);
        Record(region, now, decided);
        foreach (EscalatedFailure passed in decisions.Where(static d => d.Directive == SupervisionDirective.Escalate))
        {
            Record(region, now, region.Run.Squads.EventOf(passed));
        }

        return crash is null ? null : crash with { EscalatedTo = escalation.Squad };
    }

    private void FailRun(RegionCore region, SimTime now, string message, string details, bool isResumable)
    {
        region.Begin(this, now);
        region.Report(new RunFailure(Name, now, nameof(AgentCrashed), message, region.Seed, details), isResumable);
    }

    private AgentCrash? HandleChildFailure(RegionCore region, SimTime now, KernelCommand.ChildFailed notice)
    {
        if (Status == AgentStatus.Down)
        {
            (Rare.MissedNotices ??= new()).Enqueue(notice);
            return null;
        }

        return Guarded(
            region, now, "ChildFailed", (agent, context) => agent.OnChildFailed(context, notice.Child, notice.Failure));
    }

    internal AgentCrash? GoDown(
        RegionCore region, SimTime now, Reason cause, SupervisionDirective directive, SimTime upAt)
    {
        bool wasUp = Status == AgentStatus.Up;
        Incarnation++;
        _rare?.CancelledTimers = null;
        _rare?.NearTimerAt = now;
        _rare?.Tenure?.State?.OnDown();
        if (wasUp)
        {
            Rare.CrashedAt = now;
            AgentContext last = region.Begin(this, now);
            if (Agent.Embodied is IMeteredAgent metered && CrashCause.Origin(cause).Data is not CrashCause.Bug)
            {
                foreach (DomainEvent usage in metered.UsageAtCrash(now))
                {
                    last.Emit(usage);
                }
            }

            last.Emit(new AgentCrashed(cause, directive, upAt));
            region.Commit(this);
        }

        bool isLost = directive == SupervisionDirective.Stop;
        if ((wasUp || isLost) && region.Run.Agents.IsSpawned(Id))
        {
            var notice = new KernelCommand.ChildFailed(Id, new AgentCrashed(cause, directive, upAt));
            region.Outbox.FailedChildren.Add((now, notice));
        }

        IMovesWhileDown? body = MovingBody;
        if (isLost && body is null)
        {
            Leave(region, now, cause);
            return wasUp ? new AgentCrash(directive, cause) : null;
        }

        Status = AgentStatus.Down;
        region.PublishOutage(this);
        if (upAt < SimTime.Never)
        {
            region.Route(ToItself(upAt, new KernelCommand.Revive(Incarnation)));
        }

        if (body is not null)
        {
            Aftermath? loss = isLost ? region.Run.Broadcasts.AftermathOf(Id, now) : null;
            Guarded(region, now, "Down", (_, context) => body.OnDown(context, loss));
        }

        // The actor of a lost agent is needed until its body has come to rest.
        bool needsActor = isLost && Status == AgentStatus.Down;
        return wasUp ? new AgentCrash(needsActor ? SupervisionDirective.Restart : directive, cause) : null;
    }

    private AgentCrash? MoveWhileDown(RegionCore region, SimTime now, IMovesWhileDown body, IMessage tag) =>
        Guarded(region, now, tag.GetType().Name, (_, context) => body.OnTimerWhileDown(context, tag));

    internal void Leave(RegionCore region, SimTime now, Reason reason)
    {
        AgentContext last = region.Begin(this, now);
        Agent.OnLeave(last);
        last.Emit(new AgentStopped(reason));
        region.Commit(this);
        Status = AgentStatus.Stopped;
        region.Withdraw(this);
    }

    internal AgentCrash? Revive(RegionCore region, SimTime now)
    {
        RareState rare = Rare;
        bool journaled = Agent.KeepsJournal;
        if (journaled && !AreBugsSupervised)
        {
            // The agent does not react while down, so the failed instance still has the journalled state.
            SaveCheckpoint(rare.CrashedAt);
        }

        IMovesWhileDown? failed = MovingBody;
        Agent = _blueprint.Create();
        Status = AgentStatus.Up;
        rare.RepairedAt = SimTime.Zero;
        region.PublishOutage(this);
        bool restored = (journaled || region.PolicyOf(this).FromCheckpoint) && rare.Checkpoint is not null;
        if (restored)
        {
            AgentState.Read(new StateReader(rare.Checkpoint), Agent);
        }

        if (failed is not null)
        {
            MovingBody!.TakeBodyOf(failed);
        }

        // The restart counts as a checkpoint, so that work lost before it is not counted again.
        SimDuration lost = journaled ? SimDuration.Zero : rare.CrashedAt - rare.CheckpointAt;
        rare.CheckpointAt = now;
        Record(region, now, new AgentRestarted(restored, lost));
        DrawNextCrash(region, now);
        AgentCrash? crash = Guarded(region, now, "Restart", (agent, context) => agent.OnRestart(context, restored))
            ?? Update(region, now);
        while (Status == AgentStatus.Up && rare.MissedNotices is { Count: > 0 } missed)
        {
            crash = HandleChildFailure(region, now, missed.Dequeue());
        }

        rare.Tenure?.State?.OnRevived(region, this, now);
        StartCompanions(region, now);
        return crash;
    }

    /// <summary>Notifies an agent of a changed scenario, if its state is outdated.</summary>
    private AgentCrash? Update(RegionCore region, SimTime now) => Agent.IsOutdated
        ? Guarded(region, now, "ScenarioChanged", static (agent, context) => agent.OnScenarioChanged(context))
        : null;

    private void DrawNextCrash(RegionCore region, SimTime now)
    {
        if (Holder == Id && region.Run.Agents.CrashRateOf(Id) is Fault.RandomCrashes rate)
        {
            region.Route(NextRandomCrash(rate, now, region.Seed));
        }
    }

    internal Envelope NextRandomCrash(Fault.RandomCrashes rate, SimTime now, ulong seed) => ToItself(
        now + DrawExponential(rate.MeanTimeBetweenFailures, seed), new KernelCommand.RandomCrash(Incarnation));

    private SimDuration DrawExponential(SimDuration mean, ulong seed) => SimDuration.CeilingSeconds(
        Math.Max(Stream(StreamPurposes.Faults, seed).NextExponential(mean.Seconds), 1e-6));

    internal Envelope ToItself(SimTime at, KernelCommand command) =>
        new(at, Id, Id, Sequence++, command, Incarnation);

    /// <summary>Saves the journal after a reaction, if the agent may be restarted after an exception, which can leave
    /// its state half changed. In other cases the journal is taken from the failed instance at the restart.</summary>
    private void KeepJournal(SimTime now)
    {
        if (AreBugsSupervised && Agent.KeepsJournal)
        {
            SaveCheckpoint(now);
        }
    }

    /// <summary>Rewrites the old cell's checkpoint, if there is one, for an agent with another strategy.</summary>
    internal void TranslateCheckpoint(AgentCell old)
    {
        if (_rare?.Checkpoint is not byte[] saved)
        {
            return;
        }

        Agent before = old._blueprint.Create();
        AgentState.Read(new StateReader(saved), before);
        var common = new StateWriter { LeavesOutStrategy = true };
        AgentState.Write(common, before);
        Agent after = _blueprint.Create();
        AgentState.Read(new StateReader(common.ToArray()) { LeavesOutStrategy = true }, after);
        var writer = new StateWriter();
        AgentState.Write(writer, after);
        _rare.Checkpoint = writer.ToArray();
    }

    /// <summary>Saves a first checkpoint for an agent that could not crash before a fork, and would otherwise have none
    /// until its next reaction. The checkpoint time is kept, so that later checkpoints do not shift.</summary>
    internal void EnsureCheckpoint()
    {
        if (Status == AgentStatus.Up && NeedsCheckpoint && Rare.Checkpoint is null)
        {
            SaveCheckpoint(Rare.CheckpointAt);
        }
    }

    /// <summary>Writes the journal again, if there is one, after a fork has changed the agent's state.</summary>
    internal void RenewJournal()
    {
        if (_rare?.Checkpoint is not null)
        {
            SaveCheckpoint(_rare.CheckpointAt);
        }
    }

    /// <summary>Whether the agent needs a checkpoint in advance of a crash. An agent with a journal does not, unless a
    /// bug can corrupt its state: see <see cref="KeepJournal"/>.</summary>
    private bool NeedsCheckpoint => Checkpoints && (!Agent.KeepsJournal || AreBugsSupervised);

    private void SaveCheckpoint(SimTime now)
    {
        var writer = new StateWriter();
        AgentState.Write(writer, Agent);
        Rare.Checkpoint = writer.ToArray();
        Rare.CheckpointAt = now;
    }
}

/// <summary>State that most agents never have, such as the effects of faults; allocated when needed.</summary>
internal sealed class RareState
{
    private readonly List<(int Fault, double Factor)> _speed = [];
    private readonly List<(int Fault, double Factor)> _bids = [];

    /// <summary>The agent's random streams other than its first, with their purposes.</summary>
    [Transient]
    public List<(string Purpose, RandomStream Stream)>? OtherStreams { get; set; }

    /// <summary>The remaining events of a turn that a crash has interrupted, until the supervisor has acted.</summary>
    [Transient]
    public Envelope[]? InterruptedTurn { get; set; }

    /// <summary>The metres that the agent has travelled, as reported by its process at the end of the run.</summary>
    [Transient]
    public double? RemoteMetres { get; set; }

    /// <summary>Failures of children while the agent was down. A run with children has no snapshots.</summary>
    [Transient]
    public Queue<KernelCommand.ChildFailed>? MissedNotices { get; set; }

    /// <summary>Sequence numbers of pending timers that the agent has cancelled.</summary>
    public HashSet<long>? CancelledTimers { get; set; }

    public int Children { get; set; }

    public List<SimTime> Restarts { get; } = [];

    public int Silences { get; set; }

    public byte[]? Checkpoint { get; set; }

    public SimTime CheckpointAt { get; set; }

    public SimTime CrashedAt { get; set; }

    /// <summary>
    /// When the agent's current repair ends; no supervisor can restart it earlier. Zero if it is not in repair.
    /// </summary>
    public SimTime RepairedAt { get; set; }

    /// <summary>The failover state of a leader; null until the first failure or election concerns it.</summary>
    public Tenure? Tenure { get; set; }

    /// <summary>
    /// A companion for each role protocol of which the agent is a member; null if it takes part in none.
    /// </summary>
    public Companion[]? Companions { get; set; }

    /// <summary>How many control messages and control timers the machine has created.</summary>
    public long SentControl { get; set; }

    /// <summary>The latest due time of the agent's timers; tracked only if it takes part in a role protocol.</summary>
    public SimTime LastTimerAt { get; set; }

    /// <summary>The latest due time of the agent's timers whose delay was at most one heartbeat.</summary>
    public SimTime NearTimerAt { get; set; }

    /// <summary>
    /// Recomputed from all active factors in start order, so that an ended fault leaves no rounding error.
    /// </summary>
    public double SpeedFactor => Product(_speed);

    public double BidFactor => Product(_bids);

    public void SetSpeed(int fault, double? factor) => Set(_speed, fault, factor);

    public void SetBids(int fault, double? factor) => Set(_bids, fault, factor);

    private static double Product(List<(int Fault, double Factor)> factors) =>
        factors.Aggregate(1.0, static (product, f) => product * f.Factor);

    private static void Set(List<(int Fault, double Factor)> factors, int fault, double? factor)
    {
        factors.RemoveAll(f => f.Fault == fault);
        if (factor is double value)
        {
            factors.Add((fault, value));
        }
    }
}

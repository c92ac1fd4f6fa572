using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Escorts;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>
/// The ground station: announces the tasks of each leg, records the awards, detects lost drones by missed heartbeats,
/// starts the next leg of each group, and gives up the legs for which no drone is left.
/// </summary>
/// <remarks>The station waits for at least <c>control.linkTimeout</c> before it gives a silent drone up. With a
/// <c>network.range</c>, it also waits for twice the time that the drone needs to fly home. Time in which the station
/// hears no drone at all does not count, since the fault may be its own.</remarks>
internal sealed class GroundAgent : Agent, IInitiatorHost
{
    private static readonly SimDuration BroadcastEvery = SimDuration.FromMillis(500);

    private readonly FlightPlan _plan;
    private readonly ContractNetInitiator _contracts;
    private readonly Fleet _fleet;
    private readonly GroupControl _wholeFleet;

    /// <summary>The linked list that starts at <see cref="_wholeFleet"/>, indexed by group number.</summary>
    [Transient]
    private readonly List<GroupControl> _groups = [];
    private readonly PadControl _pads;
    private int _version;
    private bool _hasFailedTasks;

    public GroundAgent(FlightPlan plan, ContractNetOptions options, IAwardRule rule)
        : this(plan, ground => new ContractNetInitiator(options, new FreeDroneRule(rule, ground.MayWin), ground))
    {
    }

    /// <summary>A ground station that decides all simultaneous calls as one batch.</summary>
    public GroundAgent(FlightPlan plan, ContractNetOptions options, IBatchRule batch)
        : this(plan, ground => new ContractNetInitiator(options, new FreeDroneBatch(batch, ground.MayWin), ground))
    {
    }

    private GroundAgent(FlightPlan plan, Func<GroundAgent, ContractNetInitiator> initiatorFor)
    {
        _plan = plan;
        _contracts = initiatorFor(this);
        _fleet = new Fleet(plan, _contracts.IsFailed);
        _pads = new PadControl(plan, _fleet);
        _wholeFleet = new GroupControl(plan, 0, _fleet, _contracts);
        for (GroupControl? group = _wholeFleet; group is not null; group = group.NextGroup)
        {
            _groups.Add(group);
        }
    }

    /// <summary>The awards must survive a crash of the station.</summary>
    public override bool KeepsJournal => true;

    /// <summary>Whether every leg is over or given up.</summary>
    private bool IsOver => _groups.TrueForAll(group => group.Unflown is null);

    /// <summary>The frame's departure time in the latest formation of the group that flies a leg.</summary>
    public SimTime DepartureIn(MissionLeg leg) => GroupOf(leg).Formation.Departure;

    public override void OnStart(AgentContext context)
    {
        foreach (AgentId drone in _plan.Drones)
        {
            _contracts.Watch(context, drone);
        }

        context.Schedule(BroadcastEvery, new ReportTick());
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        foreach (GroupControl group in _groups)
        {
            group.Visit.OnRestart();
        }

        _contracts.OnRestart(context);
        foreach (GroupControl group in _groups)
        {
            group.Formation.RestartArrivalTimeout();
        }

        context.Schedule(BroadcastEvery, new ReportTick());
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        Sighting? sighting = (message as WithSighting)?.Sighting;
        message = (message as WithSighting)?.Content ?? message;
        if ((uint)sender.Index < (uint)_plan.Drones.Count)
        {
            message = _fleet.Links.Hear(context, sender, message);
        }

        if (message is StatusReport report)
        {
            _fleet.Note(sender, report);
            NotePlace(context.Now, sender, report, sighting);
        }
        else if (message is PadReport padReport)
        {
            _fleet.Note(sender, padReport);
            NotePlace(context.Now, sender, padReport.Status, sighting);
        }
        else if (message is SessionReply reply)
        {
            GroupOf(_plan.Legs[reply.Session.Leg]).Visit.Hear(context, sender, reply);
        }
        else
        {
            if (message is Refuse refusal)
            {
                Note(sender, refusal);
            }
            else if (message is Propose bid && _plan.LegOf(bid.Conversation.Task) is FormationLeg leg
                && _contracts.Find(bid.Conversation.Task) is { } slot)
            {
                GroupOf(leg).Formation.OnBid(slot, new Bid(sender, bid.Cost));
            }

            _contracts.OnMessage(context, sender, message);
        }

        AllocatePoints(context);
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is ReportTick)
        {
            context.Schedule(BroadcastEvery, tag);
            Tick(context);
        }
        else if (tag is SessionTimer timer)
        {
            GroupOf(_plan.Legs[timer.Session.Leg]).Visit.OnTimer(context, timer);
        }
        else
        {
            _contracts.OnTimer(context, tag);
        }

        AllocatePoints(context);
    }

    public IReadOnlyList<AgentId> ParticipantsFor(AgentContext context, TaskSpec task) =>
        (GroupOf(task.Id).IsClosing, _fleet.Links.KeptFor(task.Id)) switch
        {
            (false, null) => GroupOf(task.Id).Control.ParticipantsFor(task),
            (false, AgentId former) when IsFree(former) => [former],
            _ => [],
        };

    public bool CallsAtOnce(AgentContext context, TaskSpec task) =>
        _plan.LegOf(task.Id) is FormationLeg && !(_plan.HasPads && GroupOf(task.Id).Formation.IsHalted);

    public bool MayStillBeDone(AgentContext context, TaskSpec task) => true;

    public void OnAwarded(AgentContext context, TaskSpec task, Bid winner)
    {
        if (VisitOf(task.Id) is { } visit)
        {
            visit.OnAwarded(task.Id, winner.Bidder);
            _fleet.Links.OnAwarded(winner.Bidder);
            return;
        }

        _fleet.Assign(task.Id, winner.Bidder);
        GroupControl group = GroupOf(task.Id);
        group.Search.OnAwarded(task.Id, winner.Bidder);
        group.Formation.OnCallEnded(task.Id, putOffFor: null);
        group.Formation.RestartArrivalTimeout();
    }

    public void OnPutOff(AgentContext context, TaskSpec task, Reason reason)
    {
        VisitOf(task.Id)?.OnPutOff(task.Id);
        GroupOf(task.Id).Formation.OnCallEnded(task.Id, reason);
    }

    public TaskSpec Revise(AgentContext context, TaskSpec task, AgentId lastHolder, Reason reason)
    {
        _fleet.Release(task.Id);

        // A silent drone may hold many visit points, but can only be at the one that it was flying to.
        if (reason.Code is ReasonCode.HolderUnheard or ReasonCode.AwardNotConfirmed && lastHolder != AgentId.None
            && (VisitOf(task.Id) is null || _fleet.ReportOf(lastHolder)?.Rest?.Task == task.Id))
        {
            _fleet.Links.Keep(task.Id, lastHolder);
        }

        return GroupOf(task.Id).Control.Revise(context, task, lastHolder, reason);
    }

    public void OnClosed(AgentContext context, TaskSpec task, TaskState final)
    {
        _fleet.Release(task.Id);
        VisitOf(task.Id)?.OnClosed(task.Id);
        _hasFailedTasks |= final is TaskState.Failed or TaskState.Expired;
    }

    private bool IsFree(AgentId drone) => _fleet.IsFree(drone);

    private bool MayWin(AgentId drone) => IsFree(drone) && !_groups.Exists(
        group => group is { IsClosing: false, Leg: FormationLeg } && group.Formation.IsOverpriced(drone));

    private GroupControl GroupOf(MissionLeg leg) => _groups[leg.GroupNumber];

    private GroupControl GroupOf(TaskId task) => GroupOf(_plan.LegOf(task));

    /// <summary>The control of a task's visit leg; null unless the task is a visit point.</summary>
    private VisitControl? VisitOf(TaskId task) => _plan.LegOf(task) is VisitLeg leg ? GroupOf(leg).Visit : null;

    private void Tick(AgentContext context)
    {
        _fleet.Listen(context, BroadcastEvery);
        _pads.Proceed(context.Now);
        List<TaskSpec> begun = Proceed(context);

        // Send the state before the calls for proposals, so that a drone knows the leg for which it bids.
        BroadcastState(context);
        foreach (TaskSpec task in begun)
        {
            _contracts.Announce(context, task);
        }

        EndRunAtDeadEnd(context);
    }

    private void AllocatePoints(AgentContext context)
    {
        for (int group = 0; _plan.Visits is not null && group < _groups.Count; group++)
        {
            _groups[group].Visit.Advance(context);
        }
    }

    private void Note(AgentId drone, Refuse refusal)
    {
        if (VisitOf(refusal.Conversation.Task) is { } visit)
        {
            visit.Note(drone, refusal);
        }
        else
        {
            GroupOf(refusal.Conversation.Task).Search.Note(drone, refusal);
        }
    }

    private void NotePlace(SimTime now, AgentId drone, StatusReport report, Sighting? sighting)
    {
        foreach (GroupControl group in _groups)
        {
            group.Formation.Note(now, drone, report, sighting);
            group.Visit.Teams.Note(now, drone, report);
        }
    }

    /// <summary>
    /// Ends a run in which no drone will be heard again. A real station could not know that, so this reads the
    /// simulator's true state. It changes no decision, and only shortens the run.
    /// </summary>
    private void EndRunAtDeadEnd(AgentContext context)
    {
        bool IsGone(AgentId drone) => context.World.HasLeft(drone)
            || (_fleet.WithdrawalOf(drone) != Withdrawal.None && _contracts.IsFailed(drone));
        if (!IsOver && _plan.Drones.All(IsGone))
        {
            context.FinishRun(new CommonEnding.Hopeless());
        }
    }

    /// <summary>
    /// Whether a drone that the station has given up is still flying home. This reads the simulator's true state, only
    /// to keep the run going until that drone has landed.
    /// </summary>
    private bool AwaitsUnheardLanding(AgentContext context) => _plan.Drones.Any(drone => _contracts.IsFailed(drone)
        && (_wholeFleet.IsGivenUp || _plan.FinalLandingOf(drone.Index) is not null) && context.World.HasBody(drone)
        && Hearing.BroadcastOf(_plan, drone, context) is { IsAirborne: true, IsDown: false });

    /// <summary>Takes the mission's next steps if they are due.</summary>
    /// <returns>The tasks to announce.</returns>
    private List<TaskSpec> Proceed(AgentContext context)
    {
        GiveUpWithoutDrones(context);
        List<TaskSpec> tasks = [];
        foreach (GroupControl group in _groups)
        {
            tasks.AddRange(group.Proceed(context));
        }

        if (IsOver && _contracts.OpenCount == 0 && !_fleet.HasReturning && !AwaitsUnheardLanding(context))
        {
            bool fallsShort = _hasFailedTasks || _groups.Exists(group => group.IsGivenUp);
            MissionEnding end = fallsShort ? new MissionEnding.Over() : new MissionEnding.Flown();
            context.FinishRun(_wholeFleet.IsGivenUp ? new MissionEnding.GivenUp() : end);
        }

        foreach (GroupControl group in _groups)
        {
            if (DueLegOf(group) is { } next && !next.Rivals.Any(IsUnderWay))
            {
                tasks.AddRange(group.Begin(context, next));
            }
        }

        return tasks;
    }

    /// <summary>The next leg of a group, once its drones are done with all legs before that; else null.</summary>
    private MissionLeg? DueLegOf(GroupControl group) => group.IsClosing && group.NextLeg is { } next
        && next.Awaits.All(leg => GroupOf(_plan.Legs[leg]).IsDoneWith(leg)) ? next : null;

    private bool IsUnderWay(int leg) => GroupOf(_plan.Legs[leg]) is { IsBusy: true } group && group.Leg!.Number == leg;

    private void GiveUpWithoutDrones(AgentContext context)
    {
        if (!IsOver && _wholeFleet.HasNoDronesLeft)
        {
            FlightReason reason = _fleet.MainWithdrawalOf(_plan.Drones);
            context.Emit(new MissionGivenUp(_groups.Min(group => group.Unflown?.Number)!.Value, reason));
            foreach (GroupControl group in _groups)
            {
                group.GiveUp(context, reason);
            }
        }

        // Give a group up only when its leg is due: a drone that was written off may return before then.
        foreach (GroupControl group in _groups.Skip(1))
        {
            if ((group.IsClosing ? DueLegOf(group) : group.Leg) is { } leg && group.HasNoDronesLeft)
            {
                FlightReason reason = _fleet.MainWithdrawalOf(group.Drones);
                context.Emit(new GroupGivenUp(leg.Number, leg.Group!.Name, reason));
                group.GiveUp(context, reason);
            }
        }
    }

    private void BroadcastState(AgentContext context)
    {
        _version++;
        bool isAnyBusy = _groups.Exists(group => group.IsBusy);
        foreach (IGrouping<GroupControl, AgentId> drones in _plan.Drones.GroupBy(LatestGroupOf))
        {
            GroupControl group = drones.Key;
            bool waits = !group.IsBusy && (isAnyBusy || group != _wholeFleet)
                && group.Leg is not (LandingLeg or FormationLeg { FliesThrough: true });
            bool escorts = !waits && group.Leg is FormationLeg { Escort: not null };
            FrameHalt halt = group.Formation.Halt;
            bool mayHalt = _plan.HasPads || (group.Leg is FormationLeg && halt != default);
            foreach ((AgentId drone, MissionState state) in group.Describe(_version, drones))
            {
                MissionState own = waits ? WhileWaiting(drone, state) : state;
                IMessage sent = _fleet.Links.StateFor(
                    drone, mayHalt ? new PadState(own, halt, _pads.AwardOf(drone)) : own, context.Now);
                context.Send(drone, escorts ? group.Formation.Escort.AddTo(sent) : sent);
            }
        }
    }

    /// <summary>The group of the latest leg that a drone has begun; the whole fleet before its first leg.</summary>
    private GroupControl LatestGroupOf(AgentId drone)
    {
        GroupControl latest = _wholeFleet;
        foreach (GroupControl group in _groups)
        {
            if (group.Leg is { } leg && leg.Number > (latest.Leg?.Number ?? -1) && leg.IsFlownBy(drone))
            {
                latest = group;
            }
        }

        return latest;
    }

    /// <summary>
    /// The state for a drone that waits for other groups: no leg, so it hovers and yields to others. If its next leg is
    /// a landing, it gets that leg at once.
    /// </summary>
    private MissionState WhileWaiting(AgentId drone, MissionState last)
    {
        MissionLeg? next = _plan.Legs.Skip(last.Leg + 1).FirstOrDefault(leg => leg.IsFlownBy(drone));
        return MissionState.None with
        {
            Version = last.Version,
            Leg = next is LandingLeg ? next.Number : -1,
            Released = last.Released,
        };
    }
}

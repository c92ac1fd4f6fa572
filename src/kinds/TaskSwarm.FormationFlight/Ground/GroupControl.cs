using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>How the ground station runs one sort of leg.</summary>
internal interface ILegControl
{
    /// <summary>Prepares a leg, and returns its first tasks.</summary>
    IReadOnlyList<TaskSpec> Begin(AgentContext context, MissionLeg leg);

    /// <summary>Takes the steps that are due; true if the leg is over.</summary>
    bool Proceed(AgentContext context);

    IReadOnlyList<AgentId> ParticipantsFor(TaskSpec task);

    /// <summary>Updates a task before it is announced again.</summary>
    TaskSpec Revise(AgentContext context, TaskSpec task, AgentId lastHolder, Reason reason);
}

/// <summary>Runs the legs of one group, one after the other. Group 0 has the legs of the whole fleet.</summary>
/// <remarks>The station cannot tell lost drones from lost links. So a group whose drones have all fallen silent is
/// given up only about 2 min after <c>control.linkTimeout</c>, and legs that need those drones wait that long. If the
/// link comes back later, the group's legs stay undone. </remarks>
internal sealed class GroupControl(FlightPlan plan, int number, Fleet fleet, ContractNetInitiator contracts)
{
    private readonly RollCall _rollCall = new(plan, fleet, contracts);
    private int _leg = -1;
    private int _released;

    /// <summary>
    /// The control of the next group. This is a linked list because snapshots can restore a chain of objects that hold
    /// a plan, but not a list of them.
    /// </summary>
    public GroupControl? NextGroup { get; } =
        number < plan.Groups.Count ? new GroupControl(plan, number + 1, fleet, contracts) : null;

    public FormationControl Formation { get; } = new(plan, fleet, contracts);

    public SearchControl Search { get; } = new(plan, fleet, contracts);

    public VisitControl Visit { get; } = new(plan, fleet, contracts);

    /// <summary>
    /// Whether the group's latest leg is over, though its holders may not have completed their tasks yet.
    /// </summary>
    public bool IsClosing { get; private set; } = true;

    public bool IsGivenUp { get; private set; }

    public IReadOnlyList<AgentId> Drones => number == 0 ? plan.Drones : plan.Groups[number - 1].Drones;

    /// <summary>The leg that it has begun last; null before the first.</summary>
    public MissionLeg? Leg => plan.LegAt(_leg);

    /// <summary>The group's next leg; null if none is left to begin.</summary>
    public MissionLeg? NextLeg =>
        IsGivenUp ? null : plan.Legs.Skip(_leg + 1).FirstOrDefault(leg => leg.GroupNumber == number);

    /// <summary>The first leg that is not over; null if there is none.</summary>
    public MissionLeg? Unflown => IsClosing ? NextLeg : Leg;

    /// <summary>Whether it flies a leg, or still has tasks of one.</summary>
    public bool IsBusy => !IsClosing || OpenTasks.Any();

    /// <summary>Whether every drone has withdrawn, or has been silent for so long that it is written off.</summary>
    public bool HasNoDronesLeft => !Drones.Any(fleet.MaySearch);

    public ILegControl Control => Leg switch
    {
        FormationLeg => Formation,
        SearchLeg => Search,
        VisitLeg => Visit,
        _ => _rollCall,
    };

    private IEnumerable<TaskSpec> OpenTasks => Leg is { } leg ? contracts.OpenTasks.Where(leg.Has) : [];

    /// <summary>Whether one of its legs is over or given up, and has no tasks left.</summary>
    public bool IsDoneWith(int leg) => _leg > leg || ((_leg == leg || IsGivenUp) && !IsBusy);

    /// <summary>Takes the steps of its leg that are due.</summary>
    /// <returns>The tasks to announce.</returns>
    public IReadOnlyList<TaskSpec> Proceed(AgentContext context)
    {
        if (!IsClosing && Control.Proceed(context))
        {
            IsClosing = true;
            _released = Leg!.FirstTask + Leg.Tasks;
            context.Emit(new LegEnded(_leg));
        }

        if (!IsClosing)
        {
            return Leg switch
            {
                FormationLeg => Formation.Grow(context),
                VisitLeg => Visit.NewPoints(context.Now),
                _ => [],
            };
        }

        foreach (TaskSpec task in OpenTasks.Where(task => contracts.HolderOf(task.Id) == AgentId.None).ToArray())
        {
            contracts.CancelTask(context, task.Id, new FlightReason.Unwanted());
        }

        return [];
    }

    /// <summary>Begins its next leg, unless that is not due, or needs drones which are not free yet.</summary>
    /// <returns>The tasks to announce.</returns>
    public IReadOnlyList<TaskSpec> Begin(AgentContext context, MissionLeg next)
    {
        int wanted = next switch
        {
            FormationLeg formation when fleet.AwayFrom(next) > 0 => formation.Slots,
            LandingLeg when fleet.AwayFrom(next) > 0 => 0,
            _ => 1,
        };
        bool isEarly = next is FormationLeg timed && context.Now.Seconds < timed.WaitsOnGroundUntil(plan)
            && !Drones.Any(fleet.IsAirborne);
        if (isEarly || fleet.FreeFor(next).Count() < wanted)
        {
            return [];
        }

        _leg = next.Number;
        _released = next.FirstTask;
        IsClosing = false;
        return Control.Begin(context, next);
    }

    public void GiveUp(AgentContext context, FlightReason reason)
    {
        IsGivenUp = true;
        IsClosing = true;
        foreach (TaskSpec task in OpenTasks.Where(task => MissionLeg.PlannedNumberOf(task.Id) >= _released).ToArray())
        {
            contracts.Abandon(context, task.Id, reason);
        }
    }

    /// <summary>The mission state to send to each of the given drones.</summary>
    public IEnumerable<(AgentId Drone, MissionState State)> Describe(int version, IEnumerable<AgentId> drones)
    {
        MissionState state = MissionState.None with { Version = version, Leg = _leg, Released = _released };
        bool isFormation = Leg is FormationLeg;
        if (isFormation)
        {
            state = Formation.Describe(state);
        }

        bool hasReserve = isFormation && !IsClosing && Formation.IsManned;
        int rank = 0;
        foreach (AgentId drone in drones)
        {
            bool isSpare = isFormation
                ? hasReserve && fleet.IsFree(drone) && Formation.Wants(drone)
                : Leg is not (null or VisitLeg) && Search.IsDismissed(drone);
            yield return (drone, isSpare ? state with { Reserve = rank++ } : state);
        }
    }
}

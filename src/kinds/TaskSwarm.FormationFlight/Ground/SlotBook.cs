using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>The slots of the current formation and their tasks. It closes the gaps that lost drones leave.</summary>
/// <remarks>A restarted drone keeps its slot until the ground station reports another holder.
/// <para>A formation that has closed a gap without a spare has one slot fewer. It gets that slot back if a drone is
/// free later, unless less than 30 s of its hold are left. A lost drone that hovers in its slot keeps its successor out
/// of it.</para>
/// <para>Filling the gap of a drone that is cut off takes long. So if less than 30 s of a hold are left and there is no
/// spare, the gap stays, and its slot counts as dropped.</para>
/// </remarks>
internal sealed class SlotBook(FlightPlan plan, Fleet fleet, ContractNetInitiator contracts)
{
    private static readonly SimDuration VacancyTime = SimDuration.FromMillis(5000);
    private static readonly SimDuration CallAgainAfter = SimDuration.FromMillis(1000);

    /// <summary>The latest task of each slot that the leg has had.</summary>
    private readonly List<TaskId> _tasks = [];

    /// <summary>Why each task was postponed, if a user-defined bid function refused its last call.</summary>
    private readonly SortedDictionary<TaskId, Reason> _declined = [];

    /// <summary>
    /// The vacant slots that were kept for a silent drone. Other drones must stay out of them for a while.
    /// </summary>
    private readonly SortedSet<int> _reserved = [];
    private SimTime _vacantSince;
    private SimTime _nextCall;

    public int LegNumber { get; private set; }

    public FormationLeg Leg => (FormationLeg)plan.Legs[LegNumber];

    /// <summary>How many slots the formation has now.</summary>
    public int Count { get; private set; }

    /// <summary>
    /// The slots whose tasks are open. The other slots stay empty, or failed after too many announcements.
    /// </summary>
    public IEnumerable<int> Open => Enumerable.Range(0, Count).Where(slot => contracts.Find(TaskOf(slot)) is not null);

    public bool HasAllMembers => Open.All(slot => MemberOf(slot) != AgentId.None);

    public IEnumerable<int> Vacant => Open.Where(IsVacant);

    /// <summary>Whether a formation that has shrunk can get a slot back for a free drone.</summary>
    public bool CanGrow => Count != Leg.Slots && !Vacant.Any() && fleet.FreeFor(Leg).Any()
        && (Count == _tasks.Count || CanReopen(TaskOf(Count)));

    public TaskId TaskOf(int slot) => _tasks[slot];

    public AgentId HolderOf(int slot) => fleet.HolderOf(TaskOf(slot));

    /// <summary>The holder of a slot, or else the unheard drone for which it is kept.</summary>
    public AgentId MemberOf(int slot) => fleet.Links.KeptFor(TaskOf(slot)) ?? HolderOf(slot);

    public bool IsVacant(int slot) => HolderOf(slot) == AgentId.None;

    /// <summary>Whether a slot is kept for an unheard drone.</summary>
    public bool IsKept(int slot) => fleet.Links.KeptFor(TaskOf(slot)) is not null;

    public Vec3 PlaceOf(int slot, Reference frame) => frame.Place(Leg.Shape.With(Count).Offsets[slot]);

    /// <summary>Why nobody took a task, if a user-defined bid function refused it; else null.</summary>
    public Reason? RefusalOf(TaskId task) => _declined.TryGetValue(task, out Reason reason) ? reason : (Reason?)null;

    /// <summary>Notes how a call has ended: why its task was put off, or null for an award.</summary>
    public void OnCallEnded(TaskId task, Reason? putOffFor)
    {
        _declined.Remove(task);
        if (putOffFor is Reason reason && OutsideRules.IsAnyDeclined(reason))
        {
            _declined.Add(task, reason);
        }
    }

    /// <summary>Opens one slot for each free drone, up to the leg's number of slots.</summary>
    /// <returns>The tasks to announce.</returns>
    public IReadOnlyList<TaskSpec> Begin(int leg, SimTime now, Reference frame)
    {
        LegNumber = leg;
        _vacantSince = SimTime.Never;
        _tasks.Clear();
        _declined.Clear();
        _reserved.Clear();
        Count = Math.Min(fleet.FreeFor(Leg).Count(), Leg.Slots);
        List<TaskSpec> tasks = [];
        for (int slot = 0; slot < Count; slot++)
        {
            tasks.Add(OpenTask(slot, now, frame));
        }

        return tasks;
    }

    /// <summary>Adds a slot, and returns its task.</summary>
    public TaskSpec Grow(SimTime now, Reference frame)
    {
        Count++;
        return OpenTask(Count - 1, now, frame);
    }

    /// <summary>
    /// Announces vacant slots again while drones are free. Otherwise drops one of the highest-numbered slots for each
    /// missing drone; their holders complete their tasks and bid for the vacancies. If the highest slots are themselves
    /// vacant, they are dropped after a while. Near the end of a hold, slots reserved for silent drones stay empty,
    /// since the wait would outlast the hold.
    /// </summary>
    /// <returns>Whether the formation has shrunk.</returns>
    public bool CloseGaps(AgentContext context, bool isHoldEnding)
    {
        int[] vacant = [.. Vacant];
        int lacking = vacant.Length - fleet.AwayFrom(Leg) - fleet.FreeFor(Leg).Count();
        bool lacksDrones = lacking > 0 && !Array.Exists(vacant, IsKept)
            && (plan.HasPads || !fleet.FreeFor(Leg).Any());
        _vacantSince = lacksDrones ? SimTime.Min(_vacantSince, context.Now) : SimTime.Never;
        _reserved.IntersectWith(vacant);
        _reserved.UnionWith(vacant.Where(IsKept));
        if (lacksDrones && isHoldEnding && _reserved.SetEquals(vacant) && vacant.Length < Open.Count())
        {
            foreach (int slot in vacant)
            {
                contracts.CancelTask(context, TaskOf(slot), new FlightReason.HolderUnheardInHold());
            }

            return false;
        }

        int left = Count - lacking;
        bool shrinks = lacksDrones && left > 0 && (vacant[0] < left || context.Now - _vacantSince >= VacancyTime);
        if (shrinks)
        {
            for (; Count > left; Count--)
            {
                fleet.Release(TaskOf(Count - 1));
            }

            context.Emit(new FormationShrank(LegNumber, Count));
        }
        else if (!lacksDrones && context.Now >= _nextCall)
        {
            CallAgain(context, vacant);
        }

        CancelDropped(context);
        return shrinks;
    }

    private bool CanReopen(TaskId task) =>
        contracts.Find(task) is null && task.Number < int.MaxValue - MissionLeg.Reopening;

    private TaskSpec OpenTask(int slot, SimTime now, Reference frame)
    {
        TaskSpec task = Leg.MakeTask(slot, Invariant($"slot-{slot:00}"), now, PlaceOf(slot, frame));
        if (slot == _tasks.Count)
        {
            _tasks.Add(task.Id);
            return task;
        }

        var id = new TaskId(_tasks[slot].Number + MissionLeg.Reopening);
        _tasks[slot] = id;
        return task with { Id = id, Name = Invariant($"{task.Name}-{1 + (id.Number / MissionLeg.Reopening)}") };
    }

    private void CallAgain(AgentContext context, int[] vacant)
    {
        foreach (TaskId task in vacant.Select(TaskOf).Where(contracts.IsPutOff)
            .Where(task => fleet.Links.KeptFor(task) is not AgentId former || fleet.IsFree(former)))
        {
            _nextCall = context.Now + CallAgainAfter;
            contracts.Reannounce(context, task, RefusalOf(task) ?? new FlightReason.DroneFree());
        }
    }

    private void CancelDropped(AgentContext context)
    {
        for (int slot = Count; slot < _tasks.Count; slot++)
        {
            if (contracts.HolderOf(TaskOf(slot)) == AgentId.None)
            {
                contracts.CancelTask(context, TaskOf(slot), new FlightReason.Unwanted());
            }
        }
    }
}

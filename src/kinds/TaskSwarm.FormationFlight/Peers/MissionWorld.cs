using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.Peers;

/// <summary>A peer has reached a leg, or has changed its count of that leg's slots.</summary>
internal sealed record LegReached(int Leg, int Slots) : PeerReport;

/// <summary>A peer has decided when a formation sets off, and whether all were in their slots.</summary>
internal sealed record DepartureSet(int Leg, SimTime Departure, bool IsComplete) : PeerReport;

/// <summary>A peer has left the mission for good.</summary>
internal sealed record PeerWithdrew(FlightReason Reason) : PeerReport;

/// <summary>Records the legs of a mission among peers, following the peer that is furthest ahead.</summary>
internal sealed class MissionWorld(PeerMissionPlan plan) : PeerWorld(plan)
{
    /// <summary>The slots of each leg that has begun.</summary>
    private readonly List<int> _slots = [];

    /// <summary>The number of slots that each peer in the current leg believes it to have.</summary>
    private readonly SortedDictionary<AgentId, int> _beliefs = [];
    private readonly SortedSet<int> _unended = [];
    private int _departed = -1;
    private FlightReason? _withdrawal;
    private bool _isGivenUp;

    /// <summary>Whether some peer is done with the last leg.</summary>
    private bool _isFlown;

    /// <summary>When the frame of the current formation sets off.</summary>
    public SimTime Departure { get; private set; } = SimTime.Never;

    private FlightPlan Flight => plan.Flight;

    /// <summary>Whether a drone whose computer is down is in the air, and so has yet to land.</summary>
    public static bool OwesLanding(AgentContext context, FlightPlan flight) => flight.Drones.Any(drone =>
        context.World.HasBody(drone) && context.World.DownSince(drone) < SimTime.Never
        && flight.Airspace.HeightAboveRest(context.World.BodyOf(drone).Position) > 0);

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case LegReached reached:
                Note(context, sender, reached);
                break;
            case DepartureSet set when set.Leg > _departed && set.Leg == _slots.Count - 1:
                _departed = set.Leg;
                Departure = set.Departure;
                context.Emit(new FormationReady(set.Leg, set.IsComplete));
                break;
            case PeerWithdrew withdrew:
                _withdrawal = withdrew.Reason;
                _beliefs.Remove(sender);
                break;
        }

        base.OnMessage(context, sender, message);
    }

    protected override bool Proceed(AgentContext context, bool isAllDone)
    {
        isAllDone = isAllDone && _slots.Count > 0 && !(Flight.Legs[^1] is LandingLeg && OwesLanding(context, Flight));
        if (isAllDone && !_isFlown
            && Flight.Drones.Any(drone => !IsUp(context, drone) && !context.World.HasLeft(drone)))
        {
            return false;
        }

        EndLegs(context, isAllDone);
        if (isAllDone && !_isFlown && !_isGivenUp && _withdrawal is FlightReason reason)
        {
            _isGivenUp = true;
            context.Emit(new MissionGivenUp(_slots.Count - 1, reason));
        }

        return isAllDone;
    }

    /// <summary>
    /// The event that closes a task left undone. The landing of a drone that is lost or already home is cancelled, as
    /// is a slot that was empty when its formation ended. A drone reports a missed slot itself.
    /// </summary>
    protected override TaskEvent EndOf(TaskId task, Reason reason) => Flight.LegOf(task) switch
    {
        LandingLeg => new TaskCancelled(task, reason),
        FormationLeg leg when HasEnded(leg) => new TaskCancelled(task, new FlightReason.Unwanted()),
        _ => base.EndOf(task, reason),
    };

    private bool HasEnded(MissionLeg leg) => leg.Number < _slots.Count && !_unended.Contains(leg.Number);

    /// <summary>
    /// Records a peer's leg and slot count. A formation has the highest count that any running peer believes, and
    /// finally the count of the first peer to leave it.
    /// </summary>
    private void Note(AgentContext context, AgentId peer, LegReached reached)
    {
        (int leg, int slots) = reached;
        if (_isFlown || leg < _slots.Count - 1)
        {
            return;
        }

        if (leg == _slots.Count - 1)
        {
            _beliefs[peer] = slots;
            SetSlots(context, _beliefs.Where(belief => IsUp(context, belief.Key)).DefaultIfEmpty().Max(b => b.Value));
            return;
        }

        SetSlots(context, _beliefs.GetValueOrDefault(peer));
        _beliefs.Clear();
        _isFlown = leg == Flight.Legs.Count;
        if (!_isFlown)
        {
            _beliefs[peer] = slots;
            _slots.Add(slots);
            EndLegs(context, isAllDone: false);
            _unended.Add(leg);
            Departure = SimTime.Never;
            context.Emit(new LegBegan(leg, Flight.Legs[leg].Name, slots));
        }
    }

    private void SetSlots(AgentContext context, int slots)
    {
        if (slots > 0 && slots != _slots[^1])
        {
            _slots[^1] = slots;
            context.Emit(new FormationShrank(_slots.Count - 1, slots));
        }
    }

    /// <summary>
    /// Ends the legs that are over: a formation when the first peer leaves it, other legs once their tasks are closed
    /// too.
    /// </summary>
    private void EndLegs(AgentContext context, bool isAllDone)
    {
        bool IsOver(MissionLeg leg) => (_isFlown || leg.Number < _slots.Count - 1) && leg switch
        {
            FormationLeg => true,
            LandingLeg when leg.Number == Flight.Legs.Count - 1 => isAllDone,
            _ => OpenTasks.All(task => Flight.LegOf(task).Number != leg.Number),
        };
        foreach (int leg in _unended.Where(leg => IsOver(Flight.Legs[leg])).ToArray())
        {
            _unended.Remove(leg);
            context.Emit(new LegEnded(leg));
        }

        // Once the mission is flown, drop the open slots of earlier formations, even if a peer still waits to fly them.
        bool IsDropped(TaskId task) => Flight.LegOf(task) is FormationLeg leg && HasEnded(leg)
            && (leg.IndexOf(task) >= _slots[leg.Number] || (_isFlown && leg.Number < Flight.Legs.Count - 1));
        foreach (TaskId slot in plan.HasFormations ? OpenTasks.Where(IsDropped).ToArray() : [])
        {
            CloseUndone(context, new TaskCancelled(slot, new FlightReason.Unwanted()));
        }
    }
}

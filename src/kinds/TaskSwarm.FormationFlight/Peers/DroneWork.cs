using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Peers;

/// <summary>
/// The work of a peer drone in a search. It holds one task at a time, and needs no radio contact to continue.
/// </summary>
internal sealed class DroneWork(PeerSearchPlan plan, int number) : PeerWork(plan, new AgentId(number))
{
    private readonly DroneAgent _drone = new(plan.Flight, plan.Options, number);

    /// <summary>The tasks that it could not get to.</summary>
    private readonly SortedSet<TaskId> _unreachable = [];
    private int _found;
    private bool _isLanding;

    public override Agent Worker => _drone;

    public override bool IsUnderWay => _drone.IsAirborne && (_drone.HasWithdrawn || plan.Landing is not null);

    protected override ContractNetParticipant Participant => _drone.Participant;

    public override Func<TaskSpec, double?> CostsAfter(AgentContext context, IEnumerable<TaskSpec> taken) =>
        taken.Any() ? static _ => null : task => Quote(context, task) is { Refusal: null } bid ? bid.Cost : null;

    public override void Advance(AgentContext context)
    {
        // Targets found on the way home get no visits.
        for (; _found < _drone.Found.Length && !_isLanding; _found++)
        {
            foreach (TaskSpec visit in plan.Search.VisitsTo(plan.Flight, _drone.Found[_found], context.Now))
            {
                Discover(context, visit.Id);
            }
        }

        // A drone that has just started may not have heard of the strips yet.
        if (!_isLanding && !_drone.HasWithdrawn && plan.Landing is { } landing
            && context.Now >= Contacts.Own.UpSince + plan.Options.Lease
            && Board.Unfinished.All(task => plan.IsLanding(task) || IsHopeless(context.Self, task)))
        {
            _isLanding = true;
            Discover(context, landing.TaskOf(number));
        }
    }

    protected override Vec3 PlaceAt(SimTime now) => _drone.Position;

    protected override bool IsMandatory(TaskId task) => plan.IsLanding(task);

    protected override BidDecision Quote(AgentContext context, TaskSpec task)
    {
        if (!plan.CanDo(context.Self, task.Id) || _unreachable.Contains(task.Id)
            || _isLanding != plan.IsLanding(task.Id))
        {
            return BidDecision.Refuse(_isLanding ? new FlightReason.Landing() : new FlightReason.Unreachable());
        }

        // The promised end time tells peers that lose contact how long to wait.
        BidDecision bid = _drone.Quote(context, task, isLanding: _isLanding);
        return bid.Refusal is not null ? bid : BidDecision.Propose(bid.Cost, bid.Terms! with
        {
            End = context.Now + task.Duration + SimDuration.FromSeconds(SecondsFor(task)),
        });
    }

    protected override void OnSaid(AgentContext context, IMessage message)
    {
        if (message is StatusReport)
        {
            int leg = _isLanding ? 1 : 0;
            Tell(context, MissionState.None with { Version = leg + 1, Leg = leg });
        }
        else if (message is InformFailure { Reason.Data: FlightReason.Unreachable } failure)
        {
            _unreachable.Add(failure.Conversation.Task);
        }
    }

    /// <summary>
    /// Whether every drone that could do a task has refused it or is silent. A drone without a sensor keeps waiting for
    /// silent drones that may only be out of range, since they may find a target for it to visit.
    /// </summary>
    private bool IsHopeless(AgentId self, TaskId task)
    {
        bool awaitsSilent = plan.Settings.HasRange && !plan.CanDo(self, task);
        return Board.VacancyOf(task) is not null && plan.Settings.Agents.All(drone => !plan.CanDo(drone, task)
            || Contacts.HasRefused(drone, task) || (!Contacts.IsLive(drone) && !awaitsSilent));
    }

    private double SecondsFor(TaskSpec task)
    {
        (Vec3 start, Vec3 end) = Searcher.EndsOf(task, _drone.Position);
        DroneModel model = plan.Flight.TypeOf(number).Model;
        return BidCost.Of(BidMeasure.Time, model, _drone.Position, start)
            + (start.DistanceTo(end) / Math.Min(model.MaxSpeed, plan.Search.Search.Speed));
    }
}

using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>
/// Runs a landing or a show. Each drone has a task that only it can do, so tasks are awarded without bidding.
/// </summary>
internal sealed class RollCall(FlightPlan plan, Fleet fleet, ContractNetInitiator contracts) : ILegControl
{
    /// <summary>The reason that each drone gave for failing its task, by drone number.</summary>
    private readonly Dictionary<int, Reason> _failures = [];
    private int _leg;

    private MissionLeg Leg => plan.Legs[_leg];

    public IReadOnlyList<TaskSpec> Begin(AgentContext context, MissionLeg leg)
    {
        _leg = leg.Number;
        _failures.Clear();
        AgentId[] drones =
            [.. plan.DronesOf(leg).Where(drone => leg is ShowLeg || (fleet.MayFly(drone) && !fleet.IsParked(drone)))];
        context.Emit(new LegBegan(_leg, leg.Name, leg is ShowLeg ? drones.Length : 0));
        return
        [
            .. drones.Select(drone => leg.MakeTask(
                drone.Index, context.NameOf(drone), context.Now, VectorMath.Horizontal(plan.Pads[drone.Index]))),
        ];
    }

    public bool Proceed(AgentContext context)
    {
        foreach (TaskSpec task in contracts.WaitingTasks.Where(Leg.Has).ToArray())
        {
            AgentId drone = plan.Drones[Leg.IndexOf(task.Id)];
            if (_failures.TryGetValue(drone.Index, out Reason reason))
            {
                contracts.Abandon(context, task.Id, reason);
            }
            else if (!fleet.MayFly(drone) && Leg is ShowLeg)
            {
                contracts.Abandon(context, task.Id, fleet.WithdrawalOf(drone).ToReason());
            }
            else if (!fleet.MayFly(drone))
            {
                contracts.CancelTask(context, task.Id, fleet.WithdrawalOf(drone).ToReason());
            }
            else if (Leg is LandingLeg && fleet.IsParked(drone))
            {
                contracts.CancelTask(context, task.Id, new FlightReason.Parked());
            }
            else if (fleet.IsFree(drone))
            {
                contracts.Award(context, task.Id, new Bid(drone, 0));
            }
        }

        return !contracts.OpenTasks.Any(Leg.Has);
    }

    public IReadOnlyList<AgentId> ParticipantsFor(TaskSpec task) => [];

    public TaskSpec Revise(AgentContext context, TaskSpec task, AgentId lastHolder, Reason reason)
    {
        if (Leg is ShowLeg && reason.Code == ReasonCode.Other)
        {
            _failures[Leg.IndexOf(task.Id)] = reason;
        }

        return task;
    }
}

using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Plans;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Logistics.Agents;

/// <content>Handles loads aboard vehicles that have failed or are suspected of failure. Another vehicle fetches such a
/// load, unless the failed vehicle recovers first.</content>
internal partial class FleetDispatcher
{
    public void OnFailureDetected(AgentContext context, AgentId failed)
    {
        _fleet.Failures++;
        Note(AllocationChange.Lost);
    }

    public void OnBack(AgentContext context, AgentId agent) =>
        _fleet.ResetReportTimeout(context.Now, FleetAgentIds.IndexOf(agent));

    /// <summary>Handles a vehicle's refusal to give up a load that it has aboard. If no other vehicle has the load, the
    /// sender was wrongly suspected of failure and gets the award back.</summary>
    public void OnKept(AgentContext context, AgentId by, CancelAnswer answer)
    {
        int id = answer.Conversation.Task.Number;
        if (_fleet.IsOpen(id))
        {
            _fleet.RecordLoads(FleetAgentIds.IndexOf(by), [new LoadAboard(id, answer.Attempt)]);
        }
        else if (Recalls(context, by, new LoadAboard(id, answer.Attempt)))
        {
            return;
        }

        if (!_fleet.IsOpen(id) || !_fleet.IsAboard(by, id))
        {
            context.Send(by, new LoadIsGone(id));
        }
        else if (!IsNegotiating(context) && ContractNet.HolderOf(new TaskId(id)) != by)
        {
            Reclaim(context, id, by);
        }
    }

    protected override void OnOtherTimer(AgentContext context, IMessage tag)
    {
        switch (tag)
        {
            case BreakdownTag report:
                ContractNet.TakeForFailed(context, FleetAgentIds.Vehicle(report.Vehicle));
                break;
            case StrandedLoad load when ContractNet.Find(new TaskId(load.Request)) is { } task:
                Recall(context, load, task);
                break;
            case VehicleBackTag:
                Note(AllocationChange.Back);
                break;
            case LateRequestTag late:
                OfferLate(context, late.Task);
                break;
            default:
                base.OnOtherTimer(context, tag);
                break;
        }
    }

    /// <summary>Sets a timer for each stranded load and each breakdown that the kept plan reports. Each timer fires
    /// once the vehicle's last messages have had time to arrive.</summary>
    private void AwaitReportedBreakdowns(AgentContext context)
    {
        if (_plan.Kept.Past is not { } past)
        {
            return;
        }

        SimDuration Delay(long at) => new SimTime(at + 1) + _plan.TalkTime - context.Now;
        foreach (StrandedLoad load in _plan.Kept.StrandedLoads())
        {
            context.Schedule(Delay(load.At), load);
        }

        foreach (int vehicle in Enumerable.Range(0, _plan.Fleet.Count).Where(past.IsDown))
        {
            context.Schedule(Delay(past.Now + 1), new BreakdownTag(vehicle));
        }
    }

    /// <summary>Handles a load that the kept plan reports as stranded: moves its pickup to the place of the breakdown,
    /// and awards it to the vehicle that the plan names. If the plan names none, the call for bids waits until the
    /// plan's current time.</summary>
    private void Recall(AgentContext context, StrandedLoad load, TaskSpec task)
    {
        context.Emit(new LoadStranded(load.Request, load.Place));
        _fleet.Forget(load.Request);
        ContractNet.Revise(context, FleetPlan.WithPickupAt(task, load.Place), hasBegun: true);
        _requests.Return(load.Request);
        ContractNet.Reannounce(context, task.Id, ReasonCode.HolderBrokeDown);
        if (load.Fetcher is not null || !_plan.HasCalls)
        {
            _requests.Resume(load.Request);
        }

        if (load.Fetcher is int vehicle && _fleet.IsOpen(load.Request))
        {
            CarryOut(context, new Decision.Award(task.Id, new Bid(FleetAgentIds.Vehicle(vehicle), 0)));
        }
    }

    /// <summary>Moves a task's pickup to the last reported position of the vehicle with its load, if that vehicle has
    /// just lost the award or the load was not found elsewhere.</summary>
    private TaskSpec Relocate(AgentContext context, TaskSpec task, AgentId lastHolder)
    {
        int id = task.Id.Number;
        Vec3? heardAt = lastHolder != AgentId.None && _fleet.IsAboard(lastHolder, id)
            ? _fleet.PositionOf(FleetAgentIds.IndexOf(lastHolder))
            : _fleet.LastReportedPlaceOf(id);
        if (heardAt is not Vec3 at)
        {
            return task;
        }

        _fleet.ForgetMiss(id);
        context.Emit(new LoadStranded(id, at));
        return FleetPlan.WithPickupAt(task, at);
    }

    /// <summary>Handles a vehicle's return after a breakdown. The vehicle gets back the awards of loads that were not
    /// reassigned. For a reassigned load the new award is cancelled, which fails only if the load has been picked up
    /// already.</summary>
    private void OnRepaired(AgentContext context, int vehicle, VehicleRepaired repaired)
    {
        _fleet.Record(context.Now, vehicle, repaired.Position, onTour: true, repaired.Aboard);
        if (IsNegotiating(context))
        {
            return; // The loads may be being reassigned right now; the vehicle will ask again.
        }

        AgentId self = FleetAgentIds.Vehicle(vehicle);
        bool isSettled = true;
        List<int> gone = [];
        List<LoadAboard> kept = [];
        foreach ((int id, int attempt) in repaired.Aboard)
        {
            if (Recalls(context, self, new LoadAboard(id, attempt)))
            {
                isSettled = false;
            }
            else if (!_fleet.IsOpen(id) || !_fleet.IsAboard(self, id))
            {
                gone.Add(id);
            }
            else if (Reclaim(context, id, self))
            {
                kept.Add(new LoadAboard(id, ContractNet.AttemptOf(new TaskId(id))));
            }
            else
            {
                isSettled = false;
            }
        }

        if (isSettled)
        {
            context.Send(self, new ResumeTour(gone, kept));
            NoteBackSoon(context);
        }
    }

    /// <summary>Ensures that a load is awarded to the vehicle that carries it.</summary>
    /// <returns>False if another vehicle holds the award and has to give it up first.</returns>
    private bool Reclaim(AgentContext context, int id, AgentId carrier)
    {
        var task = new TaskId(id);
        AgentId holder = ContractNet.HolderOf(task);
        var award = new Bid(carrier, 0);
        if (holder == AgentId.None)
        {
            ContractNet.Transfer(context, task, award, new FleetReason.VehicleBack());
            _fleet.Track(task);
        }
        else if (holder == carrier)
        {
            ContractNet.RepeatAward(context, task);
        }
        else
        {
            var back = new Decision.Transfer(task, holder, award, new FleetReason.VehicleBack()) { IsReturned = true };
            ContractNet.AskBack(context, task, back.Reason, back);
        }

        return holder == AgentId.None || holder == carrier;
    }

    /// <summary>Starts a session once a repaired vehicle has set out. Until its clearance and its awards have all
    /// arrived, it would refuse to take part, and get no orders until the next one comes in.</summary>
    private void NoteBackSoon(AgentContext context) =>
        context.Schedule(_plan.ContractNet.ReplyWithin, new VehicleBackTag());

    private sealed record BreakdownTag(int Vehicle) : IMessage;

    private sealed record VehicleBackTag : IMessage;
}

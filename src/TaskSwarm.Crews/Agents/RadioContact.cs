using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Agents;

/// <summary>
/// The worker's counterpart of <see cref="Excursions"/>: tracks whether the worker has left the dispatcher's radio
/// range, and where to drive to regain contact.
/// </summary>
internal sealed class RadioContact(WorkerPlanView member, Supplies supplies, Alarms alarms, WorkerReports reports)
{
    /// <summary>
    /// When the worker last heard the dispatcher. A worker that has never heard it does not seek contact.
    /// </summary>
    private SimTime _heardAt = SimTime.Never;

    /// <summary>When the worker was last out of range.</summary>
    private SimTime _beyondAt;

    private double _speedInContact = 1;

    /// <summary>Where a peer drives to meet the peers that it has lost contact with; null if there are none.</summary>
    public Vec3? MeetingPlace { get; set; }

    private SimDuration Lease => member.Plan.ContractNet.Lease;

    /// <summary>
    /// Records a message from the dispatcher. After time out of range, repeats the reports that may be lost.
    /// </summary>
    public void Hear(AgentContext context, AgentId sender, IMessage message, Leg leg)
    {
        if (sender != DispatcherId || RadioLinkRange.StationOf(member.Plan) is null
            || (message is AcceptProposal award && InterimLeader.HasAwarded(award.Conversation)))
        {
            return;
        }

        if (_beyondAt > _heardAt && context.Now > _heardAt + Lease)
        {
            reports.SendLeg(context, leg, context.Now);
            if (_speedInContact != context.SpeedFactor)
            {
                reports.OnSpeedChanged(context);
            }
        }

        _heardAt = context.Now;
        _speedInContact = context.SpeedFactor;
    }

    public void Locate(AgentContext context, Vec3 here)
    {
        if (IsBeyond(context, here))
        {
            _beyondAt = context.Now;
        }
    }

    /// <summary>
    /// Whether the worker is out of range or was within the last lease, which explains a silent dispatcher.
    /// </summary>
    public bool IsAway(SimTime now) => _beyondAt > SimTime.Zero && now <= _beyondAt + Lease;

    /// <summary>Whether a job must wait because it lacks inputs and its location is out of radio range.</summary>
    public bool HoldsBack(AgentContext context, Job job, Vec3 here) => !job.HasStart
        && IsBeyond(context, member.Tasks[job.Task].Place ?? here) && supplies.ReadyAt(job) == SimTime.Never;

    /// <summary>
    /// Whether the worker, out of range, has waited for its team for the input timeout plus the travel time to the
    /// dispatcher. Out of range, it would never hear that the team is disbanded.
    /// </summary>
    public bool WaitsInVain(AgentContext context, Job job, Leg leg)
    {
        if (!job.IsTeamwork || job.HasStart || job.There > context.Now || !IsBeyond(context, leg.To))
        {
            return false;
        }

        SimTime since = SimTime.Max(SimTime.Max(job.There, job.Order.Start), _heardAt) + member.InputTimeout;
        return context.Now > leg.Towards(member.Plan.DispatcherPlace!.Value, member.Self, since, speedFactor: 1).Until;
    }

    /// <summary>
    /// Where an idle worker must drive to regain contact; null if it can stay, as when other workers relay its
    /// messages.
    /// </summary>
    public Vec3? Seek(AgentContext context, Vec3 here)
    {
        if (!IsBeyond(context, here))
        {
            return MeetingPlace;
        }

        if (context.Now < _heardAt + Lease)
        {
            alarms.WakeAt(context, _heardAt + Lease);
            return null;
        }

        Vec3 station = member.Plan.DispatcherPlace!.Value;
        return station + ((here - station) * (CoverageOf(context).Reliable / here.DistanceTo(station)));
    }

    private bool IsBeyond(AgentContext context, Vec3 place) => _heardAt < SimTime.Never && member.Tasks.HasTravel
        && RadioLinkRange.StationOf(member.Plan) is Vec3 station && !CoverageOf(context).Spans(station, place);

    private RadioLinkRange CoverageOf(AgentContext context) =>
        RadioLinkRange.Between(context, AgentOf(member.Index), DispatcherId);
}

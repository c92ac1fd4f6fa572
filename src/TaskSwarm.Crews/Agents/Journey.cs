namespace TaskSwarm.Crews.Agents;

/// <summary>Where a worker is, and its travel from task to task. For a machine, travel is the set-up.</summary>
internal sealed class Journey(CrewMember member, WorkQueue queue, Alarms alarms)
{
    /// <summary>The task whose location the worker is at or travelling to; -1 for its initial location.</summary>
    public int Place { get; private set; } = -1;

    /// <summary>When it can work there or leave: after its arrival, maintenance or restart.</summary>
    public SimTime FreeFrom { get; set; }

    /// <summary>Whether the worker is neither at a job's location nor on its way there.</summary>
    public bool HasToMove(Job job) => job.There == SimTime.Never && MicrosTo(job) > 0;

    /// <summary>When the worker would arrive if it left as soon as it can from an instant on.</summary>
    public SimTime ArrivalAt(Job job, SimTime from, double speedFactor) =>
        SimTime.Max(from, FreeFrom) + new SimDuration(CrewTasks.AtSpeed(MicrosTo(job), speedFactor));

    /// <summary>
    /// Travels to a job's location as soon as the worker is free, even before the inputs arrive. Jobs at other
    /// locations then need to travel again.
    /// </summary>
    /// <returns>The arrival time.</returns>
    public SimTime SetOut(AgentContext context, Job job, SimTime from)
    {
        if (job.There < SimTime.Never)
        {
            return job.There;
        }

        SimTime there = ArrivalAt(job, from, context.SpeedFactor);
        if (from > context.Now)
        {
            alarms.WakeAt(context, from);
            return there;
        }

        if (member.Tasks.HasPlace(job.Task))
        {
            foreach (Job other in queue.Jobs.Where(static j => !j.HasStart))
            {
                other.There = SimTime.Never;
            }

            if (member.Plan.Whole.Travel is not null && there > context.Now)
            {
                context.Emit(new TravelBegan(job.Id, there));
            }

            (Place, FreeFrom) = (member.Tasks.WholeOf(job.Task), there);
        }

        job.There = there;
        return there;
    }

    private long MicrosTo(Job job) =>
        member.Plan.Whole.TravelMicros(member.Index, Place, member.Tasks.WholeOf(job.Task));
}

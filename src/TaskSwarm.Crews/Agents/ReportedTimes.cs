using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Crews.Agents;

/// <summary>Fits the dispatcher's forecasts to the times that workers report under
/// <see cref="CrewPlan.PlansByBids"/>. It has only the scenario's tasks and agents to compare them with.</summary>
internal static class ReportedTimes
{
    /// <summary>Assumes that the worker goes straight to its goal from where it was last expected.</summary>
    public static void Record(CrewState crew, int worker, ArrivalExpected arrival)
    {
        AllocationProblem whole = crew.Plan.Whole;
        Leg left = crew.LegOf(worker).StoppedAt(crew.Tasks, SimTime.Min(arrival.At, arrival.AsOf));
        int goal = Math.Max(-1, arrival.Task);
        Vec3 place = (goal < 0 ? whole.Agents[worker].Home : whole.Tasks[goal].Place) ?? left.To;
        Leg leg = arrival switch
        {
            { Task: ArrivalExpected.Nowhere } => Leg.At(-1, left.To),
            _ when arrival.At <= arrival.AsOf => Leg.At(goal, place),
            _ => new Leg(whole.Travel is null ? -1 : left.Goal, goal, left.To, place, arrival.AsOf, arrival.At),
        };
        crew.RecordLeg(worker, leg, arrival.AsOf);
    }

    /// <summary>Takes over the ends of running tasks. Expects all other work of the worker to differ from the plan as
    /// its longest waiting task does, and without such a task, not at all.</summary>
    public static void Record(CrewState crew, int worker, TimesExpected expected)
    {
        (long Micros, double Pace) longest = (0, 1);
        foreach (AwardProgress times in expected.Times)
        {
            int task = times.Task.Number;
            long offered = crew.Tasks.WorkedOn(task, times.Start, times.End).Micros;
            if (times.HasBegun && crew[task] is { Phase: TaskPhase.Running, Team: [int holder] } && holder == worker)
            {
                crew[task].End = times.End;
            }
            else if (!times.HasBegun && offered > longest.Micros && times.End < SimTime.Never)
            {
                double planned = crew.Tasks.DurationOf(worker, task, crew.PartCountOf(task));
                longest = (offered, planned / crew.RestorePoints.SpeedFor(task, speedFactor: 1) / offered);
            }
        }

        crew.SetSpeedFactor(worker, longest.Pace, isNews: expected.IsNews);
        if (!expected.IsNews)
        {
            // Its bids since the change were compared with the wrong pace.
            crew.Promises.Forget(worker);
        }
    }
}

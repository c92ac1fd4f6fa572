namespace TaskSwarm.Crews.Agents;

/// <content>
/// Conservative backfilling. Bids and plans append to queues, so a task that is released late blocks its agent for all
/// the time before it. A task that would miss its window behind the queues is put into such a gap, if that is expected
/// to delay no other task.
/// </content>
internal sealed partial class DispatcherAgent
{
    private void PlanBackfill(TaskSpec spec)
    {
        // The limit ends the awards to an agent that finds less time in its gap than the forecast does.
        if (!Tasks[spec.Id.Number].IsCoalition && Tasks.HasWindow(spec.Id.Number)
            && ContractNet.AttemptOf(spec.Id) <= Plan.ContractNet.MaxReannouncements)
        {
            // Behind the other decisions of this reaction, which may fill the gaps.
            Enqueue(new Backfill(spec.Id));
        }
    }

    /// <summary>Awards an open task in the earliest gap into which it fits.</summary>
    private void FillGap(AgentContext context, int task)
    {
        if (Crew[task].Phase != TaskPhase.Open || !Crew.HasPlacedInputs(task))
        {
            return;
        }

        CrewForecast forecast = Forecast(context);
        PlannedAward? best = forecast.Gaps
            .Where(gap => Crew.IsUp(gap.Agent) && Plan.Whole.CanDo(gap.Agent, Tasks.WholeOf(task)))
            .Select(gap => PlaceIn(gap, task, context.Now + Plan.ContractNet.ReplyWithin)).OfType<PlannedAward>()
            .Where(award => IsTooLateBehind(forecast, award.Team[0], task) && Crew.HasRoomFor(award.Team[0], task))
            .MinBy(award => award.Order);
        if (best is not null)
        {
            Award(context, best);
            Note(AllocationChange.Decided);
        }
    }

    /// <summary>Otherwise the strategy could have placed the task, and has chosen not to.</summary>
    private bool IsTooLateBehind(CrewForecast forecast, int agent, int task)
    {
        (SimTime start, SimTime end) = forecast[agent].Peek(task, Crew.PartCountOf(task), Crew.InputsAt(task, agent));
        return !IsInWindow(task, start, end);
    }

    private bool IsInWindow(int task, SimTime start, SimTime end) =>
        start <= Tasks[task].LatestStart && end <= Tasks[task].Deadline;

    /// <summary>The award of a task in a gap, from an instant on; null if it does not fit.</summary>
    private PlannedAward? PlaceIn(IdleGap gap, int task, SimTime from)
    {
        SimDuration Way(int origin, int destination) => new(Plan.Whole.TravelMicros(gap.Agent, origin, destination));
        (int whole, int next) = (Tasks.WholeOf(task), Tasks.WholeOf(gap.Next));

        // An agent with nothing before the next task may have set out for it already.
        SimTime there = SimTime.Max(gap.From, from) + (gap.Previous < 0 && Way(gap.Place, next).Micros > 0
            ? Way(gap.Place, next) + Way(next, whole)
            : Way(gap.Place, whole));
        SimTime ready = SimTime.Max(there, SimTime.Max(Crew.InputsAt(task, gap.Agent), Tasks.EarliestOf(task)));
        var work = new SimDuration(Crew.ExpectedMicros(gap.Agent, task));
        SimTime start = Tasks.OpenFrom(gap.Agent, ready, work.Micros);
        int place = Tasks[task].Place is null && Plan.Whole.Travel is null ? gap.Place : whole;
        if (!IsInWindow(task, start, start + work) || start + work + Way(place, next) > Crew[gap.Next].Start)
        {
            return null;
        }

        // Queues are sorted by planned times, which may differ from the expected ones.
        SimTime planned = gap.Previous < 0 ? start : SimTime.Max(start, Crew[gap.Previous].Order.End);
        QueuePosition order = BehindInputs(task, new QueuePosition(planned, planned + work, Tasks.RankOf(task)));
        return order.CompareTo(Crew[gap.Next].Order) < 0
            ? new PlannedAward(new TaskId(task), [gap.Agent], order)
            : null;
    }

    private sealed record Backfill(TaskId Task) : Decision(Task);
}

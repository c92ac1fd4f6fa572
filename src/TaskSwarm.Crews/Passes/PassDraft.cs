using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Passes;

/// <summary>The queue that a worker builds in one pass. It puts each task into the first idle time that is long enough,
/// as HEFT does, and otherwise at the end. So the times that it has offered before stay true.</summary>
/// <param name="empty">The worker without the tasks on offer.</param>
internal sealed class PassDraft(AgentScheduleForecast empty)
{
    private readonly AgentScheduleForecast _queue = empty.Copy();

    /// <summary>In the order of time.</summary>
    private readonly List<Gap> _gaps = [];

    private CrewTaskTable Tasks => _queue.Tasks;

    private AllocationAgent Self => Tasks.Plan.Whole.Agents[_queue.Agent];

    public void Clear()
    {
        _queue.CopyFrom(empty);
        _gaps.Clear();
    }

    /// <summary>The earliest times for a task. The cost of the bid is that of the detour only.</summary>
    public PassBid Offer(in PassRequest request)
    {
        int task = request.Task;
        if (!_queue.HasRoomFor(Tasks.NeedOf(_queue.Agent, task, request.Parts)))
        {
            return PassBid.Refusal;
        }

        long work = _queue.WorkOf(task, request.Parts);

        // A team's start is known only later, and may then not fit.
        bool mayInsert = request.Action != PassAction.Append && !Tasks[task].IsCoalition;
        int first = _gaps.Count;
        while (mayInsert && first > 0 && _gaps[first - 1].Until.Micros >= request.From.Micros + work)
        {
            first--;
        }

        PassBid? inGap = null;
        for (int gap = first; gap < _gaps.Count && inGap is null; gap++)
        {
            inGap = InGap(_gaps[gap], task, work, request.From);
        }

        PassBid bid = inGap ?? AtEnd(task, work, request.From);
        return Tasks.HasWindows && Tasks.IsTooLate(task, bid.Start, bid.End) ? PassBid.Refusal : bid;
    }

    /// <summary>Adds a task at the times that it has offered, or at later ones for a team.</summary>
    public void Take(in PassRequest request)
    {
        (int task, SimTime start, SimTime end) = (request.Task, request.From, request.Until);
        double need = Tasks.NeedOf(_queue.Agent, task, request.Parts);
        int at = request.Action == PassAction.Append || Tasks[task].IsCoalition ? -1 : GapAround(start, end);
        if (at >= 0)
        {
            Gap gap = _gaps[at];
            _gaps[at] = gap with { From = end, Leg = gap.Leg.After(Tasks, task) };
            _gaps.Insert(at, gap with { Next = task, Until = start });
            _queue.AddDone(1, need, SimDuration.Zero);
            return;
        }

        if (_queue.FreeFrom < start)
        {
            _gaps.Add(new Gap(_queue.FreeFrom, _queue.Leg, task, start));
        }

        _queue.Add(task, need, start, end);
    }

    private int GapAround(SimTime start, SimTime end)
    {
        int at = _gaps.Count - 1;
        while (at >= 0 && _gaps[at].From > start)
        {
            at--;
        }

        return at >= 0 && end <= _gaps[at].Until ? at : -1;
    }

    private PassBid AtEnd(int task, long work, SimTime ready)
    {
        SimTime start = _queue.StartOf(task, work, ready);
        SimTime end = Tasks.EndOf(task, start, work);
        long way = Tasks.HasTravel ? _queue.MicrosTo(task) : 0;
        double weight = Tasks.Plan.Whole.Objective.Distance;
        return new PassBid(
            start, end, _queue.FinishWith(task, end), (work + way) / 1e6,
            weight > 0 ? weight * _queue.DetourTo(task, next: null) : 0);
    }

    private PassBid? InGap(in Gap gap, int task, long work, SimTime ready)
    {
        // Behind a task without a place, the worker would stay where it has gone, and its later times would change.
        if (gap.Until.Micros - gap.From.Micros < work || (Tasks.HasPlace(task) && !Tasks.HasPlace(gap.Next)))
        {
            return null;
        }

        SimTime there = _queue.ArrivalAt(task, gap.Leg, gap.From);
        SimTime start = Tasks.StartOf(
            _queue.Agent, task, SimTime.Max(SimTime.Max(there, ready), Tasks.EarliestOf(task)), work);
        SimTime end = Tasks.EndOf(task, start, work);
        SimTime atNext = _queue.ArrivalAt(gap.Next, gap.Leg.After(Tasks, task), end);
        if (atNext > gap.Until)
        {
            return null;
        }

        SimDuration way = there - _queue.ArrivalAt(gap.Next, gap.Leg, gap.From) + (atNext - end);
        double metres = Self.DetourOf(gap.Leg.PositionAt(gap.From), Tasks[task].Place, Tasks[gap.Next].Place);
        return new PassBid(
            start, end, _queue.Finish, (work + way.Micros) / 1e6, Tasks.Plan.Whole.Objective.Distance * metres);
    }

    /// <summary>A time in which all slots are free: from where the worker is then, until the next task starts.
    /// </summary>
    private readonly record struct Gap(SimTime From, Leg Leg, int Next, SimTime Until);
}

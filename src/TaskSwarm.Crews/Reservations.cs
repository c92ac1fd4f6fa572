using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews;

/// <summary>The situation of a task that waits in its holder's queue.</summary>
/// <param name="Task">The task or part.</param>
/// <param name="Agent">The holder's index in the plan.</param>
/// <param name="Now">The time of the forecast.</param>
/// <param name="Start">Its expected start, including travel or set-up.</param>
/// <param name="End">Its expected end.</param>
/// <param name="HasInputs">Whether its inputs are ready, so that it waits only for its holder.</param>
/// <param name="AwaitsRoom">Whether it is next to run but needs more slots or memory than are free.</param>
/// <param name="OtherSeconds">The seconds of work of the other waiting tasks, per slot.</param>
internal readonly record struct WaitingTask(
    int Task, int Agent, SimTime Now, SimTime Start, SimTime End, bool HasInputs, bool AwaitsRoom, double OtherSeconds);

/// <summary>
/// The highest priority among some tasks, and the earliest <see cref="CrewObjective.DueOf"/> that any of them is about
/// to miss; infinity if all are on time.
/// </summary>
internal readonly record struct TaskUrgency(int Priority, double Due)
{
    public TaskUrgency With(TaskUrgency other) => new(Math.Max(Priority, other.Priority), Math.Min(Due, other.Due));
}

/// <summary>
/// Prevents starvation by limiting how far later arrivals may delay a waiting task. Each arrival may lower the
/// objective by going first, so a stream of arrivals could overtake a long or wide task for ever. Arrivals may still
/// fill the gaps around a reservation, as in EASY backfilling (Lifka, JSSPP 1995), here with slack (Talby and
/// Feitelson, IPPS 1999).
/// </summary>
/// <remarks>
/// <para>A later task may still delay a reserved one if it has a higher priority, or if it would otherwise miss its
/// hard window. It may also do so if it is due earlier and would otherwise be late, while the reserved task still meets
/// its own due time.</para>
/// <para>Under a heavy overload, the queue and so the limit grow as fast as the task's wait. A long task then waits
/// until the overload ends. That happens at twice the load that the workers can take, or at 125 % with travel or
/// set-ups.</para>
/// </remarks>
[Immutable]
internal sealed class Reservations
{
    /// <summary>A call, a bid, an award and a report.</summary>
    private const int MessagesPerTask = 4;

    /// <summary>A call, a bid and an award.</summary>
    private const double RoundTripsToStart = 1.5;

    /// <summary>
    /// A distant agent with free capacity wins every task that would wait longer than the extra message delay to that
    /// agent. So a backlog of this multiple of that delay shows that the distant agents are busy too.
    /// </summary>
    private const double MaxDetoursOfBacklog = 3;

    /// <summary>
    /// Multiplies the allowed wait if reordering also saves travel or set-ups. Tuned on the regret benchmark.
    /// </summary>
    private const double WaitFactorWithTravel = 4;

    /// <summary>
    /// A task without a due time may make other tasks late only after it has waited this multiple of its allowed wait.
    /// </summary>
    private const double WaitFactorWithDueTasks = 4;

    private readonly CrewTaskTable _tasks;

    /// <summary>For each task of the plan, the second at which it could start if no task ever waited.</summary>
    private readonly double[] _earliest;

    public Reservations(CrewTaskTable tasks)
    {
        _tasks = tasks;
        AllocationProblem whole = tasks.Plan.Whole;
        AllocationObjective weights = whole.Objective;
        AreMade = tasks.Plan.ImprovesQueues
            && (weights.Response > weights.Makespan || weights is { Makespan: 0, Tardiness: > 0 });
        _earliest = new double[whole.Tasks.Count];
        foreach (int task in AreMade ? tasks.SuccessorsFirst.Reverse() : [])
        {
            _earliest[task] = whole.Tasks[task].Inputs
                .Select(input => _earliest[input.Task] + tasks.Abilities.MeanSeconds(input.Task))
                .Append(SimTime.Max(whole.Tasks[task].Release, ArrivalOf(tasks.NumberOf(task))).Seconds).Max();
        }
    }

    /// <summary>
    /// Whether reservations are used: only if the times of individual tasks count. For a makespan it does not matter
    /// which task waits.
    /// </summary>
    public bool AreMade { get; }

    public SimTime ArrivalOf(int task) => SimTime.Max(_tasks.Plan.Opening, _tasks.KnownFrom(_tasks.WholeOf(task)));

    /// <summary>The urgency of a task that would end at <paramref name="end"/> if it overtook no other task.</summary>
    public TaskUrgency UrgencyOf(int task, SimTime end) =>
        new(_tasks.Objective.PriorityOf(task), end.Seconds > DueOf(task) ? DueOf(task) : double.PositiveInfinity);

    /// <summary>The seconds by which later arrivals may still delay a waiting task: 0 to infinity.</summary>
    public double SlackOf(in WaitingTask wait, TaskUrgency later)
    {
        if (later.Priority > _tasks.Objective.PriorityOf(wait.Task))
        {
            return double.PositiveInfinity;
        }

        double slack = AllowedWaitOf(wait) - (wait.Start.Seconds - _earliest[_tasks.WholeOf(wait.Task)]);
        double due = DueOf(wait.Task);
        if (double.IsInfinity(due) && later.Due < due && !MayMakeOthersLate(wait))
        {
            return double.PositiveInfinity;
        }

        if (double.IsFinite(due) && wait.End.Seconds <= due)
        {
            double messages = MessagesPerTask * _tasks.Links.ArrivalAround(wait.Agent).Seconds;
            double untilDue = due - messages - wait.End.Seconds;
            slack = later.Due < due ? Math.Max(slack, untilDue) : Math.Min(slack, untilDue);
        }

        return Math.Max(0, slack);
    }

    /// <summary>The latest end, in seconds, of each task of a plan: its end there, plus the slack of its reservation
    /// against the tasks that have arrived after it.</summary>
    /// <param name="plan">The tasks with their ends.</param>
    /// <param name="waitOf">Null for a task that no queue has yet.</param>
    public double[] LatestEndsOf(IReadOnlyList<(int Task, SimTime End)> plan, Func<int, WaitingTask?> waitOf)
    {
        double[] latest = new double[plan.Count];
        TaskUrgency? ofLater = null;
        foreach (IEnumerable<int> together in Enumerable.Range(0, plan.Count).GroupBy(at => ArrivalOf(plan[at].Task))
            .OrderByDescending(static together => together.Key))
        {
            TaskUrgency? rivals = ofLater;
            foreach (int at in together)
            {
                (int task, SimTime end) = plan[at];
                latest[at] = rivals is TaskUrgency later && waitOf(task) is WaitingTask wait
                    ? end.Seconds + SlackOf(wait, later)
                    : double.PositiveInfinity;
                TaskUrgency own = UrgencyOf(task, end);
                ofLater = ofLater?.With(own) ?? own;
            }
        }

        return latest;
    }

    private bool MayMakeOthersLate(in WaitingTask wait) => wait.AwaitsRoom
        || wait.Now.Seconds - _earliest[_tasks.WholeOf(wait.Task)]
            > WaitFactorWithDueTasks * Math.Max(AllowedWaitOf(wait), _tasks.Objective.MeanSeconds);

    private double DueOf(int task) =>
        _tasks.Plan.Whole.Objective.Tardiness > 0 ? _tasks.Objective.DueOf(task) : double.PositiveInfinity;

    /// <summary>The allowed wait: the seconds of waiting after which a task gets a reservation.</summary>
    private double AllowedWaitOf(in WaitingTask wait)
    {
        if (!wait.HasInputs)
        {
            return double.PositiveInfinity;
        }

        double own = (wait.End - wait.Start).Seconds;
        if (wait.AwaitsRoom)
        {
            return Math.Min(own, _tasks.Objective.MeanSeconds);
        }

        // Under overload some tasks must wait, and the mean response time is lowest if the long tasks do.
        double allowed = own + wait.OtherSeconds;
        return Math.Min(_tasks.HasTravel ? WaitFactorWithTravel * allowed : allowed, WaitElsewhere(wait));
    }

    /// <summary>
    /// The seconds after which a distant agent would have started a task; infinite if distant agents seem busy too.
    /// This caps the allowed wait, because a re-auction is too slow to move the task there later.
    /// </summary>
    private double WaitElsewhere(in WaitingTask wait)
    {
        double far = RoundTripsToStart * _tasks.Links.LongestRoundTrip.Seconds;
        double detour = far - (RoundTripsToStart * _tasks.Plan.RoundTripTo(wait.Agent).Seconds);
        double backlog = wait.OtherSeconds + (wait.End - wait.Start).Seconds;
        return backlog < MaxDetoursOfBacklog * detour ? far : double.PositiveInfinity;
    }
}

using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews;

/// <summary>
/// The queues on shared links, as the dispatcher infers them from its own awards and from the reports of finished
/// tasks. An agent gets one copy of an output, however many of its tasks need it.
/// </summary>
internal sealed class TransferForecast(CrewState crew)
{
    /// <summary>When the copies of finished outputs arrive.</summary>
    private readonly SortedDictionary<(int Output, int Agent), SimTime> _arrivals = [];

    /// <summary>Until when those copies keep each agent's link busy.</summary>
    private readonly SortedDictionary<int, SimTime> _sending = [];
    private readonly SortedDictionary<int, SimTime> _receiving = [];

    /// <summary>
    /// For each requested copy of an unfinished output: the first task that needed it, and the wait for the links that
    /// was expected when that task was awarded.
    /// </summary>
    private readonly SortedDictionary<(int Output, int Agent), (int Task, SimDuration Wait)> _ordered = [];

    private CrewPlan Plan => crew.Plan;

    public SimTime SendsUntil(int agent) => _sending.GetValueOrDefault(agent);

    public SimTime ReceivesUntil(int agent) => _receiving.GetValueOrDefault(agent);

    /// <summary>When an output reaches an agent; null unless it has been sent there.</summary>
    public SimTime? ArrivalOf(int output, int agent) =>
        _arrivals.TryGetValue((output, agent), out SimTime arrival) ? arrival : null;

    /// <summary>
    /// When an input can start its transfer to an agent, but no earlier than <paramref name="asked"/>.
    /// </summary>
    public SimTime TurnOf(InputSource input, int agent, SimTime asked)
    {
        var ready = SimTime.Max(input.Expected, asked);
        if (!NeedsTurn(input, agent))
        {
            return ready;
        }

        if (WaitOf(input.Task, agent) is SimDuration wait)
        {
            return SimTime.Max(ready, input.Expected + wait);
        }

        IEnumerable<(SimTime, double)> others = crew.CurrentOf(agent).SelectMany(crew.InputsOf)
            .Where(other => WaitOf(other.Task, agent) is not null).DistinctBy(other => other.Task)
            .Select(other => (crew[other.Task].End, other.Bytes));
        return SimTime.Max(
            NextTurnAt(input.Agent, ready), Link.FreeAfter(Plan, agent, ReceivesUntil(agent), others, ready));
    }

    /// <summary>
    /// An input with its expected time adjusted for shared links: in an award, to the start of its transfer to the
    /// holder; in a call (empty team), to the next free slot on the sender's link.
    /// </summary>
    public InputSource Stated(InputSource input, IReadOnlyList<int> team)
    {
        if (!IsOnSharedLink(input))
        {
            return input;
        }

        SimTime turn = team.Count == 0
            ? NextTurnAt(input.Agent, input.Expected)
            : TurnOf(input, team[0], input.Expected);
        return input with { Expected = turn };
    }

    /// <summary>Queues the inputs of a task that has just been awarded.</summary>
    public void OnHeld(int task, SimTime now)
    {
        if (!Plan.SharesLinks)
        {
            return;
        }

        IEnumerable<InputSource> inputs = crew.InputsOf(task).Select(input => crew.SourceOf(input.Task, input.Bytes));
        foreach (InputSource input in inputs.OrderBy(static input => input.Expected))
        {
            foreach (int agent in crew[task].Team.Where(agent => NeedsTurn(input, agent)))
            {
                if (crew[input.Task].Phase == TaskPhase.Done)
                {
                    Send(input, agent, Link.FetchedFrom(Plan, input.Agent, agent, now + Plan.LatencyOf(-1, agent)));
                }
                else if (WaitOf(input.Task, agent) is null)
                {
                    _ordered[(input.Task, agent)] = (task, TurnOf(input, agent, input.Expected) - input.Expected);
                }
            }
        }
    }

    /// <summary>Sends the output of a task as its producer does: first to the agent that needs it first.</summary>
    public void OnDone(int output)
    {
        if (!Plan.SharesLinks)
        {
            return;
        }

        foreach (int task in ConsumersOf(output).OrderBy(task => crew[task].Order))
        {
            InputSource input = crew.SourceOf(output, BytesOf(output, task));
            foreach (int agent in crew[task].Team.Where(agent => NeedsTurn(input, agent)))
            {
                Send(input, agent, input.Expected);
            }
        }
    }

    private bool IsOnSharedLink(InputSource input) =>
        Plan.SharesLinks && input is { Bytes: > 0, Agent: >= 0 } && input.Expected < SimTime.Never;

    private bool NeedsTurn(InputSource input, int agent) =>
        IsOnSharedLink(input) && !crew[input.Task].Team.Contains(agent) && ArrivalOf(input.Task, agent) is null;

    /// <summary>
    /// The expected wait for the links; null if the agent has not requested the output, or no longer needs a copy.
    /// </summary>
    private SimDuration? WaitOf(int output, int agent) =>
        _ordered.TryGetValue((output, agent), out (int Task, SimDuration Wait) order) && crew[output].IsAwarded
        && crew[order.Task].Team.Contains(agent) && !crew[output].Team.Contains(agent)
            ? order.Wait
            : null;

    private SimTime NextTurnAt(int sender, SimTime ready)
    {
        IEnumerable<(SimTime, double)> copies =
            from output in crew.CurrentOf(sender)
            where crew[output].End <= ready
            from task in ConsumersOf(output).DistinctBy(task => crew[task].Team[0])
            where WaitOf(output, crew[task].Team[0]) is not null
            select (crew[output].End, BytesOf(output, task));
        return SimTime.Max(ready, Link.FreeAfter(Plan, sender, SendsUntil(sender), copies, ready));
    }

    private IEnumerable<int> ConsumersOf(int output) =>
        crew.SuccessorsOf(output).Where(task => crew[task] is { Phase: TaskPhase.Held, Team.Count: > 0 });

    private double BytesOf(int output, int task) =>
        crew.InputsOf(task).FirstOrDefault(input => input.Task == output).Bytes;

    private void Send(InputSource input, int agent, SimTime ready)
    {
        var turn = SimTime.Max(ready, SendsUntil(input.Agent));
        var takes = new SimDuration(Plan.Whole.TransferMicros(input.Agent, agent, input.Bytes));
        _sending[input.Agent] = turn + Link.TimeFor(Plan, input.Agent, input.Bytes);
        _receiving[agent] = SimTime.Max(ready, ReceivesUntil(agent)) + Link.TimeFor(Plan, agent, input.Bytes);
        _arrivals[(input.Task, agent)] = SimTime.Max(turn + takes, _receiving[agent]);
        _ordered.Remove((input.Task, agent));
    }
}

using TaskSwarm.Kernel.Codec;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Agents;

/// <content>Calls, awards and reassignment.</content>
internal sealed partial class DispatcherAgent
{
    private readonly SortedSet<int> _reordered = [];
    [Transient]
    private CrewForecast? _forecast;

    protected override void CarryOut(AgentContext context, Decision decision)
    {
        switch (decision)
        {
            case PlannedAward award:
                Award(context, award);
                break;
            case Backfill backfill:
                FillGap(context, backfill.Task.Number);
                break;
            case Decision.PutOff { Task.Number: int task } when Tasks[task].LatestStart < context.Now
                || Tasks[task].Deadline < context.Now:
                ContractNet.Abandon(context, decision.Task, ReasonCode.TooLate);
                break;
            default:
                base.CarryOut(context, decision);
                break;
        }
    }

    /// <summary>
    /// Assigns a task to agents. An open task is awarded at once. If other agents hold it, they are asked to return it,
    /// and keep it if they have started. If the same agents hold it, only its queue position changes.
    /// </summary>
    private void Award(AgentContext context, PlannedAward award)
    {
        int task = award.Task.Number;
        TaskProgress progress = Crew[task];
        if (progress.Phase == TaskPhase.Open)
        {
            Hold(award);
            _forecast = null;
            ContractNet.Award(context, award.Task, new Bid(AgentOf(award.Team[0]), CostOf(award)));
        }
        else if (progress.Phase == TaskPhase.Held && (!progress.Team.SequenceEqual(award.Team)
            || ContractNet.IsAskedBack(award.Task)))
        {
            ContractNet.AskBack(context, award.Task, ReasonCode.Replanned, award);
        }
        else if (progress.Phase == TaskPhase.Held && BehindInputs(task, award.Order) is QueuePosition order
            && progress.Order != order)
        {
            progress.Schedule(order);
            _reordered.Add(task);
            PushBack(task);
        }
    }

    public bool CallsAtOnce(AgentContext context, TaskSpec spec) => false;

    protected override IReadOnlyList<AgentId> ParticipantsFor(AgentContext context, TaskSpec spec) =>
        [.. Tasks.Abilities.AbleFor(Tasks.WholeOf(spec.Id.Number)).Where(Crew.IsUp).Select(AgentOf)];

    /// <summary>In a large crew the agents that have the task's inputs are called too: they save a transfer.</summary>
    public DirectoryQuery QueryFor(AgentContext context, TaskSpec spec)
    {
        if (!Plan.IsLarge)
        {
            return new DirectoryQuery();
        }

        int task = spec.Id.Number;
        UpdateInputs(context, task);
        (int Agent, SimTime Expected)[] sources = [.. Crew.InputsOf(task).Select(input => Crew.SourceOf(input.Task))];
        return new DirectoryQuery
        {
            Skill = Tasks.Abilities.PoolOf(Tasks.WholeOf(task)),
            From = sources.Select(source => source.Expected).Append(Tasks.EarliestOf(task)).Max(),
            Favoured = sources.Where(source => source.Agent >= 0).OrderByDescending(source => source.Expected)
                .Select(source => AgentOf(source.Agent)),
        };
    }

    protected override bool MayCall(AgentContext context, TaskSpec spec, AgentId agent) =>
        Plan.Whole.CanDo(PlaceOf(agent), Tasks.WholeOf(spec.Id.Number));

    public void OnPutOff(AgentContext context, TaskSpec spec, Reason reason)
    {
        Crew[spec.Id.Number].PutOffAt = context.Now;
        Note(AllocationChange.PutOff);
        PlanBackfill(spec);
    }

    /// <summary>Whether agents that are in repair, silent or busy could do a task later. Idle ones that do not take it
    /// never will, once its inputs are there.</summary>
    public bool MayStillBeDone(AgentContext context, TaskSpec spec)
    {
        int task = spec.Id.Number;
        int[] able =
        [
            .. Tasks.Abilities.AbleFor(Tasks.WholeOf(task))
                .Where(a => !context.World.HasLeft(AgentOf(a)) && Crew.HasRoomFor(a, task)),
        ];
        ulong skills = able.Aggregate(0UL, (all, agent) => all | Plan.Whole.Agents[agent].Skills);
        return context.Now <= Tasks[task].LatestStart && (Tasks[task].Skills & ~skills) == 0
            && (!Array.TrueForAll(able, agent => Crew.IsIdle(agent) && !IsSilent(agent, task))
                || (able.Length > 0 && Tasks[task].Inputs.Any(input => !Crew.IsDone(input.Task))));
    }

    /// <summary>Whether an agent has sent nothing since the last try for a task. It may have crashed: the retries can
    /// end before the failure detector notices. Central strategies ask nobody.</summary>
    private bool IsSilent(int agent, int task) => _protocol is not CentralPlanner
        && Plan.ContractNet.Heartbeat.Micros > 0 && _heardAt[agent] < Crew[task].PutOffAt;

    public IMessage? TermsOf(AgentContext context, TaskSpec spec, AgentId winner)
    {
        int task = spec.Id.Number;
        if (winner == AgentId.None)
        {
            // A call states when inputs are expected, so the expected times are updated first.
            Crew.Move(task, Crew[task].Phase, team: []);
            UpdateInputs(context, task);
        }
        else if (Crew[task].Phase == TaskPhase.Open)
        {
            HoldByBids(context, task, [PlaceOf(winner)]);
        }

        return Crew.TermsOf(task);
    }

    /// <summary>Selects the cheapest team for a coalition task; null leaves other tasks to the award rule.</summary>
    public AwardDecision? Decide(AgentContext context, TaskSpec spec, IReadOnlyList<Bid> bids)
    {
        int task = spec.Id.Number;
        if (!Tasks[task].IsCoalition)
        {
            return null;
        }

        TeamBids offers = new(Plan.Whole, Tasks.WholeOf(task));
        foreach (Bid bid in bids)
        {
            offers.Add(PlaceOf(bid.Bidder), bid.Cost);
        }

        if (offers.Compose(out double cost) is not { } team)
        {
            return AwardDecision.Nobody;
        }

        HoldByBids(context, task, team);
        return AwardDecision.Award(new Bid(AgentOf(team[0]), cost), [.. team.Skip(1).Select(AgentOf)]);
    }

    protected override void OnAwarded(AgentContext context, TaskSpec spec, Bid winner)
    {
        int task = spec.Id.Number;
        TaskProgress progress = Crew[task];
        if (progress.Team.Count > 1)
        {
            int attempt = ContractNet.AttemptOf(spec.Id);
            progress.Teams.Add((attempt, progress.Team));
            var join = new Join(task, attempt, Crew.TermsOf(task));
            foreach (int member in progress.Team.Skip(1))
            {
                context.Send(AgentOf(member), join);
            }
        }

        TellConsumers(context, task);
        PushBack(task);
    }

    /// <summary>Records an award won by bids: the task goes to the end of the winners' queues, as the bids
    /// assumed.</summary>
    private void HoldByBids(AgentContext context, int task, IReadOnlyList<int> team)
    {
        ForecastOf(context, team).Append(task, team);
        TaskProgress progress = Crew[task];
        var order = new QueuePosition(progress.Start, progress.End, Tasks.RankOf(task));
        Hold(new PlannedAward(new TaskId(task), team, order));
        Note(AllocationChange.Awarded);
    }

    private double CostOf(PlannedAward award) => Plan.Whole.Objective.Cost > 0
        ? award.Team.Sum(a => Tasks.CostOf(a, award.Task.Number, Crew.PartCountOf(award.Task.Number)))
        : (award.Order.End - Plan.Opening).Seconds;

    private void Hold(PlannedAward award)
    {
        Crew.Move(award.Task.Number, TaskPhase.Held, award.Team);
        Crew[award.Task.Number].Schedule(BehindInputs(award.Task.Number, award.Order));
    }

    private CrewForecast Forecast(AgentContext context) =>
        _forecast ??= CrewForecast.Schedule(Crew, SimTime.Max(context.Now, Plan.Opening));

    /// <summary>A forecast that covers some agents. The whole crew's takes time for every task that is held, so it is
    /// made only where queues depend on each other and the crew is small.</summary>
    private CrewForecast ForecastOf(AgentContext context, IEnumerable<int> agents) =>
        _forecast is null && (Plan.IsLarge || Tasks.AreIndependent)
            ? CrewForecast.ScheduleQueues(Crew, SimTime.Max(context.Now, Plan.Opening), agents)
            : Forecast(context);

    /// <summary>Updates when the inputs of a task are expected.</summary>
    private void UpdateInputs(AgentContext context, int task) => ForecastOf(
        context,
        Crew.InputsOf(task).Select(input => Crew[input.Task]).Where(maker => maker.Phase == TaskPhase.Held)
            .SelectMany(maker => maker.Team));

    private IEnumerable<int> TasksOf(IReadOnlyList<int> team, TaskPhase phase) =>
        team.SelectMany(Crew.CurrentOf).Where(task => Crew[task].Phase == phase);

    private void TellConsumers(AgentContext context, int task)
    {
        (int agent, SimTime expected) = Crew.SourceOf(task);
        foreach (int consumer in Crew.SuccessorsOf(task).Where(s => Crew[s].Phase == TaskPhase.Held)
            .SelectMany(s => Crew[s].Team).Distinct().Order())
        {
            context.Send(AgentOf(consumer), new SourceIs(task, agent, expected));
        }
    }

    /// <summary>Moves held successors of a task behind it in all queues; otherwise two agents could deadlock.</summary>
    private void PushBack(int task)
    {
        var changed = new SortedSet<(int Rank, int Task)> { (Tasks.RankOf(task), task) };
        while (changed.Count > 0)
        {
            (int Rank, int Task) first = changed.Min;
            changed.Remove(first);
            foreach (int successor in Crew.SuccessorsOf(first.Task))
            {
                TaskProgress next = Crew[successor];
                if (next.Phase == TaskPhase.Held && next.Order.CompareTo(Crew[first.Task].Order) <= 0)
                {
                    next.Schedule(Behind(first.Task, successor, next.Order));
                    _forecast = null;
                    _reordered.Add(successor);
                    changed.Add((Tasks.RankOf(successor), successor));
                }
            }
        }
    }

    /// <summary>The earliest queue position after all inputs that are still queued.</summary>
    private QueuePosition BehindInputs(int task, QueuePosition order)
    {
        foreach ((int maker, _) in Crew.InputsOf(task))
        {
            if (Crew[maker].Phase == TaskPhase.Held && order.CompareTo(Crew[maker].Order) <= 0)
            {
                order = Behind(maker, task, order);
            }
        }

        return order;
    }

    private QueuePosition Behind(int maker, int task, QueuePosition order)
    {
        TaskProgress progress = Crew[maker];
        SimTime start = SimTime.Max(SimTime.Max(progress.End, progress.Order.End), order.Start);
        return new QueuePosition(start, start + (order.End - order.Start), Tasks.RankOf(task));
    }

    private void TellOrders(AgentContext context)
    {
        if (_reordered.Count == 0)
        {
            return;
        }

        foreach (IGrouping<int, int> agent in _reordered.Where(t => Crew[t].Phase == TaskPhase.Held)
            .SelectMany(t => Crew[t].Team, (task, member) => (Task: task, Member: member))
            .GroupBy(t => t.Member, t => t.Task).OrderBy(a => a.Key))
        {
            context.Send(AgentOf(agent.Key), new QueueChanged([.. agent.Select(t => (t, Crew[t].Order))]));
        }

        _reordered.Clear();
    }

    /// <summary>
    /// Asks for a new plan if a running task has overtaken one that must keep a window. A task that changes hands is
    /// awarded a round trip later than the rest of its plan, and its new holder may have begun the next one by then.
    /// </summary>
    private void NoteOvertaking(int running, int task, IReadOnlyList<int> team, QueuePosition order)
    {
        if (Tasks.HasWindow(task) && order.CompareTo(Crew[running].Order) < 0 && team.Any(Crew[running].Team.Contains))
        {
            Note(AllocationChange.Outdated);
        }
    }

    /// <summary>Awards a task that its holders have returned as planned, if its new holders are up.</summary>
    public void OnReturned(AgentContext context, TaskSpec spec, bool wasHeld, Decision next)
    {
        if (wasHeld && next is PlannedAward award && award.Team.All(Crew.IsUp))
        {
            Crew.Move(spec.Id.Number, TaskPhase.Open);
            Enqueue(next);
            foreach (int running in TasksOf(award.Team, TaskPhase.Running))
            {
                NoteOvertaking(running, spec.Id.Number, award.Team, award.Order);
            }
        }
        else
        {
            ContractNet.Reannounce(
                context, spec.Id, wasHeld ? ReasonCode.HolderLost : "its holder does not know of it");
        }
    }
}

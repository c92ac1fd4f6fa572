using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Agents;

/// <summary>
/// Executes tasks in queue order, as many at once as its slots allow, each when its inputs have arrived. Keeps a
/// journal of finished work; a crash loses all unfinished tasks.
/// </summary>
internal sealed partial class WorkerAgent : Agent, IParticipantHost
{
    private readonly CrewTasks _tasks;
    private readonly CrewPlan _plan;
    private readonly AllocationAgent _self;
    private readonly IReadOnlyList<string> _skills;
    private readonly ContractNetParticipant _participant;
    private readonly AllocationParticipant? _protocol;
    private readonly List<Job> _jobs = [];
    private CrewTerms? _arriving;
    private double _spent;
    private int _doneCount;
    private SimTime _wakeAt = SimTime.Never;
    private bool _retrying;
    private int _versions;

    public WorkerAgent(CrewTasks tasks, int index)
    {
        (_tasks, _plan, Index) = (tasks, tasks.Plan, index);
        _self = _plan.Whole.Agents[index];
        _skills = _plan.SkillsOf(_self.Skills);
        _condition = _plan.Conditions.Count == 0 ? null : _plan.Conditions[index];
        _participant = new ContractNetParticipant(_plan.ContractNet, this);
        _protocol = AllocationParticipant.For(this);
    }

    public override bool KeepsJournal => true;

    public int Index { get; }

    public CrewTasks Tasks => _tasks;

    public override void OnStart(AgentContext context)
    {
        _participant.Register(context, DispatcherId);
        _protocol?.OnStart(context);
    }

    /// <summary>The journal restores finished work; running and queued jobs are lost.</summary>
    public override void OnRestart(AgentContext context, bool restored)
    {
        if (_isBroken && _repairedAt > context.Now)
        {
            AwaitRepair(context);
            return;
        }

        _isBroken = false;
        (_wakeAt, _retrying, _placeFrom) = (SimTime.Never, false, SimTime.Max(_placeFrom, context.Now));
        Job[] lost = [.. _jobs.Where(j => !j.Committed)];
        _jobs.RemoveAll(j => !j.Committed || j.End <= context.Now);
        foreach (Job job in _jobs)
        {
            context.Schedule(job.End - context.Now, new EndTag(job.Task, job.Version));
        }

        foreach (HeldTask held in _participant.Held.ToArray())
        {
            _participant.Fail(context, held.Task.Id, ReasonCode.HolderCrashed);
        }

        _participant.OnRestart(context);
        _participant.Register(context, DispatcherId);
        foreach (Job job in lost.Where(static j => j.IsTeamwork))
        {
            TellTeam(context, job, new Disband(job.Task, job.Attempt));
        }

        if (_parts.Count > 0)
        {
            ArmRetry(context);
        }

        _protocol?.OnStart(context);
        GoOn(context);
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (_isBroken)
        {
            return;
        }

        switch (message)
        {
            case Fetch fetch:
                Serve(context, sender, fetch.Task);
                break;
            case Output output:
                Receive(context, sender, output);
                break;
            case SourceIs source:
                Redirect(context, source);
                break;
            case OutputTaken taken:
                _waitingOutputs.Remove(taken.Task);
                break;
            case QueueChanged changed:
                Reorder(changed);
                break;
            case Crews.Join or Present or StartTogether or PartDone or TeamDone or PartWasted or Disband:
                OnTeamMessage(context, PlaceOf(sender), message);
                break;
            case AcceptProposal { Terms: CrewTerms terms } accept:
                Receive(context, sender, accept, terms);
                break;
            default:
                if (!_participant.OnMessage(context, sender, message))
                {
                    _protocol?.OnMessage(context, sender, message);
                }

                break;
        }

        GoOn(context);
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (_isBroken)
        {
            if (tag is RepairedTag)
            {
                Resume(context);
            }

            return;
        }

        switch (tag)
        {
            case BreakdownTag breakdown:
                if (_jobs.Exists(j => j is { Running: true, Committed: false }
                    && j.Task == breakdown.Task && j.Start == breakdown.Start))
                {
                    BreakDown(context);
                }

                return;
            case WakeTag wake:
                _wakeAt = wake.At == _wakeAt ? SimTime.Never : _wakeAt;
                break;
            case CommitTag commit when FindRunning(commit.Task, commit.Version) is Job job:
                Commit(context, job);
                break;
            case EndTag end when FindRunning(end.Task, end.Version) is { Committed: true } job:
                _jobs.Remove(job);
                break;
            case RetryTag:
                _retrying = false;
                break;
            default:
                if (!_participant.OnTimer(context, tag))
                {
                    _protocol?.OnTimer(context, tag);
                }

                break;
        }

        GoOn(context);
        if (tag is RetryTag)
        {
            AskAgain(context);
        }
    }

    public override void OnSpeedChanged(AgentContext context)
    {
        if (_isBroken)
        {
            return;
        }

        context.Send(DispatcherId, new SpeedChanged(context.SpeedFactor));
        foreach (Job job in _jobs.Where(j => j.Running && !j.Committed && !j.IsTeamwork).ToArray())
        {
            job.Work = Math.Max(0, job.Work - ((context.Now - job.Since).Micros * job.Speed));
            (job.Since, job.Speed) = (context.Now, context.SpeedFactor);
            job.Version = ++_versions;
            SetEnd(context, job);
        }

        GoOn(context);
    }

    /// <summary>Whether a task is queued or running on this agent.</summary>
    public bool Holds(int task) => _jobs.Exists(j => j.Task == task);

    public AgentDescription Describe(AgentContext context)
    {
        AllocationAgent next = Forecast(context).ToAgent();
        return new AgentDescription
        {
            Skills = _plan.IsLarge ? [.. _skills, .. _tasks.Abilities.PoolsOf(Index)] : _skills,
            Place = double.IsFinite(next.Speed) ? next.Place : null,
            Speed = next.Speed,
            WorkRate = _tasks.Abilities.WorkRateOf(Index) * context.SpeedFactor,
            FreeFrom = next.FreeFrom[0],
        };
    }

    public BidDecision Evaluate(AgentContext context, CallForProposals call) => call.Terms is CrewTerms terms
        ? Forecast(context).Bid(call.Task.Id.Number, terms.Parts, ExpectedAt(terms))
        : BidDecision.Refuse("no terms");

    public bool OnAwarded(AgentContext context, HeldTask held)
    {
        int task = held.Task.Id.Number;
        if (_arriving is not CrewTerms terms)
        {
            return false;
        }

        if (_made.TryGetValue(task, out Made made))
        {
            // The task was done under an earlier award, whose report is still in transit.
            _participant.Complete(context, held.Task.Id, at: made.End);
            return false;
        }

        // Drops the agent's uncommitted part of this task in another coalition.
        _jobs.RemoveAll(j => j.Task == task && !j.Committed);
        if (!HasRoomFor(task, terms))
        {
            return false;
        }

        Subscribe(context, Insert(task, held.Attempt, terms));
        return true;
    }

    public bool OnCancelled(AgentContext context, HeldTask held, Reason reason)
    {
        if (FindJoint(held.Task.Id.Number, held.Attempt) is not Job job)
        {
            return true;
        }

        if ((job.Running || IsStarting(job)) && reason.Code == ReasonCode.Replanned)
        {
            if (job.Running)
            {
                // The earlier notice of the start may have been lost.
                context.Send(DispatcherId, new WorkStarted(job.Task, job.Attempt, job.Start));
            }

            return false;
        }

        Drop(context, job, reason);
        TellTeam(context, job, new Disband(job.Task, job.Attempt));
        return true;
    }

    /// <summary>
    /// Handles an award. If the agent already holds the task, the dispatcher had given up on the earlier award: a
    /// single agent continues its work under the new award number; a coalition is formed again.
    /// </summary>
    private void Receive(AgentContext context, AgentId sender, AcceptProposal accept, CrewTerms terms)
    {
        int task = accept.Task.Id.Number;
        Job? job = _participant.Find(accept.Task.Id) is HeldTask held ? FindJoint(task, held.Attempt) : null;
        _arriving = terms;
        _participant.OnMessage(context, sender, accept);
        _arriving = null;
        if (job is null)
        {
            return;
        }

        if (job.IsTeamwork || terms.Team.Count > 1)
        {
            Drop(context, job, ReasonCode.TeamMemberLost);
            TellTeam(context, job, new Disband(task, job.Attempt));
            Subscribe(context, Insert(task, accept.Attempt, terms));
            return;
        }

        job.Attempt = accept.Attempt;
        if (job.Running)
        {
            context.Send(DispatcherId, new WorkStarted(task, accept.Attempt, job.Start));
        }
        else
        {
            job.Terms = terms;
            Sort();
            Subscribe(context, job);
        }
    }

    /// <summary>
    /// Whether budget and task limit allow another task, besides finished and running ones. The dispatcher accounts for
    /// queued tasks: it may have withdrawn one by a message still in transit.
    /// </summary>
    private bool HasRoomFor(int task, CrewTerms terms)
    {
        Job[] begun = [.. _jobs.Where(j => j.Task != task && !j.Committed && (j.Running || IsStarting(j)))];
        double spent = _spent + _tasks.NeedOf(Index, task, terms.Parts);
        spent = _parts.Values.Aggregate(spent, (sum, part) => sum + part.Need);
        spent = begun.Aggregate(spent, (sum, job) => sum + _tasks.NeedOf(Index, job.Task, job.Terms.Parts));
        return spent <= _self.Limit && _doneCount + _parts.Count + 1 + begun.Length <= _self.MaxTasks;
    }

    private Job Insert(int task, int attempt, CrewTerms terms)
    {
        var job = new Job { Task = task, Attempt = attempt, Terms = terms };
        _jobs.Add(job);
        Sort();
        return job;
    }

    private void Reorder(QueueChanged changed)
    {
        foreach ((int task, QueuePosition order) in changed.Orders)
        {
            _jobs.Find(j => j.Task == task && !j.Running)?.MoveTo(order);
        }

        Sort();
    }

    private void Sort() => _jobs.Sort(static (a, b) =>
        a.Order.CompareTo(b.Order) is int byOrder and not 0 ? byOrder : a.Task.CompareTo(b.Task));

    private void Drop(AgentContext context, Job job, Reason reason)
    {
        _jobs.Remove(job);
        if (job.Running && (!job.IsTeamwork || job.Leader == Index))
        {
            context.Emit(new WorkStopped(new TaskId(job.Task), job.Attempt, job.Start, reason));
        }
    }

    private Job? FindRunning(int task, int version) =>
        _jobs.Find(j => j.Task == task && j.Version == version && j.Running);

    private sealed record WakeTag(SimTime At) : IMessage;

    private sealed record CommitTag(int Task, int Version) : IMessage;

    private sealed record EndTag(int Task, int Version) : IMessage;

    private sealed record RetryTag : IMessage;
}

/// <summary>A queued or running task of an agent.</summary>
internal sealed class Job
{
    public required int Task { get; init; }

    public required int Attempt { get; set; }

    public required CrewTerms Terms { get; set; }

    /// <summary>Position in the agent's queue.</summary>
    public QueuePosition Order => Terms.Order;

    /// <summary>When the agent arrives at the task's location; <see cref="SimTime.Never"/> before it departs.</summary>
    public SimTime There { get; set; } = SimTime.Never;

    public bool Running { get; set; }

    /// <summary>Whether the job is committed: it will end as planned.</summary>
    public bool Committed { get; set; }

    public SimTime Start { get; set; } = SimTime.Never;

    public SimTime End { get; set; } = SimTime.Never;

    /// <summary>Microseconds of work left at <see cref="Since"/>, at full speed.</summary>
    public double Work { get; set; }

    public SimTime Since { get; set; }

    public double Speed { get; set; } = 1;

    /// <summary>Changes when the end moves, so that outdated timers are ignored.</summary>
    public int Version { get; set; }

    /// <summary>Since when it has been waiting for inputs or members whose arrival time is unknown.</summary>
    public SimTime WaitingSince { get; set; } = SimTime.Never;

    /// <summary>For a leader: when each available member can start, and how long its part takes.</summary>
    public SortedDictionary<int, (SimTime At, long Micros)> Present { get; } = [];

    /// <summary>For a leader: when each other member last sent a message.</summary>
    public SortedDictionary<int, SimTime> Heard { get; } = [];

    /// <summary>For a leader: the members whose parts are committed.</summary>
    public SortedSet<int> Parts { get; } = [];

    /// <summary>The promised time of availability; <see cref="SimTime.Never"/> without a promise.</summary>
    public SimTime Promise { get; set; } = SimTime.Never;

    public bool IsTeamwork => Terms.Team.Count > 1;

    public int Leader => Terms.Team[0];

    public void MoveTo(QueuePosition order) => Terms = Terms with { Order = order };
}

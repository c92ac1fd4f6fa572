using TaskSwarm.Crews.Agents;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Peers;

/// <summary>
/// A crew's worker acting as a peer: it orders its own queue, and locates its inputs from what other peers have
/// reported.
/// </summary>
internal sealed partial class CrewWork(CrewPeerTaskPlan plan, int index) : PeerWork(plan, AgentOf(index))
{
    /// <summary>
    /// Added to this peer's bids for a task for each failure at that task, so that any other bidder wins.
    /// </summary>
    private const double FailurePenalty = 1e9;

    private readonly WorkerAgent _worker = new(new WorkerPlanView(plan.Crew, index));
    private readonly Rendezvous _rendezvous = new(plan, index);

    /// <summary>
    /// For each task, the teams with which this peer has failed for lack of contact. A failure alone is a team of one.
    /// </summary>
    private readonly SortedDictionary<int, List<IReadOnlyList<int>>> _failed = [];

    /// <summary>For each task, the members of the last team that this peer led, ascending.</summary>
    private readonly SortedDictionary<int, IReadOnlyList<int>> _led = [];

    /// <summary>The <see cref="PeerBoard.Changes"/> when the peer last looked for lost outputs.</summary>
    private int _changesSeen;

    /// <summary>
    /// The revision of this peer's status at which the expected ends of its claims were last updated.
    /// </summary>
    private int _revisionTimed;

    public override Agent Worker => _worker;

    public override bool IsBroken => _worker.IsBroken;

    public override bool IsIdle => _worker.IsIdle;

    public override bool IsUnderWay => _worker.IsAwayFromHome;

    protected override ContractNetParticipant Participant => _worker.Participant;

    private CrewTaskTable Tasks => plan.Crew;

    private bool MayLeaveRange => plan.Settings.HasRange && Tasks.HasTravel && Tasks.Plan.Whole.Travel is null;

    private bool IsRetired => Tasks.Plan.Retired.Contains(index);

    /// <summary>Publishes the peer's position, which determines its radio range and which tasks it learns of.</summary>
    public override void Locate(AgentContext context)
    {
        Vec3 place = PlaceAt(context.Now);
        if (context.World.HasBody(context.Self) && place != context.World.BodyOf(context.Self).Position)
        {
            context.Publish(Body.At(place));
        }

        if (MayLeaveRange)
        {
            Contacts.MoveTo(context.Now, place);
            _rendezvous.Review(context, Contacts, place);
        }

        base.Locate(context);
    }

    /// <summary>Leaves a team of which a member has failed. Members that may only be out of range are awaited for as
    /// long as <see cref="Teamwork"/> waits.</summary>
    public override void Advance(AgentContext context)
    {
        while (plan.HasTeams && _worker.Jobs.FirstOrDefault(each => HasLostMember(context.Now, each)) is Job job)
        {
            Tell(context, new Disband(job.Task, job.Attempt));
        }

        if (_changesSeen != Board.Changes)
        {
            ReplaceLostOutputs(context);
        }
    }

    public override void OnHeartbeat(AgentContext context)
    {
        ReplaceLostOutputs(context);
        _worker.MeetAt(context, _rendezvous.MeetingPlace(Contacts));
        Listen(context);
    }

    /// <summary>
    /// Updates the expected ends of the peer's claims, since an inserted task delays the tasks behind it.
    /// </summary>
    public override void AfterAllocating(AgentContext context)
    {
        if (MayLeaveRange && _revisionTimed != Contacts.Own.Revision)
        {
            Retime(context, _worker.ProgressOf(context));
            _revisionTimed = Contacts.Own.Revision;
        }
    }

    internal override bool Awaits(SimTime now, PeerStatus last) => _rendezvous.Awaits(now, last.Agent);

    protected override Vec3 PlaceAt(SimTime now) => _worker.PositionAt(now);

    protected override BidDecision Quote(AgentContext context, TaskSpec task)
    {
        BidDecision bid = IsRetired
            ? BidDecision.Refuse(new CrewReason.Retired())
            : _worker.ForecastQueue(context).Bid(task.Id.Number, parts: 1, InputsAt(context, task));
        if (bid.Refusal is null && !task.IsTeamwork && Tasks.Objective.IsLoss(bid.Cost))
        {
            return BidDecision.Refuse(ReasonCode.NoSufficientBid);
        }

        return bid.Refusal is null ? BidDecision.Propose(bid.Cost + PenaltyFor(task.Id), bid.Terms) : bid;
    }

    protected override BidDecision? Requote(AgentContext context, TaskId task) => Board.HasInputs(task)
        ? _worker.ForecastQueue(context).Without(task.Number)
            .Bid(task.Number, parts: 1, InputsAt(context, Board.SpecOf(task)))
        : null;

    protected override void Hand(AgentContext context, AcceptProposal accept, PeerAward? award)
    {
        int task = accept.Task.Id.Number;
        CrewTerms terms = TermsOf(context, task);
        if (award is { Team.Count: > 0 })
        {
            // All members sort their queues by the same position, so that two teams cannot wait for each other.
            terms = terms with
            {
                Order = PositionOf(task, award.Start, award.Start),
                Team = [index, .. PartnersFor(task, [.. award.Team.Select(PlaceOf)])],
            };
            _led[task] = [.. terms.Team.Order()];
            context.Broadcast([.. terms.Team.Skip(1).Select(AgentOf)], new Join(task, accept.Attempt, terms));
            Tell(context, accept with { Terms = terms });
            return;
        }

        QueuePosition order = _path.TryGetValue(task, out QueuePosition planned)
            ? planned
            : _worker.MakeRoom(context, task, parts: 1, InputsAt(context, accept.Task));
        Tell(context, accept with { Terms = terms with { Order = order } });
    }

    /// <summary>Answers as <see cref="WorkerUpdates"/> does for a dispatcher.</summary>
    protected override void OnSaid(AgentContext context, IMessage message)
    {
        if (message is InformFailure { Reason.Data: CrewReason.TeamNotTogether or CrewReason.PartMissing } failure)
        {
            NoteFailure(failure.Conversation.Task.Number, _led[failure.Conversation.Task.Number]);
        }
        else if (message is Fetch overdue && plan.WithData.Contains(overdue.Task))
        {
            DoWithoutMaker(context, overdue.Task);
        }
        else if (message is FetchRest rest)
        {
            DoWithoutMaker(context, rest.Task);
        }

        IMessage? answer = message switch
        {
            Fetch fetch when !plan.WithData.Contains(fetch.Task)
                && Board.ClosingOf(new TaskId(fetch.Task)) is { } done && done.By != AgentId.None =>
                new Output(fetch.Task, SimTime.Max(done.At, context.Now)),
            StillWaiting job when !IsClaimed(job) => new Disband(job.Task, job.Attempt),
            PartDone part when Board.ClosingOf(new TaskId(part.Task)) is { } closed => closed.Attempt == part.Attempt
                ? new TeamDone(part.Task, part.Attempt, closed.At)
                : new PartWasted(part.Task, part.Attempt),
            _ => null,
        };
        if (answer is not null)
        {
            Tell(context, answer);
        }
    }

    /// <summary>
    /// Reopens a task whose output data is lost with a silent producer, once another task needs the data, as in
    /// MapReduce. The holder of the consuming task first gives that task up, unless it has received the data.
    /// </summary>
    private void ReplaceLostOutputs(AgentContext context)
    {
        if (plan.WithData.Count > 0 && !plan.Settings.Agents.All(Contacts.IsLive))
        {
            foreach (Job job in _worker.Jobs.Where(job => job.Terms.Inputs.Any(IsAwaitedInVain)).ToArray())
            {
                TakeBack(context, job.Id, new CrewReason.ProducerSilent());
            }

            while (Board.Vacancies.SelectMany(vacancy => plan[vacancy.Task].Spec.After).Where(IsLost).Take(1).ToArray()
                is [TaskId lost])
            {
                Contacts.Reopen(context.Now, lost);
            }
        }

        _changesSeen = Board.Changes;
    }

    /// <summary>
    /// Handles a producer that is heard of through other peers but cannot send to this peer. This peer recomputes the
    /// data itself, or else gives up the tasks that need it.
    /// </summary>
    private void DoWithoutMaker(AgentContext context, int output)
    {
        if (Tasks.CanDo(index, output)
            && Tasks[output].Inputs.All(input => Board.ClosingOf(new TaskId(input.Task)) is not null))
        {
            Tell(context, new Remake(output, TermsOf(context, output)));
            return;
        }

        foreach (Job job in _worker.Jobs.Where(job => job.Awaits(output) && !job.IsRemake).ToArray())
        {
            NoteFailure(job.Task, [index]);
            TakeBack(context, job.Id, new CrewReason.InputLate());
        }
    }

    private void NoteFailure(int task, IReadOnlyList<int> team) => _failed.GetOrAdd(task, static _ => []).Add(team);

    private double PenaltyFor(TaskId task) => FailurePenalty * (_failed.GetValueOrDefault(task.Number)?.Count ?? 0);

    /// <summary>
    /// The other members of a team that this peer leads. Replaces an awarded team that has failed before, which only
    /// the leader knows.
    /// </summary>
    private int[] PartnersFor(int task, int[] awarded)
    {
        if (_failed.GetValueOrDefault(task) is not { } failed
            || !failed.Exists(awarded.Append(index).Order().SequenceEqual))
        {
            return awarded;
        }

        ulong lacking = Tasks[task].Demand.Less(Tasks.Plan.Whole.Agents[index].Skills).Skills;
        IEnumerable<Bid> bids =
            from agent in Tasks.Abilities.AbleFor(task).Except(Tasks.Plan.Retired)
            where Contacts.IsLive(AgentOf(agent))
            where agent == index || (Tasks.Plan.Whole.Agents[agent].Skills & lacking) != 0
            select new Bid(AgentOf(agent), 0);
        int[] team = FailedTeams.MembersOf(FailedTeams.Avoid(Tasks.Plan.Whole, task, bids, failed));
        return team.Contains(index) ? [.. team.Except([index])] : awarded;
    }

    private bool IsAwaitedInVain(InputSource input) => plan.WithData.Contains(input.Task)
        && !Contacts.IsLive(AgentOf(input.Agent))
        && _worker.Supplies.Made(input.Task) is null && _worker.Supplies.Received(input.Task) is null;

    private bool IsLost(TaskId input) =>
        plan.WithData.Contains(input.Number) && !Contacts.IsLive(Board.ClosingOf(input)!.Value.By);

    private bool HasLostMember(SimTime now, Job job) => !job.Committed
        && job.Terms.Team.Select(AgentOf).Any(member => !Contacts.IsLive(member) && !_rendezvous.Awaits(now, member));

    private bool IsClaimed(StillWaiting job) =>
        Board.Find(new TaskId(job.Task))?.Claims.Values.Any(claim => claim.Attempt == job.Attempt) == true;

    private QueuePosition PositionOf(int task, SimTime start, SimTime end) => new(start, end, Tasks.RankOf(task));

    private SimTime InputsAt(AgentContext context, TaskSpec task) =>
        task.After.Count == 0 ? SimTime.Zero : _worker.ExpectedAt(TermsOf(context, task.Id.Number), context.Now);

    /// <summary>
    /// The terms of a task, with the source of each input. Data comes from its producer, and so does a physical part
    /// while its producer is live. For any other input this peer acts as the store, using the completion report that it
    /// has heard.
    /// </summary>
    private CrewTerms TermsOf(AgentContext context, int task)
    {
        InputSource SourceOf(TaskInput input)
        {
            Completion made = Board.ClosingOf(new TaskId(input.Task))!.Value;
            bool isSent = made.By == context.Self || plan.WithData.Contains(input.Task)
                || (input.Bytes > 0 && Contacts.IsLive(made.By));
            return new InputSource(input.Task, input.Bytes, isSent ? PlaceOf(made.By) : InputSource.Store, made.At);
        }

        return new CrewTerms(Parts: 1, [.. Tasks[task].Inputs.Select(SourceOf)], default, [index], Repeat: 0);
    }
}

using System.Globalization;
using System.Text.Json;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Outcomes;
using TaskSwarm.Serving.Teams.Forecasts;
using static System.FormattableString;

namespace TaskSwarm.Serving.Teams;

/// <summary>
/// A model of a team: bids from its record, and answers its awards within its rate limits. A recorded model gives the
/// answer of the table, and a live one asks its server. A crash loses the answers that are under way, but not their
/// price. A recorded answer for which the budget does not last is cut off, and costs what was left.
/// </summary>
internal sealed class TeamModel : Agent, IParticipantHost
{
    private readonly TeamPlan _plan;
    private readonly int _model;
    private readonly ContractNetParticipant _participant;
    private readonly TrackRecord _record;
    private readonly List<Job> _waiting = [];
    private readonly List<Job> _running = [];

    /// <summary>The calls that a live model is reading.</summary>
    private readonly List<CallForProposals> _reading = [];

    /// <summary>The tasks of the table that a live model is answering only to learn from them.</summary>
    private readonly List<int> _studying = [];

    /// <summary>The chance that it has stated for the call that is being answered; NaN after a senseless reply.
    /// </summary>
    [Transient]
    private double? _statedChance;

    private SimTime _nextStart;
    private bool _awaitsTurn;
    private Bill _bill = new(0, 0);

    /// <summary>The US dollars of all recorded answers that it has begun.</summary>
    private double _begunUsd;

    private bool _awaitsPayment;

    public TeamModel(TeamPlan plan, int model)
    {
        _plan = plan;
        _model = model;
        _participant = new ContractNetParticipant(plan.ContractNet, this);
        _record = new TrackRecord(plan, model);
    }

    public override bool KeepsJournal => true;

    private TeamMember Self => _plan.Members[_model];

    public override void OnStart(AgentContext context)
    {
        _participant.Register(context, _plan.Router);
        if (Self.Live is { ReadsCalls: false } live && _plan.Routing is null)
        {
            foreach (int row in _plan.Learnt)
            {
                _studying.Add(row);
                context.Ask(_plan.QuestionOf(_model, row), live.Time);
            }
        }
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        Charge(context, -_waiting.Concat(_running.Where(job => job.IsUnpaid)).Sum(job => job.ExpectedUsd));
        _waiting.Clear();
        _running.Clear();
        _reading.Clear();
        _studying.Clear();
        _awaitsTurn = false;
        _awaitsPayment = false;
        _participant.FailAll(context, ReasonCode.HolderCrashed);
        _participant.OnRestart(context);
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is Answer answer)
        {
            Hear(context, answer);
        }
        else if (message is Payment payment)
        {
            TakePayment(context, payment);
        }
        else if (message is CallForProposals call && Self.Live is { ReadsCalls: true } live)
        {
            _reading.Add(call);
            context.Ask(QuestionAbout(call), live.Time);
        }
        else
        {
            _participant.OnMessage(context, sender, message);
        }

        StartWaiting(context);
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is AnswerReady ready)
        {
            FinishRecorded(context, _running.First(job => job.Task == ready.Task && job.Since == ready.Since));
        }
        else if (tag is PaymentOverdue)
        {
            _awaitsPayment = false;
            RequestPayment(context);
        }
        else if (!_participant.OnTimer(context, tag))
        {
            _awaitsTurn = false;
        }

        StartWaiting(context);
    }

    BidDecision IParticipantHost.Evaluate(AgentContext context, CallForProposals call)
    {
        if (_statedChance is double.NaN)
        {
            return BidDecision.Refuse(new ServingReason.NoStatedChance());
        }

        var terms = (TeamTerms)call.Terms!;
        Prospect own = _record.Expect(RowOf(call.Task.Id), terms);
        SimTime start = context.Now + Wait(context, own.Seconds);
        SimTime end = start + SimDuration.FromSeconds(own.Seconds / context.SpeedFactor);
        Prospect expected = own with { Chance = _statedChance ?? own.Chance, Seconds = (end - context.Now).Seconds };
        if (end > call.Task.Deadline)
        {
            return BidDecision.Refuse(new ServingReason.AfterDeadline());
        }

        if (terms.Failed.Length > 0
            && (_plan.Routing?.IsSubstitute(_model, call.Task.Id) ?? _plan.BidOf(expected, terms.Worth) > terms.Worth))
        {
            return BidDecision.Refuse(new ServingReason.NotWorthRetry());
        }

        if (_plan.Routing is { } routing)
        {
            int place = Array.IndexOf(routing.ModelsFor(call.Task.Id), _model);
            return BidDecision.Propose(place, new BidTerms { Start = start, End = end });
        }

        // To begin with a cheap model pays only if there is time for another.
        bool isLastTry = call.ReplyBy - _plan.ContractNet.ReplyWithin + (_plan.UsualTime * 2) > call.Task.Deadline;
        double cost = isLastTry ? _plan.LossOf(expected, terms.Worth) : _plan.BidOf(expected, terms.Worth);
        return expected.Usd > terms.Allowance
            ? BidDecision.Refuse(new ServingReason.BudgetSpent())
            : BidDecision.Propose(cost, new BidTerms { Start = start, End = end });
    }

    void IParticipantHost.DescribeCall(CallForProposals call, Utf8JsonWriter json)
    {
        int row = RowOf(call.Task.Id);
        Prospect expected = _record.Expect(row, (TeamTerms)call.Terms!);
        json.WriteNumber("chance", _statedChance ?? expected.Chance);
        if (_plan.HasPrices)
        {
            json.WriteNumber("price", expected.Usd);
        }

        json.WriteStartObject("description");
        foreach (TaskColumn column in _plan.Traits.Known)
        {
            json.WriteString(column.Title, column.Values[row]);
        }

        json.WriteEndObject();
    }

    bool IParticipantHost.OnAwarded(AgentContext context, HeldTask held)
    {
        var terms = (TeamTerms)held.Terms!;
        double usd = _record.Expect(RowOf(held.Task.Id), terms).Usd;
        _waiting.Add(new Job { Task = held.Task.Id, Terms = terms, ExpectedUsd = usd });
        Charge(context, usd);
        return true;
    }

    /// <summary>An answer that has been paid for still takes its time and its price.</summary>
    bool IParticipantHost.OnCancelled(AgentContext context, HeldTask held, Reason reason)
    {
        if (_waiting.Find(job => job.Task == held.Task.Id) is Job waiting)
        {
            _waiting.Remove(waiting);
            Charge(context, -waiting.ExpectedUsd);
        }

        if (_running.Find(job => job.Task == held.Task.Id && job.IsUnpaid) is Job unpaid)
        {
            Release(context, unpaid, usd: 0);
        }

        foreach (Job running in _running.Where(job => job.Task == held.Task.Id))
        {
            running.IsCancelled = true;
        }

        return true;
    }

    private static SimDuration TimeOf(AgentContext context, double seconds) =>
        SimDuration.CeilingSeconds(Math.Max(1e-6, seconds / context.SpeedFactor));

    private int RowOf(TaskId task) => _plan.Tasks[task.Number];

    private Question QuestionAbout(CallForProposals call) =>
        _plan.QuestionOf(_model, RowOf(call.Task.Id), ((TeamTerms)call.Terms!).Failed.Length);

    /// <summary>How long a further award would wait for its turn, if answers take some seconds.</summary>
    private SimDuration Wait(AgentContext context, double seconds)
    {
        double byRate = Math.Max(0, (_nextStart - context.Now).Seconds) + (_waiting.Count * Self.Pace.Seconds);
        int ahead = _waiting.Count + _running.Count + 1 - (Self.Concurrency ?? int.MaxValue);
        double bySlots = ahead > 0 ? ahead * seconds / context.SpeedFactor / Self.Concurrency!.Value : 0;
        return SimDuration.FromSeconds(Math.Max(byRate, bySlots));
    }

    private void Charge(AgentContext context, double usd)
    {
        if (usd != 0)
        {
            _bill = new Bill(_bill.Number + 1, _bill.Usd + usd);
            context.Send(_plan.Router, _bill);
        }
    }

    private void StartWaiting(AgentContext context)
    {
        while (_waiting.Count > 0 && _running.Count < (Self.Concurrency ?? int.MaxValue) && !_awaitsTurn)
        {
            if (_nextStart > context.Now)
            {
                _awaitsTurn = true;
                context.Schedule(_nextStart - context.Now, new NextTurn());
                return;
            }

            Job job = _waiting[0];
            _waiting.RemoveAt(0);
            Start(context, job);
        }
    }

    private void Start(AgentContext context, Job job)
    {
        job.Since = context.Now;
        _running.Add(job);
        _nextStart = context.Now + Self.Pace;
        _participant.Start(context, job.Task);
        if (Self.Live is LiveSection live)
        {
            job.Question = _plan.QuestionOf(_model, RowOf(job.Task));
            context.Ask(job.Question, TimeOf(context, live.Time.Seconds));
            return;
        }

        Prospect outcome = _plan.WithCheck(_plan.OutcomeOf(_model, RowOf(job.Task)));
        _begunUsd += outcome.Usd;
        job.Usd = outcome.Usd;
        job.Time = TimeOf(context, outcome.Seconds);
        if (_plan.Options.Budget is null || outcome.Usd == 0)
        {
            Proceed(context, job);
            return;
        }

        job.NeedsGrantOf = _begunUsd;
        RequestPayment(context);
    }

    /// <summary>Asks until the router answers, since messages get lost.</summary>
    private void RequestPayment(AgentContext context)
    {
        if (!_running.Exists(job => job.IsUnpaid))
        {
            return;
        }

        context.Send(_plan.Router, new PaymentRequest(_begunUsd));
        if (!_awaitsPayment)
        {
            _awaitsPayment = true;
            context.Schedule(_plan.ContractNet.Heartbeat, new PaymentOverdue());
        }
    }

    private void TakePayment(AgentContext context, Payment payment)
    {
        foreach (Job job in _running.Where(job => job.NeedsGrantOf <= payment.Asked))
        {
            double lacking = job.NeedsGrantOf!.Value - payment.Granted;
            job.NeedsGrantOf = null;
            if (lacking > 0)
            {
                double paid = Math.Max(0, job.Usd - lacking);
                job.Time = SimDuration.CeilingSeconds(job.Time.Seconds * paid / job.Usd);
                job.Usd = paid;
                job.IsCutOff = true;
            }

            Proceed(context, job);
        }
    }

    /// <summary>A recorded answer has been paid for. Its time counts from its beginning.</summary>
    private static void Proceed(AgentContext context, Job job)
    {
        context.Emit(new ModelPaid(job.Task, job.Usd));
        long left = (job.Since + job.Time - context.Now).Micros;
        context.Schedule(new SimDuration(Math.Max(1, left)), new AnswerReady(job.Task, job.Since));
    }

    private void FinishRecorded(AgentContext context, Job job)
    {
        int row = RowOf(job.Task);
        Release(context, job, job.Usd);
        if (!job.IsCutOff)
        {
            Hand(context, job, _plan.OutcomeOf(_model, row), _plan.Table.OutcomesOf(_model)[row].Ballot);
        }
        else if (!job.IsCancelled)
        {
            _participant.Fail(context, job.Task, new ServingReason.CutOff());
        }
    }

    private void Hear(AgentContext context, Answer answer)
    {
        double usd = _plan.PriceOf(_model, answer.InputTokens, answer.OutputTokens);
        if (_studying.Count > 0)
        {
            _record.Study(OutcomeOf(_studying[0], answer, usd));
            _studying.RemoveAt(0);
            return;
        }

        if (_running.Find(job => job.Question == answer.Question) is Job job)
        {
            FinishLive(context, job, answer, usd);
            return;
        }

        // Answers come in the order of their questions, since each takes the same time.
        CallForProposals call = _reading[0];
        _reading.RemoveAt(0);
        context.Emit(new ModelPaid(call.Task.Id, usd, IsForBid: true));
        Charge(context, usd);
        if (answer.IsRefusal)
        {
            context.Emit(new ModelRefused(call.Task.Id, answer.Text));
        }

        _statedChance = answer.IsRefusal
            ? double.NaN
            : Math.Max(Forecast.LeastChance, double.Parse(answer.Text, CultureInfo.InvariantCulture));
        _participant.OnMessage(context, call.Conversation.Initiator, call);
        _statedChance = null;
    }

    private void FinishLive(AgentContext context, Job job, Answer answer, double usd)
    {
        double paid = usd + (answer.IsRefusal ? 0 : _plan.CheckPrice);
        context.Emit(new ModelPaid(job.Task, paid));
        Release(context, job, paid);
        Prospect came = OutcomeOf(RowOf(job.Task), answer, usd);
        if (!answer.IsRefusal)
        {
            Hand(context, job, came, AnswerText.BallotOf(answer.Text));
            return;
        }

        // Everybody can see that this is no right answer.
        context.Emit(new ModelRefused(job.Task, answer.Text));
        _record.Learn(RowOf(job.Task), job.Terms.Failed.AsSpan(), came);
        if (!job.IsCancelled)
        {
            _participant.Fail(context, job.Task, new ServingReason.NoAnswer(answer.Text));
        }
    }

    private Prospect OutcomeOf(int row, Answer answer, double usd)
    {
        string expected = _plan.Table.Column(OutcomeTable.Expected)![row];
        bool isRight = !answer.IsRefusal && AnswerText.AreSame(answer.Text, expected);
        return new Prospect(isRight ? 1 : 0, usd, Self.Live!.Time.Seconds);
    }

    private void Release(AgentContext context, Job job, double usd)
    {
        _running.Remove(job);
        Charge(context, usd - job.ExpectedUsd);
    }

    /// <summary>Learns from an answer, and reports it as the result or returns the task.</summary>
    private void Hand(AgentContext context, Job job, Prospect came, int answer)
    {
        int row = RowOf(job.Task);
        bool isRight = came.Chance == 1;
        bool passes = !_plan.Options.IsChecked || _plan.Passes(_model, row, isRight);
        _record.Learn(row, job.Terms.Failed.AsSpan(), came with { Chance = _plan.ShareBehind(passes) });

        string ballot = BallotOf(answer);
        string? result = passes ? Elected([.. job.Terms.Ballots, ballot], job.Terms.Worth) : null;
        context.Emit(new AnswerGiven(job.Task, job.Since, isRight, ballot, result));
        if (job.IsCancelled)
        {
            return;
        }

        if (result is not null)
        {
            _participant.Complete(context, job.Task);
            return;
        }

        if (!passes)
        {
            context.Send(_plan.Router, new PriceHint(job.Task, _record.PriceFactorAfter(row, job.Terms, came.Usd)));
        }

        ServingReason reason = passes ? new ServingReason.Ballot(ballot) : new ServingReason.FailedCheck();
        _participant.Fail(context, job.Task, reason);
    }

    /// <summary>An answer that is not known agrees with no other.</summary>
    private string BallotOf(int answer) => (_plan.Options.Votes.Value, answer) switch
    {
        (1, _) => "",
        (_, 0) => $"nothing from {Self.Name}",
        _ => Invariant($"answer {answer:x8}"),
    };

    /// <summary>The ballot with a majority, or after the last vote the leading one; null if the vote goes on.
    /// </summary>
    private string? Elected(string[] ballots, double worth)
    {
        int votes = worth > SpendingCurve.Worthless ? _plan.Options.Votes.Value : 1;
        (string leading, int count) = Vote.Leading(ballots);
        return count > votes / 2 || ballots.Length >= votes ? leading : null;
    }

    private sealed record AnswerReady(TaskId Task, SimTime Since) : IUnrecordedMessage;

    private sealed record NextTurn : IUnrecordedMessage;

    private sealed record PaymentOverdue : IUnrecordedMessage;

    private sealed class Job
    {
        public required TaskId Task { get; init; }

        public required TeamTerms Terms { get; init; }

        public double ExpectedUsd { get; init; }

        public SimTime Since { get; set; }

        /// <summary>What a recorded answer costs, with its check.</summary>
        public double Usd { get; set; }

        public SimDuration Time { get; set; }

        /// <summary>The <see cref="Payment.Granted"/> that covers it; null if it awaits no payment.</summary>
        public double? NeedsGrantOf { get; set; }

        public bool IsUnpaid => NeedsGrantOf is not null;

        public bool IsCutOff { get; set; }

        public Question? Question { get; set; }

        public bool IsCancelled { get; set; }
    }
}

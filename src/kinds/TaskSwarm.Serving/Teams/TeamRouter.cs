using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Serving.Teams;

/// <summary>
/// Announces tasks to a team of models, and again after a failed check or an undecided vote. It knows no outcomes: it
/// only says what a right answer is worth, so that the budget lasts, and takes the lowest bid. A vote for which no
/// further model can be asked is decided by the ballots that have come.
/// </summary>
internal sealed class TeamRouter : Agent, IInitiatorHost
{
    /// <summary>Further tasks wait unannounced, since every heartbeat lists all awards of its model.</summary>
    private const int MaxOpen = 500;

    /// <summary>A further try is offered to so many models, those with the lowest bids so far. Calling all again would
    /// take bids in the square of their number.</summary>
    private const int Shortlist = 10;

    private readonly TeamPlan _plan;
    private readonly ContractNetInitiator _net;
    private readonly TeamBudget _budget;
    private readonly SortedDictionary<int, Tries> _open = [];

    /// <summary>The tasks that no model is left for; they are closed at the end of the reaction.</summary>
    private readonly SortedSet<int> _exhausted = [];

    private int _next;
    private SimTime _nextArrival;
    private bool _awaitsArrival;

    public TeamRouter(TeamPlan plan, IAwardRule rule)
    {
        _plan = plan;
        _net = new ContractNetInitiator(plan.ContractNet, rule, this);
        _budget = new TeamBudget(plan);
        _nextArrival = plan.Start;
    }

    public override bool KeepsJournal => true;

    public override void OnStart(AgentContext context)
    {
        foreach (AgentId model in _plan.Models)
        {
            _net.Watch(context, model);
        }

        Settle(context);
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        _awaitsArrival = false;
        _net.OnRestart(context);
        Settle(context);
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is Bill bill)
        {
            _budget.Take(sender, bill);
            return;
        }

        if (message is PaymentRequest request)
        {
            context.Send(sender, _budget.Pay(sender, request));
            return;
        }

        if (message is PriceHint hint)
        {
            _open.GetValueOrDefault(hint.Task.Number)?.PriceFactor = hint.Factor;
            return;
        }

        if (message is ContractNetMessage answer
            && _open.TryGetValue(answer.Conversation.Task.Number, out Tries? tries))
        {
            Note(tries, sender, answer);
        }

        _net.OnMessage(context, sender, message);
        Settle(context);
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (!_net.OnTimer(context, tag))
        {
            _awaitsArrival = false;
        }

        Settle(context);
    }

    IReadOnlyList<AgentId> IInitiatorHost.ParticipantsFor(AgentContext context, TaskSpec task)
    {
        Tries tries = _open[task.Id.Number];
        AgentId[] left = [.. ModelsLeftFor(tries)];
        bool isShortened = tries.Failed.Count > 0 && left.Length > Shortlist;
        tries.Shortlisted = isShortened ? [.. left.OrderBy(model => tries.Bids[model.Index]).Take(Shortlist)] : [];
        return isShortened ? tries.Shortlisted : left;
    }

    bool IInitiatorHost.CallsAtOnce(AgentContext context, TaskSpec task) => !_exhausted.Contains(task.Id.Number);

    IMessage? IInitiatorHost.TermsOf(AgentContext context, TaskSpec task, AgentId winner)
    {
        Tries tries = _open[task.Id.Number];
        double allowance = _budget.AllowanceFor(isFirstTry: tries.Failed.Count + tries.Ballots.Count == 0);
        return new TeamTerms([.. tries.Failed], [.. tries.Answers], tries.Worth, allowance, tries.PriceFactor);
    }

    FallbackResult? IInitiatorHost.FallbackFor(TaskId task)
    {
        Tries tries = _open[task.Number];
        if (tries.Ballots.Count == 0)
        {
            return null;
        }

        string leading = Vote.Leading(tries.Answers).Ballot;
        return tries.Ballots.Find(ballot => ballot.Answer == leading).Source;
    }

    void IInitiatorHost.OnFailureDetected(AgentContext context, AgentId failed) =>
        _exhausted.UnionWith(_open.Where(open => IsExhausted(open.Value)).Select(open => open.Key));

    void IInitiatorHost.OnAwarded(AgentContext context, TaskSpec task, Bid winner)
    {
        Tries tries = _open[task.Id.Number];
        if (!tries.HasBegun)
        {
            tries.HasBegun = true;
            _budget.Begin(tries.ExpectedUsd);
        }
    }

    /// <summary>A model that has crashed has not answered, so it may be called again.</summary>
    TaskSpec IInitiatorHost.Revise(AgentContext context, TaskSpec task, AgentId lastHolder, Reason reason)
    {
        Tries tries = _open[task.Id.Number];
        if (reason.Data is ServingReason.FailedCheck)
        {
            tries.Failed.Add(lastHolder.Index);
        }
        else if (reason.Data is ServingReason.NoAnswer or ServingReason.CutOff)
        {
            tries.Obstacle = reason;
        }
        else if (reason.Data is not ServingReason.Ballot)
        {
            return task;
        }

        Exclude(task.Id, lastHolder);
        return task;
    }

    void IInitiatorHost.OnClosed(AgentContext context, TaskSpec task, TaskState final)
    {
        _open.Remove(task.Id.Number, out Tries? tries);
        if (tries!.HasBegun)
        {
            _budget.End(tries.ExpectedUsd);
        }
        else
        {
            _budget.Begin(0);
        }
    }

    /// <summary>Further failures only make a task less worth its price, so a refusal is final. Where the lowest
    /// bidders all refuse, the others would too.</summary>
    private void Note(Tries tries, AgentId model, ContractNetMessage answer)
    {
        if (answer is Propose bid)
        {
            tries.Bids[model.Index] = bid.Cost;
        }
        else if (answer is InformFailure { Reason.Data: ServingReason.Ballot ballot } vote
            && _net.HolderOf(vote.Conversation.Task) == model && _net.AttemptOf(vote.Conversation.Task) == vote.Attempt)
        {
            tries.Ballots.Add((ballot.Answer, new FallbackResult(model, vote.Attempt)));
        }
        else if (answer is Refuse refusal)
        {
            tries.Obstacle = refusal.Reason;
            Exclude(refusal.Conversation.Task, model);
            if (tries.Shortlisted.Length > 0 && tries.Shortlisted.All(one => tries.Excluded.Contains(one.Index)))
            {
                _exhausted.Add(refusal.Conversation.Task.Number);
            }
        }
    }

    private void Exclude(TaskId task, AgentId model)
    {
        Tries tries = _open[task.Number];
        tries.Excluded.Add(model.Index);
        if (IsExhausted(tries))
        {
            _exhausted.Add(task.Number);
        }
    }

    private IEnumerable<AgentId> ModelsLeftFor(Tries tries) =>
        _plan.Models.Where(model => !tries.Excluded.Contains(model.Index) && !_net.IsFailed(model));

    /// <summary>Only a task without any answer waits for a model that may be in repair.</summary>
    private bool IsExhausted(Tries tries) =>
        tries.Excluded.Count == _plan.Members.Count || (tries.Ballots.Count > 0 && !ModelsLeftFor(tries).Any());

    private void Settle(AgentContext context)
    {
        while (_exhausted.Count > 0)
        {
            var task = new TaskId(_exhausted.Min);
            _exhausted.Remove(task.Number);

            // A late refusal may come from a model that holds the task by now.
            if (_open.TryGetValue(task.Number, out Tries? tries) && _net.HolderOf(task) == AgentId.None)
            {
                _net.Abandon(context, task, tries.WhyGivenUp);
            }
        }

        AnnounceArrivals(context);
        if (_next == _plan.Tasks.Length && _open.Count == 0)
        {
            context.FinishRun(new ServingEnding.TasksClosed());
        }
    }

    private void AnnounceArrivals(AgentContext context)
    {
        while (_next < _plan.Tasks.Length && _nextArrival <= context.Now && _open.Count < MaxOpen)
        {
            var task = new TaskId(_next++);
            (double worth, double usd) = _budget.Plan();
            _open[task.Number] = new Tries { Worth = worth, ExpectedUsd = usd, Bids = new double[_plan.Members.Count] };
            if (_plan.Routing is { } routing)
            {
                _open[task.Number].Excluded.UnionWith(
                    Enumerable.Range(0, _plan.Members.Count).Except(routing.ModelsFor(task)));
            }

            _net.Announce(context, new TaskSpec(task, _plan.NameOf(task))
            {
                Release = _nextArrival,
                Deadline = _nextArrival + _plan.Options.Deadline ?? SimTime.Never,
            });
            _nextArrival += _plan.Every;
        }

        if (_next < _plan.Tasks.Length && _nextArrival > context.Now && !_awaitsArrival)
        {
            _awaitsArrival = true;
            context.Schedule(_nextArrival - context.Now, new NextArrival());
        }
    }

    private sealed record NextArrival : IUnrecordedMessage;

    /// <summary>What has been tried for an open task.</summary>
    private sealed class Tries
    {
        public List<int> Failed { get; } = [];

        public List<(string Answer, FallbackResult Source)> Ballots { get; } = [];

        public IEnumerable<string> Answers => Ballots.Select(ballot => ballot.Answer);

        /// <summary>The models that have answered or refused.</summary>
        public SortedSet<int> Excluded { get; } = [];

        /// <summary>The last bid of each model; 0 for none, so that a model that was down is called.</summary>
        public required double[] Bids { get; init; }

        /// <summary>The models of the last call, if it did not go to all that are left.</summary>
        public AgentId[] Shortlisted { get; set; } = [];

        public double Worth { get; set; }

        public double PriceFactor { get; set; } = 1;

        public double ExpectedUsd { get; set; }

        public bool HasBegun { get; set; }

        /// <summary>The last reason for which a model has given no answer; null if all have.</summary>
        public Reason? Obstacle { get; set; }

        public Reason WhyGivenUp =>
            Obstacle is Reason obstacle && Failed.Count == 0 ? obstacle : new ServingReason.NonePassed(Obstacle);
    }
}

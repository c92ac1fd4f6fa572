using System.Collections.Immutable;
using System.Globalization;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Learning.Models;

namespace TaskSwarm.ModelCollaboration.Serving;

/// <summary>
/// The front end of a member: allocates each request to predicting members by contract net until the confidence is
/// sufficient, combines their predictions, and decides.
/// </summary>
/// <remarks>Predictions are assumed to be conditionally independent given the true class, so their likelihoods are
/// multiplied (Xu, Krzyzak and Suen 1992).
/// <para>With a directory, a member calls only itself and three members of each group, in turn.</para>
/// </remarks>
internal sealed class InferenceFrontEnd : IInitiatorHost, IBidJudge
{
    private readonly EnsemblePlan _plan;
    private readonly int _self;
    private readonly int _front;
    private readonly SortedDictionary<int, OpenRequest> _open = [];
    private readonly SortedDictionary<int, (int Agreed, int Asked)> _record = [];
    private readonly SortedSet<int> _distrusted = [];
    private readonly SortedSet<int> _done = [];

    /// <summary>By member, when it could begin another prediction according to its latest bid.</summary>
    private readonly SortedDictionary<int, SimTime> _statedStarts = [];
    private int _next;

    public InferenceFrontEnd(EnsemblePlan plan, IAwardRule rule, int self)
    {
        _plan = plan;
        _self = self;
        _front = plan.FrontEnds.BinarySearch(plan.Members[self]);
        Net = new ContractNetInitiator(plan.Net, rule, this);
        Staleness = new StaleBids(plan);
    }

    public ContractNetInitiator Net { get; }

    public StaleBids Staleness { get; }

    public ConfirmedSender<int> Report { get; } = new(nameof(FrontEndDone));

    private IReadOnlyList<InferenceRequest> Requests => _front < 0 ? [] : _plan.Requests[_front];

    /// <summary>Starts to accept requests; those that arrived during an outage are lost.</summary>
    public void Open(AgentContext context)
    {
        if (_front < 0)
        {
            return;
        }

        while (_next < Requests.Count && Requests[_next].At <= context.Now)
        {
            _next++;
        }

        foreach (AgentId member in (_plan.Panels?.Of(_front) ?? _plan.Members).Where(m => m.Index != _self))
        {
            Net.Watch(context, member);
        }

        ScheduleNext(context);
        ReportIfDone(context);
    }

    /// <summary>Restores the timers after a restart of the agent.</summary>
    public void Resume(AgentContext context)
    {
        if (_front < 0)
        {
            return;
        }

        Net.OnRestart(context);
        foreach (int number in _open.Keys)
        {
            WatchPrediction(context, TaskOf(number));
        }

        Open(context);
    }

    public void Come(AgentContext context, int number)
    {
        int image = Requests[number].Image;
        _next = number + 1;
        ScheduleNext(context);
        context.Emit(new CaseCame(number, image));
        int classes = _plan.Shape.Classes;
        _open.Add(number, new OpenRequest(image, context.Now, [.. Enumerable.Repeat(1f / classes, classes)])
        {
            IsFresh = _plan.Options.First == FirstPredictor.Own,
        });
        Ask(context, number);
    }

    /// <summary>Combines an expected prediction with the posterior; others are ignored.</summary>
    public void Take(AgentId sender, Prediction prediction)
    {
        int number = _plan.RequestOf(prediction.Task);
        if (!_open.TryGetValue(number, out OpenRequest? open) || prediction.Task != TaskOf(number)
            || Net.HolderOf(prediction.Task) != sender || open.Asked.Contains(sender.Index))
        {
            return;
        }

        int said = Evaluation.IndexOfHighest(prediction.Likelihood.AsSpan());
        _open[number] = open with
        {
            Posterior = Combined(open.Posterior, prediction.Likelihood),
            Energy = open.Energy + prediction.Energy,
            Asked = open.Asked.Add(sender.Index),
            Answers = open.Answers.Add((sender.Index, said)),
        };
    }

    /// <summary>Timeout of a prediction: another member is asked, and if there is none, those again that were
    /// silent.</summary>
    public void OnOverdue(AgentContext context, PatienceTimer tag)
    {
        int number = _plan.RequestOf(tag.Task);
        AgentId holder = Net.HolderOf(tag.Task);
        if (!_open.TryGetValue(number, out OpenRequest? open) || tag.Task != TaskOf(number)
            || Net.AttemptOf(tag.Task) != tag.Attempt || holder == AgentId.None || open.Asked.Contains(holder.Index))
        {
            return;
        }

        open = open with { Asked = open.Asked.Add(holder.Index) };
        if (!CanAsk(open))
        {
            // The request or the prediction may have been lost, so silence does not mean that a member cannot answer.
            open = open with { Asked = [.. open.Answers.Select(static a => a.Member)] };
        }

        _open[number] = open;
        if (CanAsk(open))
        {
            Net.Reannounce(context, tag.Task, new InferenceReason.NoOpinion());
        }
        else
        {
            Net.Abandon(context, tag.Task, new InferenceReason.NobodyLeft());
        }
    }

    public void HearDone(AgentContext context, AgentId frontEnd)
    {
        _done.Add(frontEnd.Index);
        ReportIfDone(context);
    }

    /// <summary>Reports completion to the first front end, repeatedly in case of message loss.</summary>
    private void ReportIfDone(AgentContext context)
    {
        if (_front < 0 || _next < Requests.Count || _open.Count > 0)
        {
            return;
        }

        if (_front > 0)
        {
            Report.Send(context, _front, _plan.FrontEnds[0], new FrontEndDone(), _plan.RepeatEvery);
        }
        else if (_done.Count == _plan.FrontEnds.Length - 1)
        {
            context.FinishRun(new CollaborationEnding.AllDecided());
        }
    }

    public IReadOnlyList<AgentId> ParticipantsFor(AgentContext context, TaskSpec task)
    {
        int number = _plan.RequestOf(task.Id);
        OpenRequest open = _open[number] = _open[number] with { CalledAt = context.Now };
        bool MayCall(AgentId member) => MayAsk(open, member) && !Net.IsFailed(member);
        IEnumerable<AgentId> members = _plan.Panels?.ToCall(_front, number, Net.CalledFor(task.Id).Count, MayCall)
            .Append(context.Self).Distinct().Order().AsEnumerable() ?? _plan.Members;
        return [.. members.Where(MayCall)];
    }

    public bool CallsAtOnce(AgentContext context, TaskSpec task) => !_open[_plan.RequestOf(task.Id)].IsFresh;

    public IMessage? TermsOf(AgentContext context, TaskSpec task, AgentId winner)
    {
        OpenRequest open = _open[_plan.RequestOf(task.Id)];
        return winner == AgentId.None
            ? new ClassPosterior(open.Posterior)
            : new InferenceInput(open.Image, winner.Index == _self ? 0 : _plan.Options.CaseBytes);
    }

    public double Weigh(AgentId bidder, Propose proposal)
    {
        _statedStarts[bidder.Index] = proposal.Terms?.Start ?? SimTime.Zero;
        return proposal.Cost;
    }

    public AwardDecision? Decide(AgentContext context, TaskSpec task, IReadOnlyList<Bid> bids) => bids.Count > 0
        ? AwardDecision.Award(Staleness.Choose(context, bids, _open[_plan.RequestOf(task.Id)].CalledAt))
        : null;

    public void OnAwarded(AgentContext context, TaskSpec task, Bid winner)
    {
        Staleness.NoteAward(context.Now, winner.Bidder);
        if (winner.Bidder.Index != _self)
        {
            int number = _plan.RequestOf(task.Id);
            _open[number] = _open[number] with { Energy = _open[number].Energy + _plan.SendingEnergy };
        }

        WatchPrediction(context, task.Id);
    }

    /// <summary>Only a case without any prediction waits for members that may be in repair.</summary>
    public void OnPutOff(AgentContext context, TaskSpec task, Reason reason)
    {
        if (_open[_plan.RequestOf(task.Id)] is { Answers.IsEmpty: false } open && !CanAskNow(open))
        {
            Net.Abandon(context, task.Id, new InferenceReason.NobodyLeft());
        }
    }

    public void OnClosed(AgentContext context, TaskSpec task, TaskState final)
    {
        int number = _plan.RequestOf(task.Id);
        if (!_open.TryGetValue(number, out OpenRequest? open))
        {
            return;
        }

        // A former holder can report a task as done whose prediction came too late to count.
        bool isAnswered = final == TaskState.Done && task.Id != TaskOf(number);
        bool isSure = open.Posterior.Max() >= _plan.Options.Confidence;
        if (isAnswered && !isSure && CanAskNow(open) && open.Answers.Length < _plan.Options.Opinions)
        {
            Ask(context, number);
        }
        else
        {
            Decide(context, number, open);
        }
    }

    private bool MayAsk(OpenRequest open, AgentId member) =>
        !open.Asked.Contains(member.Index) && !_distrusted.Contains(member.Index);

    private bool CanAsk(OpenRequest open) => _plan.Members.Any(m => MayAsk(open, m));

    private bool CanAskNow(OpenRequest open) => _plan.Members.Any(m => MayAsk(open, m) && !Net.IsFailed(m));

    private TaskId TaskOf(int number) => _plan.TaskOf(_front, number, _open[number].Answers.Length);

    private void ScheduleNext(AgentContext context)
    {
        if (_next < Requests.Count)
        {
            context.Schedule(
                new SimDuration(Math.Max(1, (Requests[_next].At - context.Now).Micros)), new RequestTimer(_next));
        }
    }

    private void Ask(AgentContext context, int number)
    {
        OpenRequest open = _open[number];
        TaskId task = TaskOf(number);
        SimTime deadline = open.Came + _plan.Options.Deadline;
        if (deadline <= context.Now)
        {
            Decide(context, number, open);
            return;
        }

        Net.Announce(context, new TaskSpec(task, string.Create(
            CultureInfo.InvariantCulture, $"{context.Name}/case-{number + 1}/opinion-{open.Answers.Length + 1}"))
        {
            Release = open.Came,
            Deadline = deadline,
        });
        if (open.IsFresh)
        {
            _open[number] = open with { IsFresh = false };
            Net.Award(context, task, new Bid(context.Self, 0));
        }
    }

    /// <summary>A member is not overdue for the backlog that it has stated in its bid.</summary>
    private void WatchPrediction(AgentContext context, TaskId task)
    {
        var start = SimTime.Max(context.Now, _statedStarts.GetValueOrDefault(Net.HolderOf(task).Index));
        context.Schedule(start - context.Now + _plan.Options.Patience, new PatienceTimer(task, Net.AttemptOf(task)));
    }

    private void Decide(AgentContext context, int number, OpenRequest open)
    {
        _open.Remove(number);
        int said = open.Answers.IsEmpty ? -1 : Evaluation.IndexOfHighest(open.Posterior.AsSpan());
        context.Emit(new CaseDecided(
            number, said, said == _plan.Testing.Labels[open.Image], open.Answers.Length,
            open.Answers.Count(a => a.Member != _self), open.Posterior.Max(), (context.Now - open.Came).Seconds,
            open.Energy));

        // Agreement is undefined for a single answer.
        if (_plan.Options.Distrust is { } rule && open.Answers.Length > 1)
        {
            foreach ((int member, int answer) in open.Answers)
            {
                Remember(context, rule, member, answer == said);
            }
        }

        ReportIfDone(context);
    }

    private void Remember(AgentContext context, DistrustSection rule, int member, bool agrees)
    {
        (int agreed, int asked) = _record.GetValueOrDefault(member);
        agreed += agrees ? 1 : 0;
        asked++;
        _record[member] = (agreed, asked);
        if (member != _self && asked >= rule.After && agreed < rule.Below * asked && _distrusted.Add(member))
        {
            context.Emit(new MemberDistrusted(_plan.Members[member], agreed, asked));
        }
    }

    private static ImmutableArray<float> Combined(ImmutableArray<float> prior, ImmutableArray<float> likelihood)
    {
        double[] products = [.. prior.Zip(likelihood, (p, l) => (double)p * l)];
        double sum = products.Sum();
        return sum > 0 ? [.. products.Select(p => (float)(p / sum))] : prior;
    }
}

/// <summary>The front end's state of an undecided request.</summary>
/// <param name="Image">Index of the test image.</param>
/// <param name="Came">Arrival time.</param>
/// <param name="Posterior">Current probability of each class.</param>
internal sealed record OpenRequest(int Image, SimTime Came, ImmutableArray<float> Posterior)
{
    /// <summary>Whether the front end's own member predicts first and has not been asked yet.</summary>
    public bool IsFresh { get; init; }

    /// <summary>When members were last called for it.</summary>
    public SimTime CalledAt { get; init; }

    /// <summary>Energy of predictions and transmissions, J.</summary>
    public double Energy { get; init; }

    /// <summary>Members not to be asked again: they have answered, or timed out while others could be asked.</summary>
    public ImmutableArray<int> Asked { get; init; } = [];

    /// <summary>The most probable class by each member's own prediction.</summary>
    public ImmutableArray<(int Member, int Said)> Answers { get; init; } = [];
}

using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.ModelCollaboration.ShardTraining;

/// <summary>
/// A device that bids its expected completion time for shards, fetches missing data for those it wins, and trains on
/// one after another. Fetched images stay on its disk.
/// </summary>
internal sealed class ShardTrainer : Agent, IParticipantHost
{
    private readonly ShardPlan _plan;
    private readonly int _number;
    private readonly ContractNetParticipant _participant;
    private readonly SortedSet<int> _images = [];

    // Awarded tasks with their slowdown factors.
    private readonly List<(TaskId Task, double Slowness)> _queue = [];
    private readonly ConfirmedSender<int> _handedIn = new();
    private ImmutableArray<float> _model = [];
    private int _modelRound;
    private TaskId? _running;
    private ImmutableArray<float> _trained = [];
    private SimTime _runsUntil;
    private TimerId _timer;

    public ShardTrainer(ShardPlan plan, int number)
    {
        _plan = plan;
        _number = number;
        _participant = new ContractNetParticipant(plan.ContractNet, this);
    }

    private MemberGroup Traits => _plan.Traits[_number];

    /// <summary>Images on disk and awards survive a crash; the awards are then returned.</summary>
    public override bool KeepsJournal => true;

    public override void OnStart(AgentContext context)
    {
        _images.UnionWith(_plan.HomeOf(_number));
        _participant.Register(context, _plan.Server);
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        _queue.Clear();
        _handedIn.Clear();
        _running = null;
        _trained = [];
        _runsUntil = context.Now;
        _participant.FailAll(context, ReasonCode.HolderCrashed);
        _participant.OnRestart(context);
        _participant.Register(context, _plan.Server);
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case WorkSent work:
                Receive(work);
                break;
            case ShardModelTaken taken:
                Finish(context, _plan.TaskOf(taken.Round, taken.Shard));
                break;
            default:
                _participant.OnMessage(context, sender, message);
                break;
        }

        Advance(context);
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        switch (tag)
        {
            case ShardTrainedTimer trained when _running == trained.Task:
                int round = _plan.RoundOf(trained.Task);
                int shard = _plan.ShardOf(trained.Task);
                _handedIn.Send(
                    context, trained.Task.Number, _plan.Server, new ShardModel(round, shard, _trained),
                    _plan.TimeoutFor(_plan.ModelBytes));
                _running = null;
                _trained = [];
                break;
            case ShardFetchTimer again:
                Fetch(context, again.Task);
                break;
            default:
                _handedIn.OnTimer(context, tag);
                _participant.OnTimer(context, tag);
                break;
        }

        Advance(context);
    }

    public BidDecision Evaluate(AgentContext context, CallForProposals call)
    {
        int shard = _plan.ShardOf(call.Task.Id);
        SimTime free = _running is null ? context.Now : SimTime.Max(context.Now, _runsUntil);
        bool hasModel = _modelRound == _plan.RoundOf(call.Task.Id);
        long bytes = BytesLacking(shard, hasModel);
        foreach ((TaskId task, _) in _queue)
        {
            free += Expected(context, _plan.ShardOf(task));
            bytes += BytesLacking(_plan.ShardOf(task), hasModel: true);
        }

        SimTime here = context.Now + (bytes == 0 ? SimDuration.Zero : _plan.TransferTime(bytes) + (_plan.TalkTime * 2));
        var start = SimTime.Max(free, here);
        SimTime end = start + Expected(context, shard);
        return BidDecision.Propose((end - context.Now).Seconds, new BidTerms
        {
            Backlog = free - context.Now,
            Start = start,
            End = end,
        });
    }

    public bool OnAwarded(AgentContext context, HeldTask held)
    {
        (bool dropsOut, double slowness) = Traits.DrawTroubles(context);
        if (dropsOut)
        {
            context.Emit(new MemberDroppedOut(_plan.RoundOf(held.Task.Id)));
            return false;
        }

        _queue.Add((held.Task.Id, slowness));
        Fetch(context, held.Task.Id);
        return true;
    }

    public bool OnCancelled(AgentContext context, HeldTask held, Reason reason)
    {
        Drop(context, held.Task.Id);
        return true;
    }

    private long BytesLacking(int shard, bool hasModel) =>
        (hasModel ? 0 : _plan.ModelBytes) + (_images.Contains(shard) ? 0 : _plan.ImageBytes(shard));

    /// <summary>Expected training time on a shard, with the mean slowdown of stragglers.</summary>
    private SimDuration Expected(AgentContext context, int shard)
    {
        double slowness = Traits.Stragglers is { } model
            ? 1 + (model.Share * (((model.LeastFactor + model.GreatestFactor) / 2) - 1))
            : 1;
        return _plan.TimeOf(context, _plan.Operations(shard) * slowness);
    }

    private bool IsReady((TaskId Task, double Slowness) job) =>
        _plan.RoundOf(job.Task) == _modelRound && _images.Contains(_plan.ShardOf(job.Task));

    /// <summary>Requests missing data for a queued shard, repeatedly until it arrives.</summary>
    private void Fetch(AgentContext context, TaskId task)
    {
        int at = _queue.FindIndex(job => job.Task == task);
        if (at < 0 || IsReady(_queue[at]))
        {
            return;
        }

        int round = _plan.RoundOf(task);
        int shard = _plan.ShardOf(task);
        bool hasModel = round == _modelRound;
        context.Send(_plan.Server, new WorkWanted(round, shard, !hasModel, !_images.Contains(shard)));
        context.Schedule(_plan.TimeoutFor(BytesLacking(shard, hasModel)), new ShardFetchTimer(task));
    }

    private void Receive(WorkSent work)
    {
        if (work.Round > _modelRound && !work.Parameters.IsEmpty)
        {
            _model = work.Parameters;
            _modelRound = work.Round;
        }

        if (work.ImageBytes > 0)
        {
            _images.Add(work.Shard);
        }
    }

    /// <summary>Trains on the first queued shard whose data is complete.</summary>
    private void Advance(AgentContext context)
    {
        int at = _running is null ? _queue.FindIndex(IsReady) : -1;
        if (at < 0)
        {
            return;
        }

        (TaskId task, double slowness) = _queue[at];
        _queue.RemoveAt(at);
        _participant.Start(context, task);
        int shard = _plan.ShardOf(task);
        _running = task;
        _trained = _plan.Train(
            context, _modelRound, _plan.Pieces[shard], _plan.Options.Training, _model, isHandedIn: true);
        SimDuration takes = _plan.TimeOf(context, _plan.Operations(shard) * slowness);
        _runsUntil = context.Now + takes;
        _timer = context.Schedule(takes, new ShardTrainedTimer(task));
    }

    private void Finish(AgentContext context, TaskId task)
    {
        Drop(context, task);
        if (_participant.Find(task) is { } held)
        {
            if (!held.Started)
            {
                _participant.Start(context, task);
            }

            _participant.Complete(context, task);
        }
    }

    private void Drop(AgentContext context, TaskId task)
    {
        _queue.RemoveAll(job => job.Task == task);
        _handedIn.Confirm(task.Number);
        if (_running == task)
        {
            context.Cancel(_timer);
            _running = null;
            _trained = [];
        }
    }
}

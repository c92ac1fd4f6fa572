using System.Collections.Immutable;
using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Learning.Aggregation;
using TaskSwarm.Learning.Models;
using static System.FormattableString;

namespace TaskSwarm.ModelCollaboration.ShardTraining;

/// <summary>
/// Announces the shards of a round as tasks of a contract net, averages the trained models, and evaluates the average.
/// Shards are announced one after another, so that each bid accounts for the bidder's earlier awards.
/// </summary>
internal sealed class ShardServer : Agent, IInitiatorHost
{
    private const int Nothing = -1;

    private readonly ShardPlan _plan;
    private readonly ContractNetInitiator _contracts;
    private readonly EarlyStopping _stopping;
    private readonly SortedDictionary<int, ModelUpdate> _models = [];
    private readonly SortedSet<int> _uncalled = [];
    private ImmutableArray<float> _model = [];
    private int _calling = Nothing;
    private int _open;
    private int _round;

    public ShardServer(ShardPlan plan, IAwardRule rule)
    {
        _plan = plan;
        _contracts = new ContractNetInitiator(plan.ContractNet, rule, this);
        _stopping = new EarlyStopping(plan.Options.Target, plan.Options.Rounds);
    }

    /// <summary>Received models must survive a crash: the members have deleted them.</summary>
    public override bool KeepsJournal => true;

    public override void OnStart(AgentContext context)
    {
        _model = _plan.DrawModel(context);
        foreach (AgentId member in _plan.Members)
        {
            _contracts.Watch(context, member);
        }

        BeginRound(context);
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        _contracts.OnRestart(context);
        context.Schedule(_plan.TalkTime, new NextCallTimer());
        if (_open == 0)
        {
            Advance(context);
        }
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case WorkWanted wanted:
                Serve(context, sender, wanted);
                break;
            case ShardModel model:
                Take(context, sender, model);
                break;
            default:
                _contracts.OnMessage(context, sender, message);
                break;
        }
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        switch (tag)
        {
            case NextCallTimer:
                CallNext(context);
                break;
            case EvaluationTimer evaluated when evaluated.Round == _round:
                Advance(context);
                break;
            default:
                _contracts.OnTimer(context, tag);
                break;
        }
    }

    public IReadOnlyList<AgentId> ParticipantsFor(AgentContext context, TaskSpec task) =>
        [.. _plan.Members.Where(member => !_contracts.IsFailed(member))];

    public bool CallsAtOnce(AgentContext context, TaskSpec task)
    {
        int number = task.Id.Number;
        if (_calling != Nothing && _calling != number)
        {
            _uncalled.Add(number);
            return false;
        }

        _uncalled.Remove(number);
        _calling = number;
        return true;
    }

    public void OnAwarded(AgentContext context, TaskSpec task, Bid winner) => EndCall(context, task);

    public void OnPutOff(AgentContext context, TaskSpec task, Reason reason) => EndCall(context, task);

    public void OnClosed(AgentContext context, TaskSpec task, TaskState final)
    {
        _uncalled.Remove(task.Id.Number);
        EndCall(context, task);
        _open--;
        if (_open == 0)
        {
            Close(context);
        }
    }

    private void BeginRound(AgentContext context)
    {
        _round++;
        _models.Clear();
        _open = _plan.Pieces.Count;
        context.Emit(new RoundBegan(_round, _plan.Pieces.Count, _plan.Options.Training.Rate));
        for (int shard = 0; shard < _plan.Pieces.Count; shard++)
        {
            string name = Invariant($"round {_round} shard {shard + 1}");
            _contracts.Announce(context, new TaskSpec(_plan.TaskOf(_round, shard), name)
            {
                Work = _plan.Operations(shard),
                Release = context.Now,
            });
        }
    }

    private void EndCall(AgentContext context, TaskSpec task)
    {
        if (_calling == task.Id.Number)
        {
            // The next call waits until the winner has received its award, so that its bid accounts for it.
            _calling = Nothing;
            context.Schedule(_plan.TalkTime, new NextCallTimer());
        }
    }

    private void CallNext(AgentContext context)
    {
        if (_calling == Nothing && _uncalled.Count > 0)
        {
            _calling = _uncalled.Min;
            _uncalled.Remove(_calling);
            _contracts.CallFor(context, new TaskId(_calling));
        }
    }

    private void Serve(AgentContext context, AgentId member, WorkWanted wanted)
    {
        if (wanted.Round != _round || _models.ContainsKey(wanted.Shard))
        {
            // The shard was awarded again although the first holder's model had arrived.
            context.Send(member, new ShardModelTaken(wanted.Round, wanted.Shard));
            return;
        }

        int bytes = wanted.NeedsImages ? _plan.ImageBytes(wanted.Shard) : 0;
        if (bytes > 0)
        {
            context.Emit(new ShardMoved(wanted.Shard, member, bytes));
        }

        context.Send(member, new WorkSent(_round, wanted.Shard, wanted.NeedsModel ? _model : [], bytes));
    }

    private void Take(AgentContext context, AgentId member, ShardModel model)
    {
        // Models are kept during the evaluation, so that a retransmitted one is not counted twice.
        if (model.Round == _round && _open > 0 && !_models.ContainsKey(model.Shard))
        {
            int examples = _plan.Pieces[model.Shard].Length;
            if (Perceptron.AreFinite(model.Parameters.AsSpan()))
            {
                float[] parameters = ImmutableCollectionsMarshal.AsArray(model.Parameters)!;
                _models[model.Shard] = new ModelUpdate(parameters, examples);
                context.Emit(new ShardTaken(
                    _round, model.Shard, member, examples, ModelFingerprint.Of(parameters)));
            }
            else
            {
                // Training again would give the same non-finite result, so the shard is left out of the round.
                _models[model.Shard] = new ModelUpdate([], 0);
                context.Emit(new UpdateRefused(_round, member, IsLate: false));
            }
        }

        context.Send(member, new ShardModelTaken(model.Round, model.Shard));
    }

    private void Close(AgentContext context)
    {
        ModelUpdate[] updates = [.. _models.Values.Where(update => update.Examples > 0)];
        if (updates.Length > 0)
        {
            _model = ImmutableCollectionsMarshal.AsImmutableArray(new WeightedAverage().Aggregate(updates));
        }

        _plan.EvaluateRound(context, _round, updates.Length, _model, _plan.Options.ServerSpeed, _stopping);
    }

    private void Advance(AgentContext context)
    {
        if (!_stopping.Finishes(context, _round))
        {
            BeginRound(context);
        }
    }
}

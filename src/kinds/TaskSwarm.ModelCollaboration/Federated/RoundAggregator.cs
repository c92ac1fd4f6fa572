using System.Collections.Immutable;
using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Learning.Aggregation;
using TaskSwarm.Learning.Models;

namespace TaskSwarm.ModelCollaboration.Federated;

/// <summary>Distributes a server's model to its members, round by round, and aggregates their updates.</summary>
internal abstract class RoundAggregator(ScatterGather members)
{
    /// <summary>The current model; during a round, the one sent to the members.</summary>
    public ImmutableArray<float> Model { get; set; } = [];

    public int Round { get; private set; }

    protected ScatterGather Members { get; } = members;

    /// <summary>
    /// Begins a round, with a higher number than all before and the given members in ascending order.
    /// </summary>
    public void Begin(AgentContext context, int round, int[] drawn, double rate, SimDuration deadline, bool isDefault)
    {
        Round = round;
        Clear(drawn.Length);
        var request = new TrainingRequest(round, rate, Model);
        Ask(context, drawn, _ => request, deadline, isDefault);
    }

    public abstract void OnMessage(AgentContext context, int member, IMessage message);

    /// <summary>Handles a timer that does not belong to <see cref="ScatterGather"/>.</summary>
    public virtual void OnTimer(AgentContext context, IMessage tag)
    {
    }

    /// <summary>Called when all expected answers have arrived, or at the deadline.</summary>
    /// <returns>Number of updates in the new model; null if the round continues.</returns>
    public abstract int? OnGathered(AgentContext context);

    protected virtual void Ask(
        AgentContext context, int[] asked, Func<int, IMessage> message, SimDuration deadline, bool isDefault) =>
        Members.Ask(context, asked, message, deadline, isDefault);

    /// <summary>Clears the last round; the next one has the given number of members.</summary>
    protected abstract void Clear(int count);
}

internal sealed class PlainAggregator(ScatterGather members, IAggregationRule rule) : RoundAggregator(members)
{
    private readonly SortedDictionary<int, ModelUpdate> _updates = [];

    /// <summary>Number of training images behind the last completed round.</summary>
    public long Examples { get; private set; }

    public override void OnMessage(AgentContext context, int member, IMessage message)
    {
        if (message is not IModelUpdate update)
        {
            return;
        }

        if (!Members.IsOpen || update.Round != Round)
        {
            context.Emit(new UpdateRefused(update.Round, Members.Members[member], IsLate: true));
            return;
        }

        float[] model = update.Model(Model);
        if (!Perceptron.AreFinite(model))
        {
            context.Emit(new UpdateRefused(update.Round, Members.Members[member], IsLate: false));
        }
        else if (update.Examples > 0)
        {
            _updates[member] = new ModelUpdate(model, update.Examples);
        }

        Members.Answered(context.Now, member);
    }

    public override int? OnGathered(AgentContext context)
    {
        int count = _updates.Count;
        Examples = 0;
        if (count >= Math.Max(1, rule.Fewest))
        {
            Model = ImmutableCollectionsMarshal.AsImmutableArray(rule.Aggregate([.. _updates.Values]));
            Examples = _updates.Values.Sum(u => (long)u.Examples);
        }

        _updates.Clear();
        return count;
    }

    protected override void Clear(int count) => _updates.Clear();
}

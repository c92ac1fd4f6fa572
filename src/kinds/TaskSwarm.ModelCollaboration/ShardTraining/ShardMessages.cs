using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Scenarios;

namespace TaskSwarm.ModelCollaboration.ShardTraining;

/// <summary>A member requests the data that it lacks for training on a shard.</summary>
/// <param name="Round">The round, from 1.</param>
/// <param name="Shard">The awarded shard.</param>
/// <param name="NeedsModel">Whether it lacks the round's model.</param>
/// <param name="NeedsImages">Whether it lacks the images.</param>
internal sealed record WorkWanted(int Round, int Shard, bool NeedsModel, bool NeedsImages) : IMessage
{
    public int SizeBytes => 48;
}

/// <summary>The server sends the requested data.</summary>
/// <param name="Round">The round, from 1.</param>
/// <param name="Shard">The shard.</param>
/// <param name="Parameters">The round's model; empty if the member has it.</param>
/// <param name="ImageBytes">Size of the images; 0 if the member has them. All agents of the simulation share the
/// images, so only their size is transmitted.</param>
internal sealed record WorkSent(int Round, int Shard, ImmutableArray<float> Parameters, int ImageBytes) : IDataMessage
{
    string? IDataMessage.Content => ImageBytes > 0 ? "images" : "model";

    public int SizeBytes => 72 + (sizeof(float) * Parameters.Length) + ImageBytes;
}

internal sealed record ShardModel(int Round, int Shard, ImmutableArray<float> Parameters) : IDataMessage
{
    string? IDataMessage.Content => "update";

    public int SizeBytes => 72 + (sizeof(float) * Parameters.Length);
}

/// <summary>Confirms a shard's model; further models of the shard are not needed.</summary>
internal sealed record ShardModelTaken(int Round, int Shard) : IMessage
{
    public int SizeBytes => 48;
}

/// <summary>Timer of the server: announce the next shard.</summary>
internal sealed record NextCallTimer : IMessage;

/// <summary>Timer of a member: training complete.</summary>
internal sealed record ShardTrainedTimer(TaskId Task) : IMessage;

/// <summary>Timer of a member: request data that is still missing again.</summary>
internal sealed record ShardFetchTimer(TaskId Task) : IMessage;

/// <summary>The images of a shard were sent to a member.</summary>
internal sealed record ShardMoved(int Shard, AgentId To, int Bytes) : DomainEvent;

/// <summary>A shard's model was accepted for the average of its round.</summary>
internal sealed record ShardTaken(int Round, int Shard, AgentId By, int Examples, long Fingerprint) : DomainEvent;

/// <summary>Reads a shard-training run: learning curve and data transfers.</summary>
internal sealed class ShardLog : IRunReader, IPlotSource
{
    private readonly LearningCurve _curve = new();
    private readonly EventSums _sums = new EventSums()
        .Count<ModelTrained>(ModelMetrics.LearningTrainings)
        .Count<MemberDroppedOut>(ModelMetrics.LearningDropouts)
        .Count<UpdateRefused>(ModelMetrics.LearningUpdatesRefused)
        .Count<ShardTaken>(ModelMetrics.ShardsTaken)
        .Count<ShardMoved>(ModelMetrics.ShardsMoved)
        .Sum<ShardMoved>(ModelMetrics.ShardsMovedBytes, moved => moved.Bytes);

    public void OnEvent(in EventRecord record)
    {
        _sums.Add(record.Event);
        if (record.Event is RoundJudged judged)
        {
            _curve.Add(record.Time.Seconds, judged);
        }
    }

    public void Report(MetricSet metrics)
    {
        _sums.Report(metrics);
        _curve.Report(metrics);
        metrics.Set(
            ModelMetrics.ShardsTrainedVainly,
            _sums[ModelMetrics.LearningTrainings] - _sums[ModelMetrics.ShardsTaken]
                - _sums[ModelMetrics.LearningUpdatesRefused]);
    }

    public RunPlot Plot(IReadOnlyList<string> agentNames) => _curve.Plot("Training on shards", []);
}

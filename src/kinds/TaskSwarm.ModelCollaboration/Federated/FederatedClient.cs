using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Learning.Aggregation;
using TaskSwarm.Learning.Models;

namespace TaskSwarm.ModelCollaboration.Federated;

/// <summary>
/// A federated client: trains the received model on local images, and sends the update when the simulated training time
/// has passed.
/// </summary>
/// <remarks>
/// The computation runs when the request arrives. Requests of a round arrive in the same window, so its members train
/// in parallel on all worker threads.
/// </remarks>
internal sealed class FederatedClient(FederatedPlan plan, int number) : Agent
{
    private readonly SecureClient? _secure =
        plan.Options.Secure is null ? null : new SecureClient(plan.Fixed, plan.Server, number);

    private readonly HeartbeatSender _heartbeats = new(plan.Options.Round.Heartbeat);
    private int _round;
    private AgentId _server = plan.ServerOf(number);

    // The trained model, or its difference to the received one with compression.
    private ImmutableArray<float> _trained = [];

    // Error feedback of sparsification: the accumulated remainder.
    private float[] _residual = [];

    private CompressionSection Compression => plan.Options.Compression.Value;

    public override void OnStart(AgentContext context) => _heartbeats.Begin(context);

    public override void OnRestart(AgentContext context, bool restored)
    {
        // A model in training is lost with its timer.
        _trained = [];
        _secure?.Leave();
        _heartbeats.ReportRestart(context, _server);
        OnStart(context);
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is ServerChanged)
        {
            _server = sender;
            _heartbeats.Send(context, sender);
        }
        else if (message is not TrainingRequest request)
        {
            _secure?.OnMessage(context, message);
        }
        else if (request.Round > _round || sender != _server)
        {
            // Each server has its own round numbers.
            _server = sender;
            _round = request.Round;
            _trained = [];
            _secure?.Leave();
            Train(context, request);
        }
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is TrainingTimer training && training.Round == _round && !_trained.IsEmpty)
        {
            HandIn(context, plan.Shards[number].Length);
            _trained = [];
        }

        _heartbeats.OnTimer(context, tag, _server);
    }

    private void Train(AgentContext context, TrainingRequest request)
    {
        (bool dropsOut, double slowness) = plan.Traits[number].DrawTroubles(context);
        if (dropsOut && _secure?.LeavesLater(context) != true)
        {
            context.Emit(new MemberDroppedOut(request.Round));
            return;
        }

        SgdSettings settings = plan.Options.Training with { Rate = request.Rate };
        _trained = plan.Train(
            context, request.Round, plan.Shards[number], settings, request.Parameters, isHandedIn: true);
        if (Compression.IsOfChanges)
        {
            _trained = ModelDelta.Between(request.Parameters.AsSpan(), _trained.AsSpan());
        }

        context.Schedule(
            plan.TimeOf(context, plan.OperationsOf(number, settings) * slowness), new TrainingTimer(request.Round));
    }

    private void HandIn(AgentContext context, int examples)
    {
        if (_secure is not null)
        {
            _secure.Join(context, _round, examples, _trained);
        }
        else
        {
            context.Send(_server, Compress(context, examples));
        }
    }

    private IModelUpdate Compress(AgentContext context, int examples)
    {
        if (!Compression.IsOfChanges || !Perceptron.AreFinite(_trained.AsSpan()))
        {
            // Non-finite numbers can be neither quantised nor accumulated; sent uncompressed, the server detects and
            // rejects them.
            return new DenseUpdate(_round, examples, _trained);
        }

        if (Compression.Bits > 0)
        {
            return new QuantisedUpdate(_round, examples, new Quantisation(Compression.Bits).Compress(
                _trained.AsSpan(), context.Stream(Streams.Compression)));
        }

        if (_residual.Length == 0)
        {
            _residual = new float[_trained.Length];
        }

        return new SparseUpdate(
            _round, examples, new TopSparsification(Compression.Top).Compress(_trained.AsSpan(), _residual));
    }
}

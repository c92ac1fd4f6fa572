using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Learning.Models;

namespace TaskSwarm.ModelCollaboration.Federated;

/// <summary>
/// An edge server (Liu et al. 2020, client-edge-cloud hierarchical federated learning): aggregates its members' models
/// for several rounds and sends the result to the cloud.
/// </summary>
internal sealed class EdgeServer : Agent
{
    private readonly FederatedPlan _plan;
    private readonly int _edge;
    private readonly ScatterGather _members;
    private readonly PlainAggregator _aggregator;
    private readonly HeartbeatSender _heartbeats;
    private int _order;
    private int _done;
    private double _rate;
    private long _examples;

    // True from a restart until the cloud's next request: meanwhile other edges may serve the members.
    private bool _isBack;

    // Failed edges as last reported by the cloud; null once the members have been reassigned.
    private List<int>? _lost;

    public EdgeServer(FederatedPlan plan, int edge)
    {
        _plan = plan;
        _edge = edge;
        _members = new ScatterGather(plan.MembersOf(edge, []), plan.Options.Round.Heartbeat, plan.TalkTime);
        _aggregator = new PlainAggregator(_members, plan.Options.Aggregation.Value);
        _heartbeats = new HeartbeatSender(plan.Options.Round.Heartbeat);
    }

    private int Rounds => _plan.Options.Edges!.Value.Value.Rounds;

    /// <summary>Members ignore a round whose number they know, so no number may be used twice.</summary>
    public override bool KeepsJournal => true;

    public override void OnStart(AgentContext context)
    {
        _members.Begin(context);
        _heartbeats.Begin(context);
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        // Timers and the request are lost; models still in training will arrive late.
        _heartbeats.ReportRestart(context, _plan.Server);
        OnStart(context);
        _isBack = true;
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        // Agents that are not its members belong to another server now.
        int member = _members.PlaceOf(sender);
        switch (message)
        {
            case EdgesLost lost:
                _lost = [.. lost.Edges];
                break;
            case TrainingRequest request:
                Accept(context, request);
                break;
            case Heartbeat or IModelUpdate when member >= 0:
                _members.Hear(context, member, message);
                _aggregator.OnMessage(context, member, message);
                break;
        }

        if (_members.TryEnd(context))
        {
            OnGathered(context);
        }
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (_isBack)
        {
            _members.ExcuseSilence(context.Now);
        }

        if (_members.OnTimer(context, tag))
        {
            OnGathered(context);
        }
        else if (tag is EvaluationTimer averaged && averaged.Round == _aggregator.Round)
        {
            Advance(context);
        }

        _heartbeats.OnTimer(context, tag, _plan.Server);
    }

    private void OnGathered(AgentContext context)
    {
        int updates = _aggregator.OnGathered(context)!.Value;
        _done++;
        _examples += _aggregator.Examples;
        context.Emit(new EdgeAveraged(_aggregator.Round, updates, ModelFingerprint.Of(_aggregator.Model.AsSpan())));
        ModelPlan.ScheduleEvaluation(
            context, _aggregator.Round, 2.0 * updates * _plan.Shape.ParameterCount, _plan.Options.ServerSpeed);
    }

    private void Accept(AgentContext context, TrainingRequest request)
    {
        _isBack = false;
        if (request.Round > _order)
        {
            _aggregator.Model = request.Parameters;
            _order = request.Round;
            _rate = request.Rate;
            _done = 0;
            _examples = 0;
            BeginRound(context);
        }
    }

    private void BeginRound(AgentContext context)
    {
        ReassignMembers(context);

        // Numbers increase over all rounds of the cloud, even after a crash of the edge.
        int number = ((_order - 1) * Rounds) + _done + 1;
        int[] drawn = _members.Sample(context.Stream(Streams.Sampling), _plan.Options.Share);
        _aggregator.Begin(context, number, drawn, _rate, _plan.Deadline, _plan.Options.Round.Deadline is null);
    }

    /// <summary>Takes over the members of failed edges, and returns those of recovered ones.</summary>
    private void ReassignMembers(AgentContext context)
    {
        if (_lost is null)
        {
            return;
        }

        IReadOnlyList<AgentId> members = _plan.MembersOf(_edge, _lost);
        if (!members.SequenceEqual(_members.Members))
        {
            _members.Change(context.Now, members);
            context.Emit(new MembersReassigned(members.Count));
        }

        // Repeated in every round of the cloud, since messages may be lost and members may restart.
        context.Broadcast(members, new ServerChanged());
        _lost = null;
    }

    private void Advance(AgentContext context)
    {
        if (_done < Rounds)
        {
            BeginRound(context);
            return;
        }

        // Without updates from members the weight is zero.
        int examples = (int)Math.Min(int.MaxValue, _examples);
        context.Send(_plan.Server, new DenseUpdate(_order, examples, _aggregator.Model));
    }
}

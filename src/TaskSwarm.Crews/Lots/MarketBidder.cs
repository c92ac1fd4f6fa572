using TaskSwarm.Crews.Agents;
using TaskSwarm.Crews.Passes;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Crews.Lots;

/// <summary>The first call of a session.</summary>
/// <param name="At">The step.</param>
/// <param name="Began">Tells sessions apart, also after the dispatcher has restarted.</param>
internal abstract record OpenMarket(RoundStep At, SimTime Began) : RoundCall(At);

/// <summary>Takes a worker through the sessions of a <see cref="CrewMarkets"/>. A repeat of the last call gets the same
/// answer again; older calls are ignored.</summary>
internal sealed class MarketBidder(WorkerAgent worker) : IStrategyPart
{
    private readonly QueueBidder _lots = new(worker);
    private readonly PassBidder _passes = new(worker);
    private SimTime _began = new(-1);
    private RoundStep _lastAt;
    private RoundReply? _lastAnswer;
    private bool _isInLots;

    /// <summary>Leaves the session, since the tasks of its drafts are lost.</summary>
    public void OnRestart()
    {
        _isInLots = false;
        _lastAnswer = null;
        _passes.Leave();
    }

    public void Answer(AgentContext context, AgentId dispatcher, RoundCall call)
    {
        if (call is OpenMarket open && (open.Began, open.At).CompareTo((_began, _lastAt)) > 0)
        {
            OnRestart();
            _began = open.Began;
            _lastAt = call.At;
            _lastAnswer = Open(context, open);
            _isInLots = _lastAnswer is QueuePriced;
        }
        else if (call is CallForPassBids bids && call.At.CompareTo(_lastAt) > 0 && !_isInLots)
        {
            _lastAt = call.At;
            _lastAnswer = _passes.Answer(bids);
        }
        else if (call is not OpenMarket && call.At.CompareTo(_lastAt) > 0 && _isInLots)
        {
            _lastAt = call.At;
            _lastAnswer = _lots.Answer(call, context.Stream(StreamPurposes.Market));
            _isInLots = call is not SettleRound;
        }

        if (call.At == _lastAt && _lastAnswer is { } answer)
        {
            context.Send(dispatcher, answer);
        }
    }

    public void OnTimer(IMessage tag)
    {
        if (tag is SessionOverTag over && (over.Began, over.Round) == (_began, _lastAt.Round))
        {
            _passes.Leave();
        }
    }

    private RoundReply Open(AgentContext context, OpenMarket call)
    {
        if (call is not OpenPasses passes)
        {
            return _lots.Open(context, (OpenQueue)call);
        }

        // No message ends a session of passes, and its drafts would stay in every snapshot.
        SimDuration left = SimTime.Max(passes.HandedOver, context.Now + new SimDuration(1)) - context.Now;
        context.Schedule(left, new SessionOverTag(call.Began, call.At.Round));
        return _passes.Open(context, passes);
    }

    private sealed record SessionOverTag(SimTime Began, int Round) : IUnrecordedMessage, IStrategyPart;
}

using TaskSwarm.Crews.Passes;
using TaskSwarm.Crews.Protocols;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Crews.Lots;

/// <summary>Holds each re-auction by bids in the market that suits the plan, which a fork may change.</summary>
internal sealed class CrewMarkets : ISessionAgenda
{
    private readonly CrewState _crew;
    private readonly PlanningWindow _window;
    private readonly QueueMarket _lots;
    private readonly PassMarket _passes;
    private bool _isOfLots;
    private SimTime _began;

    public CrewMarkets(CrewState crew, ReauctionInterval interval)
    {
        _crew = crew;
        _window = new PlanningWindow(crew);
        _lots = new QueueMarket(crew, _window);
        _passes = new PassMarket(crew, interval, _window);
    }

    public PlanNegotiation Negotiation => Present.Negotiation;

    /// <summary>Whether the last session had so little time that another may gain more.</summary>
    public bool IsUnfinished => _window.WasLimited || (_isOfLots && _lots.IsUnfinished);

    private ISessionAgenda Present => _isOfLots ? _lots : _passes;

    public bool TryOpen(AgentContext context, AllocationChange changes)
    {
        _isOfLots = _crew.Plan.TradesLots;
        _began = context.Now;
        return Present.TryOpen(context, changes);
    }

    public void Note(int agent, RoundReply reply) => Present.Note(agent, reply);

    public bool TryStep(AgentContext context, List<Decision> decisions) => Present.TryStep(context, decisions);

    public void Conclude(AgentContext context, SimTime began, Volume traffic, List<Decision> decisions)
    {
        _window.OnEnded();
        Present.Conclude(context, began, traffic, decisions);
    }

    /// <summary>Notes that the open session is dropped.</summary>
    public void OnAborted(SimTime now) => _window.OnAborted(now - _began);
}

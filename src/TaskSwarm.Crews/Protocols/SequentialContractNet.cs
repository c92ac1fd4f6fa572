using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Crews.Protocols;

/// <summary>
/// Sequential contract net: calls for proposals one task at a time (<see cref="CallOrder"/>), so that every bid
/// reflects the current queues. When no calls are left, held tasks are auctioned again (<see cref="Reauction"/>); new
/// calls take precedence.
/// </summary>
internal sealed class SequentialContractNet(CrewState crew, ContractNetInitiator contractNet)
    : AllocationInitiator(crew, contractNet)
{
    /// <summary>Changes that abort a re-auction and trigger new calls.</summary>
    private const AllocationChange Urgent =
        AllocationChange.NewTasks | AllocationChange.Lost | AllocationChange.Back | AllocationChange.Outdated;

    private readonly Reauction _reauction = new(crew);
    [Transient]
    private CallOrder? _order;
    private bool _mayGain;

    public override IReadOnlyList<Decision> OnChange(AgentContext context, AllocationChange changes)
    {
        bool isUrgent = (changes & Urgent) != 0;
        _mayGain |= isUrgent || (changes & AllocationChange.Awarded) != 0;
        _reauction.Note(changes);
        if (!isUrgent && _reauction.IsOpen)
        {
            return [];
        }

        _reauction.Reset();
        return GoOn(context);
    }

    public override IReadOnlyList<Decision> OnMessage(AgentContext context, AgentId sender, IMessage message) =>
        _reauction.OnMessage(context, sender, message) is { } moves ? Apply(context, moves) : [];

    public override IReadOnlyList<Decision> OnTimer(AgentContext context, IMessage tag) =>
        _reauction.OnTimer(context, tag) is { } moves ? Apply(context, moves) : [];

    /// <summary>Carries out the result of a re-auction; then the calls go on.</summary>
    private IReadOnlyList<Decision> Apply(AgentContext context, IReadOnlyList<PlannedAward> moves) =>
        moves.Count > 0 ? moves : GoOn(context);

    private Decision[] GoOn(AgentContext context)
    {
        if (ContractNet.IsCalling)
        {
            return [];
        }

        if ((_order ??= new CallOrder(Crew)).First(IsPutOff) is int next)
        {
            return [new Decision.Call(new TaskId(next))];
        }

        if (_mayGain)
        {
            _mayGain = false;
            _reauction.Open(context);
        }

        return [];
    }
}

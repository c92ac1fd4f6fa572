using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Kernel.Peers;

/// <summary>The strategies that peers can follow.</summary>
internal static class PeerStrategies
{
    /// <summary>Leaves the protocol to the program that has started the run. No catalogue lists it, since it cannot run
    /// by itself.</summary>
    public static Strategy Outside { get; } = Of<OutsideProtocol>("outside", "a protocol of another program");

    public static Strategy Of<TProtocol>(string name, string description)
        where TProtocol : PeerProtocol, new() => new(name, StrategyFamily.Peers, description)
        {
            Fields = [],
            Protocol = static () => new TProtocol(),
            Allocator = _ => new WithoutCentralForm(name),
        };

    public static bool IsForPeers(Strategy strategy) =>
        strategy is { Protocol: not null } or { Family: StrategyFamily.Consensus } or { Name: "contract-net" };

    /// <inheritdoc cref="PeerSettings.Protocol"/>
    public static Func<PeerProtocol>? ProtocolOf(Strategy strategy) =>
        strategy.Protocol is { } create ? () => (PeerProtocol)create() : null;

    /// <summary>Why runs could not be stored with a strategy's protocol; null if they can.</summary>
    public static string? FlawOf(Strategy strategy)
    {
        if (strategy.Protocol?.Invoke() is not { } protocol)
        {
            return null;
        }

        if (FieldTypes.FieldsOf(protocol.GetType()).FirstOrDefault(f => f.FieldType == typeof(Peer)) is { } kept)
        {
            return $"{protocol.GetType().Name}.{ObjectLayout.NameOf(kept)} keeps a Peer, which is valid for one call";
        }

        try
        {
            AgentState.RequireKept(protocol);
            return null;
        }
        catch (NotSupportedException e)
        {
            return $"{e.Message.Split(": ")[0]}; keep numbers, texts, records and collections, a matrix as an array "
                + "of arrays, and for chance use peer.Random";
        }
    }

    private sealed class WithoutCentralForm(string name) : IAllocator
    {
        public string Name => name;

        public string? Objection(AllocationProblem problem) => $"{name} is a protocol of peers, without a centre";

        public Assignment Allocate(AllocationProblem problem, RandomStream random) =>
            throw new InvalidOperationException(Objection(problem));
    }
}

using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Kernel.Peers;

/// <summary>The strategies that peers can follow.</summary>
internal static class PeerStrategies
{
    private const string OutsideName = "outside";
    private const string NamedOutside = OutsideName + ":";

    /// <summary>
    /// The strategy whose protocol is supplied by the program that started the run. No catalogue lists it, since it
    /// cannot run by itself.
    /// </summary>
    public static Strategy Outside { get; } =
        Of(OutsideName, "a protocol of another program", static () => new OutsideProtocol(OutsideName));

    /// <summary>
    /// Whether a name is <c>outside</c>, alone or followed by the name of one of the program's protocols, as in
    /// <c>outside:Nearest</c>.
    /// </summary>
    public static bool IsOutside(string name) =>
        name == OutsideName || (name.StartsWith(NamedOutside, StringComparison.Ordinal) && name != NamedOutside);

    /// <summary>Null unless the name <see cref="IsOutside"/>.</summary>
    public static Strategy? FindOutside(string name) => IsOutside(name)
        ? Of(name, Outside.Description, () => new OutsideProtocol(name))
        : null;

    public static Strategy Of<TProtocol>(string name, string description)
        where TProtocol : PeerProtocol, new() => Of(name, description, static () => new TProtocol());

    private static Strategy Of(string name, string description, Func<PeerProtocol> create) =>
        new(name, StrategyFamily.Peers, description)
        {
            Fields = [],
            Protocol = create,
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

        if (FieldTypeClassifier.FieldsOf(protocol.GetType()).FirstOrDefault(f => f.FieldType == typeof(Peer))
            is { } kept)
        {
            return $"{protocol.GetType().Name}.{StateFieldSelector.NameOf(kept)} keeps a Peer, "
                + "which is valid for one call";
        }

        try
        {
            AgentState.RequireKept(protocol);
            return null;
        }
        catch (NotSupportedException e)
        {
            return $"{StateFieldSelector.FindingOf(e)}; keep numbers, texts, records and collections, a matrix as an "
                + "array of arrays, and use peer.Random for random numbers";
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

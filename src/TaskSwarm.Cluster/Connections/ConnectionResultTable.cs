using System.Collections.Concurrent;
using Akka.Actor;

namespace TaskSwarm.Cluster.Connections;

/// <summary>The result of the last connection attempt to each address: the member's own name, or the error. The name is
/// needed because Akka delivers only messages that spell an address exactly as the member does. Thread-safe.</summary>
internal sealed class ConnectionResultTable
{
    private readonly ConcurrentDictionary<MemberAddress, MemberAddress> _names = new();
    private readonly ConcurrentDictionary<MemberAddress, ConnectFault?> _faults = new();

    public static ConnectionResultTable Of(ActorSystem system) =>
        system.Settings.Setup.Get<TransportSetup>().Value.Connector.Peers;

    public void NoteName(MemberAddress address, MemberAddress name)
    {
        _names[address] = name;
        _faults[address] = null;
    }

    public void NoteFault(MemberAddress address, ConnectFault fault) => _faults[address] = fault;

    /// <summary>What the member at an address calls itself; the address, until the member has answered.</summary>
    public Address NameOf(Address address) => _names.TryGetValue(MemberAddress.Of(address), out MemberAddress name)
        ? address.WithHost(name.Host).WithPort(name.Port)
        : address;

    /// <summary>Whether the machine has last answered that nothing listens at an address.</summary>
    public bool IsClosed(MemberAddress address) => _faults.GetValueOrDefault(address) == ConnectFault.Refused;

    /// <summary>The other addresses at which a member has answered. Its own name may not resolve here.</summary>
    public IEnumerable<MemberAddress> AliasesOf(MemberAddress name) =>
        _names.Where(entry => entry.Value == name && entry.Key != name).Select(static entry => entry.Key);

    /// <summary>Explains to the user why each seed node (<c>HOST:PORT</c>) cannot be joined.</summary>
    /// <param name="seeds">The seed nodes as the user gave them.</param>
    /// <param name="own">This node, which is left out; null for a command.</param>
    public string Explain(IEnumerable<string> seeds, string? own = null) => string.Join(
        ' ',
        seeds.Select(MemberAddress.Parse).Distinct()
            .Where(seed => _names.GetValueOrDefault(seed, seed).ToString() != own)
            .GroupBy(seed => _faults.GetValueOrDefault(seed, ConnectFault.NoReply))
            .Select(static alike => $"{string.Join(", ", alike)}: "
                + $"{alike.Key?.Text ?? "a node runs there, but its cluster has not formed or has lost nodes"}."));
}

using System.Collections.Concurrent;
using TaskSwarm.Chaos.Networks;

namespace TaskSwarm.Chaos.Hosts;

/// <summary>A sort of silent packet loss between hosts.</summary>
/// <param name="Name">Its name for <c>--fault</c>.</param>
/// <param name="Victim">Whom it strikes.</param>
/// <param name="Drops">Given the number of the victim's host, chooses the packets to drop.</param>
internal sealed record HostFault(string Name, FaultVictim Victim, Func<int, Predicate<PacketHeader>> Drops)
{
    public static readonly HostFault Coordinator = new("coordinator", FaultVictim.Coordinator, WholeHost);

    private static readonly HostFault StoreOfCoordinator = new("store-coordinator", FaultVictim.Coordinator, StoreLink);

    private static readonly HostFault StoreOfAll =
        new("store-all", FaultVictim.All, static _ => WholeHost(IsolatedHosts.DatabaseNumber)) { IsOutage = true };

    public static readonly HostFault[] All =
    [
        Coordinator,
        Coordinator.InWrite(),
        new("node", FaultVictim.OtherNode, WholeHost),
        new("outbound", FaultVictim.AnyNode, static host => packet => packet.From == host),
        new("inbound", FaultVictim.AnyNode, static host => packet => packet.To == host),
        new("exchange-port", FaultVictim.All, static _ => IsExchange) { Works = [HostWork.Divided] },
        new("exchange-connections", FaultVictim.AnyNode, OpenExchangeConnections) { Works = [HostWork.Divided] },
        StoreOfCoordinator,
        StoreOfCoordinator.InWrite(),
        new("store-node", FaultVictim.OtherNode, StoreLink) { Works = [HostWork.Large] },
        StoreOfAll,
        StoreOfAll.InWrite(),
    ];

    /// <summary>The work that sends such packets. A trial draws one entry.</summary>
    public HostWork[] Works { get; private init; } =
        [HostWork.Divided, HostWork.Divided, HostWork.Divided, HostWork.Run, HostWork.Sweep, HostWork.Sweep];

    /// <summary>Whether it begins while the database executes a write of the coordinator.</summary>
    public bool IsInWrite { get; private init; }

    /// <summary>Whether no majority has the store, so that the fault must end before the work can.</summary>
    public bool IsOutage { get; private init; }

    /// <summary>The faults with these names, or else all, limited to one work unless its name is "".</summary>
    /// <returns>Null if a name is unknown, or a named fault does not go with the work.</returns>
    public static HostFault[]? Choose(string[] names, string work)
    {
        HostFault[] chosen =
        [
            .. All.Where(fault => names.Length == 0 || names.Contains(fault.Name))
                .Select(fault => fault with { Works = [.. fault.Works.Where(w => work.Length == 0 || w.Name == work)] })
                .Where(static fault => fault.Works.Length > 0),
        ];
        return chosen.Length >= Math.Max(1, names.Distinct().Count()) ? chosen : null;
    }

    public HostFault InWrite() => this with { Name = $"{Name}-in-write", IsInWrite = true };

    private static Predicate<PacketHeader> WholeHost(int host) => packet => packet.HasPlace(host);

    private static Predicate<PacketHeader> StoreLink(int host) =>
        packet => packet.HasPlace(host) && packet.HasPlace(IsolatedHosts.DatabaseNumber);

    private static bool IsExchange(PacketHeader packet) => packet.HasPort(HostCluster.ExchangePort);

    /// <summary>Acts as a firewall that has lost its table: only connections that it has seen open get through.
    /// </summary>
    private static Predicate<PacketHeader> OpenExchangeConnections(int host)
    {
        var opened = new ConcurrentDictionary<PacketHeader, bool>();
        return packet =>
        {
            if (packet.IsSyn)
            {
                opened[packet with { IsSyn = false }] = true;
                return false;
            }

            return packet.HasPlace(host) && IsExchange(packet) && !opened.ContainsKey(packet);
        };
    }
}

/// <summary>The nodes that a fault strikes.</summary>
internal enum FaultVictim
{
    Coordinator,
    OtherNode,
    AnyNode,
    All,
}

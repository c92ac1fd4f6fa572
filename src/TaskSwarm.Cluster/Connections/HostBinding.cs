using System.Net;
using System.Net.Sockets;

namespace TaskSwarm.Cluster.Connections;

/// <summary>Where a process listens, and what it calls itself.</summary>
/// <param name="Address">The address to listen on; a name only if that does not resolve.</param>
/// <param name="Name">The name or address by which other members reach the process.</param>
internal sealed record HostBinding(string Address, string Name)
{
    /// <summary>A second address to listen on, at which processes of this machine look for the name.</summary>
    public IPAddress? Loopback { get; init; }

    /// <summary>What the user may not expect; null for nothing.</summary>
    public string? Warning { get; init; }
}

/// <summary>Chooses a <see cref="HostBinding"/>. An address is listened on as it is given, and a name on at most one
/// network address.</summary>
/// <param name="network">This machine's view.</param>
/// <param name="seeds">The hosts of the seed nodes that have to reach this process.</param>
/// <param name="family">The preferred kind of address.</param>
internal sealed class HostBinder(LocalNetwork network, IReadOnlyList<string> seeds, AddressFamily family)
{
    public HostBinding Choose(string host, string name)
    {
        if (MemberAddress.IsAny(name))
        {
            return new(host, Routes().FirstOrDefault()?.Source.ToString() ?? name);
        }

        if (IPAddress.TryParse(host, out _))
        {
            return new(host, name) { Warning = ForgottenHost(name) };
        }

        IPAddress[] addresses = AddressesOf(host);
        if (addresses.Length == 0)
        {
            return new(host, name);
        }

        if (IPAddress.IsLoopback(addresses[0]))
        {
            return OfLoopbackName(host, name, addresses[0]);
        }

        IPAddress own = Array.Find(addresses, address => address.Equals(network.SourceFor(address))) ?? addresses[0];
        return new(own.ToString(), name);
    }

    /// <summary>Debian and Ubuntu give a machine's own name the address 127.0.1.1, whereas other machines resolve it to
    /// a network address. Only a seed node on the network shows that the user means that address.</summary>
    private HostBinding OfLoopbackName(string host, string name, IPAddress loopback)
    {
        string found = $"The name {host} resolves to the loopback address {loopback} here";
        if (network.IsOwnName(host) && Routes().FirstOrDefault()?.Source is IPAddress address)
        {
            return new(address.ToString(), name)
            {
                Loopback = loopback,
                Warning = $"{found}; listening on {address} too, for other machines.",
            };
        }

        return new(loopback.ToString(), name)
        {
            Warning = $"{found}, so other machines cannot reach this node. If they should, give --host this machine's "
                + "network address, or correct /etc/hosts.",
        };
    }

    private string? ForgottenHost(string name) =>
        IPAddress.TryParse(name, out IPAddress? address) && IPAddress.IsLoopback(address)
        && Routes().FirstOrDefault(static route => route.IsRemote) is SeedRoute far
            ? $"Seed node {far.Seed} is on another machine, and cannot connect to this node at the loopback address "
                + $"{name}. Start this node with --host {far.Source}."
            : null;

    private IEnumerable<SeedRoute> Routes()
    {
        foreach (string seed in seeds)
        {
            if (AddressesOf(seed) is [IPAddress target, ..] && !IPAddress.IsLoopback(target)
                && network.SourceFor(target) is IPAddress source)
            {
                yield return new SeedRoute(seed, source, IsRemote: !source.Equals(target));
            }
        }
    }

    private IPAddress[] AddressesOf(string host) =>
        [.. network.Resolve(host).OrderBy(address => address.AddressFamily != family)];

    /// <summary>A seed node with a network address, and this machine's address from which it is reached.</summary>
    private sealed record SeedRoute(string Seed, IPAddress Source, bool IsRemote);
}

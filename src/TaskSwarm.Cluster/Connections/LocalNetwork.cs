using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace TaskSwarm.Cluster.Connections;

/// <summary>A machine's host name, name resolution and routes.</summary>
/// <param name="HostName">The machine's own name.</param>
/// <param name="Resolve">The addresses of a name or address; empty if it has none.</param>
/// <param name="SourceFor">The local address from which the machine reaches a target address; null without a route.
/// </param>
internal sealed record LocalNetwork(
    string HostName, Func<string, IPAddress[]> Resolve, Func<IPAddress, IPAddress?> SourceFor)
{
    private const int DiscardPort = 9;

    public static LocalNetwork OfThisMachine() => new(Dns.GetHostName(), AddressesOf, RouteTo);

    /// <summary>Whether a host is known to be another machine; false for a name that does not resolve.</summary>
    public static bool IsElsewhere(string host)
    {
        try
        {
            IPAddress[] addresses = AddressesOf(host.Trim('[', ']'));
            return addresses.Length > 0
                && !addresses.Any(address => IPAddress.IsLoopback(address) || OwnAddresses().Contains(address));
        }
        catch (NetworkInformationException)
        {
            return false;
        }
    }

    /// <summary>Whether a name is the machine's, in its short or full form.</summary>
    public bool IsOwnName(string name) =>
        string.Equals(name.Split('.')[0], HostName.Split('.')[0], StringComparison.OrdinalIgnoreCase);

    private static IEnumerable<IPAddress> OwnAddresses() => NetworkInterface.GetAllNetworkInterfaces()
        .SelectMany(static device => device.GetIPProperties().UnicastAddresses, static (_, own) => own.Address);

    private static IPAddress[] AddressesOf(string host)
    {
        try
        {
            return IPAddress.TryParse(host, out IPAddress? address) ? [address] : Dns.GetHostAddresses(host);
        }
        catch (SocketException)
        {
            return [];
        }
    }

    /// <summary>The local address of the route to a target. Connecting a UDP socket looks that up, and sends nothing.
    /// </summary>
    private static IPAddress? RouteTo(IPAddress target)
    {
        try
        {
            using var socket = new Socket(target.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
            socket.Connect(target, DiscardPort);
            return ((IPEndPoint)socket.LocalEndPoint!).Address;
        }
        catch (SocketException)
        {
            return null;
        }
    }
}

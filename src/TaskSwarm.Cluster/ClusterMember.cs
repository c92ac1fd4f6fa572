using System.Net;
using System.Net.Sockets;

namespace TaskSwarm.Cluster;

/// <summary>A member of a cluster.</summary>
/// <param name="Address">Its address.</param>
/// <param name="Roles">Its roles, separated by commas.</param>
/// <param name="State">Its state: joining, up, leaving, ..., or unreachable.</param>
public sealed record ClusterMember(string Address, string Roles, string State)
{
    /// <summary>A member's address as <c>HOST:PORT</c>.</summary>
    internal static string At(Akka.Actor.Address address) => $"{address.Host}:{address.Port}";
}

/// <summary>A member's host and port. An IPv6 address is written in brackets.</summary>
internal readonly record struct MemberAddress(string Host, int Port)
{
    /// <summary>Reads <c>HOST:PORT</c>.</summary>
    /// <exception cref="ClusterSetupException">The text has another format.</exception>
    public static MemberAddress Parse(string text)
    {
        int colon = text.LastIndexOf(':');
        string host = text[..Math.Max(colon, 0)];
        return ushort.TryParse(text.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out ushort port)
            && port > 0 && IsHost(host) && (host[0] == '[' || !host.Contains(':', StringComparison.Ordinal))
                ? new MemberAddress(Normal(host), port)
                : throw new ClusterSetupException(
                    $"member \"{text}\": expected HOST:PORT, such as 10.0.0.1:4053 or [::1]:4053");
    }

    /// <summary>Whether a text is the name or address of a single machine.</summary>
    public static bool IsHost(string text) => Uri.CheckHostName(text) != UriHostNameType.Unknown && !IsAny(text);

    /// <summary>Whether a text is a wildcard address (all interfaces).</summary>
    public static bool IsAny(string text) =>
        IPAddress.TryParse(text, out IPAddress? ip) && (ip.Equals(IPAddress.Any) || ip.Equals(IPAddress.IPv6Any));

    /// <summary>The local address to listen on for a host name.</summary>
    /// <exception cref="SocketException">The name does not resolve.</exception>
    public static IPAddress Resolve(string host) =>
        IPAddress.TryParse(host, out IPAddress? ip) ? ip : Dns.GetHostAddresses(host)[0];

    public async Task<NetworkStream> ConnectAsync(CancellationToken stop)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(Host.Trim('[', ']'), Port, stop);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    public override string ToString() => $"{Host}:{Port}";

    /// <summary>Normalises an address: Akka compares them as text and drops messages for other spellings.</summary>
    public static string Normal(string host) => host == "localhost" ? "127.0.0.1"
        : IPAddress.TryParse(host, out IPAddress? ip) && ip.AddressFamily == AddressFamily.InterNetworkV6 ? $"[{ip}]"
        : host;
}

using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace TaskSwarm.Cluster;

/// <summary>A member of a cluster.</summary>
/// <param name="Address">Its address.</param>
/// <param name="Roles">Its roles, separated by commas.</param>
/// <param name="State">Its state: joining, up, leaving, ..., or unreachable.</param>
internal sealed record ClusterMember(string Address, string Roles, string State)
{
    /// <summary>A member's address as <c>HOST:PORT</c>.</summary>
    internal static string At(Akka.Actor.Address address) => $"{address.Host}:{address.Port}";
}

/// <summary>A member's host and port. An IPv6 address is written in brackets.</summary>
internal readonly record struct MemberAddress(string Host, int Port)
{
    /// <summary>Time allowed for each address of a host. TCP itself would retry at ever longer intervals.</summary>
    private static readonly TimeSpan ConnectTime = TimeSpan.FromSeconds(3);

    public static MemberAddress Of(Akka.Actor.Address address) => new(Normal(address.Host ?? ""), address.Port ?? 0);

    /// <summary>Reads <c>HOST:PORT</c>.</summary>
    /// <exception cref="ClusterSetupException">The text has another format.</exception>
    public static MemberAddress Parse(string text) => ParseOrNull(text) ?? throw new ClusterSetupException(
        $"member \"{text}\": expected HOST:PORT, such as 10.0.0.1:4053 or [::1]:4053");

    public static MemberAddress? ParseOrNull(string text)
    {
        int colon = text.LastIndexOf(':');
        string host = text[..Math.Max(colon, 0)];
        return ushort.TryParse(text.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out ushort port)
            && port > 0 && IsHost(host) && (host[0] == '[' || !host.Contains(':', StringComparison.Ordinal))
                ? new MemberAddress(Normal(host), port)
                : null;
    }

    /// <summary>Whether a text is the name or address of a single machine.</summary>
    public static bool IsHost(string text) => Uri.CheckHostName(text) != UriHostNameType.Unknown && !IsAny(text);

    /// <summary>Whether a text is a wildcard address (all interfaces).</summary>
    public static bool IsAny(string text) =>
        IPAddress.TryParse(text, out IPAddress? ip) && (ip.Equals(IPAddress.Any) || ip.Equals(IPAddress.IPv6Any));

    /// <summary>Listens at the host's first address.</summary>
    /// <exception cref="SocketException">The name does not resolve, or the address cannot be bound.</exception>
    public Socket Listen()
    {
        IPAddress address = IPAddress.TryParse(Host, out IPAddress? ip) ? ip : Dns.GetHostAddresses(Host)[0];
        var listener = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        if (address.Equals(IPAddress.IPv6Any))
        {
            listener.DualMode = true;
        }

        listener.Bind(new IPEndPoint(address, Port));
        listener.Listen();
        return listener;
    }

    /// <summary>Tries the host's addresses in turn, IPv4 first, and throws the first failure if none works.</summary>
    public async Task<NetworkStream> ConnectAsync(CancellationToken stop)
    {
        Exception? first = null;
        IPAddress[] addresses = await Dns.GetHostAddressesAsync(Host.Trim('[', ']'), stop);
        foreach (IPAddress address in addresses.OrderBy(static a => a.AddressFamily != AddressFamily.InterNetwork))
        {
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
            limit.CancelAfter(ConnectTime);
            try
            {
                return await OpenAsync((socket, _, port) => socket.ConnectAsync(address, port, limit.Token));
            }
            catch (Exception e) when (e is SocketException or OperationCanceledException)
            {
                first ??= e;
            }
        }

        throw first ?? new SocketException((int)SocketError.NoData);
    }

    /// <summary>Connects synchronously, for blocking reads. After one asynchronous call on a socket, .NET would pass
    /// every read through another thread.</summary>
    public NetworkStream Connect(CancellationToken stop) => OpenAsync((socket, host, port) =>
    {
        using CancellationTokenRegistration limit = stop.Register(socket.Dispose);
        socket.Connect(host, port);
        return ValueTask.CompletedTask;
    }).GetAwaiter().GetResult();

    private async Task<NetworkStream> OpenAsync(Func<Socket, string, int, ValueTask> connect)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await connect(socket, Host.Trim('[', ']'), Port);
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
    public static string Normal(string host)
    {
        if (host.Equals("localhost", StringComparison.OrdinalIgnoreCase))
        {
            return "127.0.0.1";
        }

        if (IPAddress.TryParse(host, out IPAddress? ip) && ip.AddressFamily == AddressFamily.InterNetworkV6)
        {
            return $"[{ip}]";
        }

        return host.ToLowerInvariant();
    }
}

using System.Net.Sockets;
using System.Security.Authentication;

namespace TaskSwarm.Cluster.Connections;

/// <summary>Why a member cannot be reached.</summary>
/// <param name="Text">A clause for users, which follows the member's address.</param>
/// <param name="IsMisconfiguration">Whether a setting must change, so that waiting does not help.</param>
internal sealed record ConnectFault(string Text, bool IsMisconfiguration = false)
{
    public static ConnectFault Refused { get; } =
        new("connection refused; no node runs there, or it has another --host or --port");

    public static ConnectFault NoReply { get; } = new("no reply; the machine is down, or a firewall drops the packets");

    public static ConnectFault NoHandshake { get; } =
        new("the port is open, but no node answers; it may be frozen, another program's, or an --exchange-port");

    public static ConnectFault NeedsTls { get; } =
        new("it uses TLS, and this process does not; give both the ssl settings in --config", true);

    public static ConnectFault LacksTls { get; } =
        new("it does not use TLS, and this process does; give both the ssl settings in --config", true);

    public static ConnectFault LacksSecret { get; } =
        new("it proves no cluster secret, so it has an older version or another transport; give both the same", true);

    /// <summary>The fault for a failure to open a TCP connection.</summary>
    public static ConnectFault OfConnecting(Exception e) => (e as SocketException)?.SocketErrorCode switch
    {
        null or SocketError.TimedOut => NoReply,
        SocketError.ConnectionRefused => Refused,
        SocketError.HostNotFound or SocketError.TryAgain or SocketError.NoData or SocketError.NoRecovery =>
            new($"the name does not resolve ({e.Message})", true),
        _ => new($"the machine cannot be reached ({e.Message})"),
    };

    /// <summary>The fault for a failure on a connection that has just been opened.</summary>
    public static ConnectFault OfHandshake(Exception e) =>
        e is AuthenticationException ? new(e.Message, true) : NoHandshake;
}

/// <summary>A member cannot be reached.</summary>
internal sealed class ConnectException(ConnectFault fault) : IOException(fault.Text)
{
    public ConnectFault Fault => fault;
}

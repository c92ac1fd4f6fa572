using Akka.Actor;

namespace TaskSwarm.Cluster.Connections;

/// <summary>An association that this process has opened. It replaces a connection that falls silent or is reset, as
/// happens when a NAT or a firewall forgets it.</summary>
internal sealed class OutgoingAssociation(Guid id, Address local, Address remote, TransportSetup setup)
    : Association(local, remote)
{
    /// <summary>Short enough to reconnect before the failure detector finds the peer unreachable, after 5 s.</summary>
    private static readonly TimeSpan SilenceLimit = TimeSpan.FromSeconds(2);

    protected override async Task<FrameConnection?> ReplacementAsync(
        FrameConnection current, Task<Exception> closed, CancellationToken stop)
    {
        bool IsBroken() => closed.IsCompleted || current.Silence > SilenceLimit;
        while (true)
        {
            await Task.WhenAny(closed, Task.Delay(HeartbeatInterval, stop));
            bool isClosed = closed.IsCompleted;
            if (stop.IsCancellationRequested || (isClosed && await closed is EndOfStreamException or not IOException))
            {
                return null;
            }

            try
            {
                if (IsBroken() && await ResumeAsync(IsBroken, stop) is FrameConnection next)
                {
                    string fault = isClosed ? "was reset" : "fell silent";
                    setup.Warn($"The connection to {ClusterMember.At(RemoteAddress)} {fault}; reconnected.");
                    return next;
                }
            }
            catch (ConnectException e) when (!isClosed && e.Fault != ConnectFault.Refused)
            {
                // The network may recover. Akka decides when to give the peer up.
            }
            catch (Exception e) when (FrameConnection.IsClosed(e))
            {
                return null;
            }
        }
    }

    /// <summary>A new connection on which the peer continues; null if the old one works again.</summary>
    /// <exception cref="IOException">The peer cannot be reached, or no longer has this association.</exception>
    private async Task<FrameConnection?> ResumeAsync(Func<bool> isBroken, CancellationToken stop)
    {
        FrameConnection connection = await setup.Connector.ConnectAsync(MemberAddress.Of(RemoteAddress), stop);
        try
        {
            // If either process had only paused, as for a garbage collection, the heartbeats arrive now.
            await Task.Delay(HeartbeatInterval, stop);
            if (!isBroken())
            {
                connection.Dispose();
                return null;
            }

            await connection.SendAsync(Handshake.Request(id, resumes: true), stop);
            await connection.ReadAsync(stop).AsTask().WaitAsync(SilenceLimit, stop);
            return connection;
        }
        catch (TimeoutException)
        {
            connection.Dispose();
            throw new ConnectException(ConnectFault.NoReply);
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }
}

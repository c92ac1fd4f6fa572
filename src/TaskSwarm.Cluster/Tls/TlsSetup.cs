using Akka.Actor.Setup;

namespace TaskSwarm.Cluster.Tls;

/// <summary>Passes the credentials to a node, for its exchange connections.</summary>
internal sealed class TlsSetup(TlsCredentials credentials) : Setup
{
    public TlsCredentials Credentials => credentials;
}

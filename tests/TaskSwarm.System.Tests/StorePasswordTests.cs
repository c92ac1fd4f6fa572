using System.Net;
using System.Net.Sockets;
using System.Text;
using Shouldly;
using TaskSwarm.Store.Tests;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>Nodes without TLS, and a store that needs a password.</summary>
public sealed class StorePasswordTests : JobCluster
{
    private const string Password = "made-up-4711";

    [SkippableFact]
    public void A_node_is_sent_no_password_and_says_that_it_has_none()
    {
        using PostgresServer server = Server("scram-sha-256", out string store);
        TaskSwarmProcess node = Start(_ports[0]);
        UntilUp(1);
        using var relay = new Relay(_ports[0]);

        TaskSwarmProcess.Ended run = InProcess.Run("run", Chain, "--seed-nodes", relay.Address, "--store", store);

        run.Code.ShouldBe(2, run.Error);
        run.Error.ShouldContain($"Node {Seeds} has no password");
        node.UntilSaid("has no password");
        relay.Seen.ShouldContain("postgresql://guarded@");
        relay.Seen.ShouldNotContain(Password);
    }

    [SkippableFact]
    public void A_node_uses_its_own_password_and_passes_it_to_no_other_node()
    {
        using PostgresServer server = Server("scram-sha-256", out string store);
        Start(_ports[0], "--store", store);
        UntilUp(1);
        TaskSwarmProcess second = Start(Ports.Free());
        UntilUp(2);

        TaskSwarmProcess.Ended job = OnCluster("jobs", "attach", Submit("run", Chain, "--nodes", "2"));
        TaskSwarmProcess.Ended run = OnCluster("run", Chain, "--store", store);

        (job.Code, run.Code).ShouldBe((0, 0), job.Error + run.Error);
        second.UntilSaid("has no password");
    }

    [SkippableFact]
    public void Local_nodes_need_no_set_up()
    {
        using PostgresServer server = Server("scram-sha-256", out string store);

        TaskSwarmProcess.Ended run = TaskSwarmProcess.Run("run", Chain, "--nodes", "2", "--store", store);

        run.Code.ShouldBe(0, run.Error);
        run.Error.ShouldNotContain("password");
    }

    [SkippableFact]
    public void A_server_that_asks_for_the_password_in_clear_gets_it_only_if_the_address_says_so()
    {
        using PostgresServer server = Server("password", out string store);

        TaskSwarmProcess.Ended refused = InProcess.Run("run", Chain, "--store", store);
        TaskSwarmProcess.Ended wanted = InProcess.Run("run", Chain, "--store", store + "?require_auth=password");

        refused.Error.ShouldContain("asks for the password in clear; add sslmode=require");
        wanted.Code.ShouldBe(0, wanted.Error);
    }

    private static PostgresServer Server(string method, out string store)
    {
        var server = PostgresServer.TryStart(out string missing);
        Skip.If(server is null, missing);
        server.AddUser("guarded", Password, method);
        store = FormattableString.Invariant($"postgresql://guarded:{Password}@127.0.0.1:{server.Port}/postgres");
        return server;
    }

    /// <summary>Forwards a port to a node, and keeps what passes.</summary>
    private sealed class Relay : IDisposable
    {
        private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
        private readonly StringBuilder _seen = new();

        public Relay(int port)
        {
            _listener.Start();
            _ = AcceptAsync(port);
        }

        public string Address => $"{_listener.LocalEndpoint}";

        public string Seen
        {
            get
            {
                lock (_seen)
                {
                    return _seen.ToString();
                }
            }
        }

        public void Dispose() => _listener.Dispose();

        private async Task AcceptAsync(int port)
        {
            while (true)
            {
                _ = ForwardAsync(await _listener.AcceptTcpClientAsync(), port);
            }
        }

        private async Task ForwardAsync(TcpClient accepted, int port)
        {
            using TcpClient command = accepted;
            using var node = new TcpClient();
            await node.ConnectAsync(IPAddress.Loopback, port);
            await Task.WhenAny(
                CopyAsync(command.GetStream(), node.GetStream()), CopyAsync(node.GetStream(), command.GetStream()));
        }

        private async Task CopyAsync(NetworkStream from, NetworkStream to)
        {
            byte[] buffer = new byte[1 << 16];
            while (await from.ReadAsync(buffer) is > 0 and int count)
            {
                lock (_seen)
                {
                    _seen.Append(Encoding.Latin1.GetString(buffer, 0, count));
                }

                await to.WriteAsync(buffer.AsMemory(0, count));
            }
        }
    }
}

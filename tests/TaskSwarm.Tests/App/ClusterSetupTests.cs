using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.App.Output;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>Commands that cannot join a cluster exit at once and report the cause.</summary>
public sealed class ClusterSetupTests : IDisposable
{
    private readonly StringWriter _error = new(CultureInfo.InvariantCulture);

    public void Dispose() => _error.Dispose();

    [Theory]
    [InlineData("member \"::1\": expected HOST:PORT", "cluster", "status", "--seed-nodes", "::1")]
    [InlineData("--seed-nodes: found \",\"; expected HOST:PORT", "node", "status", "--seed-nodes", ",")]
    [InlineData("host \"0.0.0.0\": expected the one name", "node", "--host", "0.0.0.0")]
    [InlineData("role \"a b\": expected a word", "node", "--roles", "gpu,a b")]
    [InlineData("--config nope.conf: cannot be read", "run", "FILE", "--nodes", "2", "--config", "nope.conf")]
    [InlineData("FILE: not HOCON (line 6: ", "run", "FILE", "--nodes", "2", "--store", "none", "--config", "FILE")]
    public void Wrong_settings_end_with_2(string message, params string[] args)
    {
        string file = WorkingCopy.PathOf("scenarios", "workflow", "three-tasks.yaml");

        Run([.. args.Select(a => a.Replace("FILE", file, StringComparison.Ordinal))]).ShouldBe(2);

        _error.ToString().ShouldStartWith(message.Replace("FILE", file, StringComparison.Ordinal));
    }

    [Fact]
    public void A_port_that_is_taken_ends_with_2()
    {
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        string port = ((IPEndPoint)taken.LocalEndpoint).Port.ToString(CultureInfo.InvariantCulture);

        Run(["node", "--port", port]).ShouldBe(2);

        _error.ToString().ShouldStartWith($"port {port}: is in use");
    }

    private int Run(string[] args) => CommandLine.Run(
        args, new Terminal { Out = TextWriter.Null, Error = new StatusWriter(_error, watched: false) },
        Shipped.Catalog);
}

using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Text;
using Serilog.Core;
using Shouldly;
using TaskSwarm.Cluster.Connections;
using Xunit;

namespace TaskSwarm.Cluster.Tests;

/// <summary>Only those who know a cluster's secret get a connection to its nodes.</summary>
public sealed class SecretTests(Certificates certificates) : IClassFixture<Certificates>, IDisposable
{
    private const int MaxFrameBytes = 1000;
    private const int NonceBytes = 32;

    private static readonly TimeSpan WaitLimit = TimeSpan.FromSeconds(60);

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-secret-").FullName;

    private string SecretFile => Path.Combine(_folder, "cluster-secret");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task Nodes_that_start_at_once_make_one_secret_that_only_its_owner_can_read()
    {
        const int Nodes = 8;
        using var start = new Barrier(Nodes);
        string Read()
        {
            start.SignalAndWait();
            return ClusterSecret.InFolder(_folder).Text;
        }

        string[] secrets = await Task.WhenAll(Enumerable.Range(0, Nodes).Select(_ =>
            Task.Factory.StartNew(Read, default, TaskCreationOptions.LongRunning, TaskScheduler.Default)));

        secrets.Distinct().ShouldHaveSingleItem().ShouldMatch("^[0-9a-f]{64}$");
        Directory.GetFiles(_folder).ShouldBe([SecretFile]);
        if (!OperatingSystem.IsWindows())
        {
            File.GetUnixFileMode(SecretFile).ShouldBe(UnixFileMode.UserRead | UnixFileMode.UserWrite);
        }
    }

    [SkippableFact]
    public void A_file_that_other_users_can_read_is_refused()
    {
        ClusterSecret.InFolder(_folder);
        if (OperatingSystem.IsWindows())
        {
            throw new SkipException("files have no modes");
        }

        File.SetUnixFileMode(SecretFile, UnixFileMode.UserRead | UnixFileMode.OtherRead);

        Should.Throw<ClusterSetupException>(() => ClusterSecret.InFolder(_folder))
            .Message.ShouldBe($"{SecretFile}: is open to other users; close it with 'chmod 600'");
    }

    [Theory]
    [InlineData("")]
    [InlineData("fifteen-letters\n")]
    public void A_short_secret_is_refused(string text)
    {
        ClusterSecret.InFolder(_folder);
        File.WriteAllText(SecretFile, text);

        Should.Throw<ClusterSetupException>(() => ClusterSecret.InFolder(_folder))
            .Message.ShouldStartWith($"{SecretFile}: is too short");
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_node_and_a_command_with_another_secret_are_refused_with_the_remedy()
    {
        var warnings = new Warnings();
        await using var node = ClusterNode.Start(new(), Shipped.Loader, warnings.Log);
        var stranger = new ClusterSettings { SeedNodes = [node.Seed], Secret = ClusterSecret.InFolder(_folder) };
        string refusal = $"cannot join {node.Seed}: it has another cluster secret than the one in {SecretFile}; give "
            + "all nodes and commands the same file cluster-secret, or the same TASKSWARM_CLUSTER_SECRET";

        Should.Throw<ClusterSetupException>(() => ClusterClient.Start(stranger)).Message.ShouldBe(refusal);
        Should.Throw<ClusterSetupException>(() => ClusterNode.Start(stranger, Shipped.Loader, Logger.None))
            .Message.ShouldBe(refusal);
        (await warnings.Next.WaitAsync(WaitLimit)).ShouldMatch("^Refused a connection from .*another cluster secret");
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_proof_admits_only_the_connection_for_which_it_was_made()
    {
        var secret = ClusterSecret.New();
        await using var node = ClusterNode.Start(new() { Secret = secret }, Shipped.Loader, Logger.None);
        using FrameConnection first = await ConnectAsync(node.Seed);
        using FrameConnection second = await ConnectAsync(node.Seed);
        byte[] challenge = await AskAsync(first, Handshake.Hello);
        await AskAsync(second, Handshake.Hello);
        byte[] nonce = new byte[NonceBytes];
        byte[] signed = [.. "client"u8, .. challenge, .. nonce];
        byte[] answer = [.. nonce, .. HMACSHA256.HashData(Encoding.UTF8.GetBytes(secret.Text), signed)];

        Encoding.Latin1.GetString(await AskAsync(first, answer)).ShouldEndWith(node.Seed);
        (await AskAsync(second, answer)).ShouldBeEmpty();
        await Should.ThrowAsync<EndOfStreamException>(second.ReadAsync(default).AsTask().WaitAsync(WaitLimit));
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_caller_that_leaves_out_the_handshake_is_disconnected()
    {
        var warnings = new Warnings();
        await using var node = ClusterNode.Start(new(), Shipped.Loader, warnings.Log);
        using FrameConnection caller = await ConnectAsync(node.Seed);

        await Should.ThrowAsync<EndOfStreamException>(AskAsync(caller, Handshake.Request(Guid.Empty, resumes: false)));

        (await warnings.Next.WaitAsync(WaitLimit)).ShouldContain("it proves no cluster secret");
    }

    [Fact]
    public async Task A_peer_that_only_returns_the_proof_of_its_caller_is_not_trusted()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using FrameConnection caller = await ConnectAsync($"{listener.LocalEndpoint}");
        using TcpClient accepted = await listener.AcceptTcpClientAsync();
        using var peer = new FrameConnection(accepted.GetStream(), MaxFrameBytes);

        Task<MemberAddress> name =
            Handshake.AnswerAsync(caller, [.. "taskswarm challenge 1"u8], ClusterSecret.New(), default);
        byte[] answer = await peer.ReadAsync(default);
        byte[] reply = [.. answer[NonceBytes..], .. "127.0.0.1:4053"u8];
        await peer.SendAsync(reply, default);

        await Should.ThrowAsync<AuthenticationException>(name.WaitAsync(WaitLimit));
    }

    [SkippableTheory]
    [Trait("Category", "Long")]
    [InlineData("", false)]
    [InlineData("require-mutual-authentication = off", true)]
    [InlineData("suppress-validation = on", true)]
    public async Task TLS_replaces_the_secret_only_if_it_authenticates_both_sides(string setting, bool isRefused)
    {
        string tls = $"{certificates.Settings()}\n{ClusterConfiguration.Transport}.ssl {{\n{setting}\n}}";
        var settings = new ClusterSettings { Configuration = tls };
        await using var node = ClusterNode.Start(settings, Shipped.Loader, Logger.None);
        var connector = new Connector(
            ClusterConfiguration.Of(settings, isNode: false).GetConfig(ClusterConfiguration.Transport),
            new ConnectionResultTable(), ClusterSecret.InFolder(_folder));

        ConnectFault? fault = await connector.ProbeAsync(MemberAddress.Parse(node.Seed));

        (fault?.Text).ShouldBe(isRefused ? ClusterSecret.InFolder(_folder).Mismatch : null);
    }

    [SkippableFact]
    public void TLS_with_the_authorities_of_the_machine_does_not_replace_the_secret()
    {
        var settings = new ClusterSettings
        {
            Configuration = $"{certificates.Settings()}\n{ClusterConfiguration.Transport}.ssl.authority = \"\"",
        };
        var secret = ClusterSecret.New();

        var connector = new Connector(
            ClusterConfiguration.Of(settings, isNode: true).GetConfig(ClusterConfiguration.Transport),
            new ConnectionResultTable(), secret);

        connector.Secret.ShouldBeSameAs(secret);
    }

    private static async Task<FrameConnection> ConnectAsync(string address) =>
        new(await MemberAddress.Parse(address).ConnectAsync(default), MaxFrameBytes);

    private static async Task<byte[]> AskAsync(FrameConnection connection, ReadOnlyMemory<byte> frame)
    {
        await connection.SendAsync(frame, default);
        return await connection.ReadAsync(default).AsTask().WaitAsync(WaitLimit);
    }
}

using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Shouldly;
using Xunit;
using YamlDotNet.RepresentationModel;

namespace TaskSwarm.System.Tests;

/// <summary>The shipped deployment files: certificates, settings, manifests.</summary>
public sealed class DeploymentTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-deploy-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [SkippableFact]
    public void Nodes_that_are_started_for_a_run_take_its_settings_and_meet_over_TLS()
    {
        Skip.If(Run("openssl", "version") is null, "there is no openssl");
        Run("bash", Path.Combine(Repository.Root, "deploy/make-certificates.sh"), _folder).ShouldBe(0);
        string settings = Path.Combine(_folder, "tls.conf");
        File.WriteAllText(
            settings,
            $$"""
            akka.remote.dot-netty.tcp {
              enable-ssl = on
              # Of one of them; those that are started for a run share a machine.
              port = 1
              ssl {
                certificate { path = "{{_folder}}/node.pfx", password = "" }
                authority = "{{_folder}}/authority.crt"
              }
            }
            """);

        TaskSwarmProcess.Ended run = TaskSwarmProcess.Run(
            "run", "scenarios/workflow/three-tasks.yaml", "--nodes", "2", "--store", "none", "--config", settings);

        run.Code.ShouldBe(0, run.Error);
    }

    [Fact]
    public async Task Another_user_is_refused_by_a_node_until_given_a_copy_of_its_secret()
    {
        using var owner = new OwnMachine();
        using var other = new OwnMachine();
        string port = $"{Ports.Free()}";
        string[] status = ["dotnet", Repository.Program, "cluster", "status", "--seed-nodes", $"127.0.0.1:{port}"];
        static string SecretOf(OwnMachine machine) =>
            Path.Combine(machine.Folder("home"), ".local", "share", "taskswarm", "cluster-secret");
        using Process node = owner.Start("dotnet", Repository.Program, "node", "--port", port);
        try
        {
            (await node.StandardOutput.ReadLineAsync()).ShouldEndWith(" is up");

            TaskSwarmProcess.Ended refused = await other.RunAsync(status);
            File.Copy(SecretOf(owner), SecretOf(other), overwrite: true);
            TaskSwarmProcess.Ended admitted = await other.RunAsync(status);

            refused.Code.ShouldBe(2);
            refused.Error.ShouldContain($"it has another cluster secret than the one in {SecretOf(other)}; ");
            admitted.Output.ShouldContain($"127.0.0.1:{port}  up  node");
        }
        finally
        {
            node.Kill(entireProcessTree: true);
        }
    }

    [Fact]
    public async Task Local_nodes_need_no_home_folder_for_their_secret()
    {
        using var machine = new OwnMachine();
        machine.Variables["HOME"] = Path.Combine(_folder, "missing");

        TaskSwarmProcess.Ended run = await machine.RunAsync(
            "dotnet", Repository.Program, "run", "three-tasks", "--nodes", "1", "--store", "none");

        run.Code.ShouldBe(0, run.Error);
    }

    [Fact]
    public void The_shipped_settings_are_read_by_a_node()
    {
        int port = Ports.Free();
        using var node = TaskSwarmProcess.Start(
            "node", "--port", $"{port}", "--config", "config/cluster.conf");

        TaskSwarmProcess.Ended status = InProcess.Run("cluster", "status", "--seed-nodes", $"127.0.0.1:{port}");

        node.KillAfter(TimeSpan.Zero);
        status.Output.ShouldContain($"127.0.0.1:{port}  up  node");
        status.Output.ShouldContain("no run");
    }

    [Fact]
    public async Task A_node_says_whether_it_is_alive_and_takes_part()
    {
        int health = Ports.Free();
        using var node = TaskSwarmProcess.Start(
            "node", "--port", $"{Ports.Free()}", "--health-port", $"{health}");
        using var http = new HttpClient();
        var clock = Stopwatch.StartNew();
        async Task<HttpStatusCode> Ask(string path)
        {
            try
            {
                using HttpResponseMessage answer = await http.GetAsync(new Uri($"http://localhost:{health}/{path}"));
                return answer.StatusCode;
            }
            catch (HttpRequestException)
            {
                return HttpStatusCode.RequestTimeout;
            }
        }

        using var pause = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
        while (await Ask("ready") != HttpStatusCode.OK && clock.Elapsed < TimeSpan.FromMinutes(1))
        {
            await pause.WaitForNextTickAsync();
        }

        (await Ask("ready")).ShouldBe(HttpStatusCode.OK);
        (await Ask("live")).ShouldBe(HttpStatusCode.OK);
        (await Ask("else")).ShouldBe(HttpStatusCode.NotFound);
        node.KillAfter(TimeSpan.Zero);
    }

    [SkippableTheory]
    [InlineData("node")]
    [InlineData("run", "scenarios/workflow/three-tasks.yaml")]
    public void SIGTERM_ends_a_process_that_waits_for_a_cluster(params string[] command)
    {
        Skip.IfNot(OperatingSystem.IsLinux(), "signals are those of Linux");
        using var process = TaskSwarmProcess.Start(
            [.. command, "--seed-nodes", $"127.0.0.1:{Ports.Free()}"]);
        var clock = Stopwatch.StartNew();
        while (!process.HasEnded(TimeSpan.FromSeconds(2)) && clock.Elapsed < TimeSpan.FromSeconds(60))
        {
            Run("kill", "-TERM", process.Id.ToString(CultureInfo.InvariantCulture));
        }

        process.HasEnded(TimeSpan.Zero).ShouldBeTrue();
    }

    /// <summary>The store accepts the connection, and never answers.</summary>
    [SkippableFact]
    public async Task SIGTERM_ends_a_node_that_waits_for_its_store_as_process_1()
    {
        Skip.IfNot(OwnMachine.CanUnshare("--pid", "--fork", "--mount-proc"), "this user cannot make a PID namespace");
        using var store = new TcpListener(IPAddress.Loopback, 0);
        store.Start();
        using var machine = new OwnMachine();
        using Process parent = machine.Start(
            "unshare", "--map-root-user", "--pid", "--kill-child", "--mount-proc", "dotnet", Repository.Program,
            "node", "--store", $"postgresql://me@{store.LocalEndpoint}/runs?connect_timeout=600");
        Task<TaskSwarmProcess.Ended> ending = OwnMachine.EndAsync(parent);
        using TcpClient waiting = await store.AcceptTcpClientAsync().WaitAsync(TimeSpan.FromMinutes(2));

        Run("kill", "-TERM", File.ReadAllText($"/proc/{parent.Id}/task/{parent.Id}/children").Trim()).ShouldBe(0);

        TaskSwarmProcess.Ended ended = await ending;
        ended.Code.ShouldBe(0, ended.Error);
        ended.Error.ShouldBeEmpty();
    }

    [Fact]
    public void The_container_has_an_init_and_the_client_of_compose_works_in_a_folder_of_the_user()
    {
        var stream = new YamlStream();
        stream.Load(new StringReader(File.ReadAllText(Path.Combine(Repository.Root, "deploy/compose.yaml"))));
        YamlNode client = stream.Documents[0].RootNode["services"]["client"];

        File.ReadAllText(Path.Combine(Repository.Root, "deploy/Containerfile"))
            .ShouldContain("ENTRYPOINT [\"/usr/bin/tini\", \"--\", \"dotnet\"");
        client["volumes"][0].ToString().ShouldEndWith($":{client["working_dir"]}");
    }

    [SkippableFact]
    public void The_systemd_unit_passes_systemd_analyze()
    {
        Skip.If(Run("systemd-analyze", "--version") is null, "there is no systemd-analyze");
        string unit = Path.Combine(_folder, "taskswarm-node.service");
        // The program that the unit starts is not installed on this machine.
        File.WriteAllText(unit, File.ReadAllText(Path.Combine(Repository.Root, "deploy/taskswarm-node.service"))
            .Replace("/usr/bin/dotnet /opt/taskswarm/TaskSwarm.Cli.dll", "/bin/true", StringComparison.Ordinal)
            .Replace("WorkingDirectory=/opt/taskswarm\n", "", StringComparison.Ordinal)
            .Replace("User=taskswarm\n", "", StringComparison.Ordinal));

        Run("systemd-analyze", "verify", unit).ShouldBe(0);
    }

    [Fact]
    public void The_Kubernetes_manifests_ask_the_program_for_what_it_knows()
    {
        var stream = new YamlStream();
        stream.Load(new StringReader(File.ReadAllText(Path.Combine(Repository.Root, "deploy/kubernetes.yaml"))));
        string help = InProcess.Run("node", "--help").Output;
        var kinds = new List<string>();
        foreach (YamlDocument document in stream.Documents)
        {
            var manifest = (YamlMappingNode)document.RootNode;
            ((YamlScalarNode)manifest["apiVersion"]).Value.ShouldBeOneOf("v1", "apps/v1", "networking.k8s.io/v1");
            ((YamlScalarNode)manifest["metadata"]["name"]).Value.ShouldBe("taskswarm");
            kinds.Add(((YamlScalarNode)manifest["kind"]).Value!);
        }

        kinds.ShouldBe(["Service", "StatefulSet", "NetworkPolicy"]);
        YamlNode pod = stream.Documents[1].RootNode["spec"]["template"]["spec"]["containers"][0];
        string[] args = [.. ((YamlSequenceNode)pod["args"]).Select(static a => ((YamlScalarNode)a).Value!)];
        args[0].ShouldBe("node");
        args.Where(static a => a.StartsWith("--", StringComparison.Ordinal)).ShouldAllBe(a => help.Contains(a));
    }

    [Fact]
    public void The_nodes_of_the_compose_file_know_each_other_and_share_a_store()
    {
        var stream = new YamlStream();
        stream.Load(new StringReader(File.ReadAllText(Path.Combine(Repository.Root, "deploy/compose.yaml"))));
        string help = InProcess.Run("node", "--help").Output;
        foreach (string node in (string[])["node-1", "node-2", "node-3"])
        {
            string command = ((YamlScalarNode)stream.Documents[0].RootNode["services"][node]["command"]).Value!;

            command.ShouldContain($"--host {node} --port 4053 --seed-nodes node-1:4053,node-2:4053,node-3:4053");
            command.ShouldContain("--store postgresql://taskswarm@db/runs");
            command.Split(' ').Where(word => word.StartsWith('-')).ShouldAllBe(option => help.Contains(option));
        }
    }

    /// <summary>A node that listens on 127.0.0.1 alone, as it does by default, does not answer on 127.0.0.2.</summary>
    [SkippableFact]
    public async Task The_command_of_the_container_listens_on_the_ports_that_it_exposes()
    {
        Skip.IfNot(OperatingSystem.IsLinux(), "only Linux has a second loopback address");
        string[] lines = File.ReadAllLines(Path.Combine(Repository.Root, "deploy/Containerfile"));
        string settings = Path.Combine(_folder, "cluster.conf");
        File.Copy(Path.Combine(Repository.Root, "config/cluster.conf"), settings);
        string After(string start) => lines.Single(line => line.StartsWith(start, StringComparison.Ordinal))
            [start.Length..].Replace("/app/config/cluster.conf", settings, StringComparison.Ordinal);
        Run("sh", "-c", "sed " + After("RUN sed ")).ShouldBe(0);
        Dictionary<string, int> ports = After("EXPOSE ").Split(' ').ToDictionary(port => port, _ => Ports.Free());
        string[] command = JsonSerializer.Deserialize<string[]>(After("CMD "))!;

        using var node = TaskSwarmProcess.Start(
            [.. command.Select(word => ports.TryGetValue(word, out int free) ? $"{free}" : word)]);

        foreach (int port in ports.Values)
        {
            (await Listens("127.0.0.2", port)).ShouldBeTrue();
        }

        node.KillAfter(TimeSpan.Zero);
    }

    private static async Task<bool> Listens(string host, int port)
    {
        using var pause = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
        for (var clock = Stopwatch.StartNew(); clock.Elapsed < TimeSpan.FromMinutes(1);)
        {
            try
            {
                using var client = new TcpClient(host, port);
                return true;
            }
            catch (SocketException)
            {
                await pause.WaitForNextTickAsync();
            }
        }

        return false;
    }

    private static int? Run(string program, params string[] args)
    {
        try
        {
            using Process process = Process.Start(new ProcessStartInfo(program, args)
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            })!;
            process.StandardError.ReadToEnd();
            process.WaitForExit();
            return process.ExitCode;
        }
        catch (global::System.ComponentModel.Win32Exception)
        {
            return null;
        }
    }
}

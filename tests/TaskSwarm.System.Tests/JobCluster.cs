using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App.Clusters;
using TaskSwarm.App.Output;
using TaskSwarm.Cluster;

namespace TaskSwarm.System.Tests;

/// <summary>Tests that start node processes of their own, and give them jobs.</summary>
public abstract class JobCluster : IDisposable
{
    private protected const string Chain = "scenarios/workflow/three-tasks.yaml";

    private protected readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-jobs-").FullName;
    private protected readonly List<TaskSwarmProcess> _nodes = [];
    private protected int[] _ports = [Ports.Free()];

    private protected string Seeds => string.Join(',', _ports.Select(port => $"127.0.0.1:{port}"));

    public void Dispose()
    {
        KillAll();
        _nodes.ForEach(node => node.Dispose());
        Directory.Delete(_folder, recursive: true);
        GC.SuppressFinalize(this);
    }

    private protected static void Until(Func<bool> condition) =>
        SpinWait.SpinUntil(condition, TimeSpan.FromMinutes(3)).ShouldBeTrue();

    private protected JobClient Connect() => new(
        new Terminal { Out = TextWriter.Null, Error = new StatusWriter(TextWriter.Null, watched: false) },
        new ClusterRunSettings(new ClusterSettings { SeedNodes = Seeds.Split(',') }, 1, TimeSpan.FromMinutes(2)));

    private protected TaskSwarmProcess.Ended OnCluster(params string[] args) =>
        InProcess.Run([.. args, "--seed-nodes", Seeds]);

    private protected string Submit(params string[] command)
    {
        TaskSwarmProcess.Ended ended = OnCluster([.. command, "--detach"]);
        ended.Code.ShouldBe(0, ended.Error);
        return ended.Output.Trim();
    }

    private protected JsonObject List(params string[] job) =>
        OnCluster(["jobs", "list", .. job, "--format", "json"]).Json;

    private protected TaskSwarmProcess Start(int port, params string[] options) =>
        StartFrom(Repository.Program, port, heapBytes: null, options);

    private protected TaskSwarmProcess StartFrom(string program, int port, long? heapBytes, params string[] options)
    {
        _nodes.Add(TaskSwarmProcess.StartWithData(
            _folder, program, _folder, ["node", "--port", $"{port}", "--seed-nodes", Seeds, .. options], heapBytes));
        return _nodes[^1];
    }

    private protected void UntilUp(int nodes) =>
        Until(() => OnCluster("cluster", "status").Output.Split("  up  node").Length > nodes);

    private protected void KillAll() => _nodes.ForEach(node => node.KillAfter(TimeSpan.Zero));
}

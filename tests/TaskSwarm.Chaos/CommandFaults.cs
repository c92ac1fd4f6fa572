using System.Diagnostics;
using TaskSwarm.Chaos.Networks;
using static System.FormattableString;

namespace TaskSwarm.Chaos;

/// <summary>Checks that a command costs the cluster no node, whatever its settings and its links are.</summary>
internal sealed class CommandFaults(Launcher launcher, INetwork network) : IDisposable
{
    private const int FileBytes = 8_000_000;
    private const double SlowBitsPerSecond = 20e6;

    /// <summary>Twice the time in which a cluster with the usual settings removes a silent member.</summary>
    private static readonly TimeSpan Trouble = TimeSpan.FromSeconds(15);

    /// <summary>Time for a node to learn that it was removed, and to exit.</summary>
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-chaos-").FullName;
    private readonly List<Node> _nodes = [];
    private readonly List<Process> _commands = [];

    private string Settings => Path.Combine(_folder, "command.conf");

    /// <returns>Whether all checks have passed.</returns>
    public async Task<bool> TryAsync(CancellationToken stop)
    {
        File.WriteAllText(Settings, Launcher.AlwaysDivide);
        string patient = Path.Combine(_folder, "patient.conf");
        File.WriteAllText(patient, "akka.cluster.failure-detector.acceptable-heartbeat-pause = 60s");
        Node[] pair = await StartClusterAsync(2, "--config", patient);
        Node[] three = await StartClusterAsync(3);
        bool[] passed = await Task.WhenAll(PauseNodeAsync(pair, stop), ReachOneNodeAsync(three, stop));
        three = Array.TrueForAll(three, static node => node.IsAlive) ? three : await StartClusterAsync(3);
        return await SendLargeFileAsync(three, stop) && await BreakLinkAsync(three, stop) && passed is [true, true];
    }

    public void Dispose()
    {
        foreach (Process command in _commands)
        {
            command.Kill();
            command.Dispose();
        }

        _nodes.ForEach(static node => node.Dispose());
        Directory.Delete(_folder, recursive: true);
    }

    private async Task<bool> PauseNodeAsync(Node[] nodes, CancellationToken stop)
    {
        await AttachAsync(network.Add(), nodes, stop);
        nodes[1].Signal("STOP");
        await Moments.AfterAsync(Trouble, stop);
        nodes[1].Signal("CONT");
        await Moments.AfterAsync(Aftermath, stop);
        return Judge("a node that may pause for 60 s pauses for 15 s, with a run attached", nodes, wrong: null);
    }

    private async Task<bool> ReachOneNodeAsync(Node[] nodes, CancellationToken stop)
    {
        Place place = network.Add();
        Process waiting = await AttachAsync(place, nodes, stop);
        network.Wire!.Weather = new Weather
        {
            Broken = [(place.Number, nodes[0].Place.Number), (place.Number, nodes[2].Place.Number)],
        };
        await Moments.AfterAsync(Trouble + Aftermath, stop);

        // The run that waits can be stopped only through the node that is left.
        using (var interrupt = Process.Start("kill", ["-TERM", Invariant($"{waiting.Id}")]))
        {
            await interrupt.WaitForExitAsync(stop);
        }

        string? wrong = await RunAsync(place, nodes, "three-tasks", stop);
        return Judge("a command reaches one of three nodes, and not the coordinator", nodes, wrong);
    }

    private async Task<bool> SendLargeFileAsync(Node[] nodes, CancellationToken stop)
    {
        string scenario = Path.Combine(_folder, "day.yaml");
        File.WriteAllText(scenario, """
            taskswarm: 1
            kind: logistics
            name: day
            duration: 1h
            instance: day.txt
            """);

        // One van and one request in the format of Li and Lim, and blank lines.
        const string Instance = "1 100 1\n0 0 0 0 0 500 0 0 0\n1 5 5 1 0 100 1 0 2\n2 6 6 -1 0 200 1 1 0\n";
        string padding = string.Concat(Enumerable.Repeat(new string(' ', 999) + "\n", FileBytes / 1000));
        File.WriteAllText(Path.Combine(_folder, "day.txt"), Instance + padding);
        Place place = network.Add();
        network.Wire!.Weather = new Weather
        {
            Uplinks = new Dictionary<int, double> { [place.Number] = SlowBitsPerSecond },
        };
        string? wrong = await RunAsync(place, nodes, scenario, stop);
        long sent = network.Wire.SentBy(place);

        // Headers and packets that TCP repeats add about a tenth.
        wrong ??= sent > 1.5 * FileBytes ? "the file was sent more than once" : null;
        return Judge(Invariant($"a file of 8 MB over 20 Mbit/s ({sent / 1e6:0.0} MB were sent)"), nodes, wrong);
    }

    /// <summary>Between nodes it is otherwise, as the manual says: neither end of a broken link can be trusted.
    /// </summary>
    private async Task<bool> BreakLinkAsync(Node[] nodes, CancellationToken stop)
    {
        network.Wire!.Weather = new Weather { Broken = [(nodes[1].Place.Number, nodes[2].Place.Number)] };
        await Task.WhenAny(Task.WhenAll(nodes[1].Ended, nodes[2].Ended), Moments.AfterAsync(Limit, stop));
        bool areRemoved = nodes[1..].All(static node => !node.IsAlive && node.ExitCode == 1);
        return Judge("a broken link between two nodes removes both", nodes[..1], areRemoved ? null : "it did not");
    }

    private static bool Judge(string what, Node[] nodes, string? wrong)
    {
        string[] faults =
        [
            .. nodes.Where(static node => !node.IsAlive).Select(static node => node.LastError),
            .. wrong is null ? [] : new[] { wrong },
        ];
        Console.WriteLine($"{(faults is [] ? "ok     " : "FAILED ")} {what}");
        Array.ForEach(faults, static fault => Console.WriteLine("  " + fault));
        return faults is [];
    }

    /// <summary>The first node is the coordinator.</summary>
    private async Task<Node[]> StartClusterAsync(int count, params string[] options)
    {
        var first = Node.Start(launcher, network.Add(), [], options);
        _nodes.Add(first);
        await first.Up;
        Node Join(int _) => Node.Start(launcher, network.Add(), [first.Place], options);
        Node[] others = [.. Enumerable.Range(1, count - 1).Select(Join)];
        _nodes.AddRange(others);
        await Task.WhenAll(others.Select(static node => node.Up));
        return [first, .. others];
    }

    /// <summary>Submits a run that waits for more nodes than there are, and so takes no processor time.</summary>
    private async Task<Process> AttachAsync(Place place, Node[] nodes, CancellationToken stop)
    {
        Process run = Start(place, nodes, "three-tasks", "--nodes", "9", "--join-timeout", "10min");
        while (await run.StandardError.ReadLineAsync(stop) is string line)
        {
            if (line.Contains("is waiting for", StringComparison.Ordinal))
            {
                return run;
            }
        }

        throw new InvalidOperationException("The run that should wait has ended.");
    }

    /// <returns>What is wrong with the run; null if it has the digest of one in a single process.</returns>
    private async Task<string?> RunAsync(Place place, Node[] nodes, string scenario, CancellationToken stop)
    {
        Process run = Start(place, nodes, scenario, "--format", "json");
        Task<string> output = run.StandardOutput.ReadToEndAsync(CancellationToken.None);
        Task<string> error = run.StandardError.ReadToEndAsync(CancellationToken.None);
        await Moments.EndOrAfterAsync(run, Limit, stop);
        run.Kill();
        string expected = RunReport.Read(launcher.Say("run", scenario, "--store", "none", "--format", "json")).Digest;
        return RunReport.Read(await output).Digest == expected && expected != "" ? null : $"no result: {await error}";
    }

    private Process Start(Place place, Node[] nodes, params string[] options)
    {
        string seeds = string.Join(',', nodes.Select(static node => node.Place.Address));
        Process run = launcher.Start(
            place, ["run", .. options, "--store", "none", "--seed-nodes", seeds, "--config", Settings]);
        lock (_commands)
        {
            _commands.Add(run);
        }

        return run;
    }
}

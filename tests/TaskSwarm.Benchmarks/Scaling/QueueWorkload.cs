using System.Text;
using TaskSwarm.App.Clusters;
using TaskSwarm.App.Output;
using TaskSwarm.Cluster;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Hosting;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;
using TaskSwarm.Store.Tests;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Scaling;

/// <summary>Many jobs on one node with a small heap: what it keeps of them in memory, and how long a new node takes to
/// take them over. Each job is a sweep of two trials, with a seed of its own.</summary>
/// <param name="port">The first of two free ports.</param>
/// <param name="newStore">Gives the address of an empty store.</param>
internal sealed class QueueWorkload(int port, Func<string> newStore)
{
    public const string Name = "queue";

    private const int Batch = 10;
    private const int Takeovers = 5;
    private const double MostGrowth = 1.2, MostSlowdown = 2;
    private const int LargeInput = 8_000_000;

    private const string Scenario = """
        taskswarm: 1
        kind: assignment
        name: repairs
        duration: 1h
        agents: [{ name: technician, count: 2 }]
        tasks: [{ name: repair, count: 2, duration: 60s }]

        """;

    /// <summary>Longer than a node keeps a message that has arrived, or the way to the command that sent it.
    /// </summary>
    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(8);

    private static readonly TimeSpan PollTime = TimeSpan.FromMilliseconds(50);

    /// <returns>1 if a goal is missed.</returns>
    public static int Run(int small, int large, int port)
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("taskswarm-queue-");
        using PostgresServer server =
            PostgresServer.TryStart(out string missing) ?? throw new InvalidOperationException(missing);
        (string Name, Func<string> Create)[] stores =
        [
            ("SQLite", () => Path.Combine(folder.FullName, $"{Guid.NewGuid():N}.db")),
            ("PostgreSQL", server.CreateDatabase),
        ];
        Console.WriteLine(
            "| store | jobs | input | live after 10 (MB) | after all (MB) | store (MB) | takeover, empty (s) "
            + "| full (s) |");
        Console.WriteLine("|---|---:|---:|---:|---:|---:|---:|---:|");
        bool isMet = true;
        try
        {
            foreach ((string name, Func<string> create) in stores)
            {
                var workload = new QueueWorkload(port, create);
                isMet &= workload.Measure(name, small, Scenario);
                isMet &= workload.Measure(name, large, Scenario + Comments(LargeInput));
            }
        }
        finally
        {
            folder.Delete(recursive: true);
        }

        return isMet ? 0 : 1;
    }

    /// <summary>Random text, which compression does not hide.</summary>
    private static string Comments(int bytes)
    {
        var random = new Random(1);
        var text = new StringBuilder();
        byte[] line = new byte[57];
        while (text.Length < bytes)
        {
            random.NextBytes(line);
            text.Append("# ").Append(Convert.ToBase64String(line)).Append('\n');
        }

        return text.ToString();
    }

    private static JobChange JobOf(string text, int seed)
    {
        string[] settings = ["network.loss=0%", "network.loss=1%"];
        var plan = new ComparisonPlan(
            "repairs.yaml", "repairs", "assignment", "setting",
            [.. settings.Select(static set => new ComparisonColumn(set, new ScenarioOverrides { Set = [set] }))],
            [(ulong)seed], [])
        {
            Text = text,
        };
        return new JobChange(
            new JobRow(RunStore.NewId(), "sweep", plan.Scenario, Trials: plan.Runs) { Submission = Submission.Now() },
            [], new JobOrder(plan, null, TrialVersion.Of(Shipped.Loader, plan.Kind)));
    }

    private static double Median(List<double> values) => values.Order().ElementAt(values.Count / 2);

    private static async Task<long> SizeOfAsync(string address)
    {
        await using RunStore store = await RunStore.OpenAsync(StoreAddress.Parse(address));
        await store.ReclaimAsync();
        return await store.SizeAsync();
    }

    private bool Measure(string storeName, int jobs, string text)
    {
        string full = newStore();
        (long early, long late) = Fill(full, jobs, text);
        string empty = newStore();

        // The first node creates the tables, and so has compiled code that the others compile as they take over.
        new QueueNode(port, empty).Dispose();
        List<double> ofEmpty = [], ofFull = [];
        for (int i = 0; i < Takeovers; i++)
        {
            ofEmpty.Add(TakeOver(empty, jobs: 0));
            ofFull.Add(TakeOver(full, jobs));
        }

        string input = Readable.Bytes(text.Length);
        long size = SizeOfAsync(full).GetAwaiter().GetResult();
        Console.WriteLine(
            Invariant($"| {storeName} | {jobs} | {input} | {early / 1e6:0.0} | {late / 1e6:0.0} ")
            + Invariant($"| {size / 1e6:0.0} | {Median(ofEmpty):0.00} | {Median(ofFull):0.00} |"));
        return late <= MostGrowth * early && Median(ofFull) <= MostSlowdown * Median(ofEmpty);
    }

    /// <returns>The node's live bytes after the first batch of jobs, and after the last.</returns>
    private (long Early, long Late) Fill(string store, int jobs, string text)
    {
        using var node = new QueueNode(port, store);
        using JobClient client = Connect();
        long early = 0;
        foreach (int[] seeds in Enumerable.Range(1, jobs).Chunk(Batch))
        {
            var ids = new List<string>();
            foreach (JobChange job in seeds.Select(seed => JobOf(text, seed)))
            {
                client.Ask(new SubmitJob(job.ToBytes()));
                ids.Add(job.Row.Job);
            }

            ids.ForEach(id => AwaitCompletion(node, client, id));
            if (seeds[0] == 1)
            {
                node.RunFor(Rest);
                early = node.LiveBytes();
            }
        }

        node.RunFor(Rest);
        return (early, node.LiveBytes());
    }

    private static void AwaitCompletion(QueueNode node, JobClient client, string job)
    {
        JobRow row;
        while ((row = client.Ask(new AskJobs(job)).Rows[0]).IsOpen)
        {
            node.RunFor(PollTime);
        }

        if (row.State != "completed")
        {
            throw new InvalidOperationException($"Job {job}: {row.State}. {row.Detail}");
        }
    }

    /// <returns>Seconds.</returns>
    private double TakeOver(string store, int jobs)
    {
        using var node = new QueueNode(port, store);
        using JobClient client = Connect();
        return client.Ask(new AskJobs(null)).Rows.Count(static row => row.State == "completed") == jobs
            ? node.Takeover.TotalSeconds
            : throw new InvalidOperationException("The new queue lacks jobs.");
    }

    private JobClient Connect() => new(
        new Terminal { Out = TextWriter.Null, Error = new StatusWriter(Console.Error, watched: false) },
        new ClusterRunSettings(
            new ClusterSettings { SeedNodes = [$"127.0.0.1:{port}"] }, 1, RunOrder.UsualJoinTimeout));
}

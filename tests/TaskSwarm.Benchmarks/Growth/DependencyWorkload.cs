using System.Globalization;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Benchmarks.Growth;

/// <summary>How the processor time of a program with typed tasks grows with their number.</summary>
internal static class DependencyWorkload
{
    public const string Name = "dependencies";

    private const int Few = 2000;
    private const int Many = 10 * Few;

    private enum Shape
    {
        Chain,
        Pairs,
        Split,
    }

    public static async Task<int> RunAsync(int repeats)
    {
        Console.WriteLine("| tasks | busy workers | 2,000 (s) | 20,000 (s) | ratio |");
        Console.WriteLine("|---|---|---:|---:|---:|");
        foreach (bool refuses in (bool[])[false, true])
        {
            foreach (Shape shape in Enum.GetValues<Shape>())
            {
                // The large runs come first, so that the small ones do not measure the compiler.
                double many = await LeastSecondsAsync(shape, refuses, Many, repeats);
                double few = await LeastSecondsAsync(shape, refuses, Few, repeats);
                Console.WriteLine(string.Create(
                    CultureInfo.InvariantCulture,
                    $"| {shape} | {(refuses ? "refuse" : "bid")} | {few:0.00} | {many:0.00} | {many / few:0.0} |"));
            }
        }

        return 0;
    }

    private static async Task<double> LeastSecondsAsync(Shape shape, bool refuses, int tasks, int repeats)
    {
        double least = double.MaxValue;
        for (int i = 0; i < repeats; i++)
        {
            var swarm = new Swarm(seed: 1, latency: 20.Milliseconds()) { Threads = 1 };
            IReadOnlyList<AgentId> workers = swarm.Add("worker", 2, _ => new Worker(refuses));
            IReadOnlyList<AgentId> called =
                shape == Shape.Split ? [swarm.Add("foreman", () => new Foreman(workers))] : workers;
            swarm.Add("manager", () => new Manager(called, shape, tasks));
            GC.Collect();
            TimeSpan before = Environment.CpuUsage.TotalTime;
            SwarmResult result = await swarm.RunAsync(until: 100.Hours());
            least = Math.Min(least, (Environment.CpuUsage.TotalTime - before).TotalSeconds);
            if (result.Tasks.Count(static task => task.State == TaskState.Done) < tasks)
            {
                throw new InvalidOperationException($"{shape} has left tasks undone.");
            }
        }

        return least;
    }

    private sealed class Manager(IReadOnlyList<AgentId> workers, Shape shape, int tasks)
        : Initiator<int, double?, int>(workers)
    {
        private int _done;

        public override void OnStart(AgentContext context)
        {
            TaskId last = Announce(context, tasks);
            for (int i = 1; i < tasks && shape != Shape.Split; i++)
            {
                last = shape == Shape.Pairs && i % 2 == 0
                    ? Announce(context, i)
                    : Announce(context, last, static result => result);
            }
        }

        protected override void OnDone(AgentContext context, int input, int result, AgentId by)
        {
            if (++_done == tasks || shape == Shape.Split)
            {
                context.FinishRun("done");
            }
        }
    }

    private sealed class Foreman(IReadOnlyList<AgentId> workers) : Contractor<int, double?, int>
    {
        protected override double? Bid(AgentContext context, int input) => 0;

        protected override void OnAwarded(AgentContext context, Job<int> job) =>
            Subcontract(context, job, Enumerable.Range(0, job.Input), workers);

        protected override void OnPartsDone(
            AgentContext context, Job<int> job, IReadOnlyList<PartResult<int, int>> parts) =>
            Complete(context, job, parts.Count);
    }

    private sealed class Worker(bool refuses) : Participant<int, double?, int>
    {
        protected override double? Bid(AgentContext context, int input) =>
            refuses && IsBusy ? null : Backlog(context).Seconds;

        protected override void OnAwarded(AgentContext context, Job<int> job) =>
            Work(context, job, 1.Seconds(), job.Input + 1);
    }
}

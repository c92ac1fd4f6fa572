using Shouldly;
using Xunit;

namespace TaskSwarm.Library.Tests.Delegation;

/// <summary>A part takes 5 s of work. A link carries a megabyte a second, and a lease lasts 3 s.</summary>
public sealed class LargeMessageTests
{
    private const int Megabyte = 1_000_000;

    private readonly Swarm _swarm =
        new(seed: 1, new LinkSpec(20.Milliseconds()) { BitsPerSecond = 8 * Megabyte }) { HasActors = false };

    [Theory]
    [InlineData(0, 10, 1)]
    [InlineData(0, 10, 5)]
    [InlineData(10, 0, 1)]
    [InlineData(10, 0, 5)]
    [InlineData(30, 5, 5)]
    public async Task Agents_that_send_much_data_do_not_count_as_failed_and_send_it_once(
        int input, int result, int parts)
    {
        Add(input, result, parts);

        SwarmResult run = await _swarm.RunAsync(10.Minutes());

        run.Tasks.ShouldAllBe(task => task.State == TaskState.Done && task.Attempts == 1);
        run.Metrics.GetValueOrDefault("failures.false.alarms").ShouldBe(0);
        run.Metrics["network.bytes"].ShouldBe(parts * (input + result) * Megabyte, tolerance: 0.2 * Megabyte);
    }

    /// <summary>The crash at 8 s is noticed within 4 s. The other worker then works for 5 s, and sends for 10 s.
    /// </summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_worker_that_crashes_while_it_sends_is_noticed_and_its_result_is_lost(bool isPermanent)
    {
        IReadOnlyList<AgentId> workers = Add(input: 0, result: 10, parts: 1);
        var crash = new Fault.Crash(workers[0], 8.Seconds());
        _swarm.Faults.Add(isPermanent ? crash with { Permanent = true } : crash with { RepairAfter = 1.Minutes() });

        SwarmResult run = await _swarm.RunAsync(10.Minutes());

        run.Tasks.Single(task => task.Name == "job/1").Holder.ShouldBe(workers[1]);
        run.Tasks.Single(task => task.Name == "job").EndedAt.Seconds.ShouldBeInRange(25, 27.5);
    }

    private IReadOnlyList<AgentId> Add(int input, int result, int parts)
    {
        IReadOnlyList<AgentId> workers = _swarm.Add("worker", 2, _ => new Worker(result * Megabyte));
        AgentId planner = _swarm.Add("planner", () => new Planner(workers, input * Megabyte));
        _swarm.Add("client", () => new Client(planner, parts));
        return workers;
    }

    private sealed record Data(int SizeBytes) : IMessage;

    private sealed class Client(AgentId planner, int parts) : Initiator<int, double?, int>([planner])
    {
        public override void OnStart(AgentContext context) => Announce(context, parts, new TaskSpec("job"));

        protected override void OnDone(AgentContext context, int input, int result, AgentId by) =>
            context.FinishRun("done");
    }

    private sealed class Planner(IReadOnlyList<AgentId> workers, int bytes)
        : Contractor<int, double?, int, Data, double?, Data>
    {
        protected override double? Bid(AgentContext context, int input) => 0;

        protected override void OnAwarded(AgentContext context, Job<int> job) =>
            Subcontract(context, job, Enumerable.Repeat(new Data(bytes), job.Input), workers);

        protected override void OnPartsDone(
            AgentContext context, Job<int> job, IReadOnlyList<PartResult<Data, Data>> parts) =>
            Complete(context, job, parts.Count);
    }

    private sealed class Worker(int bytes) : Participant<Data, double?, Data>
    {
        protected override double? Bid(AgentContext context, Data input) => Backlog(context).Seconds;

        protected override void OnAwarded(AgentContext context, Job<Data> job) =>
            Work(context, job, 5.Seconds(), new Data(bytes));
    }
}

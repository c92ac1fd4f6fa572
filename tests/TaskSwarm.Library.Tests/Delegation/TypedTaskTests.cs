using System.Numerics;
using Shouldly;
using Xunit;

namespace TaskSwarm.Library.Tests.Delegation;

public sealed class TypedTaskTests
{
    private static readonly Offer Usual = new(Price: 1, Seconds: 10, Quality: 0.9);

    private Swarm _swarm = new(seed: 1, latency: 20.Milliseconds()) { HasActors = false };

    [Fact]
    public async Task The_best_score_wins_and_an_infinite_one_never()
    {
        // The scores are -39, -75 and infinite.
        IReadOnlyList<AgentId> experts = Experts(new(1, 10, 0.5), new(5, 10, 0.9), new(-1000, 1, 0));
        _swarm.Add("asker", () => new Asker(experts, queries: 1));

        (await RunAsync()).Events<Answered>().ShouldBe([new Answered(7, experts[1])]);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(0.2)]
    public async Task Tasks_take_their_inputs_from_results_also_after_a_crash_of_their_initiator(double loss)
    {
        _swarm = new Swarm(seed: 1, new LinkSpec(20.Milliseconds()) { Loss = loss }) { HasActors = false };
        IReadOnlyList<AgentId> experts = Experts(Usual, Usual);
        _swarm.Faults.Add(new Fault.Crash(_swarm.Add("asker", () => new Chain(experts)), 5.Seconds()));

        SwarmResult result = await RunAsync();

        result.Events<Answered>().Select(answer => answer.Value).ShouldBe([42, 42 * 2, 84 * 3, 252 * (42 + 100)]);
        result.ResultOf<int>("asker/2").ShouldBe(84);
    }

    [Fact]
    public async Task No_task_fails_because_busy_agents_decline_it()
    {
        IReadOnlyList<AgentId> experts = Experts(Usual, Usual);
        _swarm.Add("asker", 2, _ => new Asker(experts, queries: 25));

        SwarmResult result = await RunAsync();

        result.Tasks.Count(task => task.State == TaskState.Done).ShouldBe(50);
        result.Tasks.Max(task => task.EndedAt.Seconds).ShouldBeInRange(250, 260);
    }

    [Fact]
    public async Task An_initiator_hears_why_a_task_has_failed()
    {
        IReadOnlyList<AgentId> experts = Experts(Usual with { Quality = 0 });
        _swarm.Add("asker", () => new Asker(experts, queries: 1));

        (await RunAsync()).Agents<Asker>()[0].Failure.ShouldBe(
            "1: nobody made a bid (1 refused: its bid is not acceptable)");
    }

    [Fact]
    public async Task Agents_with_different_types_get_an_error_that_names_both()
    {
        AgentId echo = _swarm.Add("echo", () => new Echo<int>());
        _swarm.Add("asker", () => new Asker([echo], queries: 1));

        (await Should.ThrowAsync<SwarmFailedException>(RunAsync)).Message.ShouldContain(
            "asker calls for a Participant<Query, Offer, int>, but Echo<int> is a Participant<int, int, int>");
    }

    [Fact]
    public async Task Ordinary_values_arrive_as_they_were_sent()
    {
        var sent = new Mixed(
            1.10m, 0.1 + 0.2, double.PositiveInfinity, "“é”\n", (3, null), DayOfWeek.Friday, 90.Seconds(),
            new Vec3(1, 2, 3), new Sum(new Number(1), new Number(2)));

        (await EchoAsync(sent)).ResultOf<Mixed>("sender/1").ShouldBe(sent);
    }

    [Fact]
    public async Task Dictionaries_and_sets_arrive_sorted()
    {
        var sent = new Dictionary<string, HashSet<int>> { ["b"] = [10, 9], ["a"] = [1] };

        (await EchoAsync(sent)).ResultOf<Dictionary<string, int[]>>("sender/1").SelectMany(entry => entry.Value)
            .ShouldBe([1, 9, 10]);
    }

    [Fact]
    public async Task A_value_that_would_lose_data_is_refused() =>
        (await Should.ThrowAsync<SwarmFailedException>(() => EchoAsync(BigInteger.One))).Message
            .ShouldContain("BigInteger cannot be in an input, bid or result");

    /// <summary>The award and the result each carry the image once, also if that takes longer than a lease.</summary>
    [Theory]
    [InlineData(100_000, 0.1)]
    [InlineData(10_000_000, 10)]
    public async Task A_value_is_charged_to_the_bandwidth(int bytes, double seconds)
    {
        _swarm = new Swarm(seed: 1, new LinkSpec(1.Milliseconds()) { BitsPerSecond = 8_000_000 }) { HasActors = false };

        SwarmResult result = await EchoAsync(new Image(bytes));

        result.SimulatedTime.Seconds.ShouldBe(2 * seconds, tolerance: 0.02);
        result.Metrics["network.bytes"].ShouldBe(2.0 * bytes, tolerance: 10_000);
    }

    [Fact]
    public async Task Tasks_without_numbers_can_name_each_other_as_predecessors()
    {
        var cut = new TaskSpec("cut") { Duration = 10.Seconds() };
        var weld = new TaskSpec("weld") { Duration = 20.Seconds(), After = [cut.Id] };
        _swarm.AddTasks([weld, cut], _swarm.Add("worker", 2, _ => new Worker(1)));

        (await RunAsync()).Tasks.Select(task => (task.Name, (int)task.EndedAt.Seconds))
            .ShouldBe([("cut", 10), ("weld", 30)]);
    }

    [Fact]
    public async Task Spawned_initiators_give_numbers_that_no_other_gives()
    {
        IReadOnlyList<AgentId> experts = Experts(Usual with { Seconds = 1 });
        _swarm.Add("parent", () => new Parent(experts));

        (await RunAsync()).Tasks.Count(task => task.State == TaskState.Done).ShouldBe(9 * 3);
    }

    [Fact]
    public void A_typed_worker_can_be_tested_alone()
    {
        var test = new AgentHarness();
        AgentId asker = test.AddPeer("asker");
        test.Start(new Expert(Usual));

        test.Announce(asker, new TaskSpec("product"), new Query(6, 7));
        test.Award(asker, new TaskSpec("product"), new Query(6, 7));
        test.Advance(10.Seconds());

        test.Bids<Offer>().ShouldBe([Usual]);
        test.Results<int>().ShouldBe([42]);
    }

    [Fact]
    public void An_award_that_crosses_the_result_of_an_earlier_one_is_not_done_again()
    {
        var test = new AgentHarness();
        AgentId asker = test.AddPeer("asker");
        test.Start(new Echo<int>());
        var task = new TaskSpec(new TaskId(1), "echo");

        test.Award(asker, task, 7);
        test.Send(asker, new AcceptProposal(new ConversationId(asker, task.Id, 2), Round: 0, task, Attempt: 2));

        test.Results<int>().ShouldBe([7]);
    }

    [Fact]
    public void A_typed_manager_can_be_tested_with_a_worker_as_its_peer()
    {
        var test = new AgentHarness();
        AgentId expert = test.AddPeer("expert", new Expert(Usual));
        test.Start(new Asker([expert], queries: 1));

        test.Advance(11.Seconds());

        test.Events<Answered>().ShouldBe([new Answered(7, expert)]);
    }

    private IReadOnlyList<AgentId> Experts(params Offer[] offers) =>
        _swarm.Add("expert", offers.Length, i => new Expert(offers[i]));

    private Task<SwarmResult> EchoAsync<T>(T value)
    {
        AgentId echo = _swarm.Add("echo", () => new Echo<T>());
        _swarm.Add("sender", () => new Sender<T>(echo, () => value));
        return RunAsync();
    }

    private async Task<SwarmResult> RunAsync()
    {
        SwarmResult result = await _swarm.RunAsync(10.Minutes());
        result.Run.Violations.ShouldBeEmpty();
        return result;
    }

    private sealed record Query(int A, int B);

    private sealed record Offer(double Price, double Seconds, double Quality);

    private sealed record Answered(int Value, AgentId By) : DomainEvent;

    private sealed record Image(int SizeBytes) : IMessage;

    private abstract record Term;

    private sealed record Number(int Value) : Term;

    private sealed record Sum(Term Left, Term Right) : Term;

    private sealed record Mixed(
        decimal Price, double Share, double Limit, string Text, (int, int?) Pair, DayOfWeek Day, SimDuration? Time,
        Vec3 Place, Term Term);

    private sealed class Expert(Offer offer) : Participant<Query, Offer, int>
    {
        protected override Offer Bid(AgentContext context, Query input) => offer;

        protected override void OnAwarded(AgentContext context, Job<Query> job)
        {
            if (IsBusy)
            {
                Decline(context, job);
                return;
            }

            Work(context, job, offer.Seconds.Seconds(), result: job.Input.A * job.Input.B);
        }
    }

    private class Asker(IReadOnlyList<AgentId> experts, int queries) : Initiator<Query, Offer, int>(experts)
    {
        public string? Failure { get; private set; }

        public override void OnStart(AgentContext context)
        {
            for (int i = 1; i <= queries; i++)
            {
                Announce(context, new Query(i, 7));
            }
        }

        protected override double Score(Query input, Offer bid) =>
            bid.Quality > 0 ? bid.Price + bid.Seconds - (100 * bid.Quality) : double.PositiveInfinity;

        protected override void OnDone(AgentContext context, Query input, int result, AgentId by) =>
            context.Emit(new Answered(result, by));

        protected override void OnFailed(AgentContext context, Query input, Reason reason) =>
            Failure = $"{input.A}: {reason}";
    }

    private sealed class Chain(IReadOnlyList<AgentId> experts) : Asker(experts, queries: 0)
    {
        private int _bonus;

        public override void OnStart(AgentContext context)
        {
            TaskId first = Announce(context, new Query(6, 7));
            TaskId last = first;
            for (int factor = 2; factor <= 3; factor++)
            {
                last = Announce(context, after: last, answer => new Query(answer, factor));
            }

            Announce(context, after: [first, last], answers => new Query(answers[0] + _bonus, answers[1]));
            _bonus = 100;
        }
    }

    private sealed class Parent(IReadOnlyList<AgentId> experts) : Agent
    {
        public override void OnStart(AgentContext context)
        {
            for (int i = 0; i < 9; i++)
            {
                context.Spawn(new AgentBlueprint($"asker-{i}", () => new Asker(experts, queries: 3)));
            }
        }
    }

    private sealed class Echo<T> : Participant<T, int, T>
    {
        protected override int Bid(AgentContext context, T input) => 1;

        protected override void OnAwarded(AgentContext context, Job<T> job) => Complete(context, job, job.Input);
    }

    private sealed class Sender<T>(AgentId echo, Func<T> value) : Initiator<T, int, T>([echo])
    {
        public override void OnStart(AgentContext context) => Announce(context, value());

        protected override double Score(T input, int bid) => bid;

        protected override void OnDone(AgentContext context, T input, T result, AgentId by) =>
            context.FinishRun("done");
    }
}

using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Processes;
using Xunit;

namespace TaskSwarm.Library.Tests;

public sealed class ProcessTests
{
    private readonly Swarm _swarm = new(seed: 1, latency: 1.Milliseconds());

    [Fact]
    public async Task Two_places_serve_five_processes_in_the_order_of_their_requests()
    {
        Resource pickers = _swarm.AddResource("pickers", places: 2);
        _swarm.Add("robot", 5, i => new Customer(pickers, arrives: i.Seconds(), stays: 10.Seconds()));

        (await EndsAsync()).ShouldBe([10, 11, 20, 21, 30]);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_process_that_crashes_while_it_waits_gets_its_place_once_and_goes_on()
    {
        Resource pickers = _swarm.AddResource("pickers");
        IReadOnlyList<AgentId> robots = _swarm.Add("robot", 3, i => new Customer(pickers, i.Seconds(), 10.Seconds()));

        // The first is down while it works, the second when its turn comes.
        _swarm.Faults.Add(new Fault.Crash(robots[0], SimTime.FromSeconds(3), "x") { RepairAfter = 2.Seconds() });
        _swarm.Faults.Add(new Fault.Crash(robots[1], SimTime.FromSeconds(8), "x") { RepairAfter = 7.Seconds() });

        (await EndsAsync()).ShouldBe([10, 25, 35]);
    }

    /// <summary>The first has the only place from 0 s, and loses it at 4 s. The second then needs 10 s.</summary>
    [Theory]
    [InlineData("crashes")]
    [InlineData("crashes while it is silent")]
    [InlineData("stops")]
    [InlineData("throws")]
    [InlineData("throws after its release")]
    [InlineData("escalates")]
    [InlineData("releases while it is silent")]
    public async Task A_place_is_free_again_when_its_holder(string end)
    {
        var stop = new SupervisionPolicy { Directive = SupervisionDirective.Stop };
        var swarm = new Swarm(seed: 1, latency: 1.Milliseconds()) { OnError = ErrorPolicy.Restart, Supervision = stop };
        swarm.Squads.Add(
            new SquadSpec("quay", new() { Directive = SupervisionDirective.Escalate }) { OnEscalation = stop });
        Resource pickers = swarm.AddResource("pickers");
        string squad = end == "escalates" ? "quay" : SquadSpec.DefaultName;
        AgentId first = swarm.Add("first", () => new Told(me => me.Holding(pickers, end)), squad: squad);
        swarm.Add("second", () => new Customer(pickers, arrives: 1.Seconds(), stays: 10.Seconds()));
        if (end is "crashes" or "crashes while it is silent" or "escalates")
        {
            swarm.Faults.Add(new Fault.Crash(first, SimTime.FromSeconds(4), "x"));
        }

        if (end.EndsWith("silent", StringComparison.Ordinal))
        {
            swarm.Faults.Add(new Fault.Silence(first, SimTime.FromSeconds(2), SimTime.FromSeconds(6)));
        }

        SwarmResult result = await swarm.RunAsync(1.Minutes());

        Said(result).ShouldBe(["14 done 0"]);
        result.AgentOf<Stock>(pickers.Agent).Level.ShouldBe(1);
    }

    [Fact]
    public async Task A_process_that_is_lost_while_it_waits_gives_up_its_turn()
    {
        Resource pickers = _swarm.AddResource("pickers");
        IReadOnlyList<AgentId> robots = _swarm.Add("robot", 3, i => new Customer(pickers, i.Seconds(), 10.Seconds()));
        _swarm.Faults.Add(new Fault.Crash(robots[1], SimTime.FromSeconds(5), "x") { Permanent = true });

        (await EndsAsync()).ShouldBe([10, 20]);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task The_mean_wait_of_a_queue_is_that_of_Erlang_C()
    {
        Resource tellers = _swarm.AddResource("tellers", places: 2);
        var random = new TaskSwarm.Kernel.Random.RandomStream(1, 0);
        double at = 0;
        (double Arrives, double Stays)[] all =
            [.. Enumerable.Range(0, 8000).Select(_ => (at += random.NextExponential(60), random.NextExponential(60)))];
        _swarm.Add(
            "customer", all.Length, i => new Customer(tellers, all[i].Arrives.Seconds(), all[i].Stays.Seconds()));

        double[] ends = await EndsAsync();

        // With two tellers at half load a third of all wait, for 60 s on average.
        ((ends.Sum() - all.Sum(c => c.Arrives + c.Stays)) / all.Length).ShouldBe(20, 3);
    }

    [Fact]
    public async Task A_full_store_holds_up_its_producer_and_keeps_the_order_of_items()
    {
        Store shelf = _swarm.AddStore("shelf", capacity: 2);
        _swarm.Add("producer", () => new Producer(shelf));
        _swarm.Add("consumer", () => new Consumer(shelf));

        SwarmResult result = await _swarm.RunAsync(1.Minutes());

        Said(result).ShouldBe(
            ["0 put 1", "0 put 2", "10 put 3", "10 took 1", "20 put 4", "20 took 2", "30 took 3", "40 took 4"]);
    }

    [Fact]
    public async Task Who_takes_from_a_container_waits_until_it_holds_enough()
    {
        Container tank = _swarm.AddContainer("tank", capacity: 1);
        _swarm.Add("pump", () => new Told(me => me.Pumping(tank)));
        _swarm.Add("lorry", () => new Told(me => me.Loading(tank)));

        (await EndsAsync()).ShouldBe([10]);
    }

    [Fact]
    public async Task Messages_are_kept_during_other_steps_and_a_wait_for_one_can_run_out()
    {
        AgentId listener = _swarm.Add("listener", () => new Told(me => me.Listening()));
        _swarm.Add("talker", () => new Told(me => me.Talking(listener)));

        Said(await _swarm.RunAsync(1.Minutes())).ShouldBe(["5 talker 1", "7 talker 2", "11 nobody 0"]);
    }

    [Fact]
    public async Task A_task_goes_to_the_lowest_bid_and_is_awaited()
    {
        IReadOnlyList<AgentId> workers = _swarm.Add("worker", 3, i => new Worker(cost: 5 - i));
        _swarm.Add("buyer", () => new Told(me => me.Buying(workers)));

        Said(await _swarm.RunAsync(1.Minutes())).ShouldBe(["0 worker-3 3", "25 job 1", "25 Done 0"]);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(1)]
    [InlineData(7)]
    public void A_run_of_processes_is_the_same_if_it_is_restored_from_snapshots(int every)
    {
        Resource pickers = _swarm.AddResource("pickers");
        Store shelf = _swarm.AddStore("shelf", capacity: 1);
        IReadOnlyList<AgentId> workers = _swarm.Add("worker", 2, i => new Worker(cost: i));
        _swarm.Add("tangled", 3, _ => new Told(me => me.Tangled(pickers)));
        _swarm.Add("buyer", () => new Told(me => me.Buying(workers)));
        _swarm.Add("producer", () => new Producer(shelf));
        _swarm.Add("consumer", () => new Consumer(shelf));
        Simulation simulation = _swarm.Simulate(1.Minutes());
        var run = new RunCore(simulation, regions: 1);

        while (run.TryOpenWindow(out Window window))
        {
            SequentialHost.Step(run, window);
            run = window.Number % every == 0 ? Restored(run) : run;
        }

        run.Finish(interrupted: false).Digest.ShouldBe(SequentialHost.Run(simulation).Digest);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(false, "Told.Looping waits within a foreach, whose position a snapshot cannot keep: count with for")]
    [InlineData(true, "Told.Keeping holds the variable context across a step, which a snapshot cannot keep")]
    public void What_a_snapshot_cannot_keep_runs_without_one_and_is_named_in_it(bool keeps, string message)
    {
        _swarm.Add("odd", () => new Told(me => keeps ? me.Keeping() : me.Looping()));
        var run = new RunCore(_swarm.Simulate(1.Minutes()), regions: 1);
        run.TryOpenWindow(out Window window).ShouldBeTrue();
        SequentialHost.Step(run, window);

        Should.Throw<NotSupportedException>(() => Restored(run)).Message.ShouldStartWith(message);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(0, "makes a step and does not wait for it: write yield return before it")]
    [InlineData(1, "releases pickers, but holds no place of it")]
    [InlineData(2, "steps in no time: let its loop wait for something")]
    public async Task A_mistake_in_a_story_is_named(int mistake, string message)
    {
        Resource pickers = _swarm.AddResource("pickers");
        _swarm.Add("careless", () => new Told(me => me.Erring(mistake, pickers)));

        (await Should.ThrowAsync<SwarmFailedException>(() => _swarm.RunAsync(1.Minutes()))).Message.ShouldContain(
            message);
    }

    private static RunCore Restored(RunCore run)
    {
        var writer = new StateWriter();
        run.Capture(writer);
        return RunCore.Restore(run.Simulation, regions: 2, new StateReader(writer.ToArray()));
    }

    private static IEnumerable<string> Said(SwarmResult result) => result.Log.Where(r => r.Event is Heard)
        .Select(
            r => FormattableString.Invariant($"{r.Time.Seconds:0} {((Heard)r.Event).From} {((Heard)r.Event).Number}"));

    /// <summary>When each agent said that it was done, to the second, by agent.</summary>
    private async Task<double[]> EndsAsync() =>
    [
        .. (await _swarm.RunAsync(30.Days())).Log.Where(r => r.Event is Heard).OrderBy(r => r.Agent.Index)
            .Select(r => Math.Round(r.Time.Seconds)),
    ];
}

internal sealed class Customer(Resource counter, SimDuration arrives, SimDuration stays) : ProcessAgent
{
    protected override IEnumerable<Step> Life()
    {
        yield return Wait(arrives);
        yield return Use(counter, stays);
        Context.Emit(new Heard("done", 0));
    }
}

internal sealed class Producer(Store shelf) : ProcessAgent
{
    protected override IEnumerable<Step> Life()
    {
        for (int number = 1; number <= 4; number++)
        {
            yield return Put(shelf, new Ping(number));
            Context.Emit(new Heard("put", number));
        }
    }
}

internal sealed class Consumer(Store shelf) : ProcessAgent
{
    protected override IEnumerable<Step> Life()
    {
        while (true)
        {
            yield return Wait(10.Seconds());
            yield return Take(shelf);
            Context.Emit(new Heard("took", ((Ping)Message!).Number));
        }
    }
}

/// <summary>Lives one of its stories.</summary>
internal sealed class Told(Func<Told, IEnumerable<Step>> story) : ProcessAgent
{
    private readonly List<int> _drawn = [];

    public IEnumerable<Step> Pumping(Container tank)
    {
        for (int stroke = 0; stroke < 10; stroke++)
        {
            yield return Wait(1.Seconds());
            yield return Put(tank, 0.1);
        }
    }

    public IEnumerable<Step> Loading(Container tank)
    {
        yield return Take(tank, 1);
        Context.Emit(new Heard("done", 0));
    }

    public IEnumerable<Step> Talking(AgentId to)
    {
        Context.Send(to, new Ping(1));
        yield return Wait(7.Seconds());
        Context.Send(to, new Ping(2));
    }

    public IEnumerable<Step> Listening()
    {
        yield return Wait(5.Seconds());
        do
        {
            yield return Receive(within: 4.Seconds());
            Context.Emit(
                Message is Ping ping ? new Heard(Context.NameOf(Sender), ping.Number) : new Heard("nobody", 0));
        }
        while (Message is not null);
    }

    public IEnumerable<Step> Buying(IReadOnlyList<AgentId> workers)
    {
        var task = new TaskSpec(new TaskId(1), "job") { Duration = 25.Seconds() };
        yield return Tender(task, workers);
        Context.Emit(new Heard(Context.NameOf(Winner!.Value.Bidder), (int)Winner.Value.Cost));
        yield return Completion(task);
        Context.Emit(new Heard(Outcome.ToString(), 0));
    }

    /// <summary>Variables that are a field's list, each other's, captured by a lambda, and an inner story.</summary>
    public IEnumerable<Step> Tangled(Resource pickers)
    {
        List<int> alias = _drawn;
        List<int> own = [];
        List<int> same = own;
        foreach (int limit in new[] { 3, 5, 9 })
        {
            yield return Use(pickers, (1 + Random.NextInt(3)).Seconds());
            alias.Add(Random.NextInt(10));
            own.Add(limit);
            foreach (Step step in Pausing(limit))
            {
                yield return step;
            }

            Context.Emit(new Heard("sum", _drawn.Where(drawn => drawn < limit).Sum() + same.Count));
        }
    }

    public IEnumerable<Step> Holding(Resource pickers, string end)
    {
        yield return Request(pickers);
        yield return Wait(4.Seconds());
        if (end is "throws after its release" or "releases while it is silent")
        {
            Release(pickers);
        }

        if (end.StartsWith("throws", StringComparison.Ordinal))
        {
            throw new InvalidOperationException("jammed");
        }

        if (end == "stops")
        {
            Context.Stop("tired");
        }

        yield return Receive();
    }

    public IEnumerable<Step> Looping()
    {
        foreach (int seconds in new List<int> { 1, 2 })
        {
            yield return Wait(seconds.Seconds());
        }
    }

    public IEnumerable<Step> Keeping()
    {
        AgentContext context = Context;
        yield return Wait(1.Seconds());
        context.Emit(new Heard("done", 0));
    }

    public IEnumerable<Step> Erring(int mistake, Resource pickers)
    {
        if (mistake == 0)
        {
            Wait(1.Seconds());
        }

        if (mistake == 1)
        {
            Release(pickers);
        }

        while (true)
        {
            yield return Wait(SimDuration.Zero);
        }
    }

    protected override IEnumerable<Step> Life() => story(this);

    private IEnumerable<Step> Pausing(int tenths)
    {
        yield return Wait((tenths / 10.0).Seconds());
    }
}

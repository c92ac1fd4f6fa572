using Shouldly;
using TaskSwarm.Kernel.Runs;
using Xunit;

namespace TaskSwarm.Library.Tests;

/// <summary>What would make runs differ in silence is an error that names the remedy.</summary>
public sealed class TrapTests
{
    [Fact]
    public async Task A_context_cannot_be_used_after_the_run()
    {
        AgentContext? kept = null;
        var swarm = new Swarm(seed: 1, 10.Milliseconds());
        swarm.Add("keeper", () => new Scripted { Start = context => kept = context });
        await swarm.RunAsync(1.Seconds());
        Should.Throw<InvalidOperationException>(() => kept!.Emit(new Heard("late", 1)))
            .Message.ShouldContain("call context.Schedule(delay, tag) and go on in OnTimer");
        Should.Throw<InvalidOperationException>(() => kept!.Now);
    }

    [Fact]
    public async Task A_context_cannot_be_used_in_a_later_reaction()
    {
        AgentContext? kept = null;
        var swarm = new Swarm(seed: 1, 10.Milliseconds());
        swarm.Add("keeper", () => new Scripted
        {
            Start = context => (kept = context).Send(context.Self, new Ping(1)),
            Message = (_, _, _) => kept!.Emit(new Heard("late", 1)),
        });
        (await Should.ThrowAsync<SwarmFailedException>(() => swarm.RunAsync(1.Seconds())))
            .Message.ShouldContain("used after its reaction");
    }

    [Fact]
    public async Task A_context_cannot_act_on_another_thread()
    {
        Exception? error = null;
        var swarm = new Swarm(seed: 1, 10.Milliseconds());
        swarm.Add("keeper", () => new Scripted
        {
            Start = context =>
            {
                var other = new Thread(() => error = Record.Exception(() => context.Emit(new Heard("beside", 1))));
                other.Start();
                other.Join();
            },
        });
        (await swarm.RunAsync(1.Seconds())).Log.ShouldBeEmpty();
        error.ShouldBeOfType<InvalidOperationException>();
    }

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    public async Task A_list_that_agents_share_and_change_is_refused(int threads)
    {
        List<int> log = [];
        string message = await RefusalAsync(threads, log, static list => list.Add(1));
        message.ShouldStartWith("node-01 and node-02 share one List<int>, by ");
        message.ShouldContain("Give each agent its own");
    }

    [Fact]
    public async Task A_shared_array_and_a_shared_object_are_watched_too()
    {
        (await RefusalAsync(1, new double[1], static numbers => numbers[0]++)).ShouldContain("one double[]");
        (await RefusalAsync(1, new Purse(), static purse => purse.Coins++)).ShouldContain("one Purse");
    }

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    public async Task Agents_that_each_write_their_own_slot_get_a_warning_and_their_result(int threads)
    {
        int[] squares = new int[4];
        Purse[] purses = [new(), new(), new(), new()];
        var swarm = new Swarm(seed: 1, 10.Milliseconds()) { Threads = threads };
        swarm.Add("node", 4, i => new Holder<int[]>(squares, slots => slots[i] = i * i));
        swarm.Add("saver", 4, i => new Holder<Purse[]>(purses, slots => slots[i].Coins += i));

        SwarmResult result = await swarm.RunAsync(1.Seconds());

        squares.ShouldBe([0, 1, 4, 9]);
        purses.Select(purse => purse.Coins).ShouldBe([0, 1, 2, 3]);
        result.Run.Reader<ITroubleSource>()!.Troubles.ShouldHaveSingleItem().ShouldContain("share one int[]");
    }

    [Fact]
    public async Task What_is_shared_deep_inside_is_found()
    {
        var purse = new Purse();
        var swarm = new Swarm(seed: 1, 10.Milliseconds());
        swarm.Add("node", 2, _ => new Holder<List<(int, Purse)>>([(1, purse)], static list => list[0].Item2.Coins++));
        (await Should.ThrowAsync<InvalidOperationException>(() => swarm.RunAsync(1.Seconds())))
            .Message.ShouldContain("one Purse");
    }

    [Fact]
    public async Task What_agents_only_read_may_be_shared()
    {
        (List<int> list, int[] array, Dictionary<int, string> names) = ([1], [1], new() { [1] = "one" });
        var swarm = new Swarm(seed: 1, 10.Milliseconds());
        swarm.Add("list", 2, _ => new Holder<List<int>>(list, static l => l.Sum().ShouldBe(1)));
        swarm.Add("array", 2, _ => new Holder<int[]>(array, static a => a[0].ShouldBe(1)));
        swarm.Add("map", 2, _ => new Holder<Dictionary<int, string>>(names, static m => m.Keys.Count.ShouldBe(1)));
        swarm.Add("group", 2, _ => new Holder<IReadOnlyList<AgentId>>(swarm.Group("map"), static _ => { }));
        swarm.Add("own", 2, _ => new Holder<List<int>>([], static own => own.Add(1)));
        (await swarm.RunAsync(1.Seconds())).EventCount.ShouldBe(10);
    }

    private static async Task<string> RefusalAsync<T>(int threads, T shared, Action<T> change)
    {
        var swarm = new Swarm(seed: 1, 10.Milliseconds()) { Threads = threads };
        swarm.Add("node", 20, _ => new Holder<T>(shared, change));
        return (await Should.ThrowAsync<InvalidOperationException>(() => swarm.RunAsync(1.Seconds()))).Message;
    }

    private sealed class Purse
    {
        public int Coins { get; set; }
    }

    private sealed class Holder<T>(T held, Action<T> use) : Agent
    {
        public override void OnStart(AgentContext context) => use(held);
    }
}

using Shouldly;
using Xunit;

namespace TaskSwarm.Library.Tests;

/// <summary>Short forms of what programs often do.</summary>
public sealed class ShortcutTests
{
    private static readonly TaskSpec[] Chores =
        [.. Enumerable.Range(1, 4).Select(i => new TaskSpec(new TaskId(i), $"chore-{i}") { Duration = 1.Seconds() })];

    [Fact]
    public async Task Neighbours_are_those_of_a_type_with_the_nearest_first()
    {
        var swarm = new Swarm(seed: 1, 10.Milliseconds());
        swarm.Add("worker", 3, _ => new Worker(1), position: i => new Vec3(6 - (2 * i), 0, 0));
        swarm.Add("other", () => new Scripted(), position: new Vec3(1, 0, 0));
        string[] seen = [];
        swarm.Add(
            "watcher",
            () => new Scripted { Start = c => seen = [.. c.Neighbours<Worker>(5).Select(n => c.NameOf(n.Id))] },
            position: Vec3.Zero);
        await swarm.RunAsync(1.Seconds());
        seen.ShouldBe(["worker-3", "worker-2"]);
    }

    [Fact]
    public async Task An_agent_without_a_position_is_told_how_to_get_one()
    {
        var swarm = new Swarm(seed: 1, 10.Milliseconds());
        swarm.Add("watcher", () => new Scripted { Start = context => context.Neighbours<Agent>(5) });
        (await Should.ThrowAsync<SwarmFailedException>(() => swarm.RunAsync(1.Seconds())))
            .Message.ShouldMatch("in ShortcutTests.cs line .* give Add a position");
    }

    [Fact]
    public async Task Timers_need_no_record_and_take_a_TimeSpan()
    {
        var swarm = new Swarm(seed: 1, TimeSpan.FromMilliseconds(10));
        swarm.Add("sleeper", () => new Sleeper());
        SwarmResult result = await swarm.RunAsync(TimeSpan.FromMinutes(1));
        result.LogOf<Heard>().Select(e => (e.Time.Seconds, e.Event.From)).ShouldBe([(1.5, ""), (2, "alarm")]);
    }

    [Fact]
    public async Task Tasks_can_be_added_with_time_for_slow_bids()
    {
        var swarm = new Swarm(seed: 1, 2.Seconds());
        var options = new ContractNetOptions { ReplyWithin = 5.Seconds(), Heartbeat = 10.Seconds() };
        swarm.AddTasks(Chores, swarm.Add("worker", 2, _ => new Bidder(options, bids: true)), options);
        (await swarm.RunAsync(1.Hours())).Summary.ShouldContain("4 of 4 done");
    }

    [Fact]
    public async Task Participants_need_the_heartbeats_that_the_tasks_were_added_with()
    {
        var swarm = new Swarm(seed: 1, 10.Milliseconds());
        swarm.AddTasks(
            Chores, swarm.Add("worker", 2, _ => new Worker(1)), new ContractNetOptions { Heartbeat = 9.Seconds() });
        (await Should.ThrowAsync<InvalidOperationException>(() => swarm.RunAsync(1.Hours())))
            .Message.ShouldContain("class Worker(ContractNetOptions options) : Participant(options)");
    }

    [Fact]
    public async Task The_summary_says_why_tasks_were_given_up()
    {
        var swarm = new Swarm(seed: 1, 10.Milliseconds());
        swarm.AddTasks(Chores, swarm.Add("worker", 2, _ => new Bidder(null, bids: false)));
        (await swarm.RunAsync(1.Hours())).Summary
            .ShouldMatch(@"not done  4 failed, .*nobody made a bid.* \(chore-1, chore-2, chore-3 and 1 more\)");
    }

    private sealed class Bidder(ContractNetOptions? options, bool bids) : Participant(options)
    {
        protected override BidDecision Bid(AgentContext context, TaskSpec task) =>
            bids ? BidDecision.Propose(1) : BidDecision.Refuse("tired");
    }

    private sealed class Sleeper : Agent
    {
        public override void OnStart(AgentContext context)
        {
            context.Schedule(TimeSpan.FromSeconds(1.5));
            context.Schedule(2.Seconds(), "alarm");
        }

        public override void OnTimer(AgentContext context, IMessage tag) =>
            context.Emit(new Heard(((NamedTimer)tag).Name, 0));
    }
}

using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.Kernel.Negotiation;

public sealed class ReplyTimeTests
{
    private static readonly ContractNetOptions Usual = new();

    private static readonly LinkSpec RarelyLossy = new(Stage.For(0.01)) { Loss = 1e-9 };

    private static readonly AgentBlueprint Mute = Stage.Actor("mute", () => new Scripted());

    [Fact]
    public void On_a_lossy_link_a_missing_answer_costs_one_more_round_trip()
    {
        AgentBlueprint rival = Market.Worker("rival", 2, 0.005, Usual, watched: false);

        AwardTimes(Stream(Usual, 1, 1, Worker(), rival, Mute) with { Link = RarelyLossy }).ShouldBe([1.04]);
    }

    [Fact]
    public void On_a_lossy_link_a_lone_bid_wins_after_three_more_calls_to_the_silent_agent() =>
        AwardTimes(Stream(Usual, 1, 1, Worker(), Mute) with { Link = RarelyLossy }).ShouldBe([1 + (4 * 0.04)], 1e-9);

    [Theory]
    [InlineData(0)]
    [InlineData(100_000)]
    public void A_stated_timeout_holds_exactly(long bitsPerSecond) =>
        AwardTimes(Stream(Market.Options, 1, 1, Worker(), Mute) with
        {
            Link = RarelyLossy with { BitsPerSecond = bitsPerSecond },
        }).ShouldBe([1.5]);

    [Fact]
    public void On_a_reliable_link_only_the_first_call_waits_long_for_a_mute_agent() =>
        AwardTimes(Stream(Usual, 2, 1, Worker(), Mute)).ShouldBe([1.5, 2.04]);

    [Fact]
    public void The_next_call_reveals_that_a_prompt_bidder_is_cut_off()
    {
        var cut = new LinkCut(Stage.At(0.95), Stage.At(50), new HashSet<AgentId> { Stage.Id(2) });
        AwardTimes(Stream(Usual, 11, 0.1, Worker(), Market.Refuser("cut", "full")) with { Cuts = [cut] })[9]
            .ShouldBe(1.1, tolerance: 0.001);
    }

    [Theory]
    [InlineData(0.3, 1)]
    [InlineData(2, 0)]
    public void A_bidder_that_takes_time_is_late_at_most_once(double seconds, int inFirstRound)
    {
        AgentBlueprint slow = Stage.Actor("slow", () => new Scripted
        {
            Message = (_, context, _, message) =>
            {
                if (message is CallForProposals call)
                {
                    context.Schedule(Stage.For(seconds), new Refuse(call.Conversation, call.Round, "full"));
                }
            },
            Timer = (_, context, answer) => context.Send(Stage.Id(0), answer),
        });
        Stream(Usual, 4, 5, Worker(), slow).Run().Of<RoundDecided>().Select(round => round.Refusals)
            .ShouldBe([inFirstRound, 1, 1, 1]);
    }

    [Theory]
    [InlineData(0.0001)]
    [InlineData(0.25)]
    [InlineData(1.2)]
    [InlineData(5)]
    public void No_latency_makes_a_bid_late_or_ends_a_lease(double seconds)
    {
        var link = new LinkSpec(Stage.For(seconds)) { Jitter = Stage.For(seconds / 2) };
        StageRun run = (Stream(Usual, 2, 1, Worker(seconds: 20)) with { Link = link }).Run();
        run.Of<BidCameLate>().ShouldBeEmpty();
        run.Of<TaskReannounced>().ShouldBeEmpty();
        run.Result.Ledger.Done.ShouldBe(2);
    }

    /// <summary>The call is sent at 1 s, the bid 10 ms later, then the award, and the result after 5 ms of work.
    /// </summary>
    [Theory]
    [InlineData(1)]
    [InlineData(1.01)]
    [InlineData(1.02)]
    [InlineData(1.035)]
    public void Any_lost_message_is_made_up_for_within_three_round_trips(double lostAt)
    {
        var cut = new LinkCut(
            Stage.At(lostAt - 0.001), Stage.At(lostAt + 0.001), new HashSet<AgentId> { Stage.Id(1) });
        StageRun run = (Stream(Usual, 1, 1, Worker()) with { Link = RarelyLossy, Cuts = [cut] }).Run();
        run.Of<TaskStarted>().Count.ShouldBe(1);
        run.When<TaskCompleted>().Single().Seconds.ShouldBeInRange(1.046, 1.105);
    }

    private static double[] AwardTimes(Stage stage) =>
        [.. stage.Run().When<TaskAwarded>().Select(award => award.Seconds)];

    private static AgentBlueprint Worker(double seconds = 0.005) =>
        Market.Worker("worker", 1, seconds, Usual, watched: false);

    private static Stage Stream(ContractNetOptions options, int tasks, double every, params AgentBlueprint[] agents) =>
        Market.Of(
            options,
            (_, context) =>
            {
                foreach (int task in Enumerable.Range(1, tasks))
                {
                    Market.Caller.At(context, task * every, (me, later) => me.Net.Announce(later, Market.Job(task)));
                }
            },
            agents);
}

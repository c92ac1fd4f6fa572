using Shouldly;
using TaskSwarm.Actors;
using TaskSwarm.Crews;
using TaskSwarm.Crews.Agents;
using TaskSwarm.Crews.Passes;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Tests.AllKinds.Protocols;
using TaskSwarm.Tests.Kernel.Agents;
using Xunit;

namespace TaskSwarm.Tests.Crews;

/// <summary>Laws of robots, units and machines that only bid, on <see cref="BiddingCrews"/>.</summary>
[Trait("Category", "Long")]
public sealed class CrewBiddingLaws
{
    [Fact]
    public void No_law_is_broken_and_every_task_comes_to_an_end_under_any_fault() =>
        LawCases.ForSeeds(90, seed => CrewLaws.Check(BiddingCrews.Harsh(seed)));

    [Fact]
    public void Only_prices_times_sets_of_tasks_and_progress_reach_the_dispatcher() => LawCases.ForSeeds(60, seed =>
    {
        var sent = new SentMessages("agent") { To = CrewAgents.DispatcherId };

        Simulation crew = BiddingCrews.Harsh(seed, hasDirectory: seed % 3 == 0);

        RunResult run = SequentialHost.Run(new RunCore(crew, regions: 1) { Tap = sent });

        sent.Messages.Where(message => !IsPublic(message)).Select(message => message.GetType()).ShouldBeEmpty();
        new CrewSummaryRules().Planning(run.Metrics).ShouldBe("bids only");
    });

    [Fact]
    public void An_agent_that_bids_a_thousand_times_its_cost_gets_no_task() => LawCases.ForSeeds(60, LiarShouldLose);

    /// <summary>In these crews, a call for a task or for a team first hears too few honest bids.</summary>
    [Theory]
    [InlineData(218)]
    [InlineData(853)]
    public void Lost_bids_do_not_let_a_liar_win(int seed) => LiarShouldLose(seed);

    [Fact]
    public void A_crew_captured_in_any_window_is_restored_whole() => LawCases.ForSeeds(16, seed =>
        CaptureCheck.Run(BiddingCrews.Harsh(seed), n => n % (7 + (seed % 50)) == 0, StateFieldSelector.IsTransient)
            .ShouldBeEmpty());

    [Fact]
    public void The_digest_is_the_same_on_all_hosts() => LawCases.ForSeeds(12, seed =>
    {
        Simulation simulation = BiddingCrews.Harsh(seed);
        string digest = SequentialHost.Run(simulation).Digest;
        SequentialHost.Run(Forgetful.Of(simulation)).Digest.ShouldBe(digest);
        ActorHost.Run(new RunCore(simulation, 3), new ActorHostOptions { Workers = 2 }).Digest.ShouldBe(digest);
    });

    private static void LiarShouldLose(int seed) => CrewLaws.Check(BiddingCrews.WithLiar(seed)).Ledger.Tasks
        .ShouldAllBe(task => task.State == TaskState.Done && task.Holder.Index != 1);

    private static bool IsPublic(IMessage message) => message switch
    {
        Propose bid => bid.Terms == new BidTerms { Start = bid.Terms?.Start, End = bid.Terms?.End },
        PassesOpened or PassBidsMade or QueueNoticeHeard => true,

        // Progress, and the times that the worker expects.
        WorkStarted or StillWaiting or ArrivalExpected or ProgressAnswer or PartDone => true,
        TimesExpected expected => SentMessages.IsSet(expected.Times.Select(times => times.Task.Number)),
        JournalClaim or Fetch or FetchRest or WhereIs or TeamBroken => true,
        ParticipantHeartbeat beat => beat.Description
            is null or { Place: null, Speed: double.PositiveInfinity, WorkRate: double.PositiveInfinity },
        INegotiationWrapper wrapper => IsPublic(wrapper.Content),
        RelayedResult relayed => IsPublic(relayed.Result),
        UnansweredHeartbeat again => IsPublic(again.Heartbeat),
        _ => SentMessages.IsPublic(message),
    };
}

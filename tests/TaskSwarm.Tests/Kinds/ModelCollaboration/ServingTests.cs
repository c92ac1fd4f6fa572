using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.ModelCollaboration.Serving;
using TaskSwarm.Tests.AllKinds;
using TaskSwarm.Tests.Kernel.Runs;
using Xunit;

namespace TaskSwarm.Tests.Kinds.ModelCollaboration;

public sealed class ServingTests
{
    private const string Pair =
        "[{ name: small, hidden: [], images: 30, cases: { count: 60, rate: 5 } }, { name: large, price: 1 }]";

    [Theory]
    [InlineData("price: 0, accuracy: 100", 1)]
    [InlineData("price: 100, accuracy: 1", 0)]
    public void A_case_goes_to_whom_the_weights_prefer(string weights, double offloaded)
    {
        var run = CollaborationRun.RunProtocol(
            "serving", Pair, $"weights: {{ latency: 0, {weights} }}, epochs: 5", split: "whole");

        run.Metric("serving.cases.decided").ShouldBe(60);
        run.Metric("serving.offloaded.ratio").ShouldBe(offloaded);
    }

    /// <summary>A member counts as failed after 4 s, long before the deadline of a minute.</summary>
    [Fact]
    public void A_case_is_decided_by_the_predictions_that_have_come_once_all_other_members_have_failed()
    {
        var run = CollaborationRun.RunProtocol(
            "serving", Pair, "opinions: 2, epochs: 1", "faults: [{ at: 0s, crash: large, permanent: true }]", "whole");

        run.Metric("serving.cases.decided").ShouldBe(60);
        run.Of<CaseDecided>().ShouldAllBe(decided => decided.Opinions == 1 && decided.Seconds < 10);
    }

    /// <summary>50 MB take 400 s at 1 Mbit/s, which is far longer than a lease.</summary>
    [Fact]
    public void An_award_that_is_still_being_transferred_is_not_taken_back()
    {
        const string members =
            "[{ name: camera, hidden: [], speed: 0.001, images: 50, cases: { count: 1, rate: 1 } }, { name: cloud }]";
        const string large = "caseBytes: 50000000, patience: 20min, deadline: 30min, weights: { accuracy: 1000 }";

        var run = CollaborationRun.RunProtocol(
            "serving", members, $"first: bids, {large}", "network: { bandwidth: 1Mbit/s }", split: "whole");

        run.Metric("serving.offloaded.ratio").ShouldBe(1);
        run.Of<TaskAwarded>().ShouldHaveSingleItem();
    }

    /// <summary>The twins differ only by chance, and time costs nothing.</summary>
    [Fact]
    public void A_case_does_not_leave_its_member_for_an_advantage_below_the_error_of_the_estimate()
    {
        const string members = "[{ name: twin, count: 2, hidden: [], cases: { count: 10, rate: 5 } }]";

        var run = CollaborationRun.RunProtocol(
            "serving", members, "weights: { latency: 0 }, epochs: 5", split: "whole");

        run.Of<ServerReady>().Select(ready => ready.HeldOutAccuracy).Distinct().Count().ShouldBe(2);
        run.Metric("serving.offloaded.ratio").ShouldBe(0);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_rush_of_cases_that_is_restored_from_snapshots_equals_the_uninterrupted_run()
    {
        const string text = """
            taskswarm: 1
            kind: model-collaboration
            name: rush
            duration: 1h
            network: { latency: 20ms }
            data: { source: mnist-2000 }
            members: [{ name: desk, count: 4, hidden: [], images: 10, speed: 0.001, cases: { count: 8, rate: 50 } }]
            collaboration: { protocol: serving, epochs: 1 }
            """;

        SnapshotLaws.ShouldBeSame(Snapshots.Run(TextRuns.Load(text), every: 5, 1, 2), TextRuns.Run(text));
    }

    /// <summary>A prediction takes most of a second, and all cases arrive before the first bid.</summary>
    [Fact]
    public void Thirty_two_cases_at_once_go_to_eight_equal_members_four_each()
    {
        const string model = "hidden: [], images: 10, speed: 0.00002";
        const string members = $"[{{ name: desk, {model}, cases: {{ count: 32, rate: 1000000 }} }},"
            + $" {{ name: server, count: 7, {model} }}]";

        var run = CollaborationRun.RunProtocol("serving", members, "weights: { accuracy: 0 }");

        run.Of<TaskAwarded>().CountBy(award => award.Winner).Select(won => won.Value).ShouldBe(Enumerable.Repeat(4, 8));
    }

    /// <summary>Twenty desks get five cases each within some milliseconds, so that all bids are equal. Each alone would
    /// give one to each of the first five members, which would get 20; an even share is 5.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void Front_ends_that_call_at_once_do_not_all_choose_the_same_members()
    {
        const string members =
            "[{ name: desk, count: 20, hidden: [], images: 10, speed: 0.00002, cases: { count: 5, rate: 500 } }]";

        var run = CollaborationRun.RunProtocol(
            "serving", members, "weights: { accuracy: 0 }", "network: { latency: 20ms }");

        run.Of<TaskAwarded>().CountBy(award => award.Winner).Max(won => won.Value).ShouldBeLessThanOrEqualTo(12);
    }

    /// <summary>A prediction takes 0.78 s and cases come twice as fast, so the last ones wait for over 5 s.</summary>
    [Fact]
    public void A_member_is_not_overdue_for_the_backlog_that_it_has_stated()
    {
        const string members =
            "[{ name: desk, hidden: [], images: 10, speed: 0.00002, cases: { count: 20, rate: 2.5 } }]";

        var run = CollaborationRun.RunProtocol("serving", members, "patience: 3s");

        run.Metric("serving.latency.seconds.max").ShouldBeGreaterThan(5);
        run.Of<TaskReannounced>().ShouldBeEmpty();
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("opinions: 1", "", 7)]
    [InlineData("opinions: 1", "allocation: { directory: none }", 36)]
    [InlineData("opinions: 2", "", 36)]
    public void A_large_ensemble_calls_three_of_each_group_and_itself_for_a_single_opinion(
        string opinions, string more, int most)
    {
        const string members = "[{ name: desk, count: 12, hidden: [], images: 10, cases: { count: 3, rate: 5 } },"
            + " { name: server, count: 24, hidden: [], images: 10 }]";

        var run = CollaborationRun.RunProtocol("serving", members, opinions, more);

        run.Metric("serving.cases.decided").ShouldBe(36);
        run.Metric("failures.false.alarms").ShouldBe(0);
        run.Of<RoundDecided>().Max(round => round.Called).ShouldBeInRange(most - 1, most);
    }

    [Fact]
    public void Every_member_is_called_by_some_front_end_that_watches_it() => LawCases.ForSeeds(50, seed =>
    {
        var random = new RandomStream((ulong)seed, "panels", "sizes");
        int[] groups = [.. Enumerable.Range(0, 1 + random.NextInt(4)).Select(_ => 1 + random.NextInt(60))];
        double[] rates = [.. Enumerable.Range(0, 1 + random.NextInt(20)).Select(_ => random.NextUniform(0.1, 9))];
        var panels = new MemberPanels(groups, rates, 1 + random.NextInt(9));

        var all = new SortedSet<int>();
        for (int front = 0; front < rates.Length; front++)
        {
            AgentId[] called =
                [.. Enumerable.Range(0, 60).SelectMany(turn => panels.ToCall(front, turn, 0, _ => true))];
            called.Distinct().ShouldBe(panels.Of(front), ignoreOrder: true);
            all.UnionWith(called.Select(member => member.Index));
        }

        all.ShouldBe(Enumerable.Range(0, groups.Sum()));
    });

    [Fact]
    public void Members_outside_the_panel_replace_those_that_have_failed()
    {
        var panels = new MemberPanels([10], [.. Enumerable.Repeat(1.0, 10)], called: 2);

        panels.ToCall(front: 8, turn: 0, before: 0, member => member.Index < 8).Select(m => m.Index).ShouldBe([0, 1]);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(1)]
    [InlineData(2)]
    public void Every_case_ends_although_predictions_come_after_their_task_was_withdrawn(int opinions)
    {
        const string members = "[{ name: desk, hidden: [], images: 10, price: 9, cases: { count: 60, rate: 5 } },"
            + " { name: far, count: 2, hidden: [], images: 10 }]";

        var run = CollaborationRun.RunProtocol(
            "serving", members, $"opinions: {opinions}, weights: {{ price: 9 }}, patience: 150ms, deadline: 2s",
            "network: { latency: 50ms, jitter: 50ms, loss: 20% }");

        run.Of<CaseDecided>().Count().ShouldBe(60);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_busy_server_loses_cases_to_slower_ones_that_are_free()
    {
        const string servers =
            "[{ name: desk, hidden: [], speed: 0.00001, cases: { count: 60, rate: 50 } },"
            + " { name: fast, count: 1, speed: 0.0005 }, { name: slow, count: 2, speed: 0.0002 }]";

        var run = CollaborationRun.RunProtocol(
            "serving", servers, "weights: { latency: 1, accuracy: 0 }, patience: 1h, deadline: 1h", split: "whole");

        int[] winners = [.. run.Of<OpinionGiven>().GroupBy(o => o.Task).Select(g => g.Count())];
        winners.ShouldAllBe(w => w == 1);
        run.Events.Where(e => e.Event is OpinionGiven).Select(e => e.Agent.Index).Distinct().Count()
            .ShouldBeGreaterThanOrEqualTo(3);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(8)]
    [MoreData(9)]
    [MoreData(10)]
    public void The_team_of_the_clinic_beats_its_best_member(int seed)
    {
        var run = CollaborationRun.RunShipped("clinic", $"seed={seed}");

        run.Metric("serving.gain.points").ShouldBeGreaterThan(0);
        run.Metric("serving.cases.undecided").ShouldBe(0);
    }

    /// <summary>Each case gets exactly one decision, whatever messages are lost.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Every_case_is_decided_once_although_messages_are_lost_and_members_drop_out(int seed)
    {
        var run = CollaborationRun.RunProtocol(
            "serving",
            "[{ name: desk, count: 2, cases: { count: 40, rate: 2 } }, { name: model, count: 3, dropOut: 20% }]",
            "opinions: 3, confidence: 99%, patience: 2s, deadline: 30s",
            "network: { latency: 20ms, jitter: 20ms, loss: 10% }", "whole", seed);

        run.Of<CaseCame>().Count().ShouldBe(80);
        run.Events.Where(e => e.Event is CaseDecided)
            .Select(e => (e.Agent, ((CaseDecided)e.Event).Case)).Distinct().Count().ShouldBe(80);
        run.Of<CaseDecided>().Count().ShouldBe(80);
        run.Of<CaseDecided>().ShouldAllBe(d => d.Seconds <= 30.001 && d.Opinions <= 3);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Work_of_a_crashed_server_is_given_to_another()
    {
        var run = CollaborationRun.RunProtocol(
            "serving",
            "[{ name: desk, hidden: [], speed: 1e-6, cases: { count: 50, rate: 20 } },"
            + " { name: model, count: 2, speed: 0.0002 }]",
            "weights: { latency: 1, accuracy: 0 }, patience: 1h, deadline: 1h, epochs: 1",
            "faults: [{ at: 35min, crash: model-1, permanent: true }]", "whole");

        run.Of<FailureDetected>().Count().ShouldBe(1);
        run.Metric("failures.recovered").ShouldBe(1);
        run.Metric("serving.cases.decided").ShouldBe(50);
        run.Metric("serving.cases.undecided").ShouldBe(0);
    }

    /// <summary>Where the award to the last member that has not answered is lost, it is asked again.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("seed=5")]
    [MoreData("allocation.directory.first=3")]
    public void A_lost_message_does_not_cost_an_opinion_that_somebody_can_give(string change)
    {
        var run = CollaborationRun.RunShipped("clinic", change);

        run.Of<TaskReannounced>().ShouldNotBeEmpty();
        run.Of<TaskFailed>().ShouldBeEmpty();
        run.Of<TaskExpired>().ShouldBeEmpty();
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_member_that_disagrees_too_often_is_no_longer_asked()
    {
        var run = CollaborationRun.RunShipped("clinic");

        MemberDistrusted distrusted = run.Of<MemberDistrusted>().First();
        distrusted.Member.Index.ShouldBe(6, "the quack");
        distrusted.Agreed.ShouldBeLessThan((int)(0.4 * distrusted.Asked) + 1);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Opinions_are_negotiated_by_contract_net()
    {
        var run = CollaborationRun.RunShipped("edge-cloud");

        run.Of<TaskAnnounced>().Count().ShouldBe(480);
        run.Of<TaskCompleted>().Count().ShouldBe(480);
        run.Metric("serving.offloaded.ratio").ShouldBeInRange(0.05, 0.999);
    }

    /// <summary>The detector was exported by PyTorch; the model of old telephones only guesses.</summary>
    [SkippableFact]
    [Trait("Category", "Long")]
    public void A_pretrained_model_serves_cases_where_that_costs_least()
    {
        Needs.DataSet("silero-vad");
        var run = CollaborationRun.RunShipped("on-hold");

        double[] accuracies = [.. run.Of<ServerReady>().Select(ready => ready.Accuracy)];
        accuracies.Count(accuracy => accuracy > 0.95).ShouldBe(5);
        accuracies.Min().ShouldBeLessThan(0.7);
        run.Metric("serving.accuracy").ShouldBeGreaterThan(0.95);
        run.Metric("serving.offloaded.ratio").ShouldBeInRange(0.2, 0.9);
    }
}

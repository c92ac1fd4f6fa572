using Shouldly;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;
using Xunit;

namespace TaskSwarm.Cluster.Tests;

/// <summary>Where the attempts at a trial are made. Each node has one core, and answers at once.</summary>
public sealed class TrialDispatchTests
{
    private const long Gigabyte = 1 << 30;

    private static readonly TrialTrouble Crash = new("crashed");

    private readonly List<(string Node, MakeTrial Order)> _attempts = [];
    private QueuedJob _job = null!;
    private TrialDispatch _dispatch = null!;

    [Theory]
    [InlineData("a")]
    [InlineData("ab")]
    [InlineData("abcd")]
    public void No_trial_fails_beside_a_sound_node_and_the_sick_ones_are_left_out(string sick)
    {
        string[] nodes = [.. sick.Select(static name => $"{name}"), "z"];

        Run(trials: 40, nodes.ToDictionary(node => node, _ => Gigabyte), (node, _) => node == "z" ? null : Crash);

        _job.Unsaved.Count.ShouldBe(40);
        _job.Unsaved.ShouldAllBe(result => result.Value.IsComplete && result.Value.Origin!.Node == "z");
        _dispatch.LeftOut.Count().ShouldBe(sick.Length);
        _job.Notes.ShouldContain(
            "Node a is left out: 3 trials in a row failed there and succeeded elsewhere (crashed).");
    }

    [Theory]
    [InlineData("a", "crashed in two attempts on a")]
    [InlineData("ab", "crashed in two attempts on a and b")]
    [InlineData("abcd", "crashed in three attempts on a and b and c")]
    public void A_trial_that_crashes_everywhere_fails_and_costs_no_node(string nodes, string reason)
    {
        Run(trials: 1, nodes.ToDictionary(node => $"{node}", _ => Gigabyte), (_, _) => Crash);

        _job.Unsaved.ShouldHaveSingleItem().Value.Reason.ShouldBe(reason);
        _dispatch.LeftOut.ShouldBeEmpty();
    }

    [Fact]
    public void A_trial_that_lacks_memory_moves_to_the_node_that_has_more()
    {
        var heaps = new Dictionary<string, long> { ["a"] = Gigabyte, ["b"] = Gigabyte, ["c"] = 8 * Gigabyte };

        Run(trials: 1, heaps, (node, _) => node == "c" ? null : new("out of memory", StarvedAt: Gigabyte));

        _attempts.Select(attempt => (attempt.Node, attempt.Order.StarvedAt)).ShouldBe([("a", 0), ("c", Gigabyte)]);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Trials_that_all_need_a_whole_node_leave_no_node_out()
    {
        var heaps = new Dictionary<string, long> { ["a"] = 4 * Gigabyte, ["b"] = 4 * Gigabyte };

        Run(trials: 20, heaps, (_, order) => order.StarvedAt > 0 ? null : new("out of memory", StarvedAt: Gigabyte));

        _job.Unsaved.Count(result => result.Value.IsComplete).ShouldBe(20);
        _job.Notes.ShouldBeEmpty();
    }

    private void Run(int trials, Dictionary<string, long> heaps, Func<string, MakeTrial, TrialTrouble?> troubleOf)
    {
        var plan = new ComparisonPlan(
            "a.yaml", "a", "workflow", "strategy", [new ComparisonColumn("own", ScenarioOverrides.None)],
            [.. Enumerable.Range(1, trials).Select(seed => (ulong)seed)], []);
        _job = new QueuedJob(new JobRow("k7", "compare", "a", Trials: trials), inputBytes: 0);
        _job.Add(new JobChange(_job.Row, [], new JobOrder(plan, null)));
        _job.Refill();
        var members = new AvailableNodes();
        _dispatch = new TrialDispatch(members, () => [_job], (node, message) =>
        {
            if (message is MakeTrial order)
            {
                _attempts.Add((node, order));
            }
        });
        foreach ((string node, long heap) in heaps)
        {
            members.Add(node, new HashSet<string>());
            _dispatch.Hear(new TrialsKept(node, node[0], Cores: 1, heap, ["k7"], [], []));
        }

        _dispatch.Remind();
        _dispatch.GiveOut();
        for (int i = 0; i < _attempts.Count; i++)
        {
            (string node, MakeTrial order) = _attempts[i];
            TrialTrouble? trouble = troubleOf(node, order);
            string? result =
                trouble is null ? (order.Trial.Failure("") with { Outcome = RunState.Completed }).ToJson() : null;
            _dispatch.Hear(new TrialEnded(order.Number, result, trouble) { WasAlone = order.StarvedAt > 0 });
            _dispatch.GiveOut();
        }
    }
}

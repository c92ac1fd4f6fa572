using Shouldly;
using TaskSwarm.Kernel.Runs;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Forks;

/// <summary>Chains of random changes, also in the middle of negotiations, breakdowns and lost messages.</summary>
public sealed class RevisionLaws
{
    private static readonly string[] CrewStrategies = ["contract-net", "heft", "edd", "sequential-auction", "cbba"];

    /// <summary>In changes, # stands for a task, @ for a group of agents, and ? for a number from 1 to 9.</summary>
    private static readonly Dictionary<string, (int Tasks, int Seconds, string Worker, string[] Changes)> Kinds = new()
    {
        ["logistics"] = (10, 7000, "van-1",
        [
            "requests[#].delivery.window=[?000s, 9500s]", "requests[#].delivery.window=[0s, ?000s]",
            "requests[#].delivery.at=[?km, -?km]", "requests[#].load.kg=?0", "requests[#].delivery.service=?min",
            "requests[#].delivery.setup=?min", "requests[#].requires=s1", "requests[#].release=?000s",
            "requests[#]=null", "vehicles[@].speed=?5km/h", "vehicles[@].capacity.kg=?0", "vehicles[@].skills=[s1]",
            "vehicles[@].shift=[0s, ?h]", "vehicles[@].maxStops=?", "vehicles[@].range=?0km", "vehicles[@].count=?",
            "vehicles[@].breaks=[{ window: [?000s, 9000s], duration: 20min }]", "vehicles[@].end=[?km, 0m]",
            "vehicles[]={ name: new?, depot: [?km, 0m], speed: 30km/h }", "retired[]=van-1", "vehicles[@].detour=1.?",
        ]),
        ["assignment"] = (5, 80, "lifter",
        [
            "tasks[#].duration=?s", "tasks[#].at=[?m, ?m]", "tasks[#].skills=[weld]", "tasks[#].due=?0s",
            "tasks[#].deadline=?5s", "tasks[#].release=?0s", "tasks[#].after=[]", "tasks[#].after=[inspect]",
            "tasks[#]=null", "tasks[#].only=[helper]", "agents[@].speed=0.?m/s", "agents[@].skills=[weld]",
            "agents[@].maxTasks=2", "agents[@]=null", "agents[]={ name: new?, skills: [lift], speed: ?m/s }",
        ]),
        ["workflow"] = (6, 25, "fast",
        [
            "tasks[#].work=?", "tasks[#].due=?0s", "tasks[#].only=[fast]", "tasks[#]=null", "units[@].speed=?",
            "units[@].cores=?", "units[@].count=?", "units[@].bandwidth=?Mbit/s", "units[@].price=?", "units[@]=null",
            "cancelled=[count, report]", "tasks[]={ name: new?, work: ?, after: [left] }",
        ]),
        ["manufacturing"] = (5, 5000, "mill-1",
        [
            "jobs[#].operations[1].takes=?min", "jobs[#].operations[1].on=saw", "jobs[#].due=?h", "jobs[#]=null",
            "jobs[#].family=red", "machines[@].speed=?.5", "machines[@].count=?", "retired[]=mill-1", "transport=?min",
            "maintenance[]={ on: paint, at: ?000s, takes: 9min }",
            "shifts={ every: 100min, open: [{ from: 0s, for: ?0min }], pause: true }",
        ]),
    };

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("logistics")]
    [InlineData("assignment")]
    [InlineData("workflow")]
    [InlineData("manufacturing")]
    public void Whatever_forks_change_every_task_ends_and_the_audit_finds_nothing(string kind)
    {
        List<string> failures = [];
        foreach (int seed in LawCases.Seeds(0, 4))
        {
            List<string> story = [$"case {seed}"];
            if (Record.Exception(() => Check(kind, new Random(seed), story)) is { } failure)
            {
                failures.Add($"{string.Join(" | ", story)}\n{failure.Message.ReplaceLineEndings(" ")}");
            }
        }

        Assert.True(failures.Count == 0, string.Join('\n', failures));
    }

    private static void Check(string kind, Random random, List<string> story)
    {
        (int tasks, int seconds, string worker, string[] changes) = Kinds[kind];
        string Any(params string[] texts) => string.Concat(texts[random.Next(texts.Length)].Select(c => c switch
        {
            '#' => $"{random.Next(tasks)}",
            '@' => $"{random.Next(2)}",
            '?' => $"{random.Next(1, 10)}",
            _ => $"{c}",
        }));
        string[] strategies = kind == "logistics" ? ["contract-net", "large-neighbourhood-search", "priority"]
            : kind == "assignment" ? ["contract-net", "priority"] : CrewStrategies;
        string[] start =
        [
            random.Next(4) == 0 && kind != "workflow" ? "allocation.initiator=peers"
                : "allocation.strategy=" + Any(strategies),
            Any("network.loss=0%", "network.loss=3%"),
            Any("faults=[]", $"faults=[{{ at: {random.Next(seconds)}s, crash: {worker}, repair: {seconds / 4}s }}]"),
        ];
        story.AddRange(start);
        var run = Forked.Of(
            Shipped.Kinds.Single(k => k.Name == kind).Template,
            [.. start, .. kind == "logistics" ? Orders(tasks, Any) : [$"allocation.heartbeat={1 + (seconds / 99)}s"]]);
        for (double at = 0; at < seconds;)
        {
            at += random.NextDouble() * (random.Next(2) == 0 ? seconds / 3.0 : kind == "logistics" ? 3 : 0.02);
            string change = random.Next(12) == 0 ? "allocation.strategy=" + Any(strategies) : Any(changes);
            try
            {
                run = run.At(at, change);
                story.Add(FormattableString.Invariant($"{at:0.###} {change}"));
            }
            catch (InvalidOperationException e) when (!e.Message.Contains("state", StringComparison.Ordinal))
            {
                // The run goes on as it is.
            }
        }

        RunResult result = run.End();
        string.Join(", ", result.Ledger.Tasks.Where(t => !t.IsFinal).Select(t => (t.Name, t.State, t.Reason)))
            .ShouldBeEmpty();
        string.Join("; ", result.Audit!.Findings.Where(finding => !finding.IsDelay)).ShouldBeEmpty();
    }

    private static string[] Orders(int count, Func<string[], string> any) =>
    [
        "allocation.heartbeat=2min", "reauction={ rounds: 20, dayRounds: 3 }", "duration=2d", "requests=[]",
        "vehicles[1]={ name: car, depot: north, speed: 50km/h, capacity: { kg: 90 }, shift: [0h, 9h], skills: [s1] }",
        .. Enumerable.Range(0, count).Select(r => $"requests[]={{ name: r{r}, " + any(
        [
            "load: { kg: ?0 }, delivery: { at: [?km, ?km], window: [?00s, 3h], service: ?min } }",
            "load: { kg: ? }, release: ?00s, pickup: { at: [-?km, 0m], service: ?min }, delivery: { at: [?km, 0m] } }",
            "load: { kg: ?0 }, pickup: { at: [?km, -?km], window: [?000s, 4h], service: ?min } }",
        ])),
    ];
}

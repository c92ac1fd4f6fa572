using System.Text;
using Shouldly;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Tests.Crews;

/// <summary>Small random crews of all three kinds, whose agents are named <c>agent-1</c> and so on.</summary>
internal static class BiddingCrews
{
    public const string Area = "area: [[0m, 0m], [200m, 200m]]";

    private static readonly string[] Objectives =
        ["makespan: 1", "distance: 1", "cost: 1", "response: 1", "tardiness: 1, makespan: 0.01", "imbalance: 1"];

    /// <summary>With limits, faults and bad networks.</summary>
    public static Simulation Harsh(int seed, bool hasDirectory = false)
    {
        var draw = new Draws(seed, isHarsh: true);
        int agents = 2 + draw.Below(4);
        var faults = new StringBuilder();
        for (int left = draw.Below(4); left > 0; left--)
        {
            string agent = Invariant($"agent-{1 + draw.Below(agents)}");
            string[] sorts =
            [
                $"crash: {agent}", "crash: dispatcher", $"slow: {agent}, factor: 0.5, for: 1min",
                $"silence: {agent}, for: 3s", $"lie: {agent}, factor: 0.5",
            ];
            int millis = draw.Below(draw.Below(2) == 0 ? 10_000 : 200_000);
            faults.Append(Invariant($"{{ at: {millis}ms, {sorts[draw.Below(sorts.Length)]} }}, "));
        }

        int loss = draw.Below(3) * 10;
        string network = (loss > 0 ? draw.Maybe(", burst: 2s") : "") + draw.Maybe(", jitter: 30ms")
            + draw.Maybe(", bandwidth: 1Mbit/s");
        string more = Invariant($"network: {{ loss: {loss}%{network} }}\nfaults: [{faults}]");
        return Of(seed, draw, agents, more, hasDirectory);
    }

    /// <summary>Any two of the four agents could do all tasks, also when a fifth of the messages are lost.</summary>
    public static Simulation WithLiar(int seed) => Of(seed, new Draws(seed, isHarsh: false), agents: 4, Invariant($$"""
        network: { loss: {{seed % 5 * 5}}% }
        faults:
          - { at: 0s, lie: agent-1, factor: 1000 }
          - { at: 40s, slow: agent-2, factor: 0.5 }
          - { at: {{seed % 97}}s, crash: {{(seed % 3 == 0 ? "dispatcher" : "agent-3")}} }
        """));

    public static Simulation Load(string kind, string rest)
    {
        ScenarioResult loaded = Shipped.Loader.LoadText(
            "crew.yaml", $"taskswarm: 1\nkind: {kind}\nname: crew\nduration: 3d\n{rest}", ScenarioOverrides.None);
        loaded.Problems.ShouldBeEmpty();
        return SomeCrews.WithoutOptimum(loaded.Simulation!);
    }

    private static Simulation Of(int seed, Draws draw, int agents, string more, bool hasDirectory = false)
    {
        int shape = draw.Below(6);
        string objective = Objectives[draw.Below(Objectives.Length)];
        (string kind, string crew) = shape switch
        {
            < 4 => ("assignment", Robots(draw, agents, isIndependent: shape < 2)),
            4 => ("workflow", Units(draw, agents)),
            _ => ("manufacturing", Shop(draw, agents)),
        };
        bool isMeasured = kind == "assignment" || objective is not ("distance: 1" or "cost: 1");
        string optional = draw.Limit(", unplaced: 40");
        string allocation = (isMeasured ? $"objective: {{ {objective}{optional} }}, " : "")
            + (hasDirectory ? "directory: { first: 2 }" : "");
        return Load(kind, Invariant($"seed: {seed}\nallocation: {{ {allocation} }}\n{more}\n{crew}"));
    }

    private static string Robots(Draws draw, int agents, bool isIndependent)
    {
        string[] ties = [", after: [first]", ", known: 30s, release: 30s", ", team: true, skills: [lift, lift]"];
        string tie = isIndependent ? "" : ties[draw.Below(ties.Length)];
        return Invariant($$"""
            agents:
              - { name: agent, count: {{agents}}, {{Area}}, skills: [lift],
                  speed: 2m/s{{draw.Limit(", home: [0m, 0m]")}}{{draw.Limit(", budget: 12")}} }
            tasks:
              - { name: first, at: [50m, 50m], duration: 9s, cost: 1 }
              - { name: spot, count: {{1 + draw.Below(10)}}, {{Area}}{{draw.Maybe(", due: 3min")}}
                  {{draw.Maybe(", release: 1min")}}, random: { duration: [5s, 60s], cost: [1, 9], need: [1, 6] } }
              - { name: urgent, count: 2, {{Area}}, duration: 20s, cost: 2{{tie}}
                  {{draw.Maybe(", priority: 1")}}{{draw.Limit(", deadline: 90s")}} }
            """);
    }

    private static string Units(Draws draw, int agents)
    {
        string Task(int task) => Invariant($"  - {{ name: t{task}, work: {5 + draw.Below(60)}, inputs: [")
            + (task < 2 ? "" : Invariant($"{{ from: t{draw.Below(task)}, bytes: {draw.Below(99)}MB }}"))
            + $"]{draw.Maybe(", due: 2min")} }}";

        return Invariant($$"""
            {{draw.Maybe("sharedLinks: true")}}
            units: [{ name: agent, count: {{agents}}, bandwidth: 100Mbit/s{{draw.Maybe(", cores: 2")}} }]
            tasks:
            {{string.Join('\n', Enumerable.Range(0, 4 + draw.Below(10)).Select(Task))}}
            """);
    }

    private static string Shop(Draws draw, int agents)
    {
        string Operation(int _) => Invariant($"{{ on: [agent], takes: {10 + draw.Below(50)}s }}");
        string Job(int job) => Invariant($"  - {{ name: j{job}{draw.Maybe(", due: 2min")}, operations: [")
            + string.Join(", ", Enumerable.Range(0, 1 + draw.Below(3)).Select(Operation)) + "] }";

        return Invariant($$"""
            machines: [{ name: agent, count: {{agents}} }]
            jobs:
            {{string.Join('\n', Enumerable.Range(0, 2 + draw.Below(5)).Select(Job))}}
            """);
    }

    private sealed class Draws(int seed, bool isHarsh)
    {
        private readonly RandomStream _random = new((ulong)seed, "random", "market");

        public int Below(int limit) => _random.NextInt(limit);

        public string Maybe(string text) => Below(3) == 0 ? text : "";

        public string Limit(string text) => isHarsh ? Maybe(text) : "";
    }
}

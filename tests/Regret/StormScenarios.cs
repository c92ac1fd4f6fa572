using TaskSwarm.Experiments.Storms;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Regret;

/// <summary>Small random scenarios for storms. They have no deadlines, shifts or budgets, so that all undone work needs
/// a proof.</summary>
internal sealed class StormScenarios(string family, int seed)
{
    private readonly RandomStream _random = new((ulong)seed, family, "storms");

    public static IReadOnlyList<string> Families { get; } =
        ["formations", "searches", "fleets", "crews", "peers", "workflows", "factories", "serving"];

    public static StormSearch SearchOf(string text) => new(
        overrides => Shipped.Loader.LoadText("storm.yaml", text, overrides), ScenarioOverrides.None,
        CancellationToken.None);

    public string Draw() => Invariant($"taskswarm: 1\nname: {family}\nseed: {seed}\n") + family switch
    {
        "formations" => Formations(),
        "searches" => Search(),
        "fleets" => Fleet("strategy: " + Pick("contract-net", "contract-net", "sequential-auction", "load-balancing")),
        "crews" when seed % 2 == 0 => Crew("strategy: " + Pick("contract-net", "priority"), hasTeams: true) + Squads(),
        "crews" => Crew(Strategy(), hasTeams: false) + Squads(),
        "peers" => Peers(),
        "workflows" => Workflow(Strategy()),
        "factories" => Factory(Strategy()),
        "serving" => Serving(),
        _ => throw new ArgumentException($"Expected one of {string.Join(", ", Families)}, not {family}."),
    };

    private static string List(int count, Func<int, FormattableString> item) =>
        string.Concat(Enumerable.Range(0, count).Select(index => $"\n  - {{ {Invariant(item(index))} }}"));

    private int Between(int least, int most) => least + _random.NextInt(most - least + 1);

    private string Pick(params string[] choices) => choices[_random.NextInt(choices.Length)];

    private string Maybe(FormattableString field) => Pick("", "", ", " + Invariant(field));

    private string Place(int reach) => Invariant($"{Between(-reach, reach)}, {Between(-reach, reach)}");

    private string Strategy() => "strategy: " + Pick(
        "contract-net", "contract-net", "iterated-contract-net", "heft", "priority", "load-balancing", "static",
        "sequential-auction", "combinatorial-auction", "cbba");

    private string Shape() =>
        Invariant($"{{ shape: {Pick("vee", "line", "column", "circle", "grid")}, spacing: {Between(6, 14)}m }}");

    private string Formations()
    {
        int drones = Between(3, 6);
        int height = Between(12, 30);
        string Waypoint() => Invariant($"[{Place(60)}, {height}]");
        return Invariant($$"""
            kind: formation-flight
            duration: 10min
            drones: { count: {{drones}}{{Maybe($"slots: {drones - 1}")}}, start: { spacing: {{Between(4, 8)}}m } }
            formations: { first: {{Shape()}}, second: {{Shape()}} }
            mission:
              at: [{{Place(20)}}, {{height}}]
              legs:
                - { formation: first, waypoints: [{{Waypoint()}}, {{Waypoint()}}], speed: {{Between(4, 8)}}m/s }
                {{Pick("", $"- {{ formation: second, waypoints: [{Waypoint()}] }}")}}
                - { land: home }

            """);
    }

    private string Search()
    {
        int east = Between(60, 120);
        int north = Between(60, 120);
        return Invariant($$"""
            kind: formation-flight
            duration: 10min
            allocation: { {{(seed % 3 == 0 ? "initiator: peers" : "")}} }
            drones: { count: {{Between(2, 5)}}, start: { spacing: {{Between(4, 8)}}m } }
            search:
              area: [[0, 0], [{{east}}, 0], [{{east}}, {{north}}], [0, {{north}}]]
              swath: {{Between(14, 25)}}m
              sensors: [{ name: camera, detection: 100% }]
              targets: [[{{Between(5, east - 5)}}, {{Between(5, north - 5)}}]]

            """);
    }

    private string Fleet(string allocation)
    {
        string Stop() => $"{{ at: [{Place(2000)}], service: 3min }}";
        string Extras() => Maybe($"pickup: {Stop()}") + Maybe($"release: {Between(2, 30)}min");
        string orders = List(
            Between(4, 8), i => $"name: o{i}, load: {{ kg: {Between(10, 50)} }}, delivery: {Stop()}{Extras()}");
        return Invariant($$"""
            kind: logistics
            duration: 12h
            planning: 1min
            allocation: { {{allocation}}, heartbeat: 30s }
            depots: { hub: [0, 0] }
            vehicles: [{ name: van, count: {{Between(2, 4)}}, depot: hub, speed: 30km/h, capacity: { kg: 100 } }]
            requests: {{orders}}

            """);
    }

    private string Crew(string allocation, bool hasTeams)
    {
        string Needs() => Pick("", "", ", skills: [weld]", hasTeams ? ", skills: [lift, weld], team: true" : "");
        string Order(int task) => task == 0 ? "" : Pick(
            Maybe($"after: [t{_random.NextInt(task)}]"), Maybe($"known: {15 * task}s, release: {15 * task}s"));
        string home = Maybe($"home: [0, 0]");
        string agents = List(
            Between(3, 5),
            i => $"name: r{i}, at: [{Place(40)}], speed: 2m/s, skills: [{(i % 2 == 0 ? "lift" : "weld")}]{home}");
        string tasks = List(
            Between(6, 12), i => $"name: t{i}, at: [{Place(40)}], duration: {Between(15, 70)}s{Needs()}{Order(i)}");
        return $"{Head("assignment", allocation)}agents: {agents}\ntasks: {tasks}\n";
    }

    private string Squads() => Pick("", "", """
        squads:
          - { name: outer, agents: [r0], onEscalation: { maxRestarts: 1, backoff: 20s } }
          - { name: inner, parent: outer, agents: [r2], supervision: { policy: escalate },
              onEscalation: { policy: escalate } }

        """);

    private string Peers()
    {
        string peers = "initiator: peers, knownTo: " + Pick("all", "nearest");
        string[] protocols = ["contract-net", "cbba", "sequential-auction", "cbaa", "pi"];
        string any = $"{peers}, strategy: {protocols[seed / 5 % protocols.Length]}";
        return (seed % 5) switch
        {
            0 => Fleet(any),
            1 => Workflow(any),
            2 => Factory(any),
            3 => Crew(any, hasTeams: false),
            _ => Crew(peers, hasTeams: true),
        };
    }

    private string Workflow(string allocation)
    {
        string Inputs(int task) => string.Join(", ", _random.Shuffled(Enumerable.Range(0, task)).Take(Between(0, 2))
            .Select(input => Invariant($"{{ from: t{input}, bytes: {Between(5, 150)}MB }}")));
        string units = List(Between(2, 5), i => $"name: u{i}, speed: {Between(2, 6) / 4.0}, bandwidth: 100Mbit/s");
        string tasks = List(Between(6, 12), i => $"name: t{i}, work: {Between(10, 50)}, inputs: [{Inputs(i)}]");
        return $"{Head("workflow", allocation)}units: {units}\ntasks: {tasks}\n";
    }

    private string Factory(string allocation)
    {
        int types = Between(2, 3);
        string Operations() => string.Join(", ", _random.Shuffled(Enumerable.Range(0, types))
            .Select(type => Invariant($"{{ on: \"m{type}*\", takes: {Between(20, 80)}s }}")));
        string machines = List(types, i => $"name: m{i}, count: {(i < 2 ? 2 : 1)}");
        string jobs = List(Between(3, 5), i => $"name: j{i}, operations: [{Operations()}]");
        return $"{Head("manufacturing", allocation)}machines: {machines}\njobs: {jobs}\n";
    }

    private string Serving() => Invariant($$"""
        kind: serving
        duration: 10min
        allocation: { strategy: {{Pick("contract-net", "contract-net", "round-robin", "least-loaded")}} }
        models: [{ name: chat, architecture: Llama-3.1-8B }]
        instances: {{List(Between(2, 4), i => $"name: g{i}, model: chat, accelerator: {Pick("A100", "L40S")}")}}
        requests:
          - name: q
            arrivals: { every: 1.5s, count: {{Between(8, 20)}}, prompt: 800, output: {{Between(40, 200)}} }

        """);

    private static string Head(string kind, string allocation) =>
        $"kind: {kind}\nduration: 30min\nallocation: {{ {allocation}, heartbeat: 5s }}\n";
}

using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Fields;

/// <summary>
/// Gives each common field to a <see cref="Situation">situation</see> of every kind, under several strategies. Where
/// loading warns that the field has no effect, the run must stay as it was. If loading does not always warn, the field
/// must change the run under one of the other strategies.
/// </summary>
[Trait("Category", "Long")]
public sealed class CommonFieldTests
{
    private const string Crash = "faults[]={ at: EARLY, crash: WORKER, permanent: true }";
    private const string LateCrash = "faults[]={ at: LATE, crash: WORKER, permanent: true }";
    private const string LostLeader = "faults[]={ at: EARLY, crash: LEADER, permanent: true }";
    private const string Loss = "network.loss=30%";
    private const string CrewStrategies =
        "contract-net iterated-contract-net spt genetic sequential-auction cbba peers";

    /// <summary>For each field the changes to try, each after a change that makes the field matter.</summary>
    private static readonly (string Field, string? Given, string Change)[] Trials =
    [
        ("allocation.replyWithin", Loss, "allocation.replyWithin=1700ms"),
        ("allocation.replyWithin", LostLeader, "allocation.replyWithin=1700ms"),
        ("allocation.heartbeat", LateCrash, "allocation.heartbeat=LATE"),
        ("allocation.heartbeat", LostLeader, "allocation.heartbeat=LATE"),
        ("allocation.missedHeartbeats", LateCrash, "allocation.missedHeartbeats=1"),
        ("allocation.missedHeartbeats", Loss, "allocation.missedHeartbeats=1"),
        ("allocation.maxReannouncements", LateCrash, "allocation.maxReannouncements=0"),
        ("allocation.maxReannouncements", Crash, "allocation.maxReannouncements=0"),
        ("allocation.maxReannouncements", "network.loss=70%", "allocation.maxReannouncements=0"),
        ("allocation.directory", null, "allocation.directory={ first: 1 }"),
        ("allocation.thinking", null, "allocation.thinking=70ms"),
        ("allocation.objective", null, "allocation.objective={ imbalance: 1 }"),
        ("allocation.objective", null, "allocation.objective={ cost: 1 }"),
        ("allocation.objective", null, "allocation.objective={ response: 1 }"),
        ("allocation.topology", null, "allocation.topology=line"),
        ("allocation.rule", null, "allocation.rule=plain"),
        ("allocation.table", null, "allocation.table={ t: WORKER }"),
        ("allocation.maxRounds", null, "allocation.maxRounds=1"),
        ("allocation.effort", null, "allocation.effort=0.001"),
        ("allocation.population", null, "allocation.population=5"),
        ("allocation.generations", null, "allocation.generations=1"),
        ("allocation.arms", null, "allocation.arms=[ARM]"),
        ("allocation.window", null, "allocation.window=2"),
        ("network.latency", null, "network.latency=33ms"),
        ("network.jitter", null, "network.jitter=40ms"),
        ("network.loss", null, "network.loss=60%"),
        ("network.bandwidth", null, "network.bandwidth=5kbit/s"),
        ("network.range", null, "network.range=0.5m"),
        ("network.burst", Loss, "network.burst=2s"),
        ("network.fading", null, "network.fading={ distance: 1m }"),
        ("network.hops", "network.loss=60%", "network.hops=3"),
        ("network.shared", "network.bandwidth=500kbit/s", "network.shared=true"),
        ("network.links", null, "network.links=[{ from: WORKER, to: '*', loss: 100% }]"),
        ("supervision.policy", "faults[]={ at: EARLY, crash: WORKER }", "supervision.policy=stop"),
        ("supervision.succession", LostLeader, "supervision.succession=none"),
        ("supervision.standby", LostLeader, "supervision.standby=LAST"),
        ("supervision.journal", null, "supervision.journal=LAST"),
        ("crash", null, Crash),
        ("cut", null, "faults[]={ at: 0s, cut: { between: WORKER } }"),
        ("silence", null, "faults[]={ at: 0s, silence: WORKER }"),
        ("slow", null, "faults[]={ at: 0s, slow: '*', factor: 0.1 }"),
        ("slow", null, "faults[]={ at: 0s, slow: WORKER, factor: 0.0001 }"),
        ("lie", null, "faults[]={ at: 0s, lie: '*', factor: 3 }"),
        ("lie", null, "faults[]={ at: 0s, lie: WORKER, factor: 30 }"),
        ("mtbf", null, "faults[]={ mtbf: EARLY, mttr: EARLY, agents: WORKER }"),
    ];

    /// <summary>Fields that take effect only in larger scenarios. Any search finds the best of so few bids, and the
    /// show has one drone, which is the only successor.</summary>
    private static readonly Dictionary<string, string[]> TooSmallFor = new()
    {
        ["town"] = ["allocation.population", "allocation.generations"],
        ["mission"] = ["allocation.population", "allocation.generations", "allocation.effort"],
        ["show"] = ["supervision.standby"],
        ["fleet"] = ["allocation.effort"],
    };

    /// <summary>The situations that stand for a kind, with their strategies. The first is the default. The three kinds
    /// with crews share the code that reads these fields.</summary>
    [Theory]
    [InlineData("common", "crew", CrewStrategies)]
    [MoreData("workflow", "graph", CrewStrategies)]
    [MoreData("manufacturing", "shop", CrewStrategies)]
    [InlineData("logistics", "town", "contract-net iterated-contract-net spt genetic large-neighbourhood-search peers")]
    [InlineData("formation-flight", "mission", "contract-net iterated-contract-net genetic cbba")]
    [MoreData("formation-flight", "search", "contract-net peers")]
    [MoreData("formation-flight", "flock", "contract-net")]
    [MoreData("formation-flight", "show", "contract-net")]
    [InlineData("serving", "fleet", "contract-net least-loaded mip")]
    [InlineData("traffic", "crossing", "auction fixed-time")]
    [InlineData("foraging", "players", "contract-net greedy")]
    [InlineData("content-delivery", "caches", "contract-net")]
    [InlineData("model-collaboration", "krum", "contract-net")]
    [MoreData("model-collaboration", "consensus", "contract-net")]
    [MoreData("model-collaboration", "gossip", "contract-net")]
    [MoreData("model-collaboration", "fusion", "contract-net")]
    [MoreData("model-collaboration", "shards", "contract-net")]
    [MoreData("model-collaboration", "serving", "contract-net")]
    [MoreData("model-collaboration", "sharing", "contract-net")]
    public void A_common_field_takes_effect_or_loading_warns(string kind, string name, string strategies)
    {
        var runs = new Runs(kind, name);
        var flaws = new List<string>();
        foreach (IGrouping<string, (string Field, string? Given, string Change)> trials in Trials.GroupBy(t => t.Field))
        {
            bool isShown = false;
            var silent = new List<string>();
            foreach (string strategy in strategies.Split(' '))
            {
                foreach ((string field, string? given, string change) in trials)
                {
                    ScenarioResult changed = runs.Load(strategy, given, change);
                    if (changed.Simulation is null)
                    {
                        continue;
                    }

                    if (!changed.Notes.Any(note => note.Contains($"{field}: warning", StringComparison.Ordinal)))
                    {
                        silent.Add(strategy);
                        isShown = isShown || runs.Differ(strategy, given, changed.Simulation);
                    }
                    else if (runs.Differ(strategy, given, changed.Simulation))
                    {
                        flaws.Add($"{field} has an effect with {strategy}, though loading warns that it has none");
                    }
                }
            }

            if (silent.Count > 0 && !isShown && !TooSmallFor.GetValueOrDefault(name, []).Contains(trials.Key))
            {
                flaws.Add($"{trials.Key} has no effect with {string.Join(", ", silent.Distinct())}, in silence");
            }
        }

        flaws.ShouldBeEmpty(string.Join('\n', flaws));
    }

    /// <summary>Loads and runs one situation with changes.</summary>
    private sealed class Runs
    {
        private readonly string _file;
        private readonly string _text;
        private readonly Dictionary<string, string> _words;
        private readonly Dictionary<(string, string?), RunResult> _unchanged = [];

        public Runs(string kind, string name)
        {
            _file = Situation.FileOf(kind);
            JsonNode scenario = Situation.Read(_file)["situations"]!.AsArray().First(s => (string?)s!["name"] == name)!;
            _text = scenario.ToJsonString();
            IReadOnlyList<AgentBlueprint> agents = Shipped.Loader.LoadText(_file, _text, new()).Simulation!.Agents;
            AgentBlueprint[] workers = [.. agents.Where(agent => !agent.IsLeader && !agent.IsEnvironment)];
            SimDuration late = TimeText.Parse((string)scenario["x-fork"]!)!.Value;
            _words = new()
            {
                ["WORKER"] = workers[0].Name,
                ["LAST"] = workers[^1].Name,
                ["LEADER"] = (agents.FirstOrDefault(agent => agent.IsLeader) ?? workers[0]).Name,
                ["EARLY"] = $"{late.Micros / 3}us",
                ["LATE"] = $"{late.Micros * 2}us",
                ["ARM"] = kind is "serving" ? "lp" : "spt",
            };
        }

        public ScenarioResult Load(string strategy, params string?[] changes)
        {
            string[] chosen = strategy == "peers"
                ? ["allocation.strategy=contract-net", "allocation.initiator=peers"]
                : [$"allocation.strategy={strategy}"];
            var overrides = new ScenarioOverrides { Set = [.. chosen, .. changes.OfType<string>().Select(Fill)] };
            return Shipped.Loader.LoadText(_file, _text, overrides);
        }

        public bool Differ(string strategy, string? given, Simulation changed)
        {
            if (!_unchanged.TryGetValue((strategy, given), out RunResult? before))
            {
                before = SequentialHost.Run(Load(strategy, given).Simulation!);
                _unchanged[(strategy, given)] = before;
            }

            RunResult after = SequentialHost.Run(changed);

            // An agent is told when it is slowed down, which changes the digest whatever it does then.
            return before.SimulatedTime != after.SimulatedTime || !MetricsOf(before).SequenceEqual(MetricsOf(after))
                || (before.Digest != after.Digest && !changed.Faults.OfType<Fault.SlowDown>().Any());
        }

        /// <summary>The kernel's own metrics count each fault as an event.</summary>
        private static IEnumerable<KeyValuePair<string, double>> MetricsOf(RunResult run) =>
            run.Metrics.Values.Where(metric => !metric.Key.StartsWith("kernel.", StringComparison.Ordinal));

        private string Fill(string change) =>
            _words.Aggregate(change, (text, word) => text.Replace(word.Key, word.Value, StringComparison.Ordinal));
    }
}

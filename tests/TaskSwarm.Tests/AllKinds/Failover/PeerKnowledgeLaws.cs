using System.Collections;
using System.Reflection;
using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.AllKinds.Failover;

/// <summary>
/// Twin runs of random crews and fleets differ in one thing. Each peer's events must be equal until its first input
/// that differs. Inputs are the messages of other peers, and the loads that a van sees. All tasks appear at the start,
/// so nothing else that the world says may excuse a difference.
/// </summary>
public sealed class PeerKnowledgeLaws
{
    private const int Peers = 3;

    public static TheoryData<string> Kinds => ["assignment", "workflow", "logistics"];

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Kinds))]
    public void A_peer_notices_a_crash_only_by_what_reaches_it(string kind)
    {
        int unnoticed = 0;
        foreach (int seed in LawCases.Seeds(0, 12))
        {
            var random = new Random(seed);
            string scenario = Draw(kind, random);
            string radio = seed % 2 == 0 || kind == "workflow"
                ? "links: [{ from: p1, to: '*', loss: 100% }]"
                : Invariant($"range: {random.Next(100, 3000)}m");
            scenario += Invariant($"network: {{ loss: {random.Next(3) * 10}%, {radio} }}\n");
            string crash = Invariant($"faults: [{{ at: {random.Next(1, 400)}s, crash: p1, permanent: true }}]");

            unnoticed += CompareTwins(scenario, scenario + crash, "p2", "p3");
        }

        unnoticed.ShouldBeGreaterThan(0, "some peers must have no input that differs, or the law says little");
    }

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Kinds))]
    public void No_peer_can_tell_a_cut_from_total_loss_on_the_same_links(string kind)
    {
        foreach (int seed in LawCases.Seeds(0, 12))
        {
            string scenario = Draw(kind, new Random(seed));

            int unnoticed = CompareTwins(
                scenario + "faults: [{ at: 0s, cut: { between: p1 } }]",
                scenario + "network: { links: [{ from: p1, to: '*', loss: 100% }, { from: '*', to: p1, loss: 100% }] }",
                "p1", "p2", "p3");

            unnoticed.ShouldBe(Peers, scenario);
        }
    }

    /// <returns>For how many of the peers no input differs.</returns>
    private static int CompareTwins(string one, string other, params string[] peers)
    {
        var first = Diary.Of(one);
        var second = Diary.Of(other);

        // The observer ends a run, so one twin may be longer.
        var end = SimTime.Min(first.End, second.End);
        int unnoticed = 0;
        foreach (string peer in peers)
        {
            SimTime parting = FirstDifference(first.Inputs[peer], second.Inputs[peer]);
            SimTime acts = FirstDifference(first.Events[peer], second.Events[peer]);
            acts.ShouldBeGreaterThanOrEqualTo(SimTime.Min(parting, end), $"{peer} in\n{other}");
            unnoticed += parting >= end ? 1 : 0;
        }

        return unnoticed;
    }

    private static SimTime FirstDifference(List<(SimTime At, string What)> one, List<(SimTime At, string What)> other)
    {
        int same = one.Zip(other).TakeWhile(pair => pair.First == pair.Second).Count();
        return one.Skip(same).Concat(other.Skip(same)).Select(entry => entry.At).Append(SimTime.Never).Min();
    }

    private static string Draw(string kind, Random random)
    {
        string Place() => Invariant($"[{random.Next(3000)}m, {random.Next(3000)}m]");
        string Each(int count, Func<int, FormattableString> entry) =>
            "[" + string.Join(", ", Enumerable.Range(1, count).Select(n => "{ " + Invariant(entry(n)) + " }")) + "]";
        string Sometimes(int task, Func<string, string> need) =>
            task > 1 && random.Next(2) == 0 ? need(Invariant($"t{random.Next(1, task)}")) : "";

        int tasks = random.Next(3, 8);
        string body = kind switch
        {
            "assignment" => $"""
                agents: {Each(Peers, n => $"name: p{n}, at: {Place()}, speed: 10m/s")}
                tasks: {Each(tasks, n => $"name: t{n}, at: {Place()}, duration: {random.Next(10, 99)}s{Sometimes(
                    n, input => $", after: [{input}]")}")}
                """,
            "workflow" => $"""
                units: {Each(Peers, n => $"name: p{n}, speed: {random.Next(1, 4)}")}
                tasks: {Each(tasks, n => $"name: t{n}, work: {random.Next(50, 300)}{Sometimes(
                    n, input => $", inputs: [{{ from: {input}, bytes: 1MB }}]")}")}
                """,
            _ => $"""
                planning: 20s
                depots: {string.Concat("{ hub: ", Place(), " }")}
                vehicles: {Each(Peers, n => $"name: p{n}, depot: hub, speed: 36km/h, costPerKm: 1")}
                requests: {Each(tasks, n => $"name: t{n}, delivery: {{ at: {Place()} }}{Sometimes(
                    n, _ => $", pickup: {{ at: {Place()}, service: 1min }}")}")}
                """,
        };
        string strategy = random.Next(2) == 0 ? "contract-net" : "cbba";
        string knownTo = random.Next(2) == 0 ? "nearest" : "all";
        return $$"""
            taskswarm: 1
            kind: {{kind}}
            name: twins
            duration: 40min
            allocation: { initiator: peers, strategy: {{strategy}}, knownTo: {{knownTo}}, heartbeat: 15s }
            {{body}}

            """;
    }

    /// <summary>What reaches each peer of a run, and what it does.</summary>
    private sealed class Diary(string[] names) : IRunReader
    {
        public Dictionary<string, List<(SimTime At, string What)>> Inputs { get; } = Pages(names);

        public Dictionary<string, List<(SimTime At, string What)>> Events { get; } = Pages(names);

        public SimTime End { get; private set; }

        public static Diary Of(string scenario)
        {
            Simulation simulation = TextRuns.Load(scenario);
            var diary = new Diary([.. simulation.Agents.Select(agent => agent.Name)]);
            AgentBlueprint Tap(AgentBlueprint agent) =>
                agent.IsEnvironment ? agent : agent with { Create = () => new Listener(agent.Create(), diary) };
            RunResult run = SequentialHost.Run(simulation with
            {
                Agents = [.. simulation.Agents.Select(Tap)],
                CreateReaders = () => [.. simulation.CreateReaders(), diary],
            });

            run.Outcome.ShouldBe(RunOutcome.Completed, $"{run.Failure} in\n{scenario}");
            run.Violations.ShouldBeEmpty(scenario);
            diary.End = run.SimulatedTime;
            return diary;
        }

        public void OnEvent(in EventRecord record)
        {
            if ((uint)record.Agent.Index < (uint)names.Length)
            {
                Events[names[record.Agent.Index]].Add((record.Time, TextOf(record.Event)));
            }
        }

        public void Hear(AgentContext context, AgentId sender, IMessage message)
        {
            if (Array.IndexOf(names, "(world)") != sender.Index || message is LoadsSeen)
            {
                Inputs[context.Name].Add((context.Now, TextOf(sender) + TextOf(message)));
            }
        }

        private static Dictionary<string, List<(SimTime At, string What)>> Pages(string[] names) =>
            names.ToDictionary(name => name, _ => new List<(SimTime At, string What)>());

        /// <summary>A value with all its parts; the text of a record leaves out the items of lists.</summary>
        private static string TextOf(object? value) => value switch
        {
            null or string or IFormattable or bool => Invariant($"{value}"),
            IEnumerable items => $"[{string.Join(' ', items.Cast<object>().Select(TextOf))}]",
            _ => $"{value.GetType().Name}({string.Join(' ', PartsOf(value).Select(TextOf))})",
        };

        private static IEnumerable<object?> PartsOf(object value)
        {
            const BindingFlags Own =
                BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;
            for (Type? type = value.GetType(); type is not null; type = type.BaseType)
            {
                foreach (FieldInfo field in type.GetFields(Own))
                {
                    yield return field.GetValue(value);
                }
            }
        }
    }

    private sealed class Listener(Agent peer, Diary diary) : Agent, IStopsAtCrash
    {
        [Transient]
        private readonly Diary _diary = diary;

        public override bool KeepsJournal => peer.KeepsJournal;

        public override void OnStart(AgentContext context) => peer.OnStart(context);

        public override void OnTimer(AgentContext context, IMessage tag) => peer.OnTimer(context, tag);

        public void OnCrash(AgentContext context, bool isLost) => ((IStopsAtCrash)peer).OnCrash(context, isLost);

        public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
        {
            _diary.Hear(context, sender, message);
            peer.OnMessage(context, sender, message);
        }
    }
}

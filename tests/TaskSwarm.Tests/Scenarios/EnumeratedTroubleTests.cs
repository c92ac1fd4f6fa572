using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using Xunit;

namespace TaskSwarm.Tests.Scenarios;

/// <summary>
/// Three robots share two tasks. Every crash, during the first call or during the work, is combined with every way to
/// part the agents in two, and with every choice of lost messages, heartbeats included. The ledger requires each award
/// of a task to have the next number, so two leaders that awarded in one term would be a violation.
/// </summary>
public sealed class EnumeratedTroubleTests
{
    private static readonly string[] Agents = ["dispatcher", "a", "b", "c"];

    private static readonly string[] Sides =
        ["dispatcher", "a", "b", "c", "dispatcher, a", "dispatcher, b", "dispatcher, c"];

    [Theory]
    [InlineData("centre")]
    [InlineData("peers")]
    public void No_crash_with_any_partition_loses_a_task(string initiator) =>
        Enumerate(initiator, maxLost: 0).ShouldBe(9 * 8);

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("centre")]
    [InlineData("peers")]
    public void No_crash_with_any_partition_and_one_lost_message_loses_a_task(string initiator) =>
        Enumerate(initiator, maxLost: 1).ShouldBeGreaterThan(2_000);

    [Theory]
    [Trait("Category", "Long")]
    [Trait("Category", "Exhaustive")]
    [InlineData("centre")]
    [InlineData("peers")]
    public void No_crash_with_any_partition_and_two_lost_messages_loses_a_task(string initiator) =>
        Enumerate(initiator, maxLost: 2).ShouldBeGreaterThan(50_000);

    /// <returns>The number of runs.</returns>
    private static int Enumerate(string initiator, int maxLost)
    {
        IEnumerable<string> crashes = from agent in Agents
                                      from at in (string[])["15ms", "3s"]
                                      select $"{{ at: {at}, crash: {agent}, permanent: true }}";
        IEnumerable<string> cuts = Sides.Select(side => $"{{ at: 25ms, cut: {{ between: [{side}] }}, for: 45s }}");
        return crashes.Append("").SelectMany(crash => cuts.Append(""), (crash, cut) => $"{crash}, {cut}".Trim(',', ' '))
            .Sum(faults => Run(TextRuns.Load($$"""
                taskswarm: 1
                kind: assignment
                name: small
                duration: 1h
                planning: 1s
                allocation: { initiator: {{initiator}}, heartbeat: 10s, rule: plain }
                agents: [{ name: a }, { name: b }, { name: c }]
                tasks: [{ name: t1, duration: 5s }, { name: t2, duration: 5s }]
                faults: [{{faults}}]
                """), faults, [], maxLost));
    }

    /// <summary>Runs without some messages, and then without each later one too.</summary>
    private static int Run(Simulation simulation, string faults, int[] lost, int maxLost)
    {
        var wire = new Wire(lost, simulation.PeerWorld);
        RunResult run = SequentialHost.Run(simulation with
        {
            Agents = [.. simulation.Agents.Select(a => a with { Create = () => new Tapped(a.Create(), wire) })],
            CreateReaders = () => [.. simulation.CreateReaders(), wire],
        });

        string trouble = $"[{faults}] without the messages [{string.Join(", ", lost)}]";
        (run.Outcome, run.Ledger.Done, run.Violations.Count).ShouldBe((RunOutcome.Completed, 2, 0), trouble);
        wire.Terms.ShouldBe(Enumerable.Range(2, wire.Terms.Count), trouble);
        int next = lost.LastOrDefault(-1) + 1;
        return 1 + Enumerable.Range(next, lost.Length < maxLost ? wire.Sent - next : 0)
            .Sum(message => Run(simulation, faults, [.. lost, message], maxLost));
    }

    /// <summary>Numbers the messages of a run, and records its terms.</summary>
    private sealed class Wire(int[] lost, AgentId? world) : IRunReader
    {
        private readonly Queue<IMessage> _taken = new();

        public int Sent { get; private set; }

        public List<int> Terms { get; } = [];

        public void OnEvent(in EventRecord record)
        {
            if (record.Event is RoleTakenOver taken)
            {
                Terms.Add(taken.Term);
            }
        }

        public void Carry(AgentContext context)
        {
            for (var to = new AgentId(0); to.Index < Agents.Length; to = new AgentId(to.Index + 1))
            {
                context.Intercept(to, _taken);
                while (_taken.TryDequeue(out IMessage? message))
                {
                    if (to == world || context.Self == world || !lost.Contains(Sent++))
                    {
                        context.Send(to, message);
                    }
                }
            }
        }
    }

    private sealed class Tapped(Agent agent, Wire wire) : Agent
    {
        [Transient]
        private readonly Wire _wire = wire;

        public override bool KeepsJournal => agent.KeepsJournal;

        public override void OnStart(AgentContext context)
        {
            agent.OnStart(context);
            _wire.Carry(context);
        }

        public override void OnRestart(AgentContext context, bool restored)
        {
            agent.OnRestart(context, restored);
            _wire.Carry(context);
        }

        public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
        {
            agent.OnMessage(context, sender, message);
            _wire.Carry(context);
        }

        public override void OnTimer(AgentContext context, IMessage tag)
        {
            agent.OnTimer(context, tag);
            _wire.Carry(context);
        }
    }
}

using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Failover;

/// <summary>
/// Three robots share two tasks. Every crash, during the first call or during the work, is combined with every way to
/// part the agents in two, and with every choice of lost messages, heartbeats included. No task may be lost, and no
/// term may have two leaders. The messages of elections are lost with the cuts only; <see cref="ElectionLaws"/> loses
/// them at random. Among peers, a task is rightly lost with a robot that crashes before any other has heard of it.
/// </summary>
public sealed class EnumeratedTroubleTests
{
    private static readonly string[] Agents = ["dispatcher", "a", "b", "c"];

    private static readonly string[] Sides =
        ["dispatcher", "a", "b", "c", "dispatcher, a", "dispatcher, b", "dispatcher, c"];

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("centre")]
    [InlineData("peers")]
    public void No_crash_with_any_partition_loses_a_task(string initiator) =>
        Enumerate(initiator, maxLost: 0).ShouldBe(9 * 8);

    [Theory]
    [Trait("Category", "Long")]
    [Trait("Category", "Exhaustive")]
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
        var wire = new Wire(lost, simulation.SensedWorld);
        string trouble = $"[{faults}] without the messages [{string.Join(", ", lost)}]";
        Simulation tapped = simulation with
        {
            Agents = [.. simulation.Agents.Select(a => a with { Create = () => Tapped.Of(a.Create(), wire) })],
        };

        int done = TermLog.Of(tapped, trouble).Result.Ledger.Done;

        // The first two robots are given a task each, and tell the other two at once.
        bool isUnheardOf = simulation.SensedWorld is not null && wire.Lost is [var first, var second]
            && first == second && first is { Sender: "a" or "b", At.Micros: > 0 and < 15_000 }
            && IsSilencedAtOnce(first.Sender, faults);
        done.ShouldBe(isUnheardOf ? 1 : 2, trouble);
        int next = lost.LastOrDefault(-1) + 1;
        return 1 + Enumerable.Range(next, lost.Length < maxLost ? wire.Sent - next : 0)
            .Sum(message => Run(simulation, faults, [.. lost, message], maxLost));
    }

    /// <summary>Whether a robot crashes before its first call, or is cut off from the others until it crashes. Only
    /// the second robot calls late enough for the cut.</summary>
    private static bool IsSilencedAtOnce(string robot, string faults)
    {
        bool Has(string text) => faults.Contains(text, StringComparison.Ordinal);
        return Has($"15ms, crash: {robot},") || (robot == "b" && Has("crash: b,") && Has("b]"));
    }

    /// <summary>Numbers the messages of a run.</summary>
    private sealed class Wire(int[] lost, AgentId? world)
    {
        private readonly Queue<IMessage> _taken = new();

        public int Sent { get; private set; }

        public List<(string Sender, SimTime At)> Lost { get; } = [];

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
                    else
                    {
                        Lost.Add((context.Name, context.Now));
                    }
                }
            }
        }
    }

    private sealed class TappedWorker(Agent agent, Wire wire) : Tapped(agent, wire), IInterimWorker
    {
        public ContractNetParticipant Participant => Worker.Participant;

        private IInterimWorker Worker => (IInterimWorker)Inner;

        public double? Quote(AgentContext context, CallForProposals call) => Worker.Quote(context, call);

        public void Take(AgentContext context, AcceptProposal award) => Worker.Take(context, award);
    }

    private class Tapped(Agent agent, Wire wire) : Agent
    {
        [Transient]
        private readonly Wire _wire = wire;

        public override bool KeepsJournal => agent.KeepsJournal;

        protected Agent Inner => agent;

        public static Tapped Of(Agent agent, Wire wire) =>
            agent is IInterimWorker ? new TappedWorker(agent, wire) : new Tapped(agent, wire);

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

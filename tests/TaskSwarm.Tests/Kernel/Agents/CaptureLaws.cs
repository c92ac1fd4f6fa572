using System.Reflection;
using FsCheck;
using FsCheck.Fluent;
using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Runs;
using Xunit;

namespace TaskSwarm.Tests.Kernel.Agents;

public sealed class CaptureLaws
{
    [Law(20)]
    public Property A_workshop_captured_in_any_window_is_restored_whole() => Prop.ForAll(
        RandomWorkshops.Any().ToArbitrary(),
        Gen.Choose(1, 60).ToArbitrary(),
        (shop, every) => CaptureCheck.Run(shop.Build(), n => n % every == 0).ShouldBeEmpty());

    [Fact]
    public void An_agent_that_forgets_a_field_is_found_out() =>
        CaptureCheck.Compare("absent-minded", new AbsentMinded { Kept = 1, Forgotten = 2 }, new AbsentMinded())
            .ShouldBe(["absent-minded <Forgotten>k__BackingField: 2 became 0"]);

    private sealed class AbsentMinded : Agent
    {
        public int Kept { get; set; }

        [Transient]
        public int Forgotten { get; set; }
    }
}

/// <summary>Captures every agent at selected windows, restores the bytes into a new instance and compares both field by
/// field. This finds fields that Capture or Restore omits.</summary>
internal static class CaptureCheck
{
    /// <summary>Runs the simulation and returns the differences.</summary>
    /// <param name="simulation">The simulation.</param>
    /// <param name="at">Selects windows by number; at most ten are checked.</param>
    /// <param name="passOver">Selects fields that are not state, such as scratch buffers.</param>
    /// <param name="seen">Receives every agent type that was checked.</param>
    public static IReadOnlyList<string> Run(
        Simulation simulation, Func<long, bool> at, Func<FieldInfo, bool>? passOver = null, ISet<Type>? seen = null)
    {
        var found = new List<string>();
        var run = new RunCore(simulation, regions: 1);
        int checks = 0;
        while (checks < 10 && found.Count == 0 && run.TryOpenWindow(out Window window))
        {
            SequentialHost.Step(run, window);
            if (at(window.Number))
            {
                checks++;
                foreach (AgentCell cell in run.Cells.Take(simulation.Agents.Count))
                {
                    seen?.Add(cell.Agent.GetType());
                    found.AddRange(Compare(
                        cell.Name, cell.Agent, simulation.Agents[cell.Id.Index].Create(), passOver));
                }
            }
        }

        return found;
    }

    /// <summary>Differences between an agent and a new instance restored from its captured state.</summary>
    public static IEnumerable<string> Compare(
        string name, Agent agent, Agent fresh, Func<FieldInfo, bool>? passOver = null)
    {
        var writer = new StateWriter();
        AgentState.Write(writer, agent);
        var reader = new StateReader(writer.ToArray());
        AgentState.Read(reader, fresh);
        return reader.AtEnd
            ? DeepState.Differences(agent, fresh, passOver).Select(d => $"{name} {d}")
            : [$"{name} leaves captured bytes unread"];
    }
}

/// <summary>Agents that keep only their captured state between reactions.</summary>
internal static class Forgetful
{
    /// <summary>The same simulation with agents that are rebuilt from their captured state before each reaction: an
    /// incomplete capture changes the digest.</summary>
    public static Simulation Of(Simulation simulation) => simulation with
    {
        Agents = [.. simulation.Agents.Select(a => a with { Create = () => Wrap(a.Create) })],
    };

    private static ForgetfulAgent Wrap(Func<Agent> create) => create() switch
    {
        IMovesWhileDown or PeerAgent { Worker: IMovesWhileDown } => new ForgetfulDrone(create),
        IStopsAtCrash => new ForgetfulMover(create),
        _ => new ForgetfulAgent(create),
    };

    private sealed class ForgetfulDrone(Func<Agent> create) : ForgetfulAgent(create), IMovesWhileDown
    {
        public bool IsLost => BodyOf(Restored()).IsLost;

        public void OnDown(AgentContext context, Aftermath? loss) =>
            Renewed(inner => BodyOf(inner).OnDown(context, loss));

        public void OnTimerWhileDown(AgentContext context, IMessage tag) =>
            Renewed(inner => BodyOf(inner).OnTimerWhileDown(context, tag));

        public void TakeBodyOf(IMovesWhileDown failed) =>
            Renewed(inner => BodyOf(inner).TakeBodyOf(BodyOf(((ForgetfulDrone)failed).Restored())));

        private static IMovesWhileDown BodyOf(Agent agent) => (IMovesWhileDown)((agent as PeerAgent)?.Worker ?? agent);
    }

    private sealed class ForgetfulMover(Func<Agent> create) : ForgetfulAgent(create), IStopsAtCrash
    {
        public void OnCrash(AgentContext context, bool isLost) =>
            Renewed(inner => ((IStopsAtCrash)inner).OnCrash(context, isLost));
    }

    private class ForgetfulAgent(Func<Agent> create) : Agent
    {
        private byte[]? _state;

        public override bool KeepsJournal => create().KeepsJournal;

        public override void OnStart(AgentContext context) => Renewed(inner => inner.OnStart(context));

        public override void OnRestart(AgentContext context, bool restored) =>
            Renewed(inner => inner.OnRestart(context, restored));

        public override void OnMessage(AgentContext context, AgentId sender, IMessage message) =>
            Renewed(inner => inner.OnMessage(context, sender, message));

        public override void OnTimer(AgentContext context, IMessage tag) =>
            Renewed(inner => inner.OnTimer(context, tag));

        public override void OnSpeedChanged(AgentContext context) => Renewed(inner => inner.OnSpeedChanged(context));

        protected Agent Restored()
        {
            Agent inner = create();
            if (_state is not null)
            {
                var reader = new StateReader(_state);
                AgentState.Read(reader, inner);
                Assert.True(reader.AtEnd);
            }

            return inner;
        }

        protected void Renewed(Action<Agent> react)
        {
            Agent inner = Restored();
            react(inner);
            var writer = new StateWriter();
            AgentState.Write(writer, inner);
            _state = writer.ToArray();
        }
    }
}

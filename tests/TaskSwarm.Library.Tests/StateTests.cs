using System.Reflection;
using System.Reflection.Emit;
using Shouldly;
using Xunit;

namespace TaskSwarm.Library.Tests;

/// <summary>Agent state and messages must be safe for restarts and threads, which is checked first.</summary>
public sealed class StateTests
{
    [Fact]
    public async Task Fields_are_brought_back_by_a_restart()
    {
        var swarm = new Swarm(seed: 1, latency: 20.Milliseconds());
        AgentId counter = swarm.Add("counter", () => new Counter());
        swarm.Faults.Add(new Fault.Crash(counter, SimTime.FromSeconds(12.5), "lost power"));
        SwarmResult result = await swarm.RunAsync(15.Seconds());

        // The last checkpoint was made before the tenth second was counted.
        result.Events<Heard>().Select(h => h.Number).ShouldBe([.. Enumerable.Range(1, 12), 10]);
    }

    [Fact]
    public async Task A_field_that_cannot_be_kept_is_named()
    {
        var swarm = new Swarm(seed: 1, latency: 20.Milliseconds());
        swarm.Add("writer", () => new Writer());
        (await Should.ThrowAsync<NotSupportedException>(() => swarm.RunAsync(1.Seconds())))
            .Message.ShouldStartWith("Writer._log has the type TextWriter, which cannot be kept");
    }

    [Fact]
    public async Task A_message_that_is_no_record_is_named()
    {
        // In a separate assembly, since a swarm rejects every program that contains such a message.
        ModuleBuilder module = AssemblyBuilder
            .DefineDynamicAssembly(new AssemblyName("Careless"), AssemblyBuilderAccess.RunAndCollect)
            .DefineDynamicModule("Careless");
        module.DefineType("Shout", TypeAttributes.Public, typeof(object), [typeof(IMessage)]).CreateType();
        Type agent = module.DefineType("Shouter", TypeAttributes.Public, typeof(Agent)).CreateType();
        var swarm = new Swarm(seed: 1, latency: 20.Milliseconds());
        swarm.Add("shouter", () => (Agent)Activator.CreateInstance(agent)!);
        (await Should.ThrowAsync<InvalidOperationException>(() => swarm.RunAsync(1.Seconds())))
            .Message.ShouldEndWith(": Shout is no record.");
    }

    /// <summary>Counts seconds.</summary>
    private sealed class Counter : Agent
    {
        private int _seconds;

        public override void OnStart(AgentContext context) => context.Schedule(1.Seconds(), new Ping(0));

        public override void OnTimer(AgentContext context, IMessage tag)
        {
            context.Emit(new Heard("clock", ++_seconds));
            OnStart(context);
        }
    }

    private sealed class Writer : Agent
    {
        private TextWriter _log = TextWriter.Null;

        public override void OnStart(AgentContext context) => _log = TextWriter.Synchronized(_log);
    }
}

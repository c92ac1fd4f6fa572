using Shouldly;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>A swarm that is given to <see cref="TaskSwarmApp"/> has the commands of the program.</summary>
public sealed class SwarmProgramTests
{
    private const string Source = """
        var link = new LinkSpec(400.Milliseconds()) { Jitter = 3.Milliseconds(), Loss = 0.07, BitsPerSecond = 9999 };
        var swarm = new Swarm(seed: 3, link) { Supervision = SupervisionPolicy.Default with { MaxRestarts = 1 } };
        swarm.Add("node", 6, _ => new Node(swarm.Group("node")));
        swarm.Add("far", 2, _ => new Node(swarm.Group("node")));
        swarm.Connect("far", "node", new LinkSpec(2.Seconds()));
        swarm.Faults.Add(new Fault.Crash(swarm.Group("node")[0], SimTime.FromSeconds(5), "power"));
        swarm.Faults.Add(new Fault.Crash(swarm.Group("node")[0], SimTime.FromSeconds(9), "power"));
        swarm.Sample<Node>("heard", 1.Seconds(), nodes => nodes.Sum(node => node.Heard));
        if (args is ["library"])
        {
            Console.Write((await swarm.RunAsync(30.Seconds())).Digest);
            return 0;
        }

        return await TaskSwarmApp.RunAsync(args, swarm, until: 30.Seconds());

        record Hello : IMessage;
        record Greeted(AgentId By) : DomainEvent;
        class Node(IReadOnlyList<AgentId> peers) : Agent
        {
            public int Heard;
            public override void OnStart(AgentContext context) => context.Schedule(1.Seconds());
            public override void OnTimer(AgentContext context, IMessage tag)
            {
                context.Send(peers[context.Random.NextInt(peers.Count)], new Hello());
                OnStart(context);
            }

            public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
            {
                Heard++;
                context.Emit(new Greeted(sender));
            }
        }
        """;

    private static readonly Lazy<string> Program = new(() => UserProgram.Compile("Greeters", Source));

    [Fact]
    public void A_swarm_program_stores_a_verifiable_run_with_the_digest_of_the_library()
    {
        TaskSwarmProcess.Ended run = Run("--format", "json");
        run.Digest.ShouldBe(Run("library").Output);
        Run("replay", run.Run, "--verify").Output.ShouldContain(run.Digest);
    }

    [Fact]
    [Trait("Category", "Exhaustive")]
    public void A_swarm_program_supports_explain_fork_compare_and_sweep()
    {
        TaskSwarmProcess.Ended run = Run("run", "--format", "json");
        Run("replay", run.Run).Output.ShouldContain("Greeted");
        Run("explain", run.Run, "--agent", "node-1").Output.ShouldContain("power");
        TaskSwarmProcess.Ended fork = Run(
            "fork", run.Run, "--at", "10s", "--set", "faults[]={at: 12s, crash: node-2}", "--format", "json");
        fork.Digest.ShouldNotBe(run.Digest);
        Run("compare", run.Run, fork.Run).Output.ShouldContain("heard");
        Run("sweep", "--set", "network.loss=0%,50%", "--seeds", "1..2").Output.ShouldContain("heard");
    }

    private static TaskSwarmProcess.Ended Run(params string[] args)
    {
        TaskSwarmProcess.Ended ended = UserProgram.Run(Program.Value, Repository.Root, args);
        ended.Code.ShouldBe(0, ended.Output + ended.Error);
        return ended;
    }
}

using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Tests.App;

/// <summary>A kind whose only agent behaves as a test specifies, to check how the command line reports it.</summary>
internal sealed class DrillKind : IScenarioKind<DrillKind.Orders>
{
    /// <summary>A scenario that completes without errors.</summary>
    public const string Scenario =
        """
        taskswarm: 1
        kind: drill
        name: monday
        seed: 7
        duration: 10s
        network: { latency: 20ms }
        does: work
        """;

    /// <inheritdoc/>
    public string Name => "drill";

    /// <inheritdoc/>
    public string Description => "an agent that does as it is told";

    /// <inheritdoc/>
    public string DefaultStrategy => "contract-net";

    /// <inheritdoc/>
    public string? Objection(Strategy strategy) =>
        strategy.Name == DefaultStrategy ? null : "a recruit does as it is told";

    /// <inheritdoc/>
    public string Template => Scenario;

    /// <inheritdoc/>
    public Simulation? Build(ScenarioReading<Orders> scenario)
    {
        string does = scenario.Sections.Does;
        return scenario.Assemble([new AgentBlueprint("recruit", () => new Recruit(does))]) with
        {
            CreateReaders = () => does == "draw" ? [new Draughtsman()] : [],
        };
    }

    internal sealed record Orders([Field("what the agent does")] string Does);

    private sealed class Recruit(string does) : Agent
    {
        private static readonly TaskId Drill = new(1);

        // Differs between two runs of the same scenario.
        private static int _ideas;

        public override void OnStart(AgentContext context)
        {
            context.Emit(new TaskAnnounced(Drill, "push-ups", context.Now, SimTime.Never));
            context.Emit(new TaskAwarded(Drill, 1, context.Self, 1));
            context.Schedule(SimDuration.FromSeconds(3), new Whistle());
        }

        public override void OnTimer(AgentContext context, IMessage tag)
        {
            switch (does)
            {
                case "throw":
                    throw new InvalidOperationException("the recruit [1] fell over");
                case "improvise":
                    context.Emit(new TaskFailed(Drill, $"idea {Interlocked.Increment(ref _ideas)}"));
                    break;
                case "fail":
                    context.Emit(new TaskFailed(Drill, "no strength left"));
                    break;
                case "repeat":
                    context.Emit(new TaskCompleted(Drill, 1, context.Self, context.Now));
                    context.Emit(new TaskCompleted(Drill, 1, context.Self, context.Now));
                    break;
                default:
                    context.Emit(new TaskCompleted(Drill, 1, context.Self, context.Now));
                    break;
            }
        }
    }

    private sealed record Whistle : IMessage;

    private sealed class Draughtsman : IRunReader, IPlotSource, IPlanSource
    {
        public void OnEvent(in EventRecord record)
        {
        }

        public RunPlot Plot(IReadOnlyList<string> agentNames) => new(
            "Drill", [new MapPanel("Yard", [new Track(agentNames[0], [Vec3.Zero, new Vec3(3, 4, 0)], 0)], [])]);

        public string PlanJson() => """{"routes": [[1]]}""";
    }
}

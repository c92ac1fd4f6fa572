using System.Globalization;
using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Tests.Kinds.ModelCollaboration;

/// <summary>Runs of model collaborations on the built-in images, with their events.</summary>
internal sealed class CollaborationRun
{
    private CollaborationRun(RunResult result, IReadOnlyList<EventRecord> events) =>
        (Result, Events) = (result, events);

    public RunResult Result { get; }

    public IReadOnlyList<EventRecord> Events { get; }

    /// <summary>Runs a collaboration with any protocol.</summary>
    public static CollaborationRun RunProtocol(
        string protocol, string members, string collaboration, string more = "", string split = "identical",
        int seed = 1) => Run(members, collaboration, more, split, seed, protocol);

    public static CollaborationRun Run(
        string members, string collaboration, string more = "", string split = "identical", int seed = 1,
        string protocol = "federated-averaging", Func<Simulation, Simulation>? change = null)
    {
        string text = string.Create(CultureInfo.InvariantCulture, $$"""
            taskswarm: 1
            kind: model-collaboration
            name: some-federation
            seed: {{seed}}
            duration: 100h
            data: { source: mnist-2000, split: {{split}} }
            model: { hidden: [16] }
            members: {{members}}
            collaboration: { protocol: {{protocol}}, {{collaboration}} }
            {{more}}
            """);
        return Run(Shipped.Loader.LoadText("federation.yaml", text, ScenarioOverrides.None), change);
    }

    /// <summary>Runs a shipped scenario with overrides as on the command line.</summary>
    public static CollaborationRun RunShipped(string name, params string[] set) => Run(Shipped.Loader.LoadFile(
        WorkingCopy.PathOf("scenarios", "model-collaboration", name + ".yaml"),
        ScenarioOverrides.None with { Set = set }));

    /// <summary>Runs a scenario of any protocol; the run must have no violations.</summary>
    public static CollaborationRun Run(ScenarioResult loaded, Func<Simulation, Simulation>? change = null)
    {
        loaded.Problems.Select(p => p.ToString()).ShouldBeEmpty();
        var recorder = new EventRecorder();
        Simulation simulation = change is null ? loaded.Simulation! : change(loaded.Simulation!);
        RunResult result = SequentialHost.Run(simulation with
        {
            CreateReaders = () => [.. simulation.CreateReaders(), recorder],
        });
        result.Violations.ShouldBeEmpty();
        result.Audit?.Findings.ShouldBeEmpty();
        return new CollaborationRun(result, recorder.Records);
    }

    public IEnumerable<T> Of<T>()
        where T : DomainEvent => Events.Select(e => e.Event).OfType<T>();

    public double Metric(string name) => Result.Metrics.Find(name).ShouldNotBeNull(name);

    private sealed class EventRecorder : IRunReader
    {
        public List<EventRecord> Records { get; } = [];

        public void OnEvent(in EventRecord record) => Records.Add(record);
    }
}

/// <summary>Records the messages that one agent receives.</summary>
internal sealed class MessageRecorder(string agent)
{
    public List<(AgentId Sender, IMessage Message)> Heard { get; } = [];

    public Simulation On(Simulation simulation) => simulation with
    {
        Agents =
        [
            .. simulation.Agents.Select(blueprint => blueprint.Name == agent
                ? blueprint with { Create = () => new RecordingAgent(blueprint.Create(), Heard) }
                : blueprint),
        ],
    };

    private sealed class RecordingAgent(Agent inner, List<(AgentId Sender, IMessage Message)> heard) : Agent
    {
        public override bool KeepsJournal => inner.KeepsJournal;

        public override void OnStart(AgentContext context) => inner.OnStart(context);

        public override void OnRestart(AgentContext context, bool restored) => inner.OnRestart(context, restored);

        public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
        {
            heard.Add((sender, message));
            inner.OnMessage(context, sender, message);
        }

        public override void OnTimer(AgentContext context, IMessage tag) => inner.OnTimer(context, tag);
    }
}

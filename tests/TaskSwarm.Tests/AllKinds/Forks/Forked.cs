using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests.Kernel.Runs;

namespace TaskSwarm.Tests.AllKinds.Forks;

/// <summary>A run and its forks, loaded as the command <c>fork</c> does.</summary>
internal sealed record Forked(string Document, RunCore Run)
{
    public static Forked Of(string scenario, params string[] set)
    {
        ScenarioResult loaded = Load(scenario, new ScenarioOverrides { Set = set });
        return new(loaded.Document, new RunCore(loaded.Simulation!, 1) { Recorder = new Snapshots.Chain() });
    }

    /// <summary>Runs until a second of the run, and forks there.</summary>
    /// <exception cref="InvalidOperationException">The fork is refused.</exception>
    public Forked At(double seconds, params string[] set)
    {
        var at = SimTime.FromSeconds(seconds);
        while (Run.NextEvent < at && Run.TryOpenWindow(out Window window))
        {
            SequentialHost.Step(Run, window);
        }

        ScenarioResult loaded =
            Load(Document, new ScenarioOverrides { Set = set, IsFork = true, Lists = Run.Simulation.Forks!.Lists });
        RunCore fork = Run.CanCapture
            ? Run.Branch(loaded.Simulation!, 1, at)
            : throw new InvalidOperationException("the run is over");
        fork.Recorder = new Snapshots.Chain();
        return new(loaded.Document, fork);
    }

    public string RefusalAt(double seconds, params string[] set) =>
        Should.Throw<InvalidOperationException>(() => At(seconds, set)).Message;

    /// <summary>Runs to the end, which is the same from a snapshot in other regions.</summary>
    public RunResult End()
    {
        RunCore? restored = Run.CanCapture ? Snapshots.Restored(Run, 3) : null;
        RunResult result = SequentialHost.Run(Run);
        result.Outcome.ShouldBe(RunOutcome.Completed, result.Failure?.ToString());
        string.Join("; ", result.Violations).ShouldBeEmpty();
        string.Join("; ", result.Audit!.Findings).ShouldBeEmpty();
        (restored is null ? result : SequentialHost.Run(restored)).Digest.ShouldBe(result.Digest);
        return result;
    }

    private static ScenarioResult Load(string text, ScenarioOverrides changes) =>
        Shipped.Loader.LoadText("forked.yaml", text, changes) is var loaded && loaded.Simulation is not null
            ? loaded
            : throw new InvalidOperationException(string.Join("; ", loaded.Problems));
}

internal static class ForkResults
{
    public static TaskRecord TaskNamed(this RunResult result, string name) =>
        result.Ledger.Tasks.Single(task => task.Name == name);

    public static string DoerOf(this RunResult result, string task) =>
        result.TaskNamed(task) is { State: TaskState.Done } done ? result.AgentNames[done.Holder.Index] : "nobody";
}

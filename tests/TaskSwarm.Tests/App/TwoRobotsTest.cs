using Shouldly;
using TaskSwarm.App;
using TaskSwarm.App.Output;

namespace TaskSwarm.Tests.App;

/// <summary>Anna is 10 s from the pump and ben 30 s, and the repair takes 100 s. Anna crashes at her work.</summary>
public abstract class TwoRobotsTest : CommandLineTest
{
    private const string Scenario = """
        taskswarm: 1
        kind: assignment
        name: plant
        duration: 1h
        allocation: { heartbeat: 5s }
        agents:
          - { name: anna, at: [10m, 0m], speed: 1m/s }
          - { name: ben, at: [30m, 0m], speed: 1m/s }
        tasks: [{ name: pump, at: [0m, 0m], duration: 100s }]
        faults: [{ at: 50s, crash: anna, repair: 30min }]
        """;

    private protected string PathOf(string name) => Path.Combine(_folder, name);

    private protected string Run(params string[] options)
    {
        File.WriteAllText(PathOf("plant.yaml"), Scenario);
        return Do(["run", PathOf("plant.yaml"), "--host", "sequential", .. options]);
    }

    private protected string Do(params string[] args)
    {
        Try(isOnTerminal: false, args).ShouldBe(ExitCode.Done, _error.ToString());
        return _out.ToString();
    }

    private protected int Try(bool isOnTerminal, params string[] args)
    {
        _out.GetStringBuilder().Clear();
        _error.GetStringBuilder().Clear();
        var terminal = new Terminal { Out = _out, Error = new(_error, watched: false), IsOutWatched = isOnTerminal };
        return CommandLine.Run([.. args, "--store", PathOf("runs.db")], terminal, Shipped.Catalog);
    }
}

using System.Text.RegularExpressions;
using Shouldly;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>Federated averaging on the whole of MNIST.</summary>
public sealed class MnistTests
{
    private const string Scenario = "scenarios/model-collaboration/fedavg-mnist.yaml";

    /// <summary>McMahan et al. 2017, Table 1: 97 % of the test images after 87 rounds on all training images; the test
    /// allows 15 % more rounds.</summary>
    [SkippableFact]
    [Trait("Category", "Exhaustive")]
    public void Federated_averaging_reaches_the_papers_accuracy_in_its_rounds()
    {
        RequireMnist();
        TaskSwarmProcess.Ended ended = InProcess.Run(
            "run", Scenario, "--set", "collaboration.target=100%", "--set", "collaboration.rounds=100", "--store",
            "none", "--format", "json");

        ended.Code.ShouldBe(0, ended.Error);
        ended.Json["metrics"]!["model.accuracy.best"]!.GetValue<double>().ShouldBeGreaterThanOrEqualTo(0.97);
    }

    /// <summary>The digest covers every bit of every model.</summary>
    [SkippableFact]
    [Trait("Category", "Exhaustive")]
    public void Learning_gives_the_same_models_on_threads_on_nodes_and_when_resumed()
    {
        RequireMnist();
        string[] few = ["run", Scenario, "--set", "collaboration.rounds=2", "--format", "json"];

        TaskSwarmProcess.Ended oracle = InProcess.Run([.. few, "--host", "sequential"]);
        oracle.Code.ShouldBe(0, oracle.Error);
        TaskSwarmProcess.Ended threads = InProcess.Run([.. few, "--workers", "2", "--regions", "7"]);
        threads.Digest.ShouldBe(oracle.Digest, threads.Error);
        TaskSwarmProcess.Ended nodes = TaskSwarmProcess.Run([.. few, "--nodes", "2"]);
        nodes.Digest.ShouldBe(oracle.Digest, nodes.Error);

        InProcess.Run("replay", oracle.Run, "--verify").Output.ShouldContain("is genuine");
    }

    private static void RequireMnist() => Skip.If(
        Regex.IsMatch(InProcess.Run("data", "list").Output, "(?m)^mnist +not there"),
        "MNIST is not there: taskswarm data get mnist");
}

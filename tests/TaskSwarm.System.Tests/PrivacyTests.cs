using System.Text.RegularExpressions;
using Shouldly;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>The program writes and connects only where the install page says.</summary>
public sealed partial class PrivacyTests : IDisposable
{
    private readonly OwnMachine _machine = new();

    public void Dispose() => _machine.Dispose();

    [SkippableFact]
    public async Task A_model_runs_without_a_network_and_leaves_only_the_files_that_the_manual_lists()
    {
        Skip.IfNot(OwnMachine.CanUnshare("--net"), "this user cannot make a network namespace");
        string section = File.ReadAllText(Path.Combine(Repository.Root, "docs", "start", "install.md"))
            .Split("## Connections and files\n")[1].Split("\n## ")[0];
        string[] listed = [.. FolderInHome().Matches(section).Select(folder => folder.Groups[1].Value + "/")];
        string[] given = _machine.FilesIn("work");

        TaskSwarmProcess.Ended run = await _machine.RunAsync(
            "unshare", "--map-root-user", "--net", "dotnet", Repository.Program, "run", OwnMachine.ModelScenario,
            "--plot", "run.png");

        run.Code.ShouldBe(0, run.Error);
        _machine.FilesIn("home")
            .ShouldBe([".local/share/taskswarm/runs.db", ".local/share/taskswarm/runs.db-reserve"]);
        listed.ShouldContain(".local/share/taskswarm/");
        _machine.FilesIn("work").ShouldBe([.. given, "run.png"]);
        _machine.FilesIn("tmp").ShouldBeEmpty();
    }

    [SkippableTheory]
    [InlineData("ft06", 2, "run", "ft06")]
    [InlineData("mnist", 2, "run", "fedavg-mnist")]
    [InlineData("mnist", 2, "model", "show", "digits.onnx", "--data", "mnist")]
    [InlineData("mnist", 1, "data", "get", "mnist")]
    public async Task Offline_a_missing_data_set_is_an_error_that_says_how_to_install_a_copy(
        string name, int code, params string[] command)
    {
        Skip.IfNot(OwnMachine.CanUnshare("--net"), "this user cannot make a network namespace");
        _machine.Variables["TASKSWARM_OFFLINE"] = "1";

        TaskSwarmProcess.Ended ended = await _machine.RunAsync(
            ["unshare", "--map-root-user", "--net", "dotnet", Repository.Program, .. command]);

        ended.Code.ShouldBe(code, ended.Error);
        ended.Error.ShouldContain($"taskswarm data get {name} --from DIR");
        ended.Error.ShouldNotContain("Downloading");
    }

    [GeneratedRegex("`~/([^`]+)`")]
    private static partial Regex FolderInHome();
}

using System.Diagnostics;
using System.Text.RegularExpressions;
using Shouldly;
using TaskSwarm.Tests;
using Xunit;

namespace TaskSwarm.Library.Tests;

/// <summary>Types the commands of the front page into a shell. <see cref="CloneTests"/> runs its program.</summary>
public sealed partial class ReadmeTests : IDisposable
{
    private static readonly TimeSpan WaitLimit = TimeSpan.FromMinutes(10);

    /// <summary>The indented lines outside programs, after those that make the clone and enter it.</summary>
    private static readonly string[] Commands =
    [
        .. File.ReadAllText(WorkingCopy.PathOf("README.md")).Split("```").Where((_, i) => i % 2 == 0)
            .SelectMany(text => text.Split('\n')).Where(line => line.StartsWith("    ", StringComparison.Ordinal))
            .Select(line => line.Trim()).SkipWhile(line => line.Split(' ')[0] is "git" or "cd"),
    ];

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-readme-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void The_commands_that_run_tests_are_typed_by_continuous_integration_after_the_first_run()
    {
        string[] expected = [Commands[0], .. Commands.Where(IsTest).Distinct()];

        File.ReadLines(WorkingCopy.PathOf(".ci", "run")).Select(line => line.Trim().Split(' ', 2)[^1])
            .Where(expected.Contains).ShouldBe(expected);
    }

    [SkippableFact]
    [Trait("Category", "Long")]
    public async Task Every_other_command_works_as_it_is_written_and_in_its_order()
    {
        Directory.CreateSymbolicLink(Path.Combine(_folder, "scenarios"), WorkingCopy.PathOf("scenarios"));
        foreach (string command in Commands.Skip(1).Where(command => !IsTest(command)))
        {
            ProcessStartInfo shell = ShellFor(command);
            if (command.Split(' ').Any(word => word is "view" or "--view"))
            {
                (await PageOfAsync(shell)).ShouldContain("TaskSwarm", Case.Sensitive, command);
                continue;
            }

            await Stranger.EndAsync(shell);
            foreach (Match output in OutputFile().Matches(command))
            {
                new FileInfo(Path.Combine(_folder, output.Value)).Length.ShouldBePositive(command);
            }
        }
    }

    private static bool IsTest(string command) => command.StartsWith("dotnet test ", StringComparison.Ordinal);

    /// <summary>Starts a command that serves a page until it is stopped, and gets the page once its run has ended.
    /// </summary>
    private static async Task<string> PageOfAsync(ProcessStartInfo shell)
    {
        shell.ArgumentList[^1] = "exec 2>&1; " + shell.ArgumentList[^1];
        using Process process = Process.Start(shell)!;
        try
        {
            string said = "";
            while (!said.Contains("Ctrl-C", StringComparison.Ordinal))
            {
                said += (await process.StandardOutput.ReadLineAsync().WaitAsync(WaitLimit))
                    .ShouldNotBeNull(said) + "\n";
            }

            using var web = new HttpClient();
            return await web.GetStringAsync(Address().Match(said).Value);
        }
        finally
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync();
        }
    }

    [GeneratedRegex(@"(?<=--(?:out|plot) )\S+")]
    private static partial Regex OutputFile();

    [GeneratedRegex(@"http://\S+")]
    private static partial Regex Address();

    /// <summary>Commands run in a folder of the test, so that their files do not stay.</summary>
    private ProcessStartInfo ShellFor(string command)
    {
        ProcessStartInfo shell = Stranger.Shell($"taskswarm() {{ dotnet \"$PROGRAM\" \"$@\"; }}; {command}", _folder);
        shell.Environment["PROGRAM"] = WorkingCopy.PathOf("src/TaskSwarm.Cli/bin/Release/net11.0/TaskSwarm.Cli.dll");
        shell.Environment["XDG_DATA_HOME"] = shell.Environment["TASKSWARM_DATA"] = _folder;
        shell.Environment["TASKSWARM_DATA_FROM"] = "";
        // No browser is opened without a screen.
        shell.Environment.Remove("DISPLAY");
        shell.Environment.Remove("WAYLAND_DISPLAY");
        return shell;
    }
}

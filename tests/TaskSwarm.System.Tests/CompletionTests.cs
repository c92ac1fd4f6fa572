using System.Diagnostics;
using Shouldly;
using TaskSwarm.App.Output;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>Each shell loads its script, and is asked to complete <c>taskswarm run city-</c>.</summary>
public sealed class CompletionTests : IDisposable
{
    private const string Bash = """
        taskswarm() { dotnet "$TESTED" "$@"; }
        eval "$(taskswarm completion bash)"
        COMP_LINE='taskswarm run city-' COMP_POINT=19 COMP_WORDS=(taskswarm run city-) COMP_CWORD=2
        _taskswarm_complete taskswarm city- run
        printf '%s\n' "${COMPREPLY[@]}"
        """;

    /// <summary>Zsh completes only on a terminal, so its functions that offer words print them here.</summary>
    private const string Zsh = """
        taskswarm() { dotnet "$TESTED" "$@"; }
        compdef() { :; }
        compset() { :; }
        compadd() { print -l "$@"; }
        _files() { print -l $PREFIX*; }
        eval "$(taskswarm completion zsh)"
        words=(taskswarm run city-) CURRENT=3 PREFIX=city-
        _taskswarm_complete
        """;

    private const string PowerShell = """
        function taskswarm { dotnet $env:TESTED @args }
        taskswarm completion powershell | Out-String | Invoke-Expression
        (TabExpansion2 'taskswarm run city-' 19).CompletionMatches.ListItemText
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-completion-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [SkippableTheory]
    [InlineData("bash", Bash)]
    [InlineData("zsh", Zsh)]
    [InlineData("pwsh", PowerShell)]
    public void A_shell_offers_shipped_scenarios_and_the_files_of_the_user(string shell, string script)
    {
        Skip.If(Invocation.OnPath(shell) is null, $"{shell} is not installed");
        File.WriteAllText(Path.Combine(_folder, "city-mine.yaml"), "");
        var start = new ProcessStartInfo(shell, ["-c", script])
        {
            WorkingDirectory = _folder,
            RedirectStandardOutput = true,
            Environment = { ["TESTED"] = Repository.Program, ["POWERSHELL_TELEMETRY_OPTOUT"] = "1" },
        };

        using Process process = Process.Start(start)!;
        string[] offered = process.StandardOutput.ReadToEnd().TrimEnd().Split('\n');

        offered.ShouldBe(["city-couriers", "city-mine.yaml"], ignoreOrder: true);
    }
}

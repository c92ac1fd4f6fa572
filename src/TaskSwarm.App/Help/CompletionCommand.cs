using System.CommandLine;
using System.Text.RegularExpressions;
using TaskSwarm.App.Output;
using TaskSwarm.Hosting.Runs;

namespace TaskSwarm.App.Help;

/// <summary><c>completion</c>: prints a shell's script, which asks this command again whenever Tab is pressed.
/// </summary>
internal static partial class CompletionCommand
{
    /// <summary>The line by which a script is told to offer files too.</summary>
    public const string Files = ":files";

    public static Command Build(Terminal terminal)
    {
        Argument<string> shell =
            Options.ChoiceArgument("SHELL", "bash, zsh or powershell", "bash", "zsh", "powershell");

        // The command line up to the cursor. Users have saved scripts that pass it, so it must stay.
        var line = new Option<string?>("--line") { Hidden = true };
        return new DocumentedCommand(
            "completion", "Print the script with which a shell completes commands",
            "completion bash >> ~/.bashrc", "completion zsh >> ~/.zshrc", "completion powershell >> $PROFILE")
        {
            shell, line,
        }.Does(parsed =>
        {
            if (parsed.GetValue(line) is not string typed)
            {
                terminal.Out.Write(ScriptFor(parsed.GetRequiredValue(shell)));
                return ExitCode.Done;
            }

            (string[] words, bool takesFiles) = Completions.Of(parsed, typed);
            terminal.Out.Write(string.Concat((takesFiles ? [Files, .. words] : words).Select(word => word + "\n")));
            return ExitCode.Done;
        });
    }

    private static string ScriptFor(string shell) => typeof(CompletionCommand).Assembly.ReadText($"completion.{shell}")
        .Replace("FUNCTION", $"_{NoIdentifier().Replace(CommandLine.Program, "_")}_complete", StringComparison.Ordinal)
        .Replace("PROGRAM", CommandLine.Program, StringComparison.Ordinal);

    [GeneratedRegex("[^A-Za-z0-9]")]
    private static partial Regex NoIdentifier();
}

using System.CommandLine;
using System.CommandLine.Parsing;
using TaskSwarm.App.Comparisons;
using TaskSwarm.App.Runs;
using TaskSwarm.Scenarios;

namespace TaskSwarm.App;

/// <summary>Lets <c>--seed</c> and <c>--seeds</c> stand for each other, and <c>--strategy</c> and
/// <c>--strategies</c>. The command decides how many values it takes, not the name.</summary>
internal static class SingularAndPlural
{
    /// <summary>The other form of an option's name; null if it has none.</summary>
    public static string? OtherOf(string name) => name switch
    {
        "--seed" => "--seeds",
        "--seeds" => "--seed",
        "--strategy" => "--strategies",
        "--strategies" => "--strategy",
        _ => null,
    };

    /// <summary>Adds the other forms to a command and those below it.</summary>
    public static void Accept(Command command, ScenarioCatalog catalog)
    {
        foreach (Option option in command.Options)
        {
            if (OtherOf(option.Name) is string other && !option.Aliases.Contains(other))
            {
                option.Aliases.Add(other);
                option.Validators.Add(result => RefuseSeveral(result, catalog));
            }
        }

        foreach (Command below in command.Subcommands)
        {
            Accept(below, catalog);
        }
    }

    /// <summary>Whether a value is a list of strategies, and not the name of a single one.</summary>
    public static bool AreSeveralStrategies(string value, ScenarioCatalog catalog) =>
        value.Contains(',', StringComparison.Ordinal) && !catalog.Strategies.All.Any(one => one.Name == value);

    private static void RefuseSeveral(OptionResult result, ScenarioCatalog catalog)
    {
        if (result is not { Tokens: [{ Value: var value }], Parent: CommandResult command })
        {
            return;
        }

        string name = command.Command.Name;
        string[] remedy;
        if (result.Option.Name == "--seed" && SeedList.Parse(value) is { Count: > 1 })
        {
            remedy = ["sweep", FileOf(command), "--set", $"seed={value}"];
        }
        else if (result.Option.Name == "--strategy" && name != "sweep" && AreSeveralStrategies(value, catalog))
        {
            remedy = ["compare", FileOf(command), "--strategies", value];
        }
        else
        {
            return;
        }

        string advice = name switch
        {
            "run" => "for several, use: " + ShellCommand.Of(remedy),
            "robustness" => "for more days, use --days",
            _ => "repeat the command for each",
        };
        string typed = result.IdentifierToken?.Value ?? result.Option.Name;
        result.AddError($"{typed}: found \"{value}\"; expected one {result.Option.Name.TrimStart('-')}; {advice}");
    }

    private static string FileOf(CommandResult command) => command.Tokens is [var file, ..] ? file.Value : "FILE";
}

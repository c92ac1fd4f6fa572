using System.CommandLine;
using System.CommandLine.Completions;
using System.CommandLine.Parsing;
using System.Text.RegularExpressions;
using TaskSwarm.App.Interface;
using TaskSwarm.App.Scenarios;
using TaskSwarm.Scenarios;
using TaskSwarm.Store;

namespace TaskSwarm.App.Help;

/// <summary>The words that can follow on a command line, from the completion sources of System.CommandLine.</summary>
internal static partial class Completions
{
    /// <summary>The kind of a completion in whose place a file can stand.</summary>
    private const string ScenarioKind = "Scenario";

    /// <summary>Lets the options and arguments of a command, and of those below it, offer their values.</summary>
    public static void AddSources(Command command, ScenarioCatalog catalog)
    {
        foreach (Option option in command.Options)
        {
            if (option.Name is "--strategy" or "--strategies")
            {
                option.CompletionSources.Add(Source(() => catalog.Strategies.All.Select(static one => one.Name)));
            }
            else if (option.HelpName?.Contains('|', StringComparison.Ordinal) == true)
            {
                option.CompletionSources.Add(Source(() => CommandLines.Words(option.HelpName)));
            }
        }

        foreach (Argument argument in command.Arguments)
        {
            if (argument.Name is "RUN" or "RUN1" or "RUN2")
            {
                argument.CompletionSources.Add(Source(static () => [RunStore.Last]));
            }
        }

        foreach (Command below in command.Subcommands)
        {
            AddSources(below, catalog);
        }
    }

    /// <summary>Lets a command's only argument offer the names of the shipped scenarios.</summary>
    public static Command WithScenarios(Command command)
    {
        command.Arguments.Single().CompletionSources.Add(
            Source(static () => ShippedScenarios.Files().Select(ShippedScenarios.AsTyped), ScenarioKind));
        return command;
    }

    /// <summary>What the last word of a line can become; of <c>--option=a,b</c>, what its last value can.</summary>
    /// <param name="parsed">Any command line of this program.</param>
    /// <param name="line">The line up to the cursor, beginning with the program.</param>
    public static (string[] Words, bool TakesFiles) Of(ParseResult parsed, string line)
    {
        Match parts = Line().Match(line);
        string before = $"{parts.Groups["before"].Value} {parts.Groups["option"].Value} ";
        string word = parts.Groups["word"].Value;
        Command root = parsed.RootCommandResult.Command;
        CompletionContext context = root.Parse(before + word, parsed.Configuration).GetCompletionContext();
        CompletionItem[] items =
        [
            .. Offered(root.Parse(before, parsed.Configuration), context, word)
                .Where(item => item.Label.StartsWith(word, StringComparison.Ordinal)),
        ];
        bool takesFiles = !word.StartsWith('-') && (items is [] || items.Any(static item => item.Kind == ScenarioKind));
        return ([.. items.Select(static item => item.Label).Distinct()], takesFiles);
    }

    /// <summary>A command would offer all its options, and the values of all its arguments, in every place.</summary>
    private static IEnumerable<CompletionItem> Offered(ParseResult before, CompletionContext context, string word)
    {
        Command command = before.CommandResult.Command;
        if (before.Tokens is [.., { Type: TokenType.Option, Value: var name }]
            && command.Options.FirstOrDefault(one => one.Name == name || one.Aliases.Contains(name))
                is { Arity.MinimumNumberOfValues: > 0 } option)
        {
            return option.GetCompletions(context);
        }

        if (word.StartsWith('-'))
        {
            // Other names of options are offered only to whoever has typed more than the usual name has.
            CompletionItem[] all = [.. command.GetCompletions(context)];
            string[] aliases = [.. command.Options.SelectMany(static one => one.Aliases)];
            CompletionItem[] usual = Array.FindAll(all, item => !aliases.Contains(item.Label));
            return usual.Any(item => item.Label.StartsWith(word, StringComparison.Ordinal)) ? usual : all;
        }

        if (command.Subcommands.Count > 0)
        {
            return command.GetCompletions(context).Where(static item => item.Label[0] is not ('-' or '/'));
        }

        Argument? next = command.Arguments.FirstOrDefault(
            argument => (before.GetResult(argument)?.Tokens.Count ?? 0) < argument.Arity.MaximumNumberOfValues);
        return next?.GetCompletions(context) ?? [];
    }

    /// <summary>The help and <c>interface</c> ask without a command line, and would take the answer for the only
    /// values that are allowed.</summary>
    private static Func<CompletionContext, IEnumerable<CompletionItem>> Source(
        Func<IEnumerable<string>> words, string kind = "Value") =>
        context => context == CompletionContext.Empty ? [] : words().Select(word => new CompletionItem(word, kind));

    [GeneratedRegex("""\A\s*("[^"]*"|'[^']*'|\S*)(?<before>.*\s)((?<option>--[\w-]+)=)?(\S*,)?(?<word>\S*)\z""",
        RegexOptions.Singleline)]
    private static partial Regex Line();
}

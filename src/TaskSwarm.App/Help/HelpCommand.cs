using System.CommandLine;
using System.CommandLine.Completions;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.App.Help;

/// <summary><c>help</c>: prints what <c>--help</c> does after the same words.</summary>
internal static class HelpCommand
{
    public static Command Build()
    {
        var path = new Argument<string[]>("COMMAND")
        {
            Description = "The command, such as run or runs list",
            Arity = ArgumentArity.ZeroOrMore,
            CompletionSources = { NextWords },
        };
        return new DocumentedCommand("help", "Show the help of a command", "help run", "help runs list") { path }
            .Does(parsed => Show(parsed, parsed.GetValue(path) ?? []));
    }

    private static int Show(ParseResult parsed, string[] words)
    {
        Command root = parsed.RootCommandResult.Command;
        Command command = root;
        foreach (string word in words)
        {
            // What follows a command are its arguments.
            if (command.Subcommands.Count == 0)
            {
                break;
            }

            string hint = Suggestion.DidYouMean(word, command.Subcommands.Select(static one => one.Name))
                ?? $"see '{CommandLine.Program} --help'";
            command = Find(command, word)
                ?? throw new UsageException($"{CommandLine.Program} help: unknown command \"{word}\"; {hint}");
        }

        return root.Parse([.. words, "--help"], parsed.Configuration).Invoke(parsed.InvocationConfiguration);
    }

    private static Command? Find(Command parent, string name) =>
        parent.Subcommands.FirstOrDefault(command => command.Name == name || command.Aliases.Contains(name));

    private static IEnumerable<CompletionItem> NextWords(CompletionContext context)
    {
        if (context == CompletionContext.Empty)
        {
            return [];
        }

        Command? command = context.ParseResult.RootCommandResult.Command;
        foreach (string word in context.ParseResult.CommandResult.Tokens.Select(static token => token.Value)
            .SkipLast(context.WordToComplete.Length > 0 ? 1 : 0))
        {
            command = command is null ? null : Find(command, word);
        }

        return command?.Subcommands.Select(static one => new CompletionItem(one.Name)) ?? [];
    }
}

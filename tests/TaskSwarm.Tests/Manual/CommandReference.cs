using System.CommandLine;
using TaskSwarm.App;

namespace TaskSwarm.Tests.Manual;

/// <summary>The commands with their arguments and options, in the words of their help.</summary>
internal static class CommandReference
{
    private const int ManyCommands = 8;

    public static string Of(Command root)
    {
        (string Name, Command Command)[] commands = [.. Below(root, "").Where(one => one.Command.Action is not null)];
        Entry[] shared =
        [
            .. commands.SelectMany(one => EntriesOf(one.Command)).GroupBy(entry => entry.Key)
                .Where(same => same.Count() >= ManyCommands).Select(same => same.First()),
        ];
        var entries = new Entries();
        List<string> lines = ["### Shared", "", .. entries.List("[shared](#shared)", shared), ""];
        foreach ((string name, Command command) in commands)
        {
            string arguments = string.Join(' ', command.Arguments.Select(Usage));
            List<string> items = entries.List($"[{name}](#{name.Replace(' ', '-')})", EntriesOf(command));
            lines.AddRange(
            [
                $"### {name}", "", $"{(arguments == "" ? "" : $"`{name} {arguments}`: ")}{command.Description}.", "",
                .. items.Count > 0 ? items.Append("") : [],
            ]);
        }

        return string.Join('\n', lines);
    }

    // Groups come last, since one of their commands may be another name for a plain one.
    private static IEnumerable<(string Name, Command Command)> Below(Command parent, string above) => parent.Subcommands
        .Where(command => !command.Hidden).OrderBy(command => command.Subcommands.Count > 0)
        .SelectMany(command => Below(command, $"{above}{command.Name} ").Prepend((above + command.Name, command)));

    private static Entry[] EntriesOf(Command command) =>
    [
        .. command.Arguments.Select(a => new Entry($"`{a.Name}`", $"`{a.Name}`: {a.Description}")
        {
            Key = a.Description!,
        }),
        .. command.Options.Where(option => !option.Hidden).Select(EntryOf),
    ];

    private static string Usage(Argument argument)
    {
        string name = argument.Name + (argument.Arity.MaximumNumberOfValues > 1 ? "..." : "");
        return argument.Arity.MinimumNumberOfValues == 0 ? $"[{name}]" : name;
    }

    private static Entry EntryOf(Option option)
    {
        string usage = option.HelpName is null ? option.Name : $"{option.Name}={option.HelpName}";
        string names = Entries.Code(option.Aliases.Except([SingularAndPlural.OtherOf(option.Name)!]).Append(usage));
        return new Entry(
            Entries.Code(option.Name, option.Required),
            $"{(option.Required ? $"**{names}**" : names)}: {option.Description}");
    }
}

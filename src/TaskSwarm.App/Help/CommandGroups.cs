using System.CommandLine;
using TaskSwarm.App.Output;

namespace TaskSwarm.App.Help;

/// <summary>The commands as the program's help lists them: by what they are for, the main ones first.</summary>
internal static class CommandGroups
{
    /// <summary>The title of the commands that a user's kinds add.</summary>
    public const string Others = "Other commands";

    private static readonly (string Title, string[] Names)[] Groups =
    [
        ("Main commands", ["run", "view", "explain", "compare", "new", "kinds"]),
        ("Stored runs", ["runs", "replay", "plot", "report", "export", "diff", "fork", "resume"]),
        ("Experiments", ["sweep", "stress", "robustness"]),
        ("Scenarios and their data", ["validate", "import", "schema", "data", "locate", "matrix"]),
        ("Learning", ["train", "policy", "model"]),
        ("Clusters", ["node", "jobs", "cluster"]),
        ("Shell and scripts", ["help", "completion", "interface"]),
    ];

    public static string TextOf(Command root, Terminal terminal)
    {
        Command[] commands = [.. root.Subcommands.Where(static command => !command.Hidden)];
        string[] names = Array.ConvertAll(commands, static command => command.Name);
        string[] others = [.. names.Except(Groups.SelectMany(static group => group.Names))];
        int nameWidth = Math.Min(names.Max(static name => name.Length), terminal.LayoutWidth / 2);

        // The rest of the help has no colours.
        var plain = new Terminal { Out = terminal.Out, Error = terminal.Error, Width = terminal.Width };
        var screen = new ScreenText(plain);
        foreach ((string title, string[] members) in Groups.Append((Others, others)))
        {
            Fact[] lines =
            [
                .. from name in members
                   join command in commands on name equals command.Name
                   select new Fact(name, command.Description ?? ""),
            ];
            if (lines.Length > 0)
            {
                screen.Paragraph();
                screen.Line(title + ":");
                screen.Facts(lines, nameWidth);
            }
        }

        return screen.ToString();
    }
}

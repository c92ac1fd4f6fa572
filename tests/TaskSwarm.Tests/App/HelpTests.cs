using System.CommandLine;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.App.Help;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>How users find commands and options, and how they may spell them.</summary>
public sealed class HelpTests : CommandLineTest
{
    private static readonly string Scenario = WorkingCopy.PathOf("scenarios/workflow/three-tasks.yaml");

    [Fact]
    public void Every_command_is_listed_once_in_a_group_and_the_main_ones_come_first()
    {
        string help = Output("--help");

        string list = help[help.IndexOf("Main commands:", StringComparison.Ordinal)..].Split("Examples:")[0];
        string[] listed = [.. Regex.Matches(list, @"(?<=^  )[a-z]+", RegexOptions.Multiline).Select(m => m.Value)];
        listed.ShouldBe(Root().Subcommands.Select(command => command.Name), ignoreOrder: true);
        listed[..2].ShouldBe(["run", "view"]);
        help.ShouldNotContain(CommandGroups.Others, Case.Sensitive, "give the new command a group in CommandGroups");
    }

    [Fact]
    public void A_command_of_a_user_is_listed_after_ours()
    {
        RootCommand root = Root();
        root.Add(new Command("weigh", "Weigh a parcel"));

        CommandGroups.TextOf(root, Terminal).ReplaceLineEndings("\n")
            .ShouldEndWith("Other commands:\n  weigh       Weigh a parcel\n");
    }

    [Theory]
    [InlineData]
    [InlineData("run")]
    [InlineData("runs", "list")]
    public void The_command_help_prints_what_the_option_does(params string[] command) =>
        Output(["help", .. command]).ShouldBe(Output([.. command, "--help"]));

    [Fact]
    public void Help_on_an_unknown_command_suggests_the_right_one()
    {
        Call(Shipped.Catalog, "help", "runs", "lsit").ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldContain("unknown command \"lsit\"; did you mean \"list\"?");
    }

    [Theory]
    [InlineData("--seed", "--seeds")]
    [InlineData("--strategy", "--strategies")]
    public void Every_command_that_takes_the_singular_or_the_plural_takes_both(string singular, string plural)
    {
        static IEnumerable<Command> Below(Command command) => command.Subcommands.SelectMany(Below).Append(command);

        string[][] names =
        [
            .. Below(Root()).SelectMany(command => command.Options)
                .Select(option => option.Aliases.Append(option.Name).Intersect([singular, plural]).ToArray())
                .Where(forms => forms.Length > 0),
        ];

        names.Length.ShouldBeGreaterThanOrEqualTo(5);
        names.ShouldAllBe(forms => forms.Length == 2);
    }

    [Theory]
    [InlineData("use: taskswarm sweep a.yaml --set seed=1..3", "run", "a.yaml", "--seeds", "1..3")]
    [InlineData("use: taskswarm compare a.yaml --strategies heft,mip", "run", "a.yaml", "--strategy", "heft,mip")]
    [InlineData("expected one seed; repeat the command for each", "stress", "a.yaml", "--seeds", "1,2")]
    [InlineData("expected one seed; for more days, use --days", "robustness", "last", "--seeds", "1,2")]
    public void Several_values_where_one_is_needed_get_the_command_to_use(string advice, params string[] args)
    {
        Call(Shipped.Catalog, args).ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldContain(advice);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("compare", "--strategy", "fifo", "--strategy", "heft", "--seed", "4", "--seed", "7")]
    [InlineData("sweep", "--strategies", "fifo,heft", "--seed", "4,7")]
    public void Experiments_take_several_values_under_either_name(string command, params string[] options)
    {
        JsonNode report = JsonNode.Parse(Output([command, Scenario, .. options, "--format", "json"]))!;

        report["runs"]!.AsArray().Select(run => $"{run!["strategy"] ?? run["setting"]} {run["seed"]}".Split('=')[^1])
            .ShouldBe(["fifo 4", "fifo 7", "heft 4", "heft 7"]);
    }

    [Theory]
    [InlineData("taskswarm ru", "run runs")]
    [InlineData("'/my tools/taskswarm' runs l", "list")]
    [InlineData("taskswarm help runs l", "list")]
    [InlineData("taskswarm run a.yaml --stra", "--strategy")]
    [InlineData("taskswarm compare a.yaml --strategy", "--strategy")]
    [InlineData("taskswarm compare a.yaml --strategies heft,fif", "fifo")]
    [InlineData("taskswarm run a.yaml --format ", "json text")]
    [InlineData("taskswarm run a.yaml --format=j", "json")]
    [InlineData("taskswarm run a.yaml --plot ", ":files")]
    [InlineData("taskswarm new logi", "logistics")]
    [InlineData("taskswarm new logistics ", ":files")]
    [InlineData("taskswarm explain l", "last")]
    public void Completion_offers_what_fits_at_the_end_of_the_line(string line, string words) =>
        Output("completion", "bash", "--line", line).TrimEnd().Split('\n').ShouldBe(words.Split(' '));

    private RootCommand Root() => CommandLine.Root(Terminal, Shipped.Catalog);

    private string Output(params string[] args)
    {
        _out.GetStringBuilder().Clear();
        Call(Shipped.Catalog, args).ShouldBe(ExitCode.Done, _error.ToString());
        return _out.ToString();
    }
}

using System.CommandLine;
using System.IO.Pipes;
using System.Text;
using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.App.Output;
using TaskSwarm.App.Scenarios;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>Invalid command-line input is refused with a message, never reported as a bug.</summary>
public sealed class RefusalTests : CommandLineTest
{
    private static readonly string[] WrongValues =
        ["", " ", "0", "-1", "nonsense", "99999999999999999999", "1e999", "NaN", "1,,2", "\u202e", "--"];

    private static readonly ScenarioCatalog Drill = Shipped.With([new DrillKind()]);

    [Fact]
    [Trait("Category", "Long")]
    public void Every_option_and_argument_of_every_command_refuses_what_it_cannot_read()
    {
        RootCommand root = CommandLine.Root(Terminal, Drill);
        int refused = 0;
        foreach ((string[] path, Command command) in Commands(root, []))
        {
            // Options with an action, such as --help, belong to System.CommandLine.
            foreach (Option option in command.Options.Where(o => o.Action is null))
            {
                string[] head = [.. path, .. RequiredOf(command, option)];
                string[][] lines =
                [
                    .. WrongValues.Select(value => (string[])[.. head, option.Name, value]),
                    [.. head, option.Name],
                    [.. head, option.Name, "1", option.Name, "1"],

                    // After a flag, any other word may be one more file.
                    .. command.Arguments.Where(files => files.Arity.MaximumNumberOfValues > 1)
                        .Select(_ => (string[])[.. head, option.Name, "true", option.Name, "false"]),
                ];
                int wrong = lines.Count(IsRefused);
                refused += wrong;
                wrong.ShouldBeGreaterThan(0, $"{string.Join(' ', head)} {option.Name}");
            }

            foreach (string value in WrongValues)
            {
                refused += IsRefused([.. path, value, value, value, value]) ? 1 : 0;
            }
        }

        refused.ShouldBeGreaterThan(500);

        bool IsRefused(string[] args)
        {
            // Valid arguments would execute the command.
            if (root.Parse(args).Errors.Count == 0)
            {
                return false;
            }

            string line = string.Join(' ', args);
            Program(args).ShouldBe(ExitCode.Usage, line);
            Said().ShouldContain("--help'.", Case.Sensitive, line);
            Said().ShouldNotContain("bug", Case.Sensitive, line);
            _error.GetStringBuilder().Clear();
            return true;
        }
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("--seed", "run", "FILE", "--seed", "x")]
    [InlineData("strategy", "run", "FILE", "--strategy", "")]
    [InlineData("duration", "run", "FILE", "--duration", "-1s")]
    [InlineData("--plot", "run", "FILE", "--plot", "")]
    [InlineData("--plan", "run", "FILE", "--plan", "/nowhere/plan.json")]
    [InlineData("/nowhere/log", "run", "FILE", "--log-file", "/nowhere/log")]
    [InlineData("--nodes", "run", "FILE", "--nodes", "2", "--host", "sequential")]
    [InlineData("--strategies", "compare", "FILE")]
    [InlineData("--strategies", "compare", "FILE", "--strategies", ",")]
    [InlineData("--strategies", "compare", "k7f2", "p3ab", "--strategies", "a,b")]
    [InlineData("--out", "compare", "FILE", "--strategies", "contract-net", "--out", "/nowhere/table")]
    [InlineData("nonsense", "sweep", "FILE", "--set", "nonsense=1,2")]
    [InlineData("combinations", "sweep", "FILE", "--set", "size=1,2,3,4,5,6,7,8,9,10,11", "--set",
        "name=1,2,3,4,5,6,7,8,9,10,11", "--set", "description=1,2,3,4,5,6,7,8,9,10")]
    [InlineData("--set path=a,b,c or --vary", "sweep", "FILE")]
    [InlineData("path=LOW..HIGH", "sweep", "FILE", "--vary", "size=9..1")]
    [InlineData("expected distinct seeds", "sweep", "FILE", "--set", "seed=1,1")]
    [InlineData("cannot plot seeds", "sweep", "FILE", "--set", "seed=1,2", "--plot", "a.png")]
    [InlineData("two lists", "sweep", "FILE", "--vary", "size=1..9", "--set", "size=1,2")]
    [InlineData("several", "sweep", "FILE", "--set", "size=1", "--design", "morris")]
    [InlineData("combinations", "sweep", "FILE", "--vary", "size=1..9", "--design", "morris", "--points", "600")]
    [InlineData("--plot", "sweep", "FILE", "--vary", "size=1..9", "--plot", "curves.pdf")]
    [InlineData("expected one of size", "sweep", "FILE", "--vary", "size=1..9", "--plot", "a.png", "--over", "name")]
    [InlineData("use only one", "sweep", "FILE", "--vary", "size=1..9", "--nodes", "2", "--seed-nodes", "a:1")]
    [InlineData("requires --plot FILE", "sweep", "FILE", "--vary", "size=1..9", "--over", "size")]
    [InlineData("expected --vary for a range", "sweep", "FILE", "--set", "size=1..9")]
    [InlineData("--results", "sweep", "FILE", "--vary", "network.loss=1%..9%", "--results", "/nowhere/results")]
    [InlineData("would overwrite", "sweep", "FILE", "--set", "network.loss=1%,2%", "--results", "a", "--out", "./a")]
    [InlineData("TASK", "explain", "k7f2")]
    [InlineData("cvrplib", "import", "cvrplib", "instance.txt", "--out", "scenario.yaml")]
    [InlineData("10,079,600,010 parameters", "model", "train", "/tmp/large.onnx", "--hidden", "100000,100000")]
    [InlineData("no such file", "run", "/nowhere/scenario.yaml")]
    [InlineData("cannot be read", "run", "/")]
    public void What_only_the_command_can_see_is_refused_in_the_same_way(string cause, params string[] args)
    {
        string[] line = [.. args.Select(a => a == "FILE" ? Scenario() : a)];
        bool hasFormat = args[0] is not ("import" or "model");

        Program([.. line, .. hasFormat ? (string[])["--format", "json"] : []]).ShouldBe(ExitCode.Usage, Said());

        Said().ShouldContain(cause, Case.Insensitive);
        Said().ShouldNotContain("bug");
        if (hasFormat)
        {
            JsonNode json = JsonNode.Parse(_out.ToString())!;
            json["outcome"]!.GetValue<string>().ShouldBe("refused");
            json["errors"]!.AsArray().Select(e => e!.GetValue<string>()).ShouldBe(
                Said().TrimEnd().Split(Environment.NewLine));
        }
    }

    [Theory]
    [InlineData("replay", "--format", "json")]
    [InlineData("runs", "list", "--format=json", "--since", "never")]
    [InlineData("fork", "k7f2", "--format", "json")]
    [InlineData("resume", "--format", "json", "--wrkers", "3")]
    [InlineData("rnu", "--format", "json")]
    public void A_command_line_that_cannot_be_read_is_an_object_too(params string[] args)
    {
        Program(args).ShouldBe(ExitCode.Usage);

        JsonNode.Parse(_out.ToString())!["errors"]!.AsArray().ShouldNotBeEmpty();
    }

    [Fact]
    public void The_help_that_is_named_is_that_of_the_command()
    {
        Program("runs", "list", "--nonsense");

        Said().ShouldBe(string.Join(
            Environment.NewLine, "taskswarm runs list: unknown option \"--nonsense\"",
            "See 'taskswarm runs list --help'.", ""));
    }

    [Fact]
    public void A_bug_leaves_its_stack_in_a_file_that_is_named()
    {
        CommandLine.Run(["validate", Scenario()], Terminal, Shipped.With([new BrokenKind()])).ShouldBe(ExitCode.Failed);

        string file = Said().TrimEnd().Split("details: ")[1];
        string details = File.ReadAllText(file);
        Directory.Delete(Path.GetDirectoryName(file)!, recursive: true);
        Said().ShouldNotContain("   at ");
        details.ShouldStartWith("taskswarm validate, version 0.");
        details.ShouldContain("   at TaskSwarm.Tests.App.RefusalTests.BrokenKind.Build");
    }

    [SkippableTheory]
    [Trait("Category", "Long")]
    [InlineData("validate")]
    [InlineData("run")]
    [InlineData("compare", "--strategies", "contract-net", "--seeds", "1..3")]
    [InlineData("sweep", "--set", "name=a,b", "--seeds", "1..2")]
    public void A_scenario_may_come_through_a_pipe(string command, params string[] options)
    {
        Skip.IfNot(Directory.Exists("/proc/self/fd"), "pipes have no paths here");
        using var pipe = new AnonymousPipeServerStream(PipeDirection.Out);
        pipe.Write(Encoding.UTF8.GetBytes(DrillKind.Scenario));
        string path = "/proc/self/fd/" + pipe.GetClientHandleAsString();
        pipe.SafePipeHandle.Dispose();

        CommandLine.Run([command, path, .. options], Terminal, Drill).ShouldBe(ExitCode.Done, Said());

        _out.ToString().ShouldContain("drill");
    }

    [Theory]
    [InlineData(null, 1, false)]
    [InlineData("no", 1, true)]
    [InlineData("what?\nNo", 1, true)]
    [InlineData("", 1, true)]
    public void Only_a_person_is_asked_whether_to_fetch_missing_data(string? answer, int loads, bool asked)
    {
        int loaded = 0;
        var problem = new Problem(new SourcePlace("s.yaml", 1, 1), "data.source", "\"mnist\"", "a data set")
        {
            MissingDataSet = "mnist",
        };
        var terminal = new Terminal
        {
            Out = _out,
            Error = new StatusWriter(_error, watched: false),
            In = answer is null ? null : new StringReader(answer),
            IsOffline = false,
        };

        MissingData.Load(terminal, () =>
        {
            loaded++;
            return new ScenarioResult(null, [problem], 1, "", "");
        }).Simulation.ShouldBeNull();

        loaded.ShouldBe(loads);
        Said().Contains("Data set mnist is missing.", StringComparison.Ordinal).ShouldBe(asked);
    }

    private static IEnumerable<(string[] Path, Command Command)> Commands(Command command, string[] path) =>
    [
        (path, command),
        .. command.Subcommands.SelectMany(c => Commands(c, [.. path, c.Name])),
    ];

    /// <summary>Valid values for all else that a command requires, so that only the tested option is wrong.</summary>
    private static IEnumerable<string> RequiredOf(Command command, Option tried) =>
    [
        .. command.Arguments.Where(a => a.Arity.MinimumNumberOfValues > 0)
            .Select(a => a.HelpName?.Split('|')[0] ?? "x"),
        .. command.Options.Where(o => o.Required && o != tried).SelectMany(o => (string[])[o.Name, "1s"]),
    ];

    private string Said() => _error.ToString();

    private string Scenario()
    {
        string file = Path.Combine(_folder, "scenario.yaml");
        File.WriteAllText(file, DrillKind.Scenario);
        return file;
    }

    private int Program(params string[] args) => Call(Drill, args);

    /// <summary>A kind with a bug.</summary>
    private sealed class BrokenKind : IScenarioKind
    {
        private readonly DrillKind _sound = new();

        public string Name => _sound.Name;

        public string Description => _sound.Description;

        public string DefaultStrategy => _sound.DefaultStrategy;

        public Type SectionsType => typeof(DrillKind.Orders);

        public string Template => _sound.Template;

        public string? Objection(Strategy strategy) => _sound.Objection(strategy);

        public Simulation? Build(ScenarioReading scenario) => throw new InvalidOperationException("a bug");
    }
}

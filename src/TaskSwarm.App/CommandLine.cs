using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using System.CommandLine.Parsing;
using System.Reflection;
using TaskSwarm.App.Clusters;
using TaskSwarm.App.Comparisons;
using TaskSwarm.App.Help;
using TaskSwarm.App.Interface;
using TaskSwarm.App.Learning;
using TaskSwarm.App.Output;
using TaskSwarm.App.Robustness;
using TaskSwarm.App.Runs;
using TaskSwarm.App.Scenarios;
using TaskSwarm.App.Swarms;
using TaskSwarm.App.Viewing;
using TaskSwarm.Cluster;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Hosting.Telemetry;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Store;
using TaskSwarm.Store.Addresses;
using TaskSwarm.Web;

namespace TaskSwarm.App;

/// <summary>The command line: finds and runs the command. Errors never appear as stack traces.</summary>
internal static class CommandLine
{
    // No response files: @FILE names a file of store settings.
    private static readonly ParserConfiguration Parsing = new() { ResponseFileTokenReplacer = null };

    /// <summary>The name under which this program is called: <c>taskswarm</c>, or that of a program with its own
    /// kinds.</summary>
    public static string Program { get; } = FindProgram();

    /// <summary>Runs the program.</summary>
    /// <returns>The exit code.</returns>
    public static int Run(IReadOnlyList<string> args, Terminal terminal, ScenarioCatalog catalog)
    {
        int code = Execute(args, terminal, catalog);
        if (code is ExitCode.Usage or ExitCode.Failed
            && (ShellWords.AdviceOn(args, ShellWords.Current) ?? PathArguments.AdviceOn(args)) is string advice)
        {
            terminal.Error.WriteLine(advice);
        }

        return code;
    }

    private static int Execute(IReadOnlyList<string> args, Terminal terminal, ScenarioCatalog catalog)
    {
        string command = Program;
        try
        {
            ParseResult parsed = Root(terminal, catalog).Parse(
                ScenarioCommands.WithFormat(PathArguments.WithSlashes(args), catalog), Parsing);
            command = NameOf(parsed.CommandResult);
            return parsed.Action is ParseErrorAction
                ? Refuse(terminal, args, ExitCode.Usage, Mistakes(parsed, command), $"See '{command} --help'.")
                : parsed.Invoke(new InvocationConfiguration
                {
                    Output = terminal.Out,
                    Error = terminal.Error,
                    EnableDefaultExceptionHandler = false,
                    ProcessTerminationTimeout = null,
                });
        }
        catch (Exception e) when (Refusal(e) is var (code, messages))
        {
            return Refuse(terminal, args, code, messages);
        }
        catch (IOException e)
        {
            terminal.Error.WriteLine($"{Program}: cannot write the output ({e.Message.TrimEnd('.')})");
            return ExitCode.Failed;
        }
        catch (Exception e)
        {
            string details = FailureDetails.Write($"{command}, version {RunReport.Version}", e.ToString())
                ?? Environment.NewLine + e;
            return Refuse(
                terminal, args, ExitCode.Failed,
                [$"{Program}: {e.GetType().Name}: {e.Message.ReplaceLineEndings(" ")}"],
                $"This is a bug in {Program}. Please report it with these details: {details}");
        }
    }

    /// <summary>Whether an exception is a bug, not an error that the user can fix.</summary>
    public static bool IsBug(Exception exception) => Refusal(exception) is null;

    public static RootCommand Root(Terminal terminal, ScenarioCatalog catalog)
    {
        var root = new RootCommand(
            "Deterministic simulator for swarms of agents that bid for tasks, fail and recover")
        {
            OfScenario(new RunCommand(terminal, catalog).Build()),
            OfScenario(new RunCommand(terminal, catalog).BuildTraining()),
            new PolicyCommand(terminal, catalog).Build(), new ViewCommand(terminal, catalog).Build(),
            new ReportCommand(terminal, catalog).Build(), new RunsCommand(terminal, catalog).Build(),
            new ReplayCommand(terminal, catalog).Build(), new ResumeCommand(terminal, catalog).Build(),
            new ForkCommand(terminal, catalog).Build(), new ExplainCommand(terminal, catalog).Build(),
            new PlotCommand(terminal, catalog).Build(),
            new DiffCommand(terminal, catalog).Build(), new ExportCommand(terminal, catalog).Build(),
            OfScenario(new CompareCommand(terminal, catalog).Build(), severalAreRuns: true),
            OfScenario(new SweepCommand(terminal, catalog).Build()),
            OfScenario(new StressCommand(terminal, catalog).Build()),
            new RobustnessCommand(terminal, catalog).Build(),
            new NodeCommand(terminal, catalog).Build(), new JobsCommand(terminal, catalog).Build(),
            new ClusterCommand(terminal).Build(), OfScenario(ScenarioCommands.Validate(terminal, catalog)),
            ScenarioCommands.New(terminal, catalog), ScenarioCommands.Import(terminal, catalog),
            ScenarioCommands.Kinds(terminal, catalog), ScenarioCommands.Schema(terminal, catalog),
            new DataCommand(terminal).Build(), new ModelCommand(terminal).Build(),
            new LocateCommand(terminal).Build(), new MatrixCommand(terminal).Build(),
            InterfaceCommand.Build(terminal, catalog), HelpCommand.Build(), CompletionCommand.Build(terminal),
        };
        ScenarioCommands.AddOfKinds(root, terminal, catalog);

        // A user's command may be older than ours of the same name.
        foreach (Command ours in root.Subcommands.GroupBy(c => c.Name).SelectMany(same => same.SkipLast(1)).ToArray())
        {
            root.Subcommands.Remove(ours);
        }

        SingularAndPlural.Accept(root, catalog);
        Completions.AddSources(root, catalog);
        HelpOption option = root.Options.OfType<HelpOption>().Single();
        var plain = (HelpAction)option.Action!;
        plain.MaxWidth = terminal.LayoutWidth;
        var help = new HelpWithExamples(plain, terminal, catalog);
        option.Action = help;
        root.SetAction(parsed =>
        {
            if (ViewCommand.IsDefault(terminal))
            {
                terminal.Error.WriteLine($"Opening the start page. See '{Program} --help' for the commands.");
                return Run(["view"], terminal, catalog);
            }

            help.Invoke(parsed);
            return ExitCode.Usage;
        });
        return root;
    }

    private static Command OfScenario(Command command, bool severalAreRuns = false) =>
        Completions.WithScenarios(ShippedScenarios.ByName(command, severalAreRuns));

    /// <summary>Reports why a command failed, as text or JSON.</summary>
    private static int Refuse(
        Terminal terminal, IReadOnlyList<string> args, int code, IReadOnlyList<string> messages, string? advice = null)
    {
        // A store's address may have been given where none belongs.
        messages = [.. messages.Select(message => PasswordRedactor.Hide(message, args))];
        terminal.Error.WriteLines(advice is null ? messages : [.. messages, advice]);
        if (WantsJson(args))
        {
            terminal.Out.WriteLine(RunJson.Refused(messages, code));
        }

        return code;
    }

    /// <summary>The exit code and the messages for an error that the user can fix; null for a bug.</summary>
    private static (int Code, IReadOnlyList<string> Messages)? Refusal(Exception exception) => exception switch
    {
        UsageException e => (ExitCode.Usage, e.Messages),
        ClusterException e => (e.Code, e.Messages),
        StoreCorruptException e => (ExitCode.Differs, [e.Message]),
        StoreUnavailableException e => (ExitCode.Failed, [e.Message]),
        LogSetupException or ClusterSetupException or StoreException or RunArchiveException =>
            (ExitCode.Usage, [exception.Message]),
        OperationCanceledException { CancellationToken.IsCancellationRequested: true } =>
            (ExitCode.Interrupted, ["Interrupted, without a result."]),
        ListenException e => (ExitCode.Usage, [$"--health-port: {e.Message}"]),
        _ => null,
    };

    /// <summary>Searches the raw arguments, since an invalid command line has no parsed options.</summary>
    private static bool WantsJson(IReadOnlyList<string> args)
    {
        string[] words = [.. args.TakeWhile(static word => word != "--")];
        return words.Any(static word => word is "--format=json" or "--format:json")
            || words.Zip(words.Skip(1)).Any(static pair => pair is ("--format", "json"));
    }

    private static string[] Mistakes(ParseResult parsed, string command)
    {
        // After an unknown word the parser rejects all further words too: report only the first.
        IEnumerable<string> messages = parsed.UnmatchedTokens.Count > 0
            ? [Unknown(parsed.UnmatchedTokens[0], parsed.CommandResult.Command)]
            : parsed.Errors.Select(e => e.Message.ReplaceLineEndings(" ").TrimEnd('.')).Distinct();
        return [.. messages.Select(message => $"{command}: {message}")];
    }

    /// <summary>The full name of a command, such as <c>taskswarm runs list</c>.</summary>
    private static string NameOf(CommandResult command) => command.Parent is CommandResult parent
        ? $"{NameOf(parent)} {command.Command.Name}"
        : Program;

    private static string Unknown(string token, Command command)
    {
        bool option = token.StartsWith('-');
        IEnumerable<string> known = option
            ? command.Options.SelectMany(o => o.Aliases.Append(o.Name))
            : command.Subcommands.Select(c => c.Name);
        string what = "unexpected";
        if (option)
        {
            what = "unknown option";
        }
        else if (command.Subcommands.Count > 0)
        {
            what = "unknown command";
        }

        string hint = Suggestion.DidYouMean(token, known) is string suggestion ? "; " + suggestion : "";
        if (!option && TableImport.IsTable(token) && command.Options.Any(o => o.Name == "--vehicles"))
        {
            hint = $"; if it lists the vehicles, write --vehicles {ShellCommand.Quote(token)}";
        }

        return $"{what} \"{token}\"{hint}";
    }

    private static string FindProgram()
    {
        const string Ours = "taskswarm";
        var entry = Assembly.GetEntryAssembly();
        bool isOthers = entry?.GetName().Name?.StartsWith("TaskSwarm.", StringComparison.Ordinal) == false
            && entry.GetReferencedAssemblies().Any(a => a.Name == typeof(CommandLine).Assembly.GetName().Name);
        string file = Path.GetFileNameWithoutExtension(Environment.ProcessPath ?? "");
        if (!isOthers)
        {
            return Ours;
        }

        return file is "" or "dotnet" ? entry!.GetName().Name! : file;
    }
}

/// <summary>A command with examples at the end of its help. Its description is one imperative line; examples lack the
/// program's name.</summary>
internal sealed class DocumentedCommand(string name, string description, params IReadOnlyList<string> examples)
    : Command(name, description)
{
    public IReadOnlyList<string> Examples => examples;

    /// <summary>The groups that follow its usual options.</summary>
    public List<OptionGroup> Groups { get; } = [];

    public void Add(OptionGroup group)
    {
        Groups.Add(group);
        this.Add(group.AsEnumerable());
    }

    /// <summary>Sets the command's action, and returns the command.</summary>
    /// <param name="action">Returns the exit code.</param>
    public DocumentedCommand Does(Func<ParseResult, int> action)
    {
        SetAction(action);
        return this;
    }
}

/// <summary>Groups the commands, appends the examples to each command's help, and leaves out other forms of options.
/// </summary>
internal sealed class HelpWithExamples(HelpAction help, Terminal terminal, ScenarioCatalog catalog)
    : SynchronousCommandLineAction
{
    private static readonly string[] OfProgram = ShippedScenarios.AreOwn
        ? ["view", "new logistics my.yaml", "run my.yaml", "run city-couriers --view", "kinds", "help run"]
        : ["new logistics my.yaml", "run my.yaml", "help run"];

    public override bool Terminating => true;

    public override int Invoke(ParseResult parseResult)
    {
        foreach (Option option in parseResult.CommandResult.Command.Options)
        {
            option.Aliases.Remove(SingularAndPlural.OtherOf(option.Name) ?? "");
        }

        // The library shows the executable's name, which is not the command that users type.
        InvocationConfiguration configuration = parseResult.InvocationConfiguration;
        TextWriter output = configuration.Output;
        var text = new StringWriter();
        configuration.Output = text;
        int code = help.Invoke(parseResult);
        configuration.Output = output;
        List<OptionGroup> groups = (parseResult.CommandResult.Command as DocumentedCommand)?.Groups ?? [];
        string usual = parseResult.CommandResult.Command is RootCommand root
            ? WithGroups(text.ToString(), root)
            : text.ToString();
        output.Write(groups.Aggregate(usual, static (all, group) => group.Entitle(all)).Replace(
            $"  {RootCommand.ExecutableName} ", $"  {CommandLine.Program} ", StringComparison.Ordinal));
        output.WriteLines(SettingsHelp.LinesFor(parseResult.CommandResult.Command, catalog));
        IReadOnlyList<string>? examples = parseResult.CommandResult.Command switch
        {
            DocumentedCommand command => command.Examples,
            RootCommand => OfProgram,
            _ => [],
        };
        if (examples.Count > 0)
        {
            IEnumerable<string> typed = examples.Select(example => ShellWords.Requote(example, ShellWords.Current));
            output.WriteLines(["Examples:", .. typed.Select(example => $"  {CommandLine.Program} {example}"), ""]);
        }

        return code;
    }

    /// <summary>The library's list of commands is the last paragraph of its help, and cannot be changed.</summary>
    private string WithGroups(string usual, RootCommand root)
    {
        string gap = Environment.NewLine + Environment.NewLine;
        int last = usual.TrimEnd().LastIndexOf(gap, StringComparison.Ordinal) + gap.Length;
        return usual[..last] + CommandGroups.TextOf(root, terminal) + Environment.NewLine;
    }
}

internal static class ExitCode
{
    public const int Done = 0;

    /// <summary>The run failed, violated an invariant of the task ledger, or its files could not be written.</summary>
    public const int Failed = 1;

    /// <summary>The command line or an input file is invalid; nothing was started.</summary>
    public const int Usage = 2;

    /// <summary>A repeated run differs from the stored one, or the stored data are damaged.</summary>
    public const int Differs = 3;

    /// <summary>The run was interrupted by the user or by a failure of its store; a stored run can be
    /// resumed.</summary>
    public const int Interrupted = 130;
}

/// <summary>
/// The command line, a file or the environment is invalid, and nothing was started. Any command can throw it: the
/// program then ends with <see cref="ExitCode.Usage"/> and reports the messages, as a JSON object with <c>--format
/// json</c>.
/// </summary>
/// <param name="messages">What was found and what was expected, one per line.</param>
internal sealed class UsageException(params IReadOnlyList<string> messages)
    : Exception(string.Join(Environment.NewLine, messages))
{
    public UsageException(IEnumerable<Problem> problems)
        : this([.. problems.Select(problem => problem.ToString())])
    {
    }

    public IReadOnlyList<string> Messages => messages;
}

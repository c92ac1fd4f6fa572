using System.Collections.Concurrent;
using System.CommandLine;
using System.CommandLine.Completions;
using System.Diagnostics.Metrics;
using System.Reflection;
using System.Runtime.CompilerServices;
using TaskSwarm.App.Output;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Hosting.Telemetry;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Reports.Export;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Web;

namespace TaskSwarm.App.Interface;

/// <summary><c>interface</c>: lists what scripts and scenario files can rely on, so that two versions can be
/// compared.</summary>
internal static class InterfaceCommand
{
    /// <summary>Begins the lines that demand something of users: new ones break what they wrote.</summary>
    public const string Required = "required ";

    public static Command Build(Terminal terminal, ScenarioCatalog catalog) => new DocumentedCommand(
        "interface", "List the stable interface for scripts: options, fields, metrics",
        "interface", "interface | grep '^metric logistics'").Does(parsed =>
    {
        terminal.Out.WriteLines(Lines(parsed.RootCommandResult.Command, catalog));
        return ExitCode.Done;
    });

    private static SortedSet<string> Lines(Command root, ScenarioCatalog catalog) =>
        new(
            [
                .. root.Options.Select(o => "command " + o.Name),
                .. root.Subcommands.SelectMany(c => CommandLines.Of(c, "")),
                .. typeof(ExitCode).GetFields(BindingFlags.Public | BindingFlags.Static)
                    .Select(code => $"exit code {code.GetRawConstantValue()} {code.Name.ToLowerInvariant()}"),
                .. ExportTables.Possible.SelectMany(table => table.Columns, (table, c) => $"column {table.Name}."
                    + $"{c.Name} {c.Type.Name.ToLowerInvariant()}{(c.IsOptional ? "?" : "")} {c.Unit}".TrimEnd()),
                .. Instruments(), .. RunRequests.Routes.Select(r => "route page " + r),
                .. HealthEndpoint.Routes.Select(r => "route node GET " + r),
                .. FieldLines.Of(catalog.Schema()), .. MetricLines(catalog), .. DeclaredLines(),
            ],
            StringComparer.Ordinal);

    /// <summary>A star stands for a name in the scenario. Runs of a former format keep the name of their old kind.
    /// </summary>
    private static IEnumerable<string> MetricLines(ScenarioCatalog catalog) =>
        from owner in catalog.Kinds.Concat(FormerKind.Of(catalog.Kinds))
            .Select(kind => (kind.Name, kind.Vocabulary.Metrics))
            .Append((Name: "any", Metrics: CommonMetrics.OfAnyKind))
        from key in owner.Metrics.SelectMany(metric => metric.Keys)
        select $"metric {owner.Name} {key}";

    /// <summary>The metrics for OpenTelemetry and Prometheus.</summary>
    private static IEnumerable<string> Instruments()
    {
        RuntimeHelpers.RunClassConstructor(typeof(RunInstruments).TypeHandle);
        var all = new ConcurrentQueue<Instrument>();
        using var listener = new MeterListener { InstrumentPublished = (instrument, _) => all.Enqueue(instrument) };
        listener.Start();
        return all.Where(i => i.Meter == TelemetrySources.Meter).Select(i => $"telemetry {i.Name} {i.Unit}");
    }

    /// <summary>What no definition lists. Tests compare it with runs and sources.</summary>
    private static IEnumerable<string> DeclaredLines() => typeof(InterfaceCommand).Assembly.ReadText("declared.txt")
        .Split('\n').Where(line => line.Length > 0 && line[0] != '#');
}

/// <summary>Commands with their arguments and options as lines. Hidden options are for the program itself.
/// </summary>
internal static class CommandLines
{
    /// <summary>The lines of a command and those below it. Each command in <paramref name="above"/> ends in a
    /// space.</summary>
    public static IEnumerable<string> Of(Command command, string above) => command.Aliases.Prepend(command.Name)
        .Select(name => above + name).SelectMany(name => (string[])
        [
            "command " + name,
            .. command.Arguments.SelectMany((argument, i) => Of(argument, $"command {name} ${i + 1}")),

            // A hidden option that has a description was once in the help, and users may rely on it.
            .. command.Options.Where(o => o.Action is null && (!o.Hidden || o.Description is not null))
                .SelectMany(o => Of(o, "command " + name)),
            .. command.Subcommands.SelectMany(c => Of(c, name + " ")),
        ]);

    /// <summary>The lines of an argument, known by its place, since only the help names it.</summary>
    private static IEnumerable<string> Of(Argument argument, string line) => Lines(
        line, argument.Arity, argument.Arity.MinimumNumberOfValues > 0,
        [.. argument.GetCompletions(CompletionContext.Empty).Select(word => word.Label)]).Append(line);

    private static IEnumerable<string> Of(Option option, string command)
    {
        string[] words = Words(option.HelpName);
        string value = words.Length > 0 || option.HelpName is null ? "" : " VALUE";
        return option.Aliases.Prepend(option.Name).Select(name => $"{command} {name}{value}")
            .Concat(Lines($"{command} {option.Name}", option.Arity, option.Required, words));
    }

    private static IEnumerable<string> Lines(string line, ArgumentArity arity, bool isRequired, string[] words) =>
    [
        .. isRequired ? [InterfaceCommand.Required + line] : Array.Empty<string>(),
        .. arity.MaximumNumberOfValues > 1 ? [line + " ..."] : Array.Empty<string>(),
        .. words.Select(word => $"{line} = {word}"),
    ];

    /// <summary>The words between which a value chooses; empty if it is free, as in <c>NAME|FILE</c>.</summary>
    public static string[] Words(string? placeholder) =>
        placeholder?.Split('|') is { Length: > 1 } words && !words.Any(word => word.Any(char.IsUpper)) ? words : [];
}

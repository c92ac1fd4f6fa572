using System.Buffers;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TaskSwarm.App;
using TaskSwarm.App.Output;

namespace TaskSwarm.Fuzz;

/// <summary>The program's output and exit code.</summary>
/// <param name="Args">Its command line.</param>
/// <param name="Code">Its exit code.</param>
/// <param name="Output">Standard output.</param>
/// <param name="Error">Standard error.</param>
internal sealed partial record Answer(IReadOnlyList<string> Args, int Code, string Output, string Error)
{
    private const int LongestQuote = 1500;

    private static readonly int[] Codes =
        [ExitCode.Done, ExitCode.Failed, ExitCode.Usage, ExitCode.Differs, ExitCode.Interrupted];

    private static readonly SearchValues<char> Plain = SearchValues.Create(
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./:=,@%+");

    // Text that no input, environment or other process may cause.
    private static readonly string[] Forbidden =
    [
        "This is a bug", "Unhandled exception", "Stack overflow", "   at TaskSwarm.", "   at System.", "   at Akka.",
        "The run stopped on an error", "violation found", "violations found",
    ];

    /// <summary>Runs the program in this process.</summary>
    public static Answer Of(params IReadOnlyList<string> args)
    {
        // Printed first, so that the command is known if it crashes this process.
        Console.WriteLine(Line(args));
        (StringWriter output, StringWriter error) = (new StringWriter(), new StringWriter());
        var terminal = new Terminal
        {
            Out = TextWriter.Synchronized(output),
            Error = new StatusWriter(error, watched: false),
        };
        int code = CommandLine.Run(args, terminal, Shipped.Catalog);
        return new Answer(args, code, output.ToString(), error.ToString());
    }

    /// <summary>The violation of a rule that holds for all commands; null if there is none.</summary>
    /// <param name="mayFail">Whether exit code 1 is allowed, for files that cannot be written.</param>
    public string? Objection(bool mayFail = false)
    {
        string said = Output + "\n" + Error;
        string? what = Forbidden.FirstOrDefault(f => said.Contains(f, StringComparison.Ordinal)) is string word
            ? $"said \"{word.Trim()}\""
            : !Codes.Contains(Code) || (Code == ExitCode.Failed && !mayFail) ? $"ended with {Code}"
            : Code != ExitCode.Done && Code != ExitCode.Interrupted && said.Trim().Length == 0
                ? $"ended with {Code} without a word"
            : null;
        return what is null ? null : Because(what);
    }

    /// <summary>A finding with the command line and the program's output.</summary>
    public string Because(string what) =>
        $"{what}\n  {Line(Args)}\n{Cut(Error)}\n{Cut(Output)}\n{Cut(Details())}".TrimEnd();

    /// <summary>The digest of a completed run; null if it did not complete.</summary>
    public string? Digest => Code == ExitCode.Done && Output.StartsWith('{')
        ? JsonNode.Parse(Output)?["digest"]?.GetValue<string>()
        : null;

    // The program's error report is deleted after the trials, so the finding includes its text.
    private string Details() => DetailsFile().Match(Error) is { Success: true } file && File.Exists(file.Value)
        ? File.ReadAllText(file.Value)
        : "";

    [GeneratedRegex(@"/\S+/details\.txt")]
    private static partial Regex DetailsFile();

    private static string Line(IReadOnlyList<string> args) => "taskswarm " + string.Join(' ', args.Select(Quote));

    private static string Quote(string arg) =>
        arg.Length > 0 && !arg.AsSpan().ContainsAnyExcept(Plain)
            ? arg
            : $"'{arg.Replace("'", "'\\''", StringComparison.Ordinal)}'";

    private static string Cut(string text) => text.Length <= LongestQuote ? text : text[..LongestQuote] + " ...";
}

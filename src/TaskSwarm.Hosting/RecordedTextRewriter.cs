using System.Globalization;
using System.Text.RegularExpressions;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Hosting;

/// <summary>Rewrites times, by regular expressions, in text that reports receive already formatted: strings
/// in stored events, messages, ledgers and audits, and the notes that kinds supply through the public API.</summary>
internal static partial class RecordedTextRewriter
{
    /// <summary>Reformats the instants in a text with <paramref name="write"/>: <c>at 200s</c> becomes, for example,
    /// <c>at 08:03:20</c>.</summary>
    public static string WithInstants(string text, Func<SimTime, string>? write) =>
        write is null || !MayHaveSeconds(text)
            ? text
            : Replace(Instant(), text, seconds => write(SimTime.FromSeconds(seconds)));

    /// <summary>Reformats instants with the run's clock, and durations with units: <c>for 200s</c> becomes
    /// <c>for 3 min 20 s</c>.</summary>
    public static string Times(string text, SimTimeFormatter clock) =>
        MayHaveSeconds(text) ? Replace(Seconds(), WithInstants(text, clock.LabelOf), Readable.RoundedTime) : text;

    /// <summary>Like <see cref="Times"/>, but also rounds durations that follow no preposition, such as
    /// <c>12.5s late</c>.</summary>
    public static string Rounded(string text, SimTimeFormatter clock)
    {
        // Keep more digits next to a limit, so that a time just over the limit does not look equal to it.
        Func<double, string> write =
            text.Contains("(limit ", StringComparison.Ordinal) ? Readable.Time : Readable.RoundedTime;
        return Replace(Duration(), Replace(Seconds(), WithInstants(text, clock.LabelOf), write), write);
    }

    /// <summary>Like <see cref="Times"/>, but formats durations as the web viewer does.</summary>
    public static string Spans(string text, SimTimeFormatter clock) =>
        Replace(Seconds(), WithInstants(text, clock.LabelOf), Readable.Span);

    /// <summary>Why an agent crashed or left; empty for a scripted crash without a stated cause.</summary>
    public static string Cause(Reason cause, SimTimeFormatter clock) =>
        CrashCause.IsUnstated(cause) ? "" : Spans(cause.Text, clock);

    /// <summary>Splits a note at the first word "it", which stands for the note's task; returns the whole note if there
    /// is no such word.</summary>
    public static string[] SplitAtIt(string note) => It().Split(note, 2);

    /// <summary>A quick test for a digit followed by "s". Most summaries contain no time, and so avoid the startup cost
    /// of a regular expression.</summary>
    private static bool MayHaveSeconds(string text)
    {
        for (int i = 1; i < text.Length; i++)
        {
            if (text[i] == 's' && char.IsAsciiDigit(text[i - 1]))
            {
                return true;
            }
        }

        return false;
    }

    private static string Replace(Regex pattern, string text, Func<double, string> write) => pattern.Replace(
        text, seconds => write(double.Parse(seconds.ValueSpan[..^1], CultureInfo.InvariantCulture)));

    // Match a time only after a preposition, since a task or an agent may have a name such as "10s".
    [GeneratedRegex(@"(?<=\b(?:at|after|by|for|from|in|since|to|until|within) )[0-9]{1,12}(?:\.[0-9]+)?s\b")]
    private static partial Regex Seconds();

    [GeneratedRegex(@"(?<=^|[ (])[0-9]{1,12}(?:\.[0-9]+s\b|s(?=\)| (?:after|before|late|more|of|per|too)\b))")]
    private static partial Regex Duration();

    [GeneratedRegex(@"(?<=\b(?:at|until|since|from|from [0-9.]+s to) )[0-9]{1,9}(?:\.[0-9]+)?s\b")]
    private static partial Regex Instant();

    [GeneratedRegex("(?<=^[^:,]* )it(?=$|[ ,:])")]
    private static partial Regex It();
}

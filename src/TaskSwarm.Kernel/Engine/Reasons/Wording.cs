using System.Globalization;

namespace TaskSwarm.Kernel.Tasks;

/// <summary>Turns words into text. Until then, their times, tasks and reasons are values, so each view writes them in
/// its own way. Clauses and reasons within the words are written in the same way.</summary>
internal sealed class Wording(Func<object, string?> write) : IFormatProvider, ICustomFormatter
{
    private static readonly Wording Plain = new(static _ => null);

    /// <summary>With times in seconds, such as <c>12.5s</c>, and <c>it</c> for a task.</summary>
    public static string TextOf(FormattableString words) => words.ToString(Plain);

    /// <summary>With the values for which <paramref name="write"/> returns a text written so.</summary>
    public static string TextOf(FormattableString words, Func<object, string?> write) =>
        words.ToString(new Wording(write));

    public object? GetFormat(Type? formatType) => formatType == typeof(ICustomFormatter) ? this : null;

    public string Format(string? format, object? arg, IFormatProvider? formatProvider) => arg switch
    {
        null => "",
        FormattableString clause => clause.ToString(this),
        Reason reason => reason.Clause(holder: null).ToString(this),
        ReasonData data => data.Words.ToString(this),
        _ when write(arg) is string text => text,
        TaskId => "it",
        IFormattable value => value.ToString(format, CultureInfo.InvariantCulture),
        _ => arg.ToString() ?? "",
    };
}

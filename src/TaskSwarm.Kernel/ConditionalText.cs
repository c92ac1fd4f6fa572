using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;

namespace TaskSwarm.Kernel;

/// <summary>The message of a check. If it is one interpolated string, or a sum of such, its holes are evaluated only
/// when the condition holds, and in the invariant culture.</summary>
[InterpolatedStringHandler]
internal readonly struct ConditionalText
{
    private readonly StringBuilder? _text;
    private readonly string? _given;

    public ConditionalText(int literalLength, int formattedCount, bool condition, out bool isNeeded) =>
        (_text, isNeeded) = (condition ? new StringBuilder(literalLength + formattedCount) : null, condition);

    private ConditionalText(string text) => _given = text;

    public static implicit operator ConditionalText(string text) => new(text);

    public void AppendLiteral(string text) => _text!.Append(text);

    public void AppendFormatted(object? value, string? format = null) =>
        _text!.Append((value as IFormattable)?.ToString(format, CultureInfo.InvariantCulture) ?? value);

    public override string ToString() => _text?.ToString() ?? _given ?? "";
}

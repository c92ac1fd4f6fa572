using System.Globalization;
using TaskSwarm.Kernel.Metrics;

namespace TaskSwarm.Hosting;

/// <summary>The display label and unit of a metric.</summary>
/// <param name="Text">The label, such as <c>max altitude</c>.</param>
/// <param name="Unit">As in <see cref="MetricDefinition"/>; empty for counts and for the scenario's own units.</param>
/// <param name="Part">The agent or other part of the run that is measured; empty for the whole run.</param>
internal sealed record MetricLabel(string Text, string Unit, string Part = "")
{
    /// <summary>The relative tolerance for comparing values: smaller differences are floating-point rounding errors.
    /// </summary>
    public const double Noise = 1e-12;

    private const double HourSeconds = 3600;

    /// <summary>The label with its part, such as <c>van-2: distance</c>.</summary>
    public string Title => Part.Length == 0 ? Text : $"{Part}: {Text}";

    public static MetricLabel Of(MetricDefinition metric) => new(metric.Label, metric.Unit, metric.Part);

    public static MetricLabel Of(KindVocabulary vocabulary, string key) => Of(vocabulary.DefinitionOf(key));

    /// <summary>The label that the scenario kind declares for a metric; null if there is none.</summary>
    public static MetricLabel? Find(KindVocabulary vocabulary, string key) =>
        vocabulary.Find(key) is { } metric ? Of(metric) : null;

    /// <summary>A value with its unit, to about four digits.</summary>
    public string Write(double value) => Unit switch
    {
        "" => Readable.Digits(value),
        "s" => Readable.Time(value),
        "h" => Readable.Span(value * HourSeconds),
        "1/s" when Math.Abs(value) is > 0 and < 0.01 => Readable.Digits(value * HourSeconds) + "/h",
        "1/s" => Readable.Digits(value) + "/s",
        "B" => Readable.Prefixed(value, "B"),
        "J" => Readable.Prefixed(value, "J", hasGiga: false),
        "kJ" => Readable.Prefixed(value * 1000 / HourSeconds, "Wh", hasGiga: false),
        "USD" when Math.Abs(value) < 1 => Readable.Significant(value, 3) + " USD",
        MetricDefinition.Share => Readable.Digits(value * 100) + " %",
        _ => $"{Readable.Digits(value)} {Unit}",
    };

    /// <summary>Formats a value for a summary: like <see cref="Write"/>, but with fewer digits for times, shares and
    /// lengths.</summary>
    public string WriteRounded(double value) => Unit switch
    {
        "s" => Readable.RoundedTime(value),

        // A share just below 1 must not be rounded up to 100 %.
        MetricDefinition.Share when value is > 0.999 and < 1 - Noise => "99.9 %",
        MetricDefinition.Share when value >= 0.01 => (value * 100).ToString("0.#", CultureInfo.InvariantCulture) + " %",

        // Published best known results are rounded, so show a tiny gap to them as 0 %.
        "%" when Math.Abs(value) < 0.005 => "0 %",
        "km" when value is > 0 and < 1 => Readable.Significant(value * 1000, 3) + " m",
        "km" or "m" or "m/s" or "%" when Math.Abs(value) is >= 1 and < 100 =>
            $"{Readable.Significant(value, 3)} {Unit}",
        _ => Write(value),
    };
}

using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Metrics;

/// <summary>The metrics of a run by name, such as <c>tasks.response.p95</c>, enumerated in ordinal order.</summary>
public sealed class MetricSet
{
    private readonly SortedDictionary<string, double> _values = new(StringComparer.Ordinal);

    /// <summary>
    /// The simulated time that the run has reached. An open task that was due before then counts as late.
    /// </summary>
    public SimTime At { get; init; }

    /// <summary>Whether this is one of many sets for the curves of a playback. A reader then leaves out a metric that
    /// is costly, and only meant for the end of a run.</summary>
    public bool IsInterim { get; init; }

    /// <summary>All metrics, ordered by name.</summary>
    public IReadOnlyDictionary<string, double> Values => _values;

    /// <summary>Sets a metric.</summary>
    /// <param name="name">A <see cref="MetricDefinition"/>, or lower-case words with dots; the unit last where it is
    /// not obvious (<c>distance.km</c>).</param>
    /// <param name="value">Ignored if not finite.</param>
    public void Set(string name, double value)
    {
        if (double.IsFinite(value))
        {
            _values[name] = value;
        }
    }

    /// <summary>A metric, or null if the run has none of that name.</summary>
    public double? Find(string name) => _values.TryGetValue(name, out double value) ? value : null;
}

/// <summary>
/// Collects samples and computes mean, median, 95th percentile and extremes, independent of the samples' order.
/// </summary>
public sealed class Distribution
{
    private readonly List<double> _samples = [];

    /// <summary>The last words of the keys that <see cref="Report"/> sets.</summary>
    public static IReadOnlyList<string> Statistics { get; } = ["mean", "p50", "p95", "max"];

    /// <summary>How many samples there are.</summary>
    public int Count => _samples.Count;

    /// <summary>Adds a sample.</summary>
    public void Add(double sample) => _samples.Add(sample);

    /// <summary>The mean; NaN without samples. Summed in ascending order, so it does not depend on arrival
    /// order.</summary>
    public double Mean => MeanOf(Sorted());

    /// <summary>The nearest-rank percentile; NaN without samples.</summary>
    /// <param name="share">0 to 1; 0.5 is the median.</param>
    public double Percentile(double share) => PercentileOf(Sorted(), share);

    /// <summary>Sets mean, p50, p95 and max as metrics under a name.</summary>
    public void Report(MetricSet metrics, string name)
    {
        double[] sorted = Sorted();
        metrics.Set(name + ".mean", MeanOf(sorted));
        metrics.Set(name + ".p50", PercentileOf(sorted, 0.5));
        metrics.Set(name + ".p95", PercentileOf(sorted, 0.95));
        metrics.Set(name + ".max", PercentileOf(sorted, 1));
    }

    private static double MeanOf(double[] sorted) => sorted.Sum() / sorted.Length;

    private static double PercentileOf(double[] sorted, double share) => sorted.Length == 0
        ? double.NaN
        : sorted[Math.Clamp((int)Math.Ceiling(share * sorted.Length) - 1, 0, sorted.Length - 1)];

    private double[] Sorted()
    {
        double[] sorted = [.. _samples];
        Array.Sort(sorted);
        return sorted;
    }
}

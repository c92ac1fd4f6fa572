using TaskSwarm.App.Output;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Policies;

namespace TaskSwarm.App.Learning;

/// <summary>Shows the learning curve of a training while it goes on.</summary>
internal sealed class LearningDisplay(Simulation simulation)
{
    private const int Columns = 30;
    private const string Heights = "▁▂▃▄▅▆▇█";

    private volatile LearningLog? _log;

    /// <summary>The simulation to run, whose readers the display knows.</summary>
    public Simulation Simulation => field ??= simulation with
    {
        CreateReaders = () =>
        {
            IReadOnlyList<IRunReader> readers = simulation.CreateReaders();
            _log = readers.OfType<LearningLog>().FirstOrDefault();
            return readers;
        },
    };

    /// <summary>The status line after some real time; shorter than <paramref name="width"/>.</summary>
    public string Line(TimeSpan elapsed, int width)
    {
        if (_log?.Curve() is not { Count: > 0 } curve)
        {
            return StatusLine.Fit(width, "  ", Simulation.Name, "waiting for the first episode");
        }

        double progress = _log.Progress;
        double left = progress > 0 ? elapsed.TotalSeconds * (1 - progress) / progress : 0;
        return StatusLine.Fit(
            width, "  ", Simulation.Name, FormattableString.Invariant($"return {curve[^1].Return:0.###}"),
            FormattableString.Invariant($"{progress:P0}"), Draw(curve.Select(point => point.Return)),
            $"about {Readable.Time(Math.Round(left))} left");
    }

    /// <summary>Draws numbers as a line of bars.</summary>
    internal static string Draw(IEnumerable<double> numbers)
    {
        double[] all = [.. numbers];
        double[] shown = all.Length <= Columns
            ? all
            :
            [
                .. Enumerable.Range(0, Columns).Select(column => all[
                    (column * all.Length / Columns)..((column + 1) * all.Length / Columns)].Average()),
            ];
        double low = shown.Min();
        double range = Math.Max(shown.Max() - low, 1e-9);
        return string.Concat(shown.Select(
            number => Heights[(int)Math.Min(Heights.Length - 1, (number - low) / range * Heights.Length)]));
    }
}

using System.Collections.Immutable;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Serving.Runs;

/// <summary>Draws a run: requests in the system, time to the first token, and the work of the instances.</summary>
internal static class ServingPicture
{
    private const int Intervals = 120;

    public static RunPlot Of(
        string name, ServingPlan plan, IReadOnlyList<AnsweredRequest> answered, (SimTime From, SimTime Until)[] stays,
        IReadOnlyList<InstanceSpan> spans, IReadOnlyList<Moment> failures, SimTime end)
    {
        double width = Math.Max(1e-6, end.Seconds / Intervals);
        double[] seconds = [.. Enumerable.Range(1, Intervals).Select(i => i * width)];
        double[] open =
        [
            .. seconds.Select(s => (double)stays.Count(stay => stay.From.Seconds <= s && stay.Until.Seconds > s)),
        ];
        ILookup<int, double> first = answered.ToLookup(
            a => Math.Min(Intervals - 1, (int)(a.Arrival.Seconds / width)), a => (a.FirstToken - a.Arrival).Seconds);
        return new RunPlot(
            name,
            [
                new SeriesPanel("Requests in the system", "requests", [new Series("open", seconds, open)], failures),
                new SeriesPanel(
                    "Time to first token, by arrival", "s",
                    [Percentile("median", 0.5), Percentile("95th percentile", 0.95)], failures),
                new GanttPanel(
                    "Work of the instances", [.. plan.Instances.Select(i => i.Name)],
                    [.. Bars(plan, spans, end)],
                    failures),
            ]);

        Series Percentile(string label, double share)
        {
            int[] used = [.. Enumerable.Range(0, Intervals).Where(first.Contains)];
            return new Series(
                label, [.. used.Select(i => seconds[i])],
                [.. used.Select(i => first[i].ToDistribution().Percentile(share))]);
        }
    }

    /// <summary>One bar for work with pauses that are too short to be seen.</summary>
    public static IEnumerable<GanttBar> Bars(ServingPlan plan, IReadOnlyList<InstanceSpan> spans, SimTime end)
    {
        double unseen = end.Seconds / Intervals / 4;
        foreach (IGrouping<(int Instance, bool IsLoading), InstanceSpan> own in
            spans.GroupBy(s => (s.Instance, s.IsLoading)))
        {
            int instance = own.Key.Instance;
            int model = plan.Instances[instance].Model;
            GanttBar BarOf(double begin, double finish) => own.Key.IsLoading
                ? new(instance, begin, finish, ActivityType.Loading)
                : new(instance, begin, finish, plan.Models[model].Name) { Colour = model };
            InstanceSpan[] inOrder = [.. own.OrderBy(s => s.From)];
            double from = inOrder[0].From.Seconds;
            double until = Math.Min(end.Seconds, inOrder[0].Until.Seconds);
            foreach (InstanceSpan span in inOrder.Skip(1))
            {
                if (span.From.Seconds - until > unseen)
                {
                    yield return BarOf(from, until);
                    from = span.From.Seconds;
                }

                until = Math.Max(until, Math.Min(end.Seconds, span.Until.Seconds));
            }

            yield return BarOf(from, until);
        }
    }
}

using System.Collections.Immutable;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Monitors;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.ModelCollaboration.ContentDelivery;
using TaskSwarm.Scenarios;

namespace TaskSwarm.ContentDelivery;

/// <summary>Computes hits, latencies and traffic of content delivery, in total and over time.</summary>
[FormerName("TaskSwarm.ModelCollaboration.ContentDelivery.DeliveryLog")]
internal sealed class DeliveryLog(DeliveryPlan plan) : IRunReader, IPlotSource
{
    private const int Spans = 60;
    private const int MaxDrifts = 50;

    private readonly SortedDictionary<long, DeliveryInterval> _spans = [];
    private readonly List<Moment> _moments = [];
    private readonly EventSums _sums = new EventSums()
        .Count<FetchTimedOut>(DeliveryMetrics.Timeouts)
        .Count<ContentEvicted>(DeliveryMetrics.Evictions)
        .Count<AuctionEnded>(DeliveryMetrics.Auctions)
        .Sum<AuctionEnded>(DeliveryMetrics.Awards, ended => ended.Awards)
        .Count<AwardMissed>(DeliveryMetrics.AwardsMissed);

    private SimDuration Span => new(Math.Max(1, plan.End.Micros / Spans));

    public void OnEvent(in EventRecord record)
    {
        _sums.Add(record.Event);
        switch (record.Event)
        {
            case HitsServed hits:
                At(record.Time).Hits += hits.Count;
                break;
            case RequestAnswered answered:
                At(record.Time).Wait(answered.Waited.Micros);
                At(record.Time).FromNeighbours += answered.From == plan.Origin ? 0 : 1;
                break;
            case ContentServed served when record.Agent == plan.Origin:
                At(record.Time).OriginBytes += served.Bytes;
                break;
            case ContentServed served:
                At(record.Time).NeighbourBytes += served.Bytes;
                break;
            case AgentCrashed:
                _moments.Add(new Moment(record.Time.Seconds, "crash"));
                break;
        }
    }

    public void Report(MetricSet metrics)
    {
        var all = new DeliveryInterval();
        foreach (DeliveryInterval span in _spans.Values)
        {
            all.Add(span);
        }

        metrics.Set(DeliveryMetrics.RequestsAnswered, all.Answered);
        metrics.Set(DeliveryMetrics.HitRatio, (double)all.Hits / all.Answered);
        metrics.Set(DeliveryMetrics.NeighbourRatio, (double)all.FromNeighbours / all.Answered);
        metrics.Set(DeliveryMetrics.LatencyMeanSeconds, all.MeanSeconds);
        metrics.Set(DeliveryMetrics.LatencyP95Seconds, all.PercentileSeconds(0.95));
        metrics.Set(DeliveryMetrics.OriginBytes, all.OriginBytes);
        metrics.Set(DeliveryMetrics.NeighbourBytes, all.NeighbourBytes);
        _sums.Report(metrics);
    }

    public RunPlot Plot(IReadOnlyList<string> agentNames)
    {
        (double Seconds, DeliveryInterval Span)[] shown =
        [
            .. _spans.Where(s => s.Value.Answered > 0).Select(s => (Span.Seconds * (s.Key + 0.5), s.Value)),
        ];
        double[] seconds = [.. shown.Select(s => s.Seconds)];
        Series Of(string name, Func<DeliveryInterval, double> value) =>
            new(name, seconds, [.. shown.Select(s => value(s.Span))]);
        Moment[] moments = [.. _moments, .. Drifts()];
        return new RunPlot(
            "Content delivery",
            [
                new SeriesPanel(
                    "Where requests are answered", "share",
                    [
                        Of("at the cache", s => (double)s.Hits / s.Answered),
                        Of("there or next to it", s => (double)(s.Hits + s.FromNeighbours) / s.Answered),
                    ],
                    moments),
                new SeriesPanel(
                    "Latency", "seconds",
                    [Of("mean", s => s.MeanSeconds), Of("95th percentile", s => s.PercentileSeconds(0.95))],
                    moments),
                new SeriesPanel(
                    "Sent by the origin", "Mbit/s", [Of("origin", s => s.OriginBytes * 8e-6 / Span.Seconds)], moments)
                {
                    Caption = DeliveryMetrics.OriginBytes.Label,
                },
            ]);
    }

    private IEnumerable<Moment> Drifts()
    {
        if (plan.Options.Drift is not { Value: var drift } || plan.End.Micros / drift.Every.Micros > MaxDrifts)
        {
            yield break;
        }

        for (SimTime at = SimTime.Zero + drift.Every; at < plan.End; at += drift.Every)
        {
            yield return new Moment(at.Seconds, "drift");
        }
    }

    private DeliveryInterval At(SimTime time)
    {
        // The end of the run belongs to the last interval.
        long number = Math.Min(time.Micros / Span.Micros, Spans - 1);
        if (!_spans.TryGetValue(number, out DeliveryInterval? interval))
        {
            interval = new DeliveryInterval();
            _spans.Add(number, interval);
        }

        return interval;
    }
}

internal sealed class DeliveryInterval
{
    // Latencies of the cache misses, microseconds.
    private readonly List<long> _waits = [];

    /// <summary>Requests served from the cache.</summary>
    public long Hits { get; set; }

    public long FromNeighbours { get; set; }

    public long OriginBytes { get; set; }

    /// <summary>Bytes sent between caches.</summary>
    public long NeighbourBytes { get; set; }

    public long Answered => Hits + _waits.Count;

    /// <summary>Mean latency, seconds; NaN without requests.</summary>
    public double MeanSeconds => _waits.Sum() / 1e6 / Answered;

    public void Wait(long micros) => _waits.Add(micros);

    public void Add(DeliveryInterval other)
    {
        Hits += other.Hits;
        FromNeighbours += other.FromNeighbours;
        OriginBytes += other.OriginBytes;
        NeighbourBytes += other.NeighbourBytes;
        _waits.AddRange(other._waits);
    }

    /// <summary>The nearest-rank percentile of latencies, seconds, for a share from 0 to 1; hits count as 0. NaN
    /// without requests.</summary>
    public double PercentileSeconds(double share)
    {
        long[] sorted = [.. _waits.Order()];
        long rank = Math.Clamp((long)Math.Ceiling(share * Answered) - 1, 0, Math.Max(0, Answered - 1));
        if (Answered == 0)
        {
            return double.NaN;
        }

        return rank < Hits ? 0 : sorted[rank - Hits] / 1e6;
    }
}

/// <summary>
/// Checks the invariants of content delivery: requests at a cache are numbered without gaps; each is answered at most
/// once, with the requested content, or else is pending at the end or lost in a crash of its cache; no cache exceeds
/// its storage.
/// </summary>
[FormerName("TaskSwarm.ModelCollaboration.ContentDelivery.DeliveryMonitor")]
internal sealed class DeliveryMonitor(DeliveryPlan plan) : IRunMonitor
{
    private const string Requests = "requests";
    private const string Storage = "storage";

    private readonly ViolationList _violations = new();
    private readonly SortedDictionary<(int Cache, long Number), (int Content, SimTime At)> _open = [];
    private readonly SortedSet<(int Cache, int Content)> _held = [];
    private readonly SortedDictionary<int, long> _counted = [];
    private long _requests;
    private long _lost;

    public IReadOnlyList<Violation> Violations => _violations;

    public void OnEvent(in EventRecord record)
    {
        int cache = record.Agent.Index;
        switch (record.Event)
        {
            case AgentCrashed when cache < plan.Origin.Index:
                _lost += OpenOf(cache).Length;
                Clear(cache);
                break;
            case CacheBegan:
                Clear(cache);
                break;
            case HitsServed hits:
                Count(record, hits.First, hits.Count);
                break;
            case RequestMissed missed:
                Count(record, missed.Number, 1);
                _open[(cache, missed.Number)] = (missed.Content, record.Time);
                break;
            case RequestAnswered answered:
                Answer(record, answered);
                break;
            case ContentStored stored:
                Store(record, stored.Content);
                break;
            case ContentEvicted evicted when !_held.Remove((cache, evicted.Content)):
                Break(record, Storage, evicted.Content, "evicts what it does not hold");
                break;
        }
    }

    public void Report(MetricSet metrics)
    {
        metrics.Set(DeliveryMetrics.Requests, _requests);
        metrics.Set(DeliveryMetrics.RequestsOpen, _open.Count);
        metrics.Set(DeliveryMetrics.RequestsLost, _lost);
    }

    private void Count(in EventRecord record, long first, int count)
    {
        int cache = record.Agent.Index;
        long before = _counted.GetValueOrDefault(cache);
        if (first != before + 1)
        {
            Break(record, Requests, null, $"tells of request {first} after request {before}");
        }

        _counted[cache] = first + count - 1;
        _requests += count;
    }

    private void Answer(in EventRecord record, RequestAnswered answered)
    {
        if (!_open.Remove((record.Agent.Index, answered.Number), out (int Content, SimTime At) request))
        {
            Break(record, Requests, answered.Content, $"answers request {answered.Number}, which is not open");
        }
        else if (request.Content != answered.Content || record.Time - request.At != answered.Waited)
        {
            Break(
                record, Requests, answered.Content,
                $"answers request {answered.Number} of {request.At} for content {request.Content} otherwise");
        }
    }

    private void Store(in EventRecord record, int content)
    {
        int cache = record.Agent.Index;
        if (!_held.Add((cache, content)))
        {
            Break(record, Storage, content, "stores what it holds");
        }

        long bytes = HeldBy(cache).Sum(held => (long)plan.Sizes[held.Content]);
        if (bytes > plan.Options.Storage)
        {
            Break(record, Storage, content, $"holds {bytes} bytes, but its storage is {plan.Options.Storage}");
        }
    }

    private void Clear(int cache)
    {
        foreach ((int Cache, long Number) request in OpenOf(cache))
        {
            _open.Remove(request);
        }

        _held.ExceptWith(HeldBy(cache));
        _counted.Remove(cache);
    }

    private (int Cache, long Number)[] OpenOf(int cache) => [.. _open.Keys.Where(r => r.Cache == cache)];

    private (int Cache, int Content)[] HeldBy(int cache) =>
        [.. _held.GetViewBetween((cache, 0), (cache, int.MaxValue))];

    private void Break(in EventRecord record, string law, int? content, string message) => _violations.Add(
        new Violation(law, record.Time, record.Agent, content is null ? null : $"content {content}", message));
}

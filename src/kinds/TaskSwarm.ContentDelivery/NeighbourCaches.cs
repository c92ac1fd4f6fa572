using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Time;
using TaskSwarm.ModelCollaboration.ContentDelivery;

namespace TaskSwarm.ContentDelivery;

/// <summary>A cache's view of its neighbours and the origin: their contents, their clients' demand, and fetch
/// times.</summary>
internal sealed class NeighbourCaches
{
    /// <summary>Weight of the latest fetch in the congestion estimate (exponential smoothing).</summary>
    private const double Learning = 0.1;

    private readonly DeliveryPlan _plan;
    private readonly int _self;
    private readonly Dictionary<int, CacheSummary> _known;
    private readonly Dictionary<int, double> _congestion = [];
    private readonly SortedSet<(int Content, int Cache)> _coming = [];
    private readonly PeerWatch _watch;

    public NeighbourCaches(DeliveryPlan plan, int self, SimTime now)
    {
        _plan = plan;
        _self = self;
        _known = plan.Graph.Neighbours(self).ToDictionary(n => n, _ => new CacheSummary());
        _watch = new PeerWatch(plan.FailureTimeout);
        foreach (int neighbour in plan.Graph.Neighbours(self))
        {
            _watch.Watch(new AgentId(neighbour), now);
        }
    }

    /// <summary>Records a message from a neighbour or the origin.</summary>
    public void Hear(AgentId sender, SimTime now) => _watch.Hear(sender, now);

    /// <summary>The summary of a neighbour; null if the cache is not one.</summary>
    public CacheSummary? Find(int cache) => _known.GetValueOrDefault(cache);

    /// <summary>The sources of a content, the origin always last. <paramref name="withAwards"/> includes caches that
    /// won it in the current auction.</summary>
    public List<int> SourcesOf(int content, bool withAwards) =>
    [
        .. _plan.Graph.Neighbours(_self).Where(
            n => _known[n].Holds(content) || (withAwards && _coming.Contains((content, n)))),
        _plan.Origin.Index,
    ];

    /// <summary>Expected duration of a fetch, seconds: that over idle links, times the observed congestion.</summary>
    public double Seconds(int source, int to, int content) =>
        _plan.Seconds(source, to, content) * _congestion.GetValueOrDefault(source, 1);

    /// <summary>The source with the shortest expected fetch.</summary>
    public int NearestOf(int content) => SourcesOf(content, withAwards: false).MinBy(s => Seconds(s, _self, content));

    /// <summary>Updates the congestion estimate of a source with a measured fetch time.</summary>
    public void Learn(int source, int content, double seconds)
    {
        double known = _congestion.GetValueOrDefault(source, 1);
        _congestion[source] = known + (Learning * ((seconds / _plan.Seconds(source, _self, content)) - known));
    }

    /// <summary>Records the result of the last round of an auction; the first round has none.</summary>
    public void Note(CallForBids call)
    {
        if (call.Round == 1)
        {
            _coming.Clear();
        }

        if (call.Won >= 0 && call.Winner != _self)
        {
            _coming.Add((call.Won, call.Winner));
        }
    }

    /// <summary>
    /// Waiting time of clients saved per second while this cache holds a content, s: that of its own clients, who would
    /// fetch it from the nearest source, and that of neighbours without the content for which this cache is the nearest
    /// source.
    /// </summary>
    public double ValueOf(int content, DemandEstimator demand)
    {
        List<int> sources = SourcesOf(content, withAwards: true);
        double value = demand.PerSecond(content) * sources.Min(s => Seconds(s, _self, content));
        foreach (int neighbour in _plan.Graph.Neighbours(_self))
        {
            double rate = _known[neighbour].PerSecond(content);
            if (rate > 0 && !sources.Contains(neighbour))
            {
                double without = sources.Where(s => IsNear(s, neighbour)).Min(s => Seconds(s, neighbour, content));
                value += rate * Math.Max(0, without - _plan.Seconds(_self, neighbour, content));
            }
        }

        return value;
    }

    /// <summary>Drops the state of neighbours whose heartbeats are missing.</summary>
    public void ForgetSilent(SimTime now)
    {
        foreach (AgentId neighbour in _watch.FindSilent(now))
        {
            _known[neighbour.Index].Forget();
        }
    }

    private bool IsNear(int source, int cache) =>
        source == _plan.Origin.Index || _plan.Graph.Neighbours(cache).Contains(source);
}

/// <summary>A cache's state as reported to others.</summary>
internal sealed class CacheSummary
{
    private readonly SortedSet<int> _holds = [];
    private readonly SortedDictionary<int, double> _asks = [];
    private long _version = -1;

    /// <summary>Its clients' demand by content, requests per second.</summary>
    public IReadOnlyDictionary<int, double> Asks => _asks;

    public bool Holds(int content) => _holds.Contains(content);

    /// <summary>Its clients' demand for a content, requests per second.</summary>
    public double PerSecond(int content) => _asks.GetValueOrDefault(content);

    /// <summary>Applies its directory, unless a newer one is known.</summary>
    public void Take(HoldingsChanged holdings)
    {
        if (holdings.Version >= _version)
        {
            _version = holdings.Version;
            _holds.Clear();
            _holds.UnionWith(holdings.Contents);
        }
    }

    public void Take(CacheReport report)
    {
        if (report.Holdings.Version < _version)
        {
            return;
        }

        Take(report.Holdings);
        _asks.Clear();
        for (int i = 0; i < report.Asked.Length; i++)
        {
            _asks[report.Asked[i]] = report.PerSecond[i];
        }
    }

    /// <summary>Removes a content that the cache turned out not to hold.</summary>
    public void Remove(int content) => _holds.Remove(content);

    /// <summary>Clears its directory after a timeout, until it sends a new one.</summary>
    public void ForgetHoldings() => _holds.Clear();

    /// <summary>Clears its directory and demand after a failure.</summary>
    public void Forget()
    {
        _holds.Clear();
        _asks.Clear();
    }
}

/// <summary>Estimates the demand of a cache's own clients: request counts with exponential decay per report.</summary>
internal sealed class DemandEstimator(int contents)
{
    private const int MaxReported = 256;

    private readonly double[] _asked = new double[contents];
    private double _seconds;

    public void Count(int content) => _asked[content]++;

    /// <summary>Advances the time and applies the decay factor.</summary>
    public void Pass(double seconds, double keep)
    {
        for (int content = 0; content < _asked.Length; content++)
        {
            _asked[content] *= keep;
        }

        _seconds = (_seconds + seconds) * keep;
    }

    /// <summary>Requests per second; 0 before any time has passed.</summary>
    public double PerSecond(int content) => _seconds > 0 ? _asked[content] / _seconds : 0;

    /// <summary>The most requested contents, in ascending order, with their requests per second.</summary>
    public (ImmutableArray<int> Contents, ImmutableArray<float> PerSecond) Report()
    {
        int[] max =
        [
            .. Enumerable.Range(0, _asked.Length).Where(c => PerSecond(c) > 0)
                .OrderByDescending(c => _asked[c]).ThenBy(c => c).Take(MaxReported).Order(),
        ];
        return ([.. max], [.. max.Select(c => (float)PerSecond(c))]);
    }
}

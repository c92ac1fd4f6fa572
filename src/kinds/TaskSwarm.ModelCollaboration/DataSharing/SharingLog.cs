using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Monitors;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios;
using static System.FormattableString;

namespace TaskSwarm.ModelCollaboration.DataSharing;

/// <summary>Reads a data-sharing run: how records spread, missing and duplicate records, and accuracy with and without
/// shared data.</summary>
internal sealed class SharingLog(SharingPlan plan) : IRunReader, IPlotSource
{
    private readonly RecordLedger _ledger = new(plan);
    private readonly PeerEvaluations _evaluations = new();
    private readonly List<(double Seconds, double Collected, double Taken)> _points = [];
    private readonly EventSums _sums = new EventSums()
        .Sum<RecordsCollected>(ModelMetrics.SharingRecords, collected => collected.Count)
        .Sum<RecordsTaken>(ModelMetrics.SharingTaken, taken => taken.Count)
        .Count<RecordsRefused>(ModelMetrics.SharingRefusals);

    private long _doubled;
    private long _upgraded;
    private long _miscounted;

    public void OnEvent(in EventRecord record)
    {
        int member = record.Agent.Index;
        _sums.Add(record.Event);
        switch (record.Event)
        {
            case RecordsCollected collected:
                _doubled += _ledger.Take(member, member, collected.First, collected.Count);
                AddPoint(record.Time.Seconds);
                break;
            case RecordsTaken taken:
                _upgraded += taken.Version < plan.VersionOf(member) ? taken.Count : 0;
                _doubled += _ledger.Take(member, taken.Origin.Index, taken.First, taken.Count);
                AddPoint(record.Time.Seconds);
                break;
            case RecordsCounted counted:
                _miscounted += counted.Fingerprint == RecordsCounted.FingerprintOf(_ledger.PerClass(member)) ? 0 : 1;
                break;
            case ModelJudged judged:
                _evaluations.Add(record.Agent, judged);
                break;
        }
    }

    public void Report(MetricSet metrics)
    {
        _sums.Report(metrics);
        _evaluations.Report(metrics);
        metrics.Set(ModelMetrics.SharingMissing, Missing());
        metrics.Set(ModelMetrics.SharingDoubled, _doubled);
        metrics.Set(ModelMetrics.SharingMiscounted, _miscounted);
        metrics.Set(ModelMetrics.SharingUpgraded, _upgraded);
        metrics.Set(ModelMetrics.SharingSeconds, _points.Count == 0 ? double.NaN : _points[^1].Seconds);
    }

    public RunPlot Plot(IReadOnlyList<string> agentNames)
    {
        Series collected = _points.AsSeries("collected by anybody", p => (p.Seconds, p.Collected));
        Series held = _points.AsSeries(
            "that a member has, in the mean", p => (p.Seconds, (p.Collected + p.Taken) / plan.Members.Count));
        return new RunPlot("Shared data", [new SeriesPanel("Records", "records", [collected, held], [])]);
    }

    private void AddPoint(double seconds) =>
        _points.Add((seconds, _sums[ModelMetrics.SharingRecords], _sums[ModelMetrics.SharingTaken]));

    /// <summary>Number of missing records, without those that a member cannot read.</summary>
    private long Missing() => plan.Members.Sum(member => plan.Members
        .Where(origin => plan.CanRead(member.Index, origin.Index))
        .Sum(origin => (long)_ledger.MissingOf(member.Index, origin.Index)));
}

/// <summary>Checks that members take each record only once, and only after its origin has collected it.</summary>
internal sealed class RecordMonitor(SharingPlan plan) : IRunMonitor
{
    private const string Law = "records";

    private readonly RecordLedger _ledger = new(plan);
    private readonly ViolationList _violations = [];

    public IReadOnlyList<Violation> Violations => _violations;

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case RecordsCollected collected:
                Check(record, record.Agent, collected.First, collected.Count);
                break;
            case RecordsTaken taken:
                int invented = _ledger.Missing(taken.Origin.Index, taken.Origin.Index, taken.First, taken.Count);
                if (invented > 0)
                {
                    Add(record, $"takes {invented} records that {taken.Origin} has not collected");
                }

                Check(record, taken.Origin, taken.First, taken.Count);
                break;
        }
    }

    private void Check(in EventRecord record, AgentId origin, int first, int count)
    {
        int doubled = _ledger.Take(record.Agent.Index, origin.Index, first, count);
        if (doubled > 0)
        {
            Add(record, $"takes {doubled} records of {origin} that it has");
        }
    }

    private void Add(in EventRecord record, FormattableString message) =>
        _violations.Add(new Violation(Law, record.Time, record.Agent, null, Invariant(message)));
}

/// <summary>Counts from the events how often each member has taken each record, as an independent check of the members'
/// own counts.</summary>
internal sealed class RecordLedger(SharingPlan plan)
{
    // Indexed by member, origin and record.
    private readonly byte[][][] _times =
        [.. plan.Members.Select(_ => plan.Shards.Select(shard => new byte[shard.Length]).ToArray())];

    /// <summary>Records that a member has taken or collected records.</summary>
    /// <returns>Number of duplicates among them.</returns>
    public int Take(int member, int origin, int first, int count)
    {
        int doubled = 0;
        foreach (ref byte times in _times[member][origin].AsSpan(first, count))
        {
            doubled += times > 0 ? 1 : 0;
            times = (byte)Math.Min(times + 1, byte.MaxValue);
        }

        return doubled;
    }

    /// <summary>Number of records in a range that a member has never taken.</summary>
    public int Missing(int member, int origin, int first, int count) =>
        _times[member][origin].AsSpan(first, count).Count((byte)0);

    /// <summary>Number of an origin's collected records that a member has not taken.</summary>
    public int MissingOf(int member, int origin) =>
        _times[origin][origin].Zip(_times[member][origin]).Count(times => times.First > 0 && times.Second == 0);

    /// <summary>Number of records of each class that a member has taken, duplicates included.</summary>
    public int[] PerClass(int member)
    {
        int[] counts = new int[plan.Shape.Classes];
        for (int origin = 0; origin < plan.Shards.Count; origin++)
        {
            foreach ((int record, int image) in plan.Shards[origin].Index())
            {
                counts[plan.Training.Labels[image]] += _times[member][origin][record];
            }
        }

        return counts;
    }
}

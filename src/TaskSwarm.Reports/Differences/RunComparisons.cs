using TaskSwarm.Hosting.Runs;
using TaskSwarm.Hosting.Stories;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Explain;

namespace TaskSwarm.Reports.Differences;

/// <summary>Finds the first event that differs between two runs.</summary>
internal sealed class EventComparison(RunMetadata first, RunMetadata second)
{
    private readonly Queue<EventRecord>[] _events = [new(), new()];

    /// <summary>The first difference; null while all events are equal.</summary>
    public EventDifference? Difference { get; private set; }

    /// <summary>Adds the events of a window of the first run (0) or the second (1).</summary>
    public void Add(int run, WindowRecord window)
    {
        if (Difference is not null)
        {
            return;
        }

        foreach (EventRecord record in window.Events)
        {
            _events[run].Enqueue(record);
        }
    }

    /// <summary>Compares the events added so far.</summary>
    /// <param name="next">For each run, a time before which all of its events have been added.</param>
    public void Compare(SimTime[] next)
    {
        while (Difference is null && _events[0].Count > 0 && _events[1].Count > 0)
        {
            EventRecord one = _events[0].Dequeue();
            EventRecord other = _events[1].Dequeue();
            Difference = AreEqual(one, other) ? null : Differ(one, other);
        }

        bool IsUnmatched(int run) => _events[run].Count > 0 && _events[run].Peek().Time < next[1 - run];

        if (IsUnmatched(0))
        {
            Difference ??= Differ(_events[0].Peek(), null);
        }
        else if (IsUnmatched(1))
        {
            Difference ??= Differ(null, _events[1].Peek());
        }
    }

    private EventDifference Differ(EventRecord? one, EventRecord? other)
    {
        // 0 for two events of the same agent at the same time: they are compared with each other.
        int order;
        if (one is null)
        {
            order = 1;
        }
        else if (other is null)
        {
            order = -1;
        }
        else
        {
            order = (one.Value.Time, one.Value.Agent).CompareTo((other.Value.Time, other.Value.Agent));
        }

        EventRecord earlier = order <= 0 ? one!.Value : other!.Value;
        return new EventDifference(
            earlier.Time, earlier.Agent,
            order <= 0 ? Describe(first, one!.Value) : null, order >= 0 ? Describe(second, other!.Value) : null,
            order == 0 ? [.. Fields(one!.Value.Event, other!.Value.Event)] : []);
    }

    private IEnumerable<FieldDifference> Fields(DomainEvent one, DomainEvent other)
    {
        var here = new EventText(first);
        var there = new EventText(second);
        return FormerRecord.NameOf(one) != FormerRecord.NameOf(other) ? [] : RecordProperty.Of(one)
            .Select(p => new FieldDifference(
                p.Name, here.ValueOf(p.Value(one)), there.ValueOf(RecordProperty.Find(other, p.Name))))
            .Where(f => f.First != f.Second);
    }

    private static CommittedEvent Describe(RunMetadata facts, EventRecord record)
    {
        var builder = new EventSentenceBuilder(facts);
        Sentence sentence = $"";
        foreach (SentencePart part in builder.PartsOf(record, builder.CircumstancesOf(record)))
        {
            sentence.AppendFormatted(part.Value is SimTime ? part.Value : part.Text);
        }

        return new(
            facts.NameOf(record.Agent), new EventText(facts).Exactly(record.Event), sentence,
            record.Event is AgentCrashed);
    }

    private static bool AreEqual(in EventRecord a, in EventRecord b) =>
        a.Time == b.Time && a.Agent == b.Agent && a.Ordinal == b.Ordinal
        && (a.Event.Equals(b.Event) || Mismatch.HaveSameContent(a.Event, b.Event));
}

/// <summary>Compares the positions of two runs' bodies at the times at which both were sampled.</summary>
internal sealed class TrajectoryComparison(RunMetadata first, RunMetadata second)
{
    private readonly Queue<WindowRecord>[] _samples = [new(), new()];
    private readonly HashSet<AgentId> _inFirst = [], _inSecond = [];
    private readonly Dictionary<AgentId, TrajectoryDifference> _apart = [];

    /// <summary>Adds the samples of a window of the first run (0) or the second (1), if it has any.</summary>
    public void Add(int run, WindowRecord window)
    {
        if (window.Bodies.Count > 0)
        {
            _samples[run].Enqueue(window with { Events = [], Messages = [] });
        }
    }

    /// <summary>Compares the samples added so far. Samples without a counterpart are dropped once the other run has
    /// passed their time.</summary>
    public void Compare()
    {
        while (_samples[0].TryPeek(out WindowRecord? one) && _samples[1].TryPeek(out WindowRecord? other))
        {
            _samples[one.BodiesAt <= other.BodiesAt ? 0 : 1].Dequeue();
            if (one.BodiesAt == other.BodiesAt)
            {
                Compare(one, _samples[1].Dequeue());
            }
        }

        // One run has ended or was sampled less often: keep only the newest unmatched sample.
        foreach (Queue<WindowRecord> waiting in _samples)
        {
            while (waiting.Count > 1)
            {
                waiting.Dequeue();
            }
        }
    }

    public IEnumerable<TrajectoryDifference> Differences()
    {
        foreach (AgentId agent in _inFirst.Union(_inSecond).Order())
        {
            if (!_inFirst.Contains(agent) || !_inSecond.Contains(agent))
            {
                RunMetadata only = _inFirst.Contains(agent) ? first : second;
                yield return new TrajectoryDifference(
                    only.NameOf(agent), SimTime.Never, double.NaN, SimTime.Never, only.Name);
            }
            else if (_apart.TryGetValue(agent, out TrajectoryDifference? apart))
            {
                yield return apart;
            }
        }
    }

    private void Compare(WindowRecord one, WindowRecord other)
    {
        var there = other.Bodies.ToDictionary(b => b.Agent, b => b.Position);
        _inSecond.UnionWith(there.Keys);
        foreach ((AgentId agent, Vec3 here) in one.Bodies)
        {
            _inFirst.Add(agent);
            TrajectoryDifference? known = _apart.GetValueOrDefault(agent);
            double metres = (there.GetValueOrDefault(agent, here) - here).Length;
            if (metres > (known?.Largest ?? RunDifference.Apart))
            {
                _apart[agent] = new(first.NameOf(agent), known?.FirstApart ?? one.BodiesAt, metres, one.BodiesAt, null);
            }
        }
    }
}

using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Tests.AllKinds.Referee;

/// <summary>The committed events of a day.</summary>
internal sealed class DayLog : IRunReader
{
    private readonly List<EventRecord> _records = [];

    public IReadOnlyList<EventRecord> Records => _records;

    public void OnEvent(in EventRecord record) => _records.Add(record);

    /// <summary>The events of one type, with time in seconds and number of the agent that emitted them.</summary>
    public IEnumerable<(double At, int Agent, T Event)> Of<T>()
        where T : DomainEvent =>
        _records.Where(r => r.Event is T).Select(r => (r.Time.Seconds, r.Agent.Index, (T)r.Event));

    /// <summary>When an agent was down, seconds.</summary>
    public IEnumerable<Span> OutagesOf(int agent) => Of<AgentCrashed>()
        .Where(c => c.Agent == agent).Select(c => new Span(c.At, c.Event.UpAt.Seconds));
}

/// <summary>A span of time in seconds of the run.</summary>
internal readonly record struct Span(double From, double To)
{
    /// <summary>What is left of it without another.</summary>
    public IEnumerable<Span> Without(Span other)
    {
        if (other.To <= From || other.From >= To)
        {
            yield return this;
            yield break;
        }

        if (other.From > From)
        {
            yield return this with { To = other.From };
        }

        if (other.To < To)
        {
            yield return this with { From = other.To };
        }
    }
}

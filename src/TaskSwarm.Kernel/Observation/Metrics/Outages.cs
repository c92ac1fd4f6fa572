using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Metrics;

/// <summary>An interval during which an agent was down, from its crash or its departure from the run.</summary>
internal sealed record Outage(SimTime From, DomainEvent Start)
{
    public Reason Cause => Start is AgentCrashed crash ? crash.Cause : ((AgentStopped)Start).Reason;

    /// <summary>When the agent restarted; <see cref="SimTime.Never"/> if it has not restarted.</summary>
    public SimTime Until { get; set; } = SimTime.Never;

    /// <summary>The agent that took over the role of the failed leader; null if none did.</summary>
    public AgentId? Successor { get; set; }

    /// <summary>Whether the leader is down only because its role lost the holder or the journal.</summary>
    public bool IsVacancy { get; init; }

    /// <summary>Whether the agent has stopped permanently.</summary>
    public bool IsFinal { get; set; } = Start is not AgentCrashed { Directive: not SupervisionDirective.Stop };
}

/// <summary>Records the intervals in which agents were down, for stories, explanations, plots and the web page.
/// </summary>
internal sealed class Outages
{
    private readonly SortedDictionary<AgentId, List<Outage>> _byAgent = [];
    private readonly HashSet<AgentId> _vacating = [];

    /// <summary>The outages by agent, in order of the agents' numbers.</summary>
    public IEnumerable<(AgentId Agent, Outage Outage)> All =>
        _byAgent.SelectMany(own => own.Value.Select(o => (own.Key, o)));

    public int Down { get; private set; }

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case RoleTakenOver taken when taken.Holder != record.Agent:
                Current(record.Agent)?.Successor = taken.Holder;
                break;
            case AgentRestarted when Current(record.Agent) is Outage outage:
                outage.Until = record.Time;
                Down--;
                break;
            case RoleVacated:
                _vacating.Add(record.Agent);
                break;
            case AgentCrashed or AgentStopped when Current(record.Agent) is null:
                var begun = new Outage(record.Time, record.Event) { IsVacancy = _vacating.Remove(record.Agent) };
                _byAgent.GetOrAdd(record.Agent, static _ => []).Add(begun);
                Down++;
                break;
            case AgentStopped:
                Current(record.Agent)!.IsFinal = true;
                break;
        }
    }

    /// <summary>An agent's outages, in order.</summary>
    public IReadOnlyList<Outage> Find(AgentId agent) => _byAgent.GetValueOrDefault(agent) ?? [];

    /// <summary>The agent's ongoing outage; null if the agent is up.</summary>
    public Outage? Current(AgentId agent) =>
        Find(agent) is [.., Outage last] && last.Until == SimTime.Never ? last : null;

    /// <summary>The agent's first outage that overlaps an interval; null if it was up all the time.</summary>
    public Outage? Within(AgentId agent, SimTime from, SimTime to) =>
        Find(agent).FirstOrDefault(o => o.From <= to && o.Until > from);
}

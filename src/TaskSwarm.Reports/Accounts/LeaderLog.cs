using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Playback;

namespace TaskSwarm.Reports.Accounts;

/// <summary>A time in which an agent holds the role of a leader, such as that of the dispatcher.</summary>
internal sealed record LeaderTerm(AgentId Role, AgentId Holder, int Term, SimTime From)
{
    /// <summary>The first instant after it; <see cref="SimTime.Never"/> if it has not ended.</summary>
    public SimTime Until { get; set; } = SimTime.Never;

    /// <summary>Whether the holder leads only its side of a partition.</summary>
    public bool IsInterim { get; init; }

    /// <summary>The group that a kind's own leader leads, whose role is its holder; null for other leaders.</summary>
    public string? Group { get; init; }
}

/// <summary>Follows who leads in which term.</summary>
internal sealed class LeaderLog(Simulation simulation, KindAccount kind)
{
    private readonly List<LeaderTerm> _terms =
    [
        .. from agent in simulation.Agents.Index()
           where agent.Item.IsLeader
           select new LeaderTerm(new AgentId(agent.Index), new AgentId(agent.Index), Term: 1, SimTime.Zero),
    ];

    /// <summary>All terms so far, also those of a role that is down: first the kernel's, then the kind's.</summary>
    public IEnumerable<LeaderTerm> All => _terms.Concat(kind.Leads.Select(
        lead => new LeaderTerm(lead.Leader, lead.Leader, lead.Term, lead.From)
        {
            Until = lead.Until,
            Group = lead.Group,
        }));

    public void OnEvent(in EventRecord record)
    {
        AgentId agent = record.Agent;
        SimTime at = record.Time;
        switch (record.Event)
        {
            case RoleTakenOver taken:
                Begin(agent, taken.Holder, taken.Term, at);
                break;
            case TermRaised raised:
                Begin(agent, HolderOf(agent), raised.Term, at);
                break;
            case InterimBegan interim:
                End(term => term.IsInterim && term.Holder == agent, at);
                _terms.Add(new LeaderTerm(interim.Leader, agent, interim.Term, at)
                {
                    IsInterim = true,

                    // No event tells that it steps down, which it does once it hears its leader.
                    Until = ReunionOf(agent, HolderOf(interim.Leader), at) ?? SimTime.Never,
                });
                break;
            case AgentCrashed:
                End(term => term.IsInterim && term.Holder == agent, at);
                break;
        }
    }

    private AgentId HolderOf(AgentId role) =>
        _terms.FindLast(term => term.Role == role && !term.IsInterim)?.Holder ?? role;

    /// <summary>The end of the cuts between two agents at an instant; null if there are none.</summary>
    private SimTime? ReunionOf(AgentId one, AgentId other, SimTime at) => SupervisionLog.CutsOf(simulation, at)
        .Where(cut => cut.Stops(one, other, at) || cut.Stops(other, one, at))
        .Max(cut => (SimTime?)cut.Until);

    private void Begin(AgentId role, AgentId holder, int number, SimTime at)
    {
        End(term => term.Role == role && (!term.IsInterim || ReunionOf(term.Holder, holder, at) is null), at);
        _terms.Add(new LeaderTerm(role, holder, number, at));
    }

    private void End(Func<LeaderTerm, bool> ends, SimTime at)
    {
        foreach (LeaderTerm term in _terms.Where(term => term.Until > at).Where(ends))
        {
            term.Until = at;
        }
    }
}

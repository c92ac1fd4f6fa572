using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <content>
/// The electors on an agent's machine. Their messages and timers have numbers and a random stream of their own and stay
/// out of the digest, so a run in which nobody is elected is the run without electors.
/// </content>
public sealed partial class AgentCell
{
    /// <summary>The first sequence number of an election's messages and timers, which marks them as such.</summary>
    internal const long FirstAside = 1L << 62;

    /// <summary>Whether the agent is a leader whose successors are elected, or a voter.</summary>
    internal bool HasPartInElections => _rare?.Electors is not null;

    /// <inheritdoc cref="RareState.NearTimerAt"/>
    internal SimTime NearTimerAt => Rare.NearTimerAt;

    internal long NextAside() => FirstAside + Rare.SentAside++;

    /// <summary>Gives the machine an elector for each of some roles. Those that it has keep their state.</summary>
    /// <param name="leaders">The roles; null if it has no part in elections.</param>
    internal void Seat(IEnumerable<AgentId>? leaders)
    {
        if (leaders is null)
        {
            _rare?.Electors = null;
            return;
        }

        Elector[] seated = Rare.Electors ?? [];
        Rare.Electors =
        [
            .. leaders.Select(leader => Array.Find(seated, e => e.Leader == leader) ?? new Elector { Leader = leader }),
        ];
    }

    /// <summary>Lets the electors watch in a fork of a run without elections.</summary>
    internal void RenewTrust(RunCore run, SimTime now)
    {
        foreach (Elector elector in _rare!.Electors!)
        {
            elector.RenewTrust(run.Simulation.ElectionOf(elector.Leader)!, now);
        }
    }

    /// <summary>The machine on which the agent takes a leader's role to be.</summary>
    internal AgentId AddressOf(AgentId leader) =>
        Array.Find(_rare?.Electors ?? [], elector => elector.Leader == leader)?.KnownHolder ?? leader;

    /// <summary>Notes a timer that the agent has set.</summary>
    internal void NoteTimer(SimTime now, SimTime due, SimDuration heartbeat)
    {
        RareState rare = Rare;
        rare.LastTimerAt = SimTime.Max(rare.LastTimerAt, due);
        if (due - now <= heartbeat)
        {
            rare.NearTimerAt = SimTime.Max(rare.NearTimerAt, due);
        }
    }

    private void StartElectors(RegionCore region, SimTime now)
    {
        foreach (Elector elector in ActiveElectors())
        {
            elector.OnStart(region.Begin(this, now));
        }

        WakeElectors(region, now, heard: AgentId.None);
    }

    /// <summary>Tells the electors that the machine has been active, and whose message it has got.</summary>
    private void WakeElectors(RegionCore region, SimTime now, AgentId heard, long sequence = 0)
    {
        foreach (Elector elector in ActiveElectors())
        {
            AgentContext context = region.Begin(this, now);
            if (elector.Leader == heard)
            {
                elector.OnLeaderHeard(context, region.World.Table.SourceOf(heard, sequence));
            }

            elector.Watch(context);
            region.Commit(this);
        }
    }

    /// <summary>The cell of a leader whose role has moved no longer stands for its own machine.</summary>
    private Elector[] ActiveElectors() => Status == AgentStatus.Up && Holder == Id ? _rare?.Electors ?? [] : [];

    private AgentCrash? HandleAside(RegionCore region, in Envelope envelope)
    {
        var message = (ElectionMessage)envelope.Payload;
        if (message.Leader == Id)
        {
            return HandleAsRole(region, envelope);
        }

        Elector? elector = Array.Find(ActiveElectors(), elector => elector.Leader == message.Leader);
        if (elector is null)
        {
            region.CountDropped(envelope);
            return null;
        }

        AgentContext context = region.Begin(this, envelope.Time);
        if (envelope.TimerOf == 0)
        {
            elector.OnMessage(context, envelope.Sender, message);
        }
        else if (envelope.TimerOf == Incarnation)
        {
            elector.OnTimer(context, message);
        }

        region.Commit(this);
        KeepJournal(region, envelope.Time);
        return null;
    }
}

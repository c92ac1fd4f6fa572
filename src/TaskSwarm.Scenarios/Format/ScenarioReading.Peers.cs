using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format.Sections;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Format;

/// <content>For kinds whose workers can do without a centre: <c>allocation.initiator: peers</c>.</content>
public abstract partial class ScenarioReading
{
    /// <summary>Each peer follows all others, so a heartbeat takes time by the square of their number.</summary>
    private const int MaxPeers = 200;

    /// <summary>The name of the <see cref="PeerWorld"/> and of its squad; no name in a file can have brackets.
    /// </summary>
    private const string WorldName = "(world)";

    /// <summary>Whether the agents allocate tasks among themselves, without a centre.</summary>
    public bool HasPeers => _allocation.HasPeers;

    internal bool HasRange => _common.Network.Range is not null || _common.Network.Links.Any(l => l.Range is not null);

    /// <summary>Rejects the scenario because peers cannot do it.</summary>
    public void RefusePeers(string reason)
    {
        if (Allocation.Strategy.Family == StrategyFamily.Peers)
        {
            RefuseStrategy(reason);
            return;
        }

        _problems.Add(_allocation.Initiator.Or(Place).Problem("\"peers\"", "centre", reason));
    }

    /// <summary>The settings of peers; null if they cannot follow the scenario, which is reported.</summary>
    /// <param name="leader">The agent that would be the centre, before or after all peers.</param>
    /// <param name="names">The names of the peers.</param>
    /// <param name="options">The kind's timeouts.</param>
    public PeerSettings? PeersOf(AgentId leader, IReadOnlyList<string> names, ContractNetOptions options)
    {
        Strategy strategy = Allocation.Strategy;
        StrategyCatalog strategies = Strategies;
        bool isConsensus = strategy.Family == StrategyFamily.Consensus;
        string? objection = PeerStrategies.FlawOf(strategy);
        if (!PeerStrategies.IsForPeers(strategy))
        {
            IEnumerable<string> able = strategies.All.Where(PeerStrategies.IsForPeers).Select(known => known.Name);
            objection = $"{strategy.Name} needs a centre; peers can use {string.Join(", ", able)}";
        }
        else if (names.Count > MaxPeers)
        {
            objection = Invariant($"there can be at most {MaxPeers} peers, not {names.Count}");
        }

        if (objection is not null)
        {
            RefusePeers(objection);
            return null;
        }

        if (_allocation is { KnownTo: { Value: KnownTo.Sensed } sensed, SenseWithin: null })
        {
            _problems.Add(sensed.Problem(
                "\"sensed\" without a distance", "allocation.senseWithin beside it", "such as senseWithin: 50m"));
            return null;
        }

        if (strategy.Family == StrategyFamily.Peers && _statedInitiator == InitiatorChoice.Centre)
        {
            WarnIfGiven($"only peers can follow {strategy.Name}", "allocation.initiator");
        }

        AgentId[] peers = [.. Enumerable.Range(leader.Index == 0 ? 1 : 0, names.Count).Select(n => new AgentId(n))];
        return new PeerSettings(leader, peers, options, TalkTime)
        {
            HasRange = HasRange,
            KnownTo = _allocation.KnownTo?.Value,
            SenseWithin = _allocation.SenseWithin,
            Consensus = isConsensus ? peer => strategies.CreateConsensus(strategy.Name, peer, int.MaxValue) : null,
            Protocol = PeerStrategies.ProtocolOf(strategy),
            Links = (IsByAwardRule ? null : Allocation.Topology.LinksOf(this, names))
                ?.SelectMany(link => new[] { (peers[link.From], peers[link.To]), (peers[link.To], peers[link.From]) })
                .ToHashSet(),
        };
    }

    /// <summary>Like <see cref="Assemble"/>. The file may still name the leader, so that one file serves with and
    /// without it, but no fault strikes the world that takes its place.</summary>
    /// <param name="agents">The agents, the world under the leader's name.</param>
    /// <param name="world">Its number.</param>
    public Simulation AssemblePeers(IReadOnlyList<AgentBlueprint> agents, AgentId world)
    {
        Simulation simulation = Combine(agents);
        Fault[] faults = [.. simulation.Faults.Where(fault => VictimOf(fault) != world)];

        // Peers are without the leader anyway, so its loss for good is no fault that is ignored.
        if (simulation.Faults.Any(fault => VictimOf(fault) == world && fault is not Fault.Crash { Permanent: true }))
        {
            this.Note($"peers have no {agents[world.Index].Name}, so its faults have no effect");
        }

        AgentBlueprint[] members = [.. simulation.Agents];
        members[world.Index] = members[world.Index] with { Name = WorldName, Squad = WorldName, IsEnvironment = true };
        return simulation with
        {
            Agents = members,
            Squads = [.. simulation.Squads, new SquadSpec(WorldName, SupervisionPolicy.Default)],
            Faults = faults,
            SensedWorld = world,
            HasOutsideState = PeerStrategies.IsOutside(Allocation.Strategy.Name),
        };
    }

    private static AgentId VictimOf(Fault fault) => fault switch
    {
        Fault.Crash crash => crash.Agent,
        Fault.RandomCrashes crashes => crashes.Agent,
        Fault.SlowDown slow => slow.Agent,
        Fault.Silence silence => silence.Agent,
        Fault.Lie lie => lie.Agent,
        Fault.GpsOutage outage => outage.Agent,
        _ => AgentId.None,
    };
}

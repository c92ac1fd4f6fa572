using System.Collections.Concurrent;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <content>The agents of a run: their numbers, which every process knows, and the cells of those that live here.
/// </content>
public sealed partial class RunCore
{
    private readonly CellTable _cells;

    /// <summary>The classes of those agents of other processes about which an agent has asked.</summary>
    private readonly ConcurrentDictionary<AgentId, Type> _remoteTypes = new();

    /// <summary>Whether no agent exists yet, since most will live in other processes.</summary>
    private bool _awaitsDivision;

    /// <summary>Whether the cells come from a snapshot of another version, which may have counted nothing.</summary>
    private bool _lacksTallies;

    /// <summary>All cells, by agent number; grows when agents spawn. That of an agent of another process is made when
    /// it is asked for, and has only its name, its squad and whether it has stopped.</summary>
    public IReadOnlyList<AgentCell> Cells => _cells;

    internal int CellCount => _cells.Count;

    internal ReadOnlySpan<AgentCell> AllCells => _cells.Span;

    internal IEnumerable<AgentId> AgentIds => Enumerable.Range(0, _cells.Count).Select(static i => new AgentId(i));

    /// <summary>Those of all agents that are no parts of the world; none if some are not known here.</summary>
    internal IReadOnlyList<AgentTally> Tallies => _lacksTallies || AgentIds.Any(agent => _cells.Find(agent) is null)
        ? []
        : [.. _cells.Where(static cell => !cell.IsEnvironment).Select(cell => cell.TallyAt(Now))];

    internal AgentCell CellAt(AgentId agent) => _cells[agent.Index];

    internal string NameOf(AgentId agent) => (uint)agent.Index < (uint)_cells.Count
        ? _cells.Find(agent)?.Name ?? Simulation.Agents[agent.Index].Name
        : agent.ToString();

    /// <summary>The class of an agent, in whichever process it lives. Thread-safe.</summary>
    internal Type TypeOf(AgentId agent) => _cells.Find(agent)?.Agent.GetType()
        ?? _remoteTypes.GetOrAdd(agent, static (id, agents) => agents[id.Index].Create().GetType(), Simulation.Agents);

    internal int RequireSquad(AgentBlueprint blueprint, string name) =>
        _squadNumbers.TryGetValue(blueprint.Squad, out int squad)
            ? squad
            : throw new ArgumentException($"Agent {name} belongs to squad {blueprint.Squad}, which is not declared.");

    /// <summary>Gives the machines of this process their companions, and takes away those that no role needs.</summary>
    internal void SeatCompanions()
    {
        ILookup<AgentId, IRoleProtocol> protocolsOf = Simulation.RoleProtocols
            .SelectMany(static protocol => protocol.Members, static (protocol, member) => (protocol, member))
            .ToLookup(static seat => seat.member, static seat => seat.protocol);
        foreach (AgentCell cell in _cells.Own)
        {
            cell.Seat(protocolsOf.Contains(cell.Id) || cell.Protocol is not null ? protocolsOf[cell.Id] : null);
        }
    }

    private void Populate()
    {
        IReadOnlyList<AgentBlueprint> agents = Simulation.Agents;
        Reserve(agents.Count);
        int[] placement = Strips.Even(this);
        for (int i = 0; i < agents.Count; i++)
        {
            RequireSquad(agents[i], agents[i].Name);
            AddAgent(agents[i], placement[i]);
        }

        if (!_awaitsDivision)
        {
            CreateLocalAgents();
        }
    }

    private void CreateAwaitedAgents()
    {
        if (_awaitsDivision)
        {
            _awaitsDivision = false;
            CreateLocalAgents();
        }
    }

    private void CreateLocalAgents()
    {
        foreach (AgentId agent in AgentIds.Where(IsLocal))
        {
            _cells.Keep(NewCell(agent)).CreateAgent();
        }

        if (Simulation.RoleProtocols.Any())
        {
            SeatCompanions();
        }
    }

    private AgentId Spawn(AgentBlueprint blueprint, string name, int region)
    {
        AgentId child = AddAgent(blueprint, region);
        _cells.Keep(NewCell(child, blueprint, name)).CreateAgent();
        return child;
    }

    /// <summary>Numbers an agent, and notes what every process knows of it.</summary>
    private AgentId AddAgent(AgentBlueprint blueprint, int region)
    {
        AgentId id = _cells.Add();
        Reserve(_cells.Count);
        _regionOf[id.Index] = region;
        if (_hasGroups)
        {
            _groupOf[id.Index] = NetworkModel.GroupOf(blueprint);
        }

        if (blueprint.Body is Body body)
        {
            World.Publish(id.Index, body);
        }

        return id;
    }

    /// <summary>A cell for an agent of the scenario, without the agent.</summary>
    private AgentCell NewCell(AgentId id) => NewCell(id, Simulation.Agents[id.Index], Simulation.Agents[id.Index].Name);

    private AgentCell NewCell(AgentId id, AgentBlueprint blueprint, string name)
    {
        int squad = RequireSquad(blueprint, name);
        var cell = new AgentCell(id, name, blueprint, squad) { Protocol = Simulation.ProtocolOf(id) };
        cell.MayBeSucceeded = cell.Protocol is not null
            || (Succession.RoleOf(id) is not null && Simulation.Faults.Count + Simulation.Network.Cuts.Count > 0);
        cell.Checkpoints = Simulation.Squads[squad].Policy.FromCheckpoint && (cell.MayBeSucceeded || MayCrash(id));
        return cell;
    }

    private AgentCell StandInFor(AgentId agent)
    {
        AgentCell cell = NewCell(agent);
        if (World.HasLeft(agent))
        {
            cell.StopRemotely();
        }

        return cell;
    }

    /// <summary>Whether the agent can crash: by a bug, by a fault, or with its squad after the fault of another.
    /// </summary>
    private bool MayCrash(AgentId agent) => Simulation.OnError == ErrorPolicy.Restart || _fragile.Contains(agent)
        || (_fragile.Count > 0 && Simulation.Squads.Any(
            static squad => squad.Policy.Directive == SupervisionDirective.Escalate));

    private void Reserve(int count)
    {
        if (count > _regionOf.Length)
        {
            int capacity = Math.Max(count, _regionOf.Length * 2);
            Array.Resize(ref _regionOf, capacity);
            Array.Resize(ref _groupOf, _hasGroups ? capacity : 0);
            Array.Resize(ref _due, capacity);
        }

        if (count > World.Count)
        {
            World.Resize(count);
        }
    }
}

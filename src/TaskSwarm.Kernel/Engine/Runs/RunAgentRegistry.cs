using System.Collections.Concurrent;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <summary>The agents of a run: their numbers and regions, which every process knows, and the cells of those that live
/// here.</summary>
internal sealed class RunAgentRegistry
{
    private readonly RunCore _run;
    private readonly Dictionary<AgentId, Fault.RandomCrashes> _crashRates = [];

    /// <summary>The agents that a fault of the scenario can crash.</summary>
    private readonly HashSet<AgentId> _crashable;

    /// <summary>Caches the classes of other processes' agents, for <see cref="TypeOf"/>.</summary>
    private readonly ConcurrentDictionary<AgentId, Type> _remoteTypes = new();

    /// <summary>The parents of the spawned agents, in the order of their numbers.</summary>
    private readonly List<AgentId> _parents = [];
    private readonly bool _hasGroups;
    private int[] _regionOf = [];
    private int[] _groupOf = [];
    private int[] _due = [];
    private bool _hasOneRegion;

    /// <summary>Whether the agents are not created yet, because the run may still be divided among processes.</summary>
    private bool _awaitsDivision = true;

    public RunAgentRegistry(RunCore run)
    {
        _run = run;
        Cells = new AgentCellTable(StandInFor);
        foreach (Fault.RandomCrashes rate in Simulation.Faults.OfType<Fault.RandomCrashes>())
        {
            _crashRates[rate.Agent] = rate;
        }

        _crashable =
            [.. Simulation.Faults.OfType<Fault.Crash>().Select(static crash => crash.Agent), .. _crashRates.Keys];
        _hasGroups = Simulation.Network.Groups > 1
            || (Simulation.Network.FixedDelay is null && Simulation.Agents.Any(static agent => agent.IsEnvironment));
    }

    public AgentCellTable Cells { get; }

    public int Count => Cells.Count;

    public IEnumerable<AgentId> Ids => Enumerable.Range(0, Cells.Count).Select(static i => new AgentId(i));

    /// <summary>The region of each agent, by its number.</summary>
    public ReadOnlySpan<int> Placement => _regionOf.AsSpan(0, Count);

    /// <summary>
    /// Whether the cells come from another version's snapshot, which may lack the counts for <see cref="Tallies"/>.
    /// </summary>
    public bool LacksTallies { get; set; }

    /// <summary>
    /// The messages and distance of each agent, except environment agents; empty if any is unknown in this process.
    /// </summary>
    public IReadOnlyList<AgentMessagesAndDistance> Tallies =>
        HasTallies ? [.. Cells.Where(static cell => !cell.IsEnvironment).Select(cell => cell.TallyAt(_run.Now))] : [];

    /// <summary>What all agents have spent on negotiation; null if any is unknown in this process.</summary>
    public NegotiationCost? NegotiationCost => HasTallies
        ? Cells.Aggregate(default(NegotiationCost), static (sum, cell) => sum.Beside(cell.NegotiationCost))
        : null;

    private bool HasTallies => !LacksTallies && Ids.All(agent => Cells.Find(agent) is not null);

    private Simulation Simulation => _run.Simulation;

    public int RegionOf(AgentId agent) => _hasOneRegion ? 0 : _regionOf[agent.Index];

    public bool IsLocal(AgentId agent) => !_run.AllRegions[RegionOf(agent)].IsRemote;

    /// <summary>
    /// A counter for each agent, for the counting sort in <see cref="WindowEventsByReceiver"/>: first the number of its
    /// events in the window, then an index into the sorted events. It is reset to 0 when the agent's turn begins.
    /// </summary>
    public ref int DueOf(AgentId agent) => ref _due[agent.Index];

    public int NetworkGroupOf(AgentId agent) => _hasGroups ? _groupOf[agent.Index] : 0;

    /// <summary>The rate of an agent's random crashes; null: none.</summary>
    public Fault.RandomCrashes? CrashRateOf(AgentId agent) => _crashRates.GetValueOrDefault(agent);

    public string NameOf(AgentId agent) => (uint)agent.Index < (uint)Cells.Count
        ? Cells.Find(agent)?.Name ?? Simulation.Agents[agent.Index].Name
        : agent.ToString();

    /// <summary>The class of an agent, in whichever process it lives. Thread-safe.</summary>
    public Type TypeOf(AgentId agent) => Cells.Find(agent)?.Agent.GetType()
        ?? _remoteTypes.GetOrAdd(agent, static (id, agents) => agents[id.Index].Create().GetType(), Simulation.Agents);

    /// <summary>
    /// Creates the companions of this process's agents, and removes the companions that no role protocol needs.
    /// </summary>
    public void CreateCompanions()
    {
        ILookup<AgentId, ILeaderFailoverProtocol> protocolsOf = Simulation.RoleProtocols
            .SelectMany(static protocol => protocol.Members, static (protocol, member) => (protocol, member))
            .ToLookup(static seat => seat.member, static seat => seat.protocol);
        foreach (AgentCell cell in Cells.Own)
        {
            cell.Seat(protocolsOf.Contains(cell.Id) || cell.Protocol is not null ? protocolsOf[cell.Id] : null);
        }
    }

    /// <summary>Numbers and places the agents of the scenario, without creating them.</summary>
    public void Populate()
    {
        Reserve(Simulation.Agents.Count);
        PlaceEvenly();
        foreach (AgentBlueprint agent in Simulation.Agents)
        {
            _run.Squads.NumberOf(agent, agent.Name);
            AddAgent(agent);
        }
    }

    /// <summary>Creates the agents of this process, unless they exist.</summary>
    public void EnsureCreated()
    {
        if (_awaitsDivision)
        {
            _awaitsDivision = false;
            CreateLocalAgents();
        }
    }

    /// <summary>Gives each of the run's regions an equal share of the agents.</summary>
    public void PlaceEvenly()
    {
        int regions = _run.Regions.Count;
        _hasOneRegion = regions == 1;
        Place(StripPartitioner.Even(_run));
        for (int first = Simulation.Agents.Count, spawned = first; spawned < Count; spawned++)
        {
            _regionOf[spawned] = RunCore.RegionFor(spawned - first, Count - first, regions);
        }
    }

    /// <summary>Sets the <see cref="Placement"/>. The caller moves cells and events.</summary>
    public void Place(int[] placement) => placement.CopyTo(_regionOf, 0);

    /// <summary>Creates an agent in the region of its parent.</summary>
    public AgentId Spawn(AgentBlueprint blueprint, string name, AgentId parent)
    {
        AgentId child = AddAgent(blueprint);
        _parents.Add(parent);
        _regionOf[child.Index] = _regionOf[parent.Index];
        Cells.Keep(NewCell(child, blueprint, name)).CreateAgent();
        return child;
    }

    public bool IsSpawned(AgentId agent) => agent.Index >= Simulation.Agents.Count;

    public AgentId ParentOf(AgentId spawned) => _parents[spawned.Index - Simulation.Agents.Count];

    /// <summary>A cell for an agent of the scenario, without the agent.</summary>
    public AgentCell NewCell(AgentId id) => NewCell(id, Simulation.Agents[id.Index], Simulation.Agents[id.Index].Name);

    private AgentCell NewCell(AgentId id, AgentBlueprint blueprint, string name)
    {
        int squad = _run.Squads.NumberOf(blueprint, name);
        var cell = new AgentCell(id, name, blueprint, squad)
        {
            Protocol = Simulation.ProtocolOf(id),
            AreBugsSupervised = Simulation.OnError == ErrorPolicy.Restart || _run.Squads.ReachesDecider(squad),
        };
        cell.MayBeSucceeded = cell.Protocol is not null
            || (_run.Succession.RoleOf(id) is not null
                && Simulation.Faults.Count + Simulation.Network.Cuts.Count > 0);
        cell.Checkpoints = Simulation.Squads[squad].Policy.FromCheckpoint && (cell.MayBeSucceeded || MayCrash(id));
        return cell;
    }

    private void CreateLocalAgents()
    {
        foreach (AgentId agent in Ids.Where(IsLocal))
        {
            Cells.Keep(NewCell(agent)).CreateAgent();
        }

        if (Simulation.RoleProtocols.Any())
        {
            CreateCompanions();
        }
    }

    /// <summary>
    /// Gives an agent its number, and records what every process must know: its network group and its body.
    /// </summary>
    private AgentId AddAgent(AgentBlueprint blueprint)
    {
        AgentId id = Cells.Add();
        Reserve(Cells.Count);
        if (_hasGroups)
        {
            _groupOf[id.Index] = NetworkModel.GroupOf(blueprint);
        }

        if (blueprint.Body is Body body)
        {
            _run.World.Publish(id.Index, body);
        }

        return id;
    }

    private AgentCell StandInFor(AgentId agent)
    {
        AgentCell cell = NewCell(agent);
        if (_run.World.HasLeft(agent))
        {
            cell.StopRemotely();
        }

        return cell;
    }

    /// <summary>Whether the agent can crash: by a bug, by a fault, or with its squad after the fault of another.
    /// </summary>
    private bool MayCrash(AgentId agent) => Simulation.OnError == ErrorPolicy.Restart || _crashable.Contains(agent)
        || _run.Squads.HasDecider
        || (_crashable.Count > 0 && Simulation.Squads.Any(static squad => squad.Policy.MayEscalate));

    private void Reserve(int count)
    {
        if (count > _regionOf.Length)
        {
            int capacity = Math.Max(count, _regionOf.Length * 2);
            Array.Resize(ref _regionOf, capacity);
            Array.Resize(ref _groupOf, _hasGroups ? capacity : 0);
            Array.Resize(ref _due, capacity);
        }

        if (count > _run.World.Count)
        {
            _run.World.Resize(count);
        }
    }
}

using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <summary>
/// The run as the kernel drives it, whatever the host: it opens windows and, when every region has closed one, commits
/// the regions' output in key order. Hosts only choose the threads on which regions run.
/// </summary>
/// <remarks>Its other files hold the cells, the commit, the readers, snapshots, distribution over processes, moves, and
/// answers from outside. They read or write all of the run's state, so separate classes would have to share every
/// field.</remarks>
public sealed partial class RunCore
{
    private readonly List<byte[]> _spacers = [];
    private readonly Dictionary<string, int> _squadNumbers;
    private readonly Dictionary<AgentId, Fault.RandomCrashes> _crashRates = [];

    /// <summary>The agents that faults of the scenario make crash.</summary>
    private readonly HashSet<AgentId> _fragile;
    private readonly bool _hasGroups;
    private RegionCore[] _regions;
    private int[] _regionOf = [];
    private int[] _groupOf = [];
    private int[] _due = [];
    private Window _window;
    private Window _previous;
    private long _inputs;

    /// <summary>Creates a run in which the agents' starts and the scenario's faults are pending.</summary>
    /// <param name="simulation">The simulation.</param>
    /// <param name="regions">Number of regions, at least 1.</param>
    public RunCore(Simulation simulation, int regions)
        : this(regions, simulation) => PlanStart();

    /// <summary>Creates a run without pending events, into which a snapshot is restored.</summary>
    /// <remarks>A share is the regions of a process that commits no events.</remarks>
    internal RunCore(int regions, Simulation simulation, IReadOnlyList<int>? share = null, bool awaitsDivision = false)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(regions, 1);
        _awaitsDivision = awaitsDivision;
        _cells = new CellTable(StandInFor);
        Simulation = simulation;
        World = new WorldView(simulation.World);
        Succession = new Succession(simulation, World);
        Broadcasts = new Broadcasts(this);
        Transfers = new Transfers(simulation);
        RoleHeartbeat = simulation.RoleProtocols.FirstOrDefault()?.Heartbeat ?? SimDuration.Zero;
        _readers = RunResults.ReadersOf(simulation);
        _ledger = (IRunLedger)_readers[0];
        _messageReaders = [.. _readers.OfType<IMessageReader>()];
        _regionReaders = [.. _readers.OfType<IRegionReader>()];
        _inspectors = [.. _readers.OfType<IAgentInspector>()];
        _regions = CreateRegions(regions, []);
        _squadNumbers = simulation.Squads.Index().ToDictionary(s => s.Item.Name, s => s.Index, StringComparer.Ordinal);
        _squadRestarts = new List<SimTime>[simulation.Squads.Count];
        foreach (Fault.RandomCrashes rate in simulation.Faults.OfType<Fault.RandomCrashes>())
        {
            _crashRates[rate.Agent] = rate;
        }

        _fragile =
            [.. simulation.Faults.OfType<Fault.Crash>().Select(static crash => crash.Agent), .. _crashRates.Keys];
        _hasGroups = simulation.Network.Groups > 1
            || (simulation.Network.FixedDelay is null && simulation.Agents.Any(static agent => agent.IsEnvironment));
        if (share is not null)
        {
            Detach(share, commitsEvents: false);
        }

        Populate();
    }

    /// <summary>The simulation.</summary>
    public Simulation Simulation { get; }

    /// <summary>The published world.</summary>
    public WorldView World { get; }

    /// <summary>Progress of the run; may be read from any thread at any time.</summary>
    public RunProgress Progress { get; } = new();

    internal Succession Succession { get; }

    internal Broadcasts Broadcasts { get; }

    internal Transfers Transfers { get; }

    /// <summary>The heartbeat of all roles' protocols; zero without any.</summary>
    internal SimDuration RoleHeartbeat { get; }

    /// <summary>One more than the index of the agent's last event among its region's <see cref="DueEvents"/>; 0: it has
    /// none. All agents' together are compact, because every event is added before its receiver's turn.</summary>
    internal ref int DueOf(AgentId agent) => ref _due[agent.Index];

    internal int NetworkGroupOf(AgentId agent) => _hasGroups ? _groupOf[agent.Index] : 0;

    /// <summary>The last opened window.</summary>
    public Window Window => _window;

    /// <summary>The end of the last window; zero before the first.</summary>
    public SimTime Now => _window.End;

    /// <summary>The instant of the next event; <see cref="SimTime.Never"/> if nothing is pending.</summary>
    public SimTime NextEvent
    {
        get
        {
            SimTime next = SimTime.Never;
            foreach (RegionCore region in _regions)
            {
                next = SimTime.Min(next, region.Earliest);
            }

            return next;
        }
    }

    /// <summary>Whether no window will be opened any more.</summary>
    public bool IsOver => _ended || NextEvent > Simulation.End;

    /// <summary>Opens the next window, unless the run is over.</summary>
    /// <returns>False when the run is over.</returns>
    public bool TryOpenWindow(out Window window)
    {
        CreateAwaitedAgents();
        SimTime start = NextEvent;
        window = default;
        if (_ended || _isWindowDropped || start > Simulation.End || !Inspect(start, isEnd: false))
        {
            return false;
        }

        _previous = _window;
        _isOpen = true;
        var end = SimTime.Min(start + Simulation.WindowLength, Simulation.End + new SimDuration(1));
        _window = window = new Window(_window.Number + 1, start, end);
        Observer?.OnOpen(window);
        return true;
    }

    /// <summary>Approximate number of events that the agents of this process have in the window, before its regions
    /// execute it.</summary>
    public int CountEvents(in Window window)
    {
        int events = 0;
        foreach (RegionCore region in _regions)
        {
            events += region.IsRemote ? 0 : region.CountEvents(window);
        }

        return events;
    }

    /// <summary>The regions.</summary>
    public IReadOnlyList<RegionCore> Regions => _regions;

    /// <summary>The number of the region in which an agent lives.</summary>
    public int RegionOf(AgentId agent) => _regions.Length == 1 ? 0 : _regionOf[agent.Index];

    /// <summary>Creates the regions that there are not yet. Each is followed by some unused memory: processors slow
    /// each other down if they write to the same cache lines.</summary>
    private RegionCore[] CreateRegions(int count, RegionCore[] existing)
    {
        var regions = new RegionCore[Math.Clamp(count, 1, Math.Max(1, Simulation.Agents.Count))];
        for (int i = 0; i < regions.Length; i++)
        {
            regions[i] = i < existing.Length ? existing[i] : new RegionCore(this, i);
            _spacers.Add(new byte[256]);
        }

        return regions;
    }

    /// <summary>The region in which an agent begins if all are of one squad and have no places.</summary>
    public static int RegionFor(int agent, int agents, int regions) => (int)((long)agent * regions / agents);

    /// <summary>Receives what agents send to <see cref="AgentId.Outside"/>, with the agent, on the threads that execute
    /// regions; null: nobody listens. The run does not depend on it.</summary>
    public Action<AgentId, IMessage>? Outlet { get; set; }

    /// <summary>Delivers a message from outside, between two windows. It becomes an event of the run:
    /// <see cref="InputReceived"/>.</summary>
    /// <param name="to">The receiver.</param>
    /// <param name="message">The message.</param>
    /// <param name="at">The instant; the end of the last window if that is later.</param>
    /// <exception cref="InvalidOperationException">Other processes execute a part of the run.</exception>
    public void Deliver(AgentId to, IMessage message, SimTime at)
    {
        if (!IsWhole)
        {
            throw new InvalidOperationException("A run on several nodes takes no messages from outside.");
        }

        Push(new Envelope(SimTime.Max(at, Now), to, AgentId.Outside, _inputs++, message));
    }

    /// <summary>Delivers the messages from outside that an earlier execution of the same run received.</summary>
    /// <param name="events">Its events; those before the end of the last window are ignored.</param>
    public void RepeatInputs(IEnumerable<EventRecord> events)
    {
        ArgumentNullException.ThrowIfNull(events);
        RemovePending(static e => e.Sender == AgentId.Outside);
        foreach (EventRecord record in events)
        {
            if (record.Event is InputReceived input && InputReceived.IsUnasked(input) && record.Time >= Now)
            {
                Push(new Envelope(record.Time, record.Agent, AgentId.Outside, input.Number, input.Message));
                _inputs = Math.Max(_inputs, input.Number + 1);
            }
        }
    }

    internal void Import(RegionCore to, in Window window, EventQueue queue)
    {
        foreach (RegionCore from in _regions)
        {
            if (from.IsRemote)
            {
                from.Import(to.Number, _previous, queue);
            }
            else if (from != to)
            {
                to.Receive(from.PreviousOutbox(window.Number).For(to.Number));
            }
        }
    }

    /// <summary>The digest so far; see <see cref="AgentDigest"/>.</summary>
    public string Digest() => AgentDigest.Combine(
        _cells.Select(static cell => new AgentDigest(cell.Name, cell.Digest, cell.Emitted, cell.Status)));

    /// <summary>Ends the run and returns its result.</summary>
    /// <param name="interrupted">Whether the user stopped it before its end.</param>
    public RunResult Finish(bool interrupted) => RunResults.Of(this, Stop(interrupted));

    private RunStop Stop(bool interrupted)
    {
        Trail?.CatchUp();
        bool isFailureResumable = _failure is not null && _isWindowDropped;
        interrupted |= Unanswered is not null || isFailureResumable;
        if (interrupted && _isOpen)
        {
            _window = _previous;
        }

        bool early = interrupted || _ended || NextEvent == SimTime.Never;
        SimTime end = early ? SimTime.Min(_window.End, Simulation.End) : Simulation.End;
        if (!interrupted)
        {
            Inspect(end + new SimDuration(1), isEnd: true);
        }

        string reason = interrupted && !isFailureResumable ? Unanswered ?? "interrupted" : WhyEnded(end);
        return new RunStop(end, interrupted, reason, _failure, _events, _traffic)
        {
            IsFailureResumable = isFailureResumable,
        };
    }

    private string WhyEnded(SimTime end)
    {
        if (_ended)
        {
            return _endReason;
        }

        return (end < Simulation.End ? "no events left" : "end of the simulated time") + LostLeader();
    }

    /// <summary>Shows the agents to the inspectors, unless other processes have some of them.</summary>
    /// <returns>False if an inspector has ended the run.</returns>
    private bool Inspect(SimTime next, bool isEnd)
    {
        foreach (IAgentInspector inspector in _inspectors)
        {
            if (IsWhole && inspector.Inspect(this, next, isEnd) is RunFailure failure)
            {
                Fail(failure);
                return false;
            }
        }

        return true;
    }

    /// <summary>Says why a run has had to wait for its end, if it was left without a leader.</summary>
    private string LostLeader()
    {
        foreach ((int number, AgentBlueprint agent) in Simulation.Agents.Index().Where(static a => a.Item.IsLeader))
        {
            var leader = new AgentId(number);
            if (World.HasLeft(leader))
            {
                return $"; {agent.Name} was lost, and nobody took over";
            }

            if (Simulation.ProtocolOf(leader) is not null && World.DownSince(leader) < SimTime.Never)
            {
                return $"; the role of {agent.Name} was vacant, since nobody could reach its journal";
            }
        }

        return "";
    }

    /// <summary>Observes the run; null: none. Set before the next window.</summary>
    public IRunObserver? Observer { get; set; }

    internal IMessageTap? Tap { get; set; }

    /// <summary>Null while logging is off.</summary>
    internal IRunLog? Log { get; set; }

    /// <summary>Counts of this process's regions in the window, before they are added to the totals.</summary>
    private WindowTally TallyHere()
    {
        long handled = 0;
        long delivered = 0;
        foreach (RegionCore region in _regions)
        {
            if (!region.IsRemote)
            {
                handled += region.Events;
                TrafficCounts traffic = region.Outbox.Traffic;
                delivered += traffic.Sent - traffic.Lost - traffic.Dropped;
            }
        }

        return new WindowTally(_window, _committed, handled, delivered);
    }

    private void PlanStart()
    {
        foreach (AgentId agent in AgentIds)
        {
            Tell(agent, SimTime.Zero, KernelCommand.Start.Instance);
        }

        for (int i = 0; i < Simulation.Faults.Count; i++)
        {
            foreach (PlannedCommand planned in PlannedCommand.Of(Simulation.Faults[i], i))
            {
                Plan(planned);
            }
        }
    }

    /// <summary>The rate of an agent's random crashes; null: none.</summary>
    internal Fault.RandomCrashes? CrashRateOf(AgentId agent) => _crashRates.GetValueOrDefault(agent);

    internal void Plan(in PlannedCommand planned)
    {
        if (planned.At <= Simulation.End)
        {
            Tell(planned.Agent, planned.At, planned.Command);
        }
    }

    internal void Tell(AgentId agent, SimTime at, IMessage message) =>
        Push(new Envelope(at, agent, AgentId.Environment, _environmentSequence++, message));
}

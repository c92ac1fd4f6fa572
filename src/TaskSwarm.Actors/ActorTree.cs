using System.Globalization;
using Akka.Actor;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Actors;

/// <summary>
/// The actors of a run: <c>/user/runs/RUN/region-K/SQUAD/AGENT</c>. The threads that execute the regions send each
/// agent's actor its turn as a message. Between two windows, the supervisors handle the actors that have crashed.
/// </summary>
internal sealed class ActorTree : ITurnCaller, IDisposable
{
    private readonly RunCore _run;
    private readonly int _regions;
    private readonly RunActorSystem _system;
    private readonly IActorRef _root;
    private readonly Deploy _deploy;
    private readonly Dictionary<SupervisorKey, IActorRef?> _supervisors = [];
    private readonly RegionTurns[] _turns;
    private readonly RealTimePacer? _pace;
    private readonly OutsideReplyRouter _outsideSenders = new();

    /// <summary>
    /// The actors by agent number; the default value for an agent that has stopped, or that another node executes.
    /// </summary>
    private AgentActorHandle[] _actors = [];
    private int _known;

    /// <summary>Creates the actors of all agents that this process executes. Without a <paramref name="pace"/>,
    /// messages from outside arrive at the next window.</summary>
    /// <exception cref="ArgumentException">The squads are invalid.</exception>
    public ActorTree(RunCore run, ActorHostOptions options, RealTimePacer? pace = null)
    {
        _run = run;
        _pace = pace;
        Squads = new SquadTree(run.Simulation.Squads);
        _system = new RunActorSystem(options);
        Dispatcher = _system.Runs.RentDispatcher();
        _deploy = Deploy.Local.WithDispatcher(Dispatcher.Id).WithMailbox(SingleSlotMailbox.Id);
        _root = _system.Runs.StartRun(SupervisorProps(SupervisorKey.Run), options.RunName);

        // The agents of a run that adapts its regions keep their addresses, which name one region for each worker.
        _regions = options.AdaptsRegions ? options.Workers : run.Regions.Count;
        _turns = new RegionTurns[Math.Max(_regions * ParallelismTuner.RegionsOfLongEvents, run.Regions.Count)];
        foreach (RegionCore region in run.Regions)
        {
            // Allocate the turn messages before the actors. They are then never in a younger generation, so the garbage
            // collector need not track references to them from each actor.
            _ = TurnsOf(region);
        }

        run.Outlet = _outsideSenders.Send;
        try
        {
            StartNewActors();
        }
        catch
        {
            // Stop the actors: if nobody processes their dispatcher, they keep the actor system from terminating.
            Dispose();
            throw;
        }
    }

    public SquadTree Squads { get; }

    public CallingThreadDispatcher Dispatcher { get; }

    /// <summary>Processes the messages of supervision, and those from outside the run.</summary>
    /// <exception cref="HostEndedException">One of the messages has stopped the run's actors.</exception>
    public void Process()
    {
        Dispatcher.Process();
        _ = RequireSupervisor(SupervisorKey.Run);
    }

    /// <summary>Creates the actors of agents that were spawned, or migrated to this node, in the last window.</summary>
    /// <exception cref="HostEndedException">The run's actors have been stopped.</exception>
    public void StartNewActors()
    {
        _ = RequireSupervisor(SupervisorKey.Run);
        if (_known == _run.Cells.Count)
        {
            return;
        }

        if (_run.Cells.Count > _actors.Length)
        {
            Array.Resize(ref _actors, Math.Max(_run.Cells.Count, 2 * _known));
        }

        int agents = _run.Cells.Count;
        for (; _known < agents; _known++)
        {
            var id = new AgentId(_known);
            if (_run.Agents.IsLocal(id) && _actors[_known].Address is null
                && _run.CellAt(id).Status != AgentStatus.Stopped)
            {
                StartActor(_run.CellAt(id), RegionOf(id, agents));
            }
        }
    }

    /// <summary>
    /// Stops the actors of agents that have migrated to other nodes. Call <see cref="StartNewActors"/> afterwards.
    /// </summary>
    public void StopMigratedActors()
    {
        for (int agent = 0; agent < _known; agent++)
        {
            if (!_run.Agents.IsLocal(new AgentId(agent)))
            {
                _actors[agent].Address?.Tell(PoisonPill.Instance, ActorRefs.NoSender);
            }
        }

        Dispatcher.Process();
        _known = 0;
    }

    /// <summary>Registers an agent's actor; the default value when the actor has stopped.</summary>
    public void Register(AgentId agent, AgentActorHandle actor) => _actors[agent.Index] = actor;

    /// <summary>Registers a supervisor; null when it has stopped.</summary>
    public void Register(SupervisorKey key, IActorRef? supervisor) => _supervisors[key] = supervisor;

    public AgentCrash? Call(AgentCell agent, RegionCore region) => _actors[agent.Id.Index].Address is { } actor
        ? TurnsOf(region).Begin.SendTo(actor)
        : agent.TakeTurn(region); // It has stopped; the kernel counts what still arrives.

    /// <summary>Prefetches in two stages: the array entry of the last agent in the list, and the actor objects of the
    /// first agent, whose entry an earlier call has fetched.</summary>
    public void ReadAhead(ReadOnlySpan<int> agents)
    {
        Prefetch.ReadValue(in _actors[agents[^1]]);
        _actors[agents[0]].ReadAhead();
    }

    /// <summary>Has the supervisors act on an agent's crash; then the agent handles the rest of its window.</summary>
    /// <returns>Null when all events are handled; else the agent has crashed again.</returns>
    public AgentCrash? Resume(AgentCell agent, RegionCore region)
    {
        Dispatcher.Process();
        return _actors[agent.Id.Index].Address is { } actor
            ? TurnsOf(region).Resume.SendTo(actor)
            : agent.Resume(region);
    }

    /// <summary>The actor of an agent; null if the run has none of this name, or if it has stopped.</summary>
    public IActorRef? Find(string agent) => _actors.Select(handle => handle.Address)
        .Where((actor, index) => actor is not null && _run.Cells[index].Name == agent).FirstOrDefault();

    /// <summary>Takes a message from outside for an agent; its answers go to the sender.</summary>
    /// <returns>False if the run cannot take it, since other nodes execute a part of it.</returns>
    public bool Deliver(AgentId agent, IActorRef actor, IMessage message, IActorRef sender)
    {
        if (!_run.IsWhole)
        {
            return false;
        }

        _outsideSenders.NoteMessage(agent, actor, sender);
        _run.Deliver(agent, message, _pace?.Now ?? _run.Now);
        return true;
    }

    /// <summary>Ends the run's actors, and the actor system if it is the run's own.</summary>
    public void Dispose()
    {
        _system.End(_root, Dispatcher);
        _outsideSenders.FailAsks();
    }

    private IActorRef RequireSupervisor(SupervisorKey key)
    {
        if (_supervisors.GetValueOrDefault(key) is { } supervisor)
        {
            return supervisor;
        }

        _system.Ending.ThrowIfEnded();
        throw new HostEndedException($"the actor {_root.Path} has been terminated");
    }

    /// <summary>The region in an agent's actor path. In a single process, the scenario's agents get it from their
    /// numbers, not from their positions.</summary>
    private int RegionOf(AgentId agent, int agents) =>
        _regions == _run.Regions.Count && (!_run.IsWhole || agent.Index >= _run.Simulation.Agents.Count)
            ? _run.RegionOf(agent)
            : RunCore.RegionFor(agent.Index, agents, _regions);

    /// <summary>
    /// The turn messages of a region. They are created again if repartitioning has replaced the region.
    /// </summary>
    private RegionTurns TurnsOf(RegionCore region)
    {
        RegionTurns? turns = _turns[region.Number];
        return turns?.Region == region ? turns : _turns[region.Number] = new RegionTurns(region);
    }

    private void StartActor(AgentCell agent, int region)
    {
        Props props = ActorProps.Of(() => new AgentActor(this, agent)).WithDeploy(_deploy);
        Start(SupervisorOf(new SupervisorKey(region, agent.Squad)), props, Squads.ElementOf(agent.Squad, agent.Name));
    }

    /// <summary>The supervisor of a squad in a region, which is started at first use.</summary>
    private IActorRef SupervisorOf(SupervisorKey key)
    {
        if (_supervisors.GetValueOrDefault(key) is { } known)
        {
            return known;
        }

        if (key.Squad == SquadTree.Region)
        {
            Start(_root, SupervisorProps(key), string.Create(CultureInfo.InvariantCulture, $"region-{key.Region}"));
        }
        else
        {
            IActorRef parent = SupervisorOf(key with { Squad = Squads.ParentOf(key.Squad) });
            Start(parent, SupervisorProps(key), Squads.ElementOf(key.Squad));
        }

        return RequireSupervisor(key);
    }

    private Props SupervisorProps(SupervisorKey key) =>
        ActorProps.Of(() => new SquadSupervisor(this, key)).WithDeploy(_deploy);

    /// <summary>Starts a child actor, which has registered itself with this tree when the method returns.</summary>
    private void Start(IActorRef parent, Props props, string name)
    {
        parent.Tell(new StartChild(props, name), ActorRefs.NoSender);
        Dispatcher.Process();
    }

    /// <summary>The messages by which a region has agents take or continue their turns.</summary>
    private sealed class RegionTurns(RegionCore region)
    {
        public RegionCore Region => region;

        public AgentTurn Begin { get; } = new(region, isResume: false);

        public AgentTurn Resume { get; } = new(region, isResume: true);
    }
}

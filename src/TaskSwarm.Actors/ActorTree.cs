using System.Globalization;
using Akka.Actor;
using Akka.Actor.Internal;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Actors;

/// <summary>
/// The actors of a run: <c>/user/runs/RUN/region-K/SQUAD/AGENT</c>. The threads that execute the regions hand the turns
/// to the agents' actors; between two windows, the supervisors act on what has crashed.
/// </summary>
internal sealed class ActorTree : ITurnCaller, IDisposable
{
    private readonly RunCore _run;
    private readonly int _regions;
    private readonly SquadTree _squads;
    private readonly RunSystem _system;
    private readonly LocalActorRef _root;
    private readonly SortedDictionary<(int Region, int Squad), LocalActorRef> _supervisors = [];
    private readonly RegionTurns[] _turns;
    private readonly RunPace? _pace;

    /// <summary>For each agent, the outside actor that last sent it a message.</summary>
    private readonly SortedDictionary<int, (IActorRef Outside, IActorRef Agent)> _writers = [];
    private (AgentActorCell? Cell, AgentActor? Actor)[] _actors = [];
    private int _known;

    /// <summary>Creates the actors of all agents that this process executes. Without a <paramref name="pace"/>,
    /// messages from outside arrive at the next window.</summary>
    /// <exception cref="ArgumentException">The squads are invalid.</exception>
    public ActorTree(RunCore run, ActorHostOptions options, RunPace? pace = null)
    {
        _run = run;
        _pace = pace;
        _squads = new SquadTree(run.Simulation.Squads);
        _system = RunSystem.Of(options);
        Dispatcher = new HostDispatcher(System);
        _root = _system.AddRun(options.RunName, path => Supervisor(_system.Runs, path, SquadTree.Region));

        // A run that adapts its regions has at most one for each worker; its agents keep their addresses.
        _regions = options.AdaptsRegions ? options.Workers : run.Regions.Count;
        _turns = new RegionTurns[Math.Max(_regions, run.Regions.Count)];
        run.Outlet = SendOut;
        Follow();
    }

    public ActorSystemImpl System => _system.System;

    public HostDispatcher Dispatcher { get; }

    public LazyMailbox Mailboxes { get; } = new();

    /// <summary>Creates the actors of agents that were spawned, or came here, in the last window.</summary>
    /// <exception cref="InvalidOperationException">The actor system has ended.</exception>
    public void Follow()
    {
        if (_root.Cell.IsTerminated)
        {
            throw new InvalidOperationException("The actor system of the run has been terminated.");
        }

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
            AgentCell agent = _run.Cells[_known];
            if (_run.IsLocal(agent.Id) && _actors[_known].Cell is null && agent.Status != AgentStatus.Stopped)
            {
                // One after the other, so that the parts of an actor lie near each other in memory.
                LocalActorRef squad = SupervisorOf(RegionOf(agent.Id, agents), agent.Squad);
                squad.AddChild(
                    _squads.ElementOf(agent.Squad, agent.Name), path => new AgentRef(this, agent, squad, path));
                Dispatcher.Process();
            }
        }
    }

    /// <summary>Stops the actors of agents that have moved to other nodes. <see cref="Follow"/> comes next.</summary>
    public void DropLeavers()
    {
        foreach (AgentCell agent in _run.Cells.Where(agent => !_run.IsLocal(agent.Id)))
        {
            _actors[agent.Id.Index].Cell?.Stop();
            Dispatcher.Process();
        }

        _known = 0;
    }

    /// <summary>Registers an agent's actor; null when it has stopped.</summary>
    public void Seat(AgentId agent, AgentActorCell? cell, AgentActor? actor) =>
        _actors[agent.Index] = (cell, actor);

    public AgentCrash? Call(AgentCell agent, RegionCore region) => _actors[agent.Id.Index].Cell is AgentActorCell actor
        ? TurnsOf(region).Begin.Pass(actor)
        : agent.TakeTurn(region); // It has stopped; the kernel counts what still arrives.

    public void ReadAhead(ReadOnlySpan<int> agents)
    {
        foreach (int agent in agents)
        {
            ref readonly (AgentActorCell? Cell, AgentActor? Actor) seat = ref _actors[agent];
            ProcessorCache.ReadObject(seat.Cell, 176);
            ProcessorCache.ReadObject(seat.Actor);
        }
    }

    /// <summary>Has the supervisors act on an agent's crash; then the agent handles the rest of its window.</summary>
    /// <returns>Null when all events are handled; else the agent has crashed again.</returns>
    public AgentCrash? GoOn(AgentCell agent, RegionCore region)
    {
        Dispatcher.Process();
        return _actors[agent.Id.Index].Cell is AgentActorCell actor
            ? TurnsOf(region).GoOn.Pass(actor)
            : agent.Resume(region);
    }

    /// <summary>The actor of an agent; null if the run has none of this name, or if it has stopped.</summary>
    public IActorRef? Find(string agent) =>
        Array.Find(_actors, actor => (actor.Cell?.Self as AgentRef)?.Agent.Name == agent).Cell?.Self;

    /// <summary>Takes a message from outside for an agent; its answers go to the sender.</summary>
    /// <returns>False if the run cannot take it, since other nodes execute a part of it.</returns>
    public bool Deliver(AgentRef agent, IMessage message, IActorRef sender)
    {
        if (!_run.IsWhole)
        {
            return false;
        }

        _writers[agent.Agent.Id.Index] = (sender, agent);
        _run.Deliver(agent.Agent.Id, message, _pace?.Now ?? _run.Now);
        return true;
    }

    private void SendOut(AgentId agent, IMessage message)
    {
        if (_writers.TryGetValue(agent.Index, out (IActorRef Outside, IActorRef Agent) writer))
        {
            writer.Outside.Tell(message, writer.Agent);
        }
    }

    /// <summary>Ends the run's actors, and the actor system if it is the run's own.</summary>
    public void Dispose() => _system.End(_root, Dispatcher);

    /// <summary>In one process, the addresses of the scenario's agents follow their numbers, not places.</summary>
    private int RegionOf(AgentId agent, int agents) =>
        _regions == _run.Regions.Count && (!_run.IsWhole || agent.Index >= _run.Simulation.Agents.Count)
            ? _run.RegionOf(agent)
            : RunCore.RegionFor(agent.Index, agents, _regions);

    /// <summary>The messages of a region. A run that changes their number may replace a region.</summary>
    private RegionTurns TurnsOf(RegionCore region)
    {
        RegionTurns? turns = _turns[region.Number];
        return turns?.Region == region ? turns : _turns[region.Number] = new RegionTurns(region, _root);
    }

    private LocalActorRef SupervisorOf(int region, int squad)
    {
        if (!_supervisors.TryGetValue((region, squad), out LocalActorRef? supervisor))
        {
            bool isRegion = squad == SquadTree.Region;
            LocalActorRef parent = isRegion ? _root : SupervisorOf(region, _squads.ParentOf(squad));
            supervisor = parent.AddChild(
                isRegion ? string.Create(CultureInfo.InvariantCulture, $"region-{region}") : _squads.ElementOf(squad),
                path => Supervisor(parent, path, squad));
            _supervisors.Add((region, squad), supervisor);
        }

        return supervisor;
    }

    private LocalActorRef Supervisor(LocalActorRef parent, ActorPath path, int squad) => new(
        System, ActorProps.Of(() => new SquadSupervisor(_squads, squad)), Dispatcher, Mailboxes, parent, path);

    /// <summary>The messages by which a region has agents take or continue their turns.</summary>
    private sealed class RegionTurns(RegionCore region, IActorRef sender)
    {
        public RegionCore Region => region;

        public AgentTurn Begin { get; } = new(region, goesOn: false, sender);

        public AgentTurn GoOn { get; } = new(region, goesOn: true, sender);
    }
}

using System.Globalization;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <content>Snapshots of a run between two windows.</content>
public sealed partial class RunCore
{
    /// <summary>
    /// Whether <see cref="Capture"/> may be called now: between windows, before the end of the run, and only without
    /// spawned agents. Only its parent can create a spawned agent, so a run that has spawned is repeated from its
    /// start. For regions of other processes, the state must have arrived with the reports of the last window.
    /// </summary>
    public bool CanCapture => !_ended && _cells.Count == Simulation.Agents.Count
        && Array.TrueForAll(_regions, static r => !r.IsRemote || r.HasRemoteState);

    /// <summary>Writes a snapshot: everything that the run's future depends on, and the readers' data. The partition
    /// into regions is not part of it. Beyond 2 GB the writer needs <see cref="StateWriter.PieceBytes"/>.</summary>
    /// <exception cref="InvalidOperationException"><see cref="CanCapture"/> is false.</exception>
    public void Capture(StateWriter writer)
    {
        if (!CanCapture)
        {
            throw new InvalidOperationException("A run that has ended or has spawned agents cannot be captured.");
        }

        CaptureWith(_readers, writer);
    }

    internal void CaptureWith(IReadOnlyList<IRunReader> readers, StateWriter writer)
    {
        CreateAwaitedAgents();
        CaptureHead(readers, writer);
        CaptureCells(writer);
        CaptureBodies(writer);
        FieldCodec<IReadOnlyList<Envelope>>.Write(writer, [.. Pending.Order()]);
    }

    private void CaptureHead(IReadOnlyList<IRunReader> readers, StateWriter writer)
    {
        Trail?.CatchUp();
        CaptureCounters(writer);

        // First, since later versions still show them when agents have changed.
        foreach (IRunReader reader in readers)
        {
            AgentState.Write(writer, reader);
        }
    }

    private void CaptureCounters(StateWriter writer) => FieldCodec<RunState>.Write(writer, new RunState(
        _cells.Count, _window, _environmentSequence, _supervisorSequence, WindowChain, _events, _traffic,
        [.. _squadRestarts.Select(static restarts => restarts ?? [])], Loads.Places));

    private void CaptureBodies(StateWriter writer)
    {
        foreach (AgentId agent in AgentIds)
        {
            FieldCodec<Body?>.Write(writer, World.HasBody(agent) ? World.BodyOf(agent) : null);
        }
    }

    /// <summary>Continues a run from a snapshot.</summary>
    /// <param name="simulation">The simulation of the captured run.</param>
    /// <param name="regions">Number of regions, at least 1; may differ from the captured run.</param>
    /// <param name="state">A snapshot by <see cref="Capture"/>.</param>
    /// <exception cref="InvalidOperationException">The snapshot is of another simulation.</exception>
    public static RunCore Restore(Simulation simulation, int regions, StateReader state)
    {
        var run = new RunCore(regions, simulation);
        run.RestoreFrom(state, run._readers);
        return state.AtEnd
            ? run
            : throw new InvalidOperationException("the state holds more than the scenario's agents and readers");
    }

    /// <summary>
    /// Creates a run that shares this run's history and continues under a changed scenario. Agents keep their states
    /// and use the changed values from now on; pending faults are replaced by those of the changed scenario, and an
    /// ongoing fault is changed or ended now. Agents learn of added tasks and of another strategy by
    /// <see cref="Agent.OnScenarioChanged"/>. History is not undone: earlier crashes and awards remain.
    /// </summary>
    /// <param name="changed">The changed scenario, with the same seed, in which agents keep their numbers.</param>
    /// <param name="regions">Number of regions, at least 1.</param>
    /// <param name="at">When the change takes effect; faults between then and this window's end are applied at that
    /// end.</param>
    /// <exception cref="InvalidOperationException">The state cannot continue under the changed scenario; the message
    /// gives the reason.</exception>
    public RunCore Branch(Simulation changed, int regions, SimTime at) => changed.Seed == Simulation.Seed
        ? new StateTransfer(this, new RunCore(regions, changed.After(Simulation, at)) { Lineage = Lineage })
            .TakeOver(at)
        : throw new InvalidOperationException("it changes the seed, which would change the past too");

    /// <summary>The result of a run up to a snapshot. Of a snapshot by another version, the agents' digests are missing
    /// if this one cannot read them.</summary>
    /// <param name="simulation">The simulation of the captured run.</param>
    /// <param name="state">A snapshot by <see cref="Capture"/>.</param>
    /// <exception cref="InvalidOperationException">The snapshot is of another simulation, or its tasks cannot be read.
    /// </exception>
    public static RunResult ResultAt(Simulation simulation, StateReader state)
    {
        ArgumentNullException.ThrowIfNull(state);
        var run = new RunCore(1, simulation) { _lacksTallies = state.Former is not null };
        try
        {
            run.RestoreFrom(state, run._readers);
        }
        catch (InvalidOperationException) when (state.Former is { HasReadersLast: false } && run._ledger.Count > 0)
        {
            // The readers come first, and they are all that a result needs.
        }

        return run.Finish(interrupted: true);
    }

    /// <summary>Restores the states of readers, in order; of those by another version, as many as can be read, and at
    /// least the first, which has the tasks.</summary>
    internal static void RestoreReaders(StateReader state, IReadOnlyList<IRunReader> readers)
    {
        for (int i = 0; i < readers.Count; i++)
        {
            try
            {
                AgentState.Read(state, readers[i]);
            }
            catch (InvalidOperationException) when (i > 0 && state.Former is not null)
            {
                return;
            }
        }
    }

    internal void RestoreFrom(StateReader state, IReadOnlyList<IRunReader> readers)
    {
        int agents = RestoreCounters(state);
        bool hasReadersLast = state.Former?.HasReadersLast == true;
        if (!hasReadersLast)
        {
            RestoreReaders(state, readers);
        }

        foreach (AgentCell cell in _cells.Take(agents))
        {
            cell.Restore(state, Simulation.Seed);
            World.Table.SetDownSince(cell.Id.Index, cell.DownSince);
            if (cell.MovedRole is { } holder)
            {
                World.Table.SetHolder(holder);
            }
        }

        RestoreBodies(state, agents);
        RestorePending(state);
        if (hasReadersLast)
        {
            RestoreReaders(state, readers);
        }

        Progress.Advance(_window.End, _events, _window.Number);
        Progress.SetTasks(_ledger.Count, _ledger.Done);
    }

    /// <returns>The number of agents in the state.</returns>
    private int RestoreCounters(StateReader state)
    {
        (int agents, _window, _environmentSequence, _supervisorSequence, WindowChain, _events, _traffic,
            IReadOnlyList<List<SimTime>> restarts, IReadOnlyList<LoadPlace>? loads) = state.Read<RunState>();
        if ((agents != _cells.Count && !state.AddsAgents) || restarts.Count != _squadRestarts.Length)
        {
            throw new InvalidOperationException(string.Create(
                CultureInfo.InvariantCulture,
                $"the state has {agents} agents in {restarts.Count} squads, the scenario has {_cells.Count} in "
                + $"{_squadRestarts.Length}"));
        }

        _squadRestarts = [.. restarts];
        Loads.Restore(loads ?? []);
        return agents;
    }

    private void RestoreBodies(StateReader state, int agents)
    {
        foreach (AgentId agent in AgentIds.Take(agents))
        {
            if (state.Read<Body?>() is Body body)
            {
                World.Publish(agent.Index, body);
            }
            else
            {
                World.Table.Remove(agent.Index);
            }

            if (_cells.Find(agent)?.Status == AgentStatus.Stopped || World.HasLeft(agent))
            {
                World.Table.Dismiss(agent.Index);
            }
        }
    }

    private void RestorePending(StateReader state)
    {
        foreach (RegionCore region in _regions)
        {
            region.StartAt(_window.End);
        }

        foreach (Envelope envelope in state.Read<IReadOnlyList<Envelope>>())
        {
            Push(envelope);
        }
    }

    /// <summary>The types in a snapshot besides those of agents and readers.</summary>
    internal static IReadOnlyList<Type> CapturedTypes { get; } =
        [typeof(RunState), typeof(Body), typeof(Envelope), typeof((string, ulong))];

    internal void RemovePending(Predicate<Envelope> match)
    {
        foreach (RegionCore region in _regions)
        {
            region.RemovePending(match);
        }
    }

    internal IEnumerable<Envelope> Pending => _regions.SelectMany(r => r.Pending);

    internal void Push(in Envelope envelope) => _regions[RegionOf(envelope.Receiver)].Push(envelope);

    /// <summary>The state of a run between two windows, except agents, bodies, pending events and readers.</summary>
    private readonly record struct RunState(
        int Agents, Window Window, long EnvironmentSequence, long SupervisorSequence, ulong Chain, long Events,
        TrafficCounts Traffic, IReadOnlyList<List<SimTime>> SquadRestarts, IReadOnlyList<LoadPlace>? Loads);
}

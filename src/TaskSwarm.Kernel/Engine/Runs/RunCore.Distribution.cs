using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <content>Runs whose regions are distributed over several processes.</content>
public sealed partial class RunCore
{
    private int[] _here = [];
    private bool _commitsEvents = true;

    /// <summary>Synchronises windows with other processes; null: all regions are local.</summary>
    public IWindowExchange? Exchange { get; private set; }

    /// <summary>Whether every region is executed by this process.</summary>
    public bool IsWhole => Exchange is null;

    /// <summary>Whether the run's readers receive events in this process; they do in exactly one.</summary>
    public bool CommitsEvents => _commitsEvents;

    /// <summary>The instant of the next event that a region of this process has or has sent.</summary>
    internal SimTime NextEventHere =>
        _here.Aggregate(SimTime.Never, (next, i) => SimTime.Min(next, _regions[i].Earliest));

    /// <summary>Readers or the recorder look at all bodies after the first later window that reaches this instant.
    /// </summary>
    internal SimTime BodiesDue => Recorder switch
    {
        _ when ReadsWorld => SimTime.Zero,
        IBodySampler sampler => sampler.NextSample(Now),
        null => SimTime.Never,
        _ => SimTime.Zero,
    };

    /// <summary>References to the parts of the last window's snapshot that other processes have stored.</summary>
    internal IReadOnlyList<byte[]> StoredParts => [.. _regions.Select(static r => r.StoredPart).OfType<byte[]>()];

    /// <summary>Creates the share of a process that commits no events and never creates the agents of other regions. It
    /// has to be given its exchange by <see cref="Distribute"/>.</summary>
    /// <param name="simulation">The simulation.</param>
    /// <param name="regions">Number of regions of the whole run, the same in every process.</param>
    /// <param name="here">The numbers of the regions that the process executes, ascending.</param>
    /// <param name="state">What <see cref="CaptureShare"/> wrote for these regions; null for the start of the
    /// run.</param>
    /// <exception cref="InvalidOperationException">The state is of another simulation or of other regions.</exception>
    public static RunCore ShareOf(Simulation simulation, int regions, IReadOnlyList<int> here, StateReader? state)
    {
        var run = new RunCore(regions, simulation, here, awaitsDivision: state is not null);
        if (state is null)
        {
            run.PlanStart();
        }
        else
        {
            run.RestoreShare(state);
        }

        return run;
    }

    /// <summary>Creates a run at its start, without the agents if it is to be divided: <see cref="Distribute"/> then
    /// creates those that stay in this process. A first window or a capture before that creates all.</summary>
    internal static RunCore AtStart(Simulation simulation, int regions, bool awaitsDivision)
    {
        var run = new RunCore(regions, simulation, share: null, awaitsDivision);
        run.PlanStart();
        return run;
    }

    /// <summary>Writes the state of some regions, and of the others only what every process knows: bodies, outages,
    /// stopped agents and the time of the next event.</summary>
    /// <param name="regions">The numbers of the regions.</param>
    /// <param name="writer">The output.</param>
    /// <exception cref="InvalidOperationException">The run is distributed, or cannot be captured.</exception>
    public void CaptureShare(IReadOnlyList<int> regions, StateWriter writer)
    {
        if (!IsWhole || !CanCapture)
        {
            throw new InvalidOperationException("Only a whole run that can be captured can be divided.");
        }

        CreateAwaitedAgents();
        bool[] isShared = [.. _regions.Select(region => regions.Contains(region.Number))];
        CaptureCounters(writer);
        FieldCodec<int[]>.Write(writer, _regionOf);
        foreach (AgentCell cell in _cells)
        {
            if (isShared[RegionOf(cell.Id)])
            {
                cell.Capture(writer);
            }
            else
            {
                writer.Write(cell.Status == AgentStatus.Stopped);
            }

            writer.Write(cell.DownSince);
        }

        FieldCodec<IReadOnlyList<RoleHolder>>.Write(
            writer, [.. _cells.Select(static cell => cell.MovedRole).OfType<RoleHolder>()]);
        CaptureBodies(writer);
        SimTime[] earliest = [.. _regions.Select(static _ => SimTime.Never)];
        foreach (Envelope envelope in Pending)
        {
            ref SimTime first = ref earliest[RegionOf(envelope.Receiver)];
            first = SimTime.Min(first, envelope.Time);
        }

        foreach (SimTime time in earliest)
        {
            writer.Write(time);
        }

        FieldCodec<IReadOnlyList<Envelope>>.Write(
            writer, [.. Pending.Where(envelope => isShared[RegionOf(envelope.Receiver)]).Order()]);
    }

    private void RestoreShare(StateReader state)
    {
        RestoreCounters(state);
        _regionOf = state.Read<int[]>();
        CreateAwaitedAgents();
        foreach (AgentId agent in AgentIds)
        {
            if (_cells.Find(agent) is AgentCell cell)
            {
                cell.Restore(state, Simulation.Seed);
            }
            else if (state.ReadBoolean())
            {
                World.Table.Dismiss(agent.Index);
            }

            World.Table.SetDownSince(agent.Index, state.ReadTime());
        }

        foreach (RoleHolder holder in state.Read<IReadOnlyList<RoleHolder>>())
        {
            World.Table.SetHolder(holder);
        }

        RestoreBodies(state, _cells.Count);
        foreach (RegionCore region in _regions)
        {
            region.ExpectRemotely(state.ReadTime());
        }

        RestorePending(state);
        Progress.Advance(_window.End, _events, _window.Number);
    }

    /// <summary>Assigns some regions to other processes. Called before the next window, with the same partition in
    /// every process. Their agents are released.</summary>
    /// <param name="here">The numbers of the regions that this process executes, ascending.</param>
    /// <param name="commitsEvents">Whether the readers receive events in this process.</param>
    /// <param name="exchange">Synchronises windows with the other processes.</param>
    public void Distribute(IReadOnlyList<int> here, bool commitsEvents, IWindowExchange exchange)
    {
        Detach(here, commitsEvents);
        Exchange = exchange;
        foreach (AgentId agent in AgentIds.Where(agent => !IsLocal(agent)))
        {
            _cells.Drop(agent);
        }

        CreateAwaitedAgents();
    }

    /// <summary>Makes a whole run of a distributed one, whose last window's reports included the states of all regions.
    /// This run releases its agents and cannot continue.</summary>
    /// <exception cref="InvalidOperationException"><see cref="CanCapture"/> is false.</exception>
    public RunCore Gather()
    {
        var state = new StateWriter { PieceBytes = StateWriter.UsualPieceBytes };
        Capture(state);
        _ended = true;
        foreach (AgentId agent in AgentIds)
        {
            _cells.Drop(agent);
        }

        foreach (RegionCore region in _regions)
        {
            region.ForgetRemoteState();
        }

        RunCore whole = Restore(Simulation, _regions.Length, StateReader.Of(state.Content));
        whole.Recorder = Recorder;
        whole.Log = Log;
        return whole;
    }

    private void Detach(IReadOnlyList<int> here, bool commitsEvents)
    {
        _here = [.. here];
        _commitsEvents = commitsEvents;
        foreach (RegionCore region in _regions.Where(r => !here.Contains(r.Number)))
        {
            region.Detach();
        }
    }

    /// <summary>Applies the report of a region that another process wrote for this one.</summary>
    /// <exception cref="InvalidOperationException">The report is not of a remote region, or not of the open
    /// window.</exception>
    public void Accept(StateReader report)
    {
        int number = report.ReadInt32();
        long window = report.ReadInt64();
        if ((uint)number >= (uint)_regions.Length || !_regions[number].IsRemote || window != _window.Number)
        {
            throw new InvalidOperationException(
                $"Unexpected report from region {number} for window [{window}] in window [{_window.Number}].");
        }

        _regions[number].Accept(report, _window, _here);
    }

    /// <summary>Closes the window of remote regions that have nothing to report to this process.</summary>
    /// <param name="regions">Their numbers.</param>
    /// <param name="next">The instant of the next event in any region of the run.</param>
    internal void AcceptSilence(int[] regions, SimTime next)
    {
        foreach (int region in regions)
        {
            _regions[region].BeginReport(_window, next);
        }
    }

    /// <summary>Writes the published bodies of the local agents, for <see cref="BodyTable.Read"/>.</summary>
    internal void WriteOwnBodies(StateWriter writer) =>
        World.Table.Write(writer, _cells.Own.Select(static cell => cell.Id.Index));

    /// <summary>Writes the final states of the local agents, for the digest of the whole run.</summary>
    public void WriteEnd(StateWriter writer) => FieldCodec<IReadOnlyList<AgentEnd>>.Write(
        writer, [.. _cells.Own.Select(c => new AgentEnd(c.Id, c.Digest, c.Emitted, c.Status, c.TallyAt(Now)))]);

    /// <summary>Applies what <see cref="WriteEnd"/> of another process wrote.</summary>
    public void AcceptEnd(StateReader reader)
    {
        foreach ((AgentId agent, ulong digest, long emitted, AgentStatus status, AgentTally tally) in
            FieldCodec<IReadOnlyList<AgentEnd>>.Read(reader))
        {
            _cells.Keep(NewCell(agent)).EndRemotely(digest, emitted, status, tally);
        }
    }

    internal IEnumerable<AgentCell> CellsOf(int region) => _cells.Own.Where(c => RegionOf(c.Id) == region);

    /// <summary>Writes a <see cref="DividedState"/>, but for the <see cref="StoredParts"/>, which follow it.</summary>
    internal void CaptureDivided(StateWriter writer)
    {
        writer.Write(_cells.Count);
        DividedState.Nest(writer, head => CaptureHead(_readers, head));
        DividedState.Nest(writer, CaptureBodies);
        foreach (RegionCore region in _regions)
        {
            region.WritePart(writer);
        }
    }

    private void CaptureCells(StateWriter writer)
    {
        var remote = _regions.SelectMany(static region => region.RemoteCells).ToDictionary();
        foreach (AgentId agent in AgentIds)
        {
            if (_cells.Find(agent) is AgentCell cell)
            {
                cell.Capture(writer);
            }
            else
            {
                writer.WriteSequenceRaw(remote[agent.Index]);
            }
        }
    }

    private readonly record struct AgentEnd(
        AgentId Agent, ulong Digest, long Emitted, AgentStatus Status, AgentTally Tally);
}

using System.Buffers;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <summary>Which regions of a run this process executes, and what it exchanges with the other processes: reports,
/// agents that move, and their final states.</summary>
internal sealed class DistributedRunCoordinator(RunCore run)
{
    private int[] _here = [];

    /// <inheritdoc cref="RunCore.Exchange"/>
    public IWindowExchange? Exchange { get; private set; }

    /// <inheritdoc cref="RunCore.CommitsEvents"/>
    public bool CommitsEvents { get; private set; } = true;

    /// <summary>
    /// The time of the earliest event that is pending in this process's regions, or that they have sent.
    /// </summary>
    public SimTime NextEventHere =>
        _here.Aggregate(SimTime.Never, (next, i) => SimTime.Min(next, run.AllRegions[i].Earliest));

    /// <summary>When all bodies are next needed: readers or the recorder read them after the first later window that
    /// reaches this instant.</summary>
    public SimTime BodiesDue => run.Recorder switch
    {
        _ when run.Readers.ReadsWorld => SimTime.Zero,
        IBodySamplingRecorder sampler => sampler.NextSample(run.Now),
        null => SimTime.Never,
        _ => SimTime.Zero,
    };

    /// <summary>References to the parts of the last window's snapshot that other processes have stored.</summary>
    public IReadOnlyList<byte[]> StoredParts => [.. Remotes.Select(static r => r.StoredPart).OfType<byte[]>()];

    public IEnumerable<RemoteRegion> Remotes => run.Regions.Select(static r => r.Remote).OfType<RemoteRegion>();

    private RunAgentRegistry Agents => run.Agents;

    private bool SendsFinalStates => run.Simulation.Measures.Count > 0;

    /// <inheritdoc cref="RunCore.Distribute"/>
    public void Distribute(IReadOnlyList<int> here, bool commitsEvents, IWindowExchange exchange)
    {
        Detach(here, commitsEvents);
        Exchange = exchange;
        foreach (AgentId agent in Agents.Ids.Where(agent => !Agents.IsLocal(agent)))
        {
            Agents.Cells.Drop(agent);
        }

        Agents.EnsureCreated();
    }

    /// <summary>Marks all regions except <paramref name="here"/> as executed by other processes.</summary>
    public void Detach(IReadOnlyList<int> here, bool commitsEvents)
    {
        _here = [.. here];
        CommitsEvents = commitsEvents;
        foreach (RegionCore region in run.AllRegions.Where(r => !here.Contains(r.Number)))
        {
            region.Detach();
        }
    }

    /// <inheritdoc cref="RunCore.Gather"/>
    public RunCore Gather()
    {
        var state = new StateWriter { PieceBytes = StateWriter.UsualPieceBytes };
        run.Capture(state);
        run.Termination.End(new CommonEnding.NoEventsLeft(Leaderless: null));
        foreach (AgentId agent in Agents.Ids)
        {
            Agents.Cells.Drop(agent);
        }

        foreach (RemoteRegion region in Remotes)
        {
            region.ForgetState();
        }

        var whole = RunCore.Restore(run.Simulation, run.AllRegions.Length, StateReader.Of(state.Content));
        whole.Recorder = run.Recorder;
        whole.Log = run.Log;
        return whole;
    }

    /// <inheritdoc cref="RunCore.Accept"/>
    public void Accept(StateReader report)
    {
        int number = report.ReadInt32();
        long window = report.ReadInt64();
        if (run.AllRegions.ElementAtOrDefault(number)?.Remote is not { } region || window != run.Window.Number)
        {
            throw new InvalidOperationException(
                $"Unexpected report from region {number} for window [{window}] in window [{run.Window.Number}].");
        }

        region.Accept(report, run.Window, _here);
    }

    /// <summary>Closes the window of remote regions that have nothing to report to this process.</summary>
    /// <param name="regions">Their numbers.</param>
    /// <param name="next">The instant of the next event in any region of the run.</param>
    public void AcceptEmptyReports(int[] regions, SimTime next)
    {
        foreach (int region in regions)
        {
            run.AllRegions[region].Remote!.BeginReport(run.Window, next);
        }
    }

    /// <summary>Writes the published bodies of the local agents, for <see cref="BodyTable.Read"/>.</summary>
    public void WriteOwnBodies(StateWriter writer) =>
        run.World.Table.Write(writer, Agents.Cells.Own.Select(static cell => cell.Id.Index));

    /// <summary>
    /// Writes, for each other process, the agents that migrate to it and the bodies of all local agents. Every process
    /// calls this after the same window, and then calls <see cref="TakeOver"/> with what each other process has written
    /// for it.
    /// </summary>
    /// <param name="placement">The region of each agent from now on; null if all stay.</param>
    /// <param name="others">The regions of each other process, and its output.</param>
    public void HandOver(int[]? placement, IEnumerable<(int[] Regions, StateWriter Writer)> others)
    {
        RegionCore[] here = [.. _here.Select(region => run.AllRegions[region])];
        foreach (RegionCore region in run.AllRegions)
        {
            region.Settle(here);
        }

        if (placement is not null)
        {
            Agents.Place(placement);
        }

        Envelope[] moved = [.. here.SelectMany(static region => region.MoveEvents())];
        AgentCell[] leaving = [.. Agents.Cells.Own.Where(cell => !Agents.IsLocal(cell.Id))];
        foreach ((int[] regions, StateWriter writer) in others)
        {
            WriteOwnBodies(writer);
            DistributedSnapshot.WritePart(
                writer, leaving.Where(cell => regions.Contains(Agents.RegionOf(cell.Id))),
                moved.Where(envelope => regions.Contains(Agents.RegionOf(envelope.Receiver))));
        }

        foreach (AgentCell cell in leaving)
        {
            Agents.Cells.Drop(cell.Id);
        }
    }

    public void TakeOver(StateReader reader)
    {
        run.World.Table.Read(reader);
        foreach ((int agent, ReadOnlySequence<byte> cell) in DistributedSnapshot.CellsIn(reader.ReadSequence()))
        {
            AgentCell arrived = Agents.Cells.Keep(Agents.NewCell(new AgentId(agent)));
            arrived.Restore(StateReader.Of(cell), run.Simulation.Seed);
        }

        foreach (Envelope envelope in StateReader.Of(reader.ReadSequence()).Read<IReadOnlyList<Envelope>>())
        {
            run.Push(envelope);
        }
    }

    /// <inheritdoc cref="RunCore.WriteEnd"/>
    public void WriteEnd(StateWriter writer)
    {
        FieldCodec<IReadOnlyList<AgentEnd>>.Write(
            writer,
            [.. Agents.Cells.Own.Select(c => new AgentEnd(c.Id, c.Digest, c.Emitted, c.Status, c.TallyAt(run.Now)))]);
        if (SendsFinalStates)
        {
            foreach (AgentCell cell in Agents.Cells.Own)
            {
                cell.Capture(writer);
            }
        }
    }

    /// <inheritdoc cref="RunCore.AcceptEnd"/>
    public void AcceptEnd(StateReader reader)
    {
        foreach ((AgentId agent, ulong digest, long emitted, AgentStatus status, AgentMessagesAndDistance tally) in
            FieldCodec<IReadOnlyList<AgentEnd>>.Read(reader))
        {
            AgentCell cell = Agents.Cells.Keep(Agents.NewCell(agent));
            if (SendsFinalStates)
            {
                cell.Restore(reader, run.Simulation.Seed);
            }

            cell.EndRemotely(digest, emitted, status, tally);
        }
    }

    private readonly record struct AgentEnd(
        AgentId Agent, ulong Digest, long Emitted, AgentStatus Status, AgentMessagesAndDistance Tally);
}

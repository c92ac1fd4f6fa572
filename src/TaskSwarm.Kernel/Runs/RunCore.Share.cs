using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <content>Shares of a run: what a process needs that carries some regions and commits no events. It never creates the
/// agents of other regions.</content>
public sealed partial class RunCore
{
    /// <summary>Creates the share of a process. It has to be given its exchange by <see cref="Distribute"/>.</summary>
    /// <param name="simulation">The simulation.</param>
    /// <param name="regions">Number of regions of the whole run, the same in every process.</param>
    /// <param name="here">The numbers of the regions that the process carries, ascending.</param>
    /// <param name="state">What <see cref="CaptureShare"/> wrote for these regions; null for the start of the
    /// run.</param>
    /// <exception cref="InvalidOperationException">The state is of another simulation or of other regions.</exception>
    public static RunCore ShareOf(Simulation simulation, int regions, IReadOnlyList<int> here, StateReader? state)
    {
        var run = new RunCore(regions, simulation, here);
        if (state is null)
        {
            run.PushStarts();
            run.PlanFaults();
        }
        else
        {
            run.RestoreShare(state);
        }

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

        bool[] isShared = [.. _regions.Select(region => regions.Contains(region.Number))];
        CaptureCounters(writer);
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

        CaptureBodies(writer);
        SimTime[] earliest = [.. _regions.Select(static _ => SimTime.Never)];
        foreach (Envelope envelope in Pending)
        {
            ref SimTime first = ref earliest[RegionOf(envelope.Receiver)];
            first = SimTime.Min(first, envelope.Time);
        }

        Array.ForEach(earliest, writer.Write);
        FieldCodec<IReadOnlyList<Envelope>>.Write(
            writer, [.. Pending.Where(envelope => isShared[RegionOf(envelope.Receiver)]).Order()]);
    }

    private void RestoreShare(StateReader state)
    {
        RestoreCounters(state);
        foreach (AgentCell cell in _cells)
        {
            if (!_regions[RegionOf(cell.Id)].IsRemote)
            {
                cell.Restore(state, Simulation.Seed);
            }
            else if (state.ReadBoolean())
            {
                cell.StopRemotely();
            }

            World.SetDownSince(cell.Id.Index, state.ReadTime());
        }

        RestoreBodies(state);
        foreach (RegionCore region in _regions)
        {
            region.ExpectRemotely(state.ReadTime());
        }

        RestorePending(state);
        Progress.Advance(_window.End, _events, _window.Number);
    }
}

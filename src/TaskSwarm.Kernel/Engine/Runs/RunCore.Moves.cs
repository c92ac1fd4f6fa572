using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;

namespace TaskSwarm.Kernel.Runs;

/// <content>Agents that move to other regions between two windows.</content>
public sealed partial class RunCore
{
    /// <summary>Changes the number of regions between two windows. The result of the run stays the same.</summary>
    /// <param name="regions">Number of regions, at least 1; at most one for each agent is used.</param>
    /// <exception cref="InvalidOperationException">Other processes carry some of the regions.</exception>
    public void Repartition(int regions)
    {
        if (!IsWhole)
        {
            throw new InvalidOperationException("The regions of a distributed run are the same in every process.");
        }

        RegionCore[] before = _regions;
        _regions = CreateRegions(regions, before);
        Strips.Even(this).CopyTo(_regionOf, 0);
        for (int first = Simulation.Agents.Count, spawned = first; spawned < _cells.Count; spawned++)
        {
            _regionOf[spawned] = RegionFor(spawned - first, _cells.Count - first, _regions.Length);
        }

        foreach (RegionCore region in before)
        {
            region.EndWindow(_window.Start);
        }

        foreach (RegionCore region in before)
        {
            region.MoveEvents();
        }
    }

    /// <summary>Gives agents to other processes, and tells these where all local bodies are. Every process calls it
    /// after the same window, and then <see cref="TakeOver"/> with what each other has written for it.</summary>
    /// <param name="placement">The region of each agent from now on; null if all stay.</param>
    /// <param name="others">The regions of each other process, and its output.</param>
    internal void HandOver(int[]? placement, IEnumerable<(int[] Regions, StateWriter Writer)> others)
    {
        RegionCore[] here = [.. _here.Select(region => _regions[region])];
        foreach (RegionCore region in _regions)
        {
            region.Settle(here);
        }

        placement?.CopyTo(_regionOf, 0);
        Envelope[] moved = [.. here.SelectMany(static region => region.MoveEvents())];
        AgentCell[] leaving = [.. _cells.Own.Where(cell => !IsLocal(cell.Id))];
        foreach ((int[] regions, StateWriter writer) in others)
        {
            WriteOwnBodies(writer);
            DividedState.WritePart(
                writer, leaving.Where(cell => regions.Contains(RegionOf(cell.Id))),
                moved.Where(envelope => regions.Contains(RegionOf(envelope.Receiver))));
        }

        foreach (AgentCell cell in leaving)
        {
            _cells.Drop(cell.Id);
        }
    }

    internal void TakeOver(StateReader reader)
    {
        World.Table.Read(reader);
        foreach ((int agent, System.Buffers.ReadOnlySequence<byte> cell) in DividedState.CellsIn(reader.ReadSequence()))
        {
            _cells.Keep(NewCell(new AgentId(agent))).Restore(StateReader.Of(cell), Simulation.Seed);
        }

        foreach (Envelope envelope in StateReader.Of(reader.ReadSequence()).Read<IReadOnlyList<Envelope>>())
        {
            Push(envelope);
        }
    }

    internal bool IsLocal(AgentId agent) => !_regions[RegionOf(agent)].IsRemote;
}

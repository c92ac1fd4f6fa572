using System.Buffers;
using System.Security.Cryptography;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <content>Forks: runs that continue under a changed scenario.</content>
public sealed partial class RunCore
{
    /// <summary>
    /// Creates a run that shares this run's history and continues under a changed scenario. Agents keep their states
    /// and use the changed values from now on; pending faults are replaced by those of the changed scenario, and an
    /// ongoing fault is changed or ended now. Agents learn of added tasks and of another strategy by
    /// <see cref="Agent.OnScenarioChanged"/>. History is not undone: earlier crashes and awards remain.
    /// </summary>
    /// <param name="changed">The changed scenario, with the same agents and the same seed.</param>
    /// <param name="regions">Number of regions, at least 1.</param>
    /// <param name="at">When the change takes effect; faults between then and this window's end are applied at that
    /// end.</param>
    /// <exception cref="InvalidOperationException">The state cannot continue under the changed scenario; the message
    /// gives the reason.</exception>
    public RunCore Branch(Simulation changed, int regions, SimTime at)
    {
        if (changed.Seed != Simulation.Seed)
        {
            throw new InvalidOperationException("the seed is another one, so the past would have been another one too");
        }

        var branch = new RunCore(regions, changed);
        RequireSameAgents(branch);
        RequireSameTasks(changed);
        bool isOtherStrategy = changed.Strategy != Simulation.Strategy;
        try
        {
            Transfer(branch, isOtherStrategy);
        }
        catch (Exception e) when (e is not InvalidOperationException)
        {
            throw new InvalidOperationException(
                $"the agents cannot go on with what they hold ({e.Message.ReplaceLineEndings(" ")})", e);
        }

        if (isOtherStrategy)
        {
            branch.RemovePending(static e => e.Payload is IStrategyPart);
        }

        SimTime now = SimTime.Max(at, _window.End);
        if (!Simulation.Faults.SequenceEqual(changed.Faults))
        {
            new FaultRevision(Simulation.Faults, changed.Faults, at, now).Apply(branch);
        }

        foreach (IRunReader reader in branch._readers)
        {
            reader.OnScenarioChanged(now);
        }

        TellOutdated(branch, now);
        return branch;
    }

    private void RequireSameAgents(RunCore branch)
    {
        if (branch._cells.Count != _cells.Count)
        {
            throw new InvalidOperationException(
                $"it makes {branch._cells.Count} agents of {_cells.Count}; a fork keeps the agents it has");
        }

        for (int i = 0; i < _cells.Count; i++)
        {
            if (branch._cells[i].Name != _cells[i].Name
                || branch._cells[i].Agent.GetType() != _cells[i].Agent.GetType())
            {
                throw new InvalidOperationException(
                    $"it makes another agent of {_cells[i].Name}; a fork keeps the agents it has");
            }
        }
    }

    /// <summary>Agents know tasks by their numbers, so these must not change once a task was announced.</summary>
    private void RequireSameTasks(Simulation changed)
    {
        if (Simulation.Facts is null || changed.Facts is null)
        {
            return;
        }

        foreach (TaskRecord task in _ledger.Tasks)
        {
            string? name = changed.Facts.NameOf(task.Id);
            if (name != task.Name && Simulation.Facts.NameOf(task.Id) == task.Name)
            {
                throw new InvalidOperationException(
                    $"it leaves out {task.Name}, or puts {name ?? "nothing"} in its place, though agents know that "
                    + "task already; a fork can add tasks at the end of a list, by path[]=value");
            }
        }
    }

    /// <summary>Copies the state of agents, network and readers. What belongs to the strategy starts anew if there is
    /// another one.</summary>
    private void Transfer(RunCore branch, bool isOtherStrategy)
    {
        (IRunReader Old, IRunReader New)[] readers = [.. CommonReaders(_readers, branch._readers)];
        IRunReader[] changed = [.. readers.Select(static r => r.New)];
        (byte[] before, bool isRead) = CopyTo(branch, [.. readers.Select(static r => r.Old)], changed, isOtherStrategy);
        if (!isRead || !HashOf(branch.StateWith(changed, isOtherStrategy)).AsSpan().SequenceEqual(before))
        {
            throw new InvalidOperationException(
                "it changes how agents keep what they have already been told, not only what they do from here on");
        }

        for (int i = 0; isOtherStrategy && i < _cells.Count; i++)
        {
            branch._cells[i].TranslateCheckpoint(_cells[i]);
        }
    }

    /// <returns>A hash of the state, so that a large one need not be held twice; and whether all was read.</returns>
    private (byte[] Hash, bool IsRead) CopyTo(
        RunCore branch, IRunReader[] own, IRunReader[] changed, bool isOtherStrategy)
    {
        ReadOnlySequence<byte> state = StateWith(own, isOtherStrategy);
        var reader = StateReader.Of(state);
        reader.LeavesOutStrategy = isOtherStrategy;
        branch.RestoreFrom(reader, changed);
        return (HashOf(state), reader.AtEnd);
    }

    private ReadOnlySequence<byte> StateWith(IRunReader[] readers, bool leavesOutStrategy)
    {
        var writer = new StateWriter
        {
            LeavesOutStrategy = leavesOutStrategy,
            PieceBytes = StateWriter.UsualPieceBytes,
        };
        CaptureWith(readers, writer);
        return writer.Content;
    }

    private static byte[] HashOf(in ReadOnlySequence<byte> state)
    {
        using var sha = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (ReadOnlyMemory<byte> piece in state)
        {
            sha.AppendData(piece.Span);
        }

        return sha.GetHashAndReset();
    }

    /// <summary>Pairs the readers of two runs by type, in order: a strategy may have readers of its own.</summary>
    private static IEnumerable<(IRunReader Old, IRunReader New)> CommonReaders(
        IEnumerable<IRunReader> old, IEnumerable<IRunReader> changed)
    {
        List<IRunReader> left = [.. changed];
        foreach (IRunReader reader in old)
        {
            int same = left.FindIndex(r => r.GetType() == reader.GetType());
            if (same >= 0)
            {
                yield return (reader, left[same]);
                left.RemoveAt(same);
            }
        }
    }

    /// <summary>Plans the update of agents that do not know of the change, as the first event of the branch.</summary>
    private void TellOutdated(RunCore branch, SimTime now)
    {
        bool isAnyTold = false;
        foreach (AgentCell cell in branch._cells.Where(static c => c.Agent.IsOutdated))
        {
            isAnyTold = true;
            branch.Tell(cell.Id, now, KernelCommand.Update.Instance);
        }

        if (!isAnyTold && AddedTask(branch.Simulation) is string added)
        {
            throw new InvalidOperationException(
                $"nobody would announce {added}: scenarios of the kind {Simulation.Kind} get all their tasks at the "
                + "start");
        }
    }

    /// <summary>The name of the first task that only the changed scenario has; null if there is none.</summary>
    private string? AddedTask(Simulation changed)
    {
        if (Simulation.Facts is null || changed.Facts is null)
        {
            return null;
        }

        var next = new TaskId(0);
        while (Simulation.Facts.NameOf(next) is not null)
        {
            next = new TaskId(next.Number + 1);
        }

        return changed.Facts.NameOf(next);
    }
}

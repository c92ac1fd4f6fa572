using System.Buffers;
using System.Security.Cryptography;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>Carries the state of a run over to a new, empty one of a changed scenario; see
/// <see cref="RunCore.Branch"/>.</summary>
internal sealed class StateTransfer(RunCore parent, RunCore branch)
{
    private Simulation Before => parent.Simulation;

    private Simulation After => branch.Simulation;

    private bool IsOtherStrategy => After.Strategy != Before.Strategy;

    /// <returns>The branch.</returns>
    public RunCore TakeOver(SimTime at)
    {
        RequireSameAgents();
        RequireSameTasks();
        try
        {
            Transfer();
        }
        catch (Exception e) when (e is not InvalidOperationException)
        {
            throw new InvalidOperationException(
                $"the state of the agents does not fit the changed scenario ({e.Message.ReplaceLineEndings(" ")})", e);
        }

        if (IsOtherStrategy)
        {
            branch.RemovePending(static e => e.Payload is IStrategyPart);
        }

        var now = SimTime.Max(at, parent.Now);
        if (!Before.Faults.SequenceEqual(After.Faults))
        {
            new FaultRevision(Before.Faults, After.Faults, at, now).Apply(branch);
        }

        foreach (IRunReader reader in branch.Readers)
        {
            reader.OnScenarioChanged(now);
        }

        TellOutdated(now);
        return branch;
    }

    private void RequireSameAgents()
    {
        if (branch.Cells.Count != parent.Cells.Count)
        {
            throw new InvalidOperationException(
                $"it has {branch.Cells.Count} agents instead of {parent.Cells.Count}; a fork keeps the same agents");
        }

        for (int i = 0; i < parent.Cells.Count; i++)
        {
            if (branch.Cells[i].Name != parent.Cells[i].Name
                || branch.Cells[i].Agent.GetType() != parent.Cells[i].Agent.GetType())
            {
                throw new InvalidOperationException(
                    $"it replaces the agent {parent.Cells[i].Name}; a fork keeps the same agents");
            }
        }
    }

    /// <summary>Agents know tasks by their numbers, so these must not change once a task was announced.</summary>
    private void RequireSameTasks()
    {
        if (Before.Facts is null || After.Facts is null)
        {
            return;
        }

        foreach (TaskRecord task in ((TaskLedger)parent.Readers[0]).Tasks)
        {
            string? name = After.Facts.NameOf(task.Id);
            if (name != task.Name && Before.Facts.NameOf(task.Id) == task.Name)
            {
                throw new InvalidOperationException(
                    $"it replaces {task.Name}, which is already announced, with {name ?? "nothing"}; a fork can "
                    + "append tasks to a list with path[]=value");
            }
        }
    }

    /// <summary>Copies the state of agents, network and readers. What belongs to the strategy starts anew if there is
    /// another one.</summary>
    private void Transfer()
    {
        (IRunReader Old, IRunReader New)[] readers = [.. CommonReaders(parent.Readers, branch.Readers)];
        IRunReader[] changed = [.. readers.Select(static r => r.New)];
        (byte[] before, bool isRead) = Copy([.. readers.Select(static r => r.Old)], changed);
        if (!isRead || !HashOf(StateOf(branch, changed)).AsSpan().SequenceEqual(before))
        {
            throw new InvalidOperationException(
                "it changes the structure of the agents' state, not only their future behaviour");
        }

        for (int i = 0; IsOtherStrategy && i < parent.Cells.Count; i++)
        {
            branch.Cells[i].TranslateCheckpoint(parent.Cells[i]);
        }
    }

    /// <returns>A hash of the state, so that a large one need not be held twice; and whether all was read.</returns>
    private (byte[] Hash, bool IsRead) Copy(IRunReader[] own, IRunReader[] changed)
    {
        ReadOnlySequence<byte> state = StateOf(parent, own);
        var reader = StateReader.Of(state);
        reader.LeavesOutStrategy = IsOtherStrategy;
        branch.RestoreFrom(reader, changed);
        return (HashOf(state), reader.AtEnd);
    }

    private ReadOnlySequence<byte> StateOf(RunCore run, IRunReader[] readers)
    {
        var writer = new StateWriter
        {
            LeavesOutStrategy = IsOtherStrategy,
            PieceBytes = StateWriter.UsualPieceBytes,
        };
        run.CaptureWith(readers, writer);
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
    private void TellOutdated(SimTime now)
    {
        bool isAnyTold = false;
        foreach (AgentCell cell in branch.Cells.Where(static c => c.Agent.IsOutdated))
        {
            isAnyTold = true;
            branch.Tell(cell.Id, now, KernelCommand.Update.Instance);
        }

        if (!isAnyTold && AddedTask() is string added)
        {
            throw new InvalidOperationException(
                $"it adds {added}, but scenarios of the kind {Before.Kind} get all their tasks at the start");
        }
    }

    /// <summary>The name of the first task that only the changed scenario has; null if there is none.</summary>
    private string? AddedTask()
    {
        if (Before.Facts is null || After.Facts is null)
        {
            return null;
        }

        var next = new TaskId(0);
        while (Before.Facts.NameOf(next) is not null)
        {
            next = new TaskId(next.Number + 1);
        }

        return After.Facts.NameOf(next);
    }
}

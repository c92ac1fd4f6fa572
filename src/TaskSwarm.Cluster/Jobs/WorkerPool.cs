using System.ComponentModel;
using System.Diagnostics;
using TaskSwarm.Experiments.Comparison;

namespace TaskSwarm.Cluster.Jobs;

/// <summary>The worker processes of a node. Trials need processes, since any thread of a process may be the one that
/// finds no memory. Thread-safe.</summary>
/// <param name="program">Starts this program as a worker.</param>
/// <param name="cores">How many workers share the memory.</param>
internal sealed class WorkerPool(Func<ProcessStartInfo> program, int cores)
{
    private const long LeastHeap = 512 << 20;

    /// <summary>Attempts share the machine's memory, unless one needs it alone.</summary>
    private static readonly ReaderWriterLockSlim Memory = new();

    private readonly List<WorkerProcess> _idle = [];

    /// <summary>In bytes.</summary>
    public static long HeapLimit => GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    /// <summary>A container whose processes together exceed its memory is killed as a whole.</summary>
    private long Share => Math.Min(HeapLimit, Math.Max(LeastHeap, HeapLimit / cores));

    /// <summary>Whether a heap is clearly larger than another: equal machines differ a little.</summary>
    public static bool Exceeds(long heap, long other) => heap > 1.2 * other;

    /// <summary>Makes one attempt, and blocks until it has ended.</summary>
    public TrialEnded Attempt(JobInput input, MakeTrial order, CancellationToken stop)
    {
        bool isAlone = !Exceeds(Share, order.StarvedAt);
        (isAlone ? Memory.EnterWriteLock : (Action)Memory.EnterReadLock)();
        try
        {
            return Attempt(input, order, isAlone, stop) with { WasAlone = isAlone };
        }
        catch (Win32Exception e)
        {
            return Sick(order, $"it cannot start a worker process ({e.Message})");
        }
        finally
        {
            (isAlone ? Memory.ExitWriteLock : (Action)Memory.ExitReadLock)();
        }
    }

    /// <summary>Ends idle workers, for their memory.</summary>
    public void Release()
    {
        while (TakeIdle(job: null) is WorkerProcess worker)
        {
            worker.End();
        }
    }

    private TrialEnded Attempt(JobInput input, MakeTrial order, bool isAlone, CancellationToken stop)
    {
        if (isAlone)
        {
            Release();
        }

        long heap = isAlone ? HeapLimit : Share;
        WorkerProcess worker = TakeIdle(input.Job) ?? new WorkerProcess(program(), heap);
        using var over = CancellationTokenSource.CreateLinkedTokenSource(stop);
        TimeSpan limit = order.LimitSeconds is double most ? TimeSpan.FromSeconds(most) : Timeout.InfiniteTimeSpan;
        over.CancelAfter(limit);
        string? result = worker.Make(input, order, over.Token);

        // The kernel reports the exception as a failure of the agent that has met it.
        bool isStarved = result?.Contains(nameof(OutOfMemoryException), StringComparison.Ordinal) == true;
        if (result is not null && !isStarved && !isAlone && !over.IsCancellationRequested)
        {
            lock (_idle)
            {
                _idle.Add(worker);
            }

            return new TrialEnded(order.Number, result);
        }

        int code = worker.End();
        if (result is not null && !isStarved)
        {
            return new TrialEnded(order.Number, result);
        }

        if (code == WorkerProcess.OtherBuild)
        {
            return Sick(order, "its files were replaced by those of another build, so it must be restarted");
        }

        return new TrialEnded(order.Number, null, over.IsCancellationRequested
            ? new TrialTrouble(ComparisonService.Overdue(limit), IsOverdue: true)
            : TroubleOf(isStarved ? WorkerProcess.NoMemory : code, heap));
    }

    private static TrialTrouble TroubleOf(int code, long heap) => code switch
    {
        WorkerProcess.NoMemory => new(
            "out of memory",
            $", the last with {heap >> 20} MB of heap; give the node more memory, or raise its DOTNET_GCHeapHardLimit",
            heap),
        WorkerProcess.Killed => new("was killed", ", probably for lack of memory", heap),
        _ => new($"crashed with exit code {code}", "; see the logs of the nodes"),
    };

    private static TrialEnded Sick(MakeTrial order, string why) =>
        new(order.Number, null, Objection: why) { IsNodeSick = true };

    /// <summary>Prefers a worker that has the input of a job.</summary>
    private WorkerProcess? TakeIdle(string? job)
    {
        lock (_idle)
        {
            foreach (WorkerProcess lost in _idle.FindAll(static worker => worker.HasEnded))
            {
                _idle.Remove(lost);
                lost.End();
            }

            WorkerProcess? found = _idle.FindLast(worker => worker.Job == job) ?? _idle.LastOrDefault();
            _idle.Remove(found!);
            return found;
        }
    }
}

using System.Collections.Concurrent;
using System.Diagnostics;
using Serilog;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Cluster.Jobs;

/// <summary>The trials that a node makes: in worker processes if the settings can start them, since any thread of a
/// process may be the one that finds no memory. Thread-safe.</summary>
internal sealed class SingleRuns(ScenarioLoader loader, ClusterSettings settings, ILogger log)
{
    private const string WorkerVariable = "TASKSWARM_WORKER";

    /// <summary>Precedes a worker's answer, since agents may print too.</summary>
    private const char Mark = '\u001e';

    /// <summary>Exit codes: ENOMEM, and SIGKILL.</summary>
    private const int NoMemory = 12, Killed = 137;

    private const long LeastHeap = 512 << 20;

    // Clients ask twice a second.
    private static readonly TimeSpan AbandonAfter = TimeSpan.FromSeconds(10);

    /// <summary>First attempts share the machine's memory; a second has it alone.</summary>
    private static readonly ReaderWriterLockSlim Memory = new();

    private readonly ConcurrentDictionary<long, (MakeRun Order, CancellationTokenSource Stop)> _current = [];
    private readonly ConcurrentStack<Process> _idle = [];

    /// <summary>Workers whose runtime has given up with no more than a line of text, and the code of any crash.
    /// </summary>
    private readonly ConcurrentDictionary<Process, bool> _starved = [];

    /// <summary>Whether a node has started this process, with its own command line.</summary>
    public static bool IsWorker => Environment.GetEnvironmentVariable(WorkerVariable) is not null;

    /// <summary>Nodes that a command has started share one machine.</summary>
    public int Cores => settings.EndsWithClients ? 1 : Environment.ProcessorCount;

    public bool IsBusy => !_current.IsEmpty;

    private static long HeapLimit => GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    /// <summary>Makes the trials that a node writes to this process, until the node is gone.</summary>
    public static void Serve(ScenarioLoader loader)
    {
        while (Console.ReadLine() is string line)
        {
            var order = (MakeRun)ClusterMessage.Read(Convert.FromBase64String(line));
            ComparisonService.Start(() =>
            {
                try
                {
                    Console.WriteLine(Mark + order.Make(loader, default));
                }
                catch (OutOfMemoryException)
                {
                    Environment.Exit(NoMemory);
                }
            });
        }
    }

    /// <summary>Starts a trial unless it is under way. A client's order waits for a free core by being repeated.
    /// </summary>
    public void Make(MakeRun order, Action<RunMade> answer)
    {
        var stop = new CancellationTokenSource();
        if ((order.Name is not null || _current.Count < Cores) && _current.TryAdd(order.Number, (order, stop)))
        {
            ComparisonService.Start(() =>
            {
                if (Answer(order, stop.Token) is var made && !stop.IsCancellationRequested)
                {
                    answer(new RunMade(order.Number, made));
                }

                _current.TryRemove(order.Number, out _);
            });
        }

        if (order.Name is null)
        {
            _current.GetValueOrDefault(order.Number).Stop?.CancelAfter(AbandonAfter);
        }
    }

    /// <summary>Stops the queue's other trials, and returns those of these that are not under way.</summary>
    public long[] Keep(IReadOnlyList<long> numbers)
    {
        foreach ((MakeRun order, CancellationTokenSource stop) in _current.Values.ToArray())
        {
            if (order.Name is not null && !numbers.Contains(order.Number))
            {
                stop.Cancel();
            }
        }

        return [.. numbers.Except(_current.Keys)];
    }

    /// <summary>Ends idle workers, for their memory.</summary>
    public void Release()
    {
        while (_idle.TryPop(out Process? worker))
        {
            End(worker);
        }
    }

    private SingleRunAnswer Answer(MakeRun order, CancellationToken stop)
    {
        if (SingleRun.VersionOf(loader, order.Run.Kind) is var version && version != order.Run.Version)
        {
            return new SingleRunAnswer(null, $"it runs version {version}; this is {order.Run.Version}");
        }

        log.Information("Running {File} ({Trial}) with seed {Seed}", order.Run.File, order.Name, order.Run.Seed);
        try
        {
            return new(settings.Worker is null ? order.Make(loader, stop) : Attempt(order, isLast: false, stop), null);
        }
        catch (System.ComponentModel.Win32Exception e)
        {
            return new SingleRunAnswer(null, $"it cannot start a worker process ({e.Message})");
        }
    }

    private string Attempt(MakeRun order, bool isLast, CancellationToken stop)
    {
        int code;
        (isLast ? Memory.EnterWriteLock : (Action)Memory.EnterReadLock)();
        try
        {
            Process worker = Worker(isLast);
            string? result = Ask(worker, order, stop);

            // The kernel reports the exception as a failure of the agent that has met it.
            bool isStarved = result?.Contains(nameof(OutOfMemoryException), StringComparison.Ordinal) == true;
            if (result is not null && !isStarved && !isLast && !stop.IsCancellationRequested)
            {
                _idle.Push(worker);
                return result;
            }

            code = End(worker) is var own && (_starved.TryRemove(worker, out _) || isStarved) ? NoMemory : own;
            if ((result is not null && !isStarved) || stop.IsCancellationRequested)
            {
                return result ?? "";
            }
        }
        finally
        {
            (isLast ? Memory.ExitWriteLock : (Action)Memory.ExitReadLock)();
        }

        string reason = code switch
        {
            NoMemory => "out of memory",
            Killed => "killed, probably for lack of memory,",
            _ => $"crashed with exit code {code}",
        };
        string remedy = code != NoMemory ? ""
            : $" with {HeapLimit >> 20} MB of heap; give the node more memory, or raise its DOTNET_GCHeapHardLimit";
        return isLast
            ? order.Trial.Failure($"{reason} in two attempts, the second alone on its node{remedy}").ToJson()
            : Attempt(order, isLast: true, stop);
    }

    private Process Worker(bool isAlone)
    {
        if (!isAlone && _idle.TryPop(out Process? idle))
        {
            return idle;
        }

        Release();

        // A container whose processes together exceed its memory is killed as a whole.
        long heap = isAlone ? HeapLimit : Math.Min(HeapLimit, Math.Max(LeastHeap, HeapLimit / Cores));
        ProcessStartInfo start = settings.Worker!();
        start.Environment["DOTNET_GCHeapHardLimit"] = $"{heap:x}";

        // With the address space that it reserves for a small heap, .NET 10 may crash where it should throw.
        start.Environment["DOTNET_GCRegionRange"] = $"{Math.Max(5 * heap, 4L << 30):x}";
        start.Environment[WorkerVariable] = "1";
        start.RedirectStandardError = true;
        Process worker = Process.Start(start)!;
        worker.ErrorDataReceived += (_, line) =>
        {
            Console.Error.Write(line.Data is null ? "" : line.Data + Environment.NewLine);
            _ = line.Data == "Out of memory." && _starved.TryAdd(worker, true);
        };
        worker.BeginErrorReadLine();
        return worker;
    }

    /// <returns>Null if the worker has ended.</returns>
    private static string? Ask(Process worker, MakeRun order, CancellationToken stop)
    {
        using CancellationTokenRegistration kill = stop.Register(worker.Kill);
        try
        {
            worker.StandardInput.WriteLine(Convert.ToBase64String(order.ToBytes()));
        }
        catch (IOException)
        {
            return null;
        }

        string? line;
        while ((line = worker.StandardOutput.ReadLine())?.Contains(Mark, StringComparison.Ordinal) == false)
        {
            Console.WriteLine(line);
        }

        return line?.EndsWith('}') == true ? line.Split(Mark)[^1] : null;
    }

    private static int End(Process worker)
    {
        using (worker)
        {
            worker.Kill();
            worker.WaitForExit();
            return worker.ExitCode;
        }
    }
}

using System.Diagnostics;
using System.Runtime;
using System.Runtime.ExceptionServices;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Actors;

/// <summary>
/// Threads that execute the regions of a window (fork-join). The calling thread takes one region after another. Helper
/// threads take regions too if the window lasts long, or if it has many events and <see cref="ParallelismTuner"/> finds
/// parallel execution faster. While one thread is faster, the run can have a single region.
/// </summary>
internal sealed class RegionThreadPool : IDisposable
{
    /// <summary>How long a window runs before helpers join it: 1 ms in parallel mode, and 20 ms otherwise.</summary>
    private static readonly long JoinAge = Stopwatch.Frequency / 1000;
    private static readonly long LateJoinAge = Stopwatch.Frequency / 50;

    /// <summary>A window longer than this counts even during warm-up, since its time is due to the agents, not to
    /// loading code: 100 ms.</summary>
    private static readonly long VeryLongWindow = Stopwatch.Frequency / 10;

    /// <summary>How long an idle helper spins before it sleeps: waking it takes some 50 microseconds.</summary>
    private static readonly long SpinTime = Stopwatch.Frequency / 5000;

    private const int PollMillis = 1;

    /// <summary>How long after the start of the process's first run helpers begin to work. Until then most time goes
    /// into loading and compiling code, which takes longer on two threads than on one.</summary>
    private const int WarmUpMillis = 1000;

    private static readonly long FirstRun = Environment.TickCount64;

    private static volatile bool s_isWarm;

    private readonly RunCore _run;
    private readonly ITurnCaller? _caller;
    private readonly int _workers;
    private readonly List<Thread> _helpers = [];
    private readonly bool _spins;
    private readonly bool _adaptsRegions;
    private readonly ParallelismTuner _decision = new();
    private readonly object _gate = new();
    private RegionCore[] _regions;
    private Window _window;
    private long _sharedFrom;
    private int _next;
    private int _unfinished;
    private int _sleeping;
    private bool _isAwaited;
    private Exception? _error;
    private volatile bool _closing;

    /// <summary>Starts the helpers. Without a <paramref name="caller"/>, regions call their agents directly.</summary>
    public RegionThreadPool(RunCore run, ActorHostOptions options, ITurnCaller? caller)
    {
        _run = run;
        _caller = caller;
        _workers = options.Workers;
        _adaptsRegions = options.AdaptsRegions && run.IsWhole && run.Simulation.Agents.Count > 1;
        _regions = [.. run.Regions.Where(static r => !r.IsRemote)];
        _next = _regions.Length;

        // With more workers than cores, spinning would take processor time from busy workers.
        _spins = options.Spins && _workers <= Environment.ProcessorCount;
        StartHelpers();
    }

    private static bool IsWarm => s_isWarm || (s_isWarm = Environment.TickCount64 - FirstRun >= WarmUpMillis);

    private void StartHelpers()
    {
        while (_helpers.Count < Math.Min(_workers, _regions.Length) - 1)
        {
            var helper = new Thread(Help) { IsBackground = true, Name = $"taskswarm-worker-{_helpers.Count + 1}" };
            helper.Start();
            _helpers.Add(helper);
        }
    }

    /// <summary>Executes all regions; agents that crashed are in <see cref="RegionCore.Crashed"/>.</summary>
    public void Execute(in Window window)
    {
        _window = window;
        if (_workers == 1 || (_regions.Length == 1 && !_adaptsRegions))
        {
            foreach (RegionCore region in _regions)
            {
                ExecuteRegion(region);
            }

            return;
        }

        int regions = Math.Min(_decision.RegionsFor(_workers, _regions.Length), _run.Simulation.Agents.Count);
        if (_adaptsRegions && regions != _regions.Length)
        {
            Repartition(regions);
        }

        long begun = Stopwatch.GetTimestamp();
        int events = _run.CountEvents(window);
        if (_regions.Length == 1)
        {
            ExecuteRegion(_regions[0]);
        }
        else
        {
            long joinAge = _decision.IsShared ? JoinAge : LateJoinAge;
            Share(_decision.SharesAtOnce(events) ? begun : begun + joinAge);
        }

        // Before the process is warm, only very long windows say something about the agents.
        long time = Stopwatch.GetTimestamp() - begun;
        if (IsWarm || time > VeryLongWindow)
        {
            _decision.Add(events, time);
        }
    }

    private void Repartition(int regions)
    {
        long begun = Stopwatch.GetTimestamp();
        _run.Repartition(regions);
        Volatile.Write(ref _next, int.MaxValue);
        _regions = [.. _run.Regions];
        StartHelpers();
        Wake();
        _decision.AddChange(Stopwatch.GetTimestamp() - begun);
    }

    /// <summary>Executes all regions. Helpers may take regions from the <see cref="Stopwatch"/> timestamp
    /// <paramref name="from"/> on.</summary>
    private void Share(long from)
    {
        _unfinished = _regions.Length;
        Volatile.Write(ref _sharedFrom, from);
        Volatile.Write(ref _next, 0);
        bool isCalled = false;
        do
        {
            if (!isCalled && IsShared)
            {
                isCalled = true;
                Wake();
            }
        }
        while (TryExecuteNext());

        AwaitHelpers();
        if (_error is Exception error)
        {
            ExceptionDispatchInfo.Throw(error);
        }
    }

    /// <summary>Stops the helpers and waits for them.</summary>
    public void Dispose()
    {
        _closing = true;
        WakeAll();
        foreach (Thread helper in _helpers)
        {
            helper.Join();
        }
    }

    private bool IsShared => Volatile.Read(ref _next) < _regions.Length
        && Stopwatch.GetTimestamp() >= Volatile.Read(ref _sharedFrom);

    private void ExecuteRegion(RegionCore region)
    {
        if (_run.Exchange is ITimedExchange { WantsTimes: true } timed)
        {
            // Exclude JIT time: every node compiles the same code, so that is not work which more nodes would divide.
            TimeSpan compiled = JitInfo.GetCompilationTime(currentThread: true);
            long begun = Stopwatch.GetTimestamp();
            region.TakeTurns(_window, _caller);
            TimeSpan compiling = JitInfo.GetCompilationTime(currentThread: true) - compiled;
            timed.NoteTurns(region.Number, Stopwatch.GetElapsedTime(begun) - compiling);
        }
        else
        {
            region.TakeTurns(_window, _caller);
        }

        if (region.Crashed.Count == 0)
        {
            _run.Exchange?.Close(region);
        }
    }

    private bool TryExecuteNext()
    {
        int region = Volatile.Read(ref _next) < _regions.Length ? Interlocked.Increment(ref _next) - 1 : int.MaxValue;
        if (region >= _regions.Length)
        {
            return false;
        }

        try
        {
            ExecuteRegion(_regions[region]);
        }
        catch (Exception error)
        {
            _error = error;
        }

        if (Interlocked.Decrement(ref _unfinished) == 0 && Volatile.Read(ref _isAwaited))
        {
            WakeAll();
        }

        return true;
    }

    private void Help()
    {
        WarmUp();
        bool isExpected = true;
        while (!_closing)
        {
            long idleSince = Stopwatch.GetTimestamp();
            do
            {
                while (IsShared && TryExecuteNext())
                {
                    idleSince = Stopwatch.GetTimestamp();
                }

                Thread.SpinWait(10);
            }
            while (isExpected && _spins && !_closing && Stopwatch.GetTimestamp() - idleSince < SpinTime);

            isExpected = Sleep();
        }
    }

    private void WarmUp()
    {
        lock (_gate)
        {
            while (!s_isWarm && !_closing)
            {
                long left = FirstRun + WarmUpMillis - Environment.TickCount64;
                s_isWarm = left <= 0 || !Monitor.Wait(_gate, (int)left);
            }
        }
    }

    /// <summary>
    /// Waits to be woken, but also polls, since the thread that would wake it may be busy with a long turn.
    /// </summary>
    /// <returns>Whether it was woken.</returns>
    private bool Sleep()
    {
        lock (_gate)
        {
            bool isWoken = true;
            _sleeping++;
            Interlocked.MemoryBarrier();
            if (!_closing && !IsShared)
            {
                isWoken = Monitor.Wait(_gate, _regions.Length == 1 ? Timeout.Infinite : PollMillis);
            }

            _sleeping--;
            return isWoken;
        }
    }

    private void Wake()
    {
        Interlocked.MemoryBarrier();
        if (Volatile.Read(ref _sleeping) > 0)
        {
            WakeAll();
        }
    }

    private void WakeAll()
    {
        lock (_gate)
        {
            Monitor.PulseAll(_gate);
        }
    }

    private void AwaitHelpers()
    {
        long begun = Stopwatch.GetTimestamp();
        while (Volatile.Read(ref _unfinished) > 0)
        {
            if (_spins && Stopwatch.GetTimestamp() - begun < SpinTime)
            {
                Thread.SpinWait(10);
                continue;
            }

            lock (_gate)
            {
                Volatile.Write(ref _isAwaited, true);
                Interlocked.MemoryBarrier();
                while (Volatile.Read(ref _unfinished) > 0)
                {
                    Monitor.Wait(_gate);
                }

                _isAwaited = false;
            }
        }
    }
}

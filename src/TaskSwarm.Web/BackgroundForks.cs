using System.Collections.Concurrent;
using Microsoft.AspNetCore.Http;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;

namespace TaskSwarm.Web;

/// <summary>Executes forks and new runs that the page asks for, on threads of low priority. They go on when the page is
/// closed, and are interrupted, to be resumed, when the program ends. <paramref name="reproduce"/> makes the command
/// that repeats a fork from its id.</summary>
internal sealed class BackgroundForks(RunArchive archive, string version, Func<string, string> reproduce)
    : IAsyncDisposable
{
    /// <summary>Most runs that go on at the same time.</summary>
    public const int MaxForks = 8;

    private static readonly TimeSpan BetweenLooks = TimeSpan.FromMilliseconds(10);

    private readonly ConcurrentDictionary<string, Task> _running = new();
    private readonly Lock _admission = new();
    private readonly CancellationTokenSource _stop = new();

    /// <summary>Starts a fork, and returns its id once it is in the store.</summary>
    /// <exception cref="RequestException">The changed scenario has problems, or too many runs go on.</exception>
    /// <exception cref="RunArchiveException">The changes are not compatible with the run.</exception>
    /// <exception cref="StoreException">The store could not read or write the run.</exception>
    public Task<string> StartAsync(PersistedRun parent, SimTime at, IReadOnlyList<string> set)
    {
        var changes = new ScenarioOverrides
        {
            Set = set,
            NamesNoNewFiles = true,
            FollowsOtherChanges = parent.Record.Parent is not null || parent.Description.Scenarios.Count > 1,
        };
        return StartAsync(
            parent.Description.File, reproduce,
            async request => (await archive.ForkAsync(parent, at, changes, request)).Scenario);
    }

    /// <summary>Starts a run, and returns its id once it is in the store.</summary>
    /// <exception cref="RequestException">Too many runs are going on.</exception>
    /// <exception cref="StoreException">The store could not write the run.</exception>
    public Task<string> StartAsync(Start.ChosenRun run) => StartAsync(run.File, _ => run.Command, async request =>
    {
        await archive.RunAsync(run.Scenario, request);
        return run.Scenario;
    });

    private async Task<string> StartAsync(
        string file, Func<string, string> command, Func<RunRequest, Task<ScenarioResult>> make)
    {
        string id = RunStore.NewId();
        var begun = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var spec = new RunSpec(version) { Id = id, File = file, Reproduce = command(id) };
        Task<ScenarioResult> run = Admit(id, () => make(
            new RunRequest(spec, new HostSettings(HostKind.Sequential, Workers: 1, Regions: 1))
            {
                Started = _ => begun.SetResult(),
                Cancellation = _stop.Token,
            }));
        if (await Task.WhenAny(begun.Task, run) == run && (await run) is { Simulation: null } refused)
        {
            int unlisted = refused.ProblemCount - refused.Problems.Count;
            throw new RequestException(StatusCodes.Status400BadRequest, Readable.Problems(refused.Problems, unlisted));
        }

        // The simulation and the run's row in the store are created in parallel.
        while (!run.IsCompleted && !await ExistsAsync(id))
        {
            await Task.Delay(BetweenLooks);
        }

        if (run.IsFaulted)
        {
            await run;
        }

        return id;
    }

    /// <summary>Starts a run if there is room. One step, or simultaneous requests would all find room.</summary>
    private Task<ScenarioResult> Admit(string id, Func<Task<ScenarioResult>> make)
    {
        lock (_admission)
        {
            if (_running.Count >= MaxForks)
            {
                throw new RequestException(
                    StatusCodes.Status429TooManyRequests,
                    $"{MaxForks} runs are in progress; wait until one has ended.");
            }

            Task<ScenarioResult> run = LowPriority.Run(make);
            _running[id] = run;
            _ = run.ContinueWith(ended => _running.TryRemove(id, out _) && ended.IsFaulted, TaskScheduler.Default);
            return run;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Task.WhenAll(_running.Values).ContinueWith(static _ => { }, TaskScheduler.Default);
    }

    private async Task<bool> ExistsAsync(string id)
    {
        try
        {
            return await archive.Store.FindIdAsync(id) == id;
        }
        catch (RunNotFoundException)
        {
            return false;
        }
    }
}

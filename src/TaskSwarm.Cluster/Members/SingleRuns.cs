using Serilog;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Cluster.Members;

/// <summary>The runs that a node makes alone, one at a time, each on its own thread.</summary>
/// <param name="loader">Loads their scenarios.</param>
/// <param name="log">Receives an entry at the start and the end of each run.</param>
internal sealed class SingleRuns(ScenarioLoader loader, ILogger log)
{
    // Clients ask twice a second.
    private static readonly TimeSpan AbandonAfter = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private Current? _current;

    /// <summary>Whether a run is under way.</summary>
    public bool IsBusy
    {
        get
        {
            lock (_lock)
            {
                return _current is { Answer: null };
            }
        }
    }

    /// <summary>Starts a run, or answers if it has been made. While another run is under way the order is ignored; the
    /// client repeats it.</summary>
    /// <param name="order">The run.</param>
    /// <param name="answer">Sends the answer, on any thread.</param>
    public void Make(MakeRun order, Action<RunMade> answer)
    {
        Current current;
        lock (_lock)
        {
            if (_current?.Number == order.Number)
            {
                _current.Asked = Stopwatch.GetTimestamp();
                if (_current.Answer is SingleRunAnswer made)
                {
                    answer(new RunMade(order.Number, made));
                }

                return;
            }

            if (_current is { Answer: null })
            {
                return;
            }

            current = _current = new Current(order.Number);
        }

        void Run()
        {
            SingleRunAnswer made = Answer(order.Run, current.Stop.Token);
            lock (_lock)
            {
                if (current.Stop.IsCancellationRequested)
                {
                    // If the client comes back, the run is restarted.
                    _current = null;
                    return;
                }

                current.Answer = made;
            }

            answer(new RunMade(order.Number, made));
        }

        new Thread(Run, ComparisonService.StackBytes) { IsBackground = true, Name = "taskswarm-single" }.Start();
    }

    /// <summary>Stops a run for which no client asks any more.</summary>
    public void DropForgotten()
    {
        lock (_lock)
        {
            if (_current is { Answer: null } run && Stopwatch.GetElapsedTime(run.Asked) > AbandonAfter)
            {
                run.Stop.Cancel();
            }
        }
    }

    private SingleRunAnswer Answer(SingleRun run, CancellationToken stop)
    {
        string version = SingleRun.VersionOf(loader, run.Kind);
        if (run.Version != version)
        {
            return new SingleRunAnswer(null, $"it runs version {version}; this is {run.Version}");
        }

        var overrides = new ScenarioOverrides { Set = run.Set, Duration = run.Duration, Strategy = run.Strategy };
        var plan = new ComparisonPlan(
            run.File, "", run.Kind, "setting", [new ComparisonColumn("", overrides)],
            [ulong.Parse(run.Seed, CultureInfo.InvariantCulture)], [])
        {
            Text = run.Text,
            Companions = run.Companions,
            HasDivergences = run.HasAwards,
        };
        return new SingleRunAnswer(
            ResultsLine.Of(plan, new ComparisonService(loader, log).Make(plan, 0, 0, stop)).ToJson(), null);
    }

    private sealed class Current(long number)
    {
        public long Number => number;

        public CancellationTokenSource Stop { get; } = new();

        public long Asked { get; set; } = Stopwatch.GetTimestamp();

        public SingleRunAnswer? Answer { get; set; }
    }
}

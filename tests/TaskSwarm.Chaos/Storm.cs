using System.Diagnostics;
using TaskSwarm.Chaos.Networks;

namespace TaskSwarm.Chaos;

/// <summary>
/// Runs a scenario once on a cluster while nodes and the network between them fail at random. Then verifies the run
/// window by window, and that only one coordinator committed at a time.
/// </summary>
internal sealed class Storm : IDisposable
{
    private const int FirstNodes = 3;
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(6);
    private static readonly TimeSpan LookTime = TimeSpan.FromMilliseconds(200);
    private static readonly bool IsVerbose = Environment.GetEnvironmentVariable("CHAOS_VERBOSE") is not null;

    private readonly Launcher _launcher;
    private readonly IReadOnlyList<string> _scenario;
    private readonly INetwork _network;
    private readonly Random _random;
    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-chaos-").FullName;
    private readonly Strikes _strikes;
    private readonly Writers _writers;
    private int? _cut;

    /// <summary>Prepares a run without starting it.</summary>
    public Storm(Launcher launcher, IReadOnlyList<string> scenario, INetwork network, Random random)
    {
        (_launcher, _scenario, _network, _random) = (launcher, scenario, network, random);
        _strikes = new Strikes(launcher, network, random);
        _writers = new Writers(Store);
    }

    private string Store => Path.Combine(_folder, "runs.db");

    /// <summary>Prints an event if output is verbose.</summary>
    public static void Tell(string what)
    {
        if (IsVerbose)
        {
            Console.WriteLine($"  {DateTime.UtcNow:HH:mm:ss} {what}");
        }
    }

    /// <summary>Executes the run.</summary>
    /// <param name="faults">Its faults.</param>
    /// <param name="interrupt">Cancels the run.</param>
    public async Task<Outcome> RunAsync(Faults faults, CancellationToken interrupt)
    {
        var clock = Stopwatch.StartNew();
        bool restarts = faults is Faults.RestartNodes or Faults.KillMajority;
        await (restarts ? _strikes.BeginAsSeedsAsync(FirstNodes) : _strikes.BeginAsync(FirstNodes));
        Place starter = _network.Add();
        _strikes.Starter = starter;
        using Process run = _launcher.Start(
            starter,
            [
                "run", .. _scenario, "--store", Store, "--format", "json", "--nodes", "2", "--seed-nodes",
                _strikes.Seeds, .. Launcher.SettingsOf(starter, _folder),
            ]);
        Task<string> output = run.StandardOutput.ReadToEndAsync(CancellationToken.None);
        Task<string> error = run.StandardError.ReadToEndAsync(CancellationToken.None);
        using var over = CancellationTokenSource.CreateLinkedTokenSource(interrupt);
        over.CancelAfter(Limit);
        Task look = LookAsync(run);
        try
        {
            await UntilEpochsAsync(restarts ? 1 : 0, run, over.Token);
            await (faults switch
            {
                Faults.CutCoordinator => CutCoordinatorAsync(run, over.Token),
                Faults.RestartNodes => _strikes.RestartInTurnAsync(run, over.Token),
                Faults.KillMajority => _strikes.KillMajorityAsync(run, over.Token),
                _ => RageAsync(run, over.Token),
            });
            await run.WaitForExitAsync(over.Token);
        }
        catch (OperationCanceledException) when (!interrupt.IsCancellationRequested)
        {
            _strikes.Expect(false, "the run or a node did not end, or a node did not come up");
        }
        finally
        {
            run.Kill();
        }

        await run.WaitForExitAsync(CancellationToken.None);
        await look;
        string said = await error;
        Tell($"the run's process said: {said}");
        _strikes.Expect(
            faults == Faults.Random || _writers.Coordinators() < 2
            || said.Contains("has lost its coordinator", StringComparison.Ordinal),
            "the loss of the coordinator was not reported");
        Outcome outcome = Judge(await output, $"{_strikes.Fault}{said}", clock.Elapsed.TotalSeconds);
        if (Environment.GetEnvironmentVariable("CHAOS_KEEP") is { Length: > 0 } kept)
        {
            File.Copy(Store, Path.Combine(kept, Path.GetFileName(_folder) + ".db"));
        }

        return outcome;
    }

    public void Dispose()
    {
        _strikes.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private Outcome Judge(string output, string error, double seconds)
    {
        _writers.Judge(_strikes.NameOf);
        (string digest, long events) = RunReport.Read(output);
        return new Outcome
        {
            Digest = digest,
            Events = events,
            Verdict = RunReport.RunId(output) is string id
                ? _launcher.Say("replay", id, "--verify", "--store", Store)
                : "it has no id",
            Writers = _writers,
            Seconds = seconds,
            Deeds = [.. _strikes.Deeds],
            Error = $"{(_cut is int cut ? _writers.FaultOfSuccession(cut) : null)}{error}",
        };
    }

    private async Task RageAsync(Process run, CancellationToken over)
    {
        while (!run.HasExited)
        {
            await Moments.EndOrAfterAsync(run, TimeSpan.FromSeconds(3 + (9 * _random.NextDouble())), over);
            if (!run.HasExited)
            {
                await _strikes.StrikeAsync(over);
            }
        }
    }

    /// <summary>After some epochs, isolates the coordinator's node until that node has shut itself down.</summary>
    private async Task CutCoordinatorAsync(Process run, CancellationToken over)
    {
        await UntilEpochsAsync(_random.Next(2, 9), run, over);
        if (_writers.Current() is int coordinator)
        {
            _cut = coordinator;
            await _strikes.CutOffAsync(coordinator, over);
        }
    }

    private async Task UntilEpochsAsync(int epochs, Process run, CancellationToken over)
    {
        while (!run.HasExited && _writers.Epochs() < epochs)
        {
            await Moments.EndOrAfterAsync(run, LookTime, over);
        }
    }

    /// <summary>Polls the run's owner until the run ends.</summary>
    private async Task LookAsync(Process run)
    {
        while (!run.HasExited)
        {
            _writers.Current();
            await Moments.EndOrAfterAsync(run, LookTime, CancellationToken.None);
        }
    }
}

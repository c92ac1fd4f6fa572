using System.Diagnostics;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Store;

namespace TaskSwarm.Reports.Playback;

/// <summary>
/// The playback of a stored run, which may still go on. Safe for concurrent callers. While the run goes on, it takes
/// little of the processor that the run may need: what it cannot read in that time follows later.
/// </summary>
internal sealed class RunPlayback(RunArchive archive, string id) : IDisposable
{
    /// <summary>The largest part of a processor for a run that goes on, after <see cref="Free"/>.</summary>
    private const double Share = 0.03;

    private static readonly TimeSpan Free = TimeSpan.FromSeconds(0.5);

    private readonly SemaphoreSlim _gate = new(1);
    private readonly long _opened = Stopwatch.GetTimestamp();
    private readonly Dictionary<PlaybackLimits, byte[]> _files = [];
    private readonly Stopwatch _spent = new();
    private PlaybackBuilder? _builder;
    private RunMetadata? _facts;
    private PlaybackState? _state;
    private long _epoch;

    /// <summary>Those of the part of the run that has been read.</summary>
    public IReadOnlySet<(SimTime At, AgentId Suspect)>? FalseAlarms => _builder?.Moments.FalseAlarms;

    /// <summary>The name of a task in the part of the run that has been read; else null.</summary>
    public string? NameOf(TaskId task) => _builder?.Moments.TaskNames.GetValueOrDefault(task);

    private bool HasTimeLeft => _spent.Elapsed < Free + (Share * Stopwatch.GetElapsedTime(_opened));

    /// <summary>Reads what was stored since the last call, and returns the run so far as a file.</summary>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    /// <exception cref="RunArchiveException">The run was stored without its events, or by another version.</exception>
    public async Task<byte[]> ReadAsync(PlaybackLimits limits, CancellationToken cancellation = default)
    {
        await _gate.WaitAsync(cancellation);
        try
        {
            await UpdateAsync(cancellation);
            _spent.Start();
            return _files.GetOrAdd(limits, _ => PlaybackWriter.Write(_builder!, _facts!, _state!, limits));
        }
        finally
        {
            _spent.Stop();
            _gate.Release();
        }
    }

    public void Dispose() => _gate.Dispose();

    private async Task UpdateAsync(CancellationToken cancellation)
    {
        PersistedRun run = await archive.FindAsync(id, cancellation);
        if (run.Gap is string gap)
        {
            throw new RunArchiveException($"{gap} It cannot be played back.");
        }

        bool isGoingOn = run.Record.State == RunState.Running;
        bool isKnown = _epoch == run.Record.Epochs && _state?.Word == run.Record.State.Word();
        if (isKnown || (isGoingOn && _state is not null && !HasTimeLeft))
        {
            return;
        }

        _builder ??= new PlaybackBuilder(run.Simulation);
        await foreach (EpochBlock epoch in archive.Store.ReadEpochsAsync(run.Record.Id, _epoch + 1, cancellation))
        {
            _spent.Start();
            foreach (ReadOnlyMemory<byte> window in WindowCodec.Split(epoch))
            {
                _builder.Add(run, window);
            }

            _epoch = epoch.Number;
            _spent.Stop();
            if (isGoingOn && !HasTimeLeft)
            {
                break;
            }
        }

        _facts = new StoredHistory(archive, run).Facts;
        StoredRunResult? ending = isGoingOn ? null : run.Ending;
        _state = new PlaybackState(
            run.Record.State.Word(), isGoingOn ? default : _facts.Ending, ending?.Reproduce ?? "",
            ending is null ? null : Shortfall.Of(ending.Result), ending?.Settings.Placements);
        _files.Clear();
    }
}

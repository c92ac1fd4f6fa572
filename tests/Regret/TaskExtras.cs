using TaskSwarm.Kernel.Random;
using static System.FormattableString;

namespace TaskSwarm.Regret;

/// <summary>The memory, checkpoints and failures of a random workflow.</summary>
internal sealed class TaskExtras
{
    private const int GigabytesPerCore = 4;
    private const int MaxTaskGigabytes = 8;

    private readonly RandomStream _random;
    private readonly double _bytesPerSecond;

    public TaskExtras(int seed, double bytesPerSecond, bool areAllowed)
    {
        _random = new RandomStream((ulong)seed, "workflow", "extras");
        _bytesPerSecond = bytesPerSecond;
        HasMemory = _random.OneIn(4) && areAllowed;
        HasCheckpoints = _random.OneIn(4) && areAllowed;
        HasFailures = _random.OneIn(8) && areAllowed;
    }

    public bool HasMemory { get; }

    public bool HasCheckpoints { get; }

    public bool HasFailures { get; }

    /// <summary>Every task fits on every unit.</summary>
    public string OfUnit(int cores) =>
        HasMemory ? Invariant($", memory: {Math.Max(MaxTaskGigabytes, GigabytesPerCore * cores)}GB") : "";

    /// <summary>Retries practically never run out, since a loss compares only runs that do all tasks.</summary>
    public string OfTask(double seconds) =>
        (HasMemory ? Invariant($", memory: {_random.Between(1, MaxTaskGigabytes)}GB") : "")
        + (HasCheckpoints ? DrawCheckpoint(seconds * _random.LogUniform(0.1, 1)) : "")
        + (HasFailures ? ", failure: { chance: 10%, retries: 9 }" : "");

    private string DrawCheckpoint(double every) =>
        Invariant($", checkpoint: {{ every: {Math.Ceiling(every * 1e6)}us, takes: {Math.Floor(every * 1e6 / 20)}us, ")
        + Invariant($"bytes: {Math.Floor(every * _bytesPerSecond * _random.LogUniform(0.03, 1))}B }}");
}

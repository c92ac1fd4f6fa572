using TaskSwarm.Kernel.Events;

namespace TaskSwarm.Crews.Recovery;

/// <summary>
/// Where the next attempt at a task resumes. The store sends it in answer to every message about the task.
/// </summary>
/// <param name="Task">The task or part.</param>
/// <param name="Share">The share of its work in the latest stored checkpoint, from 0 to below 1.</param>
/// <param name="Failures">The number of attempts that have failed by the task's <see cref="FailureModel"/>.</param>
internal sealed record RestorePoint(int Task, double Share, int Failures) : IUnrecordedMessage;

/// <summary>Asks the store for a <see cref="RestorePoint"/>.</summary>
internal sealed record RestoreQuery(int Task) : IUnrecordedMessage;

/// <summary>The last packet of a checkpoint's upload.</summary>
internal sealed record CheckpointUploaded(int Task, double Share) : IUnrecordedMessage;

/// <summary>The restore points that the store has, or that a worker has heard of.</summary>
internal sealed class RestorePoints
{
    private readonly SortedDictionary<int, RestorePoint> _points = [];

    public bool IsEmpty => _points.Count == 0;

    public RestorePoint this[int task] =>
        _points.GetValueOrDefault(task) ?? new RestorePoint(task, Share: 0, Failures: 0);

    /// <summary>Keeps the greater values, since messages may arrive out of order.</summary>
    public void Merge(RestorePoint point)
    {
        (int task, double share, int failures) = this[point.Task];
        _points[task] = new RestorePoint(task, Math.Max(share, point.Share), Math.Max(failures, point.Failures));
    }

    public void AddFailure(int task) => Merge(this[task] with { Failures = this[task].Failures + 1 });

    public void Remove(int task) => _points.Remove(task);

    /// <summary>
    /// The effective speed factor for planning a task: if a checkpoint has saved half of the work, the agent counts as
    /// twice as fast.
    /// </summary>
    public double SpeedFor(int task, double speedFactor) =>
        !IsEmpty && _points.TryGetValue(task, out RestorePoint? point) ? speedFactor / (1 - point.Share) : speedFactor;
}

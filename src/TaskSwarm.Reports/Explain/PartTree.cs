using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Stories;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.Reports.Explain.ExplanationText;

namespace TaskSwarm.Reports.Explain;

/// <summary>A line of a tree. One without a task counts the parts that are left out.</summary>
internal sealed record TreeLine(int Depth, string? Task, Sentence State, string Values);

/// <summary>A task with its parts, as <c>explain</c> and the page show it.</summary>
internal sealed class PartTree(TaskRecord task, PartTree[] parts)
{
    private const int MaxTasks = 40;
    private const int MaxSiblings = 10;

    public TaskRecord Task => task;

    public string? Parent { get; init; }

    /// <summary>Who has done it, or held it last.</summary>
    public string? Agent { get; init; }

    public Payload? Input { get; init; }

    private PartTree[] Parts { get; } = parts;

    private int Size { get; } = 1 + parts.Sum(part => part.Size);

    /// <summary>Itself and all parts, each behind its parent.</summary>
    public IEnumerable<PartTree> All() => Parts.SelectMany(part => part.All()).Prepend(this);

    /// <summary>Of a large tree, the upper levels are shown, and among many parts those that went wrong.</summary>
    public IEnumerable<TreeLine> Lines()
    {
        List<PartTree> shown = [this];
        for (int i = 0; i < shown.Count; i++)
        {
            shown.AddRange(shown[i].Parts
                .OrderBy(part => (part.Task.State == TaskState.Done, part.Task.State == TaskState.Cancelled))
                .Take(Math.Min(MaxSiblings, MaxTasks - shown.Count)));
        }

        return Lines([.. shown], depth: 0);
    }

    private IEnumerable<TreeLine> Lines(HashSet<PartTree> shown, int depth)
    {
        string result = task.Result is null ? "" : $" -> {task.Result.Shortened()}";
        yield return new TreeLine(depth, task.Name, State(), (Input?.Shortened() + result).TrimStart());
        foreach (TreeLine line in Parts.Where(shown.Contains).SelectMany(part => part.Lines(shown, depth + 1)))
        {
            yield return line;
        }

        int hidden = Parts.Where(part => !shown.Contains(part)).Sum(part => part.Size);
        if (hidden > 0)
        {
            yield return new TreeLine(depth + 1, null, $"and {Readable.Of(hidden, "more part")}", "");
        }
    }

    private Sentence State()
    {
        Sentence? holder = If(Agent is not null, $", last with {Agent}");
        return task.State switch
        {
            TaskState.Done when task.StartedAt == SimTime.Never => $"done by {Agent} at {task.EndedAt}",
            TaskState.Done => $"done by {Agent} from {task.StartedAt} to {task.EndedAt}",
            TaskState.Started => $"begun by {Agent} at {task.StartedAt}, not done",
            TaskState.Awarded => $"assigned to {Agent}, not begun",
            TaskState.Announced => $"not assigned",
            _ => $"{task.State.Word()} at {task.EndedAt}{holder}: {Plainly(task.Why ?? default, Agent)}",
        };
    }
}

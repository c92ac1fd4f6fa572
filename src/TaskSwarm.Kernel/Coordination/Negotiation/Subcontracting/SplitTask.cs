using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>A contractor's record of a task with parts.</summary>
/// <param name="award">The award of the task.</param>
/// <param name="salt">Changes the keys of all parts, so that no earlier result serves them; 0 for none.</param>
internal sealed class SplitTask(HeldTask award, ulong salt)
{
    /// <summary>Ends a recursion without a base case, long before it fills the memory if it has one part a level.
    /// </summary>
    private const int MaxDepth = 1000;

    private readonly HeldTask _award = award;
    private readonly ulong _salt = salt;
    private readonly TaskAliases _aliases = new();

    public TaskSpec Task => _award.Task;

    /// <inheritdoc cref="KeyOf(HeldTask)"/>
    public long Key => KeyOf(_award);

    /// <summary>In the order of their announcements.</summary>
    public List<Subtask> Parts { get; } = [];

    public int OpenParts { get; set; }

    /// <summary>Whether the contractor has yet to hear that no part is open.</summary>
    public bool AwaitsParts { get; set; }

    /// <summary>The failures of which it has yet to hear.</summary>
    public Queue<(Subtask Part, Reason Reason)> Failures { get; } = [];

    /// <summary>The results of which it has yet to hear, if it hears of each.</summary>
    public Queue<Subtask> Arrivals { get; } = [];

    /// <summary>Those of which it has heard and that it has not rejected, in their order.</summary>
    public List<Subtask> Heard { get; set; } = [];

    /// <summary>The parts that are done and not rejected. One that is done again keeps its place.</summary>
    public IEnumerable<Subtask> Done =>
        Parts.Where(static part => part.DoneBy != AgentId.None).OrderBy(static part => part.Place);

    /// <summary>What makes a task the same one, whoever awards it.</summary>
    public static long KeyOf(HeldTask award) => award.Part?.Key ?? award.Task.Id.Number;

    /// <summary>Gives a part its name, number and key. Its own id serves only to tell which parts it follows.</summary>
    public Subtask Add(TaskSpec spec, TaskTerms terms, AgentId[] participants, Func<TaskId> nextNumber)
    {
        PartTerms parent = TaskTerms.PartOf(_award.Terms) ?? new PartTerms(Task.Id.Number, Depth: 0, IsRepeated: false);
        if (parent.Depth == MaxDepth)
        {
            throw new InvalidOperationException($"The parts are {MaxDepth} levels deep: do small tasks whole.");
        }

        string name = spec.Name.Length == 0 || spec.Name == Task.Name
            ? FormattableString.Invariant($"{Parts.Count + 1}")
            : spec.Name;
        TaskSpec named = spec with
        {
            Id = TaskAliases.Of(spec.Id),
            Name = $"{Task.Name}/{name}",
            After = [.. spec.After.Except(Task.After).Select(TaskAliases.Of)],
        };
        var own = new PartTerms(
            KeyOf(parent.Key ^ (long)_salt, named, terms), parent.Depth + 1, parent.IsRepeated || _award.Attempt > 1);
        Parts.Add(new Subtask(_aliases.Number(named, nextNumber), Task.Id, terms with { Part = own }, participants)
        {
            Place = Parts.Count,
        });
        OpenParts++;
        return Parts[^1];
    }

    /// <summary>Numbers and instants are left out: they differ from one contractor to the next.</summary>
    private long KeyOf(long parent, TaskSpec spec, TaskTerms terms)
    {
        var content = new StateWriter();
        FieldCodec<TaskTerms>.Write(content, terms);
        FieldCodec<TaskSpec>.Write(content, spec with
        {
            Id = new TaskId(Parts.Count),
            After = [],
            Release = default,
            Due = default,
            Deadline = default,
            WindowStart = default,
            WindowEnd = default,
        });
        return (long)content.ToArray().Aggregate((ulong)parent, static (hash, next) => StableHash.Combine(hash, next));
    }
}

/// <summary>A contractor's record of one part.</summary>
internal sealed class Subtask(TaskSpec task, TaskId parent, TaskTerms terms, AgentId[] participants)
{
    public TaskSpec Task { get; } = task;

    public TaskId Parent { get; } = parent;

    public TaskTerms Terms { get; } = terms;

    /// <summary>An array, which a snapshot holds once for all parts that share it.</summary>
    public AgentId[] Participants { get; } = participants;

    /// <summary>Its position among the results.</summary>
    public int Place { get; set; }

    /// <summary>Whether it is about to be awarded on a quote, without a call.</summary>
    public bool IsQuoted { get; set; }

    /// <summary>The workers whose results for it were rejected.</summary>
    public AgentId[] Rejected { get; set; } = [];

    /// <summary><see cref="AgentId.None"/> until it is done, and once its result is rejected.</summary>
    public AgentId DoneBy { get; set; } = AgentId.None;

    public TaskResult Result { get; set; }
}

using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>A contractor's record of a task that it has split into parts.</summary>
/// <param name="award">The award of the task.</param>
/// <param name="salt">Mixed into the keys of all parts, so that workers do not reuse earlier results; 0 for none.
/// </param>
internal sealed class SplitTask(HeldTask award, ulong salt)
{
    /// <summary>The maximum nesting depth of parts. It stops a recursion without a base case, long before memory runs
    /// out if each level has one part.</summary>
    private const int MaxDepth = 1000;

    private readonly HeldTask _award = award;
    private readonly ulong _salt = salt;
    private readonly TaskAliases _aliases = new();

    public TaskSpec Task => _award.Task;

    public AgentId Manager => _award.Conversation.Initiator;

    /// <inheritdoc cref="KeyOf(HeldTask)"/>
    public long Key => KeyOf(_award);

    /// <summary>The parts, in the order of their announcements.</summary>
    public List<Subtask> Parts { get; } = [];

    public int OpenParts { get; set; }

    /// <summary>Whether the contractor's <c>OnPartsDone</c> is still to be called, once no part is open.</summary>
    public bool AwaitsParts { get; set; }

    /// <summary>The failed parts that have not yet been passed to the contractor's <c>OnPartFailed</c>.</summary>
    public Queue<(Subtask Part, Reason Reason)> Failures { get; } = [];

    /// <summary>The completed parts that have not yet been passed to the contractor's <c>OnPartDone</c>; used only if
    /// the contractor overrides that method.</summary>
    public Queue<Subtask> Arrivals { get; } = [];

    /// <summary>The completed parts that were passed to <c>OnPartDone</c> and not rejected, in order of arrival.
    /// </summary>
    public List<Subtask> Heard { get; set; } = [];

    /// <summary>The parts that are done and not rejected. A redone part keeps the position of the part that it
    /// replaces.</summary>
    public IEnumerable<Subtask> Done =>
        Parts.Where(static part => part.DoneBy != AgentId.None).OrderBy(static part => part.Place);

    /// <summary>The key that identifies a task, regardless of which contractor awards it.</summary>
    public static long KeyOf(HeldTask award) => award.Part?.Key ?? award.Task.Id.Number;

    /// <summary>Adds a part, and assigns its name, number and key. The id in <paramref name="spec"/> is only an alias
    /// by which other parts name this part as a predecessor.</summary>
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

    /// <summary>Hashes a part's parent, position and content into its key. Task numbers and times are left out, since
    /// they differ between contractors.</summary>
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

    /// <summary>The agents to call for the part. This is an array, so that a snapshot stores it once for all parts that
    /// share it.</summary>
    public AgentId[] Participants { get; } = participants;

    /// <summary>The part's position in the list of results.</summary>
    public int Place { get; set; }

    /// <summary>Whether the part is about to be awarded on a quote, without a call for proposals.</summary>
    public bool IsQuoted { get; set; }

    /// <summary>The workers whose results for this part were rejected.</summary>
    public AgentId[] Rejected { get; set; } = [];

    /// <summary>The worker that did the part; <see cref="AgentId.None"/> until the part is done, and after its result
    /// is rejected.</summary>
    public AgentId DoneBy { get; set; } = AgentId.None;

    public TaskResult Result { get; set; }
}

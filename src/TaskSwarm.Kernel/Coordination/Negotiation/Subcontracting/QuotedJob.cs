using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>The quotes that a contractor has asked for, to answer one call.</summary>
internal sealed class QuotedJob(CallForProposals call)
{
    /// <summary>The latest call for the job.</summary>
    public CallForProposals Call { get; set; } = call;

    /// <summary>Gives the parts the names and keys that they will have if the job is won.</summary>
    public SplitTask Draft { get; } =
        new(new HeldTask(call.Conversation, call.Round, 1, call.Task, Started: false) { Terms = call.Terms }, salt: 0);

    /// <summary>The parts that are not awarded, by the JSON of their inputs, in the order of asking.</summary>
    public SortedDictionary<string, List<QuotedPart>> Parts { get; } = new(StringComparer.Ordinal);

    public IEnumerable<QuotedPart> All => Parts.Values.SelectMany(static alike => alike);

    /// <summary>How many answers it still waits for; 0 once it has given up on them.</summary>
    public int Awaited { get; set; }

    /// <summary>For asking again while answers are awaited, and then for releasing the suppliers.</summary>
    public TimerId? Timer { get; set; }
}

/// <summary>The suppliers' answers for one part.</summary>
internal sealed class QuotedPart(Subtask part)
{
    public Subtask Part { get; } = part;

    /// <summary>The round of the last call, which has gone to those that were silent.</summary>
    public int Round { get; set; }

    public SimTime ReplyBy { get; set; }

    public SortedSet<AgentId> Silent { get; } = [.. part.Participants];

    public SortedDictionary<AgentId, ProposeOffer> Offers { get; } = [];

    public bool IsAnyBusy { get; set; }

    /// <summary>The supplier on whose quote the contractor has bid.</summary>
    public AgentId Chosen { get; set; } = AgentId.None;
}

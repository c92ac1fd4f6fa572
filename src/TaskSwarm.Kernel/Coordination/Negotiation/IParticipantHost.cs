using System.Text.Json;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Callbacks of a contract net to a participating agent.</summary>
public interface IParticipantHost
{
    /// <summary>Computes the agent's bid or refusal for a call for proposals.</summary>
    BidDecision Evaluate(AgentContext context, CallForProposals call);

    /// <summary>The description that the agent registers with those of its initiators that have a directory.</summary>
    AgentDescription Describe(AgentContext context) => new();

    /// <summary>Writes extra JSON fields for an external bid function, about the call that the agent has just
    /// evaluated: the numbers <c>chance</c> and <c>price</c>, and the object <c>description</c>.</summary>
    void DescribeCall(CallForProposals call, Utf8JsonWriter json)
    {
    }

    /// <inheritdoc cref="BidCall.Position"/>
    Vec3? BidderPosition(SimTime now) => null;

    /// <inheritdoc cref="BidCall.Battery"/>
    double? BidderBattery(SimTime now) => null;

    /// <summary>Called when an award arrives.</summary>
    /// <returns>False if the task has become infeasible: the initiator receives a <c>failure</c>.</returns>
    bool OnAwarded(AgentContext context, HeldTask held);

    /// <summary>Called instead of <see cref="OnAwarded"/> when a task that is held is awarded again, perhaps on other
    /// terms.</summary>
    void OnAwardedAgain(AgentContext context, HeldTask held)
    {
    }

    /// <summary>Called when an award is withdrawn or its lease has expired.</summary>
    /// <returns>Whether the task is given up; false if it has been started irrevocably.</returns>
    bool OnCancelled(AgentContext context, HeldTask held, Reason reason);

    /// <summary>Called when the agent has reported a task as done, or as failed with the reason
    /// <paramref name="failure"/>.</summary>
    internal void OnReported(AgentContext context, TaskId task, Reason? failure)
    {
    }

    /// <summary>Whether the agent postpones its answer to the call that it has just evaluated, in order to ask other
    /// agents first. The agent must then trigger the answer itself.</summary>
    internal bool DefersAnswer(AgentContext context, CallForProposals call, BidDecision bid) => false;

    /// <summary>Called after the award of a task that the agent has given up was removed.</summary>
    internal void OnWithdrawn(AgentContext context, HeldTask held, Reason reason)
    {
    }

    /// <summary>Whether a held task is only waiting for parts that the agent has subcontracted to other agents.
    /// </summary>
    internal bool WaitsForOthers(TaskId task) => false;

    /// <summary>Called when a proposal was rejected.</summary>
    void OnRejected(AgentContext context, RejectProposal rejection)
    {
    }
}

/// <summary>A participant's answer to a call: a cost, or a refusal with its reason.</summary>
public readonly record struct BidDecision
{
    private BidDecision(double cost, BidTerms? terms, Reason? refusal, UnmetConstraint? constraint)
    {
        Cost = cost;
        Terms = terms;
        Refusal = refusal;
        UnmetConstraint = constraint;
    }

    /// <summary>The proposed cost; NaN after a refusal.</summary>
    public double Cost { get; }

    /// <summary>Details of the cost, if provided.</summary>
    public BidTerms? Terms { get; }

    /// <summary>The reason of a refusal; null for a proposal.</summary>
    public Reason? Refusal { get; }

    /// <summary>The unmet constraint, if provided.</summary>
    public UnmetConstraint? UnmetConstraint { get; }

    /// <summary>A typed bid, sent instead of a cost; the initiator scores it.</summary>
    internal Payload? Offer { get; init; }

    /// <summary>Creates a proposal with the given cost.</summary>
    /// <param name="cost">Lower is better.</param>
    /// <param name="terms">Details of the cost, for explanations.</param>
    /// <exception cref="ArgumentOutOfRangeException">The cost is not finite: refuse instead.</exception>
    public static BidDecision Propose(double cost, BidTerms? terms = null) => double.IsFinite(cost)
        ? new BidDecision(cost, terms, null, null)
        : throw new ArgumentOutOfRangeException(nameof(cost), cost, "A bid must be finite; refuse instead.");

    /// <summary>Creates a refusal with the given reason.</summary>
    /// <param name="reason">One of a few, so that equal reasons can be counted.</param>
    /// <param name="constraint">The unmet constraint, for explanations.</param>
    public static BidDecision Refuse(Reason reason, UnmetConstraint? constraint = null) =>
        new(double.NaN, null, reason, constraint);
}

/// <summary>The holder's record of an award.</summary>
/// <param name="Conversation">The conversation in which the task was won.</param>
/// <param name="Round">The round that was decided.</param>
/// <param name="Attempt">The number of the award.</param>
/// <param name="Task">The task.</param>
/// <param name="Started">Whether work has started.</param>
public sealed record HeldTask(ConversationId Conversation, int Round, int Attempt, TaskSpec Task, bool Started)
{
    /// <summary>Start of the award's lease at the holder; never later than its start at the initiator.</summary>
    public SimTime LeasedFrom { get; init; }

    /// <summary>Kind-specific data of the award; see <see cref="IInitiatorHost.TermsOf"/>.</summary>
    public IMessage? Terms { get; init; }

    internal PartTerms? Part => TaskTerms.PartOf(Terms);
}

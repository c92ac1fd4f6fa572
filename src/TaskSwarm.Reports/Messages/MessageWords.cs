using System.Collections;
using System.Globalization;
using System.Runtime.CompilerServices;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Stories;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Explain;

namespace TaskSwarm.Reports.Messages;

/// <summary>Tells messages in a few words. One of an unknown type is told by its name and its fields.</summary>
/// <param name="trace">Has the names.</param>
/// <param name="subject">A task: lists leave out what is only about others. Null for none.</param>
internal sealed class MessageWords(MessageTrace trace, string? subject)
{
    private const int MaxDepth = 3;
    private const int MaxItems = 6;
    private const int MaxLength = 200;

    /// <summary>The tasks that a message names. The page lists it under each, so a message of a user's protocol only
    /// has to contain the <see cref="TaskId"/>.</summary>
    public static TaskId[] TasksIn(IMessage message) => [.. TasksIn(message, MaxDepth).Distinct()];

    public string Of(IMessage message) =>
        DetailsOf(message) is [_, ..] details ? $"{BriefOf(message)}: {details}" : BriefOf(message);

    /// <summary>Without reasons, results and fields.</summary>
    public string BriefOf(IMessage message) => WordsOf(message) ?? (HasInnerUnits(message)
        ? Shorten($"{NameOf(message)} {string.Join(", ", TasksIn(message).Select(trace.NameOf))}".Trim())
        : NameOf(message));

    private string Bid(double cost) => trace.Facts.WithBidUnit(Readable.Digits(cost));

    private string? DetailsOf(IMessage message) => message switch
    {
        Refuse refusal => $"{refusal.UnmetConstraint?.Detail ?? refusal.Reason}",
        RejectProposal no => Readable.Words(no.Reason.ToString()),
        InformResult done => done.Value.Shortened(),
        InformFailure failure => Wording.TextOf(failure.Reason.Phrase(null)),
        Cancel cancel => Wording.TextOf(cancel.Reason.Phrase(null)),
        _ => WordsOf(message) is null && !HasInnerUnits(message) ? Shorten(FieldsOf(message, MaxDepth)) : null,
    };

    /// <summary>Null for a message of an unknown type.</summary>
    private string? WordsOf(IMessage message) => message switch
    {
        CallForProposals call => $"call for {call.Task.Name}",
        InterimCall call => $"call for {call.Task.Name}",
        ProposeOffer { Offer: Payload offer } bid => $"bid of {offer.Shortened()} for {TaskOf(bid)}",
        Propose bid => $"bid of {Bid(bid.Cost)} for {TaskOf(bid)}",
        InterimBid { Cost: double cost } bid => $"bid of {Bid(cost)} for {trace.NameOf(bid.Task)}",
        InterimBid refusal => $"no bid for {trace.NameOf(refusal.Task)}",
        Refuse refusal => $"no bid for {TaskOf(refusal)}",
        AcceptProposal { Round: 0 } award => $"award of {award.Task.Name}, after a plan or a re-auction",
        AcceptProposal award => $"award of {award.Task.Name}",
        RejectProposal no => $"rejection for {TaskOf(no)}",
        InformDone done => $"{TaskOf(done)} is done",
        InformFailure failure => $"gives {TaskOf(failure)} back",
        Cancel cancel => $"withdraws {TaskOf(cancel)}",
        CancelAnswer answer => $"{(answer.GivenUp ? "has given up" : "keeps")} {TaskOf(answer)}",
        Acknowledge receipt => $"acknowledges the report on {TaskOf(receipt)}",
        RelayedResult relayed => $"relays the {(relayed.IsReceipt ? "receipt" : "report")} of {TaskOf(relayed.Result)}",
        ParticipantHeartbeat beat => $"heartbeat, with {Readable.Of(beat.Held.Count, "task")}",
        HeartbeatHeard => "heartbeat heard",
        VoteRequest request => $"asks for a vote, to succeed {trace.Facts.NameOf(request.Leader)}",
        VoteCast vote => vote.IsFor ? "votes yes" : "votes no",
        JournalClaim claim => $"asks the journal for the lead in term {Readable.Count(claim.Term)}",
        _ => null,
    };

    private static IEnumerable<TaskId> TasksIn(object? value, int depth) => value switch
    {
        TaskId task => [task],
        TaskSpec task => [task.Id],
        ContractNetMessage message => [message.Conversation.Task],
        _ when depth == 0 || IsPlain(value) => [],
        IEnumerable items => items.Cast<object?>().SelectMany(item => TasksIn(item, depth)),
        _ => PartsOf(value!).SelectMany(part => TasksIn(part.Value, depth - 1)),
    };

    private static string NameOf(IMessage message) => Readable.Words(message.GetType().Name);

    /// <summary>The fields of the shipped kinds' messages hold indices and scaled integers, which would mislead.
    /// </summary>
    private static bool HasInnerUnits(IMessage message) => message.GetType().Assembly is var assembly
        && assembly != typeof(IMessage).Assembly
        && assembly.FullName!.StartsWith("TaskSwarm.", StringComparison.Ordinal);

    private static bool IsPlain(object? value) =>
        value is null or IConvertible or AgentId or SimTime or SimDuration or Vec3;

    private static IEnumerable<(string Name, object? Value)> PartsOf(object value) => value is ITuple tuple
        ? Enumerable.Range(0, tuple.Length).Select(index => ("", tuple[index]))
        : RecordProperty.Of(value).Select(property => (property.Words, NullIfDefault(property.Value(value))));

    /// <summary>An immutable array stands for none by its default, which cannot be enumerated.</summary>
    private static object? NullIfDefault(object? value) =>
        value is ValueType and IEnumerable && value.Equals(RuntimeHelpers.GetUninitializedObject(value.GetType()))
            ? null
            : value;

    private static string Shorten(string text) => text.Length > MaxLength ? text[..MaxLength] + "…" : text;

    private string TaskOf(ContractNetMessage message) => trace.NameOf(message.Conversation.Task);

    private bool Concerns(object? item) =>
        subject is null || TasksIn(item, MaxDepth).Select(trace.NameOf).DefaultIfEmpty(subject).Contains(subject);

    private string FieldsOf(object value, int depth) => string.Join(
        ", ",
        PartsOf(value).Where(p => p.Value is not null).Select(p => $"{p.Name} {Word(p.Value, depth - 1)}".Trim()));

    private string Word(object? value, int depth) => value switch
    {
        AgentId agent => agent == AgentId.None ? "nobody" : trace.Facts.NameOf(agent),
        TaskId task => trace.NameOf(task),
        TaskSpec task => task.Name,
        Payload payload => payload.Shortened(),
        double number => number.ToString("G6", CultureInfo.InvariantCulture),
        _ when IsPlain(value) => Convert.ToString(value, CultureInfo.InvariantCulture)!,
        _ when depth == 0 => "…",
        IEnumerable items => $"[{string.Join(", ", items.Cast<object?>().Where(Concerns).Take(MaxItems + 1)
            .Select((item, index) => index < MaxItems ? Word(item, depth) : "…"))}]",
        _ => $"({FieldsOf(value!, depth)})",
    };
}

using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Explain;

namespace TaskSwarm.Reports.Messages;

/// <summary>A line of a sequence diagram, with seconds and the numbers of agents. The types in this folder that have
/// seconds are those of <c>mechanics.ts</c>.</summary>
/// <param name="At">When it was sent.</param>
/// <param name="From">The sender.</param>
/// <param name="To">The receiver; the sender for a timeout.</param>
/// <param name="Text">What it says.</param>
/// <param name="Kind"><c>message</c>, <c>award</c>, <c>lost</c> or <c>timeout</c>.</param>
internal sealed record SequenceLine(double At, int From, int To, string Text, string Kind)
{
    public double? Received { get; init; }

    public static SequenceLine Of(TracedMessage message, MessageTrace trace, string? task = null)
    {
        (SimTime sent, AgentId from, AgentId machine, AgentId to, _) = message;
        string text = new MessageWords(trace, task).Of(message.Content);
        var line = new SequenceLine(sent.Seconds, from.Index, to.Index, text, "message");
        if (message.Received < SimTime.Never)
        {
            return line with
            {
                Received = message.Received.Seconds,
                Kind = message.Content is AcceptProposal ? "award" : line.Kind,
            };
        }

        Diagnosis fate = trace.Fates.Explain(trace.Facts, machine, to, sent);
        return line with
        {
            Text = $"{text}; {fate.Clause.ToText(isPlain: true)}",
            Kind = fate.Cause == Cause.RunEnded ? line.Kind : "lost",
        };
    }
}

/// <summary>The messages of an agent or about a task, around an instant.</summary>
/// <param name="From">The second from which none is left out.</param>
/// <param name="Until">The second until which none is; null for the end of the run.</param>
/// <param name="Lines">In the order of time.</param>
/// <param name="Folded">How many heartbeats and repeated reports are folded away in that time.</param>
/// <param name="FoldedLost">How many of those were lost.</param>
internal sealed record MessageSequence(
    double From, double? Until, IReadOnlyList<SequenceLine> Lines, int Folded, int FoldedLost)
{
    /// <summary>The messages on each side of the instant.</summary>
    private const int Side = 150;

    /// <summary>Without the name of an agent or a task, it has the messages of all.</summary>
    public static MessageSequence Of(MessageTrace trace, SimTime at, string? agent, string? task, bool hasHeartbeats)
    {
        bool IsWanted(TracedMessage message) => task is null
            ? agent is null || trace.Facts.NameOf(message.From) == agent || trace.Facts.NameOf(message.To) == agent
            : Array.Exists(message.Tasks, named => trace.NameOf(named) == task);
        bool IsLost(TracedMessage one) => one.Received == SimTime.Never
            && trace.Fates.Explain(trace.Facts, one.Machine, one.To, one.Sent).Cause != Cause.RunEnded;
        HashSet<(AgentId, AgentId, IMessage, bool)> reports = [];
        bool IsRepeated(TracedMessage one) => one.Content is InformDone or InformFailure or RelayedResult or Acknowledge
            && !reports.Add((one.From, one.To, one.Content, one.Received == SimTime.Never));
        ILookup<bool, TracedMessage> isFolded = trace.Messages.Where(IsWanted)
            .ToLookup(message => !hasHeartbeats && (message.Content is IHeartbeatMessage || IsRepeated(message)));
        TracedMessage[] all = [.. isFolded[false]];
        int first = Math.Max(0, all.Count(message => message.Sent < at) - Side);
        int end = Math.Min(all.Length, first + (2 * Side));
        SimTime from = first == 0 ? trace.From : all[first].Sent;
        SimTime until = end == all.Length ? trace.Until : all[end - 1].Sent;
        TracedMessage[] folded = [.. isFolded[true].Where(message => from <= message.Sent && message.Sent <= until)];
        IEnumerable<SequenceLine> lines = all[first..end].Select(message => SequenceLine.Of(message, trace, task))
            .Concat(Timeouts(all[first..end], all, trace));
        return new MessageSequence(
            from.Seconds, until == SimTime.Never ? null : until.Seconds, [.. lines.OrderBy(line => line.At)],
            folded.Length, folded.Count(IsLost));
    }

    private static IEnumerable<SequenceLine> Timeouts(TracedMessage[] shown, TracedMessage[] all, MessageTrace trace)
    {
        ILookup<(AgentId, ConversationId), SimTime> answers = all.Where(one => one.Content is Propose or Refuse)
            .ToLookup(one => (one.From, ((ContractNetMessage)one.Content).Conversation), one => one.Received);
        return
            from message in shown
            let call = message.Content as CallForProposals
            where call?.ReplyBy < SimTime.Min(trace.Until, trace.Facts.SimulatedTime)
                && !answers[(message.To, call.Conversation)].Any(at => message.Sent < at && at <= call.ReplyBy)
            group trace.Facts.NameOf(message.To) by (message.From.Index, call.ReplyBy, call.Task.Name) into silent
            select new SequenceLine(
                silent.Key.ReplyBy.Seconds, silent.Key.Index, silent.Key.Index,
                $"timeout: no answer for {silent.Key.Name} from {ExplanationText.Enumerate([.. silent.Distinct()])}",
                "timeout");
    }
}

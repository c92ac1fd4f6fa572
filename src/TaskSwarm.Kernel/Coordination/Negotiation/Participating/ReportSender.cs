using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>
/// Delivers the results and failures of awards. A report is repeated with each heartbeat, and sooner on a lossy
/// network, until its initiator acknowledges it. So a lost acknowledgement only causes a repeat, which is acknowledged
/// again. Without heartbeats, a report is sent once.
/// </summary>
internal sealed class ReportSender(ContractNetOptions options, AwardHeartbeats heartbeats)
{
    private readonly List<ContractNetMessage> _reports = [];

    /// <summary>Until when each typed result may still be in transit. Resending a large result earlier would congest
    /// the link.</summary>
    private Dictionary<ConversationId, SimTime>? _inTransit;

    /// <summary>The unacknowledged reports, in the order in which they were first sent.</summary>
    public List<ContractNetMessage> Pending => _reports;

    /// <inheritdoc cref="ContractNetParticipant.Results"/>
    public List<InformDone> Results { get; } = [];

    public static InformDone ReportOf(HeldTask held, TaskResult result, SimTime at) => result.Value is Payload value
        ? new InformResult(held.Conversation, held.Round, held.Attempt, at, result.Number, value)
        : new InformDone(held.Conversation, held.Round, held.Attempt, at, result.Number);

    public void Deliver(AgentContext context, ContractNetMessage report)
    {
        Send(context, report);
        KeepRepeating(context, report);
    }

    /// <summary>Sends a new bid once; retransmissions carry only the failure report that it contains.</summary>
    public void Deliver(AgentContext context, NewBid bid)
    {
        context.Send(bid.Failure.Conversation.Initiator, bid);
        KeepRepeating(context, bid.Failure);
    }

    /// <summary>Handles the acknowledgement of a report, and stops resending the report.</summary>
    public void Settle(AgentContext context, ConversationId acknowledged)
    {
        _reports.RemoveAll(report => report.Conversation == acknowledged);
        _inTransit?.Remove(acknowledged);
        if (Results.Count > 0 && context.ElectionOf(acknowledged.Initiator) is not { CommonTasks.Count: > 0 })
        {
            Results.RemoveAll(result => result.Conversation == acknowledged);
        }
    }

    /// <summary>Whether an award has ended here, and its report is not acknowledged.</summary>
    public bool IsReported(ConversationId conversation, int attempt) =>
        _reports.Exists(report => report.Conversation == conversation && AttemptOf(report) == attempt);

    /// <summary>The awards whose unacknowledged reports may take longer than a lease to arrive, because they carry data
    /// or wait behind it.</summary>
    public IReadOnlyList<(ConversationId Conversation, int Attempt)> UnderWayTo(AgentContext context, AgentId initiator)
    {
        if (!context.IsSendingLarge && _inTransit is not { Count: > 0 })
        {
            return [];
        }

        return
        [
            .. _reports.Where(report => report.Conversation.Initiator == initiator)
                .Select(static report => (report.Conversation, AttemptOf(report))),
        ];
    }

    /// <summary>The unacknowledged report that an award was made on a stale bid; null if there is none.</summary>
    public InformFailure? FindStale(ConversationId conversation, int attempt) => _reports.OfType<InformFailure>()
        .FirstOrDefault(failure =>
            failure.Conversation == conversation && failure.Attempt == attempt
                && failure.Reason.Data is TaskReason.StaleBid);

    /// <summary>Whether a typed result for the task, from an earlier award, is still unacknowledged. That result will
    /// close the task.</summary>
    public bool HasResultFor(TaskId task) =>
        _reports.Exists(report => report is InformResult && report.Conversation.Task == task);

    /// <summary>Handles the timer set by <see cref="RepeatSoon"/>: resends the report if it is still unacknowledged.
    /// </summary>
    public void Repeat(AgentContext context, ConversationId conversation, ResendTimer timer)
    {
        if (_reports.Find(report => report.Conversation == conversation) is ContractNetMessage unacknowledged)
        {
            Send(context, unacknowledged);
            timer.Set(context);
        }
    }

    /// <summary>Sends a report, unless it is a typed result whose previous copy may still be in transit.</summary>
    public void Send(AgentContext context, ContractNetMessage report)
    {
        AgentId initiator = report.Conversation.Initiator;
        if (report is InformResult)
        {
            _inTransit ??= [];
            if (_inTransit.GetValueOrDefault(report.Conversation) > context.Now)
            {
                return;
            }

            _inTransit[report.Conversation] = context.Now + (context.TimeToSend([initiator], report.SizeBytes) * 2)
                + context.DelaysTo(initiator).RoundTrip;
        }

        context.Send(initiator, report);
    }

    private static int AttemptOf(ContractNetMessage report) =>
        report is InformDone done ? done.Attempt : ((InformFailure)report).Attempt;

    private void KeepRepeating(AgentContext context, ContractNetMessage report)
    {
        if (options.Heartbeat.Micros > 0)
        {
            _reports.Add(report);
            heartbeats.Beat(context);
            RepeatSoon(context, report);
        }
    }

    /// <summary>On a lossy network, resends a report before the next heartbeat, so that a lost report does not delay
    /// dependent tasks for a whole heartbeat interval.</summary>
    private void RepeatSoon(AgentContext context, ContractNetMessage report)
    {
        AgentId initiator = report.Conversation.Initiator;
        if (options.StatedReplyWithin is null && context.IsNetworkLossy)
        {
            SimDuration wait = options.WaitFor(context, [initiator], report.SizeBytes);
            var policy = ResendPolicy.BeforeHeartbeat(wait, options.Heartbeat);
            new ResendTimer(new ContractNetParticipant.SentReport(report.Conversation), policy).Set(context);
        }
    }
}

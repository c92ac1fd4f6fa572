using System.Text.Json;
using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.Reports.Export;

/// <summary>
/// Writes the messages of negotiations: one slice for all that an agent receives and sends at an instant, arrows from
/// the sender's slice to the receiver's, lost messages as instants.
/// </summary>
internal sealed class TracedMessages(
    RunFacts facts, ExportedRun run, Outages outages, TraceTracks tracks, TraceWriter writer)
{
    private const int MaxDescribed = 20;

    // Reactions take no simulated time, but a slice without a length holds no arrow and no text.
    private readonly SimDuration _shownLength =
        new(Math.Max(1, facts.Simulation.Network.Lookahead.Micros / 2));

    private readonly MessageMatcher _underWay = new(facts.Simulation.Network);
    private readonly WordTable _names = new(byte.MaxValue);
    private SimTime _writtenUntil;

    public void OnWindow(WindowRecord window)
    {
        // An agent's next reaction ends the slice of the one before: so look at the window from its end.
        var next = new Dictionary<int, SimTime>();
        for (int end = window.Messages.Count; end > 0;)
        {
            (SimTime at, AgentId agent) = (window.Messages[end - 1].Time, window.Messages[end - 1].Agent);
            int first = end - 1;
            while (first > 0 && window.Messages[first - 1].Time == at && window.Messages[first - 1].Agent == agent)
            {
                first--;
            }

            var until = SimTime.Min(at + _shownLength, next.GetValueOrDefault(agent.Index, window.Window.End));
            next[agent.Index] = at;
            WriteReaction([.. window.Messages.Skip(first).Take(end - first)], until);
            end = first;
        }

        foreach (MessageRecord message in window.Messages)
        {
            Match(message);
        }

        if (window.Window.Start > _writtenUntil + _underWay.Slowest)
        {
            _writtenUntil = window.Window.Start;
            WriteLost(_writtenUntil);
        }
    }

    /// <summary>Writes the messages that have not arrived by the end.</summary>
    public void Complete() => WriteLost(SimTime.Never);

    private void WriteReaction(IReadOnlyList<MessageRecord> messages, SimTime until)
    {
        string[] names = [.. messages.Select(m => FormerRecord.NameOf(m.Message)).Distinct()];
        writer.WriteSlice(
            TrackOf(messages[0].Agent), string.Join(", ", names), messages[0].Time, until,
            Describe(messages));
    }

    /// <summary>The messages as JSON; one that went to several agents appears once.</summary>
    private string Describe(IReadOnlyList<MessageRecord> messages)
    {
        List<string> described = [];
        for (int i = 0; i < messages.Count && described.Count < MaxDescribed;)
        {
            MessageRecord record = messages[i];
            MessageRecord[] same = [.. messages.Skip(i).TakeWhile(
                m => m.IsSent == record.IsSent && ReferenceEquals(m.Message, record.Message))];
            IEnumerable<string> peers = same.Take(MaxDescribed).Select(m => run.NameOf(m.Peer));
            described.Add($"{{\"{FormerRecord.NameOf(record.Message)}\":{run.JsonOf(record.Message)},"
                + $"\"{(record.IsSent ? "to" : "from")}\":{JsonSerializer.Serialize(string.Join(", ", peers))}}}");
            i += same.Length;
        }

        return $"{{\"messages\":[{string.Join(',', described)}],\"count\":{messages.Count}}}";
    }

    private void Match(in MessageRecord record)
    {
        string name = FormerRecord.NameOf(record.Message);
        if (record.IsSent)
        {
            _underWay.Send(record, (byte)_names.Of(name));
        }
        else if (_underWay.Receive(record) is MatchedMessage sent)
        {
            writer.WriteArrow(name, TrackOf(record.Peer), sent.Sent, TrackOf(record.Agent), record.Time);
        }
    }

    private void WriteLost(SimTime now)
    {
        foreach (MatchedMessage sent in _underWay.Lost(now, forget: true))
        {
            Diagnosis fate = outages.FateOf(facts, sent.From, sent.To, sent.Sent);
            if (fate.Cause != Cause.RunEnded)
            {
                writer.WriteInstant(
                    tracks.First(sent.From, TrackContent.Work), $"{_names.Words[sent.Kind]} lost", sent.Sent,
                    JsonSerializer.Serialize(new { to = run.NameOf(sent.To), reason = fate.Clause.ToText() }));
            }
        }
    }

    private TraceTrack TrackOf(AgentId agent) => tracks.First(agent, TrackContent.Messages);
}

using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Answers;

/// <summary>Lets an external program, such as a Python function, make bids or choose winners. The program acts as part
/// of the agent: it takes no simulated time, and gets only information that the agent has. A <see cref="BidRule"/> is
/// called at the same points, but runs in this process, and its answers are not stored.</summary>
/// <remarks>Stored answers are looked up by the hash of the question, so the questions' JSON format must never change.
/// </remarks>
public static class OutsideRules
{
    /// <summary>The name of the function that makes bids.</summary>
    public const string BidFunction = ResponderNames.Bid;

    /// <summary>The name of the function that chooses winners.</summary>
    public const string AwardRule = ResponderNames.Award;

    private const string Nothing = "null";

    /// <summary>Whether a refusal is that of the user's bid function or rule.</summary>
    public static bool IsDeclined(Reason refusal) => refusal.Data is CommonRefusal.Declined;

    /// <summary>Whether a call has brought no bid, and the user's bid function or rule has refused it.</summary>
    public static bool IsAnyDeclined(Reason noBids) =>
        noBids.Data is MissingBids missing && missing.Refusals.Any(static refusal => IsDeclined(refusal.Why));

    /// <summary>Replaces the agent's built-in bid with the bid of the user's rule or external function, if there is
    /// one. Refusals and typed bids are returned unchanged.</summary>
    internal static BidDecision Reconsider(
        AgentContext context, TaskSpec task, BidDecision own, IParticipantHost? host = null,
        CallForProposals? call = null)
    {
        if (!context.HasOutsideBids || own.Refusal is not null || own.Offer is not null || !context.IsAmongBidders)
        {
            return own;
        }

        if (context.BidRule is not Type rule)
        {
            return AskOutside(context, task, own, host, call);
        }

        context.NoteConsulted(BidFunction);
        BidDecision bid = BidRuleInvoker.Ask(rule, BidCall.Of(context, task, own, host, call));

        // Scenario kinds act on a bid's terms and on particular refusal reasons, so a rule may set neither.
        return bid.Refusal is null
            ? BidDecision.Propose(bid.Cost, own.Terms)
            : BidDecision.Refuse(new CommonRefusal.Declined(bid.Refusal));
    }

    private static BidDecision AskOutside(
        AgentContext context, TaskSpec task, BidDecision own, IParticipantHost? host, CallForProposals? call)
    {
        string answer = context.Consult(QuestionOf(BidFunction, context, task, json =>
        {
            json.WriteNumber("cost", own.Cost);
            Write(json, "start", own.Terms?.Start);
            Write(json, "end", own.Terms?.End);
            Write(json, "backlog", own.Terms?.Backlog?.Seconds);
            Write(json, "metres", own.Terms?.Metres);
            Write(json, "load", own.Terms?.Load);
            if (call is not null)
            {
                host?.DescribeCall(call, json);
            }
        }));
        return answer == Nothing
            ? BidDecision.Refuse(new CommonRefusal.Declined(Why: null))
            : BidDecision.Propose(double.Parse(answer, CultureInfo.InvariantCulture), own.Terms);
    }

    /// <summary>Applies the user's bid rule or function in a kind where the highest bid wins. The rule or function gets
    /// the negated amount as the cost.</summary>
    /// <returns>The amount to bid; 0 for no bid.</returns>
    public static double ReconsiderAmount(AgentContext context, string lot, double amount)
    {
        BidDecision bid = Reconsider(context, new TaskSpec(default, lot), BidDecision.Propose(-amount));
        return bid.Refusal is null ? Math.Max(0, -bid.Cost) : 0;
    }

    /// <summary>Whether the agent's <see cref="BidRule"/> changes or refuses a built-in bid. Used to check an award
    /// that was made on a forecast of the built-in bid.</summary>
    public static bool RuleChanges(AgentContext context, TaskSpec task, BidDecision builtIn) =>
        context.BidRule is not null && Reconsider(context, task, builtIn) != builtIn;

    /// <summary>Reduces the bids to the one that the external award function chooses, or to none if it chooses none.
    /// The kind's own checks of the winner still apply. Without such a function, and for team tasks, all bids are
    /// returned.</summary>
    public static Bid[] Narrow(AgentContext context, TaskSpec task, Bid[] bids)
    {
        if (!context.HasOutsideAwards || bids.Length == 0 || task.IsTeamwork)
        {
            return bids;
        }

        string answer = context.Consult(QuestionOf(AwardRule, context, task, json =>
        {
            json.WriteStartArray("bids");
            foreach (Bid bid in bids)
            {
                json.WriteStartObject();
                json.WriteString("bidder", context.NameOf(bid.Bidder));
                json.WriteNumber("cost", bid.Cost);
                json.WriteEndObject();
            }

            json.WriteEndArray();
        }));
        return answer == Nothing ? [] : [bids[int.Parse(answer, CultureInfo.InvariantCulture)]];
    }

    private static Question QuestionOf(string to, AgentContext context, TaskSpec task, Action<Utf8JsonWriter> writeRest)
    {
        const int UsualBytes = 512;
        var bytes = new ArrayBufferWriter<byte>(UsualBytes);
        using (var json = new Utf8JsonWriter(bytes))
        {
            json.WriteStartObject();
            json.WriteString("agent", context.Name);
            Write(json, "now", context.Now);
            json.WritePropertyName("task");
            Write(json, task);
            writeRest(json);
            json.WriteEndObject();
        }

        return new Question(to, Encoding.UTF8.GetString(bytes.WrittenSpan));
    }

    /// <summary>Writes a task as JSON. Unset fields are omitted, since parsing takes most of the time of a call to the
    /// external program.</summary>
    internal static void Write(Utf8JsonWriter json, TaskSpec task)
    {
        json.WriteStartObject();
        json.WriteString("name", task.Name);
        Write(json, "release", task.Release);
        Write(json, "duration", task.Duration.Micros == 0 ? null : task.Duration.Seconds);
        Write(json, "work", task.Work == 0 ? null : task.Work);
        Write(json, "due", task.Due);
        Write(json, "deadline", task.Deadline);
        Write(json, "priority", task.Priority == 0 ? null : task.Priority);
        Write(json, "value", task.Value == 1 ? null : task.Value);
        if (task.Skills.Count > 0)
        {
            json.WriteStartArray("skills");
            foreach (string skill in task.Skills)
            {
                json.WriteStringValue(skill);
            }

            json.WriteEndArray();
        }

        if (task.Locations.Count > 0)
        {
            WritePlaces(json, task.Locations);
        }

        json.WriteEndObject();
    }

    private static void WritePlaces(Utf8JsonWriter json, IReadOnlyList<Vec3> places)
    {
        json.WriteStartArray("locations");
        foreach (Vec3 place in places)
        {
            json.WriteStartArray();
            json.WriteNumberValue(place.X);
            json.WriteNumberValue(place.Y);
            json.WriteNumberValue(place.Z);
            json.WriteEndArray();
        }

        json.WriteEndArray();
    }

    private static void Write(Utf8JsonWriter json, string name, SimTime? instant) =>
        Write(json, name, instant == SimTime.Never ? null : instant?.Seconds);

    private static void Write(Utf8JsonWriter json, string name, double? number)
    {
        if (number is double value && double.IsFinite(value))
        {
            json.WriteNumber(name, value);
        }
    }
}

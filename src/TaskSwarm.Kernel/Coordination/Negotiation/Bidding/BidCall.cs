using System.Buffers;
using System.Text.Json;
using System.Text.Json.Nodes;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>What an agent knows when its <see cref="BidRule"/> is asked. What its kind does not have is null.</summary>
public sealed class BidCall
{
    /// <summary>The agent's name.</summary>
    public required string Agent { get; init; }

    /// <summary>The simulated time.</summary>
    public SimTime Now { get; init; }

    /// <summary>The task, as the agent was told it.</summary>
    public required TaskSpec Task { get; init; }

    /// <summary>What the agent would bid without the rule; never a refusal.</summary>
    public required BidDecision BuiltIn { get; init; }

    /// <summary>Where a robot, vehicle or drone takes itself to be, m.</summary>
    public Vec3? Position { get; init; }

    /// <summary>The share of a drone's energy, or of a vehicle's range, that is left now: 0 to 1.</summary>
    public double? Battery { get; init; }

    /// <summary>In a team of models, the chance of a right answer that the model expects: 0 to 1.</summary>
    public double? Chance { get; init; }

    /// <summary>In a team of models, the price that the model expects, US dollars.</summary>
    public double? Price { get; init; }

    /// <summary>In a team of models, the task's cells by the titles of their columns.</summary>
    public IReadOnlyDictionary<string, string>? Description { get; init; }

    internal static BidCall Of(
        AgentContext context, TaskSpec task, BidDecision builtIn, IParticipantHost? host, CallForProposals? call)
    {
        JsonNode? details = host is null || call is null ? null : DetailsOf(host, call);
        return new BidCall
        {
            Agent = context.Name,
            Now = context.Now,
            Task = task,
            BuiltIn = builtIn,
            Position = host?.BidderPosition(context.Now),
            Battery = host?.BidderBattery(context.Now),
            Chance = (double?)details?["chance"],
            Price = (double?)details?["price"],
            Description = details?["description"]?.AsObject().ToDictionary(
                static cell => cell.Key, static cell => cell.Value?.ToString() ?? "", StringComparer.Ordinal),
        };
    }

    /// <summary>What a kind tells a bid function outside the run; null if it adds nothing.</summary>
    private static JsonNode? DetailsOf(IParticipantHost host, CallForProposals call)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes))
        {
            json.WriteStartObject();
            host.DescribeCall(call, json);
            json.WriteEndObject();
        }

        return bytes.WrittenSpan.SequenceEqual("{}"u8) ? null : JsonNode.Parse(bytes.WrittenSpan);
    }
}

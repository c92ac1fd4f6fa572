using System.ComponentModel;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace TaskSwarm.Kernel.Answers;

/// <summary>A language model that a scenario asks.</summary>
/// <param name="Name">The responder's name.</param>
/// <param name="Url">A server of the OpenAI protocol; null for a client that the program has added.</param>
/// <param name="KeyFrom">The environment variable with its key; null for none.</param>
/// <param name="InputPrice">US dollars for a million tokens that it reads.</param>
/// <param name="OutputPrice">US dollars for a million tokens that it writes.</param>
/// <param name="TimeoutSeconds">The real time that one attempt may take.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ChatEndpoint(
    string Name, Uri? Url, string? KeyFrom, double InputPrice, double OutputPrice, double TimeoutSeconds)
{
    /// <summary>The parameters that are not sent, separated by spaces: <c>seed</c>, <c>response_format</c>, or
    /// <c>max_tokens</c>, which <c>max_completion_tokens</c> then replaces.</summary>
    public string Omitted { get; init; } = "";

    internal double PriceOf(long input, long output) => ((input * InputPrice) + (output * OutputPrice)) / 1e6;
}

/// <summary>The text of a question to a language model, which has to reply with a JSON object of one field.</summary>
/// <param name="Server">The server's address. It is part of the question, since another server may have another model
/// under the same id.</param>
/// <param name="Model">The model's id at its server.</param>
/// <param name="Instructions">The system message. It never contains a user's text.</param>
/// <param name="Data">The user message: a JSON object with the task's text as a value.</param>
/// <param name="AsksChance">Whether the field is <c>chance</c>, from 0 to 1, instead of the text <c>answer</c>.</param>
/// <param name="MaxTokens">Most tokens of the reply.</param>
/// <param name="Temperature">Null for the server's default.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ChatQuestion(
    string? Server, string Model, string Instructions, string Data, bool AsksChance, int MaxTokens, double? Temperature)
{
    /// <summary>
    /// Options for JSON that a language model reads. Letters and signs are not escaped, since escapes confuse models.
    /// </summary>
    public static JsonSerializerOptions Readable { get; } = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    internal string Field => AsksChance ? "chance" : "answer";

    internal static ChatQuestion Parse(string text)
    {
        JsonNode json = JsonNode.Parse(text)!;
        return new ChatQuestion(
            (string?)json["server"], (string)json["model"]!, (string)json["instructions"]!, (string)json["data"]!,
            (bool)json["asksChance"]!, (int)json["maxTokens"]!, (double?)json["temperature"]);
    }

    /// <summary>Stored answers are found by the hash of this text, so its form must never change.</summary>
    public string ToText() => new JsonObject
    {
        ["server"] = Server,
        ["model"] = Model,
        ["instructions"] = Instructions,
        ["data"] = Data,
        ["asksChance"] = AsksChance,
        ["maxTokens"] = MaxTokens,
        ["temperature"] = Temperature,
    }.ToJsonString(Readable);
}

using System.ClientModel;
using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.AI;
using TaskSwarm.Kernel.Answers;

namespace TaskSwarm.Hosting.Answers;

/// <summary>
/// Puts questions to a language model, and insists on a reply of the stated form. What may go better another time is
/// tried again, and then counts as a refusal. What would fail for every question, such as a wrong key or a server that
/// is down, stops the run instead, since a refusal is stored for good.
/// </summary>
internal sealed class ChatResponder(ChatEndpoint endpoint, Lazy<ChatConnection> connection, SpendingLimit limit)
    : IResponder, IDisposable
{
    private const int MaxAttempts = 3;

    /// <summary>Questions that are under way to one model at a time.</summary>
    private const int MaxUnderWay = 16;

    /// <summary>More than any chat template and schema add to a prompt, tokens.</summary>
    private const int TemplateTokens = 200;

    private const int LongestMessage = 200;

    private static readonly TimeSpan UsualPause = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(1);

    private static readonly JsonElement ChanceSchema =
        SchemaOf("chance", """{ "type": "number", "minimum": 0, "maximum": 1 }""");

    private static readonly JsonElement AnswerSchema = SchemaOf("answer", """{ "type": "string" }""");

    private readonly SemaphoreSlim _slots = new(MaxUnderWay);
    private int _unmeasured;

    /// <summary>Whether the server has rejected a schema, so that only the instructions state the form.</summary>
    private volatile bool _takesNoSchema;

    /// <summary>What the user must know about the prices of answers; null if there is nothing.</summary>
    public string? Warning => _unmeasured == 0
        ? null
        : $"warning: {endpoint.Name} has reported no tokens for {Readable.Of(_unmeasured, "request")}, so limits and "
            + "prices count the most that they could have taken";

    public async Task<Response> AnswerAsync(Question question, CancellationToken cancellation)
    {
        var chat = ChatQuestion.Parse(question.Text);
        long input = MostInputOf(chat) * MaxAttempts;
        long output = (long)chat.MaxTokens * MaxAttempts;
        var most = new SpendingLimit.Amount(input + output, endpoint.PriceOf(input, output));
        int seed = (int)(question.Hash() % (int.MaxValue - MaxAttempts));
        await _slots.WaitAsync(cancellation);
        try
        {
            return await limit.SpendAsync(most, () => InsistAsync(chat, seed, cancellation), cancellation);
        }
        finally
        {
            _slots.Release();
        }
    }

    public void Dispose()
    {
        if (connection.IsValueCreated)
        {
            connection.Value.Dispose();
        }
    }

    /// <summary>No tokenizer makes more tokens than bytes.</summary>
    private static long MostInputOf(ChatQuestion chat) =>
        Encoding.UTF8.GetByteCount(chat.Instructions) + Encoding.UTF8.GetByteCount(chat.Data) + TemplateTokens;

    private static JsonElement SchemaOf(string field, string type) => JsonElement.Parse($$"""
        { "type": "object", "properties": { "{{field}}": {{type}} }, "required": ["{{field}}"],
          "additionalProperties": false }
        """);

    private async Task<Response> InsistAsync(ChatQuestion chat, int seed, CancellationToken cancellation)
    {
        long input = 0;
        long output = 0;
        for (int number = 1; ; number++)
        {
            // The same seed would repeat a senseless reply.
            Attempt attempt = await TryAsync(chat, seed + number, cancellation);
            input += attempt.InputTokens;
            output += attempt.OutputTokens;
            Interlocked.Add(ref _unmeasured, attempt.IsMeasured ? 0 : 1);
            if (attempt.RetryAfter is not TimeSpan pause || number == MaxAttempts)
            {
                string text = connection.Value.WithoutKey(attempt.Text);
                return new Response(text, attempt.IsRefusal, input, output, endpoint.PriceOf(input, output));
            }

            await Task.Delay(pause, cancellation);
        }
    }

    private async Task<Attempt> TryAsync(ChatQuestion chat, int seed, CancellationToken cancellation)
    {
        var options = new ChatOptions
        {
            ModelId = chat.Model,
            MaxOutputTokens = chat.MaxTokens,
            Temperature = (float?)chat.Temperature,
            Seed = seed,
            ResponseFormat = _takesNoSchema
                ? null
                : ChatResponseFormat.ForJsonSchema(chat.AsksChance ? ChanceSchema : AnswerSchema, chat.Field),
        };
        ChatMessage[] messages = [new(ChatRole.System, chat.Instructions), new(ChatRole.User, chat.Data)];
        IChatClient client = connection.Value.Client;
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        patience.CancelAfter(TimeSpan.FromSeconds(endpoint.TimeoutSeconds));
        try
        {
            Task<ChatResponse> reply = client.GetResponseAsync(messages, options, patience.Token);
            return Read(chat, await reply.WaitAsync(patience.Token));
        }
        catch (ClientResultException e) when (options.ResponseFormat is not null && IsAboutSchema(e))
        {
            _takesNoSchema = true;
            return await TryAsync(chat, seed, cancellation);
        }
        catch (Exception e) when (!cancellation.IsCancellationRequested)
        {
            // The server may have done all the work, and bill it.
            Attempt lost = Unmeasured(chat);
            return patience.IsCancellationRequested ? lost with { Text = "no reply in time" } : Explain(e, lost);
        }
    }

    private static bool IsAboutSchema(ClientResultException error) =>
        (HttpStatusCode)error.Status is HttpStatusCode.BadRequest or HttpStatusCode.UnprocessableEntity
        && Mentions(error, "response_format", "json_schema");

    private static bool Mentions(Exception error, params string[] words)
    {
        string said = error.Message + (error as ClientResultException)?.GetRawResponse()?.Content;
        return words.Any(word => said.Contains(word, StringComparison.Ordinal));
    }

    /// <summary>Where no usage is stated, the limits have to assume the worst.</summary>
    private static Attempt Unmeasured(ChatQuestion chat) =>
        new("", IsRefusal: true, TimeSpan.Zero, MostInputOf(chat), chat.MaxTokens) { IsMeasured = false };

    private static Attempt Read(ChatQuestion chat, ChatResponse reply)
    {
        Attempt failed = Unmeasured(chat) with { Text = "a senseless reply" };
        if (reply.Usage is { InputTokenCount: long input and > 0 } usage)
        {
            // Some servers count reasoning only in the total.
            long output = Math.Max(usage.OutputTokenCount ?? 0, (usage.TotalTokenCount ?? 0) - input);
            failed = failed with { InputTokens = input, OutputTokens = Math.Max(0, output), IsMeasured = true };
        }

        if (reply.FinishReason == ChatFinishReason.Length)
        {
            return failed with { Text = "a reply that was cut off at maxTokens" };
        }

        return ValueIn(reply.Text, chat) is string value
            ? failed with { Text = value, IsRefusal = false, RetryAfter = null }
            : failed;
    }

    /// <summary>The field of a reply; null if it has none that makes sense. Servers that ignore the schema often put
    /// the object into a fenced block, or after the model's thoughts.</summary>
    private static string? ValueIn(string reply, ChatQuestion chat)
    {
        int start = reply.IndexOf('{', reply.LastIndexOf("</think>", StringComparison.Ordinal) + 1);
        int end = reply.LastIndexOf('}');
        try
        {
            if (start < 0 || end < start
                || !JsonElement.Parse(reply[start..(end + 1)]).TryGetProperty(chat.Field, out JsonElement value))
            {
                return null;
            }

            if (chat.AsksChance)
            {
                bool isChance = value.ValueKind == JsonValueKind.Number && value.GetDouble() is >= 0 and <= 1;
                return isChance ? value.GetDouble().ToString(CultureInfo.InvariantCulture) : null;
            }

            bool isText = value.ValueKind is not (JsonValueKind.Null or JsonValueKind.Object or JsonValueKind.Array);
            return isText && !string.IsNullOrWhiteSpace(value.ToString()) ? value.ToString() : null;
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException or FormatException)
        {
            return null;
        }
    }

    /// <exception cref="UnansweredException">Other questions would fail in the same way.</exception>
    private Attempt Explain(Exception error, Attempt lost)
    {
        string at = endpoint.Url is null ? endpoint.Name : $"{endpoint.Name} at {endpoint.Url}";
        HttpRequestException? http = error as HttpRequestException ?? error.InnerException as HttpRequestException;
        var status = (HttpStatusCode)((error as ClientResultException)?.Status ?? (int?)http?.StatusCode ?? 0);
        if (status == 0 && http?.HttpRequestError is HttpRequestError.ConnectionError
            or HttpRequestError.NameResolutionError or HttpRequestError.SecureConnectionError
            or HttpRequestError.ProxyTunnelError)
        {
            throw new UnansweredException($"no answer is stored for a question, and {at} cannot be reached: "
                + ShortMessageOf(http));
        }

        var unbilled = new Attempt($"HTTP {(int)status}", IsRefusal: true, PauseAfter(error), 0, 0);
        return status switch
        {
            HttpStatusCode.TooManyRequests or HttpStatusCode.BadRequest
                when Mentions(error, "insufficient_quota", "credit balance", "per-day", "per day") =>
                throw new UnansweredException($"the quota is used up for {at}: {ShortMessageOf(error)}"),
            0 or HttpStatusCode.OK => lost with { Text = "a reply that could not be read", RetryAfter = UsualPause },
            HttpStatusCode.RequestTimeout or HttpStatusCode.TooManyRequests or >= HttpStatusCode.InternalServerError =>
                unbilled,
            HttpStatusCode.BadRequest or HttpStatusCode.RequestEntityTooLarge or HttpStatusCode.UnprocessableEntity =>
                unbilled with { Text = ShortMessageOf(error), RetryAfter = null },
            HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden => throw new UnansweredException(
                $"{at} refuses access (HTTP {(int)status}): "
                + (endpoint.KeyFrom is null ? "name its key's variable in keyFrom" : $"check {endpoint.KeyFrom}")),
            < HttpStatusCode.BadRequest => throw new UnansweredException(
                $"{at} redirects (HTTP {(int)status}), and only addresses in the scenario are called: correct url"),
            _ => throw new UnansweredException(
                $"{at} fails with {ShortMessageOf(error)}; check model, and url, which usually ends in /v1"),
        };
    }

    private static TimeSpan PauseAfter(Exception error)
    {
        string? header = null;
        (error as ClientResultException)?.GetRawResponse()?.Headers.TryGetValue("Retry-After", out header);
        if (!RetryConditionHeaderValue.TryParse(header, out RetryConditionHeaderValue? when))
        {
            return UsualPause;
        }

        TimeSpan asked = when.Delta ?? (when.Date!.Value - DateTimeOffset.UtcNow);
        return TimeSpan.FromTicks(Math.Clamp(asked.Ticks, 0, LongestPause.Ticks));
    }

    /// <summary>The key is taken out first, since shortening could leave a part of it.</summary>
    private string ShortMessageOf(Exception error)
    {
        string[] words = connection.Value.WithoutKey(error.Message)
            .Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        return string.Concat(string.Join(' ', words).Where(static c => !char.IsControl(c)).Take(LongestMessage));
    }

    /// <summary>One request: its answer or what went wrong, and the pause before the next; null for no next.</summary>
    private sealed record Attempt(
        string Text, bool IsRefusal, TimeSpan? RetryAfter, long InputTokens, long OutputTokens)
    {
        /// <summary>Whether its tokens are known, not assumed.</summary>
        public bool IsMeasured { get; init; } = true;
    }
}

using System.ClientModel;
using System.ClientModel.Primitives;
using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;

namespace TaskSwarm.Hosting.Answers;

/// <summary>A request that has failed, with the server's own reason.</summary>
internal sealed class ServerError
{
    private const int LongestReason = 300;

    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(1);

    /// <summary>The keys under which servers nest their reasons.</summary>
    private static readonly string[] Nests = ["error", "message", "detail"];

    private readonly string _said;

    public ServerError(Exception error, ChatConnection connection)
    {
        HttpRequestException? http = error as HttpRequestException ?? error.InnerException as HttpRequestException;
        PipelineResponse? response = (error as ClientResultException)?.GetRawResponse();
        Status = (HttpStatusCode)((error as ClientResultException)?.Status ?? (int?)http?.StatusCode ?? 0);
        IsUnreachable = Status == 0 && http?.HttpRequestError is HttpRequestError.ConnectionError
            or HttpRequestError.NameResolutionError or HttpRequestError.SecureConnectionError
            or HttpRequestError.ProxyTunnelError;
        _said = response?.Content.ToString() ?? (http ?? error).Message;
        Pause = PauseIn(response);

        // The key is taken out first, since shortening could leave a part of it.
        string[] words =
            connection.WithoutKey(ReasonIn(_said)).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        Reason = string.Concat(string.Join(' ', words).Where(static c => !char.IsControl(c)).Take(LongestReason));
    }

    /// <summary>0 if there was no reply.</summary>
    public HttpStatusCode Status { get; }

    public bool IsUnreachable { get; }

    /// <summary>How long the server asks to be left alone; null if it does not say.</summary>
    public TimeSpan? Pause { get; }

    /// <summary>One short line, without the key.</summary>
    public string Reason { get; }

    public string Text => $"HTTP {(int)Status}" + (Reason == "" ? "" : $" ({Reason})");

    public bool Mentions(params string[] words) =>
        words.Any(word => _said.Contains(word, StringComparison.OrdinalIgnoreCase));

    private static string ReasonIn(string body)
    {
        try
        {
            return ReasonIn(JsonElement.Parse(body));
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            return body;
        }
    }

    private static string ReasonIn(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Array => string.Join("; ", value.EnumerateArray().Select(ReasonIn)),
        JsonValueKind.Object => string.Join(": ", value.EnumerateObject().Where(field => Nests.Contains(field.Name))
            .Select(field => ReasonIn(field.Value)).DefaultIfEmpty(value.ToString())),
        _ => value.ToString(),
    };

    private static TimeSpan? PauseIn(PipelineResponse? response)
    {
        string? header = null;
        response?.Headers.TryGetValue("Retry-After", out header);
        if (!RetryConditionHeaderValue.TryParse(header, out RetryConditionHeaderValue? when))
        {
            return null;
        }

        TimeSpan asked = when.Delta ?? (when.Date!.Value - DateTimeOffset.UtcNow);
        return TimeSpan.FromTicks(Math.Clamp(asked.Ticks, 0, LongestPause.Ticks));
    }
}

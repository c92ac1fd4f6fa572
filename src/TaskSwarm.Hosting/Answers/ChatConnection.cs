using System.ClientModel;
using System.ClientModel.Primitives;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.Extensions.AI;
using OpenAI;
using TaskSwarm.Kernel.Answers;

namespace TaskSwarm.Hosting.Answers;

/// <summary>The chat client of one language model. Only this class holds the API key, which it reads from an
/// environment variable.</summary>
internal sealed class ChatConnection : IDisposable
{
    /// <summary>The maximum size of an HTTP reply in bytes; more than any reply within a token limit needs.</summary>
    private const int LongestReply = 16 << 20;

    private const string NoTelemetry = "OpenAI.DisableTelemetry";

    private readonly HttpClient? _http;
    private readonly HttpClient? _renaming;
    private readonly string? _key;

    /// <summary>Wraps a chat client that the user's program has created and will dispose itself.</summary>
    public ChatConnection(IChatClient client)
    {
        Client = client;
        ClientWithMaxTokens = client;
    }

    /// <summary>A client for a server of the OpenAI protocol.</summary>
    /// <exception cref="UnansweredException">The user has not allowed the API key for this server, or its environment
    /// variable is not set.</exception>
    public ChatConnection(ChatEndpoint endpoint, AllowedKeys allowed)
    {
        _key = KeyUse.Of(endpoint) is KeyUse use ? ReadKey(endpoint.Name, use, allowed) : null;
        var handler = new SocketsHttpHandler
        {
            // A redirect would lead to an address that the user has not allowed.
            AllowAutoRedirect = false,
            UseProxy = !endpoint.Url!.IsLoopback,

            // Never reuse connections: a request on a connection that the server has just closed would look like a lost
            // reply, which counts against the spending limit.
            PooledConnectionLifetime = TimeSpan.Zero,
        };
        var replies = new ReplyNormalizer(handler, LongestReply);
        _http = new HttpClient(replies);
        _renaming = new HttpClient(new MaxTokensRenaming(replies));
        Client = ClientOver(_http, endpoint);
        ClientWithMaxTokens = ClientOver(_renaming, endpoint);
    }

    /// <summary>The client that limits the reply length with <c>max_completion_tokens</c>, which some servers reject
    /// and some ignore.</summary>
    public IChatClient Client { get; }

    /// <summary>The client that limits the reply length with <c>max_tokens</c>, which servers either obey or reject.
    /// </summary>
    public IChatClient ClientWithMaxTokens { get; }

    /// <summary>Redacts the API key from a server's text, which may echo the key.</summary>
    public string WithoutKey(string text) =>
        _key is null ? text : text.Replace(_key, "[key]", StringComparison.Ordinal);

    public void Dispose()
    {
        _http?.Dispose();
        _renaming?.Dispose();
    }

    private static string ReadKey(string model, KeyUse use, AllowedKeys allowed)
    {
        if (Environment.GetEnvironmentVariable(use.Variable)?.Trim() is not { Length: > 0 } key)
        {
            throw new UnansweredException($"{model} needs a key: set the variable {use.Variable}");
        }

        return allowed.Contains(use) ? key : throw new UnansweredException(
            $"the key in {use.Variable} is not allowed to go to {use.Server}; if you trust that server, add --ask-live"
            + (allowed.FilePath is null ? "" : $", or write the line '{use.Line}' into {allowed.FilePath}"));
    }

    /// <summary>Stops the OpenAI library from sending the operating system, processor and .NET version to servers,
    /// unless the user has set the library's telemetry switch or environment variable.</summary>
    private static void TurnTelemetryOff()
    {
        if (!AppContext.TryGetSwitch(NoTelemetry, out _)
            && string.IsNullOrEmpty(Environment.GetEnvironmentVariable("OPENAI_DISABLE_TELEMETRY")))
        {
            AppContext.SetSwitch(NoTelemetry, true);
        }
    }

    private IChatClient ClientOver(HttpClient http, ChatEndpoint endpoint)
    {
        TurnTelemetryOff();
        http.Timeout = Timeout.InfiniteTimeSpan;
        var options = new OpenAIClientOptions
        {
            Endpoint = endpoint.Url,
            Transport = new HttpClientPipelineTransport(http),
            RetryPolicy = new ClientRetryPolicy(maxRetries: 0),
            NetworkTimeout = Timeout.InfiniteTimeSpan,
        };
        return new OpenAIClient(new ApiKeyCredential(_key ?? "none"), options)
            .GetChatClient(endpoint.Name).AsIChatClient();
    }

    private sealed class MaxTokensRenaming(HttpMessageHandler inner) : DelegatingHandler(inner)
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            JsonObject body = JsonNode.Parse(await request.Content!.ReadAsStringAsync(cancellationToken))!.AsObject();
            body.Remove("max_completion_tokens", out JsonNode? most);
            body["max_tokens"] = most;
            request.Content = new StringContent(body.ToJsonString(), Encoding.UTF8, "application/json");
            return await base.SendAsync(request, cancellationToken);
        }
    }
}

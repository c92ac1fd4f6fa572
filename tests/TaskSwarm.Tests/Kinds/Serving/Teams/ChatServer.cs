using System.Collections.Concurrent;
using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace TaskSwarm.Tests.Kinds.Serving.Teams;

/// <summary>A server of the OpenAI protocol on loopback, whose replies a test decides.</summary>
internal sealed class ChatServer : IDisposable
{
    private const string Usage = """{ "prompt_tokens": 100, "completion_tokens": 10, "total_tokens": 110 }""";

    private readonly WebApplication _app;
    private readonly ConcurrentQueue<Request> _requests = [];

    public ChatServer()
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        _app = builder.Build();
        _app.Run(ServeAsync);
        _app.StartAsync().GetAwaiter().GetResult();
        Url = _app.Urls.Single() + "/v1";
    }

    public string Url { get; }

    public IReadOnlyCollection<Request> Requests => _requests;

    /// <summary>By default it knows that "say 7" is answered with 7.</summary>
    public Func<Request, HttpContext, Task> Reply { get; set; } = Solve;

    public static Task Solve(Request request, HttpContext context) => Say(
        context, request.AsksChance ? """{ "chance": 0.9 }""" : $$"""{ "answer": "{{request.Task.Split(' ')[1]}}" }""");

    public static Task Say(
        HttpContext context, string content, string? finish = "stop", string usage = Usage)
    {
        context.Response.ContentType = "application/json";
        return context.Response.WriteAsync($$"""
            { "id": "1", "object": "chat.completion", "created": 1, "model": "m",
              "choices": [{ "index": 0, "finish_reason": {{JsonSerializer.Serialize(finish)}}, "message": {
                "role": "assistant", "content": {{JsonValue.Create(content).ToJsonString()}} } }],
              "usage": {{usage}} }
            """);
    }

    public static Task Fail(HttpContext context, HttpStatusCode status, string message = "no")
    {
        context.Response.StatusCode = (int)status;
        return context.Response.WriteAsync($$"""{ "error": { "message": "{{message}}" } }""");
    }

    public void Dispose() => _app.DisposeAsync().AsTask().GetAwaiter().GetResult();

    private async Task ServeAsync(HttpContext context)
    {
        using var reader = new StreamReader(context.Request.Body, Encoding.UTF8);
        JsonNode body = JsonNode.Parse(await reader.ReadToEndAsync())!;
        string data = (string)body["messages"]![1]!["content"]!;
        var request = new Request(
            (string)body["messages"]![0]!["content"]!, data, context.Request.Headers.Authorization.ToString(),
            _requests.Count(earlier => earlier.Data == data) + 1, TimeProvider.System.GetTimestamp(),
            [.. body.AsObject().Select(field => field.Key)]);
        _requests.Enqueue(request);
        await Reply(request, context);
    }

    /// <summary>A request: its two messages, its header with the key, how often it has come, when, and its fields.
    /// </summary>
    internal sealed record Request(
        string Instructions, string Data, string Authorization, int Attempt, long Timestamp, string[] Parameters)
    {
        public string Task => (string)JsonNode.Parse(Data)!["task"]!;

        public bool AsksChance => JsonNode.Parse(Data)!["failures"] is not null;
    }
}

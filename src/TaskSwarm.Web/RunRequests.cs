using System.Globalization;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Reports.Playback;
using TaskSwarm.Store;
using TaskSwarm.Web.Start;

namespace TaskSwarm.Web;

/// <summary>Answers the requests of the page: its files, and questions about runs.</summary>
/// <param name="runs">The runs of the store.</param>
/// <param name="shown">The ids of the runs that the page shows at first: one or two; none for the start page.</param>
/// <param name="start">Answers the start page; null if only runs are watched.</param>
internal sealed class RunRequests(WatchedRuns runs, IReadOnlyList<string> shown, StartPage? start = null)
    : IAsyncDisposable
{
    private const string Html = "text/html; charset=utf-8";
    private const string Script = "text/javascript; charset=utf-8";
    private const string Styles = "text/css; charset=utf-8";

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>The answers by method and path, in which {run} stands for an id, {scenario} for a name.</summary>
    private static readonly Dictionary<string, Func<RunRequests, Request, Task>> Answers = new(StringComparer.Ordinal)
    {
        ["GET /"] = (own, r) => own.Shown.Count == 0 ? WriteFileAsync(r, Html, "start.html") : own.RunPageAsync(r),
        ["GET /run"] = (own, r) => own.RunPageAsync(r),
        ["GET /page.js"] = (_, r) => WriteFileAsync(r, Script, "page.js"),
        ["GET /styles.css"] = (_, r) => WriteFileAsync(r, Styles, "styles.css"),
        ["GET /start"] = (_, r) => WriteFileAsync(r, Html, "start.html"),
        ["GET /start.js"] = (_, r) => WriteFileAsync(r, Script, "start.js"),
        ["GET /gallery.css"] = (_, r) => WriteFileAsync(r, Styles, "gallery.css"),
        ["GET /thumbnails.json"] = (_, r) => WriteFileAsync(r, "application/json", "thumbnails.json"),
        ["GET /api/scenarios"] = (own, r) => WriteAsync(r.Context, own.Start.Gallery.Kinds()),
        ["GET /api/scenarios/{scenario}/choices"] = (own, r) => WriteAsync(
            r.Context, own.Start.Gallery.ChoicesOf(r.Scenario)),
        ["POST /api/scenarios/{scenario}/command"] = async (own, r) => await WriteAsync(
            r.Context, new { own.Start.Gallery.Choose(r.Scenario, await ChoiceAsync(r)).Command }),
        ["POST /api/scenarios/{scenario}/runs"] = async (own, r) => await WriteAsync(
            r.Context, new { id = await own.Start.RunAsync(r.Scenario, await ChoiceAsync(r)) }),
        ["GET /api/runs/{run}/outcome"] = async (own, r) => await WriteAsync(
            r.Context, await own.Start.Outcomes.OfAsync(r.Run, r.Gone)),
        ["GET /api/runs"] = async (own, r) => await WriteAsync(r.Context, await own.Runs.ListAsync(r.Gone)),
        ["GET /api/runs/{run}/playback"] = async (own, r) => await WriteAsync(r.Context, await own.Runs.PlaybackAsync(
            r.Run, new PlaybackLimits { Width = r.Pixels("width"), Height = r.Pixels("height") }, r.Text("after"),
            r.Gone)),
        ["GET /api/runs/{run}/events"] = async (own, r) => await WriteAsync(r.Context, await own.Runs.EventsAsync(
            r.Run, r.Number("after"), (int)r.Number("count", WatchedRuns.MaxEvents), r.Gone)),
        ["GET /api/runs/{run}/story"] = async (own, r) => await WriteAsync(
            r.Context, await own.Runs.StoryAsync(r.Run, r.Text("agent"), r.Text("task"), r.Gone)),
        ["GET /api/runs/{run}/difference"] = async (own, r) => await WriteAsync(
            r.Context, await own.Runs.DifferenceAsync(r.Run, r.Text("to") ?? "", r.Gone)),
        ["GET /api/runs/{run}/scenario"] = async (own, r) => await WriteAsync(
            r.Context, await own.Runs.ScenarioAsync(r.Run, r.Gone)),
        ["GET /api/runs/{run}/report"] = async (own, r) => await WriteAsync(
            r.Context, "application/octet-stream", await own.Runs.ReportAsync(r.Run, r.Text("with"), r.Gone)),
        ["POST /api/runs/{run}/forks"] = async (own, r) => await WriteAsync(
            r.Context, new { id = await own.Runs.ForkAsync(r.Run, await BodyAsync<ForkRequest>(r, "at and set")) }),
    };

    /// <summary>The methods and paths that are answered.</summary>
    public static IEnumerable<string> Routes => Answers.Keys;

    private WatchedRuns Runs => runs;

    private IReadOnlyList<string> Shown => shown;

    private StartPage Start =>
        start ?? throw new RequestException(StatusCodes.Status404NotFound, "This program has no start page.");

    /// <summary>Interrupts the forks that are still running.</summary>
    public ValueTask DisposeAsync() => runs.DisposeAsync();

    /// <summary>Answers a request.</summary>
    /// <param name="context">The request.</param>
    /// <param name="path">Its path below the page's address.</param>
    public async Task AnswerAsync(HttpContext context, string path)
    {
        try
        {
            string method = HttpMethods.IsGet(context.Request.Method) ? "GET"
                : HttpMethods.IsPost(context.Request.Method) ? "POST"
                : throw new RequestException(StatusCodes.Status405MethodNotAllowed, "Use GET or POST.");
            var request = new Request(context);
            (string route, request) = path.Split('/') switch
            {
                ["api", "runs", string id, string question] =>
                    ($"api/runs/{{run}}/{question}", request with { Run = id }),
                ["api", "scenarios", string name, string question] =>
                    ($"api/scenarios/{{scenario}}/{question}", request with { Scenario = name }),
                _ => (path, request),
            };
            await (Answers.TryGetValue($"{method} /{route}", out Func<RunRequests, Request, Task>? answer)
                ? answer(this, request)
                : throw new RequestException(StatusCodes.Status404NotFound, "Not found."));
        }
        catch (OperationCanceledException) when (context.RequestAborted.IsCancellationRequested)
        {
            // The page was closed.
        }
        catch (Exception e) when (!context.Response.HasStarted)
        {
            (int status, IReadOnlyList<string> messages) = Refusal(e);
            await RefuseAsync(context, status, messages);
        }
    }

    /// <summary>Answers with an error in words for users.</summary>
    public static Task RefuseAsync(HttpContext context, int status, params IReadOnlyList<string> messages)
    {
        context.Response.StatusCode = status;
        return WriteAsync(context, new { messages });
    }

    private static (int Status, IReadOnlyList<string> Messages) Refusal(Exception exception) => exception switch
    {
        RequestException e => (e.Status, e.Messages),
        BadHttpRequestException { StatusCode: StatusCodes.Status413PayloadTooLarge } =>
            (StatusCodes.Status413PayloadTooLarge, [$"A request is limited to {PageServer.MaxBody} bytes."]),
        BadHttpRequestException e => (e.StatusCode, [e.Message]),
        JsonException e => (StatusCodes.Status400BadRequest, [$"The request is not valid JSON: {e.Message}"]),
        RunNotFoundException => (StatusCodes.Status404NotFound, [exception.Message]),
        RunArchiveException => (StatusCodes.Status400BadRequest, [exception.Message]),
        StoreUnavailableException => (StatusCodes.Status503ServiceUnavailable, [exception.Message]),
        StoreException => (StatusCodes.Status500InternalServerError, [exception.Message]),
        _ => (
            StatusCodes.Status500InternalServerError,
            [$"This is a bug: {exception.GetType().Name}: {exception.Message}"]),
    };

    private static Task WriteAsync<T>(HttpContext context, T answer) =>
        context.Response.WriteAsJsonAsync(answer, Json, context.RequestAborted);

    private static Task WriteFileAsync(Request request, string type, string name) =>
        WriteAsync(request.Context, type, PageFiles.Read(name));

    private Task RunPageAsync(Request request) => WriteAsync(
        request.Context, Html, PageFiles.Html(JsonSerializer.Serialize(new { mode = "server", runs = shown })));

    private static Task<RunChoice> ChoiceAsync(Request request) =>
        BodyAsync<RunChoice>(request, "sliders, strategy or seed");

    private static async Task<T> BodyAsync<T>(Request request, string fields)
    {
        HttpContext context = request.Context;
        if (!context.Request.HasJsonContentType())
        {
            throw new RequestException(StatusCodes.Status415UnsupportedMediaType, "Send JSON as application/json.");
        }

        return await context.Request.ReadFromJsonAsync<T>(Json, context.RequestAborted)
            ?? throw new RequestException(StatusCodes.Status400BadRequest, $"Send an object with {fields}.");
    }

    /// <summary>Answers with a file, or that there is nothing new.</summary>
    private static async Task WriteAsync(HttpContext context, byte[]? file)
    {
        context.Response.StatusCode = file is null ? StatusCodes.Status204NoContent : StatusCodes.Status200OK;
        context.Response.ContentType = file is null ? null : "application/octet-stream";
        await context.Response.Body.WriteAsync(file ?? [], context.RequestAborted);
    }

    private static Task WriteAsync(HttpContext context, string type, string text)
    {
        context.Response.ContentType = type;
        return context.Response.WriteAsync(text, context.RequestAborted);
    }

    /// <summary>A request with its parameters.</summary>
    /// <param name="Context">The HTTP request.</param>
    /// <param name="Run">The id of the run in its path; empty without one.</param>
    /// <param name="Scenario">The name of the scenario in its path; empty without one.</param>
    private readonly record struct Request(HttpContext Context, string Run = "", string Scenario = "")
    {
        /// <summary>Cancelled when the page is closed.</summary>
        public CancellationToken Gone => Context.RequestAborted;

        /// <summary>A text; null if it is not given.</summary>
        public string? Text(string name) =>
            Context.Request.Query.TryGetValue(name, out StringValues found) ? found.ToString() : null;

        /// <summary>The size of a screen, within the sizes that screens have.</summary>
        public int Pixels(string name) => (int)Math.Clamp(Number(name), 100, 10_000);

        /// <summary>A number, at most <paramref name="max"/> in size.</summary>
        public double Number(string name, double max = 1e12) =>
            double.TryParse(Text(name), NumberStyles.Float, CultureInfo.InvariantCulture, out double number)
                && Math.Abs(number) <= max
                ? number
                : throw new RequestException(
                    StatusCodes.Status400BadRequest, string.Create(
                        CultureInfo.InvariantCulture,
                        $"{name}: found \"{Text(name)}\"; expected a number from {-max} to {max}"));
    }
}

/// <summary>A request cannot be fulfilled.</summary>
/// <param name="status">The HTTP status.</param>
/// <param name="messages">Why, in words for users.</param>
internal sealed class RequestException(int status, params IReadOnlyList<string> messages)
    : Exception(string.Join(' ', messages))
{
    public int Status => status;
    public IReadOnlyList<string> Messages => messages;
}

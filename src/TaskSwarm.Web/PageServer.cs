using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace TaskSwarm.Web;

/// <summary>
/// Serves the page on which runs are watched. It listens on the loopback interface only, and its address contains a
/// random token: other users of this machine, and pages of other origins in the user's browser, get no answer.
/// </summary>
internal sealed class PageServer : IAsyncDisposable
{
    /// <summary>Longest body of a request, in bytes.</summary>
    public const int MaxBody = 64 * 1024;

    private const int TokenDigits = 32;

    private readonly string _token = NewToken();
    private readonly RunRequests _runs;
    private HttpEndpoint _endpoint = null!;
    private string? _ticket = NewToken();

    private PageServer(RunRequests runs) => _runs = runs;

    public Uri Address => new(_endpoint.Address, $"{_token}/");

    /// <summary>An address that leads to the page once. The address with which a browser is started can be read by
    /// other users in the list of processes; after its use, this one is worthless to them.</summary>
    public Uri AddressForOnce => new(_endpoint.Address, _ticket);

    /// <summary>Starts the server.</summary>
    /// <param name="port">The TCP port; 0 selects any free port.</param>
    /// <param name="runs">Answers the page's requests; disposed with the server.</param>
    /// <exception cref="ListenException">The port cannot be used.</exception>
    public static async Task<PageServer> StartAsync(int port, RunRequests runs)
    {
        var server = new PageServer(runs);
        server._endpoint = await HttpEndpoint.StartAsync("127.0.0.1", port, MaxBody, server.AnswerAsync);
        return server;
    }

    /// <summary>Closes the port, and interrupts the forks that are still running; they can be resumed.</summary>
    public async ValueTask DisposeAsync()
    {
        await _endpoint.DisposeAsync();
        await _runs.DisposeAsync();
    }

    private static string NewToken() => RandomNumberGenerator.GetHexString(TokenDigits, lowercase: true);

    private async Task AnswerAsync(HttpContext context)
    {
        PageHeaders.Add(context.Response.Headers);
        string path = context.Request.Path.Value ?? "";
        int slash = path.IndexOf('/', Math.Min(1, path.Length));
        string token = path[Math.Min(1, path.Length)..(slash < 0 ? path.Length : slash)];
        if (slash < 0 && _ticket is string ticket && AreEqual(token, ticket)
            && Interlocked.CompareExchange(ref _ticket, null, ticket) == ticket)
        {
            context.Response.Redirect($"/{_token}/");
        }
        else if (slash < 0 || !AreEqual(token, _token))
        {
            context.Response.StatusCode = StatusCodes.Status404NotFound;
        }
        else if (Objection(context.Request) is string objection)
        {
            await RunRequests.RefuseAsync(context, StatusCodes.Status403Forbidden, objection);
        }
        else
        {
            await _runs.AnswerAsync(context, path[(slash + 1)..]);
        }
    }

    /// <summary>Compares in constant time, so that response times do not reveal a part of the token.</summary>
    private static bool AreEqual(string given, string expected) => CryptographicOperations.FixedTimeEquals(
        Encoding.UTF8.GetBytes(given), Encoding.UTF8.GetBytes(expected));

    /// <summary>Why a request does not come from the page itself; null if it does. A name of another host that leads to
    /// this machine (DNS rebinding) would give its pages access.</summary>
    private string? Objection(HttpRequest request)
    {
        HostString host = request.Host;
        if (host.Host is not ("127.0.0.1" or "[::1]" or "localhost") || (host.Port ?? 80) != _endpoint.Address.Port)
        {
            return $"Open this page as localhost:{_endpoint.Address.Port}.";
        }

        StringValues origin = request.Headers.Origin, site = request.Headers["Sec-Fetch-Site"];
        bool isOwn = origin.Count == 0 ? !HttpMethods.IsPost(request.Method) : origin == $"http://{host}";
        return isOwn && (site.Count == 0 || site == "same-origin" || site == "none")
            ? null
            : "Only the page itself may ask this.";
    }
}

/// <summary>The headers of every answer.</summary>
internal static class PageHeaders
{
    private static readonly KeyValuePair<string, StringValues>[] All =
    [
        // Nothing from elsewhere, and no inline scripts or styles.
        new("Content-Security-Policy", "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
            + "img-src 'self' data: blob:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"),
        new("X-Content-Type-Options", "nosniff"),
        new("Referrer-Policy", "no-referrer"),
        new("Cache-Control", "no-store"),
        new("Cross-Origin-Resource-Policy", "same-origin"),
        new("Cross-Origin-Opener-Policy", "same-origin"),
    ];

    public static void Add(IHeaderDictionary headers)
    {
        foreach ((string name, StringValues value) in All)
        {
            headers[name] = value;
        }
    }
}

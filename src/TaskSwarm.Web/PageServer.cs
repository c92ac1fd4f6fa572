using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace TaskSwarm.Web;

/// <summary>
/// Serves the page on which runs are watched. It listens on the loopback interface only, and its address contains a
/// random token: other users of this machine, and pages of other origins in the user's browser, get no answer.
/// </summary>
internal sealed class PageServer(RunRequests runs) : IAsyncDisposable
{
    /// <summary>Longest body of a request, in bytes.</summary>
    public const int MaxBody = 64 * 1024;

    private const int TokenDigits = 32;

    private readonly string _token = NewToken();
    private HttpEndpoint _endpoint = null!;
    private string? _ticket = NewToken();

    public Uri Address => new(_endpoint.Address, $"{_token}/");

    /// <summary>An address that leads to the page once. The address with which a browser is started can be read by
    /// other users in the list of processes; after its use, this one is worthless to them.</summary>
    public Uri AddressForOnce => new(_endpoint.Address, _ticket);

    /// <summary>Listens on a TCP port, any free one for 0. The requests are disposed with the server.</summary>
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
        await runs.DisposeAsync();
    }

    private static string NewToken() => RandomNumberGenerator.GetHexString(TokenDigits, lowercase: true);

    private async Task AnswerAsync(HttpContext context)
    {
        AddHeaders(context.Response.Headers);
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
            await runs.AnswerAsync(context, path[(slash + 1)..]);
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

        StringValues origin = request.Headers.Origin;
        StringValues site = request.Headers["Sec-Fetch-Site"];
        bool isOwn = origin.Count == 0 ? !HttpMethods.IsPost(request.Method) : origin == $"http://{host}";
        return isOwn && (site.Count == 0 || site == "same-origin" || site == "none")
            ? null
            : "Only the page itself may ask this.";
    }

    /// <summary>The headers of every answer.</summary>
    private static void AddHeaders(IHeaderDictionary headers)
    {
        // Nothing from elsewhere, and no inline scripts or styles.
        headers.ContentSecurityPolicy = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
            + "img-src 'self' data: blob:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
        headers.XContentTypeOptions = "nosniff";
        headers["Referrer-Policy"] = "no-referrer";
        headers.CacheControl = "no-store";
        headers["Cross-Origin-Resource-Policy"] = "same-origin";
        headers["Cross-Origin-Opener-Policy"] = "same-origin";
    }
}

using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace TaskSwarm.Web;

/// <summary>A TCP port that answers HTTP requests. It writes no logs, so addresses with secrets stay secret.</summary>
/// <remarks>
/// Robust against arbitrary clients: request line and headers are limited to 4 and 8 KiB, bodies to a size that the
/// caller sets, and a request must arrive within 5 s. Above 256 connections the oldest is closed, so that requests are
/// answered however many connections are open.
/// </remarks>
internal sealed class HttpEndpoint(KestrelServer server) : IAsyncDisposable
{
    private const int MaxConnections = 256;

    private static readonly TimeSpan RequestTime = TimeSpan.FromSeconds(5);

    /// <summary>The endpoint's address, such as <c>http://127.0.0.1:8080</c>.</summary>
    public Uri Address => new(server.Features.GetRequiredFeature<IServerAddressesFeature>().Addresses.First());

    /// <summary>Listens on an address or a name of this machine, or on all (<c>*</c>), for requests with bodies of at
    /// most <paramref name="maxBody"/> bytes. With an IP address, port 0 selects any free one.</summary>
    /// <exception cref="ListenException">The address or port cannot be used.</exception>
    public static async Task<HttpEndpoint> StartAsync(string host, int port, long maxBody, RequestDelegate answer)
    {
        KestrelServerOptions options = Limited(maxBody);
        var connections = new ConnectionLimit(MaxConnections);
        void Configure(ListenOptions listen)
        {
            listen.Protocols = HttpProtocols.Http1;
            listen.Use(connections.Apply);
        }

        var kestrel = new KestrelServer(
            Options.Create(options),
            new SocketTransportFactory(Options.Create(new SocketTransportOptions()), NullLoggerFactory.Instance),
            NullLoggerFactory.Instance);
        var endpoint = new HttpEndpoint(kestrel);
        try
        {
            await ListenAsync(options, host, port, Configure);
            await kestrel.StartAsync(new Application(answer), CancellationToken.None);
            return endpoint;
        }
        catch (Exception e) when (e is IOException or SocketException)
        {
            await endpoint.DisposeAsync();
            throw new ListenException(
                $"cannot listen on {host}:{port} ({(e.InnerException ?? e).Message.TrimEnd('.')})", e);
        }
    }

    public async ValueTask DisposeAsync()
    {
        // Do not wait for open connections.
        await server.StopAsync(new CancellationToken(canceled: true));
        server.Dispose();
    }

    private static KestrelServerOptions Limited(long maxBody)
    {
        var options = new KestrelServerOptions { AddServerHeader = false };
        options.Limits.MaxRequestLineSize = 4096;
        options.Limits.MaxRequestHeadersTotalSize = 8192;
        options.Limits.MaxRequestHeaderCount = 50;
        options.Limits.MaxRequestBodySize = maxBody;
        options.Limits.MaxRequestBufferSize = 16_384;
        options.Limits.RequestHeadersTimeout = RequestTime;
        // Prometheus scrapes every 15 to 60 s, with a new connection each time.
        options.Limits.KeepAliveTimeout = RequestTime;
        return options;
    }

    private static async Task ListenAsync(
        KestrelServerOptions options, string host, int port, Action<ListenOptions> configure)
    {
        switch (host)
        {
            case "*":
                options.ListenAnyIP(port, configure);
                break;
            case "localhost":
                options.ListenLocalhost(port, configure);
                break;
            default:
                foreach (IPAddress address in await Dns.GetHostAddressesAsync(host))
                {
                    options.Listen(address, port, configure);
                }

                break;
        }
    }

    /// <summary>Passes requests to a delegate. A complete web host would also read settings, write logs, and handle
    /// signals.</summary>
    private sealed class Application(RequestDelegate answer) : IHttpApplication<HttpContext>
    {
        public HttpContext CreateContext(IFeatureCollection contextFeatures) => new DefaultHttpContext(contextFeatures);

        public Task ProcessRequestAsync(HttpContext context) => answer(context);

        public void DisposeContext(HttpContext context, Exception? exception)
        {
        }
    }

    /// <summary>Closes the oldest connection when there are too many. Kestrel's own limit rejects new ones, so that
    /// idle connections could block probes.</summary>
    private sealed class ConnectionLimit(int max)
    {
        private ImmutableList<ConnectionContext> _open = [];

        public ConnectionDelegate Apply(ConnectionDelegate next) => async connection =>
        {
            ConnectionContext? oldest = null;
            ImmutableInterlocked.Update(ref _open, open =>
            {
                oldest = open.Count < max ? null : open[0];
                return (oldest is null ? open : open.RemoveAt(0)).Add(connection);
            });

            oldest?.Abort(new ConnectionAbortedException("Too many connections."));
            try
            {
                await next(connection);
            }
            finally
            {
                ImmutableInterlocked.Update(ref _open, open => open.Remove(connection));
            }
        };
    }
}

/// <summary>An address or a port cannot be used. The message is for users.</summary>
internal sealed class ListenException(string message, Exception? innerException = null)
    : Exception(message, innerException);

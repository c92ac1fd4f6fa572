using System.Security.Cryptography;
using Microsoft.Extensions.Configuration;
using OpenTelemetry.Exporter;

namespace TaskSwarm.Hosting.Telemetry;

/// <summary>
/// Traces or metrics, with the variables that say where and how they are sent. As OpenTelemetry specifies for OTLP
/// exporters, a variable of one signal takes precedence over the common one, and its endpoint is used as it is.
/// </summary>
/// <remarks>The SDK's exporters for a single signal read only the common variables. So each gets a configuration in
/// which the signal's own stand in their place.</remarks>
/// <param name="Name">The signal, for messages.</param>
/// <param name="Endpoint">The variable for its URL.</param>
/// <param name="Exporter">The variable that turns it off.</param>
internal sealed record OtlpSignal(string Name, string Endpoint, string Exporter)
{
    public const string CommonEndpoint = "OTEL_EXPORTER_OTLP_ENDPOINT";

    private const string CommonProtocol = "OTEL_EXPORTER_OTLP_PROTOCOL";
    private const string Http = "http/protobuf";
    private const int GrpcPort = 4317;

    public static OtlpSignal Traces { get; } =
        new("traces", "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "OTEL_TRACES_EXPORTER");

    public static OtlpSignal Metrics { get; } =
        new("metrics", "OTEL_EXPORTER_OTLP_METRICS_ENDPOINT", "OTEL_METRICS_EXPORTER");

    /// <summary>Whether the environment names a collector for the signal, and does not turn it off.</summary>
    public bool HasCollector => (Variable(Endpoint) ?? Variable(CommonEndpoint)) is not null
        && !"none".Equals(Variable(Exporter), StringComparison.OrdinalIgnoreCase);

    /// <summary>Starts the signal's export.</summary>
    /// <param name="note">Told of variables with wrong values.</param>
    /// <param name="build">Makes the provider from its configuration and a last change to its exporter's options.
    /// </param>
    /// <returns>The provider; null without a collector, or if the variables cannot be used.</returns>
    public T? Start<T>(Action<string> note, Func<IConfiguration, Action<OtlpExporterOptions>, T> build)
        where T : class
    {
        if (!HasCollector)
        {
            return null;
        }

        string source = Variable(Endpoint) is null ? CommonEndpoint : Endpoint;
        if (!Uri.TryCreate(Variable(source), UriKind.Absolute, out Uri? url) || url.Scheme is not ("http" or "https"))
        {
            note($"no {Name} are sent, since {source} is not a URL such as http://localhost:4318.");
            return null;
        }

        IConfiguration variables = Variables();
        string protocol = variables[CommonProtocol]?.ToLowerInvariant() ?? (url.Port == GrpcPort ? "grpc" : Http);
        if (protocol is not ("grpc" or Http))
        {
            note($"{Name} are sent as {Http}, since the protocol '{protocol}' is not supported; the other is grpc.");
            protocol = Http;
        }

        variables[CommonProtocol] = protocol;
        try
        {
            // The exporter appends the signal's path only to an endpoint that it has read itself.
            return build(variables, source == Endpoint ? options => options.Endpoint = url : static _ => { });
        }
        catch (Exception e) when (e is ArgumentException or FormatException or InvalidOperationException
            or IOException or CryptographicException)
        {
            note($"no {Name} are sent, since a variable OTEL_... is wrong: {e.Message}");
            return null;
        }
    }

    private IConfiguration Variables()
    {
        string own = PrefixOf(Endpoint);
        IConfiguration variables = new ConfigurationBuilder().AddInMemoryCollection().Build();
        foreach (string name in Environment.GetEnvironmentVariables().Keys.Cast<string>()
            .Where(name => name.StartsWith("OTEL_", StringComparison.Ordinal) && Variable(name) is not null)
            .OrderBy(name => name.StartsWith(own, StringComparison.Ordinal)))
        {
            variables[name] = Variable(name);
            variables[name.Replace(own, PrefixOf(CommonEndpoint), StringComparison.Ordinal)] = Variable(name);
        }

        return variables;
    }

    private static string PrefixOf(string variable) => variable[..(variable.LastIndexOf('_') + 1)];

    /// <summary>A variable; an empty one counts as not set.</summary>
    private static string? Variable(string name) =>
        Environment.GetEnvironmentVariable(name)?.Trim() is { Length: > 0 } value ? value : null;
}

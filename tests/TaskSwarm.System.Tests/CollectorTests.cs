using System.Diagnostics;
using Shouldly;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>The variables of OpenTelemetry's OTLP exporter, which a process reads from its environment.</summary>
public sealed class CollectorTests
{
    [Fact]
    public async Task A_variable_of_one_signal_takes_precedence_and_its_endpoint_is_used_as_it_is()
    {
        using var common = new OtlpReceiver();
        using var own = new OtlpReceiver();

        string said = await RunAsync(
            ("OTEL_EXPORTER_OTLP_ENDPOINT", common.Url + "/base"),
            ("OTEL_EXPORTER_OTLP_HEADERS", "key=for%20all"),
            ("OTEL_EXPORTER_OTLP_PROTOCOL", "grpc"),
            ("OTEL_EXPORTER_OTLP_METRICS_PROTOCOL", "http/json"),
            ("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", own.Url + "/spans"),
            ("OTEL_EXPORTER_OTLP_TRACES_HEADERS", "key=traces"),
            ("OTEL_EXPORTER_OTLP_TRACES_PROTOCOL", "http/protobuf"));

        common.Requests.ShouldBe([("/base/v1/metrics", "for all")]);
        own.Requests.ShouldBe([("/spans", "traces")]);
        said.ShouldContain("note: metrics are sent as http/protobuf, since the protocol 'http/json' is not supported");
    }

    private static async Task<string> RunAsync(params (string Name, string Value)[] variables)
    {
        var start = new ProcessStartInfo(
            "dotnet", [Repository.Program, "run", "three-tasks", "--store", "none", "--host", "sequential"])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach ((string name, string value) in variables)
        {
            start.Environment[name] = value;
        }

        using Process process = Process.Start(start)!;
        string[] said = await Task.WhenAll(
            process.StandardError.ReadToEndAsync(), process.StandardOutput.ReadToEndAsync());
        await process.WaitForExitAsync();
        process.ExitCode.ShouldBe(0, said[0]);
        return said[0];
    }
}

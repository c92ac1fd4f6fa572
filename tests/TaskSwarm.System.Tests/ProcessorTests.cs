using System.Diagnostics;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics.X86;
using Shouldly;
using TaskSwarm.Kernel.Random;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>Runs have the same digests and metrics on other processors. There, this assembly is started as a program
/// that makes all runs, since an emulator spends most of its time on compiling what they share.</summary>
public sealed class ProcessorTests
{
    /// <summary>The models are tiny, because fused multiply-add is slow in software.</summary>
    internal static readonly string[] Runs =
    [
        "assignment/bundles.yaml --strategy annealing --set allocation.effort=0.1",
        "content-delivery/edge-caches.yaml --duration 1min",
        "foraging/learning.yaml --set learning.episodes=32 --set learning.hidden=[8]",
        "formation-flight/v-formation.yaml",
        "logistics/city-couriers.yaml --duration 3h --set reauction.rounds=20",
        "manufacturing/factory-day.yaml --duration 3h",
        "model-collaboration/poisoned.yaml --set model.hidden=[4] --set collaboration.rounds=1"
            + " --set collaboration.epochs=1",
        "serving/burst-and-failure.yaml --duration 2min",
        "traffic/crossing.yaml",
        "workflow/map-reduce-stragglers.yaml",
    ];

    private static readonly Lazy<string[]> Here = new(() => [.. FunctionBits(), .. Runs.Select(Outcome)]);

    [Fact]
    public void Every_kind_is_compared() =>
        Runs.Select(run => run.Split('/')[0]).ShouldBe(Shipped.Kinds.Select(kind => kind.Name), ignoreOrder: true);

    [SkippableFact]
    [Trait("Category", "Exhaustive")]
    public Task Runs_are_the_same_on_Arm()
    {
        string? folder = Environment.GetEnvironmentVariable("TASKSWARM_ARM");
        Skip.If(folder is null, "no emulator: run .ci/install-arm FOLDER, and set TASKSWARM_ARM to the folder");
        return ShouldAgreeAsync("Arm64", new ProcessStartInfo(Path.Combine(folder, "dotnet")));
    }

    [SkippableFact]
    public Task Runs_are_the_same_on_x64_without_FMA_and_AVX()
    {
        Skip.IfNot(Fma.IsSupported, "this processor is no x64 with FMA");
        var start = new ProcessStartInfo("dotnet");
        start.Environment["DOTNET_EnableAVX"] = "0";
        start.Environment["GLIBC_TUNABLES"] = "glibc.cpu.hwcaps=-AVX,-AVX2,-FMA,-FMA4";
        return ShouldAgreeAsync("X64", start);
    }

    /// <summary>What the other processor runs.</summary>
    internal static void PrintOutcomes()
    {
        Console.WriteLine($"{RuntimeInformation.ProcessArchitecture}{(Fma.IsSupported ? " with FMA" : "")}");
        Array.ForEach(Here.Value, Console.WriteLine);
    }

    private static async Task ShouldAgreeAsync(string processor, ProcessStartInfo start)
    {
        string[] expected = [processor, .. Here.Value];
        start.ArgumentList.Add(typeof(ProcessorTests).Assembly.Location);
        start.RedirectStandardOutput = start.RedirectStandardError = true;
        using Process process = Process.Start(start)!;
        using var hang = new CancellationTokenSource(TimeSpan.FromMinutes(15));
        using CancellationTokenRegistration kill = hang.Token.Register(process.Kill);

        string[] said =
            await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync();

        process.ExitCode.ShouldBe(0, said[1]);
        Assert.Equal(expected, said[0].TrimEnd().Split(Environment.NewLine));
    }

    private static string Outcome(string arguments)
    {
        TaskSwarmProcess.Ended run =
            InProcess.Run($"run scenarios/{arguments} --store none --host sequential --format json".Split(' '));
        run.Code.ShouldBe(0, run.Error);
        return $"{arguments}: {run.Digest} {run.Json["metrics"]!.ToJsonString()}";
    }

    /// <summary>A digest rounds its numbers, and so would hide most differences in the last bit.</summary>
    private static IEnumerable<string> FunctionBits()
    {
        foreach (MethodInfo function in typeof(StableMath).GetMethods(BindingFlags.Public | BindingFlags.Static)
            .OrderBy(function => function.Name, StringComparer.Ordinal))
        {
            var random = new RandomStream(1, function.Name, "arguments");
            double Draw() => Math.ScaleB(random.NextNormal(), random.NextInt(16) - 8);
            ulong hash = 0;
            for (int i = 0, count = function.GetParameters().Length; i < 10_000; i++)
            {
                object result = function.Invoke(null, count == 1 ? [Draw()] : [Draw(), Draw()])!;
                double[] values = result is (double sin, double cos) ? [sin, cos] : [(double)result];
                foreach (double value in values)
                {
                    hash = StableHash.Combine(hash, BitConverter.DoubleToUInt64Bits(value));
                }
            }

            yield return $"{function.Name}: {hash:x}";
        }
    }
}

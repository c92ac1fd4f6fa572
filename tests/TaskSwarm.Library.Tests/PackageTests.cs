using System.IO.Compression;
using System.Runtime.InteropServices;
using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.Tests;
using Xunit;

namespace TaskSwarm.Library.Tests;

/// <summary>Follows the manual like a user who has only the SDK: in an empty home folder.</summary>
public sealed class PackageTests : IDisposable
{
    private readonly Stranger _stranger = new();

    public void Dispose() => _stranger.Dispose();

    [SkippableFact]
    [Trait("Category", "Long")]
    public async Task A_stranger_can_use_all_packages()
    {
        string[] commands = Stranger.CommandsUnder("Make the packages");

        // The build of the solution has made all that the packages contain, unless only this project was built.
        bool isBuilt = Directory.Exists(WorkingCopy.PathOf("samples/Templates/obj/Release"));
        string reuse = isBuilt && !TestExtent.IsAll ? "--no-restore -p:BuildProjectReferences=false" : "";
        foreach (string pack in commands[..^1])
        {
            await Stranger.OwnerTypesAsync($"{pack} {reuse} -o '{_stranger.PathOf("artifacts/packages")}' "
                + $"-p:ToolPackageRuntimeIdentifiers={RuntimeInformation.RuntimeIdentifier}");
        }

        CheckLicences();
        await _stranger.WriteNuGetConfigAsync();
        await _stranger.TypeAsync(commands[^1]);
        await TryLibraryAsync();
        string told = await _stranger.TypeAsync(Stranger.CommandsUnder("The command"));
        told.ShouldContain("my-town completed");
        (told.Split("three-tasks completed").Length - 1).ShouldBe(2, told);
        (await _stranger.TypeAsync(Stranger.CommandsUnder("Update and remove"))).ShouldContain("0.4.0+");
        await TryTemplatesAsync();

        // Each of these builds a program, and starts it without native code. The system tests run the same sources.
        if (TestExtent.IsAll)
        {
            await TryProtocolAsync();
            await TryBidAsync();
            await TryOtherTemplatesAsync();
            await TryTutorialAsync();
            await TryAllCommandsAsync();
        }
    }

    private void CheckLicences()
    {
        foreach (string package in Directory.GetFiles(_stranger.PathOf("artifacts/packages"), "*.nupkg"))
        {
            using ZipArchive archive = ZipFile.OpenRead(package);
            string[] files = [.. archive.Entries.Select(entry => entry.FullName)];
            files.ShouldContain("LICENSE", package);
            files.ShouldContain("THIRD-PARTY-NOTICES.txt", package);
            Implies(files, "/TaskSwarm.Reports.dll", "licenses/DejaVuSans/LICENSE");
            Implies(files, "/Microsoft.ML.OnnxRuntime.dll", "licenses/Microsoft.ML.OnnxRuntime/ThirdPartyNotices.txt");
            Implies(files, "/ScottPlot.dll", "licenses/ScottPlot/NOTICES.txt");
        }

        static void Implies(string[] files, string code, string licence)
        {
            if (files.Any(file => file.EndsWith(code, StringComparison.Ordinal)))
            {
                files.ShouldContain(file => file.EndsWith(licence, StringComparison.Ordinal), licence);
            }
        }
    }

    /// <summary>The example in the library's README.</summary>
    private async Task TryLibraryAsync()
    {
        // File-based programs use ahead-of-time compilation by default, which rules out run-time code generation.
        string program = Stranger.ProgramOf("src/TaskSwarm/README.md").Replace(
            ".Summary", ".Summary + System.Runtime.CompilerServices.RuntimeFeature.IsDynamicCodeCompiled",
            StringComparison.Ordinal);
        await File.WriteAllTextAsync(_stranger.PathOf("couriers.cs"), program);

        string output = await _stranger.TypeAsync("dotnet run couriers.cs");
        output.ShouldContain("500 of 500 done");
        output.ShouldContain("seed 42True");
    }

    private async Task TryTemplatesAsync()
    {
        await _stranger.TypeAsync(Stranger.CommandsUnder("Projects"));
        (await RunProjectAsync("Hospital", "run Hospital/depot.yaml"))
            .ShouldContain("kind      hospital, strategy contract-net");
    }

    private async Task TryOtherTemplatesAsync()
    {
        (await RunProjectAsync("Town", "")).ShouldContain("145 Delivered");
        (await RunProjectAsync("Best", "run Best/city-couriers.yaml --strategy regret-insertion"))
            .ShouldContain("64 of 64 done");
    }

    private Task<string> RunProjectAsync(string name, string args) => _stranger.TypeAsync(
        $"dotnet build {name} -warnaserror", $"dotnet run --no-build --project {name} -- {args}");

    /// <summary>The tutorial's program of one file.</summary>
    private async Task TryTutorialAsync()
    {
        const string Tutorial = "docs/agents/own-agents.md";
        const string Step = "Add a strategy";
        await File.WriteAllTextAsync(_stranger.PathOf("cheapest.cs"), Stranger.ProgramUnder(Step, Tutorial));
        (await _stranger.TypeAsync(Stranger.CommandsUnder(Step, Tutorial))).ShouldContain("cheapest-first");
    }

    private async Task TryProtocolAsync()
    {
        File.Copy(WorkingCopy.PathOf("scenarios", "assignment", "twenty-targets.yaml"), _stranger.PathOf("some.yaml"));
        await File.WriteAllTextAsync(_stranger.PathOf("cbaa.cs"), Stranger.ProgramOf("docs/agents/own-protocol.md"));
        (await _stranger.TypeAsync("dotnet run cbaa.cs -- compare some.yaml --strategies my-cbaa,cbaa"))
            .ShouldContain("2 strategies with 10 seeds each, 20 runs");
    }

    private async Task TryBidAsync()
    {
        await File.WriteAllTextAsync(_stranger.PathOf("spare.cs"), Stranger.ProgramOf("docs/agents/own-bid.md"));
        (await _stranger.TypeAsync("dotnet run spare.cs -- run electric-vans --strategy spare-battery --store none"))
            .ShouldContain("electric-vans completed");
        await _stranger.TypeAsync("dotnet run spare.cs -- new logistics vans.yaml");
        async Task<string> DigestAsync(string host) => JsonNode.Parse(await _stranger.TypeAsync(
            $"dotnet run spare.cs -- run vans.yaml --strategy spare-battery --format json {host}"))!["digest"]!
            .GetValue<string>();

        (await DigestAsync("--nodes 2")).ShouldBe(await DigestAsync("--workers 2"));
    }

    /// <summary>The sample Warehouse as one file, with the commands of <c>taskswarm</c>.</summary>
    private async Task TryAllCommandsAsync()
    {
        string program = await File.ReadAllTextAsync(WorkingCopy.PathOf("samples", "Warehouse", "Program.cs"));
        await File.WriteAllTextAsync(_stranger.PathOf("warehouse.cs"), "#:package TaskSwarm.App@0.4.0\n" + program);
        File.Copy(WorkingCopy.PathOf("samples", "Warehouse", "depot.yaml"), _stranger.PathOf("depot.yaml"));

        (await WarehouseAsync("validate depot.yaml")).ShouldContain("valid (warehouse, 9 agents");
        (await WarehouseAsync("schema")).ShouldContain("how many people fetch orders");
        JsonNode run = JsonNode.Parse(
            await WarehouseAsync("run depot.yaml --nodes 3 --set orders=40 --plot run.png --format json"))!;
        File.Exists(_stranger.PathOf("run.png")).ShouldBeTrue();
        string id = run["run"]!.GetValue<string>();
        (await WarehouseAsync($"replay {id} --verify")).ShouldContain(run["digest"]!.GetValue<string>());
        (await WarehouseAsync($"fork {id} --at 1min --set 'faults[0].at=90s'")).ShouldContain("40 of 40 done");
        (await WarehouseAsync($"fork {id} --at 1min --set speed=2m/s")).ShouldContain("40 of 40 done");
        await WarehouseAsync($"export {id} --out picks.txt");
        (await File.ReadAllTextAsync(_stranger.PathOf("picks.txt"))).ShouldContain("order-40: picker-");
        (await WarehouseAsync($"explain {id} --agent picker-3")).ShouldContain("picker-3");
        (await WarehouseAsync($"replay {id} --task order-40")).ShouldContain("fetches order-40");
        string comparison = await WarehouseAsync("compare depot.yaml --strategies lp,cheapest-first --seeds 1..2");
        comparison.ShouldContain("cheapest-first");
        comparison.ShouldContain("distance walked");
    }

    private Task<string> WarehouseAsync(string args) => _stranger.TypeAsync($"dotnet run warehouse.cs -- {args}");
}

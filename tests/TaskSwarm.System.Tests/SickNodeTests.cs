using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Text.Json.Nodes;
using Shouldly;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>Node processes whose workers fail.</summary>
public sealed class SickNodeTests : JobCluster
{
    private const long SmallHeap = 100 << 20;

    [Fact]
    [Trait("Category", "Exhaustive")]
    public void Nodes_whose_workers_crash_or_are_of_another_build_fail_no_trial_and_are_shown_as_left_out()
    {
        _ports = [Ports.Free(), Ports.Free(), Ports.Free()];
        string[] names = Seeds.Split(',');
        (string damaged, string replaced) = (CopyProgram("damaged"), CopyProgram("replaced"));
        Start(_ports[0]);
        StartFrom(damaged, _ports[1], heapBytes: null);
        StartFrom(replaced, _ports[2], heapBytes: null);
        UntilUp(3);
        Replace(damaged, [1, 2, 3]);
        Replace(replaced, AnotherBuildOf(replaced));
        string[] sweep = ["sweep", Chain, "--set", "allocation.effort=0.01", "--seeds", "1..40", "--format", "json"];

        TaskSwarmProcess.Ended ended = OnCluster(sweep);

        ended.Output.ShouldBe(InProcess.Run(sweep).Output, ended.Error);
        ended.Error.ShouldContain($"Node {names[1]} is left out: its workers exit with code ");
        ended.Error.ShouldContain($"Node {names[2]} is left out: its files were replaced by those of another build");
        JsonObject listed = List("last");
        listed["trials"]!.AsArray().Select(trial => $"{trial!["node"]}").Distinct().ShouldBe([names[0]]);
        $"{listed["trials"]![0]!["build"]}".ShouldContain(", build ");
        listed["trials"]!.AsArray().ShouldAllBe(trial => (int)trial!["attempts"]! == 1);
        listed["notes"]!.AsArray().Count.ShouldBe(2);
        Until(() => OnCluster("cluster", "status").Output.Split("  left out of jobs: ").Length == 3);
        OnCluster("cluster", "status").Output.ShouldMatch(@"\ncoordinator 127\.0\.0\.1:\d+\s+no store\s");
    }

    [Fact]
    [Trait("Category", "Exhaustive")]
    public void A_trial_that_runs_out_of_memory_fails_alone_and_is_retried_on_a_node_that_has_more()
    {
        string file = Path.Combine(_folder, "flock.yaml");
        File.WriteAllText(file, """
            taskswarm: 1
            kind: formation-flight
            name: flock
            duration: 20ms
            drones: { count: 5, start: { at: [0, 0, 50], spacing: 50m } }
            control: { law: flocking }
            flock: { arena: 20km }
            """);
        TaskSwarmProcess small = StartFrom(Repository.Program, _ports[0], SmallHeap);

        TaskSwarmProcess.Ended ended =
            OnCluster("sweep", file, "--set", "drones.count=5,60000,6", "--seeds", "1", "--format", "json");
        int large = Ports.Free();
        Start(large);
        UntilUp(2);
        OnCluster("jobs", "retry", "last").Output.ShouldStartWith("retrying 1 trial of ");

        ended.Error.ShouldContain($"drones.count=60000, seed 1: out of memory in two attempts on {Seeds}");
        ended.Error.ShouldContain("with 100 MB of heap; give the node more memory");
        (ended.Code, (int)ended.Json["completed"]!, small.HasEnded(TimeSpan.Zero)).ShouldBe((1, 2, false));
        ((int)OnCluster("jobs", "attach", "last", "--format", "json").Json["completed"]!).ShouldBe(3);
        $"{List("last")["trials"]![1]!["node"]}".ShouldBe($"127.0.0.1:{large}");
    }

    /// <summary>As an update does it, so that the running process keeps the file that it has opened.</summary>
    private static void Replace(string file, byte[] content)
    {
        File.Delete(file);
        File.WriteAllBytes(file, content);
    }

    /// <summary>The same code, with the id that the compiler would give another.</summary>
    private static byte[] AnotherBuildOf(string assembly)
    {
        byte[] bytes = File.ReadAllBytes(assembly);
        using var file = new PEReader(new MemoryStream(bytes));
        MetadataReader metadata = file.GetMetadataReader();
        byte[] id = metadata.GetGuid(metadata.GetModuleDefinition().Mvid).ToByteArray();
        for (int at; (at = bytes.AsSpan().IndexOf(id)) >= 0;)
        {
            bytes[at] ^= 1;
        }

        return bytes;
    }

    /// <returns>The program's own assembly, in a folder with links to its other files.</returns>
    private string CopyProgram(string name)
    {
        string folder = Directory.CreateDirectory(Path.Combine(_folder, name)).FullName;
        foreach (string entry in Directory.GetFileSystemEntries(Path.GetDirectoryName(Repository.Program)!))
        {
            File.CreateSymbolicLink(Path.Combine(folder, Path.GetFileName(entry)), entry);
        }

        string program = Path.Combine(folder, Path.GetFileName(Repository.Program));
        Replace(program, File.ReadAllBytes(Repository.Program));
        return program;
    }
}

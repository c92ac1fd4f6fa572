using Shouldly;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests;
using Xunit;

namespace TaskSwarm.Cluster.Tests;

/// <summary>Members of different versions never compute one run.</summary>
public sealed class VersionTests
{
    private static readonly TimeSpan WaitLimit = TimeSpan.FromSeconds(60);
    private static readonly ProgramVersion Later = new("0.3.0+beef", "0badc0de");

    [Theory]
    [InlineData("0.3.0+beef", "0badc0de", true)]
    [InlineData("0.3.0", "0badc0de", true)]
    [InlineData("0.3.0+beef", "12345678", false)]
    [InlineData("0.3.0+cafe", "0badc0de", false)]
    [InlineData("0.3.0", null, false)]
    public void Versions_suit_each_other_if_source_and_any_commit_agree(string name, string? source, bool suits)
    {
        var other = new ProgramVersion(name, source);

        (Later.Suits(other), other.Suits(Later)).ShouldBe((suits, suits));
    }

    [Theory]
    [InlineData("0123456789abcdef", true)]
    [InlineData("fedcba9876543210", false)]
    [InlineData(null, true)]
    public void A_program_suits_its_own_build_and_the_tool_without_a_program(string? program, bool suits)
    {
        ProgramVersion one = Later with { Program = "0123456789abcdef" };
        var other = ProgramVersion.Read((Later with { Program = program }).Announcement);

        (other.Program, one.Suits(other), other.Suits(one)).ShouldBe((program, suits, suits));
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_node_on_another_release_of_dotnet_is_refused_and_a_command_there_can_only_ask()
    {
        await using var node = ClusterNode.Start(new ClusterSettings(), Shipped.Loader, Serilog.Core.Logger.None);
        await node.Up.WaitAsync(WaitLimit);
        var other = new ClusterSettings
        {
            SeedNodes = [node.Seed],
            Version = ProgramVersion.Own with { Runtime = "99.0" },
        };
        await using var stranger = ClusterNode.Start(other, Shipped.Loader, Serilog.Core.Logger.None);
        await using var client = ClusterClient.Start(other);

        await stranger.Ended.WaitAsync(WaitLimit);
        JobNews? news = await client.AskQueueAsync(new CancelJob("none"), WaitLimit, static _ => { }, default);

        news.ShouldNotBeNull();
        string both = $@"\.NET {Environment.Version.Major}\.0.*, and this is version .*\.NET 99\.0";
        stranger.Refusal.ShouldNotBeNull().ShouldMatch(both);
        client.VersionObjection().ShouldNotBeNull().ShouldMatch(both);
    }

    [Fact]
    public void The_trials_of_a_job_do_not_go_on_under_another_release_of_dotnet()
    {
        string own = TrialVersion.Of(Shipped.Loader, "workflow");
        string former = own.Replace($".NET {Environment.Version.Major}.0", ".NET 10.0", StringComparison.Ordinal);

        (TrialVersion.Suits(own, own), TrialVersion.Suits(own, former)).ShouldBe((true, false));
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_node_and_a_client_of_another_version_are_refused_with_both_versions()
    {
        var warnings = new Warnings();
        await using var node = ClusterNode.Start(new ClusterSettings(), Shipped.Loader, warnings.Log);
        await node.Up.WaitAsync(WaitLimit);
        var later = new ClusterSettings { SeedNodes = [node.Seed], Version = Later };
        await using var stranger = ClusterNode.Start(later, Shipped.Loader, Serilog.Core.Logger.None);
        await using var client = ClusterClient.Start(later);
        ScenarioResult loaded = Shipped.Loader.LoadFile(
            WorkingCopy.PathOf("scenarios", "workflow", "three-tasks.yaml"), ScenarioOverrides.None);
        var order = new RunOrder(
            "run-1", "a.yaml", loaded.Document, loaded.Companions, null, 0, 1, 1, 2, Later.Name, "run", false);

        ClusterRunOutcome outcome =
            await client.RunAsync(order, static _ => { }, static _ => { }, default).WaitAsync(WaitLimit);
        await stranger.Ended.WaitAsync(WaitLimit);

        outcome.Failure.ShouldBe(RunFailureKind.Invalid);

        // The client polls the members, so its list may still have the node that has just left.
        SpinWait.SpinUntil(() => client.Nodes().Count == 0, WaitLimit).ShouldBeTrue();
        (await client.StatusAsync().WaitAsync(WaitLimit)).Members.ShouldContain(member => member.Address == node.Seed);
        string?[] messages =
            [outcome.Reason, client.VersionObjection(), stranger.Refusal, await warnings.Next.WaitAsync(WaitLimit)];
        messages.ShouldAllBe(m => m!.Contains($"version {Later}") && m.Contains($"version {ProgramVersion.Own}"));
    }
}

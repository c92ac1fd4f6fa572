using System.Text.Json.Nodes;
using NJsonSchema;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests.App;
using Xunit;

namespace TaskSwarm.Tests.Kinds.ContentDelivery;

/// <summary>Files and stored runs from when content delivery was a protocol of <c>model-collaboration</c>.</summary>
/// <remarks>Commit <c>ac8a9136</c> ran <see cref="Former"/> twice into <c>former-runs.db</c>, and was interrupted once.
/// </remarks>
public sealed class FormerFormatTests : CommandLineTest
{
    private const string Completed = "ajn5ha";
    private const string Interrupted = "mtns5t";
    private const string Digest = "e459a5de5f02d31d3a20dc1aa921dfbe";

    private const string Common = """
        taskswarm: 1
        name: delivery
        duration: 12s
        network: { latency: 5ms, links: [{ from: origin, to: "edge-*", latency: 60ms }] }
        faults: [{ at: 9s, crash: edge-1, repair: 1s }]

        """;

    private const string Former = Common + """
        kind: model-collaboration
        model: { hidden: [4] }
        members: [{ name: edge, count: 2, speed: 3 }]
        collaboration: { protocol: content-delivery, contents: { count: 10 }, storage: 2MB, every: 4s }
        """;

    private const string Current = Common + """
        kind: content-delivery
        caches: [{ name: edge, count: 2 }]
        delivery: { contents: { count: 10 }, storage: 2MB, every: 4s }
        """;

    [Theory]
    [InlineData(Former, "model-collaboration")]
    [InlineData(Current, "content-delivery")]
    public void Both_forms_give_one_digest_and_keep_their_kind(string text, string kind)
    {
        RunResult result = SequentialHost.Run(Load(text).Simulation!);

        (result.Digest, result.Simulation.Kind).ShouldBe((Digest, kind));
    }

    [Fact]
    public async Task The_schema_accepts_the_former_form() =>
        (await JsonSchema.FromJsonAsync(Shipped.With([Shipped.Kind("content-delivery")]).Schema()))
            .Validate(Load(Former).Document).ShouldBeEmpty();

    [Fact]
    public void New_runs_of_the_former_kind_describe_the_events_that_have_moved() =>
        StoredLayout.OfRecords(Shipped.Loader.AssemblyOf("model-collaboration")).ToString()
            .ShouldContain("event TaskSwarm.ModelCollaboration.ContentDelivery.ContentStored Content:int");

    [Fact]
    [Trait("Category", "Long")]
    public void Stored_runs_are_shown_verified_resumed_and_forked()
    {
        File.Copy(
            WorkingCopy.PathOf("tests", "TaskSwarm.Tests", "Kinds", "ContentDelivery", "former-runs.db"),
            Path.Combine(_folder, "runs.db"));

        Output("runs", "show", Interrupted, "--all").ShouldMatch(@"auctions +1 .*\s+copies awarded +4 ");

        // In that version, a cache kept only what it had been awarded.
        Call(Shipped.Catalog, "replay", Completed, "--verify", "--store", Path.Combine(_folder, "runs.db"))
            .ShouldBe(ExitCode.Differs);
        $"{_out}{_error}".ShouldContain("ContentStored");
        (string resumed, string digest) = Simulate("resume", Interrupted);
        resumed.ShouldNotBe(Interrupted);
        digest.ShouldBe(Digest);
        Simulate("fork", Completed, "--at", "6s").Digest.ShouldBe(Digest);
    }

    private static ScenarioResult Load(string text) =>
        Shipped.Loader.LoadText("delivery.yaml", text, ScenarioOverrides.None);

    private (string Run, string Digest) Simulate(params string[] args)
    {
        JsonNode result = JsonNode.Parse(Output([.. args, "--format", "json", "--host", "sequential"]))!;
        return (result["run"]!.GetValue<string>(), result["digest"]!.GetValue<string>());
    }

    private string Output(params string[] args)
    {
        _out.GetStringBuilder().Clear();
        Call(Shipped.Catalog, [.. args, "--store", Path.Combine(_folder, "runs.db")])
            .ShouldBe(ExitCode.Done, _error.ToString());
        return _out.ToString();
    }
}

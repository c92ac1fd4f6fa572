using Shouldly;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Serving;
using TaskSwarm.Serving.Requests;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Serving;

public sealed class TracePartTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-trace-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData(new[] { 10, 11, 12, 13, 14, 15, 16 }, 9, new[] { 3, 4, 5 })]
    [InlineData(new[] { 10, 11, 12, 13, 14, 15, 16 }, 2, new[] { 3, 4 })]
    [InlineData(new[] { 16, 14, 14, 13, 13, 12, 10 }, 2, new[] { 6, 4 })]
    [InlineData(new[] { 10, 13, 14, 14, 14, 12, 13 }, 2, new[] { 6, 2 })]
    public void A_part_has_the_earliest_requests_of_its_time_in_any_order(int[] seconds, int most, int[] lines) =>
        new TracePart(2.Seconds(), 3.Seconds(), most, mayStopEarly: false)
            .Of(() => seconds.Select((at, i) => new TracedRequest(i + 1, at * 1_000_000L, 1, 1)), () => true)
            .Select(r => r.Line).ShouldBe(lines);

    [Fact]
    public void Reading_of_a_trace_in_order_stops_soon_after_the_part()
    {
        var part = new TracePart(SimDuration.Zero, null, most: 5, mayStopEarly: true);

        part.Of(() => Enumerable.Range(1, int.MaxValue).Select(i => new TracedRequest(i, i, 1, 1)), () => true)
            .Count.ShouldBe(5);

        part.LastLineRead.ShouldBe(5 + TracePart.Margin + 1);
    }

    [Fact]
    public void Models_survive_packing()
    {
        List<TracedRequest> part =
            [new(1, 0, 1, 1, Model: "a"), new(3, 1, 1, 1, Model: "a"), new(2, 2, 1, 1), new(4, 3, 1, 1, Model: "b")];

        TracePart.Unpack(TracePart.Pack(part)).ShouldBe(part);
    }

    [Fact]
    public void Blocks_of_prompts_survive_packing() =>
        TracePart.Unpack(TracePart.Pack([new(9, 5, 600, 3, [7, -1]), new(2, 8, 1, 1)]))
            .Select(r => $"{r.Line} {r.Micros} {r.Prompt} {r.Output} {string.Join(',', r.Blocks ?? [])}")
            .ShouldBe(["9 5 600 3 7,-1", "2 8 1 1 "]);

    [Fact]
    [Trait("Category", "Long")]
    public void Of_a_large_trace_a_run_keeps_its_part_and_needs_the_file_no_longer()
    {
        string trace = Path.Combine(_folder, "trace.csv"), filler = new('x', 1000);
        File.WriteAllLines(trace, Enumerable.Range(0, RequestReader.SmallBytes / filler.Length)
            .Select(i => $"{i},{filler},{i + 1},9").Prepend("Timestamp,Log Type,Request tokens,Response tokens"));
        ScenarioResult Load(IReadOnlyDictionary<string, string> stored) => Shipped.Loader.LoadText(
            Path.Combine(_folder, "some.yaml"),
            """
            taskswarm: 1
            kind: serving
            name: some
            duration: 1h
            models: [ { name: small, architecture: Qwen2.5-3B } ]
            instances: [ { name: one, model: small, accelerator: H100 } ]
            requests: [ { name: ask, trace: { file: trace.csv, from: 100s, for: 2s } } ]
            """,
            ScenarioOverrides.None, stored);

        IReadOnlyDictionary<string, string> kept = Load(new Dictionary<string, string>()).Companions;
        File.WriteAllText(trace, "something else");

        kept.ShouldHaveSingleItem().Value.Length.ShouldBeLessThan(100);
        Load(kept).Simulation!.Facts.ShouldBeOfType<ServingFacts>().Plan.Requests
            .Select(r => (r.Arrival.Micros, r.Prompt)).ShouldBe([(0, 101), (1_000_000, 102)]);
    }
}

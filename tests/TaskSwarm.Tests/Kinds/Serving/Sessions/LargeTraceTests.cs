using System.IO.Compression;
using System.Text;
using Shouldly;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Serving;
using TaskSwarm.Serving.Requests;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Serving.Sessions;

/// <summary>A trace that is too large to be held is read in pieces, and only as far as the run needs it.</summary>
public sealed class LargeTraceTests : IDisposable
{
    private const int Sessions = 100;

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-trace-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("[{'a':1},\n\n{'b':[2]} , 3]", "1 {'a':1}|3 {'b':[2]}|3 3")]
    [InlineData("{\n'a':'ä'\n}\n// note\n{'spans':[]}", "1 {\n'a':'ä'\n}|5 {'spans':[]}")]
    public void JSON_is_divided_into_its_values_or_the_elements_of_its_list(string json, string items) =>
        string.Join('|', ItemsOf(json).Select(item => $"{item.Line} {item.Text}")).ShouldBe(items.Replace('\'', '"'));

    [Fact]
    public void A_large_object_is_divided_into_its_spans()
    {
        string spans = string.Join(",\n", Enumerable.Range(0, 20_000).Select(i => $"{{'n':{i},'spans':[1]}}"));

        List<(int Line, string Text)> items = ItemsOf($"{{'x':[{{'spans':[{spans}]}},{{'y':[7],'spans':[\n8]}}]}}");

        items.Select(item => item.Line).ShouldBe(Enumerable.Range(1, 20_001));
        (items[^2].Text, items[^1].Text).ShouldBe(("""{"n":19999,"spans":[1]}""", "8"));
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("turns", "from: 20s, for: 30s")]
    [InlineData("links", "from: 10s, most: 7")]
    [InlineData("spans", "from: 95s")]
    public void A_large_trace_gives_the_sessions_that_a_small_one_does(string format, string part)
    {
        string[] small = RequestsOf(Load(Write(format, filler: 0), part));

        RequestsOf(Load(Write(format, RequestReader.SmallBytes / Sessions), part)).ShouldBe(small);

        small.Length.ShouldBeGreaterThan(8);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_run_keeps_the_sessions_that_it_has_time_for_and_a_longer_one_reads_more()
    {
        string file = Write("turns", RequestReader.SmallBytes / Sessions);
        ScenarioResult first = Load(file, duration: "10s");

        ScenarioResult longer = Load(file, duration: "20s", stored: first.Companions);
        File.Delete(Path.Combine(_folder, file));

        first.Notes.ShouldContain($"{file}: sessions that arrive after the end of the run, and are left out: 90");
        RequestsOf(longer).Length.ShouldBe(2 * 20);
        RequestsOf(Load(file, duration: "10s", stored: first.Companions)).ShouldBe(RequestsOf(first));
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_large_compressed_trace_that_is_cut_short_is_refused()
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Fastest, leaveOpen: true))
        {
            gzip.Write(File.ReadAllBytes(Path.Combine(_folder, Write("turns", RequestReader.SmallBytes / 50))));
        }

        File.WriteAllBytes(Path.Combine(_folder, "whole.gz"), packed.ToArray());
        File.WriteAllBytes(Path.Combine(_folder, "cut.gz"), packed.ToArray()[..^200]);

        RequestsOf(Load("whole.gz")).Length.ShouldBe(2 * Sessions);
        Load("cut.gz").Problems.ShouldHaveSingleItem().Found.ShouldBe("damaged gzip data");
    }

    private static List<(int Line, string Text)> ItemsOf(string json)
    {
        var items = new JsonItems(new StringReader(json.Replace('\'', '"')), mostWhole: 1000);
        List<(int, string)> all = [];
        while (items.Next() is { } item)
        {
            all.Add(item);
        }

        return all;
    }

    private static string[] RequestsOf(ScenarioResult loaded)
    {
        loaded.Problems.ShouldBeEmpty();
        ServingPlan plan = loaded.Simulation!.Facts.ShouldBeOfType<ServingFacts>().Plan;
        return [.. plan.Requests.Select(r => $"{plan.NameOf(r)} {r.Arrival} {r.Prompt} {r.AnswerSeed}")];
    }

    /// <summary>Sessions of two calls, a second apart. All first calls come before all second ones, and the latest
    /// session comes first.</summary>
    private string Write(string format, int filler)
    {
        string Entry(int session, int call)
        {
            long millis = (1000 * session) + (500 * call);
            string own = format switch
            {
                "turns" => $"'session_id':'s{session}','timestamp':{millis}",
                "links" when call == 0 => $"'request_id':'r{session}','timestamp':{millis}",
                "links" => $"'wait_for':['r{session}']",
                _ => $"'traceId':'t{session}','spanId':'c{call}','startTimeUnixNano':'{millis}000000',"
                    + $"'endTimeUnixNano':'{millis + 100}000000'",
            };
            string tokens = format == "spans"
                ? $"'attributes':{{'gen_ai.usage.input_tokens':{session + 1},'gen_ai.usage.output_tokens':5}}"
                : $"'input_length':{session + 1},'output_length':5";
            return $"{{{own},{tokens},'text':'{new string('x', filler)}'}}";
        }

        IEnumerable<string> entries = Enumerable.Range(0, 2 * Sessions)
            .Select(i => Entry(Sessions - 1 - (i % Sessions), i / Sessions));
        string text = format == "spans" ? $"{{'spans':[{string.Join(',', entries)}]}}" : string.Join('\n', entries);
        File.WriteAllText(Path.Combine(_folder, "trace.json"), text.Replace('\'', '"'), Encoding.UTF8);
        return "trace.json";
    }

    private ScenarioResult Load(
        string file, string part = "", string duration = "1h", IReadOnlyDictionary<string, string>? stored = null) =>
        Shipped.Loader.LoadText(
            Path.Combine(_folder, "some.yaml"),
            $$"""
            taskswarm: 1
            kind: serving
            name: some
            duration: {{duration}}
            models: [ { name: small, architecture: Qwen2.5-3B } ]
            instances: [ { name: one, model: small, accelerator: H100 } ]
            requests: [ { name: ask, trace: { file: {{file}}, {{part}} } } ]
            """,
            ScenarioOverrides.None, stored ?? new Dictionary<string, string>());
}

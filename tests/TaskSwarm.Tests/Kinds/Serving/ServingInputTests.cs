using Shouldly;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Requests;
using TaskSwarm.Serving.Sessions;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Serving;

public sealed class ServingInputTests
{
    private const string Azure = """
        TIMESTAMP,ContextTokens,GeneratedTokens
        2023-11-16 18:17:03.9799600,4808,10
        2023-11-16 18:17:04.0319600,3180,8
        2023-11-16 18:17:05.9799600,110,27
        """;

    private const string Mooncake = """
        {"timestamp": 0, "input_length": 1100, "output_length": 52, "hash_ids": [0, 1, 2]}
        {"timestamp": 3000, "input_length": 1024, "output_length": 26, "hash_ids": [0, 1]}
        """;

    [Fact]
    public void Traces_of_azure_count_from_their_first_request()
    {
        IReadOnlyList<Request> requests = Read(Azure, "load: 2");

        requests.Select(r => (r.Prompt, r.Output)).ShouldBe([(4808, 10), (3180, 8), (110, 27)]);
        requests.Select(r => r.Arrival.Micros).ShouldBe([0, 26_000, 1_000_000]);
    }

    [Fact]
    public void Traces_of_mooncake_share_parts_of_prompts()
    {
        IReadOnlyList<Request> requests = Read(Mooncake, "from: 3s");

        requests.ShouldHaveSingleItem().Prefix.ShouldBe([new PrefixSegment(0, 512), new PrefixSegment(1, 512)]);
    }

    /// <summary>Azure's later traces have time zones; BurstGPT counts seconds, and calls without an answer failed.
    /// </summary>
    [Theory]
    [InlineData(
        "TIMESTAMP,ContextTokens,GeneratedTokens", "2024-05-10 00:00:00.5+00:00,7,1", "2024-05-10 02:00:01+02:00,8,2")]
    [InlineData("Timestamp,Model,Request tokens,Response tokens", "5,ChatGPT,7,1", "5.2,ChatGPT,9,0\n5.5,GPT-4,8,2")]
    [InlineData("timestamp,prompt_tokens,completion_tokens", "2,7,1", "2.5,8,2")]
    [InlineData("Timestamp,Input Tokens,Output Tokens", "2,7,1", "2.5,8,2")]
    [InlineData("generatedtokens, contexttokens, timestamp", "2, 8, 2.5", "1, 7, 2")]
    public void Columns_are_found_by_their_names(string header, string row, string more)
    {
        IReadOnlyList<Request> requests = Read($"{header}\n{row}\n{more}\n", "");

        requests.Select(r => (r.Arrival.Micros, r.Prompt, r.Output)).ShouldBe([(0, 7, 1), (500_000, 8, 2)]);
    }

    /// <summary>What spreadsheets and databases make of the same two requests.</summary>
    [Theory]
    [InlineData(",", "2024-05-10 23:59:58", "2024-05-11 00:00:03", "1374", "2396")]
    [InlineData(",", "2024-05-10 23:59:58", "2024-05-11 00:00:03", "\"1,374\"", "\"2,396\"")]
    [InlineData(";", "2024-05-10T23:59:58Z", "2024-05-11T00:00:03Z", "1374", "2.396,0")]
    [InlineData(";", "2024-05-10T23:59:58Z", "2024-05-11T00:00:03Z", "1.374", "2.396")]
    [InlineData("\t", "10.05.2024 23:59:58", "11.05.2024 0:00:03", "1374.0", "2396.0")]
    [InlineData(",", "30/05/2024 23:59:58", "31/05/2024 00:00:03", "1374", "2396")]
    [InlineData(",", "5/30/2024 23:59:58", "5/31/2024 0:00:03", "1374", "2396")]
    [InlineData(",", "1715385598", "1715385603", "1374", "2396")]
    [InlineData(",", "1715385598000", "1715385603000", "1374", "2396")]
    [InlineData(",", "1715385598000000", "1715385603000000", "1374", "2396")]
    [InlineData(",", "1715385598000000000", "1715385603000000000", "1374", "2396")]
    public void A_table_is_read_however_it_was_saved(
        string separator, string first, string second, string prompt, string other)
    {
        string[][] rows =
            [["Requests of May", "", ""], ["TIMESTAMP", "ContextTokens", "GeneratedTokens"], [first, prompt, "44"],
                [second, other, "109"], ["", "", ""]];
        string text = string.Join("\r\n", rows.Select(row => string.Join(separator, row)));

        Read(text, "").Select(r => (r.Arrival.Micros, r.Prompt, r.Output))
            .ShouldBe([(0, 1374, 44), (5_000_000, 2396, 109)]);
    }

    [Theory]
    [InlineData("1715385598.5", "1715385601.5")]
    [InlineData("1715385598000", "1715385601000")]
    [InlineData("1715385598000000000", "1715385601000000000")]
    public void Json_lines_may_count_unix_time_in_any_unit(string first, string second) =>
        Read(
            "\n" + Mooncake.Replace(": 0,", $": {first},", StringComparison.Ordinal)
                .Replace("3000", second, StringComparison.Ordinal),
            "").Select(r => r.Arrival.Micros).ShouldBe([0, 3_000_000]);

    [Fact]
    public void Json_may_be_one_list_with_comments_and_numbers_in_any_form() =>
        Read(
            """
            [
              { "timestamp": "250", "input_length": 1024.0, "output_length": "5", "hash_ids": ["3", 4.0] }, // last
            ]
            """,
            "").ShouldHaveSingleItem().Prefix.ShouldBe([new PrefixSegment(3, 512), new PrefixSegment(4, 512)]);

    [Fact]
    public void Times_that_a_spreadsheet_has_rounded_are_refused() =>
        Load("TIMESTAMP,ContextTokens,GeneratedTokens\n1.71539E+12,1374,44", "").Problems
            .ShouldHaveSingleItem().Expected.ShouldStartWith("all digits of the time");

    [Fact]
    public void A_prompt_that_is_too_long_matters_only_if_it_is_taken() =>
        Read(Azure + "\n2023-11-16 18:17:07,200000,1", "for: 3s").Count.ShouldBe(3);

    [Fact]
    public void A_quotation_mark_that_is_never_closed_loses_no_rows_in_silence() =>
        Load("Timestamp,Model,Request tokens,Response tokens\n5,GPT-4,7,1\n6,\"GPT-4,7,1\n7,GPT-4,7,1\n", "").Problems
            .ShouldNotBeEmpty();

    [Fact]
    public void A_date_that_may_be_two_is_refused() =>
        Load("TIMESTAMP,ContextTokens,GeneratedTokens\n10/05/2024 23:59:58,1374,44", "").Problems
            .ShouldHaveSingleItem().ToString().ShouldBe(
                "trace.csv:2:1: TIMESTAMP: found '10/05/2024 23:59:58'; expected a date whose day and month cannot be "
                + "confused, such as 2024-05-10");

    [Fact]
    public void All_wrong_lines_of_a_trace_are_told() =>
        Load(Azure + "\nyesterday,110,1\n2023-11-16 18:17:05,110\n2023-11-16 18:17:05,200000,1", "").Problems
            .Select(p => p.ToString()).ShouldBe(
            [
                "trace.csv:5:1: TIMESTAMP: found 'yesterday'; expected a date with time, or a number of seconds",
                "trace.csv:6:1: GeneratedTokens: found ''; expected a whole number from 0 to 1000000000",
                "trace.csv:7:1: request: found a prompt of 200000 tokens; expected less than 131072, the longest "
                    + "context that an instance holds",
            ]);

    [Theory]
    [InlineData("\"hash_ids\": [0, 1]", "\"hash_ids\": [0]", "expected 2 whole numbers, one for each 512 tokens")]
    [InlineData("\"output_length\": 26", "\"output\": 26", "trace.csv:2:1: output_length: found nothing")]
    [InlineData("\"timestamp\": 3000", "\"timestamp\": 3000,,", "trace.csv:2:20: instance: found text that is not")]
    public void Wrong_objects_of_a_trace_are_told(string right, string wrong, string expected) =>
        Load(Mooncake.Replace(right, wrong, StringComparison.Ordinal), "")
            .Problems.ShouldHaveSingleItem().ToString().ShouldContain(expected);

    [Theory]
    [InlineData("", "'wait_for': ['a'], 'timestamp': 9", "wait_for")]
    [InlineData("", "'wait_for': ['a']", "wait_for")]
    [InlineData("", "'dependencies': [{ 'request_id': 'a' }]", "dependencies")]
    [InlineData("", "'depends_on': ['a']", "depends_on")]
    [InlineData("'parent_chat_id': -1,", "'parent_chat_id': 0, 'timestamp': 9", "parent_chat_id")]
    public void Dependencies_that_cannot_be_replayed_are_refused_once(string first, string second, string field)
    {
        Problem refusal = Load(TwoRequests(first, second), "").Problems.ShouldHaveSingleItem();

        (refusal.Place.Line, refusal.Path).ShouldBe((2, field));
    }

    [Theory]
    [InlineData("timestamp,input_tokens,output_tokens,wait_for\n0,5,5,\n1,5,5,a", 3, "wait_for")]
    [InlineData("timestamp,input_tokens,output_tokens,Session ID\n0,5,5,a\n1,5,5,b\n2,5,5,a", 4, "session_id")]
    public void Tables_of_dependent_requests_are_refused_too(string trace, int line, string field)
    {
        Problem refusal = Load(trace, "").Problems.ShouldHaveSingleItem();

        (refusal.Place.Line, refusal.Path).ShouldBe((line, field));
    }

    [Theory]
    [InlineData("'session_id': 1, 'delay': 0,", "'session_id': 2")]
    [InlineData("'session_id': 1, 'wait_for': [],", "'session_id': 1, 'wait_for': []")]
    public void Requests_that_wait_for_nothing_are_replayed(string first, string second) =>
        Read(TwoRequests(first, second + ", 'timestamp': 9"), "").Count.ShouldBe(2);

    [Fact]
    public void Requests_without_an_output_are_counted_in_a_note() =>
        Load("timestamp,prompt_tokens,completion_tokens\n1,7,1\n2,9,0\n3,9,0", "").Notes
            .ShouldContain(note => note.EndsWith("which have no output tokens: 2"));

    [Fact]
    public void Ids_of_blocks_may_have_all_64_bits() =>
        Read(Mooncake.Replace("[0, 1]", "[18446744073709551615, 18446744073709551614]", StringComparison.Ordinal), "")
            .SelectMany(request => request.Prefix).DistinctBy(segment => segment.Id).Count().ShouldBe(5);

    [Theory]
    [InlineData("""{ "timestamp": 0, "model": "large", "input_length": 5, "output_length": 5 }""")]
    [InlineData("Timestamp,Model,Request tokens,Response tokens\n5,large,7,1")]
    public void A_request_for_a_model_that_no_instance_runs_is_open_to_all(string trace)
    {
        Read(trace, "").ShouldHaveSingleItem().Models.ShouldBeEmpty();
        Load(trace, "").Notes.ShouldContain(note => note.Contains("no instance runs large"));
    }

    [Theory]
    [InlineData("model: small", "model: smal", "did you mean")]
    [InlineData("accelerator: H100", "accelerator: H200",
        "found \"H200\" (did you mean \"H100\"?); expected an accelerator: H100")]
    [InlineData("Qwen2.5-3B", "Llama-3.1-70B", "more accelerators can share it")]
    [InlineData("{ name: one,", "{ name: router,", "two agents called \"router\"")]
    [InlineData("accelerator: H100", "accelerator: H100, standby: true", "expected the section scaling")]
    [InlineData(
        "trace: { file: trace.csv,  }", "arrivals: { every: 1s, count: 1, prompt: 131000, output: 73 }",
        "found prompts of 131000 tokens with outputs of 73 in ask; expected at most 131072 together")]
    [InlineData("trace:", "arrivals: { every: 1s, count: 1, prompt: 1, output: 1 }, trace:", "expected one of them")]
    public void Wrong_fields_are_told_with_what_would_be_right(string right, string wrong, string expected) =>
        Load(Azure, "", text => text.Replace(right, wrong, StringComparison.Ordinal))
            .Problems.ShouldHaveSingleItem().ToString().ShouldContain(expected);

    [Fact]
    public void Drawn_requests_have_the_declared_means()
    {
        var arrivals = new ArrivalsSection(
            100.Milliseconds(), 20_000, SimDuration.Zero, 3, 500, 100, 0.5, 2, 5.Seconds(), SystemPrompt: 0);

        DrawnSession[] sessions =
            [.. ArrivalGenerator.Draw(arrivals, 0, 1_000_000, new RandomStream(1, "requests", "test"))];

        Request[] requests = [.. sessions.SelectMany(session => session.Calls)];
        Request[] first = [.. sessions.Select(session => session.Calls[0])];
        first.Length.ShouldBe(20_000);
        (requests.Length / 20_000.0).ShouldBe(2, 0.05);
        first.Average(r => r.Prompt).ShouldBe(500, 10);
        requests.Average(r => r.Output).ShouldBe(100, 2);
        double[] gaps = [.. first.Zip(first.Skip(1), (a, b) => (b.Arrival - a.Arrival).Seconds)];
        gaps.Average().ShouldBe(0.1, 0.01);
        Math.Sqrt(gaps.Average(g => g * g) - (gaps.Average() * gaps.Average())).ShouldBe(0.3, 0.03);
    }

    private static string TwoRequests(string first, string second) => $$"""
        { {{first}} 'timestamp': 0, 'input_length': 5, 'output_length': 5 }
        { {{second}}, 'input_length': 5, 'output_length': 5 }
        """.Replace('\'', '"');

    private static IReadOnlyList<Request> Read(string trace, string more)
    {
        ScenarioResult loaded = Load(trace, more);
        loaded.Problems.ShouldBeEmpty();
        return loaded.Simulation!.Facts.ShouldBeOfType<TaskSwarm.Serving.ServingFacts>().Plan.Requests;
    }

    private static ScenarioResult Load(string trace, string more, Func<string, string>? change = null)
    {
        string text = $$"""
            taskswarm: 1
            kind: serving
            name: some
            duration: 1h
            models: [ { name: small, architecture: Qwen2.5-3B } ]
            instances: [ { name: one, model: small, accelerator: H100 } ]
            requests: [ { name: ask, trace: { file: trace.csv, {{more}} } } ]
            """;
        return Shipped.Loader.LoadText(
            "some.yaml", change is null ? text : change(text), ScenarioOverrides.None,
            new Dictionary<string, string> { ["trace.csv"] = trace });
    }
}

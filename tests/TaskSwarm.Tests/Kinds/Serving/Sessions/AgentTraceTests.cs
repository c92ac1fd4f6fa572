using System.Text;
using Shouldly;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Reports.Explain.Jobs;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Serving.Requests;
using TaskSwarm.Serving.Traces;
using TaskSwarm.Tests.Hosting;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Serving.Sessions;

/// <summary>Replays traces on a server that needs 10 ms for a token at any load. A call that meets another takes up to
/// 20 ms longer.</summary>
public sealed class AgentTraceTests
{
    private const string Diamond = """
        {'request_id':'merge','wait_for':['left','right'],'delay':100,'tool_wait_ms':400,I1024,O50,'hash_ids':[1,4]}
        {'request_id':'plan','session_id':'s','timestamp':0,I512,O100,'hash_ids':[1]}
        {'request_id':'left','timestamp':100,'wait_for':['plan'],'tool_wait_ms':500,I1024,O200,'hash_ids':[1,2]}
        {'request_id':'right','timestamp':100,'wait_for':['plan'],'delay':250,I1024,O300,'hash_ids':[1,3]}
        """;

    private const string Turns = """
        {'session_id':'s','timestamp':0,I512,O100}
        {'session_id':'s','timestamp':2000,I1024,O100}
        {'session_id':'s','delay':3000,I1536,O100}
        """;

    private const string SecondVersion = """
        {'schema':'dynamo.agentic_mooncake','version':2,'block_size':256}
        {'request_id':'a','play_id':'p',I512,O100,'hash_ids':[1,2],'not_before_ms':0,'dependencies':[]}
        {'request_id':'b',I512,O200,'dependencies':[{'request_id':'a','trigger':'dispatch','delay_ms':300}]}
        {'request_id':'c',I512,O50,'dependencies':[{'request_id':'a','delay_ms':500},{'request_id':'b','delay_ms':100}]}
        """;

    private const string Chain = """
        {'arrival_time_ns':0,'sub_requests':[{'input_toks':400,'output_toks':100,'tool_duration_ns':1500000000},
         {'input_toks':600,'output_toks':50,'tool_duration_ns':9000000000}]}
        """;

    [Fact]
    public void An_older_run_that_ignored_the_dependencies_is_read_with_its_independent_requests()
    {
        const string Timed = "{'session_id':'s','timestamp':0,I5,O9}\n{'session_id':'s','timestamp':2000,I5,O9}";

        ScenarioResult old = Load(Timed, ScenarioOverrides.Stored);

        old.Simulation.ShouldBeNull();
        SequentialHost.Run(old.ForReading!).Ledger.Tasks.Select(task => (task.Name, task.Release.Seconds))
            .ShouldBe([("call-1", 0), ("call-2", 2)]);
    }

    [Theory]
    [InlineData(Diamond, 1 + 0.25 + 3 + 0.5 + 0.5, 0.003502)]
    [InlineData(Turns, 1 + 2 + 1 + 3 + 1, 0.003672)]
    [InlineData(SecondVersion, 0.3 + 2 + 0.1 + 0.5, 0.002236)]
    [InlineData(Chain, 1 + 1.5 + 0.5, 0.0013)]
    [InlineData("{'request_id':'a',I5,O100}\n{'wait_for':['a'],'not_before_ms':7000,I5,O100}", 7 + 1, 0.00041)]
    [InlineData("{'request_id':'a',I5,O0}\n{'wait_for':['a'],'delay':500,I5,O100}", 0.5 + 1, 0.000205)]
    public void A_request_starts_when_those_that_it_waits_for_are_answered(string trace, double seconds, double usd)
    {
        RunResult run = Run(trace);

        run.Metric("sessions.total").ShouldBe(1);
        run.Latency().ShouldBeInRange(seconds, seconds + 0.021);
        run.Metric("cost.usd").ShouldBe(usd, 1e-6);
    }

    [Fact]
    public void An_answer_that_the_next_prompt_repeats_is_cached() => Run("""
        {'session_id':'s','timestamp':0,I512,O512,'hash_ids':[1]}
        {'session_id':'s','timestamp':8000,I1536,O10,'hash_ids':[1,2,3]}
        """).Metric("prompts.cached.share").ShouldBe(1024 / 2048.0);

    [Fact]
    public void Listed_tokens_show_shared_prefixes()
    {
        string call = $"{{'input_toks':600,'output_toks':1,'input_tok_ids':[{string.Join(',', new int[600])}]}}";

        RunResult run = Run($"{{'arrival_time_ns':0,'sub_requests':[{call},{call}]}}");

        // The last token is computed in any case, and with it the rest of its block of 16.
        run.Metric("prompts.cached.share").ShouldBe(592 / 1200.0);
    }

    /// <summary>Two tools follow a call, and the agent's own span repeats the sums.</summary>
    [Fact]
    public void Spans_wait_for_their_siblings_that_had_ended()
    {
        string[] spans =
        [
            Otlp("a", "root", 0, 400, "chat", 500, 100), Otlp("b", "root", 400, 1400, "execute_tool"),
            Otlp("c", "root", 400, 2400, "execute_tool"), Otlp("d", "root", 2500, 3000, "chat", 900, 150),
            Otlp("root", "", 0, 3000, "invoke_agent", 1400, 250),
        ];

        RunResult run = Run($"{{'resourceSpans':[{{'scopeSpans':[{{'spans':[\n{string.Join(",\n", spans)}]}}]}}]}}");

        run.Latency().ShouldBe(1 + 2 + 0.1 + 1.5, 1e-3);
        run.Metric("cost.usd").ShouldBe(0.0019, 1e-9);
    }

    /// <summary>Each tool is an agent with two calls. The first call of one is slow here, and the second of the other.
    /// </summary>
    [Fact]
    public void Agents_that_work_side_by_side_do_not_wait_for_each_other()
    {
        string[] spans =
        [
            Otlp("x", "", 0, 200, "execute_tool"), Otlp("y", "", 0, 200, "execute_tool"),
            Otlp("x1", "x", 0, 100, "chat", 5, 300), Otlp("x2", "x", 100, 200, "chat", 5, 100),
            Otlp("y1", "y", 0, 100, "chat", 5, 100), Otlp("y2", "y", 100, 200, "chat", 5, 300),
        ];

        Run(string.Join('\n', spans)).Latency().ShouldBeInRange(4, 4.05);
    }

    [Theory]
    [InlineData("retrieval", 0, 4000, 4 + 1)]
    [InlineData("chat", 0, 4010, 1 + 1)]
    [InlineData("invoke_agent", 0, 9000, 4 + 1)]
    public void A_span_delays_the_call_after_it_also_if_their_clocks_differ(
        string operation, int fromMs, int untilMs, double seconds) =>
        Run(Otlp("a", "", fromMs, untilMs, operation, 5, 100) + "\n" + Otlp("b", "", 4000, 9000, "chat", 5, 100))
            .Latency().ShouldBe(seconds, 1e-3);

    /// <summary>Two calls of 10 s in the recording take 1 s each here.</summary>
    [Theory]
    [InlineData("execute_tool", "", 9998, 10_050, 1 + 0.052 + 1)]
    [InlineData("execute_tool", "", 9500, 10_050, 9.5 + 0.55 + 1)]
    [InlineData("execute_tool", "a", 8000, 10_000, 1 + 2 + 0.05 + 1)]
    [InlineData(null, "a", 0, 10_001, 1 + 0.05 + 1)]
    [InlineData(null, "b", 13_000, 13_010, 1 + 0.05 + 1)]
    [InlineData(null, "", 0, 10_001, 10.001 + 0.049 + 1)]
    [InlineData(null, "", 13_000, 13_010, 1 + 3 + 0.01)]
    [InlineData(null, "", 20_050, 23_050, 1 + 0.05 + 1 + 3)]
    public void A_span_moves_with_a_call_only_if_it_is_inside_it_or_begins_at_its_end(
        string? operation, string parent, int fromMs, int untilMs, double seconds)
    {
        string span = Otlp("x", parent, fromMs, untilMs, operation ?? "");
        string[] spans =
        [
            Otlp("a", "", 0, 10_000, "chat", 5, 100), Otlp("b", "", 10_050, 20_050, "chat", 5, 100),
            operation is null ? span.Replace("gen_ai.", "http.", StringComparison.Ordinal) : span,
        ];

        Run(string.Join('\n', spans)).Latency().ShouldBe(seconds, 1e-3);
    }

    [Theory]
    [InlineData("execute_tool", 2, 1 + 1)]
    [InlineData("invoke_agent", 2, 1 + 1)]
    [InlineData("request", 1, 3 + 1)]
    public void A_call_with_a_call_inside_counts_only_if_a_tool_or_an_agent_has_made_that(
        string between, int calls, double seconds)
    {
        RunResult run = Run(string.Join(
            '\n', Otlp("outer", "", 0, 8000, "chat", 500, 100), Otlp("x", "outer", 3000, 8000, between),
            Otlp("inner", "x", 3000, 8000, "chat", 500, 100)));

        run.Metric("cost.usd").ShouldBe(calls * (500 + (2 * 100)) / 1e6, 1e-12);
        run.Latency().ShouldBe(seconds, 1e-3);
    }

    /// <summary>Recorded, one branch takes 1 + 6 s and the other 2 + 5 s. The last case makes the first call slow, and
    /// the second call of the other branch.</summary>
    [Theory]
    [InlineData(100, 600, 200, 500)]
    [InlineData(600, 100, 200, 500)]
    public void Branches_without_parents_do_not_wait_for_each_other(int a1, int a2, int b1, int b2) => Run(string.Join(
        '\n', Otlp("a1", "", 0, 1000, "chat", 5, a1), Otlp("a2", "", 1000, 7000, "chat", 5, a2),
        Otlp("b1", "", 0, 2000, "chat", 5, b1), Otlp("b2", "", 2000, 7000, "chat", 5, b2)))
        .Latency().ShouldBeInRange(7, 7.05);

    /// <summary>The call took 10 s in the recording, and takes 1 s here.</summary>
    [Theory]
    [InlineData("POST", 10_001, 1)]
    [InlineData("POST", 12_000, 12)]
    [InlineData("GET", 9000, 9)]
    public void A_POST_request_that_is_recorded_beside_its_call_is_a_part_of_it(string method, int untilMs, int seconds)
    {
        string request = Otlp("x", "", 0, untilMs, method)
            .Replace("gen_ai.operation.name", "http.request.method", StringComparison.Ordinal)
            .Replace("gen_ai.", "http.", StringComparison.Ordinal);

        Run(request + "\n" + Otlp("a", "", 0, 10_000, "chat", 5, 100)).Latency().ShouldBe(seconds, 2e-3);
    }

    [Fact]
    public void A_query_beside_a_call_keeps_its_time()
    {
        string query = Otlp("db", "", 0, 4000, "").Replace("gen_ai.", "db.", StringComparison.Ordinal);

        Run(Otlp("call", "", 0, 2000, "chat", 5, 200) + "\n" + query).Latency().ShouldBe(4, 1e-3);
    }

    [Fact]
    public void The_critical_path_of_spans_includes_the_time_of_their_agent_before_and_after_them()
    {
        string trace = Otlp("root", "", 0, 9000, "invoke_agent") + "\n" + Otlp("a", "root", 2000, 6000, "chat", 5, 100);

        JobTrace job = Explainer.Task(LiveHistory.Of(Load(trace).Simulation!), "call-1").Job!;

        job.CriticalPath.Select(job.StepOf).ShouldBe(["1-chat", "end (delay)"]);
        job.Parts.Select(part => part.Took.Seconds).ShouldBe([0, 1, 2 + 3], 1e-3);
    }

    [Theory]
    [InlineData("root", "root")]
    [InlineData("second", "root")]
    [InlineData("root", "first")]
    public void The_request_of_a_call_that_is_logged_twice_is_a_part_of_it(string ofFirst, string ofSecond)
    {
        static string Call(string id, string parent) => Otlp(id, parent, 0, 4000, "chat", 5, 100)
            .Replace("[", "[{'key':'gen_ai.response.id','value':{'stringValue':'r'}},", StringComparison.Ordinal);

        RunResult run = Run(string.Join(
            '\n', Call("first", ofFirst), Call("second", ofSecond), Otlp("post", "second", 0, 4000, "request"),
            Otlp("root", "", 0, 4000, "invoke_agent")));

        run.Latency().ShouldBe(1, 1e-3);
    }

    [Theory]
    [InlineData("b", "a")]
    [InlineData("a", "b")]
    public void Spans_whose_parents_form_a_cycle_are_replayed(string ofA, string ofB) =>
        Run(Otlp("a", ofA, 0, 4000, "chat", 5, 100) + "\n" + Otlp("b", ofB, 4000, 8000, "chat", 5, 100))
            .Latency().ShouldBe(1 + 1, 1e-3);

    [Fact]
    public void A_span_that_repeats_a_call_without_its_tokens_takes_no_time() =>
        Run(Otlp("outer", "", 0, 4000, "chat", 500, 100) + "\n" + Otlp("inner", "outer", 2, 3998, "chat"))
            .Latency().ShouldBe(1, 1e-3);

    [Fact]
    public void A_call_that_begins_just_after_another_runs_beside_it() =>
        Run(Otlp("a", "", 0, 10_000, "chat", 5, 100) + "\n" + Otlp("b", "", 200, 9000, "chat", 5, 100))
            .Latency().ShouldBeInRange(0.2 + 1, 0.2 + 1.021);

    [Fact]
    public void Listed_tokens_are_shared_in_the_blocks_of_the_cache()
    {
        static string Call(int tokens) =>
            $"{{'input_toks':{tokens},'output_toks':1,'input_tok_ids':[{string.Join(',', new int[tokens])}]}}";

        Run($"{{'arrival_time_ns':0,'sub_requests':[{Call(320)},{Call(480)}]}}")
            .Metric("prompts.cached.share").ShouldBe(320 / 800.0);
    }

    [Theory]
    [InlineData("'session_id':'s',")]
    [InlineData("")]
    public void A_partial_block_does_not_stand_in_for_a_longer_one(string session) => Run($$"""
        {{{session}}'timestamp':0,I600,O10,'hash_ids':[1,2]}
        {{{session}}'timestamp':5000,I1000,O10,'hash_ids':[1,2]}
        """).Metric("prompts.cached.share").ShouldBe(512 / 1600.0);

    [Fact]
    public void A_misspelt_link_is_told() => Load("""
        {'request_id':'a','timestamp':0,I5,O5}
        {'request_id':'b','timestamp':0,'waitfor':['a'],I5,O5}
        """).Notes.ShouldBe(["trace.txt:2: warning: \"waitfor\" is not read; did you mean \"wait_for\"?"]);

    [Fact]
    public void The_part_that_an_older_version_stored_has_its_steps_as_text()
    {
        const string Steps = """[{"Name":"a","After":[],"Delay":5,"Call":null,"Takes":9}]""";
        byte[] stored = [1, 20, 255, 255, 255, 255, 15, 1, 0, (byte)Steps.Length, .. Encoding.UTF8.GetBytes(Steps)];

        TracedStep read = TracePart.Unpack(stored).Single().Steps!.Single();

        (read.Name, read.Delay, read.Takes).ShouldBe(("a", 5, 9));
    }

    [Fact]
    public void A_flat_list_tells_what_was_inferred()
    {
        static string Span(string id, int second, string more) => $$$"""
            {'trace_id':'t','span_id':'{{{id}}}','start_time':'2026-02-25T10:00:0{{{second}}}',
             'end_time':'2026-02-25T10:00:0{{{second}}}.5','attributes':{'gen_ai.operation.name':'chat',{{{more}}}}}
            """;
        const string counted = "'gen_ai.response.id':'r','gen_ai.usage.prompt_tokens':7,'gen_ai.usage.output_tokens':9";
        const string texts = "'gen_ai.input.messages':'Good morning','gen_ai.output.text':'Hello'";
        string trace = $"{{'spans':[\n{Span("a", 0, counted)},{Span("b", 0, counted)},{Span("c", 1, texts)}]}}";

        Run(trace).Metric("cost.usd").ShouldBe((7 + 3 + (2 * (9 + 2))) / 1e6, 1e-12);
        Load(trace).Notes.ShouldContain("trace.txt: 1 session with 2 calls");
        Load(trace).Notes.ShouldContain("trace.txt: calls that are logged twice, and count once: 1");
        Load(trace).Notes.ShouldContain("trace.txt: calls whose tokens are estimated from their texts: 1");
    }

    [Theory]
    [InlineData("'wait_for':['a']", "trace.txt:1:1: wait_for: found a cycle, in which \"a\" waits for itself")]
    [InlineData("'wait_for':['nobody']", "trace.txt:2:1: wait_for: found \"nobody\"; expected the request_id of")]
    public void A_wrong_dependency_is_told_with_its_line(string link, string expected) => Load($$"""
        {'request_id':'a','timestamp':0,'wait_for':['b'],I5,O5}
        {'request_id':'b','timestamp':0,{{link}},I5,O5}
        """).Problems.ShouldHaveSingleItem().ToString().ShouldStartWith(expected);

    [Fact]
    public void An_unknown_model_is_told_with_its_first_line() => Load("""
        {'session_id':'s','timestamp':0,'model':'m',I5,O5}
        {'session_id':'s','model':'other',I5,O5}
        {'session_id':'s','model':'other',I5,O5}
        """).Notes.ShouldContain(note => note.StartsWith("trace.txt: no instance runs other (line 2), "));

    [Fact]
    public void The_critical_path_of_a_trace_counts_its_delays_as_tools()
    {
        JobTrace job = Explainer.Task(LiveHistory.Of(Load(Diamond).Simulation!), "call-1").Job!;

        job.CriticalPath.Select(job.StepOf).ShouldBe(["plan", "right", "merge"]);
        job.Parts.Select(part => part.Took.Seconds).ShouldBe([0, 1 + 3 + 0.5, 0.25 + 0.5], 0.021);
    }

    /// <summary>The second prompt shares three blocks of ten with the first, and the third all ten.</summary>
    [Fact]
    public void Prompts_share_exactly_their_common_blocks() => Run("""
        {'session_id':'s','timestamp':0,I5120,O1,'hash_ids':[0,1,2,3,4,5,6,7,8,9]}
        {'session_id':'s',I2048,O1,'hash_ids':[0,1,2,13]}
        {'session_id':'s',I5200,O1,'hash_ids':[0,1,2,3,4,5,6,7,8,9,10]}
        """).Metric("prompts.cached.share").ShouldBe((3 + 10) * 512 / (5120 + 2048 + 5200.0));

    [Fact]
    public void The_stored_part_of_a_large_trace_keeps_its_sessions()
    {
        TracedStep[] steps =
        [
            new("a", [], 5, new TracedCall(3, 600, 7, "m", [new(-4, 512)])), new("b", [0], 0, null, 9),
            new("c", [1], 0, new TracedCall(4, 900, 7, null, [new(-4, 512), new(8, 388)])),
        ];

        TracedStep[] read = TracePart.Unpack(TracePart.Pack([new(1, 20, 0, 1) { Steps = steps }])).Single().Steps!;

        (read[0].Delay, read[0].Call!.Prompt, read[0].Call!.Prefix.Single().Id).ShouldBe((5, 600, -4));
        (read[1].Name, read[1].After.Single(), read[1].Takes).ShouldBe(("b", 0, 9));
        read[2].Call!.Prefix.ShouldBe(steps[2].Call!.Prefix);
    }

    private static string Otlp(
        string id, string parent, int fromMs, int untilMs, string operation, int input = 0, int output = 0) => $$$"""
        {'traceId':'t','spanId':'{{{id}}}','parentSpanId':'{{{parent}}}',
        'startTimeUnixNano':'{{{1_800_000_000_000 + fromMs}}}000000',
        'endTimeUnixNano':'{{{1_800_000_000_000 + untilMs}}}000000',
        'attributes':[{'key':'gen_ai.operation.name','value':{'stringValue':'{{{operation}}}'}},
        {'key':'gen_ai.usage.input_tokens','value':{'intValue':'{{{input}}}'}},
        {'key':'gen_ai.usage.output_tokens','value':{'intValue':'{{{output}}}'}}]}
        """.ReplaceLineEndings("");

    private static RunResult Run(string trace)
    {
        ScenarioResult loaded = Load(trace);
        loaded.Problems.ShouldBeEmpty();
        RunResult run = SequentialHost.Run(loaded.Simulation!);
        run.Failure.ShouldBeNull();
        AuditReport.Of(run)!.Findings.ShouldBeEmpty();
        return run;
    }

    /// <summary>In a trace, I and O stand for the fields of the lengths, and single quotes for double ones.</summary>
    private static ScenarioResult Load(string trace, ScenarioOverrides? overrides = null) => Shipped.Loader.LoadText(
        "replay.yaml",
        """
        taskswarm: 1
        kind: serving
        name: replay
        duration: 10min
        network: { latency: 1us }
        models: [{ name: m, architecture: Llama-3.1-8B, price: { input: 1, output: 2, cached: 0.1 } }]
        instances:
          - { name: gpu, model: m, accelerator: H100,
              step: { fixed: 10, weights: 0, compute: 0, token: 0, context: 0, attention: 0 } }
        requests: [{ name: call, trace: { file: trace.txt } }]
        """,
        overrides ?? ScenarioOverrides.None,
        new Dictionary<string, string>
        {
            ["trace.txt"] = trace.Replace(",I", ",'input_length':", StringComparison.Ordinal)
                .Replace(",O", ",'output_length':", StringComparison.Ordinal).Replace('\'', '"'),
        });
}

using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Serving.Requests;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Serving;

/// <summary>Traces whose requests say which model they ask for.</summary>
public sealed class NamedModelTests
{
    private const string Lines = """
        {"timestamp":0,"model":"large","input_length":900,"output_length":100}
        {"timestamp":1000,"model":"small","input_length":900,"output_length":100}
        """;

    private const string Table = "model,timestamp,input_tokens,output_tokens\nlarge,0,900,100\nsmall,1,900,100";

    /// <summary>A thousand tokens at 10 USD a million, and a thousand at 1 USD.</summary>
    [Theory]
    [InlineData(Lines, "contract-net")]
    [InlineData(Table, "contract-net")]
    [InlineData(Lines, "cheapest")]
    [InlineData(Lines, "cascade")]
    [InlineData(Lines, "least-loaded")]
    [InlineData(Lines, "round-robin")]
    public void A_request_is_answered_by_the_model_that_it_names(string trace, string strategy)
    {
        string text = $$"""
            taskswarm: 1
            kind: serving
            name: named
            duration: 1h
            allocation: { strategy: {{strategy}} }
            models:
              - { name: small, architecture: Qwen2.5-3B, price: { input: 1, output: 1 }, quality: { any: 1% } }
              - { name: large, architecture: Qwen2.5-3B, price: { input: 10, output: 10 } }
            instances:
              - { name: small, model: small, accelerator: H100 }
              - { name: large, model: large, accelerator: H100 }
            requests: [{ name: ask, trace: { file: trace.txt } }]
            """;
        ScenarioResult loaded = Shipped.Loader.LoadText(
            "named.yaml", text, ScenarioOverrides.None, new Dictionary<string, string> { ["trace.txt"] = trace });
        loaded.Problems.ShouldBeEmpty();

        RunResult run = SequentialHost.Run(loaded.Simulation!);

        run.Metrics.Find("requests.share.large").ShouldBe(0.5);
        run.Metrics.Find("cost.usd")!.Value.ShouldBe(0.011, tolerance: 1e-9);
    }

    [Fact]
    public void Columns_that_could_link_rows_take_no_further_reading_of_a_table()
    {
        static int Readings(string titles, string cells)
        {
            int count = 0;
            StringReader Open()
            {
                count++;
                return new StringReader($"timestamp,input_tokens,output_tokens{titles}\n0,5,5{cells}");
            }

            var section = new TraceSection("trace.csv", 512, null, default, null, 1);
            new TraceFile(section, Open, []).Requests().ShouldHaveSingleItem();
            return count;
        }

        Readings(",session_id,wait_for,delay,model", ",a,,0,small").ShouldBe(Readings("", ""));
    }
}

using System.Diagnostics;
using Shouldly;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>The sample DispatchWaves, with the test as its controller. Customer 1 is ten minutes from the depot, and
/// customer 2 is as far in the other direction.</summary>
public sealed class DispatchWavesTests
{
    private const string Context = """
        "demands":[0,1,1],"capacity":500,"service_times":[0,1,1],
        "duration_matrix":[[0,600,600],[600,0,1200],[600,1200,0]]
        """;

    private const string Done = """{"observation":null,"reward":-1200,"done":true,"info":{"error":null}}""";

    private static readonly string Solver = Path.Combine(
        Repository.Root, "samples", "DispatchWaves", "bin", Repository.Configuration, "net11.0", "DispatchWaves.dll");

    /// <summary>Order 7 must leave now and fills its van's time, and order 8 can wait for those to come.</summary>
    private static string Reset(int lastEpoch) => $$$"""
        {"observation":{"current_epoch":0,"planning_starttime":3600,"epoch_instance":{ {{{Context}}},
        "time_windows":[[0,30000],[0,700],[0,20000]],"request_idx":[0,7,8],"customer_idx":[0,1,2],
        "must_dispatch":[false,true,false]}},
        "info":{"end_epoch":{{{lastEpoch}}},"epoch_tlim":120,
        "dynamic_context":{ {{{Context}}},"time_windows":[[0,33600],[0,23600],[0,23600]]} } }
        """.ReplaceLineEndings("");

    [Fact]
    public void An_order_that_can_wait_for_the_next_wave_does_so()
    {
        (int code, string[] said, _) = Talk(Reset(lastEpoch: 1), Done);

        said.ShouldBe(["""{"action":"reset","data":null}""", """{"action":"step","data":[[7]]}"""]);
        code.ShouldBe(0);
    }

    [Fact]
    public void All_orders_leave_with_the_last_wave() =>
        Talk(Reset(lastEpoch: 0), Done).Said[1].ShouldMatch(@"7.*8|8.*7");

    [Theory]
    [InlineData("hello", "error: line 1, column 1: found no JSON, expected the answer to reset")]
    [InlineData("[1]", "error: line 1: found [1], expected an object with \"info\"")]
    [InlineData("""{"info":{"end_epoch":"x"}}""", "error: line 1: info.end_epoch: found \"x\", expected a whole")]
    public void An_invalid_line_is_a_clear_error(string line, string message)
    {
        (int code, _, string errors) = Talk(line);

        errors.ShouldStartWith(message);
        code.ShouldBe(1);
    }

    [Fact]
    public void Routes_that_the_controller_refuses_are_no_success()
    {
        string refusal = Done.Replace("null}}", "\"Time exceeded\"}}", StringComparison.Ordinal);

        (int code, _, string errors) = Talk(Reset(lastEpoch: 0), refusal);

        errors.ShouldContain("error: line 2: the controller refuses the routes: Time exceeded");
        code.ShouldBe(1);
    }

    private static (int Code, string[] Said, string Errors) Talk(params string[] answers)
    {
        using Process solver = Process.Start(new ProcessStartInfo("dotnet", [Solver, "--effort", "0.01"])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        solver.StandardInput.Write(string.Join('\n', answers) + '\n');
        solver.StandardInput.Close();
        string[] said = solver.StandardOutput.ReadToEnd().Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
        string errors = solver.StandardError.ReadToEnd();
        solver.WaitForExit();
        return (solver.ExitCode, said, errors);
    }
}

using Shouldly;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Store;
using Xunit;

namespace TaskSwarm.Tests.Experiments;

public sealed class ResultsLineTests
{
    /// <summary>The checksum of a stored line is that of its text.</summary>
    [Theory]
    [InlineData("completed", RunState.Completed, "done", TaskState.Done)]
    [InlineData("failed", RunState.Failed, "expired", TaskState.Expired)]
    [InlineData("interrupted", RunState.Interrupted, "awarded", TaskState.Awarded)]
    public void A_stored_line_is_written_again_as_it_was(string ending, RunState outcome, string word, TaskState state)
    {
        string stored = $$"""{"setting":"a","seed":1,"outcome":"{{ending}}","reason":"","digest":null,"metrics":{},"""
            + "\"awards\":[{\"task\":\"t\",\"at\":0,\"agent\":\"b\",\"cost\":1,\"start\":0,\"end\":0,\"due\":0,"
            + $"\"state\":\"{word}\"}}],\"check\":\"\"}}";

        var line = ResultsLine.Read(stored);

        (line.Outcome, line.Awards![0].State, line.ToJson()).ShouldBe((outcome, state, stored));
    }
}

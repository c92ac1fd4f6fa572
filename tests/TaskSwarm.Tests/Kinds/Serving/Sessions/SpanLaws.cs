using System.Globalization;
using Shouldly;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Serving.Traces;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.Serving.Sessions;

/// <summary>Compares the steps that are read from spans with the programs that have written those.</summary>
public sealed class SpanLaws
{
    private const int Programs = 1000;
    private const int ManySpans = 10_000;

    [Fact]
    public void Calls_that_take_their_recorded_times_reproduce_any_trace() =>
        LawCases.ForSeeds(Programs, seed => ShouldReplay(new RandomAgentProgram(seed, isTangled: true)));

    [Fact]
    public void Calls_that_take_other_times_move_only_what_has_waited_for_them() =>
        LawCases.ForSeeds(Programs, seed => ShouldReplay(new RandomAgentProgram(seed, isTangled: false)));

    [Fact]
    public void A_wide_stage_after_another_needs_no_link_for_each_pair()
    {
        TracedStep[] steps = StepsOf(Enumerable.Range(1, ManySpans)
            .Select(id => RandomAgentProgram.SpanOf(id, "", id % 2, (id % 2) + 1, "chat")));

        steps.Sum(step => step.After.Length).ShouldBeLessThan(2 * ManySpans);
    }

    [Fact]
    public void A_long_chain_of_spans_that_each_name_the_one_before_is_a_sequence()
    {
        TracedStep[] steps = StepsOf(Enumerable.Range(1, ManySpans)
            .Select(id => RandomAgentProgram.SpanOf(id, Invariant($"{id - 1}"), id, id + 1, "chat")));

        Replay(steps, _ => 3).Takes.ShouldBe(3 * ManySpans);
    }

    private static void ShouldReplay(RandomAgentProgram program)
    {
        (SortedDictionary<int, (long Start, long Takes)> steps, long takes) =
            Replay(StepsOf(program.Spans), id => program.Steps[id].Takes);

        steps.ToArray().ShouldBe([.. program.Steps]);
        takes.ShouldBe(program.Takes);
    }

    private static TracedStep[] StepsOf(IEnumerable<string> lines)
    {
        var spans = new AgentSpans();
        foreach (string line in lines)
        {
            var json = new JsonInstance("trace.json");
            spans.Add(json.OpenObject(line)!.Value);
            json.Problems.ShouldBeEmpty();
        }

        return LinkedStep.SessionOf(1, spans.Sessions().Single()).Steps!;
    }

    /// <summary>Runs steps without queues, given the microseconds of each call by its id.</summary>
    private static (SortedDictionary<int, (long Start, long Takes)> Steps, long Takes) Replay(
        TracedStep[] steps, Func<int, long> timeOfCall)
    {
        var replayed = new SortedDictionary<int, (long Start, long Takes)>();
        var ends = new List<long>();
        foreach (TracedStep step in steps)
        {
            long start = step.After.Select(before => ends[before]).DefaultIfEmpty().Max() + step.Delay;
            long takes = step.Call is null ? step.Takes ?? 0 : timeOfCall(step.Call.Prompt);
            ends.Add(start + takes);
            if (step.Call is not null || step.Takes is not null)
            {
                int id = step.Call?.Prompt ?? int.Parse(step.Name.Split('-')[1], CultureInfo.InvariantCulture);
                replayed.Add(id, (start, takes));
            }
        }

        return (replayed, ends.Max());
    }
}

using Shouldly;
using TaskSwarm.Kernel.Negotiation;
using Xunit;

namespace TaskSwarm.Tests.Kernel.Negotiation;

public sealed class PhaseTests
{
    private static readonly InitiatorPhase[] All = Enum.GetValues<InitiatorPhase>();

    [Fact]
    public void The_transitions_of_a_task_are_those_of_the_table_in_the_design()
    {
        IEnumerable<string[]> rows = File.ReadLines(WorkingCopy.PathOf("src/TaskSwarm.Kernel/Coordination/DESIGN.md"))
            .SkipWhile(line => !line.StartsWith("| phase |", StringComparison.Ordinal)).Skip(2)
            .TakeWhile(line => line.Length > 0).Select(line => line.Split('|', StringSplitOptions.TrimEntries));
        IEnumerable<(InitiatorPhase, InitiatorPhase)> stated =
            from row in rows
            from phase in Named(row[1])
            from next in Named(row[2]).Except([phase])
            select (phase, next);

        All.SelectMany(phase => All.Where(next => next != phase && phase.MayLeadTo(next)).Select(next => (phase, next)))
            .ShouldBe(stated, ignoreOrder: true);
    }

    private static IEnumerable<InitiatorPhase> Named(string cell) =>
        All.Where(phase => cell == "any" || cell.Contains($"`{phase}`", StringComparison.Ordinal));
}

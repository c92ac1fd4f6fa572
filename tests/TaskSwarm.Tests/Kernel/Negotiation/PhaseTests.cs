using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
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

    [Theory]
    [InlineData(nameof(InitiatorPhase.Calling), true)]
    [InlineData(nameof(InitiatorPhase.PutOff), false)]
    [InlineData(nameof(InitiatorPhase.Awarded), false)]
    [InlineData(nameof(InitiatorPhase.Closed), false)]
    public void A_call_outlasts_its_round_but_not_its_decision(string next, bool hasCall)
    {
        var tasks = new TaskBook();
        OpenTask open = tasks.Add(new TaskSpec(new TaskId(1), "weld"))!;
        open.BeginCall().Awaited.Add(new AgentId(3));
        tasks.Move(open, InitiatorPhase.Calling);
        tasks.EndRound(open);

        tasks.Move(open, Enum.Parse<InitiatorPhase>(next));

        open.HasCall.ShouldBe(hasCall);
        open.Unanswered.ShouldBe([new AgentId(3)]);
    }

    [Fact]
    public void An_award_and_its_share_of_a_lease_end_with_their_phase()
    {
        var tasks = new TaskBook();
        var lease = new SharedLease();
        OpenTask open = tasks.Add(new TaskSpec(new TaskId(1), "weld"))!;
        tasks.Move(open, InitiatorPhase.Awarded);
        open.BeginAward(new AgentId(3));
        open.Award.Confirm(lease);
        lease.Count.ShouldBe(1);

        tasks.Move(open, InitiatorPhase.Waiting);

        (open.Holder, open.Attempt, lease.Count, lease.Checksum).ShouldBe((AgentId.None, 1, 0, 0UL));
        Should.Throw<InvalidOperationException>(() => open.Award)
            .Message.ShouldBe("weld has no award in the phase Waiting.");
    }

    private static IEnumerable<InitiatorPhase> Named(string cell) =>
        All.Where(phase => cell == "any" || cell.Contains($"`{phase}`", StringComparison.Ordinal));
}

using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using static System.FormattableString;

namespace TaskSwarm.Tests.AllKinds.Failover;

/// <summary>Who has led in which term of a run.</summary>
internal sealed class TermLog(Simulation simulation) : IRunReader
{
    private readonly List<(AgentId Role, int Term, AgentId Machine)> _terms = [];
    private readonly Dictionary<AgentId, AgentId> _holders = [];

    /// <summary>Each change, after the second in which it happened.</summary>
    public List<string> Lines { get; } = [];

    public RunResult Result { get; private set; } = null!;

    /// <summary>Runs to the end, without violations and without two leaders in one term.</summary>
    public static TermLog Of(Simulation simulation, string trouble)
    {
        var log = new TermLog(simulation);
        log.Result = SequentialHost.Run(simulation with { CreateReaders = () => [.. simulation.CreateReaders(), log] });
        log.Result.Outcome.ShouldBe(RunOutcome.Completed, $"{trouble}: {log.Result.Failure}");
        log.Result.Violations.ShouldBeEmpty(trouble);
        log._terms.Distinct().CountBy(term => (term.Role, term.Term)).ShouldAllBe(term => term.Value == 1, trouble);
        return log;
    }

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case LeaderElected won:
                Add(record, won.Leader, won.Term, record.Agent, $"is elected for {won.Term} by {won.Votes}");
                break;
            case InterimBegan interim:
                Add(record, interim.Leader, interim.Term, record.Agent, $"leads its side in {interim.Term}");
                break;
            case RoleTakenOver taken:
                _holders[record.Agent] = taken.Holder;
                Add(record, record.Agent, taken.Term, taken.Holder, $"has the journal in {taken.Term}");
                break;
            case TermRaised raised:
                AgentId holder = _holders.GetValueOrDefault(record.Agent, record.Agent);
                Add(record, record.Agent, raised.Term, holder, $"leads on in {raised.Term}");
                break;
        }
    }

    private void Add(in EventRecord record, AgentId role, int term, AgentId machine, FormattableString what)
    {
        _terms.Add((role, term, machine));
        Lines.Add(Invariant($"{(long)record.Time.Seconds} {simulation.Agents[machine.Index].Name} {Invariant(what)}"));
    }
}

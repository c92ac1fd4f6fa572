using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>The squads of a run, whose supervisors restart or stop all their agents when a failure is escalated.
/// </summary>
internal sealed class RunSquads(RunCore run)
{
    private readonly Dictionary<string, int> _numbers =
        run.Simulation.Squads.Index().ToDictionary(s => s.Item.Name, s => s.Index, StringComparer.Ordinal);

    private List<SimTime>?[] _restarts = new List<SimTime>[run.Simulation.Squads.Count];

    /// <summary>The number of the supervisors' next command.</summary>
    public long Sequence { get; private set; }

    /// <summary>The instants of each squad's recent restarts.</summary>
    public IReadOnlyList<List<SimTime>> Restarts => [.. _restarts.Select(static restarts => restarts ?? [])];

    private Simulation Simulation => run.Simulation;

    public void Restore(long sequence, IReadOnlyList<List<SimTime>> restarts)
    {
        Sequence = sequence;
        _restarts = [.. restarts];
    }

    /// <summary>The number of an agent's squad.</summary>
    /// <exception cref="ArgumentException">The squad is not declared.</exception>
    public int NumberOf(AgentBlueprint blueprint, string name) =>
        _numbers.TryGetValue(blueprint.Squad, out int squad)
            ? squad
            : throw new ArgumentException($"Agent {name} belongs to squad {blueprint.Squad}, which is not declared.");

    public void Escalate(Escalation escalation)
    {
        int squad = escalation.Squad;
        while (Simulation.Squads[squad].OnEscalation.Directive == SupervisionDirective.Escalate)
        {
            if (Simulation.Squads[squad].Parent is not string parent)
            {
                run.Termination.Fail(new RunFailure(
                    run.Agents.NameOf(escalation.Agent), escalation.At, nameof(AgentCrashed),
                    $"the failure ({escalation.Cause}) was escalated beyond the top squad " +
                    $"{Simulation.Squads[squad].Name}", Simulation.Seed, escalation.Cause));
                return;
            }

            squad = _numbers[parent];
        }

        SupervisionPolicy policy = Simulation.Squads[squad].OnEscalation;
        List<SimTime> restarts = _restarts[squad] ??= [];
        SimTime at = escalation.At + Simulation.Network.Lookahead;
        restarts.RemoveAll(t => at - t > policy.Within);
        bool stop = policy.Directive == SupervisionDirective.Stop || restarts.Count >= policy.MaxRestarts;
        string name = Simulation.Squads[squad].Name;
        KernelCommand command = stop
            ? new KernelCommand.SquadStop(name)
            : new KernelCommand.SquadRestart(name, at + policy.DelayAfter(restarts.Count));
        restarts.Add(at);
        foreach (AgentCell cell in run.Cells)
        {
            if (cell.Status != AgentStatus.Stopped && IsWithin(cell.Squad, squad))
            {
                run.Push(new Envelope(at, cell.Id, AgentId.Supervisor, Sequence++, command));
            }
        }
    }

    private bool IsWithin(int squad, int ancestor) => squad == ancestor
        || (Simulation.Squads[squad].Parent is string parent && IsWithin(_numbers[parent], ancestor));
}

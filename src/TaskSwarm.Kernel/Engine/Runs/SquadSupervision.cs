using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>The squads of a run, whose supervisors restart or stop all their agents when a failure is escalated.
/// </summary>
internal sealed class SquadSupervision(RunCore run)
{
    private readonly Dictionary<string, int> _numbers =
        run.Simulation.Squads.Index().ToDictionary(s => s.Item.Name, s => s.Index, StringComparer.Ordinal);

    private List<SimTime>?[] _restarts = new List<SimTime>[run.Simulation.Squads.Count];

    /// <summary>The number of the supervisors' next command.</summary>
    public long Sequence { get; private set; }

    /// <summary>The instants of each squad's recent restarts.</summary>
    public IReadOnlyList<List<SimTime>> Restarts => [.. _restarts.Select(static restarts => restarts ?? [])];

    /// <summary>Whether the user's code decides for any squad.</summary>
    public bool HasDecider { get; } = run.Simulation.HasDecider;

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

    /// <summary>Whether the failure of a squad's member can reach a <see cref="SupervisionPolicy.Decider"/>, directly
    /// or by escalation.</summary>
    public bool ReachesDecider(int squad)
    {
        if (!HasDecider)
        {
            return false;
        }

        IEnumerable<SupervisionPolicy> policies = AncestryOf(squad)
            .Select(above => Simulation.Squads[above].OnEscalation).Prepend(Simulation.Squads[squad].Policy);
        return policies.TakeWhile(static policy => policy.MayEscalate).Any(static policy => policy.HasDecider);
    }

    /// <summary>Passes a failure up the hierarchy until a squad restarts or stops. Called in the agent's turn, since
    /// the exception cannot be sent to other nodes; so it must not change any state.</summary>
    /// <returns>The decisions, from the agent's squad upwards. The last is to escalate if even the top squad
    /// escalates.</returns>
    /// <exception cref="UserCodeException">A decider has failed.</exception>
    public List<EscalatedFailure> Escalate(int squad, AgentFailure failure)
    {
        List<EscalatedFailure> decisions = [];
        foreach (int above in AncestryOf(squad))
        {
            decisions.Add(Decide(above, failure, RestartsUntil(above, failure.At)));
            if (decisions[^1].Directive != SupervisionDirective.Escalate)
            {
                break;
            }
        }

        return decisions;
    }

    /// <summary>The event of a decision about a whole squad.</summary>
    public SupervisorDecided EventOf(EscalatedFailure decision)
    {
        SquadSpec squad = Simulation.Squads[decision.Squad];
        return new(squad.Name, decision.Directive, IsForSquad: true, squad.OnEscalation.RuleOf(decision.Directive));
    }

    /// <summary>Restarts or stops a squad, between two windows.</summary>
    public void Commit(EscalatedFailure escalation)
    {
        int squad = escalation.Squad;
        SupervisionPolicy policy = Simulation.Squads[squad].OnEscalation;
        List<SimTime> restarts = _restarts[squad] ??= [];
        SimTime at = escalation.At + Simulation.Network.Lookahead;
        if (!policy.MayEscalate)
        {
            // Decide again: stored runs rely on this policy counting simultaneous failures one by one, and only the
            // commit sees them all.
            var failure = new AgentFailure(
                escalation.Agent, run.Agents.NameOf(escalation.Agent), escalation.At, escalation.Cause);
            escalation = Decide(squad, failure, CollectionsMarshal.AsSpan(restarts));
        }

        bool joinsRestart = policy.MayEscalate && restarts.Count > 0 && restarts[^1] > escalation.At;
        if (!joinsRestart)
        {
            policy.NoteRestart(restarts, at);
        }

        var command = new KernelCommand.SquadOrder(EventOf(escalation), escalation.Agent, at + escalation.Pause);
        foreach (AgentCell cell in run.Cells)
        {
            if (cell.Status != AgentStatus.Stopped && IsWithin(cell.Squad, squad))
            {
                run.Push(new Envelope(at, cell.Id, AgentId.Supervisor, Sequence++, command));
            }
        }
    }

    private EscalatedFailure Decide(int squad, AgentFailure failure, ReadOnlySpan<SimTime> restarts)
    {
        SupervisionDecision decision = Simulation.Squads[squad].OnEscalation
            .Decide(failure, restarts, failure.At + Simulation.Network.Lookahead);
        return new EscalatedFailure(
            failure.At, failure.Agent, squad, failure.Cause, decision.Directive, decision.Pause);
    }

    /// <summary>A squad's restarts that have begun by an instant. They were committed in earlier windows, so every
    /// process knows them.</summary>
    private ReadOnlySpan<SimTime> RestartsUntil(int squad, SimTime now) => _restarts[squad] is { } restarts
        ? CollectionsMarshal.AsSpan(restarts)[..(restarts.FindLastIndex(at => at <= now) + 1)]
        : [];

    /// <summary>
    /// A squad and its ancestors. The walk also ends at an unknown parent or in a cycle; the host reports those errors.
    /// </summary>
    private IEnumerable<int> AncestryOf(int squad)
    {
        for (int depth = 0; depth < Simulation.Squads.Count; depth++)
        {
            yield return squad;
            if (Simulation.Squads[squad].Parent is not string parent || !_numbers.TryGetValue(parent, out squad))
            {
                yield break;
            }
        }
    }

    private bool IsWithin(int squad, int ancestor) => squad == ancestor
        || (Simulation.Squads[squad].Parent is string parent && IsWithin(_numbers[parent], ancestor));
}

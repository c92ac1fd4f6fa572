using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm;

/// <summary>The mistakes in a swarm that can be found before it runs.</summary>
internal static class SwarmChecks
{
    /// <summary>Checks a run that has not begun.</summary>
    /// <exception cref="InvalidOperationException">The message names the mistake and the remedy.</exception>
    public static void Require(RunCore run)
    {
        string[] offences =
        [
            .. run.Cells.Select(static c => c.Agent.GetType().Assembly).Distinct().SelectMany(Immutability.Offences),
        ];
        if (offences.Length > 0)
        {
            throw new InvalidOperationException(
                "Messages and events must be immutable records, with IReadOnlyList<T> in place of lists and arrays, "
                    + $"since agents on several threads share them: {string.Join("; ", offences)}.");
        }

        var agents = new HashSet<Agent>(ReferenceEqualityComparer.Instance);
        foreach (AgentCell cell in run.Cells)
        {
            if (!agents.Add(cell.Agent))
            {
                throw new InvalidOperationException(
                    $"{cell.Name} is the same object as another agent: the function given to Add must make a new one.");
            }

            if (cell.Agent is Initiator initiator)
            {
                RequireOptions(run, cell.Name, initiator);
            }
        }
    }

    /// <summary>The settings of a squad that cannot have their effect.</summary>
    public static IEnumerable<string> WarningsOf(SquadSpec squad) =>
        WarningsOf($"squad {squad.Name}", squad.Policy)
            .Concat(WarningsOf($"squad {squad.Name}, on escalation", squad.OnEscalation));

    private static IEnumerable<string> WarningsOf(string owner, SupervisionPolicy policy)
    {
        if (policy.Directive != SupervisionDirective.Restart || policy.MaxRestarts == 0)
        {
            yield break;
        }

        if (policy.MaxBackoff < policy.Backoff)
        {
            yield return $"{owner}: MaxBackoff shortens the Backoff of {policy.Backoff} to {policy.MaxBackoff}";
        }

        // A long Backoff alone is a fixed time to repair.
        bool countsRestarts =
            policy.MaxBackoff > policy.Backoff || policy.MaxRestarts != SupervisionPolicy.Default.MaxRestarts;
        if (countsRestarts && policy.DelayAfter(0) >= policy.Within)
        {
            yield return $"{owner}: a restart takes {policy.DelayAfter(0)}, and restarts are counted for "
                + $"{policy.Within}, so the delay never grows and MaxRestarts is never reached; set a longer Within";
        }
    }

    private static void RequireOptions(RunCore run, string name, Initiator initiator)
    {
        ContractNetOptions options = initiator.Options;
        SimDuration answer = run.Simulation.Network.Lookahead * 2;
        if (options.ReplyWithin < answer)
        {
            string receiver = initiator is TaskListInitiator ? nameof(Swarm.AddTasks) : "it";
            throw new InvalidOperationException(
                $"{name} waits {options.ReplyWithin} for bids, but a call and its answer take at least {answer}: give "
                + $"{receiver} {nameof(ContractNetOptions)} with a longer {nameof(ContractNetOptions.ReplyWithin)}.");
        }

        foreach (AgentId bound in (initiator as TaskListInitiator)?.Bound ?? [])
        {
            if (run.Cells.ElementAtOrDefault(bound.Index) is { Agent: Participant participant } cell
                && (participant.ProtocolOptions.Heartbeat, participant.ProtocolOptions.Lease)
                    != (options.Heartbeat, options.Lease))
            {
                throw new InvalidOperationException(
                    $"{cell.Name} has other heartbeats than those given to {nameof(Swarm.AddTasks)}: pass the same "
                    + $"options to its base class, as in class {participant.GetType().Name}"
                    + $"({nameof(ContractNetOptions)} options) : {nameof(Participant)}(options).");
            }
        }
    }
}

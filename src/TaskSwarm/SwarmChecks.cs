using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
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

using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Agents;

/// <summary>What the dispatcher sends to workers besides awards: sources of inputs, and the state of coalitions.
/// </summary>
internal sealed class WorkerUpdates(CrewState crew, ContractNetInitiator contractNet)
{
    /// <summary>Answers a worker that has missed a message, or whose producer or leader has failed.</summary>
    /// <returns>Null if no answer is needed, or if the message is not a question.</returns>
    public IMessage? AnswerTo(IMessage question, int worker) => question switch
    {
        WhereIs input => SourceOf(input.Task),

        // The holder of an award also learns this from its heartbeats.
        StillWaiting job when !Holds(worker, job) => new Disband(job.Task, job.Attempt),
        StillWaiting job when crew[job.Task].Order != job.Order => new QueueChanged([(job.Task, crew[job.Task].Order)]),
        PartDone part when crew[part.Task] is { Phase: >= TaskPhase.Done } closed =>
            closed.Phase == TaskPhase.Done && closed.DoneAttempt == part.Attempt && closed.Team.Contains(worker)
                ? new TeamDone(part.Task, part.Attempt, closed.End)
                : new PartWasted(part.Task, part.Attempt),
        _ => null,
    };

    /// <summary>Tells the holders of a task's successors where its output comes from.</summary>
    public void SendSource(AgentContext context, int task) => Send(
        context,
        crew.SuccessorsOf(task).Where(s => crew[s].Phase == TaskPhase.Held).SelectMany(s => crew[s].Team).Distinct()
            .Order(),
        SourceOf(task));

    public void FormTeam(AgentContext context, int task)
    {
        if (crew[task].Team is { Count: > 1 } team)
        {
            crew[task].Teams.Add((AttemptOf(task), team));
            Send(context, team.Skip(1), JoinFor(task));
        }
    }

    /// <summary>Invites a worker again to the teams that it is to join.</summary>
    public void RepeatJoins(AgentContext context, int worker)
    {
        foreach (int task in crew.CurrentOf(worker)
            .Where(task => crew[task].Phase == TaskPhase.Held && crew[task].Team[0] != worker))
        {
            context.Send(AgentOf(worker), JoinFor(task));
        }
    }

    public void DisbandTeam(AgentContext context, int task) =>
        Send(context, crew[task].Team.Skip(1), new Disband(task, AttemptOf(task)));

    private static void Send(AgentContext context, IEnumerable<int> workers, IMessage message) =>
        context.Broadcast([.. workers.Select(AgentOf)], message);

    private Join JoinFor(int task) => new(task, AttemptOf(task), crew.TermsOf(task));

    private int AttemptOf(int task) => contractNet.AttemptOf(new TaskId(task));

    private bool Holds(int worker, StillWaiting job) =>
        crew[job.Task].IsAwarded && crew[job.Task].Team.Contains(worker) && AttemptOf(job.Task) == job.Attempt;

    private SourceIs SourceOf(int task)
    {
        InputSource source = crew.SourceOf(task);
        return new SourceIs(task, source.Agent, source.Expected);
    }
}

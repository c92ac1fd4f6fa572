using System.Reflection;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm;

/// <summary>Warns about properties of tasks and faults that a program sets, but that neither the contract net nor the
/// program's own code uses. Each property is reported once, with the first task or agent that has it.</summary>
internal sealed class IgnoredStatements(MemberUsageScanner program) : IMessageReader, IAgentInspector, IAdviceSource
{
    /// <summary>The task properties that have an effect only if the program's code uses them, each with its remedy.
    /// </summary>
    private static readonly (string Member, Predicate<TaskSpec> IsStated, string Remedy)[] LeftToProgram =
    [
        (nameof(TaskSpec.Skills), static t => t.Skills.Count > 0, "state each participant's Skills in Describe"),
        (nameof(TaskSpec.Demand), static t => t.Demand != default, "state each participant's Capacity in Describe"),
        (nameof(TaskSpec.Work), static t => t.Work > 0, "turn it into a time in Bid and OnAwarded, or set Duration"),
        (nameof(TaskSpec.Locations), static t => t.Locations.Count > 0, "add the travel time in Bid and OnAwarded"),
        (nameof(TaskSpec.Value), static t => t.Value != 1, "use it in Bid, or set Priority"),
        (nameof(TaskSpec.Parts), static t => t.Parts != (1, 1), "split it with Subcontract"),
        (nameof(TaskSpec.IsTeamwork), static t => t.IsTeamwork, "one participant does the whole task"),
    ];

    private readonly SortedDictionary<string, string> _ignored = new(StringComparer.Ordinal);
    private readonly HashSet<TaskId> _done = [];
    private readonly HashSet<(AgentId Agent, SimTime At)> _crashes = [];

    public IReadOnlyList<string> Advice => [.. _ignored.Values];

    public void OnEvent(in EventRecord record)
    {
        if (record.Event is TaskCompleted completed)
        {
            _done.Add(completed.Task);
        }
        else if (record.Event is AgentCrashed)
        {
            _crashes.Add((record.Agent, record.Time));
        }
    }

    public void OnMessage(in MessageRecord record)
    {
        if (record is not { IsSent: true, Message: AcceptProposal { Task: TaskSpec task } })
        {
            return;
        }

        foreach ((string member, Predicate<TaskSpec> isStated, string remedy) in LeftToProgram)
        {
            if (isStated(task) && !IsUsed(member))
            {
                _ignored.TryAdd(member, $"{member} of {task.Name} is ignored, since no code reads it: {remedy}");
            }
        }

        const string After = nameof(TaskSpec.After);
        if (!task.After.All(_done.Contains) && !IsUsed(After))
        {
            _ignored.TryAdd(After, $"{After} of {task.Name} is ignored: an initiator waits only for tasks that it has "
                + "announced itself, at the latest in the same reaction");
        }
    }

    public RunFailure? Inspect(RunCore run, SimTime next, bool isEnd)
    {
        foreach (Fault fault in isEnd ? run.Simulation.Faults : [])
        {
            if (WhyIgnored(run, fault, next) is var (member, agent, cause))
            {
                _ignored.TryAdd(member, $"{member} of {run.Agents.NameOf(agent)} is ignored: {cause}");
            }
        }

        foreach (AgentCell cell in isEnd ? run.Cells : [])
        {
            // The tasks given to AddTasks appear in the result even if they were never announced.
            if (cell.Agent is Initiator { Unreleased.Count: > 0 } initiator and not TaskListInitiator)
            {
                _ignored.TryAdd(
                    nameof(TaskSpec.Release),
                    $"the result leaves out tasks of {cell.Name}, such as {initiator.Unreleased.First().Name}: "
                    + "the run or that agent ended before their release");
            }
        }

        return null;
    }

    private bool IsUsed(string member) => program.Reads<TaskSpec>(member) || member switch
    {
        nameof(TaskSpec.Skills) => program.Sets<AgentDescription>(nameof(AgentDescription.Skills)),
        nameof(TaskSpec.Demand) => program.Sets<AgentDescription>(nameof(AgentDescription.Capacity)),
        _ => false,
    };

    private (string Member, AgentId Agent, string Cause)? WhyIgnored(RunCore run, Fault fault, SimTime end)
    {
        (AgentId id, SimTime at, SimTime until) = fault switch
        {
            Fault.Crash f => (f.Agent, f.At, SimTime.Never),
            Fault.SlowDown f => (f.Agent, f.At, f.Until),
            Fault.Silence f => (f.Agent, f.At, f.Until),
            Fault.Lie f => (f.Agent, f.At, f.Until),
            Fault.GpsOutage f => (f.Agent, f.At, f.Until),
            _ => (((Fault.RandomCrashes)fault).Agent, SimTime.Zero, SimTime.Never),
        };
        string name = $"{nameof(Fault)}.{fault.GetType().Name}";
        Agent agent = run.Cells[id.Index].Agent;
        return fault switch
        {
            _ when at > run.Simulation.End => (name, id, $"it comes at {at}, after the end of the run"),
            _ when until <= at => (name, id, "it does not end after it begins"),
            Fault.Crash when at < end && !_crashes.Contains((id, at)) => (name, id, $"the agent is not up at {at}"),
            Fault.Crash { Permanent: true, RepairAfter: not null } =>
                ($"{name}.{nameof(Fault.Crash.RepairAfter)}", id, "the crash is permanent"),
            Fault.Crash { Then: not Aftermath.Descend } when agent is not IMovesWhileDown =>
                ($"{name}.{nameof(Fault.Crash.Then)}", id, "only a drone moves while it is down"),
            Fault.GpsOutage => (name, id, "only the drones of a formation-flight have a GPS"),
            Fault.SlowDown when !FollowsSpeed(agent) =>
                (name, id, "the agent neither calls Work nor reads context.SpeedFactor"),
            Fault.Lie when agent is Participant { Types: not null }
                && !program.Reads<AgentContext>(nameof(AgentContext.BidFactor)) =>
                (name, id, "its bids have your own type, and it does not read context.BidFactor"),
            Fault.Lie when !FollowsLies(agent) =>
                (name, id, "the agent is no Participant, and does not read context.BidFactor"),
            _ => null,
        };
    }

    private bool FollowsSpeed(Agent agent)
    {
        MethodInfo? onAwarded = agent.GetType().GetMethod(
            "OnAwarded", BindingFlags.Instance | BindingFlags.NonPublic, [typeof(AgentContext), typeof(TaskSpec)]);
        bool callsWork = onAwarded?.DeclaringType == typeof(Participant) || program.Calls<Participant>("Work");
        return (agent is Participant participant && (callsWork || participant.Types is not null))
            || program.Reads<AgentContext>(nameof(AgentContext.SpeedFactor));
    }

    private bool FollowsLies(Agent agent) => agent is IParticipantHost
        || program.Calls<ContractNetParticipant>(ConstructorInfo.ConstructorName)
        || program.Reads<AgentContext>(nameof(AgentContext.BidFactor));
}

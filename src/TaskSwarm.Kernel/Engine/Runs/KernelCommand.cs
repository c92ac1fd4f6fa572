using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>A command from the kernel to a cell; never visible to agents.</summary>
internal abstract record KernelCommand : IMessage
{
    internal sealed record Start : KernelCommand
    {
        public static readonly Start Instance = new();
    }

    /// <summary>A crash injected by the scenario.</summary>
    internal sealed record Crash(Reason Cause, SimDuration? RepairAfter, bool Permanent) : KernelCommand;

    /// <summary>The next crash drawn from the agent's failure rate.</summary>
    internal sealed record RandomCrash(int Incarnation) : KernelCommand;

    /// <summary>The end of a back-off or repair.</summary>
    internal sealed record Revive(int Incarnation) : KernelCommand;

    /// <summary>A supervisor restarts or stops a squad, because <paramref name="Failed"/> has failed.</summary>
    internal sealed record SquadOrder(SupervisorDecided Decision, AgentId Failed, SimTime UpAt) : KernelCommand;

    /// <summary>See <see cref="Agent.OnChildFailed"/>.</summary>
    internal sealed record ChildFailed(AgentId Child, AgentCrashed Failure) : KernelCommand, IUnrecordedMessage;

    /// <summary>Starts a factor on the agent's speed or, with null, ends it.</summary>
    internal sealed record Speed(int FaultNumber, double? Factor) : KernelCommand;

    /// <summary>Starts a factor on the agent's bids or, with null, ends it.</summary>
    internal sealed record Bids(int FaultNumber, double? Factor) : KernelCommand;

    /// <summary>A fork has changed the scenario; see <see cref="Agent.IsOutdated"/>.</summary>
    internal sealed record Update : KernelCommand
    {
        public static readonly Update Instance = new();
    }

    internal sealed record Silence(bool Begins) : KernelCommand;

    /// <summary>A fork has added a fault, so the agent's companions start to monitor the leaders.</summary>
    internal sealed record WatchLeaders : KernelCommand, IUnrecordedMessage;
}

/// <summary>A kernel command scheduled for a fault of the scenario.</summary>
internal readonly record struct ScheduledFaultCommand(AgentId Agent, SimTime At, KernelCommand Command)
{
    /// <summary>The commands of a fault, in order; none for random crashes, or one that only a kind reads.</summary>
    public static IReadOnlyList<ScheduledFaultCommand> Of(Fault fault, int number) => fault switch
    {
        Fault.Crash crash =>
        [
            new(crash.Agent, crash.At, new KernelCommand.Crash(crash.Cause, crash.RepairAfter, crash.Permanent)),
        ],
        Fault.SlowDown slow =>
        [
            new(slow.Agent, slow.At, new KernelCommand.Speed(number, slow.Factor)),
            new(slow.Agent, slow.Until, new KernelCommand.Speed(number, null)),
        ],
        Fault.Lie lie =>
        [
            new(lie.Agent, lie.At, new KernelCommand.Bids(number, lie.Factor)),
            new(lie.Agent, lie.Until, new KernelCommand.Bids(number, null)),
        ],
        Fault.Silence silence =>
        [
            new(silence.Agent, silence.At, new KernelCommand.Silence(true)),
            new(silence.Agent, silence.Until, new KernelCommand.Silence(false)),
        ],
        Fault.RandomCrashes or Fault.GpsOutage => [],
        _ => throw new InvalidOperationException($"The kernel has no rule for the fault {fault.GetType().Name}."),
    };
}

/// <summary>Replaces the faults of a run in progress by those of a changed scenario.</summary>
/// <param name="old">The previous faults.</param>
/// <param name="changed">The new faults.</param>
/// <param name="from">When the new faults take effect.</param>
/// <param name="now">The first instant that can still be changed, at or after <paramref name="from"/>.</param>
internal sealed class FaultRevision(
    IReadOnlyList<Fault> old, IReadOnlyList<Fault> changed, SimTime from, SimTime now)
{
    /// <summary>Applies the changed faults to a run in which the first <paramref name="started"/> agents have started.
    /// The other agents draw their random crashes when they start.</summary>
    public void Apply(RunCore run, int started)
    {
        var left = Enumerable.Range(0, old.Count).ToList();
        List<Fault> added = [.. changed.Where(fault => Take(left, j => old[j] == fault) < 0)];
        foreach (Fault fault in added.ToArray())
        {
            int number = Take(left, j => IsOngoing(old[j]) && IsSuccessor(fault, old[j]));
            if (number >= 0)
            {
                added.Remove(fault);
                Forget(run, number);
                Change(run, fault, number);
            }
        }

        foreach (int number in left)
        {
            Forget(run, number);
            if (IsOngoing(old[number]))
            {
                run.Plan(ScheduledFaultCommand.Of(old[number], number)[1] with { At = now });
            }
        }

        int next = old.Count;
        foreach (Fault fault in added)
        {
            Begin(run, fault, next++);
        }

        ReviseRates(run, started);
    }

    private static int Take(List<int> numbers, Func<int, bool> match)
    {
        int number = numbers.FirstOrDefault(match, -1);
        numbers.Remove(number);
        return number;
    }

    private bool IsOngoing(Fault fault)
    {
        IReadOnlyList<ScheduledFaultCommand> commands = ScheduledFaultCommand.Of(fault, 0);
        return commands.Count == 2 && commands[0].At < now && commands[1].At >= now;
    }

    private static bool IsSuccessor(Fault fault, Fault of) =>
        fault.GetType() == of.GetType()
        && ScheduledFaultCommand.Of(fault, 0)[0].Agent == ScheduledFaultCommand.Of(of, 0)[0].Agent
        && ScheduledFaultCommand.Of(fault, 0)[0].At == ScheduledFaultCommand.Of(of, 0)[0].At;

    private void Forget(RunCore run, int number)
    {
        foreach (ScheduledFaultCommand planned in ScheduledFaultCommand.Of(old[number], number).Where(c => c.At >= now))
        {
            bool taken = false;
            run.RemovePending(e =>
            {
                bool match = !taken && e.Sender == AgentId.Environment && e.Receiver == planned.Agent
                    && e.Time == planned.At && planned.Command.Equals(e.Payload);
                taken |= match;
                return match;
            });
        }
    }

    private void Change(RunCore run, Fault fault, int number)
    {
        IReadOnlyList<ScheduledFaultCommand> commands = ScheduledFaultCommand.Of(fault, number);
        if (fault is not Fault.Silence)
        {
            run.Plan(commands[0] with { At = now });
        }

        run.Plan(commands[1] with { At = SimTime.Max(commands[1].At, now) });
    }

    private void Begin(RunCore run, Fault fault, int number)
    {
        IReadOnlyList<ScheduledFaultCommand> commands = ScheduledFaultCommand.Of(fault, number);
        if (commands.Count == 0 || commands[^1].At < from)
        {
            return;
        }

        foreach (ScheduledFaultCommand planned in commands)
        {
            run.Plan(planned with { At = SimTime.Max(planned.At, now) });
        }
    }

    private void ReviseRates(RunCore run, int started)
    {
        HashSet<AgentId> before = Rated(old);
        HashSet<AgentId> after = Rated(changed);
        if (!before.IsSubsetOf(after))
        {
            run.RemovePending(e => e.Payload is KernelCommand.RandomCrash && !after.Contains(e.Receiver));
        }

        foreach (AgentCell cell in run.Cells.Take(started))
        {
            if (after.Contains(cell.Id) && !before.Contains(cell.Id) && cell.Status == AgentStatus.Up)
            {
                run.Push(cell.NextRandomCrash(run.Agents.CrashRateOf(cell.Id)!, now, run.Simulation.Seed));
            }
        }
    }

    private static HashSet<AgentId> Rated(IEnumerable<Fault> faults) =>
        [.. faults.OfType<Fault.RandomCrashes>().Select(f => f.Agent)];
}

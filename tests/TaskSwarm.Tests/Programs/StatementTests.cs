using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.Programs;

/// <summary>Whatever a task or a fault of a program states takes effect, or the run names it as ignored. Two workers
/// get three tasks of a minute at the start, and a fourth at 200 s.</summary>
public sealed class StatementTests
{
    private static readonly AgentId First = new(0);
    private static readonly AgentId Second = new(1);
    private static readonly TaskSpec Third = Job(3);

    private static readonly Dictionary<string, TaskSpec> ChangedTasks = new()
    {
        ["Id"] = Third with { Id = new TaskId(9) },
        ["Name"] = Third with { Name = "other" },
        ["Skills"] = Third with { Skills = ["weld"] },
        ["IsTeamwork"] = Third with { IsTeamwork = true },
        ["Demand"] = Third with { Demand = new Demand(1, 0, 0, 0) },
        ["Duration"] = Third with { Duration = 1.Seconds() },
        ["Work"] = Third with { Work = 5 },
        ["Release"] = Third with { Release = At(100) },
        ["Due"] = Third with { Due = At(70) },
        ["Deadline"] = Third with { Deadline = At(30) },
        ["WindowStart"] = Third with { WindowStart = At(100) },
        ["WindowEnd"] = Third with { WindowEnd = At(30) },
        ["Locations"] = Third with { Locations = [new Vec3(1, 2, 3)] },
        ["After"] = Third with { After = [new TaskId(4)] },
        ["Priority"] = Third with { Priority = 1 },
        ["Value"] = Third with { Value = 2 },
        ["Parts"] = Third with { Parts = (2, 3) },
    };

    private static readonly Fault.Crash Crash = new(First, At(10), "cable");
    private static readonly Fault.SlowDown SlowDown = new(First, At(10), At(50), 0.5);
    private static readonly Fault.Silence Silence = new(First, At(10), At(50));
    private static readonly Fault.Lie Lie = new(First, SimTime.Zero, At(300), 10);
    private static readonly Fault.RandomCrashes RandomCrashes = new(First, 40.Seconds(), 10.Seconds());

    private static readonly Dictionary<string, (Fault Usual, Fault Changed)> ChangedFaults = new()
    {
        ["Crash.Agent"] = (Crash, Crash with { Agent = Second }),
        ["Crash.At"] = (Crash, Crash with { At = At(20) }),
        ["Crash.Cause"] = (Crash, Crash with { Cause = "fire" }),
        ["Crash.RepairAfter"] = (Crash, Crash with { RepairAfter = 50.Seconds() }),
        ["Crash.Permanent"] = (Crash, Crash with { Permanent = true }),
        ["Crash.Then"] = (Crash, Crash with { Then = Aftermath.Fall }),
        ["SlowDown.Agent"] = (SlowDown, SlowDown with { Agent = Second }),
        ["SlowDown.At"] = (SlowDown, SlowDown with { At = At(20) }),
        ["SlowDown.Until"] = (SlowDown, SlowDown with { Until = At(40) }),
        ["SlowDown.Factor"] = (SlowDown, SlowDown with { Factor = 0.8 }),
        ["Silence.Agent"] = (Silence, Silence with { Agent = Second }),
        ["Silence.At"] = (Silence, Silence with { At = SimTime.Zero }),
        ["Silence.Until"] = (Silence, Silence with { Until = At(250) }),
        ["Lie.Agent"] = (Lie, Lie with { Agent = Second }),
        ["Lie.At"] = (Lie, Lie with { At = At(100) }),
        ["Lie.Until"] = (Lie, Lie with { Until = At(100) }),
        ["Lie.Factor"] = (Lie, Lie with { Factor = 0.1 }),
        ["RandomCrashes.Agent"] = (RandomCrashes, RandomCrashes with { Agent = Second }),
        ["RandomCrashes.MeanTimeBetweenFailures"] =
            (RandomCrashes, RandomCrashes with { MeanTimeBetweenFailures = 20.Seconds() }),
        ["RandomCrashes.MeanTimeToRepair"] = (RandomCrashes, RandomCrashes with { MeanTimeToRepair = 20.Seconds() }),
    };

    public static TheoryData<string> TaskMembers => [.. typeof(TaskSpec).GetProperties().Select(member => member.Name)];

    /// <summary>Without a GPS outage, which is named as a whole.</summary>
    public static TheoryData<string> FaultMembers =>
    [
        .. typeof(Fault).GetNestedTypes().Except([typeof(Fault.GpsOutage)])
            .SelectMany(fault => fault.GetProperties().Select(member => $"{fault.Name}.{member.Name}")),
    ];

    [Theory]
    [MemberData(nameof(TaskMembers))]
    public void A_member_of_a_task_takes_effect_or_is_named(string member) =>
        ShouldDifferOrName(Run(Third), Run(ChangedTasks[member]), member);

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(FaultMembers))]
    public void A_member_of_a_fault_takes_effect_or_is_named(string member) => ShouldDifferOrName(
        Run(Third, ChangedFaults[member].Usual), Run(Third, ChangedFaults[member].Changed), $"Fault.{member}");

    [Fact]
    public void A_member_that_the_program_reads_is_left_to_it() =>
        new MemberUsageScanner([typeof(StatementTests).Assembly])
            .Reads<TaskSpec>(nameof(TaskSpec.Duration)).ShouldBeTrue();

    [Fact]
    public void A_fault_that_cannot_strike_is_named()
    {
        Run(Third, Crash with { At = At(4000) }).Advice.ShouldHaveSingleItem()
            .ShouldEndWith("after the end of the run");
        Run(Third, SlowDown with { Until = At(5) }).Advice.ShouldHaveSingleItem()
            .ShouldBe("Fault.SlowDown of worker-1 is ignored: it does not end after it begins");
        Run(Third, new Fault.GpsOutage(First, At(10), At(50), Drift: 1)).Advice.ShouldHaveSingleItem()
            .ShouldBe("Fault.GpsOutage of worker-1 is ignored: only the drones of a formation-flight have a GPS");
    }

    [Fact]
    public void A_task_whose_manager_is_lost_before_its_release_is_named()
    {
        var swarm = new Swarm(seed: 1, latency: 20.Milliseconds());
        AgentId manager = swarm.Add("manager", () => new Manager(Third with { Release = At(100) }));
        swarm.Faults.Add(Crash with { Agent = manager, Permanent = true });
        var ignored = new IgnoredStatements(new MemberUsageScanner([]));

        SequentialHost.Run(swarm.Simulate(1.Hours()) with { CreateReaders = () => [ignored] });

        ignored.Advice.ShouldHaveSingleItem().ShouldStartWith("the result leaves out tasks of manager, such as job-3");
    }

    [Fact]
    public void An_event_with_a_parameter_called_Name_is_found()
    {
        SwarmChecks.LosesItsName(typeof(Greeted<int>)).ShouldBeTrue();
        SwarmChecks.LosesItsName(typeof(TaskAnnounced)).ShouldBeFalse();
    }

    private static SimTime At(double seconds) => SimTime.FromSeconds(seconds);

    private static TaskSpec Job(int number) => new(new TaskId(number), $"job-{number}") { Duration = 1.Minutes() };

    private static void ShouldDifferOrName(Outcome usual, Outcome changed, string member)
    {
        bool isNamed = changed.Advice.Any(advice => advice.StartsWith($"{member} of ", StringComparison.Ordinal));

        usual.Advice.ShouldBeEmpty();
        (isNamed || !changed.Happened.SequenceEqual(usual.Happened)).ShouldBeTrue();
    }

    /// <summary>The program is taken to read nothing itself.</summary>
    private static Outcome Run(TaskSpec third, params Fault[] faults)
    {
        var swarm = new Swarm(seed: 1, latency: 20.Milliseconds());
        swarm.AddTasks(
            [Job(1), Job(2), third, Job(4) with { Release = At(200) }], swarm.Add("worker", 2, _ => new Worker()));
        var ignored = new IgnoredStatements(new MemberUsageScanner([]));
        var events = new EventCollector();

        SequentialHost.Run(swarm.Simulate(1.Hours()) with { Faults = faults, CreateReaders = () => [ignored, events] });

        IEnumerable<EventRecord> happened = events.Records.Where(record => record.Event is TaskEvent or AgentCrashed);
        return new Outcome([.. happened.Select(record => (record.Time, record.Agent, record.Event))], ignored.Advice);
    }

    private sealed record Outcome(
        IReadOnlyList<(SimTime Time, AgentId Agent, DomainEvent Event)> Happened, IReadOnlyList<string> Advice);

    /// <summary>Is generic, so that no other swarm of this assembly is refused for it.</summary>
    private sealed record Greeted<T>(string Name, T Gift) : DomainEvent
    {
        public int Letters { get; } = Name.Length;
    }

    private sealed class Manager(TaskSpec task) : Initiator([])
    {
        public override void OnStart(AgentContext context) => Announce(context, task);
    }

    private sealed class Worker : Participant
    {
        protected override BidDecision Bid(AgentContext context, TaskSpec task) =>
            BidDecision.Propose((Backlog(context) + task.Duration).Seconds);
    }
}

using TaskSwarm.Crews;
using TaskSwarm.Crews.Agents;
using TaskSwarm.Crews.Machines;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Tests.Kernel;

namespace TaskSwarm.Tests.Crews.Parts;

/// <summary>The parts of worker 0, which is agent 1, between a dispatcher and a worker that only listen.</summary>
internal sealed class SomeWorker
{
    /// <summary>
    /// Two workers with a budget of 5, who go 2 m/s and send 1 MB/s. Each task takes 5 s and 2 of the budget. Task 0 is
    /// 10 m from the start; task 1 is 6 m further and needs 2 MB from it; task 2 has no place.
    /// </summary>
    public static readonly CrewPlan Plan = SomeCrews.PlanOf("contract-net", new AllocationProblem
    {
        Agents = [Unit(1), Unit(2)],
        Tasks =
        [
            new AllocationTask(new TaskId(0), "make") { Place = new Vec3(10, 0, 0) },
            new AllocationTask(new TaskId(1), "use") { Place = new Vec3(16, 0, 0), Inputs = [new TaskInput(0, 2e6)] },
            new AllocationTask(new TaskId(2), "think"),
        ],
        Duration = PairTable.Same(5e6),
        Need = PairTable.Same(2),
    }) with
    {
        Opening = SimTime.Zero,
    };

    public SomeWorker(CrewPlan? plan = null)
    {
        var member = new WorkerPlanView(new CrewTaskTable(plan ?? Plan), 0);
        var participant = new ContractNetParticipant(Plan.ContractNet, null!);
        Alarms = new Alarms(Plan.ContractNet.RetryAfter);
        Queue = new WorkQueue(member);
        Supplies = new Supplies(member, Queue);
        var reports = new WorkerReports(member, Queue);
        Journey = new Journey(member, Queue, Alarms, new RadioContact(member, Supplies, Alarms, reports), reports);
        Teamwork = new Teamwork(member, Queue, Supplies, Alarms, participant);
        Upkeep = new Upkeep(member, Queue, Supplies, Journey, Alarms);
        Runner = new JobRunner(
            member, Queue, Supplies, Journey, Teamwork, Upkeep, Alarms, participant,
            new Workpieces(member.Plan, Queue, Supplies), new(member, Queue, Teamwork));
    }

    public Alarms Alarms { get; }

    public WorkQueue Queue { get; }

    public Supplies Supplies { get; }

    public Journey Journey { get; }

    public Teamwork Teamwork { get; }

    public Upkeep Upkeep { get; }

    public JobRunner Runner { get; }

    public List<(int To, IMessage Message)> Sent { get; } = [];

    public List<(double Seconds, IMessage Tag)> Timers { get; } = [];

    public static SimTime At(double seconds) => SimTime.FromSeconds(seconds);

    public static QueuePosition From(double start) => new(At(start), At(start + 5), 0);

    public static CrewTerms Terms(double start = 0, int[]? team = null, InputSource[]? inputs = null) =>
        new(1, inputs ?? [], From(start), team ?? [0], 0);

    /// <summary>Acts at time 0, and records the messages and timers that follow.</summary>
    public StageRun Do(Action<AgentContext> act)
    {
        Scripted Listener() => new() { Message = (_, context, _, message) => Sent.Add((context.Self.Index, message)) };
        Scripted Worker() => new()
        {
            Start = (_, context) => act(context),
            Timer = (_, context, tag) => Timers.Add((context.Now.Seconds, tag)),
        };
        StageRun run = new Stage
        {
            Agents = [Stage.Actor("dispatcher", Listener), Stage.Actor("self", Worker), Stage.Actor("other", Listener)],
        }.Run();
        Xunit.Assert.Null(run.Result.Failure);
        return run;
    }

    private static AllocationAgent Unit(int id) =>
        new(new AgentId(id), "unit" + id) { Budget = 5, Speed = 2, BytesPerSecond = 1e6 };
}

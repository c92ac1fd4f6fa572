using FsCheck;
using FsCheck.Fluent;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Tests.Kernel;

/// <summary>A small scenario for testing invariants: a foreman announces jobs; workers bid for them and execute
/// them.</summary>
internal sealed record Workshop
{
    public ulong Seed { get; init; } = 1;

    public int Workers { get; init; } = 4;

    public int Jobs { get; init; } = 10;

    public double SecondsPerJob { get; init; } = 2;

    public double JobsEverySeconds { get; init; } = 0.5;

    public double EndSeconds { get; init; } = 600;

    public LinkSpec Link { get; init; } = new(SimDuration.FromMillis(20));

    public IReadOnlyList<LinkCut> Cuts { get; init; } = [];

    public IReadOnlyList<Fault> Faults { get; init; } = [];

    public IReadOnlyList<SquadSpec> Squads { get; init; } =
        [new SquadSpec(SquadSpec.DefaultName, new SupervisionPolicy { MaxRestarts = 1000 })];

    public ErrorPolicy OnError { get; init; } = ErrorPolicy.Escalate;

    public ContractNetOptions Options { get; init; } = new() { MaxReannouncements = 1000 };

    public Func<int, IAwardRule> Rule { get; init; } =
        static rounds => new LowestCost();

    /// <summary>Why workers refuse every job; null if they bid.</summary>
    public Reason? Refusal { get; init; }

    public static AgentId Foreman => new(0);

    public static AgentId Worker(int number) => new(number + 1);

    public Simulation Build() => new()
    {
        Name = "workshop",
        Kind = "test",
        Strategy = "contract-net",
        Seed = Seed,
        End = SimTime.FromSeconds(EndSeconds),
        Network = new NetworkModel(Link, Cuts),
        Faults = Faults,
        Squads = Squads,
        OnError = OnError,
        Agents =
        [
            new AgentBlueprint("foreman", () => new ForemanAgent(this)),
            .. Enumerable.Range(0, Workers).Select(
                i => new AgentBlueprint($"worker-{i}", () => new WorkerAgent(this))),
        ],
    };

    public RunResult Run(int regions = 1) => SequentialHost.Run(new RunCore(Build(), regions));

    private sealed record NextJob : IMessage;

    private sealed record JobOver(TaskId Task) : IMessage;

    private sealed class ForemanAgent : Agent, IInitiatorHost
    {
        private readonly Workshop _shop;
        private readonly ContractNetInitiator _initiator;
        private readonly AgentId[] _workers;
        private int _announced;

        public ForemanAgent(Workshop shop)
        {
            _shop = shop;
            _initiator = new ContractNetInitiator(shop.Options, shop.Rule(3), this);
            _workers = [.. Enumerable.Range(0, shop.Workers).Select(Worker)];
        }

        public override bool KeepsJournal => true;

        public override void OnStart(AgentContext context)
        {
            foreach (AgentId worker in _workers)
            {
                _initiator.Watch(context, worker);
            }

            context.Schedule(SimDuration.FromSeconds(_shop.JobsEverySeconds), new NextJob());
        }

        public override void OnRestart(AgentContext context, bool restored)
        {
            _initiator.OnRestart(context);
            context.Schedule(SimDuration.FromSeconds(_shop.JobsEverySeconds), new NextJob());
        }

        public override void OnMessage(AgentContext context, AgentId sender, IMessage message) =>
            _initiator.OnMessage(context, sender, message);

        public override void OnTimer(AgentContext context, IMessage tag)
        {
            if (_initiator.OnTimer(context, tag) || tag is not NextJob || _announced == _shop.Jobs)
            {
                return;
            }

            var id = new TaskId(_announced++);
            _initiator.Announce(context, new TaskSpec(id, $"job-{id.Number}")
            {
                Release = context.Now,
                Duration = SimDuration.FromSeconds(_shop.SecondsPerJob * context.Random.NextUniform(0.5, 1.5)),
            });
            context.Schedule(SimDuration.FromSeconds(_shop.JobsEverySeconds), new NextJob());
        }

        public IReadOnlyList<AgentId> ParticipantsFor(AgentContext context, TaskSpec task) => _workers;
    }

    private sealed class WorkerAgent : Agent, IParticipantHost
    {
        private readonly ContractNetParticipant _participant;
        private readonly Reason? _refusal;

        public WorkerAgent(Workshop shop)
        {
            _participant = new ContractNetParticipant(shop.Options, this);
            _refusal = shop.Refusal;
        }

        public override void OnStart(AgentContext context) => _participant.Register(context, Foreman);

        public override void OnRestart(AgentContext context, bool restored)
        {
            _participant.OnRestart(context);
            _participant.Register(context, Foreman);
            if (_participant.Held is [var current, ..])
            {
                Work(context, current);
            }
        }

        public override void OnMessage(AgentContext context, AgentId sender, IMessage message) =>
            _participant.OnMessage(context, sender, message);

        public override void OnTimer(AgentContext context, IMessage tag)
        {
            if (_participant.OnTimer(context, tag) || tag is not JobOver over)
            {
                return;
            }

            if (_participant.Find(over.Task) is { Started: true })
            {
                _participant.Complete(context, over.Task);
                if (_participant.Held is [var next, ..])
                {
                    Work(context, next);
                }
            }
        }

        public BidDecision Evaluate(AgentContext context, CallForProposals call) => _refusal is Reason why
            ? BidDecision.Refuse(why)
            : BidDecision.Propose(_participant.Held.Count + context.Random.NextDouble());

        public bool OnAwarded(AgentContext context, HeldTask held)
        {
            if (_participant.Held.Count == 1)
            {
                Work(context, held);
            }

            return true;
        }

        public bool OnCancelled(AgentContext context, HeldTask held, Reason reason)
        {
            if (held.Started && _participant.Held.FirstOrDefault(h => h != held) is HeldTask next)
            {
                Work(context, next);
            }

            return true;
        }

        private void Work(AgentContext context, HeldTask job)
        {
            if (!job.Started)
            {
                _participant.Start(context, job.Task.Id);
            }

            double factor = context.SpeedFactor;
            context.Schedule(SimDuration.CeilingSeconds(job.Task.Duration.Seconds / factor), new JobOver(job.Task.Id));
        }
    }
}

/// <summary>Generates workshops of random size with random latencies, losses, link cuts and faults.</summary>
public static class RandomWorkshops
{
    /// <summary>All faults start within this many seconds, so that every job can finish.</summary>
    private const int FaultySeconds = 60;

    internal static Gen<Workshop> Any() =>
        from seed in Gen.Choose(0, int.MaxValue)
        from workers in Gen.Choose(1, 12)
        from jobs in Gen.Choose(0, 25)
        from latency in Gen.Choose(1, 200)
        from jitter in Gen.Choose(0, 100)
        from lossPercent in Gen.Elements(0, 0, 5, 30)
        from kilobits in Gen.Elements(0, 0, 256)
        from faults in Fault(workers).ListOf()
        from cuts in Cut(workers).ListOf()
        select new Workshop
        {
            Seed = (ulong)seed,
            Workers = workers,
            Jobs = jobs,
            Link = new LinkSpec(SimDuration.FromMillis(latency))
            {
                Jitter = SimDuration.FromMillis(jitter),
                Loss = lossPercent / 100.0,
                BitsPerSecond = kilobits * 1000,
            },
            Faults = [.. faults.Take(8)],
            Cuts = [.. cuts.Take(3)],
        };

    private static Gen<Fault> Fault(int workers) =>
        from kind in Gen.Choose(0, 5)
        from agent in Gen.Choose(0, workers)
        from start in Gen.Choose(1, FaultySeconds * 1000)
        from length in Gen.Choose(100, 20_000)
        from percent in Gen.Choose(10, 300)
        let at = new SimTime(start * 1000L)
        let until = at + SimDuration.FromMillis(length)
        let who = new TaskSwarm.Kernel.Agents.AgentId(agent)
        select kind switch
        {
            0 or 1 => new Fault.Crash(who, at, "scenario"),
            2 => new Fault.Crash(who, at, "scenario") { RepairAfter = SimDuration.FromMillis(length) },
            3 => new Fault.SlowDown(who, at, until, percent / 100.0),
            4 => new Fault.Silence(who, at, until),
            _ => (Fault)new Fault.Lie(who, at, until, percent / 100.0),
        };

    private static Gen<LinkCut> Cut(int workers) =>
        from start in Gen.Choose(1, FaultySeconds * 1000)
        from length in Gen.Choose(100, 20_000)
        from side in Gen.Choose(0, workers).ListOf()
        let at = new SimTime(start * 1000L)
        select new LinkCut(
            at,
            at + SimDuration.FromMillis(length),
            new HashSet<TaskSwarm.Kernel.Agents.AgentId>(side.Select(i => new TaskSwarm.Kernel.Agents.AgentId(i))));
}

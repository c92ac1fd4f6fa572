using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Benchmarks.Workloads;

/// <summary>
/// Technicians in a city, one per square kilometre, each with two of four trades. Calls for repairs come in evenly over
/// time and space, ten for each technician, who is busy for some 75% of the time. The earliest end wins.
/// </summary>
/// <remarks>What only a technician knows decides too: how quick he is, and detours to the bridges of rivers.</remarks>
/// <param name="Technicians">Number of technicians.</param>
/// <param name="Seed">The seed of places, trades and times.</param>
/// <param name="Directory">How the dispatcher asks its directory; null: it calls everyone.</param>
internal sealed record ServiceFleet(int Technicians, ulong Seed, DirectoryOptions? Directory)
{
    private const int RepairsEach = 10;
    private const double MetresPerSecond = 8;
    private const double MetresBetweenRivers = 4000;
    private const double MetresToBridge = 800;

    private static readonly string[] Trades = ["heating", "water", "power", "lifts"];
    private static readonly SimDuration Every = 8.Minutes();
    private static readonly SimDuration MeanRepair = 4.Minutes();
    private static readonly SimDuration DueAfter = 20.Minutes();

    public Simulation Build()
    {
        var random = new RandomStream(Seed, "fleet", "benchmark");
        ContractNetOptions options = new() { Heartbeat = 30.Seconds(), Directory = Directory };
        AgentBlueprint[] technicians =
        [
            .. Enumerable.Range(0, Technicians).Select(i =>
            {
                Vec3 home = Place(random);
                int trade = random.NextInt(Trades.Length);
                string[] skills = [Trades[trade], Trades[(trade + 1 + random.NextInt(3)) % Trades.Length]];
                double pace = random.NextUniform(0.7, 1.3);
                return new AgentBlueprint($"technician-{i}", () => new Technician(options, skills, home, pace));
            }),
        ];
        TaskSpec[] repairs = [.. Enumerable.Range(0, RepairsEach * Technicians).Select(i => Repair(i, random))];
        AgentId[] all = [.. Enumerable.Range(1, Technicians).Select(i => new AgentId(i))];
        return new Simulation
        {
            Name = "service-fleet",
            Kind = "benchmark",
            Strategy = "contract-net",
            Seed = Seed,
            End = SimTime.Zero + 24.Hours(),
            Network = new NetworkModel(new LinkSpec(20.Milliseconds())),
            Agents = [new AgentBlueprint("dispatcher", () => new Dispatcher(all, options, repairs)), .. technicians],
            CreateReaders = static () => [new Odometer()],
        };
    }

    private Vec3 Place(RandomStream random)
    {
        double side = Math.Sqrt(Technicians) * 1000;
        return new Vec3(random.NextUniform(0, side), random.NextUniform(0, side), 0);
    }

    private TaskSpec Repair(int number, RandomStream random)
    {
        var release = SimTime.FromSeconds(random.NextUniform(1, RepairsEach * Every.Seconds));
        return new TaskSpec(new TaskId(number), $"repair-{number}")
        {
            Skills = [Trades[random.NextInt(Trades.Length)]],
            Locations = [Place(random)],
            Duration = SimDuration.CeilingSeconds(random.NextExponential(MeanRepair.Seconds)),
            Release = release,
            Due = release + DueAfter,
        };
    }

    private sealed class Dispatcher(
        IReadOnlyList<AgentId> technicians, ContractNetOptions options, IReadOnlyList<TaskSpec> repairs)
        : Initiator(technicians, options)
    {
        public override void OnStart(AgentContext context)
        {
            foreach (TaskSpec repair in repairs)
            {
                Announce(context, repair);
            }
        }

        protected override void OnClosed(AgentContext context, TaskSpec task, TaskState final)
        {
            if (OpenTasks == 0)
            {
                context.FinishRun("every repair is done");
            }
        }
    }

    private sealed class Technician(
        ContractNetOptions options, IReadOnlyList<string> skills, Vec3 home, double pace)
        : Participant(options)
    {
        private Vec3 _last = home;

        public override void OnStart(AgentContext context) => ContractNet.Register(context, new AgentId(0));

        protected override AgentDescription Describe(AgentContext context) => base.Describe(context) with
        {
            Skills = skills,
            Place = _last,
            Speed = MetresPerSecond,
        };

        protected override BidDecision Bid(AgentContext context, TaskSpec task) => skills.Contains(task.Skills[0])
            ? BidDecision.Propose((Backlog(context) + TimeFor(task)).Seconds)
            : BidDecision.Refuse("another trade");

        protected override void OnAwarded(AgentContext context, TaskSpec task)
        {
            SimDuration needed = TimeFor(task);
            context.Emit(new Drove(MetresTo(task.Locations[0])));
            _last = task.Locations[0];
            Work(context, task, needed);
        }

        private SimDuration TimeFor(TaskSpec task) => SimDuration.CeilingSeconds(
            (MetresTo(task.Locations[0]) / MetresPerSecond) + (task.Duration.Seconds * pace));

        private double MetresTo(Vec3 place)
        {
            double rivers = Math.Floor(place.X / MetresBetweenRivers) - Math.Floor(_last.X / MetresBetweenRivers);
            return _last.DistanceTo(place) + (Math.Abs(rivers) * MetresToBridge);
        }
    }

    private sealed record Drove(double Metres) : DomainEvent;

    /// <summary>Adds up the distances driven.</summary>
    internal sealed class Odometer : IRunReader
    {
        public double Metres { get; private set; }

        public void OnEvent(in EventRecord record) => Metres += record.Event is Drove drove ? drove.Metres : 0;

        public void Report(MetricSet metrics) => metrics.Set("fleet.distance.km", Metres / 1000);
    }
}

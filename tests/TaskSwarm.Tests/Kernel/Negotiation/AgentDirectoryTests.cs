using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.Kernel.Negotiation;

public sealed class AgentDirectoryTests
{
    private static readonly string[] Trades = ["weld", "paint", "lift", "drill"];

    [Law(60)]
    [Trait("Category", "Long")]
    public void A_search_finds_what_comparing_all_agents_finds(int seed)
    {
        var fleet = new Fleet(seed);
        for (int step = 0; step < 300; step++)
        {
            fleet.Change();
            TaskSpec task = fleet.DrawTask();
            int count = 1 + fleet.Draw(12);
            fleet.Directory.Find(task, fleet.Now, count, static a => a.Index % 7 != 0)
                .ShouldBe(fleet.Best(task, count, static a => a.Index % 7 != 0));
        }
    }

    [Property(MaxTest = 30)]
    public void A_restored_directory_finds_the_same(int seed)
    {
        var fleet = new Fleet(seed);
        for (int step = 0; step < 200; step++)
        {
            fleet.Change();
        }

        var writer = new StateWriter();
        AgentState.Write(writer, fleet.Directory);
        var restored = new AgentDirectory();
        AgentState.Read(new StateReader(writer.ToArray()), restored);
        for (int search = 0; search < 20; search++)
        {
            TaskSpec task = fleet.DrawTask();
            restored.Find(task, fleet.Now, 9, static _ => true)
                .ShouldBe(fleet.Directory.Find(task, fleet.Now, 9, static _ => true));
        }
    }

    [Fact]
    public void Teamwork_finds_agents_for_each_skill()
    {
        var directory = new AgentDirectory();
        for (int agent = 0; agent < 10; agent++)
        {
            directory.Register(new AgentId(agent), new AgentDescription { Skills = [agent < 9 ? "lift" : "weld"] }, 0);
        }

        TaskSpec task = Market.Job() with { Skills = ["lift", "weld"], IsTeamwork = true };
        directory.Find(task, SimTime.Zero, 2, static _ => true).ShouldBe([Stage.Id(0), Stage.Id(1), Stage.Id(9)]);
    }

    [Fact]
    public void More_than_64_skills_are_told_apart()
    {
        var directory = new AgentDirectory();
        for (int agent = 0; agent < 200; agent++)
        {
            directory.Register(new AgentId(agent), new AgentDescription { Skills = [$"skill-{agent}"] }, 0);
        }

        directory.Find(Market.Job() with { Skills = ["skill-130"] }, SimTime.Zero, 5, static _ => true)
            .ShouldBe([Stage.Id(130)]);
    }

    [Fact]
    public void An_agent_that_refuses_again_and_again_is_asked_more_and_more_rarely()
    {
        var directory = new AgentDirectory();
        directory.Register(Stage.Id(1), new AgentDescription(), 0);
        directory.Register(Stage.Id(2), new AgentDescription { FreeFrom = Stage.At(1000) }, 0);
        int asked = 0;
        for (int second = 0; second < 1000; second++)
        {
            if (directory.Find(Market.Job(), Stage.At(second), 1, static _ => true)[0] == Stage.Id(1))
            {
                asked++;
                directory.Postpone(Stage.Id(1), Stage.At(second), Stage.For(1));
            }
        }

        asked.ShouldBe(11);
    }

    /// <summary>A directory of agents that register, win and finish tasks, refuse and fail at random, and a list of the
    /// same agents to compare with.</summary>
    private sealed class Fleet(int seed)
    {
        private readonly RandomStream _random = new((ulong)(uint)seed, "fleet", "test");
        private readonly SortedDictionary<int, Known> _agents = [];

        public AgentDirectory Directory { get; } = new();

        public SimTime Now { get; private set; }

        public int Draw(int most) => _random.NextInt(most);

        public void Change()
        {
            Now += SimDuration.FromMillis(Draw(5000));
            var agent = new AgentId(Draw(60));
            Known known = _agents.GetValueOrDefault(agent.Index) ?? new Known(null, 0, IsSuspected: false);
            switch (Draw(6))
            {
                case < 3:
                    known = known with { Offer = Describe() };
                    Directory.Register(agent, known.Offer, known.Awards);
                    break;
                case 3 when known.Offer is AgentDescription offer:
                    SimTime end = Now + SimDuration.FromMillis(Draw(60_000));
                    TaskSpec task = DrawTask();
                    Directory.Award(agent, task, end, Now);
                    known = new Known(
                        offer with
                        {
                            FreeFrom = offer.FreeFrom is null ? null : end,
                            Place = task.Locations.Count > 0 ? task.Locations[^1] : offer.Place,
                            SetUp = SimDuration.Zero,
                        },
                        known.Awards + 1, known.IsSuspected);
                    break;
                case 4 when known.Awards > 0:
                    Directory.Release(agent, Now).ShouldBe(known.Awards - 1);
                    bool isIdle = known.Awards == 1 && known.Offer!.FreeFrom > Now;
                    known = new Known(
                        isIdle ? known.Offer! with { FreeFrom = Now } : known.Offer, known.Awards - 1,
                        known.IsSuspected);
                    break;
                case 5:
                    Directory.Suspect(agent);
                    known = known with { IsSuspected = true };
                    break;
            }

            if (Draw(3) == 0)
            {
                Directory.Restore(agent);
                known = known with { IsSuspected = false };
            }

            _agents[agent.Index] = known;
        }

        public TaskSpec DrawTask() => new(new TaskId(0), "task")
        {
            Skills = [.. Trades.Where(_ => Draw(4) == 0)],
            Locations = Draw(4) > 0 ? [DrawPlace()] : [],
            Demand = new Demand(0, 0, 0, Draw(5)),
            Work = Draw(2) * 10,
        };

        public IReadOnlyList<AgentId> Best(TaskSpec task, int count, Predicate<AgentId> isWanted) =>
        [
            .. _agents.Where(a => isWanted(new AgentId(a.Key)) && a.Value.CanDo(task))
                .OrderBy(a => a.Value.ReadyFor(task, Now)).ThenBy(a => a.Value.FreeFrom).ThenBy(a => a.Key)
                .Take(count).Select(a => new AgentId(a.Key)),
        ];

        private Vec3 DrawPlace() => new(Draw(2000) - 1000, Draw(500), Draw(20));

        private AgentDescription Describe() => new()
        {
            Skills = [.. Trades.Where(_ => Draw(2) == 0)],
            Capacity = Draw(3) == 0 ? null : new Demand(0, 0, 0, Draw(8)),
            Place = Draw(5) == 0 ? null : DrawPlace(),
            Speed = 1 + Draw(20),
            WorkRate = 1 + Draw(3),
            FreeFrom = Draw(5) == 0 ? null : Now + SimDuration.FromMillis(Draw(60_000)),
            SetUp = SimDuration.FromMillis(Draw(2) * 20_000),
        };
    }

    private sealed record Known(AgentDescription? Offer, int Awards, bool IsSuspected)
    {
        public SimTime FreeFrom => IsSuspected ? SimTime.Never : Offer!.FreeFrom ?? SimTime.Zero;

        public bool CanDo(TaskSpec task) => Offer is not null && task.Skills.All(Offer.Skills.Contains)
            && (Offer.Capacity is not Demand capacity || task.Demand.Payload <= capacity.Payload);

        public SimDuration ReadyFor(TaskSpec task, SimTime now)
        {
            double seconds = task.Work / Offer!.WorkRate;
            seconds += Offer.Place is Vec3 place && task.Locations.Count > 0
                ? place.DistanceTo(task.Locations[0]) / Offer.Speed
                : 0;
            return SimTime.Max(FreeFrom, now) - now + Offer.SetUp + SimDuration.CeilingSeconds(seconds);
        }
    }
}

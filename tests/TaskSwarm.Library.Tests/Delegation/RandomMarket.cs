using TaskSwarm.Kernel.Random;
using TaskSwarm.Regret;

namespace TaskSwarm.Library.Tests.Delegation;

/// <summary>
/// Managers with budgets buy the squares of numbers from one pool of sellers. A seller works itself, splits its job,
/// takes the first two equal answers, or bids on quotes; some sellers are managers too. A few leaves give wrong answers
/// to those who check them.
/// </summary>
internal sealed class RandomMarket
{
    private readonly RandomStream _random;
    private readonly List<AgentId> _agents = [];

    public RandomMarket(int seed, int threads = 1)
    {
        _random = new RandomStream((ulong)seed, "market", "law");
        double latency = _random.NextUniform(0.001, 0.04);
        var link = new LinkSpec(latency.Seconds())
        {
            Jitter = (_random.NextInt(2) * latency).Seconds(),
            Loss = _random.Pick(0, 0.05, 0.2, 0.2),
            BitsPerSecond = _random.Pick(0, 0, 2_000_000),
        };
        Swarm = new Swarm((ulong)seed, link)
        {
            HasActors = false,
            Threads = threads,
            Supervision = new SupervisionPolicy { FromCheckpoint = _random.OneIn(2), MaxRestarts = int.MaxValue },
        };
        AddAgents();
        DrawFaults();
    }

    private enum Style
    {
        Splits,
        Votes,
        Quotes,
        Checks,
    }

    public Swarm Swarm { get; }

    public interface IBuyer
    {
        Books Books { get; }
    }

    private void AddAgents()
    {
        IReadOnlyList<AgentId> leaves = AddLeaves("leaf", 3, lies: false);
        AgentId[] doubtful = [.. leaves, .. AddLeaves("liar", 1, lies: true)];
        IReadOnlyList<AgentId> below = leaves;
        List<AgentId> sellers = [.. leaves.Take(_random.NextInt(4))];
        for (int level = 1, levels = _random.NextInt(3); level <= levels; level++)
        {
            Style[] styles = [.. Enumerable.Range(0, _random.Between(1, 3)).Select(_ => (Style)_random.NextInt(4))];
            IReadOnlyList<AgentId> suppliers = below;
            bool isLowest = level == 1;
            below = Add($"level{level}", styles.Length, i =>
                new Middleman(styles[i], isLowest && styles[i] is Style.Votes or Style.Checks ? doubtful : suppliers));
        }

        sellers.AddRange(below.Except(sellers));
        Plan[] trades = DrawPlans(_random.Pick(0, 0, 2, 3));
        sellers.AddRange(
            Add("trader", trades.Length, i => new Trader(trades[i], [.. leaves, .. Swarm.Group("trader")])));
        Plan[] plans = DrawPlans(_random.Between(1, 4));
        Add("manager", plans.Length, i => new Manager(plans[i], sellers));
    }

    private IReadOnlyList<AgentId> AddLeaves(string name, int least, bool lies)
    {
        Habits[] habits =
        [
            .. Enumerable.Range(0, least + _random.NextInt(3)).Select(_ => new Habits(
                _random.Between(1, 6), _random.Pick(0, 0.3, 2, 8), _random.OneIn(3), _random.OneIn(5), lies)),
        ];
        return Add(name, lies ? 1 : habits.Length, i => new Leaf(habits[i]));
    }

    private Plan[] DrawPlans(int count) =>
    [
        .. Enumerable.Range(0, count).Select(_ => new Plan(
            _random.Between(1, 12), _random.Pick(10, 25, 60, 1000), _random.OneIn(3) ? _random.Between(2, 40) : null)),
    ];

    private IReadOnlyList<AgentId> Add(string name, int count, Func<int, Agent> create)
    {
        IReadOnlyList<AgentId> added = count == 0 ? [] : Swarm.Add(name, count, create);
        _agents.AddRange(added);
        return added;
    }

    private void DrawFaults()
    {
        for (int left = _random.NextInt(8); left > 0; left--)
        {
            AgentId agent = _random.Pick<AgentId>(_agents);
            var at = SimTime.FromSeconds(_random.NextUniform(0, _random.Pick(0.3, 3, 30)));
            SimDuration lasts = _random.NextUniform(0.01, _random.Pick(2, 20, 100)).Seconds();
            if (_random.OneIn(3))
            {
                HashSet<AgentId> side = [agent, _random.Pick<AgentId>(_agents)];
                Swarm.Cuts.Add(new LinkCut(at, at + lasts, side));
            }
            else
            {
                Swarm.Faults.Add(_random.OneIn(3)
                    ? new Fault.Crash(agent, at, "law") { Permanent = true }
                    : new Fault.Crash(agent, at, "law") { RepairAfter = lasts });
            }
        }
    }

    /// <summary>A worker has been told of a job.</summary>
    public sealed record Won(TaskId Task) : DomainEvent;

    /// <summary>A manager has been told of an award.</summary>
    public sealed record Booked(TaskId Task, AgentId Worker) : DomainEvent;

    /// <summary>What a manager's callbacks add up to.</summary>
    public sealed class Books(double budget)
    {
        public double Budget => budget;

        public double Spent { get; private set; }

        public double MostSpent { get; private set; }

        /// <summary>The worker of each award that has not been lost, by the number of its task.</summary>
        public Dictionary<int, AgentId> Awards { get; } = [];

        public List<string> Errors { get; } = [];

        public double Score(double? price) => Spent + price > budget ? double.PositiveInfinity : price!.Value;

        public void Book(AgentContext context, TaskSpec task, Bid winner)
        {
            context.Emit(new Booked(task.Id, winner.Bidder));
            Spent += winner.Cost;
            MostSpent = Math.Max(MostSpent, Spent);
            Require(Awards.TryAdd(task.Id.Number, winner.Bidder), $"{task.Name} has two awards");
        }

        public void Refund(TaskSpec task, Bid winner)
        {
            Spent -= winner.Cost;
            Require(
                Awards.Remove(task.Id.Number, out AgentId worker) && worker == winner.Bidder,
                $"{task.Name} has lost an award that it did not have");
        }

        public void Check(int number, int square) => Require(square == number * number, $"{number}² is {square}");

        private void Require(bool holds, string error) => Errors.AddRange(holds ? [] : [error]);
    }

    private sealed record Plan(int Tasks, double Budget, int? DeadlineSeconds)
    {
        public TaskSpec SpecOf(AgentContext context, int number) => new($"{context.Name}-{number}")
        {
            Deadline = DeadlineSeconds is int seconds ? SimTime.FromSeconds(seconds + number) : SimTime.Never,
        };
    }

    private sealed record Habits(double Price, double Seconds, bool RefusesWhileBusy, bool FailsSome, bool Lies);

    private sealed class Manager(Plan plan, IReadOnlyList<AgentId> sellers)
        : Initiator<int, double?, int>(sellers), IBuyer
    {
        public Books Books { get; } = new(plan.Budget);

        public override void OnStart(AgentContext context)
        {
            for (int number = 0; number < plan.Tasks; number++)
            {
                Announce(context, number, plan.SpecOf(context, number));
            }
        }

        protected override double Score(int input, double? bid) => Books.Score(bid);

        protected override void OnAwarded(AgentContext context, TaskSpec task, Bid winner) =>
            Books.Book(context, task, winner);

        protected override void OnAwardLost(AgentContext context, TaskSpec task, Bid winner, Reason reason) =>
            Books.Refund(task, winner);

        protected override void OnDone(AgentContext context, int input, int result, AgentId by) =>
            Books.Check(input, result);
    }

    private sealed class Trader(Plan plan, IReadOnlyList<AgentId> peers)
        : ContractNetPeer<int, double?, int>(peers), IBuyer
    {
        public Books Books { get; } = new(plan.Budget);

        public override void OnStart(AgentContext context)
        {
            for (int number = 0; number < plan.Tasks; number++)
            {
                Announce(context, number, plan.SpecOf(context, number));
            }
        }

        protected override double? Bid(AgentContext context, int input) => 2 + Held.Count;

        protected override void OnAwarded(AgentContext context, Job<int> job)
        {
            context.Emit(new Won(job.Task.Id));
            Work(context, job, 1.Seconds(), job.Input * job.Input);
        }

        protected override double Score(int input, double? bid) => Books.Score(bid);

        protected override void OnAwarded(AgentContext context, TaskSpec task, Bid winner) =>
            Books.Book(context, task, winner);

        protected override void OnAwardLost(AgentContext context, TaskSpec task, Bid winner, Reason reason) =>
            Books.Refund(task, winner);

        protected override void OnDone(AgentContext context, int input, int result, AgentId by) =>
            Books.Check(input, result);
    }

    private sealed class Leaf(Habits habits) : Participant<int, double?, int>
    {
        protected override double? Bid(AgentContext context, int input) =>
            habits.RefusesWhileBusy && IsBusy ? null : habits.Price + Held.Count;

        protected override void OnAwarded(AgentContext context, Job<int> job)
        {
            context.Emit(new Won(job.Task.Id));
            int square = habits.Lies ? -1 : job.Input * job.Input;
            if (habits.FailsSome && job.Input % 4 == 3)
            {
                Fail(context, job, "broke");
            }
            else if (habits.Seconds == 0)
            {
                Complete(context, job, square);
            }
            else
            {
                Work(context, job, habits.Seconds.Seconds(), square);
            }
        }
    }

    /// <summary>Splits by n² = ((n - 1)² + (n + 1)²) / 2 - 1.</summary>
    private sealed class Middleman(Style style, IReadOnlyList<AgentId> suppliers) : Contractor<int, double?, int>
    {
        protected override double? Bid(AgentContext context, int input) =>
            style == Style.Quotes ? Quotes(context, [input - 1, input + 1], suppliers)?.Sum() : 3 + Held.Count;

        protected override void OnAwarded(AgentContext context, Job<int> job)
        {
            context.Emit(new Won(job.Task.Id));
            if (style != Style.Votes)
            {
                Subcontract(context, job, [job.Input - 1, job.Input + 1], suppliers);
                return;
            }

            foreach (AgentId voter in suppliers)
            {
                Subcontract(context, job, [job.Input], [voter]);
            }
        }

        protected override void OnPartDone(
            AgentContext context, Job<int> job, IReadOnlyList<PartResult<int, int>> parts)
        {
            if (style == Style.Checks && parts[^1].Result < 0)
            {
                Reject(context, job, parts[^1]);
            }
            else if (style == Style.Votes && parts.Count(part => part.Result == parts[^1].Result) == 2)
            {
                Work(context, job, 0.1.Seconds(), parts[^1].Result);
            }
        }

        protected override void OnPartsDone(
            AgentContext context, Job<int> job, IReadOnlyList<PartResult<int, int>> parts)
        {
            if (style == Style.Votes)
            {
                Fail(context, job, "no two agree");
            }
            else
            {
                Complete(context, job, (parts.Sum(part => part.Result) / 2) - 1);
            }
        }
    }
}

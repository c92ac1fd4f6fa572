using Shouldly;
using Xunit;

namespace TaskSwarm.Library.Tests.Delegation;

/// <summary>What a manager is told of its awards. A job costs 10 cents, and takes 5 s.</summary>
public sealed class AccountTests
{
    private readonly Swarm _swarm = new(seed: 1, latency: 20.Milliseconds()) { HasActors = false };

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task With_25_cents_each_manager_buys_two_of_six_jobs(int managers)
    {
        IReadOnlyList<AgentId> workers = _swarm.Add("worker", 6, _ => new Worker());
        _swarm.Add("manager", managers, _ => new Manager(workers, jobs: 6, budget: 25));

        SwarmResult result = await _swarm.RunAsync(10.Minutes());

        result.Agents<Manager>().ShouldAllBe(manager => manager.Spent == 20);
        result.Tasks.Count(task => task.State == TaskState.Done).ShouldBe(2 * managers);
    }

    [Fact]
    public async Task Managers_that_share_workers_hear_one_award_for_each_job()
    {
        IReadOnlyList<AgentId> workers = _swarm.Add("worker", 3, _ => new Worker());
        _swarm.Add("manager", 4, _ => new Manager(workers, jobs: 5, budget: 1000));

        SwarmResult result = await _swarm.RunAsync(10.Minutes());

        result.Agents<Manager>().ShouldAllBe(manager => manager.Heard.Count == 5);
    }

    [Fact]
    public async Task The_award_of_a_lost_worker_is_refunded_before_the_job_is_bought_again()
    {
        IReadOnlyList<AgentId> workers = _swarm.Add("worker", 2, _ => new Worker());
        _swarm.Add("manager", () => new Manager(workers, jobs: 1, budget: 10));
        _swarm.Faults.Add(new Fault.Crash(workers[0], 1.Seconds()) { Permanent = true });

        SwarmResult result = await _swarm.RunAsync(1.Minutes());

        result.Agents<Manager>().Single().Heard.ShouldBe(["awarded", $"{ReasonCode.HolderUnheard}", "awarded"]);
        result.Tasks.ShouldHaveSingleItem().State.ShouldBe(TaskState.Done);
    }

    [Fact]
    public async Task A_score_can_shun_a_bidder()
    {
        IReadOnlyList<AgentId> workers = _swarm.Add("worker", 2, _ => new Worker());
        _swarm.Add("manager", () => new Manager(workers, jobs: 1, budget: 10, shunned: workers[0]));

        (await _swarm.RunAsync(1.Minutes())).Tasks.Single().Holder.ShouldBe(workers[1]);
    }

    [Fact]
    public async Task A_rule_that_awards_a_task_to_a_team_of_participants_is_an_error_that_says_so()
    {
        _swarm.AddTasks([new TaskSpec("lift")], _swarm.Add("worker", 2, _ => new Plain()), new(), new Together());

        Exception error = await Should.ThrowAsync<Exception>(() => _swarm.RunAsync(1.Minutes()));

        error.Message.ShouldContain("a Participant gets no award as a member");
    }

    [Fact]
    public async Task A_squads_restart_does_not_end_a_repair()
    {
        _swarm.Squads.Add(new SquadSpec("line", new() { Directive = SupervisionDirective.Escalate }));
        IReadOnlyList<AgentId> line = _swarm.Add("machine", 2, _ => new Plain(), squad: "line");
        _swarm.Faults.Add(new Fault.Crash(line[0], 6.Seconds()) { RepairAfter = 100.Seconds() });
        _swarm.Faults.Add(new Fault.Crash(line[1], 10.Seconds()));

        SwarmResult result = await _swarm.RunAsync(10.Minutes());

        result.LogOf<AgentRestarted>().Select(up => (up.Agent, Math.Floor(up.Time.Seconds)))
            .ShouldBe([(line[1], 11), (line[0], 106)]);
    }

    private sealed class Worker : Participant<int, double?, Dictionary<AgentId, int>>
    {
        protected override double? Bid(AgentContext context, int input) => IsBusy ? null : 10;

        protected override void OnAwarded(AgentContext context, Job<int> job) =>
            Work(context, job, 5.Seconds(), new() { [context.Self] = job.Input });
    }

    private sealed class Manager(IReadOnlyList<AgentId> workers, int jobs, double budget, AgentId? shunned = null)
        : Initiator<int, double?, Dictionary<AgentId, int>>(workers)
    {
        public double Spent { get; private set; }

        public List<string> Heard { get; } = [];

        public override void OnStart(AgentContext context)
        {
            for (int job = 0; job < jobs; job++)
            {
                Announce(context, job);
            }
        }

        protected override double Score(AgentContext context, int input, double? bid, AgentId bidder) =>
            Spent + bid > budget || bidder == shunned ? double.PositiveInfinity : bid!.Value;

        protected override void OnAwarded(AgentContext context, TaskSpec task, Bid winner)
        {
            Spent += winner.Cost;
            Heard.Add("awarded");
        }

        protected override void OnAwardLost(AgentContext context, TaskSpec task, Bid winner, Reason reason)
        {
            Spent -= winner.Cost;
            Heard.Add($"{reason.Code}");
        }

        protected override void OnDone(AgentContext context, int input, Dictionary<AgentId, int> result, AgentId by) =>
            result[by].ShouldBe(input);
    }

    private sealed class Plain : Participant
    {
        protected override BidDecision Bid(AgentContext context, TaskSpec task) => BidDecision.Propose(1);
    }

    private sealed class Together : IAwardRule
    {
        public string Name => "together";

        public AwardDecision Decide(int round, IReadOnlyList<Bid> bids, double previousBest) =>
            AwardDecision.Award(bids[0], [.. bids.Select(bid => bid.Bidder)]);
    }
}

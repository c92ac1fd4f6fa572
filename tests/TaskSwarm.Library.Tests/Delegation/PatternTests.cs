using Shouldly;
using Xunit;

namespace TaskSwarm.Library.Tests.Delegation;

/// <summary>Votes, checked results, quotes and peers.</summary>
public sealed class PatternTests
{
    private readonly Swarm _swarm = new(seed: 1, latency: 20.Milliseconds()) { HasActors = false };

    [Fact]
    public async Task A_vote_ends_with_the_second_equal_answer_and_cancels_the_slowest_voter()
    {
        IReadOnlyList<AgentId> voters = Sellers("voter", (1, 2, 7), (1, 4, 8), (1, 6, 7), (1, 60, 7));

        SwarmResult result = await RunAsync(_swarm.Add("chair", () => new Chair(voters)));

        (result.ResultOf<int>("job"), Math.Floor(Named(result, "job").EndedAt.Seconds)).ShouldBe((7, 6));
        Named(result, "job/4").State.ShouldBe(TaskState.Cancelled);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_vote_is_decided_by_the_one_answer_that_has_come_before_the_deadline(bool isLost)
    {
        IReadOnlyList<AgentId> voters = Sellers("voter", (1, 2, 7), (1, 60, 8), (1, 60, 8));
        if (isLost)
        {
            _swarm.Faults.Add(new Fault.Crash(voters[1], 1.Seconds()) { Permanent = true });
        }

        AgentId chair = _swarm.Add("chair", () => new Chair(voters));
        _swarm.Add("client", () => new Client([chair], deadline: SimTime.FromSeconds(10)));

        (await _swarm.RunAsync(1.Minutes())).ResultOf<int>("job").ShouldBe(7);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_bad_result_is_done_again_if_it_is_rejected_or_its_job_is_failed(bool rejects)
    {
        AgentId worker = _swarm.Add("worker", () => new Learner());

        SwarmResult result = await RunAsync(_swarm.Add("checker", () => new Checker([worker], rejects)));

        (result.ResultOf<int>("job"), result.Agents<Learner>().Single().Jobs).ShouldBe((1, 2));
    }

    [Fact]
    public async Task A_rejected_part_goes_to_another_worker_though_that_is_dearer()
    {
        IReadOnlyList<AgentId> workers = Sellers("worker", (1, 1, 0), (9, 1, 5));

        (await RunAsync(_swarm.Add("checker", () => new Checker(workers, rejects: true)))).ResultOf<int>("job")
            .ShouldBe(5);
    }

    [Fact]
    public async Task A_part_whose_results_are_all_rejected_fails_its_job()
    {
        IReadOnlyList<AgentId> workers = Sellers("worker", (1, 1, 0));

        SwarmResult result = await RunAsync(_swarm.Add("checker", () => new Checker(workers, rejects: true)));

        Named(result, "job").State.ShouldBe(TaskState.Failed);
        Named(result, "job").Reason.ShouldNotBeNull().ShouldContain("its result was rejected");
    }

    /// <summary>Two parts cost 2 × 3 from the first builder's best supplier, and 2 × 4 from the other's.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_builder_with_the_cheaper_quotes_wins_and_awards_its_parts_on_them(bool isOneSilent)
    {
        IReadOnlyList<AgentId> suppliers = Sellers("supplier", (5, 1, 1), (3, 1, 1), (4, 1, 1));
        IReadOnlyList<AgentId> builders =
            _swarm.Add("builder", 2, i => new Builder(i == 0 ? [suppliers[0], suppliers[1]] : [suppliers[2]]));
        if (isOneSilent)
        {
            _swarm.Faults.Add(new Fault.Crash(suppliers[0], 0.01.Seconds()) { Permanent = true });
        }

        SwarmResult result = await RunAsync([.. builders]);

        result.Events<TaskAwarded>().Select(award => (award.Winner, award.Cost))
            .ShouldBe([(builders[0], 6), (suppliers[1], 3), (suppliers[1], 3)]);
        result.Events<RoundDecided>().Count().ShouldBe(1);
        result.Tasks.Select(task => task.State).ShouldBe([TaskState.Done, TaskState.Done, TaskState.Done]);
    }

    [Theory]
    [InlineData(false, TaskState.Done)]
    [InlineData(true, TaskState.Failed)]
    public async Task A_job_on_quotes_waits_for_a_supplier_unless_that_is_lost(bool isLost, TaskState end)
    {
        AgentId supplier = Sellers("supplier", (3, 1, 1))[0];
        var crash = new Fault.Crash(supplier, 0.01.Seconds());
        _swarm.Faults.Add(isLost ? crash with { Permanent = true } : crash with { RepairAfter = 5.Minutes() });

        Named(await RunAsync(_swarm.Add("builder", () => new Builder([supplier]))), "job").State.ShouldBe(end);
    }

    [Fact]
    public async Task The_suppliers_of_a_losing_bid_are_released()
    {
        AgentId supplier = _swarm.Add("supplier", () => new Listener());
        AgentId typed = Sellers("typed", (3, 1, 1))[0];
        AgentId builder = _swarm.Add("builder", () => new Builder([supplier, typed]));

        SwarmResult result = await RunAsync(builder, Sellers("rival", (1, 1, 1))[0]);

        result.Agents<Listener>().Single().Rejections.ShouldBe(2);
        result.Tasks.ShouldHaveSingleItem().State.ShouldBe(TaskState.Done);
    }

    [Fact]
    public async Task Peers_do_each_others_tasks_and_a_restart_announces_none_twice()
    {
        IReadOnlyList<AgentId> peers = _swarm.Add("peer", 2, i => new Neighbour([_swarm.Group("peer")[1 - i]]));
        _swarm.Faults.Add(new Fault.Crash(peers[0], 1.Seconds()) { RepairAfter = 1.Seconds() });

        SwarmResult result = await _swarm.RunAsync(1.Minutes());

        result.Tasks.Select(task => (task.State, task.Holder))
            .ShouldBe([(TaskState.Done, peers[1]), (TaskState.Done, peers[0])]);
        result.Agents<Neighbour>().ShouldAllBe(peer => peer.Closed == 1);
    }

    private static TaskRecord Named(SwarmResult result, string name) => result.Tasks.Single(task => task.Name == name);

    private IReadOnlyList<AgentId> Sellers(string name, params (double Price, int Seconds, int Answer)[] each) =>
        _swarm.Add(name, each.Length, i => new Seller(each[i].Price, each[i].Seconds, each[i].Answer));

    private Task<SwarmResult> RunAsync(params AgentId[] sellers)
    {
        _swarm.Add("client", () => new Client(sellers));
        return _swarm.RunAsync(10.Minutes());
    }

    private sealed class Client(IReadOnlyList<AgentId> sellers, SimTime? deadline = null)
        : Initiator<int, double?, int>(sellers)
    {
        public override void OnStart(AgentContext context) =>
            Announce(context, 0, new TaskSpec("job") { Deadline = deadline ?? SimTime.Never });
    }

    private sealed class Seller(double price, int seconds, int answer) : Participant<int, double?, int>
    {
        protected override double? Bid(AgentContext context, int input) => price;

        protected override void OnAwarded(AgentContext context, Job<int> job) =>
            Work(context, job, seconds.Seconds(), answer);
    }

    /// <summary>Its first answer is 0, its second 1.</summary>
    private sealed class Learner : Participant<int, double?, int>
    {
        public new int Jobs { get; private set; }

        protected override double? Bid(AgentContext context, int input) => 1;

        protected override void OnAwarded(AgentContext context, Job<int> job) => Complete(context, job, Jobs++);
    }

    /// <summary>Bids by the bare protocol, which tells it of rejections.</summary>
    private sealed class Listener : Agent
    {
        public int Rejections { get; private set; }

        public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
        {
            Rejections += message is RejectProposal ? 1 : 0;
            if (message is CallForProposals call)
            {
                context.Send(sender, new Propose(call.Conversation, call.Round, 3));
            }
        }
    }

    private sealed class Chair(IReadOnlyList<AgentId> voters) : Contractor<int, double?, int>
    {
        protected override double? Bid(AgentContext context, int input) => 1;

        protected override void OnAwarded(AgentContext context, Job<int> job)
        {
            foreach (AgentId voter in voters)
            {
                Subcontract(context, job, [job.Input], [voter]);
            }
        }

        protected override void OnPartDone(
            AgentContext context, Job<int> job, IReadOnlyList<PartResult<int, int>> parts)
        {
            if (parts.Count(part => part.Result == parts[^1].Result) == 2)
            {
                Complete(context, job, parts[^1].Result);
            }
        }

        protected override void OnPartsDone(
            AgentContext context, Job<int> job, IReadOnlyList<PartResult<int, int>> parts) =>
            Complete(context, job, parts[0].Result);

        protected override void OnPartFailed(AgentContext context, Job<int> job, int part, Reason reason)
        {
        }
    }

    private sealed class Checker(IReadOnlyList<AgentId> workers, bool rejects) : Contractor<int, double?, int>
    {
        protected override double? Bid(AgentContext context, int input) => 1;

        protected override void OnAwarded(AgentContext context, Job<int> job) =>
            Subcontract(context, job, [0], workers);

        protected override void OnPartsDone(
            AgentContext context, Job<int> job, IReadOnlyList<PartResult<int, int>> parts)
        {
            PartResult<int, int> only = parts.ShouldHaveSingleItem();
            if (only.Result > 0)
            {
                Complete(context, job, only.Result);
            }
            else if (rejects)
            {
                Reject(context, job, only);
            }
            else
            {
                Fail(context, job, "wrong");
            }
        }
    }

    private sealed class Builder(IReadOnlyList<AgentId> suppliers) : Contractor<int, double?, int>
    {
        protected override double? Bid(AgentContext context, int input) => Quotes(context, [1, 2], suppliers)?.Sum();

        protected override void OnAwarded(AgentContext context, Job<int> job) =>
            Subcontract(context, job, [1, 2], suppliers);

        protected override void OnPartsDone(
            AgentContext context, Job<int> job, IReadOnlyList<PartResult<int, int>> parts) =>
            Complete(context, job, parts.Count);
    }

    private sealed class Neighbour(IReadOnlyList<AgentId> peers) : ContractNetPeer(peers)
    {
        public int Closed { get; private set; }

        public override void OnStart(AgentContext context) =>
            Announce(context, new TaskSpec(context.Name) { Duration = 5.Seconds() });

        protected override BidDecision Bid(AgentContext context, TaskSpec task) => BidDecision.Propose(1);

        protected override void OnClosed(AgentContext context, TaskSpec task, TaskState final) => Closed++;
    }
}

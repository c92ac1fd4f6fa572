using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Tests.Kernel.Protocols;

namespace TaskSwarm.Tests.Kernel.Negotiation;

public sealed class DispatcherLaws
{
    private const int Workers = 4;
    private const int Tasks = 12;

    private static readonly ContractNetOptions Limits = new() { MaxReannouncements = 1000 };

    [Law(60)]
    public void Whatever_a_protocol_decides_no_task_is_lost_or_done_twice(int seed)
    {
        var random = new RandomNetwork(seed);
        StageRun run = RandomNetwork.Run(new Stage
        {
            Seed = (ulong)(uint)seed,
            Link = random.Link(loss: random.Draw(0, 20) / 100.0),
            Faults = random.Crashes(Workers + 1),
            Policy = new SupervisionPolicy { MaxRestarts = 100 },
            EndSeconds = 3000,
            Agents =
            [
                new AgentBlueprint("planner", () => new Planner()),
                .. Enumerable.Range(1, Workers).Select(w => new AgentBlueprint($"worker-{w}", () => new Worker())),
            ],
        });

        string.Join("; ", run.Result.Ledger.Violations).ShouldBeEmpty();
        run.Result.Outcome.ShouldBe(RunOutcome.Completed);
        run.Result.Ledger.CountOf(TaskState.Done).ShouldBe(Tasks);
    }

    private sealed class Planner : Dispatcher, IInitiatorHost
    {
        private readonly RandomProtocol _protocol;

        public Planner()
            : base([.. Enumerable.Range(1, Workers).Select(Stage.Id)], Limits, new LowestCost()) =>
            _protocol = new RandomProtocol(ContractNet);

        protected override IAllocationProtocol Protocol => _protocol;

        public override void OnStart(AgentContext context)
        {
            base.OnStart(context);
            for (int task = 0; task < Tasks; task++)
            {
                Announce(context, new TaskSpec(new TaskId(task), $"task-{task}") { Release = Stage.At(task / 3) });
            }

            Settle(context);
        }

        bool IInitiatorHost.CallsAtOnce(AgentContext context, TaskSpec task) => false;

        protected override void OnReleased(AgentContext context, TaskSpec task)
        {
            base.OnReleased(context, task);
            Note(AllocationChange.NewTasks);
        }

        protected override void OnClosed(AgentContext context, TaskSpec task, TaskState final)
        {
            if (OpenTasks == 0)
            {
                context.FinishRun("all tasks are closed");
            }
        }

        /// <summary>Holders have not agreed to transfers here, and may have begun: they are asked first.</summary>
        protected override void CarryOut(AgentContext context, Decision decision)
        {
            if (decision is Decision.Transfer transfer)
            {
                ContractNet.AskBack(
                    context, transfer.Task, "a better idea", new Decision.Reannounce(transfer.Task, "returned"));
            }
            else
            {
                base.CarryOut(context, decision);
            }
        }

        TaskSpec IInitiatorHost.Revise(AgentContext context, TaskSpec task, AgentId lastHolder, Reason reason)
        {
            Note(AllocationChange.Again);
            return task;
        }
    }

    /// <summary>Thinks for a while, then calls, awards, withdraws, transfers or postpones tasks at random.</summary>
    private sealed class RandomProtocol(ContractNetInitiator contractNet) : IAllocationProtocol
    {
        private bool _isThinking;

        public bool IsReady(AgentContext context) => !_isThinking;

        public void OnRestart() => _isThinking = false;

        public IReadOnlyList<Decision> OnChange(AgentContext context, AllocationChange changes)
        {
            if (changes != AllocationChange.Decided)
            {
                _isThinking = true;
                context.Schedule(SimDuration.FromMillis(1 + context.Random.NextInt(300)), new ThoughtTag());
            }

            return [];
        }

        public IReadOnlyList<Decision> OnTimer(AgentContext context, IMessage tag)
        {
            _isThinking = false;
            return [.. contractNet.OpenTasks.Select(t => Draw(context, t.Id)).OfType<Decision>()];
        }

        private Decision? Draw(AgentContext context, TaskId task)
        {
            var winner = new Bid(Stage.Id(1 + context.Random.NextInt(Workers)), 0);
            AgentId holder = contractNet.HolderOf(task);
            int choice = context.Random.NextInt(12);
            return holder == AgentId.None
                ? choice < 4 && !contractNet.IsCalling ? new Decision.Call(task)
                    : choice < 10 ? new Decision.Award(task, winner)
                    : new Decision.PutOff(task, "no idea")
                : choice == 0 ? new Decision.Reannounce(task, "another idea")
                : choice == 1 ? new Decision.Transfer(task, holder, winner, "a better idea")
                : null;
        }

        private sealed record ThoughtTag : IMessage;
    }

    private sealed class Worker : Participant
    {
        public Worker()
            : base(Limits)
        {
        }

        public override void OnStart(AgentContext context) => ContractNet.Register(context, Stage.Id(0));

        protected override BidDecision Bid(AgentContext context, TaskSpec task) =>
            BidDecision.Propose(Backlog(context).Seconds);

        protected override void OnAwarded(AgentContext context, TaskSpec task) => Work(context, task, 2.Seconds());
    }
}

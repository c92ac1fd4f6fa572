using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Accounts;
using TaskSwarm.Reports.Explain;
using Xunit;

namespace TaskSwarm.Tests.Reports.Explain;

/// <summary>The account of a run that explanations, traces and the page share.</summary>
public sealed class RunAccountTests
{
    private static readonly TaskId Task = new(0);
    private static readonly AgentId Boss = new(0), First = new(1), Second = new(2);

    private static readonly AgentCrashed Crash = new("fault", SupervisionDirective.Restart, SimTime.Never);

    private readonly RunAccount _account = new(Shipped.LoadTemplate("assignment", "contract-net").Simulation!);

    [Fact]
    public void A_task_is_held_until_it_is_announced_again_and_worked_on_until_its_agent_crashes()
    {
        Read(0, Boss, new TaskAnnounced(Task, "job", At(0), At(50)));
        Read(1, Boss, new TaskAwarded(Task, 1, First, 5));
        Read(10, First, new TaskStarted(Task, 1));
        Read(20, First, Crash);
        Read(30, Boss, new TaskReannounced(Task, ReasonCode.HolderUnheard));
        Read(31, Boss, new TaskAwarded(Task, 2, Second, 6));
        Read(32, First, new TaskStarted(Task, 1));
        Read(40, Second, new TaskStarted(Task, 2));
        Read(62, Boss, new TaskCompleted(Task, 2, Second, At(60)));

        TaskLife life = _account.Lives[0];
        life.Held.ShouldBe([(First, At(1), At(30)), (Second, At(31), At(60))]);
        life.Work(_account.Outages).ShouldBe([(First, At(10), At(20)), (Second, At(40), At(60))]);
        life.Changes.Count(c => c.Kind == TaskChangeKind.Started).ShouldBe(2, "one start came too late");
        life.Late.ShouldBe(SimDuration.FromSeconds(10));
    }

    [Fact]
    public void An_agent_is_down_from_its_crash_to_its_restart()
    {
        Read(1, First, Crash);
        Read(2, Second, new AgentStopped("left"));
        _account.Outages.Down.ShouldBe(2);
        Read(5, First, new AgentRestarted(false, SimDuration.Zero));

        _account.Outages.Down.ShouldBe(1);
        _account.Outages.All.Select(o => (o.Agent, o.Outage.From, o.Outage.Until, o.Outage.Cause.Text)).ShouldBe(
            [(First, At(1), At(5), "fault"), (Second, At(2), SimTime.Never, "left")]);
        _account.Outages.Within(First, At(5), At(9)).ShouldBeNull();
    }

    [Fact]
    public void A_task_to_which_a_fork_gives_more_time_keeps_its_holder_and_is_not_late()
    {
        Read(0, Boss, new TaskAnnounced(Task, "job", At(0), At(50)));
        Read(1, Boss, new TaskAwarded(Task, 1, First, 5));
        Read(20, Boss, new TaskAnnounced(Task, "job", At(0), At(70)));
        Read(60, Boss, new TaskCompleted(Task, 1, First, At(60)));

        _account.Lives[0].Held.ShouldBe([(First, At(1), At(60))]);
        _account.Lives[0].Late.ShouldBe(SimDuration.Zero);
    }

    private static SimTime At(double seconds) => SimTime.FromSeconds(seconds);

    private void Read(double at, AgentId agent, DomainEvent e) =>
        _account.OnEvent(new EventRecord(At(at), agent, 0, e));
}

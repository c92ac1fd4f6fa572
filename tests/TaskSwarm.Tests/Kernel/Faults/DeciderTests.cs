using Shouldly;
using TaskSwarm.Actors;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Accounts;
using TaskSwarm.Reports.Playback;
using TaskSwarm.Tests.Kernel.Runs;
using Xunit;
using static TaskSwarm.Kernel.Faults.SupervisionDecision;
using static TaskSwarm.Tests.Kernel.Stage;

namespace TaskSwarm.Tests.Kernel.Faults;

public sealed class DeciderTests
{
    private static readonly SupervisionPolicy Escalating = new() { Directive = SupervisionDirective.Escalate };
    private static readonly SupervisionPolicy Limited = new() { AfterMaxRestarts = SupervisionDirective.Escalate };

    [Fact]
    public void A_decider_gets_the_exception_and_all_restarts_however_long_ago()
    {
        List<AgentFailure> asked = [];
        StageRun run = new Stage
        {
            EndSeconds = 1000,
            Agents = [Thrower("pump")],
            Policy = Deciding(failure =>
            {
                asked.Add(failure);
                return failure.Restarts < 2 ? Restart(For(100)) : Stop;
            }),
        }.Run();

        asked.Select(f => (f.Name, f.At.Seconds, f.Restarts))
            .ShouldBe([("pump", 5, 0), ("pump", 110, 1), ("pump", 215, 2)]);
        asked.ShouldAllBe(failure => failure.Exception is TimeoutException);
        run.When<AgentStopped>().Single().Seconds.ShouldBe(215);
        run.Result.Failure.ShouldBeNull();
    }

    [Fact]
    public void A_decider_tells_crashes_by_their_cause_and_can_leave_them_to_the_settings()
    {
        StageRun run = new Stage
        {
            Agents = [Idle("pump")],
            Faults = [CrashAt(10), CrashAt(20), CrashAt(30) with { Cause = "fire" }],
            Policy = Deciding(failure => failure is { Cause: "fire", Exception: null } ? Stop : failure.Default),
        }.Run();

        run.Of<AgentCrashed>().Select(crash => crash.UpAt).ShouldBe([At(11), At(22), SimTime.Never]);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_restart_undoes_what_the_failed_reaction_has_changed(bool keepsJournal)
    {
        StageRun run = new Stage
        {
            EndSeconds = 7,
            Agents = [Thrower("pump", keepsJournal)],
            Policy = Deciding(failure => failure.Default),
        }.Run();

        run.Notes(0).ShouldBe(["0 count 1", "6 count 2"]);
    }

    [Fact]
    public void An_exception_that_reaches_no_decider_still_ends_the_run()
    {
        StageRun run = new Stage
        {
            Agents = [Thrower("pump")],
            Squads = [new("swarm", SupervisionPolicy.Default), new("other", Deciding(_ => Stop))],
        }.Run();

        run.Result.Failure!.Message.ShouldBe("TimeoutException: late");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(true)]
    [InlineData(false)]
    public void A_decider_that_throws_fails_the_run_on_all_nodes_and_names_both_errors(bool isOnEscalation)
    {
        SupervisionPolicy broken = Deciding(_ => throw new FormatException("slip"));
        Simulation simulation = SimulationOf(new Stage
        {
            OnError = ErrorPolicy.Restart,
            Agents = [Idle("valve"), Thrower("pump")],
            Squads = [new("swarm", isOnEscalation ? Escalating : broken) { OnEscalation = broken }],
        });

        RunFailure failure = Distributed.Run(simulation, processes: 2, regions: 2, every: 0).Failure!;

        (failure.Agent, failure.Time).ShouldBe(("pump", At(5)));
        failure.Message.ShouldBe("SupervisionPolicy.Decider threw FormatException: slip "
            + "(squad swarm, deciding about: error: TimeoutException: late)");
    }

    [Fact]
    public void No_decision_and_a_negative_pause_fail_the_run()
    {
        var stage = new Stage { Agents = [Idle("pump")], Faults = [CrashAt(1)] };

        (stage with { Policy = Deciding(_ => null!) }).Run().Result.Failure!.Message.ShouldContain("returned null");
        (stage with { Policy = Deciding(_ => Restart(For(-1))) }).Run().Result.Failure!.Message.ShouldContain("pause");
    }

    [Fact]
    public void After_three_restarts_the_fourth_crash_restarts_the_squad_from_its_checkpoints()
    {
        StageRun run = new Stage
        {
            Agents = [Idle("pump"), Idle("valve")],
            Faults = [CrashAt(10), CrashAt(20), CrashAt(30), CrashAt(40)],
            Policy = Limited,
        }.Run();

        run.When<AgentRestarted>().Select(e => (e.Seconds, e.Agent))
            .ShouldBe([(11, 0), (22, 0), (34, 0), (41.01, 0), (41.01, 1)]);
        run.Of<AgentRestarted>().ShouldAllBe(restart => restart.FromCheckpoint);
    }

    [Fact]
    public void A_top_squad_that_escalates_at_its_limit_fails_the_run()
    {
        StageRun run = new Stage
        {
            Agents = [Idle("pump")],
            Faults = [CrashAt(10), CrashAt(20)],
            Squads = [new("swarm", Escalating) { OnEscalation = Limited with { MaxRestarts = 1 } }],
        }.Run();

        run.Result.Failure!.Time.ShouldBe(At(20));
        run.Result.Failure.Message.ShouldEndWith("beyond the top squad swarm");
    }

    [Fact]
    public void Members_that_fail_together_cost_their_squad_one_restart()
    {
        StageRun run = Plant().Run();

        // Each round takes 5 s until the exception, 10 ms to the squad, and a pause of 2 s.
        run.When<AgentRestarted>().Select(e => e.Seconds).ShouldBe([7.01, 7.01, 14.02, 14.02]);
        run.When<AgentStopped>().Select(e => e.Seconds).ShouldBe([19.03, 19.03, 19.03]);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Deciders_give_one_digest_on_actors_and_on_nodes_that_are_restored()
    {
        Simulation simulation = SimulationOf(Plant());
        string digest = SequentialHost.Run(simulation).Digest;

        ActorHost.Run(new RunCore(simulation, 3), new ActorHostOptions { Workers = 2 }).Digest.ShouldBe(digest);
        Distributed.Run(simulation, processes: 3, regions: 3, every: 0).Digest.ShouldBe(digest);
        Distributed.Run(simulation, processes: 3, regions: 3, every: 1).Digest.ShouldBe(digest);
    }

    [Fact]
    public void The_page_learns_of_deciders_and_limits_from_a_stored_squad()
    {
        var writer = new StateWriter();
        FieldCodec<SquadSpec>.Write(writer, new("swarm", Limited) { OnEscalation = Deciding(_ => Stop) });
        SquadSpec stored = new StateReader(writer.ToArray()).Read<SquadSpec>();
        Simulation simulation = SimulationOf(new Stage { Agents = [], Squads = [stored] });

        new SupervisionLog(simulation).Take(new RunAccount(simulation), SimTime.Zero, limit: 1).Squads
            .ShouldBe([new(null, "restartThenEscalate", "decider")]);
    }

    /// <summary>Two pumps restart together twice; then the plant above them stops.</summary>
    private static Stage Plant() => new()
    {
        Agents = [Idle("valve") with { Squad = "plant" }, Thrower("left"), Thrower("right")],
        Squads =
        [
            new("plant", SupervisionPolicy.Default)
            {
                OnEscalation = Deciding(f => f.Exception is TimeoutException ? Stop : Escalate),
            },
            new("swarm", Escalating)
            {
                Parent = "plant",
                OnEscalation = Deciding(f => f.Restarts < 2 ? Restart(For(2)) : Escalate),
            },
        ],
    };

    private static Simulation SimulationOf(Stage stage) =>
        stage.Build(new EventLog()) with { CreateReaders = () => [] };

    private static SupervisionPolicy Deciding(Func<AgentFailure, SupervisionDecision> decider) =>
        new() { Decider = decider };

    private static Fault.Crash CrashAt(double seconds) => new(Id(0), For(seconds));

    private static AgentBlueprint Idle(string name) => Actor(name, () => new Scripted());

    /// <summary>Counts its starts. Five seconds after each, it spoils the count and throws.</summary>
    private static AgentBlueprint Thrower(string name, bool keepsJournal = false) => Actor(name, () => new Scripted
    {
        Journal = keepsJournal,
        Start = (self, context) =>
        {
            context.Emit(Noted.Of($"count {++self.Count}"));
            context.Schedule(For(5), new Say("due"));
        },
        Timer = (self, _, _) =>
        {
            self.Count = -100;
            throw new TimeoutException("late");
        },
    });
}

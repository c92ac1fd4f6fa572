using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests.Kernel.Runs;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Forks;

/// <summary>Forks of a kind that has no policy, and marks the fields that it reads at the start.</summary>
public sealed class OwnKindForkTests
{
    private const string Planned = "the day is planned at the start";

    private static readonly ScenarioLoader Loader = Shipped.With([new Shop()]).Loader;
    private static readonly SimTime At = SimTime.FromSeconds(150);

    [Theory]
    [InlineData("sales[1].at=9min", "sales[1].at")]
    [InlineData("sales[]={ at: 9min }", "sales[3].at")]
    [InlineData("sales=[{ at: 1min }, { at: 2min }]", "sales[2].at")]
    [InlineData("cleaning={ at: 9min }", "cleaning.at")]
    [InlineData("days=[1]", "days")]
    public void A_change_of_a_fixed_field_is_refused_with_its_path(string change, string path) =>
        Load(change).Problems.ShouldHaveSingleItem().ToString().ShouldStartWith(
            $"fork: {path}: found a change at 150s; expected none, because {Planned}");

    [Theory]
    [InlineData("sales[1].at=120s")]
    [InlineData("days=[]")]
    public void Another_way_to_write_the_same_value_is_no_change(string change) =>
        Load(change).Problems.ShouldBeEmpty();

    [Fact]
    public void A_changed_price_holds_from_the_fork_on() => TakingsAfter("price=10").ShouldBe(1 + 1 + 10);

    [Fact]
    public void An_agent_that_only_the_fork_lets_crash_restarts_with_its_state_at_the_fork() =>
        TakingsAfter("faults[]={ at: 160s, crash: till }").ShouldBe(1 + 1);

    private static ScenarioResult Load(string? change) => Loader.LoadText(
        "shop.yaml", new Shop().Template,
        change is null ? ScenarioOverrides.None : new() { Set = [change], IsFork = true, ForkedAt = At });

    private static int TakingsAfter(string change)
    {
        var run = new RunCore(Load(null).Simulation!, 1) { Recorder = new Snapshots.Chain() };
        while (run.NextEvent < At && run.TryOpenWindow(out Window window))
        {
            SequentialHost.Step(run, window);
        }

        RunCore fork = run.Branch(Load(change).Simulation!, 1, At);
        SequentialHost.Run(fork);
        return ((Till)fork.Cells[0].Agent).Takings;
    }

    [Section("an appointment")]
    internal sealed record Appointment([Field("when", FixedAtStart = Planned)] SimDuration At);

    internal sealed record ShopSections(
        [Field("of a sale", Min = 1, Default = 1)] int Price,
        [Field("when customers come")] IReadOnlyList<Appointment> Sales,
        [Field("if there is any")] Appointment? Cleaning,
        [Field("when it is open", Min = 1, FixedAtStart = Planned)] IReadOnlyList<int>? Days);

    internal sealed record Sale : IMessage;

    private sealed class Shop : IScenarioKind<ShopSections>
    {
        public string Name => "shop";

        public string Description => "a till counts its takings";

        public string Template => """
            taskswarm: 1
            kind: shop
            name: shop
            duration: 1h
            sales: [{ at: 1min }, { at: 2min }, { at: 3min }]
            """;

        public Simulation Build(ScenarioReading<ShopSections> scenario) =>
            scenario.Assemble([new AgentBlueprint("till", () => new Till(scenario.Sections))]);
    }

    private sealed class Till(ShopSections shop) : Agent
    {
        public int Takings { get; private set; }

        public override void OnStart(AgentContext context)
        {
            foreach (Appointment sale in shop.Sales)
            {
                context.Schedule(sale.At, new Sale());
            }
        }

        /// <summary>The sales that were still to come are lost with the timers.</summary>
        public override void OnRestart(AgentContext context, bool restored)
        {
        }

        public override void OnTimer(AgentContext context, IMessage tag) => Takings += shop.Price;
    }
}

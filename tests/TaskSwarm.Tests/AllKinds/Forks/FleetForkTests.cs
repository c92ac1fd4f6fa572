using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Forks;

/// <summary>The day begins at 100 s. The van leaves with two loads, serves "near" at 200 s and "far" at 400 s, waits
/// there, picks "later" up at 1,100 s, brings it by 1,200 s, and is home at 1,300 s after 6 km.</summary>
public sealed class FleetForkTests
{
    private const string Road = """
        taskswarm: 1
        kind: logistics
        name: road
        duration: 2h
        planning: 100s
        network: { latency: 1ms }
        allocation: { heartbeat: 20s }
        reauction: { rounds: 20, dayRounds: 5 }
        depots: { hub: [0m, 0m] }
        vehicles:
          - { name: van, depot: hub, speed: 10m/s, capacity: { kg: 100 }, shift: [0s, 1h], skills: [cold] }
        requests:
          - { name: near, load: { kg: 10 }, delivery: { at: [1km, 0m], window: [0s, 150s] } }
          - { name: far, load: { kg: 20 }, requires: cold, delivery: { at: [3km, 0m], window: [0s, 700s] } }
          - { name: later, load: { kg: 50 }, pickup: { at: [2km, 0m], window: [1000s, 1500s] },
              delivery: { at: [1km, 0m] } }
        """;

    private const string Peers = "allocation.initiator=peers";

    private static readonly string[] Ways =
        ["seed=1", "allocation.strategy=large-neighbourhood-search", "allocation.strategy=priority", Peers];

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("requests[1].delivery.window=[600s, 700s]", "far", 700)]
    [InlineData("requests[1].delivery.at=[4km, 0m]", "far", 500)]
    [InlineData("requests[1].delivery.service=1min", "far", 460)]
    [InlineData("requests[2].pickup.window=[2000s, 2100s]", "later", 2200)]
    [InlineData("requests[2].delivery.setup=30s", "later", 1230)]
    [InlineData("vehicles[0].speed=5m/s", "far", 500)]
    [InlineData("travel.hours=[{ during: [800s, 1h], factor: 0.5 }]", "later", 1300)]
    [InlineData("travel.hours=[{ during: [250s, 1h], factor: 0.5 }]", "far", 450)]
    [InlineData("traffic=[{ during: [250s, 1h], factor: 0.5 }]", "far", 450)]
    [InlineData("traffic=[{ during: [0s, 240s], factor: 0.5 }]", "far", 420)]
    public void A_change_of_what_is_to_come_takes_effect(string set, string request, double end) => Array.ForEach(
        Ways, way => Forked.Of(Road, way).At(300, set).End().TaskNamed(request).EndedAt.Seconds.ShouldBe(end, 3, way));

    [Theory]
    [InlineData("traffic")]
    [InlineData("travel.hours")]
    public void A_jam_that_is_called_off_before_it_begins_costs_no_time(string field) => Forked
        .Of(Road, field + "=[{ during: [250s, 1h], factor: 0.5 }]").At(300, field + "[0].during=[50min, 1h]").End()
        .TaskNamed("far").EndedAt.Seconds.ShouldBe(400, 1);

    /// <summary>At 250 s the van is on its way to the charger.</summary>
    [Theory]
    [InlineData("chargers={}", "without the charger")]
    [InlineData("chargers.post=[2km, 9m]", "without the charger")]
    [InlineData("vehicles[0].chargeTime=2min", "another range or chargeTime")]
    [InlineData("requests[1].delivery.at=[4km, 0m]", "too little range")]
    public void A_vehicle_keeps_the_charge_that_it_needs(string set, string reason) => Forked
        .Of(Road, "chargers={ post: [2km, 0m] }", "vehicles[0].range=3km", "vehicles[0].chargeTime=1min")
        .RefusalAt(250, set).ShouldContain(reason);

    [Fact]
    public void A_load_aboard_whose_window_moves_is_delivered_after_the_others_and_is_not_late()
    {
        foreach (string way in Ways)
        {
            RunResult fork = Forked.Of(Road, way).At(150, "requests[0].delivery.window=[2000s, 2100s]").End();

            fork.TaskNamed("near").EndedAt.Seconds.ShouldBe(2100, 1, way);
            fork.TaskNamed("near").Due.Seconds.ShouldBe(2200, way);
            fork.Metrics.Find("tasks.deadline.misses").ShouldBe(0, way);
        }
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("requests[2].load.kg=101")]
    [InlineData("requests[2].requires=crane")]
    [InlineData("vehicles[0].capacity.kg=40")]
    [InlineData("vehicles[0].shift=[0s, 900s]")]
    [InlineData("vehicles[0].maxStops=3")]
    [InlineData("vehicles[0].maxDuty=1100s")]
    [InlineData("vehicles[0]=null")]
    public void A_vehicle_delivers_its_loads_and_gives_up_what_it_can_no_longer_serve(string set)
    {
        foreach (RunResult fork in Ways.Select(way => Forked.Of(Road, way).At(300, set).End()))
        {
            (fork.DoerOf("far"), fork.DoerOf("later")).ShouldBe(("van", "nobody"));
        }
    }

    /// <summary>Both loads that are aboard go to one door, which is one stop, but two tasks.</summary>
    [Fact]
    public void A_limit_on_stops_becomes_one_on_tasks_unless_the_loads_aboard_exceed_it()
    {
        const string OneDoor = "requests[1].delivery.at=[1km, 0m]";
        const string NoStops = "vehicles[0].maxStops=null";

        Forked.Of(Road, OneDoor, "vehicles[0].maxStops=2").At(150, NoStops, "vehicles[0].maxTasks=2").End()
            .DoerOf("far").ShouldBe("van");
        Forked.Of(Road, OneDoor, "vehicles[0].maxStops=1").RefusalAt(150, NoStops, "vehicles[0].maxTasks=1")
            .ShouldContain("fewer stops than it has served or has loads aboard for");
    }

    /// <summary>2 km at 1 and 4 km at 10; 1,000 s of wages; the tour had begun without a fixed cost.</summary>
    [Theory]
    [InlineData("vehicles[0].costPerKm=10", 42)]
    [InlineData("vehicles[0].costPerHour=36", 16)]
    [InlineData("vehicles[0].fixedCost=50", 6)]
    public void A_fork_does_not_reprice_costs_already_incurred(string set, double cost) =>
        Forked.Of(Road).At(300, set).End().Metrics.Find("cost.total")!.Value.ShouldBe(cost, 0.01);

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("requests[0].delivery.service=1min", "changes near, which is done")]
    [InlineData("requests[1].load.kg=5", "changes more than the delivery of far, which is aboard van")]
    [InlineData("requests[1]=null", "removes far, which is aboard van")]
    [InlineData("requests[1].delivery.window=[0s, 100s]", "gives far a window that has passed")]
    [InlineData("requests[2].release=500s", "moves the release of later, which has passed")]
    [InlineData("depots.hub=[1m, 0m]", "moves the place where van has started")]
    [InlineData("vehicles[0].capacity.kg=19", "leaves van less capacity than it has aboard")]
    [InlineData("vehicles[0].skills=[crane]", "leaves van without a skill for far")]
    [InlineData("vehicles[0].range=5km", "leaves van too little range")]
    [InlineData("vehicles[0].shift=[50s, 1h]", "moves the start of the shift of van")]
    [InlineData("vehicles[0].shift=[0s, 100s]", "ends the shift of van before work that it has done")]
    public void A_change_of_the_past_is_refused_with_the_reason(string set, string reason) =>
        Forked.Of(Road).RefusalAt(300, set).ShouldContain(reason);

    [Fact]
    public void A_removed_request_is_cancelled_and_nobody_waits_for_it()
    {
        foreach (RunResult fork in Ways.Select(way => Forked.Of(Road, way).At(300, "requests[2]=null").End()))
        {
            fork.TaskNamed("later").State.ShouldBe(TaskState.Cancelled);
            fork.SimulatedTime.Seconds.ShouldBe(700, 3);
        }
    }

    [Theory]
    [InlineData(500, 2000)]
    [InlineData(2000, 500)]
    public void A_release_that_is_to_come_can_move(int from, int to) => Forked.Of(Road, $"requests[2].release={from}s")
        .At(300, $"requests[2].release={to}s").End().TaskNamed("later").AnnouncedAt.Seconds.ShouldBe(100 + to);

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("vehicles[0].count=2", "van-2")]
    [InlineData("vehicles[]={ name: bike, depot: [2km, 1km], speed: 5m/s }", "bike")]
    public void An_added_vehicle_takes_over_from_a_retired_one(string set, string added) => Array.ForEach(
        Ways[..^1], way => Forked.Of(Road, way).At(300, set, "retired[]=van").End().DoerOf("later").ShouldBe(added));

    [Fact]
    public void A_lower_count_retires_the_vehicles_that_an_earlier_fork_has_added() => Forked.Of(Road)
        .At(250, "vehicles[0].count=2", "retired[]=van").At(300, "vehicles[0].count=1").End().DoerOf("later")
        .ShouldBe("van");

    /// <summary>The van stands 1.9 km out from 290 s to 320 s, and needs 220 s for the other 1.1 km.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_vehicle_in_repair_finds_the_change_in_its_journal() => Forked
        .Of(Road, "onError=restart", "faults=[{ at: 290s, crash: van, repair: 30s }]")
        .At(300, "vehicles[0].speed=5m/s").End().TaskNamed("far").EndedAt.Seconds.ShouldBeInRange(540, 543);

    [Fact]
    public void No_peer_can_be_added() =>
        Forked.Of(Road, Peers).RefusalAt(300, "vehicles[0].count=2").ShouldContain("peers know each other");

    [Fact]
    public void Nothing_is_planned_anew_without_the_dispatcher() => Forked
        .Of(Road, "faults=[{ at: 299s, crash: dispatcher, repair: 10s }]").RefusalAt(300, "vehicles[0].speed=5m/s")
        .ShouldContain("dispatcher is down then");

    [Fact]
    [Trait("Category", "Long")]
    public void A_fork_without_changes_is_its_parent() => Array.ForEach(
        Ways, way => Forked.Of(Road, way).At(0).At(300).End().Digest.ShouldBe(Forked.Of(Road, way).End().Digest));
}

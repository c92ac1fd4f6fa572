using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Plans;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Reauction;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Tests.Kernel;
using Xunit;
using static TaskSwarm.Tests.Kinds.Logistics.SomeLogistics;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>The vehicle drives a kilometre a minute, and a millimetre costs 1.</summary>
public sealed class VehiclePartTests
{
    private static readonly Vec3 East = new(6000, 0, 0);
    private static readonly RoadLeg ToEast = new(0, Vec3.Zero, East, 6_000_000, 0, 6 * Minute);

    [Fact]
    public void The_odometer_counts_only_the_driven_part_of_an_interrupted_leg()
    {
        var odometer = new Odometer(Vec3.Zero);
        odometer.BeginLeg(LegProgress.Even(ToEast, arrival: 12 * Minute));

        odometer.LengthLeftAt(3 * Minute).ShouldBe(4_500_000);
        odometer.Progress.RestAt(3 * Minute).FreeMicros(roads: null, slowdown: 2).ShouldBe(9 * Minute);
        odometer.EndLeg(3 * Minute, loadPermille: 0).Millimetres.ShouldBe(1_500_000);

        odometer.Driven.ShouldBe(1_500_000);
        odometer.PositionAt(20 * Minute).ShouldBe(new Vec3(1500, 0, 0));
    }

    [Fact]
    public void Cargo_is_as_full_as_its_fullest_dimension() =>
        new Cargo(null!) { Carried = new LoadVector(1, 15) }.PermilleOf(new LoadVector(10, 20)).ShouldBe(750);

    [Fact]
    public void A_vehicle_departs_just_in_time_and_its_route_starts_after_the_service()
    {
        var own = new OwnedRoute(Vehicle());
        own.TryTake(Request(0, null, East, load: 4, new TimeWindow(30 * Minute, 60 * Minute), service: Minute));
        var steps = new RouteSteps(Vehicle(), own.Route);

        steps.DepartureAt(0).ShouldBe(24 * Minute);
        steps.NextLoad.ShouldBe(new LoadVector(4, 4));
        steps.AfterServing(steps.NextStop, ToEast, arrival: 6 * Minute)
            .ShouldBe(new RouteStart(East, 31 * Minute, LoadVector.Zero, 6_000_000, InDepot: false));
    }

    [Fact]
    public void A_vehicle_that_has_left_its_depot_takes_no_route_that_drops_or_adds_a_load()
    {
        var own = new OwnedRoute(Vehicle());
        own.TryTake(Request(0, null, East, load: 4));
        Stop aboard = own.Route.Stops[0];
        Stop inDepot = aboard with { Request = Request(1, null, East) };
        Stop reload = KeptPlanLoader.ReloadOf(Vehicle());
        own.HasSameLoads([inDepot]).ShouldBeTrue();

        own.StartFrom(new RouteStart(East, 6 * Minute, new LoadVector(4, 4), 6_000_000, InDepot: false));

        own.HasSameLoads([]).ShouldBeFalse();
        own.HasSameLoads([reload, aboard]).ShouldBeFalse();
        own.HasSameLoads([aboard, inDepot]).ShouldBeFalse();
        own.HasSameLoads([aboard, reload, inDepot]).ShouldBeTrue();
    }

    [Fact]
    public void A_less_important_request_gives_way_only_if_the_call_allows_it()
    {
        var soon = new TimeWindow(0, 6 * Minute);
        var plan = new FleetPlan { Fleet = [Vehicle()], Requests = [], ContractNet = new(), Strategy = "contract-net" };
        var own = new OwnedRoute(Vehicle());
        var bookings = new VehicleBookings(plan, own);
        var bids = new RouteBids(plan, Vehicle(), own, new VehicleBidder(plan, 0, own, bookings), bookings);
        int[]? Take(TransportRequest request) => bids.Take(request, now: 0, turn: null, _ => { });
        Take(Request(0, null, new Vec3(-2000, 0, 0), window: soon)).ShouldBe([]);
        TransportRequest urgent = Request(1, null, East, window: soon) with { Priority = 1 };

        bids.For(urgent, AdditionalTours.Instance, now: 0, turn: null, isOnTour: false)
            .Refusal.ShouldBe(new FleetReason.NoTimeOrRange());
        bids.For(urgent, PlacesOfOthers.Instance, now: 0, turn: null, isOnTour: false)
            .Terms!.Metres.ShouldBe(12_000 - 4000);
        Take(urgent).ShouldBe([0]);
    }

    [Fact]
    public void The_driver_waits_in_the_depot_and_returns_after_the_service()
    {
        StageRun run = Deliver(new TimeWindow(10 * Minute, 20 * Minute));

        run.When<TourBegan>().ShouldHaveSingleItem().Seconds.ShouldBe(4 * 60);
        run.When<StopServed>().ShouldHaveSingleItem().Seconds.ShouldBe(11 * 60);
        run.When<TourEnded>().ShouldBe([(17 * 60, 1, new TourEnded(12_000_000))]);
    }

    [Fact]
    public void A_repaired_vehicle_delivers_its_load_only_after_clearance()
    {
        var window = new TimeWindow(10 * Minute, 20 * Minute);
        var crash = new Fault.Crash(Stage.Id(1), Stage.At(5 * 60), "scenario");

        Deliver(window, crash).Of<StopServed>().ShouldBeEmpty();
        Deliver(window, crash, new ResumeTour([], [new LoadAboard(0, 1)])).Of<StopServed>().ShouldHaveSingleItem();
        Deliver(window, crash, new ResumeTour([0], [])).Of<StopServed>().ShouldBeEmpty();
    }

    [Fact]
    public void An_award_that_arrives_twice_is_served_once() =>
        Deliver(new TimeWindow(10 * Minute, 20 * Minute), awards: 2).Of<StopServed>().ShouldHaveSingleItem();

    /// <summary>Runs a vehicle whose dispatcher awards it one delivery, and may answer its repair.</summary>
    private static StageRun Deliver(TimeWindow window, Fault? fault = null, IMessage? clearance = null, int awards = 1)
    {
        var plan = new FleetPlan
        {
            Fleet = [Vehicle()],
            Requests = [Request(0, null, East, window: window, service: Minute)],
            ContractNet = new ContractNetOptions { Heartbeat = SimDuration.Zero },
            Strategy = "contract-net",
        };
        var award = new AcceptProposal(default, Round: 1, FleetPlan.TaskOf(plan.Requests[0]), Attempt: 1);
        AgentBlueprint dispatcher = Stage.Actor("dispatcher", () => new Scripted
        {
            Start = (_, context) =>
            {
                for (int sent = 0; sent < awards; sent++)
                {
                    context.Send(Stage.Id(1), award);
                }
            },
            Message = (_, context, sender, message) =>
            {
                if (message is VehicleRepaired && clearance is not null)
                {
                    context.Send(sender, clearance);
                }
            },
        });
        return new Stage
        {
            EndSeconds = 3600,
            Faults = fault is null ? [] : [fault],
            Agents = [dispatcher, new AgentBlueprint("truck", () => new VehicleAgent(plan, 0))],
        }.Run();
    }
}

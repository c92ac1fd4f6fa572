using Shouldly;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Reauction;
using Xunit;
using static TaskSwarm.Tests.Kinds.Logistics.SomeLogistics;

namespace TaskSwarm.Tests.Kinds.Logistics.Reauction;

/// <summary>Vehicle 0 holds request 0, and vehicle 1 request 1; each plan costs 100.</summary>
public sealed class ReauctionPartTests
{
    private readonly AuctionState _state = new([Vehicle("a"), Vehicle("b")]);

    public ReauctionPartTests()
    {
        for (int id = 0; id < 2; id++)
        {
            _state.Add(Request(id, null, new Vec3(1000 + id, 0, 0)));
            _state.Assign(id, id);
            _state.SetPlan(id, planVersion: 1, planCost: 100);
        }
    }

    [Fact]
    public void Of_ten_rounds_one_empties_a_route_and_one_swaps()
    {
        var selection = new LoadSelection(_state, new ReauctionOptions(Rounds: 10));

        Enumerable.Range(1, 10).Where(round => selection.KindOf(round) != RoundKind.Cluster).ShouldBe([5, 10]);
        selection.Choose(RoundKind.Fleet, Stream(1)).ShouldHaveSingleItem().Stops.ShouldBe(int.MaxValue);
        selection.Choose(RoundKind.Swap, Stream(1)).ShouldBe([new(0, 0, 1), new(1, 1, 1)], ignoreOrder: true);
    }

    [Fact]
    public void The_loads_of_a_silent_vehicle_are_not_selected()
    {
        _state.SetAbsent(0);

        new LoadSelection(_state, new ReauctionOptions(Rounds: 10)).Choose(RoundKind.Cluster, Stream(1))
            .ShouldHaveSingleItem().Vehicle.ShouldBe(1);
    }

    [Fact]
    public void A_withdrawn_load_goes_to_the_lowest_bid_and_back_if_the_round_is_undone()
    {
        var auction = new ClusterAuction(_state, Vec3.Zero);
        auction.Open(RoundKind.Cluster, [new(Vehicle: 0, Request: 0, Stops: 1)]);
        auction.Withdraw(0, [0]);
        auction.TryBeginBidding(Stream(1)).ShouldBeTrue();
        _state.SetQuotes(0, [new InsertionQuote(0, 100)]);
        auction.MissingQuotes(except: AuctionState.Nobody).ShouldHaveSingleItem().Vehicle.ShouldBe(1);
        _state.SetQuotes(1, [new InsertionQuote(0, 30)]);

        auction.AwardNext(Stream(1))!.Value.Winner.ShouldBe(1);
        _state.SetPlan(0, planVersion: 2, planCost: 0);
        _state.SetPlan(1, planVersion: 2, planCost: 130);
        auction.Change.ShouldBe(-70);

        auction.Undo();
        _state.HolderOf(0).ShouldBe(0);
    }

    [Fact]
    public void During_the_day_only_a_cheaper_plan_that_drops_no_request_is_kept()
    {
        var acceptance = new Acceptance(_state);
        acceptance.BeginSession(plannedRounds: 0);
        acceptance.BeginRound(roundsDone: 0, Stream(1));

        acceptance.Keeps(change: -1, hasDropped: false).ShouldBeTrue();
        acceptance.Keeps(change: 0, hasDropped: false).ShouldBeFalse();
        acceptance.Keeps(change: -1, hasDropped: true).ShouldBeFalse();
    }

    [Fact]
    public void Only_a_better_plan_begins_a_new_epoch()
    {
        var acceptance = new Acceptance(_state);
        acceptance.BeginSession(plannedRounds: 10);
        acceptance.RememberIfBest();
        acceptance.Epoch.ShouldBe(1);

        _state.SetPlan(0, planVersion: 2, planCost: 99);
        acceptance.RememberIfBest();
        acceptance.Epoch.ShouldBe(2);
    }
}

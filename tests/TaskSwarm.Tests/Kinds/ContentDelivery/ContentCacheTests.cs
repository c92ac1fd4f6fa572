using Shouldly;
using TaskSwarm.ContentDelivery;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using Xunit;

namespace TaskSwarm.Tests.Kinds.ContentDelivery;

public sealed class CacheBidTests
{
    private static readonly double[] Values = [9, 4, 7, 1, 12];

    [Fact]
    public void A_cache_with_room_bids_what_it_would_save()
    {
        CacheBid bid = CacheBid.Best(Holding(), [0, 1, 2], c => Values[c]).ShouldNotBeNull();

        (bid.Content, bid.Saving).ShouldBe((0, 9.0));
        bid.Victims.ShouldBeEmpty();
    }

    [Fact]
    public void A_full_cache_bids_what_it_would_gain_beyond_what_must_go()
    {
        CacheBid bid = CacheBid.Best(Holding(1, 2), [0, 3, 4], c => Values[c]).ShouldNotBeNull();

        (bid.Content, bid.Saving).ShouldBe((4, 8.0));
        bid.Victims.ShouldBe([1]);
    }

    [Fact]
    public void No_bid_is_made_where_what_must_go_is_worth_more() =>
        CacheBid.Best(Holding(0, 4), [1, 2, 3], c => Values[c]).ShouldBeNull();

    [Fact]
    public void What_is_larger_than_the_storage_is_not_bid_for() =>
        CacheBid.Best(new ContentStore([10, 30], 20), [1], _ => 1).ShouldBeNull();

    [Fact]
    public void Bids_fall_as_storage_fills()
    {
        var random = new RandomStream(3, "bids", "values");
        double[] values = [.. Enumerable.Range(0, 40).Select(_ => random.NextDouble())];
        var store = new ContentStore([.. Enumerable.Repeat(1, 40)], 10);
        var savings = new List<double>();
        while (CacheBid.Best(store, Enumerable.Range(0, 40), c => values[c]) is { } bid)
        {
            bid.Victims.ToList().ForEach(store.Forgo);
            store.Want(bid.Content);
            savings.Add(bid.Saving);
        }

        savings.ShouldBeInOrder(SortDirection.Descending);
        store.Wanted.ShouldBe(
            Enumerable.Range(0, 40).OrderByDescending(c => values[c]).Take(10), ignoreOrder: true);
    }

    [Fact]
    public void The_highest_bid_wins_and_ties_go_to_the_lower_content_and_cache()
    {
        var bids = new SortedDictionary<AgentId, (int Content, double Saving)>
        {
            [new(0)] = (5, 1.0),
            [new(1)] = (7, 3.0),
            [new(2)] = (6, 3.0),
            [new(3)] = (6, 3.0),
            [new(4)] = (1, 0),
        };

        OriginServer.Highest(bids).ShouldBe((new AgentId(2), 6, 3.0));
        OriginServer.Highest(bids.Where(b => b.Key.Index == 4)).ShouldBeNull();
    }

    private static ContentStore Holding(params int[] contents)
    {
        var store = new ContentStore([10, 10, 10, 10, 10], 20);
        foreach (int content in contents)
        {
            store.Want(content);
        }

        return store;
    }
}

public sealed class PopularityTests
{
    private static readonly SimTime End = SimTime.FromSeconds(100);

    [Fact]
    public void Requests_follow_the_law_of_zipf()
    {
        var popularity = new Popularity(new ContentSection(50, new ContentSize(1, 1), 0.8), 1, 0, null, End, 1);
        var random = new RandomStream(1, "someone", "clients");
        int[] asked = new int[50];
        for (int i = 0; i < 100_000; i++)
        {
            asked[popularity.Draw(0, SimTime.Zero, random.NextDouble())]++;
        }

        double sum = Enumerable.Range(1, 50).Sum(rank => Math.Pow(rank, -0.8));
        for (int rank = 0; rank < 50; rank++)
        {
            (asked[rank] / 100_000.0).ShouldBe(Math.Pow(rank + 1, -0.8) / sum, 0.005);
        }
    }

    [Fact]
    public void A_share_of_ranks_drifts_each_time_and_no_content_is_lost()
    {
        var popularity = new Popularity(
            new ContentSection(
                100, new ContentSize(1, 1), 0.8), 1, 0, new DriftSection(SimDuration.FromMillis(10_000), 0.2), End, 7);

        int[] before = Ranks(popularity, 0, 9.99);
        int[] after = Ranks(popularity, 0, 10);
        before.ShouldBe(Enumerable.Range(0, 100));
        after.Order().ShouldBe(before);
        before.Zip(after).Count(pair => pair.First != pair.Second).ShouldBeInRange(10, 20);
        Ranks(popularity, 0, 100).Order().ShouldBe(before);
    }

    [Fact]
    public void Each_cache_has_some_ranks_of_its_own()
    {
        var popularity = new Popularity(new ContentSection(100, new ContentSize(1, 1), 0.8), 2, 0.3, null, End, 7);

        int[] first = Ranks(popularity, 0, 0);
        int[] second = Ranks(popularity, 1, 0);
        first.Order().ShouldBe(second.Order());
        first.Zip(second).Count(pair => pair.First == pair.Second).ShouldBeInRange(35, 70);
    }

    private static int[] Ranks(Popularity popularity, int cache, double seconds) =>
        [.. Enumerable.Range(0, 100).Select(r => popularity.ContentOf(cache, SimTime.FromSeconds(seconds), r))];
}

using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>
/// The dispatcher's state in a re-auction: the requests, their holders, the cost of each vehicle's plan, and the valid
/// bids. A bid is valid while the version of the bidder's plan is unchanged.
/// </summary>
internal sealed class AuctionState(IReadOnlyList<VehicleSpec> fleet)
{
    /// <summary>Holder of an unassigned request.</summary>
    public const int Nobody = -1;

    private readonly SortedDictionary<int, Entry> entries = [];
    private readonly long[] cost = new long[fleet.Count];
    private readonly int[] version = new int[fleet.Count];
    private readonly int[] held = new int[fleet.Count];
    private readonly bool[] away = new bool[fleet.Count];
    private readonly bool[] absent = new bool[fleet.Count];
    private readonly int[] firstTwin = FirstTwins(fleet);
    [Transient]
    private readonly HashSet<Vec3> depots = [.. fleet.Select(v => v.Depot)];
    [Transient]
    private readonly bool[] hasIdleBidder = new bool[fleet.Count];
    private int[] members = [.. Enumerable.Range(0, fleet.Count)];

    /// <summary>The vehicles that take part and have not fallen silent, ascending.</summary>
    public IEnumerable<int> Present => members.Where(v => !absent[v]);

    /// <summary>The requests that can be reassigned, by number.</summary>
    public IEnumerable<TransportRequest> Requests => entries.Values.Select(e => e.Request);

    public int Count => entries.Count;

    /// <summary>Numbers of the unassigned requests, ascending.</summary>
    public IEnumerable<int> Open =>
        entries.Where(e => e.Value.Holder == Nobody).Select(e => e.Key).Take(OpenCount);

    /// <summary>The priorities of the unassigned requests, highest first.</summary>
    public int[] OpenPriorities =>
        OpenCount == 0 ? [] : [.. Open.Select(id => entries[id].Request.Priority).OrderDescending()];

    public int OpenCount { get; private set; }

    /// <summary>Sum of the costs of all plans.</summary>
    public long TotalCost { get; private set; }

    /// <summary>Number of vehicles that hold at least one request.</summary>
    public int VehiclesUsed => members.Count(v => held[v] > 0);

    /// <summary>For each vehicle the first of the fleet that equals it but for the name.</summary>
    public static int[] FirstTwins(IReadOnlyList<VehicleSpec> fleet)
    {
        var first = new Dictionary<VehicleSpec, int>();
        return [.. fleet.Select(v => v with { Name = "" }).Select((v, i) => first.TryAdd(v, i) ? i : first[v])];
    }

    public bool Knows(int request) => entries.ContainsKey(request);

    public TransportRequest Request(int request) => entries[request].Request;

    /// <summary>Holder of a request; <see cref="Nobody"/> if it is unassigned.</summary>
    public int HolderOf(int request) => entries[request].Holder;

    public int HeldBy(int vehicle) => held[vehicle];

    public long CostOf(int vehicle) => cost[vehicle];

    /// <summary>Adds a request, unassigned.</summary>
    public void Add(TransportRequest request)
    {
        entries.Add(request.Id, new Entry(request));
        OpenCount++;
    }

    /// <summary>
    /// A request without its pickup if that is in one of several depots. Many are, so that says nothing about which
    /// requests are neighbours.
    /// </summary>
    public TransportRequest WithoutDepot(TransportRequest request) =>
        depots.Count > 1 && request.Pickup is { } pickup && depots.Contains(pickup.Place)
            ? request with { Pickup = null }
            : request;

    public void Assign(int request, int vehicle)
    {
        var entry = entries[request];
        OpenCount += (vehicle == Nobody ? 1 : 0) - (entry.Holder == Nobody ? 1 : 0);
        if (entry.Holder != Nobody)
        {
            held[entry.Holder]--;
        }

        if (vehicle != Nobody)
        {
            held[vehicle]++;
        }

        entry.Holder = vehicle;
    }

    public void SetPlan(int vehicle, int planVersion, long planCost)
    {
        version[vehicle] = planVersion;
        TotalCost += planCost - cost[vehicle];
        cost[vehicle] = planCost;
    }

    /// <summary>Sets whether a vehicle is on tour or otherwise differs from identical vehicles.</summary>
    public void SetAway(int vehicle, bool isAway) => away[vehicle] = isAway;

    /// <summary>Excludes a vehicle that has failed or does not answer.</summary>
    public void SetAbsent(int vehicle) => absent[vehicle] = true;

    public bool IsAbsent(int vehicle) => absent[vehicle];

    /// <summary>Removes all requests, for a session among some vehicles, ascending. What a session costs depends on
    /// their number, not on the fleet's.</summary>
    public void Begin(int[] vehicles)
    {
        entries.Clear();
        (members, TotalCost, OpenCount) = (vehicles, 0, 0);
        foreach (var v in members)
        {
            (held[v], cost[v], version[v], absent[v]) = (0, 0, 0, false);
        }
    }

    public void SetQuotes(int vehicle, IReadOnlyList<InsertionQuote> quotes)
    {
        int seat = SeatOf(vehicle);
        foreach (InsertionQuote quote in quotes)
        {
            Entry entry = entries[quote.Request];
            if (entry.Version.Length == 0)
            {
                (entry.Version, entry.Cost) = (new int[members.Length], new long[members.Length]);
                Array.Fill(entry.Version, Entry.NoQuote);
            }

            (entry.Version[seat], entry.Cost[seat]) = (version[vehicle], quote.Cost);
        }
    }

    /// <summary>Invalidates all bids, because time has advanced.</summary>
    public void ForgetQuotes()
    {
        foreach (var entry in entries.Values)
        {
            Array.Fill(entry.Version, Entry.NoQuote);
        }
    }

    public Quotes QuotesOn(int request) => new(this, entries[request]);

    /// <summary>
    /// Collects the vehicles to ask for bids: every vehicle with loads or on tour, and one of each group of identical
    /// vehicles idle in the same depot, because the others would bid the same.
    /// </summary>
    public void CollectBidders(List<int> bidders)
    {
        bidders.Clear();
        foreach (var v in members)
        {
            var isIdle = held[v] == 0 && !away[v];
            if (!absent[v] && !(isIdle && hasIdleBidder[firstTwin[v]]))
            {
                hasIdleBidder[firstTwin[v]] |= isIdle;
                bidders.Add(v);
            }
        }

        foreach (var v in bidders)
        {
            hasIdleBidder[firstTwin[v]] = false;
        }
    }

    private int SeatOf(int vehicle) => members.Length == cost.Length ? vehicle : Array.BinarySearch(members, vehicle);

    /// <summary>The bids on one request.</summary>
    internal readonly struct Quotes(AuctionState state, Entry entry)
    {
        /// <summary>A vehicle's bid, which may be <see cref="Insertion.Impossible"/>; null without a valid
        /// one.</summary>
        public long? Of(int vehicle) => entry.Version.Length > 0 && state.SeatOf(vehicle) is var seat
            && entry.Version[seat] == state.version[vehicle] ? entry.Cost[seat] : null;
    }

    /// <summary>A request, and from its first bid on the bids of all members, in their order.</summary>
    internal sealed class Entry(TransportRequest request)
    {
        public const int NoQuote = -1;

        public TransportRequest Request { get; } = request;

        public int Holder { get; set; } = Nobody;

        public int[] Version { get; set; } = [];

        public long[] Cost { get; set; } = [];
    }
}

using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>
/// The dispatcher's state in a re-auction: the requests, their holders, the cost of each vehicle's plan, and the valid
/// bids. A bid is valid while the version of the bidder's plan is unchanged.
/// </summary>
internal sealed class AuctionState(IReadOnlyList<VehicleSpec> fleet) : IRestorable
{
    /// <summary>Holder of an unassigned request.</summary>
    public const int Nobody = -1;

    private readonly SortedDictionary<int, Entry> _entries = [];
    private readonly long[] _cost = new long[fleet.Count];
    private readonly int[] _version = new int[fleet.Count];
    private readonly int[] _held = new int[fleet.Count];
    private readonly bool[] _away = new bool[fleet.Count];
    private readonly bool[] _absent = new bool[fleet.Count];
    private readonly int[] _firstTwin = FirstTwins(fleet);
    [Transient]
    private readonly HashSet<Vec3> _depots = [.. fleet.Select(v => v.Depot)];
    [Transient]
    private readonly bool[] _hasIdleBidder = new bool[fleet.Count];
    private int[] _members = [.. Enumerable.Range(0, fleet.Count)];

    /// <summary>The vehicles that take part and have not fallen silent, ascending.</summary>
    public IEnumerable<int> Present => _members.Where(v => !_absent[v]);

    /// <summary>The requests that can be reassigned, by number.</summary>
    public IEnumerable<TransportRequest> Requests => _entries.Values.Select(e => e.Request);

    public int Count => _entries.Count;

    /// <summary>Numbers of the unassigned requests, ascending.</summary>
    public IEnumerable<int> Open =>
        _entries.Where(e => e.Value.Holder == Nobody).Select(e => e.Key).Take(OpenCount);

    /// <summary>The priorities of the unassigned requests, highest first.</summary>
    public int[] OpenPriorities =>
        OpenCount == 0 ? [] : [.. Open.Select(id => _entries[id].Request.Priority).OrderDescending()];

    public int OpenCount { get; private set; }

    public long TotalCost { get; private set; }

    public int VehiclesUsed => _members.Count(v => _held[v] > 0);

    /// <summary>For each vehicle the first of the fleet that equals it but for the name.</summary>
    public static int[] FirstTwins(IReadOnlyList<VehicleSpec> fleet)
    {
        var first = new Dictionary<VehicleSpec, int>();
        int[] twins = new int[fleet.Count];
        for (int vehicle = 0; vehicle < twins.Length; vehicle++)
        {
            VehicleSpec unnamed = fleet[vehicle] with { Name = "" };
            first.TryAdd(unnamed, vehicle);
            twins[vehicle] = first[unnamed];
        }

        return twins;
    }

    public bool Knows(int request) => _entries.ContainsKey(request);

    public TransportRequest Request(int request) => _entries[request].Request;

    /// <summary>Holder of a request; <see cref="Nobody"/> if it is unassigned.</summary>
    public int HolderOf(int request) => _entries[request].Holder;

    public int HeldBy(int vehicle) => _held[vehicle];

    public long CostOf(int vehicle) => _cost[vehicle];

    /// <summary>Adds a request, unassigned.</summary>
    public void Add(TransportRequest request)
    {
        _entries.Add(request.Id, new Entry(request));
        OpenCount++;
    }

    /// <summary>
    /// A request without its pickup if that is in one of several depots. Many are, so that says nothing about which
    /// requests are neighbours.
    /// </summary>
    public TransportRequest WithoutDepot(TransportRequest request) =>
        _depots.Count > 1 && request.Pickup is { } pickup && _depots.Contains(pickup.Place)
            ? request with { Pickup = null }
            : request;

    public void Assign(int request, int vehicle)
    {
        Entry entry = _entries[request];
        OpenCount += (vehicle == Nobody ? 1 : 0) - (entry.Holder == Nobody ? 1 : 0);
        if (entry.Holder != Nobody)
        {
            _held[entry.Holder]--;
        }

        if (vehicle != Nobody)
        {
            _held[vehicle]++;
        }

        entry.Holder = vehicle;
    }

    public void SetPlan(int vehicle, int planVersion, long planCost)
    {
        _version[vehicle] = planVersion;
        TotalCost += planCost - _cost[vehicle];
        _cost[vehicle] = planCost;
    }

    /// <summary>Sets whether a vehicle is on tour or otherwise differs from identical vehicles.</summary>
    public void SetAway(int vehicle, bool isAway) => _away[vehicle] = isAway;

    /// <summary>Excludes a vehicle that has failed or does not answer.</summary>
    public void SetAbsent(int vehicle) => _absent[vehicle] = true;

    public bool IsAbsent(int vehicle) => _absent[vehicle];

    /// <summary>Removes all requests, for a session among some vehicles, ascending. What a session costs depends on
    /// their number, not on the fleet's.</summary>
    public void Begin(int[] vehicles)
    {
        _entries.Clear();
        _members = vehicles;
        TotalCost = 0;
        OpenCount = 0;
        foreach (int v in _members)
        {
            _held[v] = 0;
            _cost[v] = 0;
            _version[v] = 0;
            _absent[v] = false;
        }
    }

    public void SetQuotes(int vehicle, IReadOnlyList<InsertionQuote> quotes)
    {
        int seat = SeatOf(vehicle);
        foreach (InsertionQuote quote in quotes)
        {
            Entry entry = _entries[quote.Request];
            if (entry.Version.Length == 0)
            {
                entry.Version = new int[_members.Length];
                entry.Cost = new long[_members.Length];
                Array.Fill(entry.Version, Entry.NoQuote);
            }

            entry.Version[seat] = _version[vehicle];
            entry.Cost[seat] = quote.Cost;
        }
    }

    /// <summary>Invalidates all bids, because time has advanced.</summary>
    public void ForgetQuotes()
    {
        foreach (Entry entry in _entries.Values)
        {
            Array.Fill(entry.Version, Entry.NoQuote);
        }
    }

    public Quotes QuotesOn(int request) => new(this, _entries[request]);

    /// <summary>
    /// Collects the vehicles to ask for bids: every vehicle with loads or on tour, and one of each group of identical
    /// vehicles idle in the same depot, because the others would bid the same.
    /// </summary>
    public void CollectBidders(List<int> bidders)
    {
        bidders.Clear();
        foreach (int v in _members)
        {
            bool isIdle = _held[v] == 0 && !_away[v];
            if (!_absent[v] && !(isIdle && _hasIdleBidder[_firstTwin[v]]))
            {
                _hasIdleBidder[_firstTwin[v]] |= isIdle;
                bidders.Add(v);
            }
        }

        foreach (int v in bidders)
        {
            _hasIdleBidder[_firstTwin[v]] = false;
        }
    }

    /// <summary>A fork may have changed vehicles.</summary>
    void IRestorable.OnRestored() => FirstTwins(fleet).CopyTo(_firstTwin, 0);

    private int SeatOf(int vehicle) =>
        _members.Length == _cost.Length ? vehicle : Array.BinarySearch(_members, vehicle);

    /// <summary>The bids on one request.</summary>
    internal readonly struct Quotes(AuctionState state, Entry entry)
    {
        /// <summary>A vehicle's bid, which may be <see cref="Insertion.Impossible"/>; null without a valid
        /// one.</summary>
        public long? Of(int vehicle) => entry.Version.Length > 0 && state.SeatOf(vehicle) is var seat
            && entry.Version[seat] == state._version[vehicle] ? entry.Cost[seat] : null;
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

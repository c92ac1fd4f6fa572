using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Routing;

/// <summary>
/// A route in a search, with the forward time slack (Savelsbergh, ORSA J. Computing 4, 1992) and the free room that
/// test an insertion in constant time. Breaks, wages and chargers are left to the rules that vehicles drive by.
/// </summary>
internal sealed class SearchRoute(RoutingModel model)
{
    private int[] _nodes = [];

    public SearchVehicle Vehicle { get; private set; } = null!;

    public ReadOnlySpan<int> Nodes => _nodes.AsSpan(0, Count);

    /// <summary>The start (index 0), the stops, and the end.</summary>
    public Halt[] Halts { get; private set; } = [];

    public int Count { get; private set; }

    /// <summary>The vehicle's cost, and the prices of moves and of a long day.</summary>
    public double Cost { get; private set; }

    /// <summary>Paid time that is neither driving nor service, microseconds.</summary>
    public long Waited { get; private set; }

    public double Hours { get; private set; }

    public bool IsIdle { get; private set; }

    /// <summary>Becomes the route over some nodes, without empty tours. Its risk takes long to price, and is left out
    /// if it costs <paramref name="tooMuch"/> anyway.</summary>
    /// <returns>Whether it is feasible.</returns>
    public bool Set(SearchVehicle vehicle, ReadOnlySpan<int> nodes, double tooMuch = double.MaxValue)
    {
        if (_nodes.Length < nodes.Length + 2)
        {
            _nodes = new int[(2 * nodes.Length) + 8];
            Halts = new Halt[(2 * nodes.Length) + 8];
        }

        int count = 0;
        bool isHome = vehicle.Start.InDepot;
        foreach (int node in nodes)
        {
            _nodes[count] = node;
            count += isHome && node == RoutingModel.Reload ? 0 : 1;
            isHome = node == RoutingModel.Reload;
        }

        Vehicle = vehicle;
        Count = isHome && count > 0 ? count - 1 : count;
        IsIdle = Count == 0 && vehicle.Start.InDepot;
        bool fits = Drive(out long busy) && (IsIdle || (HasStopsLeft() && Price(busy)));
        Cost += model.Terms.Risk is { } risk && fits && !IsIdle && Cost < tooMuch ? risk(this, busy + Waited) : 0;
        return FindLatest() && fits;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Node NodeAt(int halt)
    {
        if (halt > Count)
        {
            return Vehicle.End;
        }

        return _nodes[halt - 1] == RoutingModel.Reload ? Vehicle.Depot : model.Nodes[_nodes[halt - 1]];
    }

    /// <summary>Computes the latest times; false if they leave no room for the one break.</summary>
    private bool FindLatest()
    {
        SearchVehicle vehicle = Vehicle;
        Halt[] halts = Halts;
        long leave = Vehicle.Spec.Shift.Due;
        long tired = vehicle.Spec.Duty is { TakesAllBreaks: true } ? -1 : Math.Min(leave, vehicle.Break.Window.Due);
        bool mayEndTired = halts[Count + 1].Leave <= tired;
        for (int k = Count + 1; k > 0; k--)
        {
            Node node = NodeAt(k);
            ref Halt halt = ref halts[k];
            halt.Latest = halt.LatestTired = node.LatestBegin(leave - halt.Stay);
            if (vehicle.HasOneBreak)
            {
                halt.LatestTired = node.LatestBegin(Math.Max(tired, vehicle.LatestBreak(leave)) - halt.Stay);
                tired = halt.LatestTired < node.Ready ? -1 : halt.LatestTired - halt.Time;
            }

            leave = halt.Latest - halt.Time;
        }

        return !vehicle.HasOneBreak || IsIdle || mayEndTired || halts[Count + 1].Rested <= vehicle.Spec.Shift.Due;
    }

    private bool Drive(out long busy)
    {
        SearchVehicle vehicle = Vehicle;
        Halt[] halts = Halts;
        long time = vehicle.Start.Time;
        long length = vehicle.Start.Driven;
        int place = vehicle.Origin;
        double cost = length * vehicle.PerWay;
        bool fits = true;
        int first = 0;
        halts[0].Place = place;
        halts[0].Leave = time;
        busy = 0;
        long rested = halts[0].Rested = Math.Max(time, vehicle.Break.EndFrom(0));
        for (int k = 1; k <= Count + 1; k++)
        {
            Node node = NodeAt(k);
            ref Halt halt = ref halts[k];
            int arc = (place * vehicle.Trips.Size) + (IsIdle ? place : node.Place);
            halt.Way = vehicle.Trips.Ways[arc];
            halt.Time = vehicle.Micros(arc);
            halt.Cost = vehicle.Cost(arc);
            halt.Stay = node.Service + (place == node.Place ? 0 : node.Setup);
            time = node.BeginAt(time + halt.Time);
            fits &= time <= node.Due && halt.Time < TripTable.NoRoad;
            (halt.Leave, halt.Place) = (time, place) = (time + halt.Stay, node.Place);
            halt.Rested = rested =
                vehicle.HasOneBreak ? vehicle.RestedAt(node, rested + halt.Time, halt.Stay, time) : time;
            cost += halt.Cost;
            length += halt.Way;
            busy = busy + halt.Time + halt.Stay;
            if (node.Stop.Kind == StopKind.Reload)
            {
                halts[first].Last = k - 1;
                halts[first].Range = vehicle.Range - length;
                fits &= Load(first, k - 1) && length <= vehicle.Range;
                cost += vehicle.Spec.FixedCost;
                length = 0;
                first = k;
                busy -= halt.Stay;
            }
        }

        Cost = IsIdle ? 0 : cost;
        Waited = 0;
        Hours = (time - (halts[1].Leave - halts[1].Stay - halts[1].Time)) / 3.6e9;
        return IsIdle || (fits && time <= vehicle.Spec.Shift.Due);
    }

    private bool Load(int first, int last)
    {
        Node[] all = model.Nodes;
        Halt[] halts = Halts;
        ReadOnlySpan<int> tour = _nodes.AsSpan(first, last - first);
        LoadVector room = first == 0 ? Vehicle.Spec.Capacity - Vehicle.Start.Load : Vehicle.Spec.Capacity;
        if (first > 0 || Vehicle.Start.InDepot)
        {
            foreach (int node in tour)
            {
                room -= all[node].FromDepot;
            }
        }

        bool fits = room.IsNonNegative;
        halts[first].Room = room;
        foreach (int node in tour)
        {
            halts[++first].Room = room -= all[node].Change;
            fits &= room.IsNonNegative;
        }

        return fits;
    }

    private bool HasStopsLeft()
    {
        int stops = Vehicle.Start.Duty?.Stops ?? 0;
        Vec3? door = Vehicle.Start.Duty?.AtDoor > 0 ? Vehicle.Start.Place : null;
        for (int k = 1; Vehicle.MaxStops < int.MaxValue && k <= Count; k++)
        {
            stops += Vehicle.Spec.StopsFor(NodeAt(k).Stop, ref door);
        }

        return stops <= Vehicle.MaxStops;
    }

    /// <summary>Adds what the arcs' costs leave out; false if a rule on working time or charging is broken.</summary>
    private bool Price(long busy)
    {
        bool fits = true;
        if (Vehicle.Whole is { } whole)
        {
            whole.Reset(Vehicle.Start, model.StopsOf(Vehicle.Index, [.. Nodes]));
            Cost = whole.Cost;
            Waited = whole.Waited;
            fits = whole.IsFeasible;
        }
        else if (Vehicle.HasSchedule)
        {
            DutySchedule schedule = model.Schedule;
            schedule.Clear();
            for (int k = 1; k <= Count + 1; k++)
            {
                Node node = NodeAt(k);
                schedule.Add(node.Stop.Site, Halts[k].Time, node == Vehicle.Depot, Halts[k].Stay);
            }

            fits = schedule.Compute(Vehicle.Spec, Vehicle.Start, isTrial: model.Terms.Balance == 0);
            Cost += Vehicle.Wage * schedule.Worked;
            Waited = Math.Max(0, schedule.Worked - busy);
        }

        if (!Vehicle.HasExactEstimates)
        {
            if (Vehicle.Spec.Duty is { LeavesLate: true })
            {
                Hours = (busy + Waited) / 3.6e9;
            }

            double excess = Math.Max(0, Hours - model.MeanHours);
            Cost += (model.Terms.Balance * excess * excess) + (model.MovePrice * Moves());
        }

        return fits;
    }

    /// <summary>The kept requests that come from another vehicle, or follow one that they preceded.</summary>
    private int Moves()
    {
        int moves = 0;
        int rank = -1;
        for (int k = model.Terms.Kept.Count > 0 ? 1 : Count + 1; k <= Count; k++)
        {
            Node node = NodeAt(k);
            moves += node.KeptBy >= 0 && (node.KeptBy != Vehicle.Index || node.Rank < rank) ? 1 : 0;
            if (node.KeptBy == Vehicle.Index)
            {
                rank = node.Rank;
            }
        }

        return moves;
    }

    /// <summary>A place of the route, with the way, time and cost of the arc that leads there.</summary>
    internal struct Halt
    {
        public int Place;

        /// <summary>Where a tour begins: the index of its last stop, and the range that it leaves.</summary>
        public int Last;
        public long Range;
        public long Way;
        public long Time;
        public double Cost;
        public long Stay;

        /// <summary>Earliest departure.</summary>
        public long Leave;

        /// <summary>Latest start of service that keeps the rest in time.</summary>
        public long Latest;

        /// <summary>With one break: the earliest departure after it, and the latest start of service before it.
        /// </summary>
        public long Rested;
        public long LatestTired;

        /// <summary>Free capacity on leaving.</summary>
        public LoadVector Room;
    }
}

using System.Collections.Immutable;
using System.ComponentModel;
using System.Runtime.InteropServices;

namespace TaskSwarm.Kernel.Routing.Queues;

/// <summary>How late the shared places make a fleet: the vehicles that miss a deadline, and the sum of the
/// microseconds by which they do.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct Lateness(int Vehicles, long Micros)
{
    /// <summary>Whether more vehicles are late, or as many by more.</summary>
    public bool IsWorseThan(Lateness other) => (Vehicles, Micros).CompareTo((other.Vehicles, other.Micros)) > 0;
}

/// <summary>Gives the stays of a fleet their times. They are taken in some order, and each gets the first free time
/// (the serial schedule generation scheme; Kolisch, European Journal of Operational Research 90, 1996). The order of
/// the planned begins is tried first, which keeps a plan that fits. If stays are late, they move up in the order
/// (squeaky wheel optimisation; Joslin and Clements, JAIR 10, 1999). Of equally late timetables, the one with the
/// cheaper waits is taken, and then the one that leaves urgent vehicles more margin. Times are microseconds.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class PlaceTimetable
{
    /// <summary>How often late stays move up in each of the first orders.</summary>
    private const int Promotions = 4;

    /// <summary>A wait should leave a vehicle this long before its deadline, for the delays of a day.</summary>
    private const long Margin = 15 * TimeSpan.MicrosecondsPerMinute;

    private readonly SharedPlaces _places;
    private readonly IReadOnlyList<PlaceItinerary> _itineraries;

    /// <summary>All stays, vehicle by vehicle.</summary>
    private readonly (int Vehicle, PlaceStay Stay)[] _stays;

    /// <summary>By stay, its begin if all places were free.</summary>
    private readonly long[] _unqueued;

    /// <summary>By place, its longest stay.</summary>
    private readonly long[] _longest;
    private readonly List<Booking>[] _bookings;
    private long[] _begins;
    private long _missingMargin;

    private PlaceTimetable(SharedPlaces places, IReadOnlyList<PlaceItinerary> itineraries)
    {
        _places = places;
        _itineraries = itineraries;
        _stays = [.. itineraries.SelectMany(static (one, vehicle) => one.Stays.Select(stay => (vehicle, stay)))];
        _bookings = [.. places.All.Select(static _ => new List<Booking>())];
        _longest = new long[places.All.Length];
        _unqueued = new long[_stays.Length];
        for (int k = 0; k < _stays.Length; k++)
        {
            PlaceStay stay = _stays[k].Stay;
            _unqueued[k] = ReadyOf(k, _unqueued);
            _longest[stay.Key.Place] = Math.Max(_longest[stay.Key.Place], stay.Length);
        }

        _begins = _unqueued;
    }

    /// <summary>What the queues add to the lateness of the fleet.</summary>
    public Lateness Lateness { get; private set; } = new(int.MaxValue, 0);

    /// <summary>What the waits cost, in wages and in lateness that has a price.</summary>
    public double Price { get; private set; }

    private IEnumerable<int> Indices => Enumerable.Range(0, _stays.Length);

    /// <summary>The least late timetable that is found.</summary>
    /// <param name="places">The places.</param>
    /// <param name="itineraries">One for each vehicle.</param>
    /// <param name="goodEnough">If given, the search ends at the first timetable that is no later.</param>
    public static PlaceTimetable Of(
        SharedPlaces places, IReadOnlyList<PlaceItinerary> itineraries, Lateness? goodEnough = null)
    {
        var table = new PlaceTimetable(places, itineraries);
        table.Search(goodEnough);
        return table;
    }

    /// <summary>The itineraries with their granted times. A fixed stay moves up if that delays no other.</summary>
    public (PlaceItinerary[] Itineraries, PlaceCalendar Calendar) Grant()
    {
        ClearBookings();
        for (int k = 0; k < _stays.Length; k++)
        {
            Book(k, _begins[k]);
        }

        foreach (int k in Indices.Where(k => _stays[k].Stay.IsFixed).OrderBy(k => _begins[k]))
        {
            PlaceStay stay = _stays[k].Stay;
            _bookings[stay.Key.Place].Remove(BookingOf(k, _begins[k]));
            _begins[k] = Book(k, FirstFree(stay, stay.Earliest));
        }

        ILookup<int, PlaceStay> granted = _stays.Index()
            .ToLookup(static one => one.Item.Vehicle, one => one.Item.Stay with { Begin = _begins[one.Index] });
        return (
            [.. _itineraries.Select((one, vehicle) => one with { Stays = [.. granted[vehicle]] })],
            new PlaceCalendar(_places, [.. _bookings.Select(static bookings => bookings.ToImmutableArray())]));
    }

    private void Search(Lateness? goodEnough)
    {
        List<Func<int, long>> firstOrders =
            [k => _stays[k].Stay.Begin, k => _unqueued[k], k => Math.Min(DeadlineOf(k), FreeUntil(k))];
        bool hasPrices = Array.Exists(_stays, static one => one.Stay.PriceOfDelay > 0);
        if (hasPrices)
        {
            // The dearest delay for each second at the place comes first (Smith's rule).
            firstOrders.Add(k => -(long)(_stays[k].Stay.PriceOfDelay * 1e12 / _stays[k].Stay.Length));
        }

        foreach (Func<int, long> rankOf in firstOrders)
        {
            long[] ranks = [.. Indices.Select(rankOf)];
            for (int round = 0; round <= Promotions; round++)
            {
                long[] begins = Schedule(ranks);
                Lateness lateness = LatenessOf(begins, ranks);
                KeepIfBest(begins, lateness);
                bool isPerfect = Lateness == default && Price == 0 && _missingMargin == 0;
                if (isPerfect || (goodEnough is { } bound && !hasPrices && !Lateness.IsWorseThan(bound)))
                {
                    return;
                }

                if (lateness == default)
                {
                    break;
                }
            }
        }
    }

    private void KeepIfBest(long[] begins, Lateness lateness)
    {
        double price = 0;
        long missing = 0;
        for (int k = 0; k < _stays.Length; k++)
        {
            PlaceStay stay = _stays[k].Stay;
            price += stay.PriceOfWait * (begins[k] - ReadyOf(k, begins));
            price += stay.PriceOfDelay * Math.Max(0, begins[k] - FreeUntil(k));
            missing += stay.IsFixed ? 0 : Math.Max(0, begins[k] - Math.Max(stay.Latest - Margin, _unqueued[k]));
        }

        if (Lateness.IsWorseThan(lateness)
            || (Lateness == lateness && (price, missing).CompareTo((Price, _missingMargin)) < 0))
        {
            (_begins, Lateness, Price, _missingMargin) = (begins, lateness, price, missing);
        }
    }

    /// <summary>The begins if the fixed stays come first, and then the others by their ranks.</summary>
    private long[] Schedule(long[] ranks)
    {
        var order = new (bool IsMovable, long Rank, long Latest, int PlaceStay)[_stays.Length];
        for (int k = _stays.Length - 1; k >= 0; k--)
        {
            // A stay comes before the next one of its vehicle.
            PlaceStay stay = _stays[k].Stay;
            ranks[k] = k + 1 < _stays.Length && Follows(k + 1) ? Math.Min(ranks[k], ranks[k + 1] - 1) : ranks[k];
            order[k] = (!stay.IsFixed, stay.IsFixed ? stay.Begin : ranks[k], stay.Latest, k);
        }

        Array.Sort(order);
        ClearBookings();
        long[] begins = new long[_stays.Length];
        foreach ((_, _, _, int k) in order)
        {
            begins[k] = Book(k, FirstFree(_stays[k].Stay, ReadyOf(k, begins)));
        }

        return begins;
    }

    /// <summary>Also ranks the stays for the next round: a late one, and those of its vehicle before it, come before
    /// all that keep them from being in time.</summary>
    private Lateness LatenessOf(long[] begins, long[] ranks)
    {
        Lateness sum = default;
        long late = 0;
        for (int k = _stays.Length - 1; k >= 0; k--)
        {
            PlaceStay stay = _stays[k].Stay;
            late = stay.IsFixed ? 0 : Math.Max(late, begins[k] - DeadlineOf(k));
            ranks[k] = late > 0 ? begins[k] - late - _longest[stay.Key.Place] : begins[k];
            if (!Follows(k) && late > 0)
            {
                sum = new(sum.Vehicles + 1, sum.Micros + late);
                late = 0;
            }
        }

        return sum;
    }

    /// <summary>A delay that no queue causes does not count.</summary>
    private long DeadlineOf(int k) => Math.Max(_stays[k].Stay.Latest, _unqueued[k]);

    private long FreeUntil(int k) => Math.Max(_stays[k].Stay.FreeUntil, _unqueued[k]);

    /// <summary>Whether the time of a stay depends on that of the one before.</summary>
    private bool Follows(int k) => k > 0 && _stays[k - 1].Vehicle == _stays[k].Vehicle && !_stays[k - 1].Stay.IsFixed;

    private long ReadyOf(int k, long[] begins) => _stays[k].Stay switch
    {
        { IsFixed: true } stay => stay.Begin,
        var stay => Follows(k) ? Math.Max(stay.Earliest, begins[k - 1] + stay.Lag) : stay.Earliest,
    };

    private long FirstFree(in PlaceStay stay, long from)
    {
        int place = stay.Key.Place;
        ReadOnlySpan<Booking> bookings = CollectionsMarshal.AsSpan(_bookings[place]);
        int first = bookings.Length;
        while (first > 0 && bookings[first - 1].Begin + _longest[place] > from)
        {
            first--;
        }

        return PlaceCalendar.FirstFree(bookings[first..], _places.All[place].Capacity!.Value, null, from, stay.Length);
    }

    private Booking BookingOf(int k, long begin) =>
        Booking.Of(_itineraries[_stays[k].Vehicle].Vehicle, _stays[k].Stay with { Begin = begin });

    private void ClearBookings()
    {
        foreach (List<Booking> bookings in _bookings)
        {
            bookings.Clear();
        }
    }

    private long Book(int k, long begin)
    {
        PlaceCalendar.Insert(_bookings[_stays[k].Stay.Key.Place], BookingOf(k, begin));
        return begin;
    }
}

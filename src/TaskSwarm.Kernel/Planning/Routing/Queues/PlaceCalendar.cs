using System.Collections.Immutable;
using System.ComponentModel;
using System.Runtime.InteropServices;

namespace TaskSwarm.Kernel.Routing.Queues;

/// <summary>The time that a vehicle has at a dock or plug, in microseconds.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct Booking(string Vehicle, StayKey Key, long Begin, long End, bool IsFixed)
{
    internal static Booking Of(string vehicle, in PlaceStay stay) =>
        new(vehicle, stay.Key, stay.Begin, stay.End, stay.IsFixed);
}

/// <summary>The times that the shared places have granted. Times are microseconds.</summary>
/// <param name="Places">The places.</param>
/// <param name="Bookings">By place, in the order of their begins.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PlaceCalendar(SharedPlaces Places, ImmutableArray<ImmutableArray<Booking>> Bookings)
{
    /// <summary>The ends of so many simultaneous bookings are kept on the stack.</summary>
    private const int FewDocks = 32;

    /// <summary>Of two calendars of a run, the later one has the higher number.</summary>
    public int Edition { get; init; }

    /// <summary>Whether a vehicle keeps to the times that it has booked, as a driver does. Otherwise it takes the first
    /// free time for each stay, as in a bid.</summary>
    public bool IsBinding { get; private init; }

    /// <summary>This calendar for a driver.</summary>
    public PlaceCalendar AsBinding() => IsBinding ? this : this with { IsBinding = true };

    /// <summary>This calendar for a bid or a search.</summary>
    public PlaceCalendar AsOpen() => IsBinding ? this with { IsBinding = false } : this;

    /// <summary>A calendar without bookings.</summary>
    public static PlaceCalendar EmptyFor(SharedPlaces places) =>
        new(places, [.. places.All.Select(static _ => ImmutableArray<Booking>.Empty)]);

    /// <summary>When a stay begins if its vehicle is ready at a time. A vehicle that has missed a binding time expects
    /// no wait, until the place grants it another.</summary>
    internal long TurnFor(string vehicle, StayKey key, long ready, long length) =>
        IsBinding && BookedFor(vehicle, key, ready) is long booked
            ? Math.Max(ready, booked)
            : FirstFree(Bookings[key.Place].AsSpan(), Places.All[key.Place].Capacity!.Value, vehicle, ready, length);

    /// <summary>When a vehicle has booked a stay; null if it has not. Of two with one key, the nearer one counts.
    /// </summary>
    public long? BookedFor(string vehicle, StayKey key, long near, bool isFixed = false)
    {
        long? found = null;
        foreach (ref readonly Booking booking in Bookings[key.Place].AsSpan())
        {
            if (booking.Key == key && booking.IsFixed == isFixed && booking.Vehicle == vehicle
                && (found is null || Math.Abs(booking.Begin - near) < Math.Abs(found.Value - near)))
            {
                found = booking.Begin;
            }
        }

        return found;
    }

    /// <summary>This calendar with other times for a vehicle. Its fixed stays remain.</summary>
    public PlaceCalendar With(string vehicle, ReadOnlySpan<PlaceStay> stays)
    {
        ImmutableArray<Booking>[] all = [.. Bookings];
        List<Booking> changed = [];
        for (int place = 0; place < all.Length; place++)
        {
            changed.Clear();
            foreach (Booking booking in all[place])
            {
                if (booking.IsFixed || booking.Vehicle != vehicle)
                {
                    changed.Add(booking);
                }
            }

            foreach (PlaceStay stay in stays)
            {
                if (stay.Key.Place == place)
                {
                    Insert(changed, Booking.Of(vehicle, stay));
                }
            }

            bool isSame = all[place].AsSpan().SequenceEqual(CollectionsMarshal.AsSpan(changed));
            all[place] = isSame ? all[place] : [.. changed];
        }

        return this with { Bookings = ImmutableCollectionsMarshal.AsImmutableArray(all) };
    }

    /// <summary>This calendar with the times of a route.</summary>
    public PlaceCalendar With(Route route) => With(route.Vehicle.Name, route.Itinerary().Stays.AsSpan());

    /// <summary>Adds a booking to those of a place, behind all that begin no later.</summary>
    internal static void Insert(List<Booking> bookings, in Booking booking)
    {
        int at = bookings.Count;
        while (at > 0 && bookings[at - 1].Begin > booking.Begin)
        {
            at--;
        }

        bookings.Insert(at, booking);
    }

    /// <summary>The first time from which a place has room for a whole stay.</summary>
    /// <param name="bookings">Those of the place, in the order of their begins.</param>
    /// <param name="capacity">How many vehicles the place serves at once.</param>
    /// <param name="vehicle">Its own bookings do not count; null to count all.</param>
    /// <param name="from">When the vehicle is ready.</param>
    /// <param name="length">The length of the stay.</param>
    internal static long FirstFree(
        ReadOnlySpan<Booking> bookings, int capacity, string? vehicle, long from, long length)
    {
        if (bookings.Length < capacity)
        {
            return from;
        }

        Span<long> ends = capacity <= FewDocks ? stackalloc long[FewDocks] : new long[capacity];
        ends = ends[..capacity];
        foreach (ref readonly Booking booking in bookings)
        {
            if (booking.Begin >= from + length)
            {
                break;
            }

            if (booking.End <= from || booking.Vehicle == vehicle)
            {
                continue;
            }

            // Each booking takes the dock that is free first; the place is full until the next one is.
            int dock = IndexOfLeast(ends);
            ends[dock] = Math.Max(ends[dock], booking.End);
            long next = ends[IndexOfLeast(ends)];
            from = next > booking.Begin ? Math.Max(from, next) : from;
        }

        return from;
    }

    private static int IndexOfLeast(ReadOnlySpan<long> times)
    {
        int least = 0;
        for (int k = 1; k < times.Length; k++)
        {
            least = times[k] < times[least] ? k : least;
        }

        return least;
    }
}

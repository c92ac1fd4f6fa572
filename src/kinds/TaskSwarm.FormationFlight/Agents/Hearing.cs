using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Agents;

/// <summary>A drone that listens in one tick.</summary>
/// <param name="Id">The drone.</param>
/// <param name="Now">The tick.</param>
/// <param name="Position">Where it truly is, m.</param>
/// <param name="Error">Offset from its true position to its GPS estimate, m.</param>
/// <param name="Radio">Decides which broadcasts reach it.</param>
/// <param name="World">Where the senders truly are.</param>
internal readonly record struct Listener(
    AgentId Id, SimTime Now, Vec3 Position, Vec3 Error, Broadcasts Radio, WorldView World);

/// <summary>
/// What a drone knows of other drones. In each tick, every flight controller broadcasts its estimated position, its
/// velocity, and whether its computer is down. A broadcast arrives after the link's delay or is lost. The listener
/// extrapolates the last report, and forgets a drone that it no longer hears. A sensor reports at once and without
/// error.
/// </summary>
/// <remarks>In a tick, call <see cref="Listen"/> for the drones nearby by ascending number, then
/// <see cref="Finish"/>.</remarks>
internal sealed class Hearing(FlightPlan plan)
{
    /// <summary>A drone is forgotten after both this many lost broadcasts in a row and this much time.</summary>
    private const long MemoryTicks = 10, MemoryMicros = 500_000;

    /// <summary>
    /// Shorter delays are ignored: the separation guard's margins cover a drone's motion in this time.
    /// </summary>
    private const long NegligibleMicros = 25_000;

    private readonly SimDuration _tick = plan.Tick;
    private readonly double _tickSeconds = plan.Tick.Seconds;
    private readonly SimDuration _oldest = plan.Lateness + MemoryOf(plan);
    private readonly bool _isNoisy = Margins.ForNoise(plan) > 0;
    private readonly double _sensorRange = plan.SensorRange;

    /// <summary>The drones that are near or remembered, by ascending number.</summary>
    private readonly List<Sender> _senders = [];

    /// <summary>
    /// Broadcasts that take longer than a tick, keyed by the time of the tick in which they arrive, in microseconds.
    /// </summary>
    private readonly SortedDictionary<long, List<Sighting>> _underWay = [];
    [Transient]
    private int _next;

    /// <summary>How long a report is extrapolated while later ones are lost.</summary>
    public static SimDuration MemoryOf(FlightPlan plan) => new(Math.Max(MemoryMicros, MemoryTicks * plan.Tick.Micros));

    /// <summary>A drone's current broadcast. The caller must check that it reaches the listener.</summary>
    public static Contact BroadcastOf(FlightPlan plan, AgentId drone, AgentContext listener)
    {
        Body body = listener.World.BodyOf(drone);
        Vec3 error = plan.Gps.Noise > 0 ? plan.GpsErrors.Of(plan, drone.Index, listener.Now) : Vec3.Zero;
        return new Contact(
            drone, body with { Position = body.Position + error }, listener.World.DownSince(drone) < SimTime.Never,
            plan.Airspace.Terrain.HeightOf(body.Position) > 0);
    }

    /// <summary>Forgets everything, after a restart.</summary>
    public void Reset()
    {
        _senders.Clear();
        _underWay.Clear();
    }

    /// <summary>
    /// Records what the sensor and radio report of a drone in this tick, given that drone's true state.
    /// </summary>
    public void Listen(in Listener listener, in Contact other)
    {
        SimTime now = listener.Now;
        if (!IsNext(other.Id))
        {
            MakeNext(listener, other.Id);
        }

        ref Sender sender = ref CollectionsMarshal.AsSpan(_senders)[_next++];
        Vec3 change = sender.NearAt.Micros + _tick.Micros == now.Micros
            ? other.Body.Velocity - sender.Velocity
            : Vec3.Zero;
        sender.Velocity = other.Body.Velocity;
        sender.NearAt = now;

        double metres = listener.Position.DistanceTo(other.Body.Position);
        if (metres < _sensorRange)
        {
            // A sensor measures relative positions, so adding the listener's GPS error makes that error cancel. It
            // cannot detect a crashed computer.
            Body sensed = other.Body with { Position = other.Body.Position + listener.Error };
            sender.Take(other with { IsDown = false }, sensed, now);
            return;
        }

        if (listener.Radio.DelayOf(other.Id, listener.Id, now, metres) is not SimDuration delay)
        {
            return;
        }

        SimDuration late = LatenessOf(delay);
        Body heard = Broadcast(other, change, delay - late, isLate: late.Micros > 0, now);
        if (late.Micros == 0)
        {
            sender.Take(other, heard, now);
            sender.Delay = _isNoisy && delay.Micros > NegligibleMicros ? delay : default;
        }
        else
        {
            Postpone(new Sighting(other with { Body = heard, Delay = delay }, now), now + late);
        }
    }

    /// <summary>Ends the tick, and takes the broadcasts of earlier ticks that arrive in it.</summary>
    public void Finish(in Listener listener)
    {
        PassOver(listener, before: int.MaxValue);
        _next = 0;
        if (_underWay.Count > 0 && _underWay.Remove(listener.Now.Micros, out List<Sighting>? arrived))
        {
            foreach (Sighting sighting in arrived)
            {
                Deliver(sighting);
            }
        }
    }

    /// <summary>Adds the known drones to a list, at their extrapolated positions, by ascending number.</summary>
    public void Recall(SimTime now, List<Contact> known)
    {
        foreach (ref readonly Sender sender in CollectionsMarshal.AsSpan(_senders))
        {
            if (IsKnown(sender, now))
            {
                known.Add(new Contact(sender.Drone, Expected(sender, now), sender.IsDown, sender.IsAirborne)
                {
                    Delay = sender.Delay,
                    Missed = now - sender.ReportedAt - LatenessOf(sender.Delay),
                });
            }
        }
    }

    /// <summary>
    /// Fills a list with the known drones, for a control law. A parked drone is placed on the ground.
    /// </summary>
    public void Recall(SimTime now, List<DroneNeighbour> known)
    {
        // Writes in place and skips the checks of the time types, since flocks spend much of their run time here.
        CollectionsMarshal.SetCount(known, _senders.Count);
        Span<DroneNeighbour> places = CollectionsMarshal.AsSpan(known);
        int count = 0;
        foreach (ref readonly Sender sender in CollectionsMarshal.AsSpan(_senders))
        {
            if (!IsKnown(sender, now))
            {
                continue;
            }

            (Vec3 position, Vec3 velocity) = Expected(sender, now);
            if (!sender.IsAirborne)
            {
                position = plan.Airspace.Terrain.Below(position);
                velocity = Vec3.Zero;
            }

            long missed = now.Micros - sender.ReportedAt.Micros - LatenessOf(sender.Delay).Micros;
            var age = new SimDuration(missed + sender.Delay.Micros);
            places[count++] = new DroneNeighbour(sender.Drone, position, velocity, age);
        }

        CollectionsMarshal.SetCount(known, count);
    }

    /// <summary>
    /// The perceived position of a drone that is not tracked by <see cref="Listen"/>; null unless the sensor sees it or
    /// a recent broadcast has arrived. Meant for drones that stand or hover, so the broadcast's age is ignored.
    /// </summary>
    public Vec3? LookUp(in Listener listener, AgentId drone, Vec3 truth)
    {
        double metres = listener.Position.DistanceTo(truth);
        if (metres < _sensorRange)
        {
            return truth + listener.Error;
        }

        SimTime now = listener.Now;
        for (SimTime at = now; at > SimTime.Zero && now - at <= _oldest; at -= _tick)
        {
            if (listener.Radio.DelayOf(drone, listener.Id, at, metres) is SimDuration delay
                && at + LatenessOf(delay) <= now)
            {
                return truth + ErrorOf(drone, now);
            }
        }

        return null;
    }

    /// <summary>
    /// How many whole ticks late a broadcast with this delay arrives; zero for a delay of up to one tick.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private SimDuration LatenessOf(SimDuration delay) =>
        delay <= _tick ? SimDuration.Zero : _tick * ((delay.Micros - 1) / _tick.Micros);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Vec3 ErrorOf(AgentId drone, SimTime now) =>
        _isNoisy ? plan.GpsErrors.Of(plan, drone.Index, now) : Vec3.Zero;

    /// <summary>
    /// The state that a drone broadcast <paramref name="before"/> the end of a tick, extrapolated to that end. Without
    /// GPS noise, a delay within one tick is neglected, as in the theory of the control laws.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Body Broadcast(in Contact other, Vec3 change, SimDuration before, bool isLate, SimTime now)
    {
        if (!_isNoisy && !isLate)
        {
            return other.Body;
        }

        // Acceleration is constant during a tick, so the velocities at its ends give the change that is not yet heard.
        double seconds = before.Seconds;
        Vec3 unheard = change * (seconds / _tickSeconds);
        return new Body(
            other.Body.Position - (unheard * (seconds / 2)) + ErrorOf(other.Id, now), other.Body.Velocity - unheard);
    }

    private void Postpone(Sighting sighting, SimTime until)
    {
        if (!_underWay.TryGetValue(until.Micros, out List<Sighting>? due))
        {
            due = [];
            _underWay.Add(until.Micros, due);
        }

        due.Add(sighting);
    }

    private void Deliver(Sighting sighting)
    {
        Contact other = sighting.Contact;
        int place = CollectionsMarshal.AsSpan(_senders).BinarySearch(new SenderKey(other.Id));
        if (place < 0)
        {
            place = ~place;
            _senders.Insert(place, new Sender { Drone = other.Id, NearAt = sighting.At });
        }

        // Keep a newer report, which the sensor may have made since this broadcast was sent.
        ref Sender sender = ref CollectionsMarshal.AsSpan(_senders)[place];
        if (!sender.IsReported || sender.ReportedAt < sighting.At)
        {
            sender.Take(other, other.Body, sighting.At);
        }
    }

    private bool IsNext(AgentId drone) =>
        _next < _senders.Count && CollectionsMarshal.AsSpan(_senders)[_next].Drone == drone;

    /// <summary>Moves on to the entry of a drone, and makes one if the drone is new.</summary>
    private void MakeNext(in Listener listener, AgentId drone)
    {
        PassOver(listener, before: drone.Index);
        if (!IsNext(drone))
        {
            _senders.Insert(_next, new Sender { Drone = drone, NearAt = listener.Now });
        }
    }

    /// <summary>
    /// Skips the entries of drones that have moved away or disappeared. The listener cannot tell which, so it removes
    /// an entry only if it hears that drone from afar, or has not heard it for too long.
    /// </summary>
    private void PassOver(in Listener listener, int before)
    {
        while (_next < _senders.Count && _senders[_next].Drone.Index < before)
        {
            Sender sender = _senders[_next];
            if (!IsKnown(sender, listener.Now)
                || listener.Radio.DelayOf(sender.Drone, listener.Id, listener.Now, listener.World) <= _tick)
            {
                _senders.RemoveAt(_next);
            }
            else
            {
                _next++;
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool IsKnown(in Sender sender, SimTime now) =>
        sender.IsReported && now.Micros - sender.ReportedAt.Micros <= _oldest.Micros;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Body Expected(in Sender sender, SimTime now)
    {
        Body last = sender.Reported;
        if (sender.ReportedAt == now)
        {
            return last;
        }

        double seconds = (now - sender.ReportedAt).Seconds;
        return sender.IsDown
            ? SeparationGuard.Braked(last, plan.BrakingSeconds, seconds)
            : new Body(last.Position + (last.Velocity * seconds), last.Velocity);
    }

    /// <summary>A broadcast, with the tick that it describes.</summary>
    private readonly record struct Sighting(Contact Contact, SimTime At);

    private readonly record struct SenderKey(AgentId Drone) : IComparable<Sender>
    {
        public int CompareTo(Sender other) => Drone.Index.CompareTo(other.Drone.Index);
    }

    /// <summary>The last report of a drone, and what is needed to make its next broadcast.</summary>
    /// <param name="Drone">The drone.</param>
    /// <param name="IsReported">Whether there is a report.</param>
    /// <param name="IsDown">Whether it says that the computer is down.</param>
    /// <param name="IsAirborne">Whether it says that the drone is in the air.</param>
    /// <param name="ReportedAt">The tick that the report describes.</param>
    /// <param name="Reported">Its position and velocity.</param>
    /// <param name="Delay">The report's radio delay; zero if negligible.</param>
    /// <param name="NearAt">The last tick in which the drone was near.</param>
    /// <param name="Velocity">
    /// Its true velocity in that tick, m/s: used to simulate broadcasts, never to decide.
    /// </param>
    private record struct Sender(
        AgentId Drone, bool IsReported, bool IsDown, bool IsAirborne, SimTime ReportedAt, Body Reported,
        SimDuration Delay, SimTime NearAt, Vec3 Velocity)
    {
        public void Take(in Contact report, in Body body, SimTime at)
        {
            IsReported = true;
            IsDown = report.IsDown;
            IsAirborne = report.IsAirborne;
            ReportedAt = at;
            Reported = body;
            Delay = report.Delay;
        }
    }
}

using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Agents;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>
/// Chooses where the formation's frame waits for a member that has lost its link, left for a pad or fallen behind.
/// Positions are given in seconds along the course; <c>flown</c> is the frame's position.
/// </summary>
internal sealed class HaltPlanner(FlightPlan plan, Fleet fleet, SlotBook slots, SlotArrivals arrivals)
{
    /// <summary>A drone within this many times <c>control.tolerance</c> of its slot counts as on course.</summary>
    private const double OnCourse = 10;

    /// <summary>The frame returns to a corner only if it passed that corner less than this long ago, s.</summary>
    private const double JustPassed = 1;

    private readonly CourseProgress _progress = new();

    /// <summary>The slots whose holders have lost their link, until a drone is on course there again.</summary>
    private readonly SortedSet<int> _vacated = [];

    public FrameHalt Last { get; private set; }

    private FormationLeg Leg => slots.Leg;

    public void Begin()
    {
        Last = default;
        _progress.Clear();
        _vacated.Clear();
    }

    public void HaltAt(double place) => Last = new FrameHalt(Math.Max(Last.Seconds, place));

    public void Resume()
    {
        _progress.Resume(slots.Count, Last.Seconds);
        _vacated.Clear();
    }

    public void OnOpened(int slot, double flown) => _progress[slot] = flown;

    public void OnVacated(int slot, AgentId lastHolder)
    {
        if (slots.IsKept(slot) || fleet.Links.IsDelayed(lastHolder))
        {
            _vacated.Add(slot);
        }
    }

    /// <summary>Notes that a drone is <paramref name="error"/> metres from its slot.</summary>
    public void OnReport(int slot, AgentId drone, double error, double flown)
    {
        double tolerances = fleet.Links.IsDelayed(drone) ? SlotArrivals.Hysteresis : OnCourse;
        if (error <= tolerances * plan.Control.Tolerance)
        {
            _progress[slot] = flown;
            _vacated.Remove(slot);
        }
    }

    /// <summary>
    /// Where to halt for silent or delayed drones; null if no halt is needed. The slot of a drone that has crashed or
    /// left is refilled without a halt.
    /// </summary>
    public double? ForDelayed(double flown)
    {
        bool needsAll = NeedsAll(flown);

        // Keep the halt above zero: that is how drones recognise that an earlier departure is cancelled.
        return _progress.HaltFor(Awaited(needsAll), Leg.Course, flown, needsAll) is double place
            ? Math.Max(plan.Tick.Seconds, RoomBefore(place))
            : null;
    }

    /// <summary>Whether the frame may yet halt for a drone that has dropped out just before the end of the course,
    /// or for a whole formation that has, once its drones are back.</summary>
    public bool MayHaltAtEnd(double flown) => (slots.Open.Any() && slots.Open.All(slots.IsVacant))
        || (flown <= Leg.Course.Seconds + CourseProgress.Behind
            && Awaited(NeedsAll(flown)).Any(slot => _progress[slot] < Leg.Course.Seconds));

    /// <summary>A drone that has fallen behind on a detour would cut the next corner, so the frame waits there.
    /// </summary>
    public double? ForStragglers(int[] missing, double flown)
    {
        if (Leg.MovesWhileForming
            || !missing.Any(slot => arrivals.ErrorOf(slot) > OnCourse * plan.Control.Tolerance))
        {
            return null;
        }

        double corner = Leg.Course.Lines.LastOrDefault(line => line.Begins <= flown).Begins;
        return corner > Math.Max(Last.Seconds, flown - JustPassed) && HasRoomAt(corner) ? corner : null;
    }

    /// <summary>Where to halt for a slot whose holder has left for a pad.</summary>
    public double ForRelief(int slot, double flown)
    {
        // Do not go back to the same place twice: a detour that outlasts a battery would be restarted for ever.
        double back = RoomBefore(_progress[slot]);
        return back < Last.Seconds + FrameHalt.Loss && !HasRoomAt(flown) ? flown : back;
    }

    /// <summary>
    /// Whether a slot's drone may be relieved now. That halts the frame, so it waits while a slot is in a hazard.
    /// </summary>
    public bool AllowsRelief(int slot, double flown) => flown >= Leg.Course.Seconds || HasRoomAt(_progress[slot]);

    private bool NeedsAll(double flown) => Leg.Route.Swath is not null || slots.Open.All(slots.IsVacant)
        || _progress.IsDeserted(flown, plan.Control.LinkTimeout);

    private IEnumerable<int> Awaited(bool needsAll) => slots.Open.Where(slot =>
        slots.IsKept(slot) || fleet.Links.IsDelayed(slots.HolderOf(slot)) || (needsAll && _vacated.Contains(slot)));

    private bool HasRoomAt(double place) =>
        Leg.Shape.With(slots.Count).Offsets.Select(Leg.Course.At(place).Place).All(at => plan.Airspace.IsFree(at));

    /// <summary>
    /// The latest position, up to <paramref name="place"/>, at which no slot is inside a hazard and so out of reach.
    /// The frame goes back by at most half of what it has flown since its last halt.
    /// </summary>
    private double RoomBefore(double place) => Enumerable.Range(0, (int)Math.Max(0, (place - Last.Seconds) / 2))
        .Select(back => place - back).FirstOrDefault(HasRoomAt, place);
}

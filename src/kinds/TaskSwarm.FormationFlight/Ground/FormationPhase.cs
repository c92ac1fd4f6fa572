using TaskSwarm.Kernel.Time;
using static TaskSwarm.FormationFlight.Ground.FormationTrigger;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>The state of a leg in formation at the ground station.</summary>
/// <remarks><code>
///          Ready             CourseFlown               InPlace
/// Forming -------> Cruising -------------> Arriving -----------> OnStation
///   ^ |              ^ |                      |     &lt;-----------     |
///   | | Pause Resume | | Pause                |      OutOfPlace      |
///   | v              | v                      | Pause                | Pause
///  Halted           Halted &lt;------------------+----------------------+
/// </code>Only the time in <see cref="OnStation"/> counts towards the leg's hold.</remarks>
/// <param name="Start">The frame's latest departure.</param>
/// <param name="Held">The time on station that the reports of all members confirm.</param>
internal abstract record FormationPhase(FrameStart Start, SimDuration Held)
{
    /// <summary>The table of transitions.</summary>
    public FormationPhase After(FormationTrigger trigger, SimTime now) => (this, trigger) switch
    {
        (Forming, Ready ready) => new Cruising(Start with { At = SimTime.Min(Start.At, ready.Departure) }, Held),
        (Cruising, CourseFlown) => new Arriving(Start, Held, LateFrom: now),
        (Arriving arriving, InPlace) => new OnStation(Start, Held, arriving.LateFrom, ConfirmedUntil: now),
        (OnStation station, InPlace place) => station.Confirmed(place.OldestReport),
        (AtRest rest, OutOfPlace) => new Arriving(Start, Held, rest.LateFrom),
        (AtRest rest, Excused) => rest with { LateFrom = now },
        (not Halted, Pause pause) => new Halted(this as Forming, Held, now, pause.SettledFrom),
        (Halted { Unfinished: { } forming }, Resume resume) => forming with { Start = resume.Start },
        (Halted, Resume resume) => new Cruising(resume.Start, Held),
        _ => throw new InvalidOperationException($"A formation in phase [{this}] has no transition for [{trigger}]."),
    };

    /// <summary>The drones fly to their first slots. With <c>onTheWay</c>, the frame is already moving.</summary>
    internal sealed record Forming(FrameStart Start, SimTime Since) : FormationPhase(Start, SimDuration.Zero);

    /// <summary>The frame follows the course.</summary>
    internal sealed record Cruising(FrameStart Start, SimDuration Held) : FormationPhase(Start, Held);

    /// <summary>The frame is at the end of the course. <c>arriveWithin</c> counts from <paramref name="LateFrom"/>.
    /// </summary>
    internal abstract record AtRest(FrameStart Start, SimDuration Held, SimTime LateFrom) : FormationPhase(Start, Held);

    /// <summary>A slot is vacant, or its drone is not in it.</summary>
    internal sealed record Arriving(FrameStart Start, SimDuration Held, SimTime LateFrom)
        : AtRest(Start, Held, LateFrom);

    /// <summary>
    /// All drones are in their slots, and the hold is running. Time after <paramref name="ConfirmedUntil"/> is
    /// discarded if a member turns out to have left.
    /// </summary>
    internal sealed record OnStation(FrameStart Start, SimDuration Held, SimTime LateFrom, SimTime ConfirmedUntil)
        : AtRest(Start, Held, LateFrom)
    {
        /// <summary>When a hold is over, unless it is interrupted.</summary>
        public SimTime EndOf(SimDuration hold) => ConfirmedUntil + (hold - Held);

        public OnStation Confirmed(SimTime until) => until > ConfirmedUntil
            ? this with { Held = Held + (until - ConfirmedUntil), ConfirmedUntil = until }
            : this;
    }

    /// <summary>
    /// The frame waits for a member. Only after <paramref name="SettledFrom"/> do the drones report their distances
    /// from the halted slots.
    /// </summary>
    internal sealed record Halted(Forming? Unfinished, SimDuration Held, SimTime Since, SimTime SettledFrom)
        : FormationPhase(new FrameStart(SimTime.Never), Held);
}

/// <summary>What changes a <see cref="FormationPhase"/>.</summary>
internal abstract record FormationTrigger
{
    /// <summary>All drones are in their slots, or the time to form is over.</summary>
    internal sealed record Ready(SimTime Departure) : FormationTrigger;

    internal sealed record CourseFlown : FormationTrigger;

    /// <summary>By their last reports, all drones that are not given up are in their slots.</summary>
    internal sealed record InPlace(SimTime OldestReport) : FormationTrigger;

    internal sealed record OutOfPlace : FormationTrigger;

    /// <summary>Resets the arrival deadline: no drone is late, or the lost-link procedure is delaying one.</summary>
    internal sealed record Excused : FormationTrigger;

    internal sealed record Pause(SimTime SettledFrom) : FormationTrigger;

    internal sealed record Resume(FrameStart Start) : FormationTrigger;
}

/// <summary>The departure of a formation's frame.</summary>
/// <param name="At">The departure time, shifted later by the time lost in halts; never while the frame waits.</param>
/// <param name="IsIncomplete">
/// Whether the frame left a halt without a drone that had stopped approaching. It then halts for no other delayed
/// drone.
/// </param>
internal readonly record struct FrameStart(SimTime At, bool IsIncomplete = false);

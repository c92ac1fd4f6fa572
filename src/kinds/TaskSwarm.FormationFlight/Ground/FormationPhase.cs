using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>The state of a leg in formation at the ground station.</summary>
/// <remarks><code>
///          Ready               CourseFlown
/// Forming -------> Cruising ---------------> AtRest
///   ^ |               ^ |                      |
///   | | Pause  Resume | | Pause                | Pause
///   | v               | v                      |
///  Halted            Halted &lt;------------------+
/// </code></remarks>
/// <param name="Start">How the frame has last set off.</param>
internal abstract record FormationPhase(FrameStart Start)
{
    /// <summary>The table of transitions.</summary>
    public FormationPhase After(FormationTrigger trigger, SimTime now) => (this, trigger) switch
    {
        (Forming, FormationTrigger.Ready ready) =>
            new Cruising(Start with { At = SimTime.Min(Start.At, ready.Departure) }),
        (Cruising, FormationTrigger.CourseFlown) => new AtRest(Start, now),
        (AtRest, FormationTrigger.Excused) => new AtRest(Start, now),
        (not Halted, FormationTrigger.Pause pause) => new Halted(this as Forming, now, pause.SettledFrom),
        (Halted { Unfinished: { } forming }, FormationTrigger.Resume resume) => forming with { Start = resume.Start },
        (Halted, FormationTrigger.Resume resume) => new Cruising(resume.Start),
        _ => throw new InvalidOperationException($"A formation in phase [{this}] has no transition for [{trigger}]."),
    };

    /// <summary>The drones fly to their first slots. With <c>onTheWay</c>, the frame moves already.</summary>
    internal sealed record Forming(FrameStart Start, SimTime Since) : FormationPhase(Start);

    /// <summary>The frame follows the course.</summary>
    internal sealed record Cruising(FrameStart Start) : FormationPhase(Start);

    /// <summary>The frame is at the end of the course. <c>arriveWithin</c> counts from <paramref name="LateFrom"/>.
    /// </summary>
    internal sealed record AtRest(FrameStart Start, SimTime LateFrom) : FormationPhase(Start);

    /// <summary>The frame waits for a member. Reports tell the way to its slots after <paramref name="SettledFrom"/>.
    /// </summary>
    internal sealed record Halted(Forming? Unfinished, SimTime Since, SimTime SettledFrom)
        : FormationPhase(new FrameStart(SimTime.Never));
}

/// <summary>What changes a <see cref="FormationPhase"/>.</summary>
internal abstract record FormationTrigger
{
    /// <summary>All drones are in their slots, or the time to form is over.</summary>
    internal sealed record Ready(SimTime Departure) : FormationTrigger;

    internal sealed record CourseFlown : FormationTrigger;

    /// <summary>No drone is late, or the lost-link procedure holds one up.</summary>
    internal sealed record Excused : FormationTrigger;

    internal sealed record Pause(SimTime SettledFrom) : FormationTrigger;

    internal sealed record Resume(FrameStart Start) : FormationTrigger;
}

/// <summary>The departure of a formation's frame.</summary>
/// <param name="At">When it set off, had it never waited; never while it has to wait.</param>
/// <param name="IsIncomplete">Whether it has left a halt without a drone that came no nearer. It waits for no other
/// delayed drone then.</param>
internal readonly record struct FrameStart(SimTime At, bool IsIncomplete = false);

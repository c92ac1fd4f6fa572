using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>A drone's link with the ground station. It holds only while each of the two hears the other.</summary>
internal sealed class StationLink(FlightPlan plan)
{
    /// <summary>After this silence the station tells a drone that it is unheard, and a drone stops relying on relayed
    /// positions. It spans two of the station's messages.</summary>
    public static readonly SimDuration Doubt = SimDuration.FromMillis(1100);

    private SimTime _confirmedAt;

    /// <summary>When the link was last overdue.</summary>
    private SimTime _overdueAt;

    /// <summary>Whether a lost link or a restart may have kept the drone from its place.</summary>
    public bool IsDelayed { get; set; }

    public bool IsLost { get; private set; }

    /// <summary>Notes that the station has heard the drone at an instant.</summary>
    public void Confirm(SimTime at) => _confirmedAt = SimTime.Max(_confirmedAt, at);

    /// <summary>A restart does not begin the timeout anew, since the others count on it. The station only gets the time
    /// to answer, and not even that while a drone is missing, which may be on its way to this one's slot.</summary>
    public void Restart(SimTime now, bool missesDrone)
    {
        IsDelayed = true;
        if (!IsLost && !missesDrone)
        {
            Confirm(now + Doubt + Doubt + plan.Control.Beacon - plan.Control.LinkTimeout);
        }
    }

    public void TakeOver(StationLink flown)
    {
        _confirmedAt = flown._confirmedAt;
        _overdueAt = flown._overdueAt;
        IsLost = flown.IsLost;
    }

    /// <summary>Ends the procedure when the link is back. A drone that is still missing may have lost its own link only
    /// just now, and gets the time to leave.</summary>
    public void Rejoin(SimTime now, bool isBlind)
    {
        if (IsOverdue(now))
        {
            _overdueAt = now;
        }
        else if (IsLost)
        {
            IsLost = isBlind && now - _overdueAt <= plan.LostLink!.TimeToLeave;
        }
    }

    /// <returns>True if the link counts as lost from now on.</returns>
    public bool TimesOut(SimTime now)
    {
        bool timesOut = !IsLost && IsOverdue(now);
        IsLost |= timesOut;
        IsDelayed |= IsLost;
        return timesOut;
    }

    public bool IsFresh(SimTime now) => now - _confirmedAt <= Doubt + plan.TalkTime;

    /// <summary>Adds to a periodic report what the station has to know of a delay.</summary>
    /// <param name="now">The instant.</param>
    /// <param name="report">The report.</param>
    /// <param name="error">The way to its slot, m; null without one.</param>
    /// <param name="missing">Its roll call.</param>
    public IMessage Complete(SimTime now, IMessage report, double? error, MissingDrones missing)
    {
        if (!IsDelayed || plan.LostLink is { HasStation: false })
        {
            return report;
        }

        IsDelayed = !(error <= plan.Control.Tolerance);
        bool isWaiting = IsLost || missing.KeepsClear;
        return new DelayedReport(report, now, isWaiting, IsFresh(now) ? missing.Unheard(now) : []);
    }

    private bool IsOverdue(SimTime now) => now - _confirmedAt > plan.Control.LinkTimeout + plan.TalkTime;
}

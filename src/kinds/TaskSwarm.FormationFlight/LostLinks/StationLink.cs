using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>A drone's link with the ground station. It holds only while each of the two hears the other.</summary>
internal sealed class StationLink(FlightPlan plan)
{
    /// <summary>When the station last heard the drone, as far as that knows.</summary>
    public SimTime ConfirmedAt { get; set; }

    /// <summary>Whether a lost link or a restart may have kept the drone from its place.</summary>
    public bool IsDelayed { get; set; }

    /// <summary>Whether the drone has left the mission for a lost link, and has not rejoined.</summary>
    public bool IsLost { get; private set; }

    public LinkState StateAt(SimTime now) => SilenceDetector.StateOf(plan, ConfirmedAt, now);

    /// <summary>Takes the station's word that it has not heard the drone since an instant. Its messages just after that
    /// were no confirmation. A station that was down itself names a much earlier time, which says nothing.</summary>
    public void Doubt(SimTime heardAt)
    {
        if (ConfirmedAt - heardAt <= SilenceDetector.SilentAfter(plan) + plan.TalkTime)
        {
            ConfirmedAt = heardAt;
        }
    }

    /// <summary>A restart does not begin the timeout anew, since the others count on it. The station only gets the time
    /// to answer, and not even that while a drone is missing, which may be on its way to this one's slot.</summary>
    public void Restart(SimTime now, bool missesDrone)
    {
        IsDelayed = true;
        if (!IsLost && !missesDrone)
        {
            SimTime answered = now + (SilenceDetector.SilentAfter(plan) * 2);
            ConfirmedAt = SimTime.Max(ConfirmedAt, answered - SilenceDetector.LostAfter(plan));
        }
    }

    public void TakeOver(StationLink flown)
    {
        ConfirmedAt = flown.ConfirmedAt;
        IsLost = flown.IsLost;
    }

    /// <summary>Ends the procedure when the link is back, unless an unheard drone counts on its way out.</summary>
    public void Rejoin(SimTime now, MissingDrones missing) =>
        IsLost &= StateAt(now) == LinkState.Lost || missing.Exit is not null;

    /// <returns>True if the link counts as lost from now on.</returns>
    public bool TimesOut(SimTime now)
    {
        bool timesOut = !IsLost && StateAt(now) == LinkState.Lost;
        IsLost |= timesOut;
        IsDelayed |= IsLost;
        return timesOut;
    }

    /// <summary>Adds to a periodic report what the station has to know of a delay.</summary>
    /// <param name="now">The instant.</param>
    /// <param name="report">The report.</param>
    /// <param name="error">The way to its slot, m; null without one.</param>
    /// <param name="missing">Its roll call.</param>
    public IMessage Complete(SimTime now, IMessage report, double? error, MissingDrones missing)
    {
        if (!IsDelayed || plan.LostLink?.Peers is not null)
        {
            return report;
        }

        IsDelayed = !(error <= plan.Control.Tolerance);
        bool isWaiting = IsLost || missing.KeepsClear;
        ImmutableArray<RelayRequest> missed = StateAt(now) == LinkState.Heard ? missing.RelayRequests(now) : [];
        return new DelayedReport(report, now, isWaiting, missed, ConfirmedAt, missing.LeavesFrom);
    }
}

using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>A drone's link with the ground station. The link is up only while each of the two hears the other.
/// </summary>
internal sealed class StationLink(FlightPlan plan)
{
    /// <summary>When the station last heard the drone, as far as the drone knows.</summary>
    public SimTime ConfirmedAt { get; set; }

    /// <summary>Whether a lost link or a restart may have kept the drone from its place.</summary>
    public bool IsDelayed { get; set; }

    /// <summary>Whether the drone has left the mission for a lost link, and has not rejoined.</summary>
    public bool IsLost { get; private set; }

    public LinkState StateAt(SimTime now) => SilenceDetector.StateOf(plan, ConfirmedAt, now);

    /// <summary>Handles the station's notice that it has not heard the drone since <paramref name="heardAt"/>: the
    /// station's messages just after that time were no confirmation. A much earlier time is ignored, since it means
    /// that the station itself was down.</summary>
    public void Doubt(SimTime heardAt)
    {
        if (ConfirmedAt - heardAt <= SilenceDetector.SilentAfter(plan) + plan.TalkTime)
        {
            ConfirmedAt = heardAt;
        }
    }

    /// <summary>Handles a restart of the drone. The link timeout does not start again, since other drones rely on it.
    /// The station only gets enough time to answer, and no time at all while another drone is missing, which may be on
    /// its way to this drone's slot.</summary>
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

    /// <summary>Ends the lost-link procedure when the link is back, unless an unheard drone relies on this drone flying
    /// its way out.</summary>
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

    /// <summary>Wraps a periodic report in a <see cref="DelayedReport"/> if the drone is delayed.</summary>
    /// <param name="now">The instant.</param>
    /// <param name="report">The report.</param>
    /// <param name="error">The drone's distance from its slot, m; null without a slot.</param>
    /// <param name="missing">The drone's view of the drones that it cannot hear.</param>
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

namespace TaskSwarm.Logistics.Agents;

/// <content>Where a driver's day differs from the route's own schedule: by the times of a kept plan, and by chance.
/// </content>
internal sealed partial class Driver
{
    private (int Break, long At)? NextBreak => plan.Kept?.Times is { } times ? times.NextBreak(Route) : Route.NextBreak;

    private Stop NextStop => plan.Day?.Vary(_spec, Steps.NextStop, Route.Start.Place) ?? Steps.NextStop;

    public long DepartureAt(long now) =>
        plan.Kept?.Times?.DepartureOf(Route, Steps.DepartureAt(now), plan.Kept.IsAsIs) ?? Steps.DepartureAt(now);

    /// <summary>Takes a planned break for which there was no time before the leg, and returns the begin of service.
    /// </summary>
    private long BeginAtDoor(AgentContext context, Stop stop)
    {
        if (Route.Start.Duty is not { } log || plan.Kept?.Times?.BreakBefore(Route, stop) is not { } number)
        {
            return stop.Site.BeginAt(_arrived);
        }

        DriverBreak rest = _spec.Duty!.Breaks![number];
        long over = Math.Max(_arrived, rest.Window.Ready) + rest.DurationMicros;
        log = log with { Rested = log.Rested | (1UL << number) };
        bidder.AbandonRound();
        bidder.StartFrom(Route.Start with { Time = RouteSteps.EndOfService(stop, over), Duty = log });
        GiveUpWhatIsLate(context);
        context.Emit(new BreakBegan(number, stop.Place, new SimTime(over)));
        return stop.Site.BeginAt(over);
    }

    private Trip Actual(Vec3 from, Vec3 to, Trip planned) => plan.Day?.Vary(_spec, from, to, planned) ?? planned;
}

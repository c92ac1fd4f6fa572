namespace TaskSwarm.Logistics.Agents;

/// <content>Where a driver's day differs from the route's own schedule: by the times of a kept plan, and by chance.
/// </content>
internal sealed partial class Driver
{
    private (int Break, long At)? NextBreak => plan.Kept?.Times is { } times ? times.NextBreak(Route) : Route.NextBreak;

    private Stop NextStop => plan.Day?.Vary(Steps.NextStop, Route.Start.Place) ?? Steps.NextStop;

    public long DepartureAt(long now) =>
        plan.Kept?.Times?.DepartureOf(Route, Steps.DepartureAt(now), plan.Kept.IsAsIs) ?? Steps.DepartureAt(now);

    private Trip Actual(Vec3 from, Vec3 to, Trip planned) => plan.Day?.Vary(_spec, from, to, planned) ?? planned;
}

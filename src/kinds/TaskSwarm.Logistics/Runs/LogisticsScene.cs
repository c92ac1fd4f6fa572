namespace TaskSwarm.Logistics.Runs;

/// <summary>The map on which the vehicles of a run are animated: depots, pickups, deliveries and congested
/// circles.</summary>
internal static class LogisticsScene
{
    public static Scene Of(FleetPlan plan, LogisticsSections sections) => new()
    {
        Marks = [.. DepotsOf(plan, [.. sections.Depots ?? [], .. sections.Chargers ?? []])],
        Areas = [.. plan.Traffic.Jams.Where(j => j.Centre is not null).Select(AreaOf)],
        Tasks =
        [
            .. plan.Requests.Select(r => r.Pickup is { } pickup
                ? new TaskPlace(new TaskId(r.Id), pickup.Place, r.Delivery.Place)
                : new TaskPlace(new TaskId(r.Id), r.Delivery.Place)),
        ],
    };

    private static IEnumerable<Mark> DepotsOf(FleetPlan plan, IReadOnlyList<KeyValuePair<string, Vec3>> depots) =>
        depots.Count > 0
            ? depots.Select(d => new Mark(d.Key, d.Value, MarkKind.Depot))
            : plan.Fleet.Select(v => v.Depot).Distinct().Select(at => new Mark("depot", at, MarkKind.Depot));

    private static SceneArea AreaOf(TrafficJam jam)
    {
        var reach = new Vec3(jam.RadiusMetres, jam.RadiusMetres, 0);
        string name = Invariant(
            $"traffic at {jam.Factor:0%}, {Clock(jam.FromMicros):h\\:mm} to {Clock(jam.UntilMicros):h\\:mm}");
        return new SceneArea(name, AreaForm.Cylinder, jam.Centre!.Value - reach, jam.Centre.Value + reach);
    }

    private static TimeSpan Clock(long micros) => TimeSpan.FromMicroseconds(micros);
}

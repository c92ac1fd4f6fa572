namespace TaskSwarm.Regret;

/// <summary>Fields that no generator should draw. Any other field that none draws is a gap.</summary>
/// <param name="Kind">Their kind, or <see cref="FieldCoverage.AllKinds"/>.</param>
/// <param name="Reason">Why not.</param>
/// <param name="Paths">The fields, or their sections.</param>
internal sealed record UndrawnFields(string Kind, string Reason, params string[] Paths)
{
    private const string Text = "only describes, and changes no result";
    private const string File = "needs a file beside the scenario";
    private const string Fork = "changes a run that is under way, which the laws of forks do";
    private const string Known = "needs a result that is known beforehand";
    private const string Storms = "storms add it to the drawn scenario";
    private const string Training = "is for training, and no run with bids reads it";
    private const string Units = "is another way to write times and places";

    public static IReadOnlyList<UndrawnFields> All { get; } =
    [
        new(FieldCoverage.AllKinds, Text, "description"),
        new(FieldCoverage.AllKinds, Units, "start", "timeZone", "origin"),
        new(FieldCoverage.AllKinds, Fork, "startedWith"),
        new(FieldCoverage.AllKinds, Storms, "faults(cut).cut.oneWay", "faults(partition)", "faults(silence)"),
        new(FieldCoverage.AllKinds, "needs a bug in an agent", "onError"),
        new(FieldCoverage.AllKinds, "needs a program outside the run", "allocation.outside"),
        new(FieldCoverage.AllKinds, "needs a program with a bid of its own", "allocation.bidders"),
        new("assignment", Text, "tasks.address"),
        new("assignment", Storms, "ignoreDeadlines"),
        new("assignment", Known, "bestKnown"),
        new("assignment", Fork, "cancelled", "retired"),
        new("workflow", Text, "tasks.id", "jobs.templates.*.tasks.id"),
        new("workflow", Known, "bestKnown"),
        new("workflow", Fork, "cancelled", "retired"),
        new("manufacturing", Known, "bestKnown"),
        new("manufacturing", Fork, "cancelled", "retired"),
        new("logistics", Text, "background", "vehicles.id", "vehicles.description", "vehicles.notes", "requests.notes"),
        new("logistics", Text, "requests.pickup.id", "requests.pickup.node"),
        new("logistics", Text, "requests.delivery.id", "requests.delivery.node"),
        new("logistics", File, "instance", "instanceFixedCost", "matrix", "fromPlan", "vehicles.position"),
        new("logistics", File, "travel.matrix", "travel.distances", "travel.places", "travel.streets", "travel.closed"),
        new("logistics", File, "travel.speeds", "travel.timeUnit", "travel.lengthUnit", "travel.lorryTonnes"),
        new("logistics", File, "travel.lorryHeight", "vehicles.tonnes", "vehicles.height", "vehicles.width"),
        new("logistics", Storms, "ignoreDeadlines"),
        new("logistics", "only for comparing fleets over days", "date", "sampleDay", "vehicles.costPerDay"),
        new("logistics", "only for comparing fleets over days", "variation.onTime", "defaultDepot"),
        new("logistics", "only for problems of VROOM", "earlySetup", "sumPriorities"),
        new("logistics", Known, "bestKnown"),
        new("logistics", Fork, "cancelled", "retired"),
        new("logistics", "regret sets it for the rules", "reauction.enabled"),
        new("formation-flight", File, "drones.paths", "targets.track"),
        new("formation-flight", Text, "mission.legs.items"),
        new("formation-flight", "only for exported plans", "mission.legs.commands", "mission.rally"),
        new("model-collaboration", File, "data.file", "data.label", "members.onnx"),
        new("model-collaboration", "regret sets it to choose the rule own", "collaboration(serving).first"),
        new("serving", Training, "learning"),
        new("foraging", Training, "learning"),
        new("foraging", "the contract net needs to see the whole field", "sight"),
        new("traffic", Training, "learning"),
    ];
}

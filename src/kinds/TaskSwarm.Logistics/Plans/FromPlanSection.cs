using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Logistics.Plans;

[Section("a plan to start from")]
internal sealed record FromPlanSection(
    [Field("route sheet (CSV or .xlsx), VROOM's solution or problem with steps, or file written with --plan")]
    Located<string> File,
    [Field("true: only drive and audit the routes, even if they break rules", Default = false)] bool AsIs,
    [Field(
        "what moving an order to another vehicle must save at least (default: orders move only to make room for "
        + "others; 0 for the steps of a problem)", Min = 0, Max = 1_000_000)]
    double? MovePrice,
    [Agents("names or patterns of orders that keep their vehicle, and of vehicles that keep their routes")]
    IReadOnlyList<Located<string>>? Pinned,
    [Field("true: tours begin and breaks are taken as the file says, and drivers wait at the door; false: they are "
        + "planned again (default: as the file says for vehicles whose stops are unchanged)")]
    bool? Timed,
    [Field("titles of the sheet's columns by their meaning, as in { vehicle: Truck, order: Ref }")]
    IReadOnlyList<KeyValuePair<string, string>>? Columns,
    [Instant("time of day up to which the file says what has happened; only the rest of the day is planned")]
    SimDuration? Now,
    [Field("true: one planner made it from all routes, as --on-time does; sets planning.central", Default = false)]
    bool Central) : ICheckedSection
{
    public (string, bool, bool?, double?, string, string, SimDuration?, bool) Values => (
        File.Value, AsIs, Timed, MovePrice, string.Join('|', Pinned?.Select(pin => pin.Value) ?? []),
        string.Join('|', Columns ?? []), Now, Central);

    public void Check(SectionProblems problems)
    {
        if (AsIs && (MovePrice is not null || Pinned is not null))
        {
            problems.Add(nameof(AsIs), "asIs beside movePrice or pinned", "only one of them: asIs moves no orders");
        }
    }
}

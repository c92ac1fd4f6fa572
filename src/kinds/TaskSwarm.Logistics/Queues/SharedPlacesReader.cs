using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Logistics.Queues;

[Section("a place that vehicles share")]
internal sealed record PlaceCapacityDeclaration(
    [Field("vehicles that it serves at once: its docks or plugs (default: any number)", Min = 1, Max = 100_000)]
    int? Capacity,
    [Duration("for a depot: time to load a vehicle before each tour", Max = "1d", Default = "0s")] SimDuration Loading,
    [Field(
        "for a customer's site: its location, which holds the stops within 10 m", Min = "-20000km", Max = "20000km",
        Dimensions = 2)]
    Located<Vec3>? At,
    [Duration(
        "for a depot: time to unload the orders that a vehicle brings there, however many", Max = "1d", Default = "0s")]
    SimDuration Unloading);

/// <summary>Reads and checks the scenario's <c>places</c> section.</summary>
internal static class SharedPlacesReader
{
    /// <summary>Reads the section, and reports any errors in it.</summary>
    public static SharedPlaces Read(ScenarioReading<LogisticsSections> scenario)
    {
        LogisticsSections sections = scenario.Sections;
        List<SharedPlace> places = [];
        foreach ((string name, Located<PlaceCapacityDeclaration> located) in sections.Places ?? [])
        {
            PlaceCapacityDeclaration declared = located.Value;
            (PlaceKind kind, Vec3? at) = (Find(sections.Depots, name), Find(sections.Chargers, name)) switch
            {
                (Vec3 depot, _) => (PlaceKind.Depot, depot),
                (_, Vec3 charger) => (PlaceKind.Charger, charger),
                _ => (PlaceKind.Site, declared.At?.Value),
            };
            if (ProblemOf(sections, name, located, kind) is { } problem)
            {
                scenario.Problem(problem);
            }
            else if (places.Find(other => (other.Kind, other.At) == (kind, at)) is { } twin)
            {
                scenario.Problem(
                    located.Problem($"\"{name}\" at the location of \"{twin.Name}\"", "one entry for both"));
            }
            else
            {
                places.Add(new(places.Count, name, kind, at!.Value, declared.Capacity, declared.Loading.Micros)
                {
                    UnloadingMicros = declared.Unloading.Micros,
                });
            }
        }

        return new SharedPlaces([.. places]);
    }

    /// <summary>Warns about entries of the <c>places</c> section that can have no effect.</summary>
    public static void WarnOfUnused(ScenarioReading scenario, LogisticsInput input)
    {
        SharedPlaces places = input.Places;
        HashSet<SharedPlace?> used =
        [
            .. from order in input.Requests
               from site in new[] { order.Pickup, order.Delivery }
               where site is not null && site.ServiceMicros + site.SetupMicros > 0
               select places.QueueFor(new Stop(order, StopKind.Delivery, site)),
            .. from order in input.Requests
               where order.Delivery.SetupMicros > 0
               select places.DepotAt(order.Delivery.Place),
            .. input.Fleet.Where(van => van.LoadingMicros > 0).Select(van => places.DepotAt(van.Depot)),
            .. input.Fleet.Any(van => van.ChargeMicros > 0)
                ? places.All.Select(place => places.PlugsAt(place.At))
                : [],
        ];
        foreach (SharedPlace place in places.All.Where(place => !used.Contains(place)))
        {
            string cause = place switch
            {
                { UnloadingMicros: > 0 } => "no return names it as its depot; takeBack is unloaded in the turnaround",
                { LoadingMicros: > 0 } => "no vehicle loads there; the time for what they bring is unloading",
                { Capacity: null } => "it has neither a capacity, nor vehicles that it takes time to load",
                { Kind: PlaceKind.Depot } => "no vehicle loads or charges there; give it a time for loading",
                { Kind: PlaceKind.Charger } => "no vehicle has a chargeTime",
                _ => "no stop with a service time lies within 10 m of it",
            };
            scenario.Note($"places.{place.Name} has no effect: {cause}");
        }
    }

    private static Problem? ProblemOf(
        LogisticsSections sections, string name, Located<PlaceCapacityDeclaration> located, PlaceKind kind)
    {
        IEnumerable<string> known = (sections.Depots ?? []).Concat(sections.Chargers ?? []).Select(place => place.Key);
        return (kind, located.Value) switch
        {
            (PlaceKind.Site, { At: null }) => located.Problem(
                $"\"{name}\", which is no depot or charger", "the name of one, or the field at for a customer's site",
                Suggestion.DidYouMean(name, known)),
            (not PlaceKind.Site, { At: { } at }) =>
                at.Problem($"a location for \"{name}\", which has one", "no field at for a depot or charger"),
            (not PlaceKind.Depot, { Loading.Micros: > 0 } or { Unloading.Micros: > 0 }) => located.Problem(
                $"a time for loading or unloading at \"{name}\", which is no depot",
                "the service or setup of its stops instead"),
            _ => null,
        };
    }

    private static Vec3? Find(IEnumerable<KeyValuePair<string, Vec3>>? places, string name) =>
        places?.Where(place => place.Key == name).Select(place => (Vec3?)place.Value).FirstOrDefault();
}

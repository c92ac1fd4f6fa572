using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Surveys;

/// <summary>Makes the leg of a search, and reports what keeps it from being flown.</summary>
internal sealed class SearchLegBuilder(
    ScenarioReading<FormationFlightSections> scenario, FlightPlan plan, SearchSection search)
{
    private int Drones => plan.Drones.Count;

    /// <summary>
    /// The search leg to insert at index <paramref name="place"/> of the other legs; null if a problem was reported.
    /// </summary>
    public SearchLeg? Leg(List<MissionLeg> others, int place)
    {
        Vec3 along = StripDirections.OfLongestSide(search.Area, plan);
        double spacing = StripSpacing.For(search, plan.Gps.Noise);
        List<Strip>? strips = SearchPattern.Strips(search, plan, spacing, along);
        if (strips is null && spacing < StripSpacing.Asked(search))
        {
            scenario.Note(Invariant($"this GPS noise needs more than {SearchPattern.MaxStrips} strips; expect gaps"));
            spacing = StripSpacing.Asked(search);
            strips = SearchPattern.Strips(search, plan, spacing, along);
        }

        if (strips is null or [])
        {
            scenario.Problem(
                nameof(FormationFlightSections.Search),
                strips is null
                    ? Invariant($"more than {SearchPattern.MaxStrips} strips")
                    : "nothing that can be searched",
                strips is null
                    ? "a wider swath or a smaller area"
                    : "an area within the fence, at a height below its ceiling",
                search.Height > plan.Airspace.Ceiling
                    ? Invariant($"with this GPS noise, drones stay below {plan.Airspace.Ceiling:0.#} m")
                    : null);
            return null;
        }

        // Older stored runs have these unoptimised strips. They also show whether a fork has changed the area to
        // search.
        var plain = new Survey(strips, []);
        double[] detection = Detection();
        string? planned = scenario.PlanOnce(plain.ToText(), () =>
        {
            (int, SurveyTimeEstimator)[] searchers = [.. Searchers(detection, others, place)];
            var planner = new SurveyPlanner(plan, search, spacing, searchers);
            bool isByBids = searchers is [] || (strips.Count < searchers.Length && DiffersInMoreThanTime(detection));
            return ((isByBids ? null : planner.Plan(hasStation: !scenario.HasPeers)) ?? plain).ToText();
        });
        Survey level = planned is null ? plain : Survey.Parse(planned);
        var heights = new StripHeights(search, plan.Airspace);
        return new SearchLeg(
            heights, level with { Strips = [.. level.Strips.Select(heights.Raised)] }, spacing, detection);
    }

    /// <summary>
    /// The timing model of each drone with a sensor. Drones of one type at one launch site are planned as if all
    /// started from its centre; their bids then decide which flies which route.
    /// </summary>
    private IEnumerable<(int Drone, SurveyTimeEstimator Times)> Searchers(
        double[] detection, List<MissionLeg> legs, int place)
    {
        Vec3? formation = (legs.ElementAtOrDefault(place - 1) as FormationLeg)?.Course.End.Origin;
        bool returns = legs.ElementAtOrDefault(place) is LandingLeg { Place: LandingPlace.Home };
        SurveyTimeEstimator TimesOf(int drone, Vec3 pad) =>
            new(plan.For(drone), search, formation ?? pad, returns ? pad : null) { Drone = drone };
        foreach (IGrouping<int, int> type in
            Enumerable.Range(0, Drones).Where(drone => detection[drone] > 0).GroupBy(drone => plan.TypeOf(drone).First))
        {
            StartSection start =
                scenario.Sections.Drones.Types()[plan.Types.Count(other => other.First < type.Key)].Start;
            Vec3 middle = start.Pads is { } pads ? StripDirections.CentreOf(pads) : start.At;
            SurveyTimeEstimator common = TimesOf(type.Key, middle);
            foreach (int drone in type)
            {
                Vec3 pad = plan.Pads[drone];
                yield return (drone, pad.DistanceTo(middle) <= plan.SiteRadius ? common : TimesOf(drone, pad));
            }
        }
    }

    /// <summary>
    /// Whether the drone types' bids differ by energy or sensors. If there are few strips, each then goes whole to the
    /// best bidder.
    /// </summary>
    private bool DiffersInMoreThanTime(double[] detection) => plan.Types.Count > 1
        && (plan.Control.Bid == BidMeasure.Energy || detection.Where(chance => chance > 0).Distinct().Count() > 1);

    private double[] Detection()
    {
        string[] names = [.. Enumerable.Range(0, Drones).Select(drone => FlightPlan.NameOf(drone, Drones))];
        double[] missed = [.. names.Select(_ => 1.0)];
        foreach (SensorSection sensor in search.Sensors)
        {
            IEnumerable<int> carriers =
                sensor.Drones is { } named ? scenario.Find(named, names) : Enumerable.Range(0, Drones);
            foreach (int drone in carriers.Distinct())
            {
                missed[drone] *= 1 - sensor.Detection;
            }
        }

        return [.. missed.Select(probability => 1 - probability)];
    }
}

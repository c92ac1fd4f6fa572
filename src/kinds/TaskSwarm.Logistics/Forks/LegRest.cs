using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Logistics.Travel;

namespace TaskSwarm.Logistics.Forks;

/// <summary>What is left of a leg at a fork.</summary>
/// <param name="At">The time of the fork, microseconds.</param>
/// <param name="Done">The fraction of the way that is driven.</param>
/// <param name="UsualMicros">The time for the rest without jams and rush hours.</param>
internal sealed record LegRest(long At, double Done, double UsualMicros)
{
    /// <summary>The rest of a leg; null unless other jams, rush hours or closures may change the arrival.</summary>
    public static LegRest? IfRetimed(RoadLeg leg, long now, FleetPlan before, FleetPlan after)
    {
        double UsualFrom(double time) => SpeedsOn(leg, before).Sum(
            p => p.Speed * Math.Max(0, Math.Min(p.Until, leg.DepartMicros + leg.FreeMicros) - Math.Max(p.From, time)));
        double left = UsualFrom(leg.DepartMicros + (before.Traffic.DoneAt(leg, now) * leg.FreeMicros));
        var rest = new LegRest(now, 1 - (left / UsualFrom(leg.DepartMicros)), left);
        ITravelModel? roads = after.Fleet[leg.Vehicle].Roads;
        bool mayTurn = !StreetTravel.CloseAlike(before.Fleet[leg.Vehicle].Roads, roads)
            && StreetTravel.Of(roads)?.MeetsClosure(leg.From, leg.To) == true;
        return left >= 1 && (mayTurn || rest.Arrival(leg, before) != rest.Arrival(leg, after)) ? rest : null;
    }

    /// <summary>The time for the rest in the rush hours of a plan, without jams.</summary>
    public long FreeMicros(RoadLeg leg, FleetPlan plan, double slowdown)
    {
        double time = At;
        double left = UsualMicros * slowdown;
        foreach ((_, double until, double speed) in SpeedsOn(leg, plan))
        {
            double spent = Math.Max(0, Math.Min(until - time, left / speed));
            time += spent;
            left -= spent * speed;
        }

        return (long)Math.Round(time) - At;
    }

    private static IEnumerable<(double From, double Until, double Speed)> SpeedsOn(RoadLeg leg, FleetPlan plan) =>
        (plan.Fleet[leg.Vehicle].Roads as RoadTimes)?.SpeedsOn(leg) ?? [(0, double.MaxValue, 1)];

    private long Arrival(RoadLeg leg, FleetPlan plan) => plan.Traffic.Arrival(leg with
    {
        From = leg.From + (Done * (leg.To - leg.From)),
        DepartMicros = At,
        FreeMicros = FreeMicros(leg, plan, 1),
    });
}

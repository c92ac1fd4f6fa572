using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>
/// Assigns each drone that needs a battery to the pad that gets it back to work soonest, and serves landed drones in
/// the order of their bids. Only a landed drone occupies a place, and for a fixed time, so a lost drone cannot block a
/// pad.
/// </summary>
internal sealed class PadControl(FlightPlan plan, Fleet fleet)
{
    private readonly SortedDictionary<AgentId, PadAward> _awards = [];

    public PadAward? AwardOf(AgentId drone) => _awards.GetValueOrDefault(drone);

    public void Proceed(SimTime now)
    {
        // For each pad, in how many seconds each of its taken places is free.
        PriorityQueue<double, double>[] taken = [.. plan.BatteryPads.Select(_ => new PriorityQueue<double, double>())];
        int[] free = [.. plan.BatteryPads.Select(pad => pad.Section.Places)];
        double WaitAt(int pad) => taken[pad].Count < plan.BatteryPads[pad].Section.Places ? 0 : taken[pad].Peek();
        foreach (PadAward served in _awards.Values.Where(award => award.Until > now && award.Until < SimTime.Never))
        {
            taken[served.Pad].Enqueue((served.Until - now).Seconds, (served.Until - now).Seconds);
            free[served.Pad]--;
        }

        foreach (AgentId drone in plan.Drones.Where(fleet.IsAway).OrderBy(drone => fleet.PadReportOf(drone)!.Bid!.Made))
        {
            PadBid bid = fleet.PadReportOf(drone)!.Bid!;
            int? landedOn = fleet.PadReportOf(drone)!.LandedOn;
            PadAward? known = AwardOf(drone)?.Bid == bid.Made ? AwardOf(drone) : null;
            int pad = landedOn ?? known?.Pad ?? bid.Offers.MinBy(offer => offer.CostAfter(WaitAt(offer.Pad))).Pad;
            if (known?.Pad == pad && known.Until < SimTime.Never)
            {
                continue;
            }

            PadOffer won = bid.OfferFor(pad);
            bool begins = landedOn is not null && free[pad]-- > 0;
            _awards[drone] =
                new PadAward(bid.Made, pad, begins ? now + SimDuration.FromSeconds(won.Service) : SimTime.Never);
            double wait = WaitAt(pad) > 0 ? taken[pad].Dequeue() : 0;
            double end = Math.Max(wait, won.Way - (now - bid.Made).Seconds) + won.Service;
            taken[pad].Enqueue(end, end);
        }
    }
}

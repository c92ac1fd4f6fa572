using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Agents;

/// <summary>
/// A drone's periodic report in scenarios with battery pads. Each holds the full state, so losing one is harmless.
/// </summary>
/// <param name="Status">The ordinary status report.</param>
/// <param name="SecondsLeft">How long it could hover before it must leave for a pad.</param>
/// <param name="Bid">Its bid for a pad; null unless it needs a fresh battery.</param>
/// <param name="LandedOn">The pad on which it has landed to wait for that battery.</param>
internal sealed record PadReport(StatusReport Status, double SecondsLeft, PadBid? Bid, int? LandedOn) : IMessage
{
    public int SizeBytes => Status.SizeBytes + 16 + (8 * (Bid?.Offers.Length ?? 0));
}

/// <summary>A drone's bid for a place on one of several pads, identified by the time at which it was made.</summary>
internal sealed record PadBid(SimTime Made, ImmutableArray<PadOffer> Offers)
{
    public PadOffer OfferFor(int pad) => Offers.First(offer => offer.Pad == pad);
}

/// <summary>
/// The seconds that a drone needs to fly to a pad, to be served there, and to fly on to its next work.
/// </summary>
internal readonly record struct PadOffer(int Pad, double Way, double Service, double Onward)
{
    /// <summary>The total time if the pad has a free place only after <paramref name="seconds"/>.</summary>
    public double CostAfter(double seconds) => Math.Max(Way, seconds) + Service + Onward;
}

/// <summary>The pad awarded for a bid, and when the swap or charge ends: never, until it has begun.</summary>
internal sealed record PadAward(SimTime Bid, int Pad, SimTime Until);

/// <summary>The station's periodic message in scenarios with battery pads, or once the formation has halted.</summary>
internal sealed record PadState(MissionState Mission, FrameHalt Halt, PadAward? Award) : IMessage
{
    public int SizeBytes => Mission.SizeBytes + 24;
}

/// <summary>Tells a drone where to begin its next strip, and whether now is the best time for a fresh battery.
/// </summary>
internal sealed record StripAdvice(TaskId Task, Vec3 Start, bool StopsFirst) : IUnrecordedMessage
{
    public int SizeBytes => 32;
}

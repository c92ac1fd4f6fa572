using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Agents;

/// <summary>A drone's periodic report where there are pads. It repeats everything, so any may be lost.</summary>
/// <param name="Status">What it reports in every flight.</param>
/// <param name="SecondsLeft">How long it could hover before it must leave for a pad.</param>
/// <param name="Bid">Null unless it needs a fresh battery.</param>
/// <param name="LandedOn">The pad on which it waits for that.</param>
internal sealed record PadReport(StatusReport Status, double SecondsLeft, PadBid? Bid, int? LandedOn) : IMessage
{
    public int SizeBytes => Status.SizeBytes + 16 + (8 * (Bid?.Offers.Length ?? 0));
}

/// <summary>A bid for a place on one of several pads, known by the time at which it was made.</summary>
internal sealed record PadBid(SimTime Made, ImmutableArray<PadOffer> Offers)
{
    public PadOffer OfferFor(int pad) => Offers.First(offer => offer.Pad == pad);
}

/// <summary>The seconds that a drone needs to get to a pad, to be served, and for what it wants to do next.</summary>
internal readonly record struct PadOffer(int Pad, double Way, double Service, double Onward)
{
    /// <summary>Their sum if a place is free only after some seconds.</summary>
    public double CostAfter(double seconds) => Math.Max(Way, seconds) + Service + Onward;
}

/// <summary>The pad for a bid, and the end of the service; never until that has begun.</summary>
internal sealed record PadAward(SimTime Bid, int Pad, SimTime Until);

/// <summary>The station's periodic message where there are pads, or the frame has waited.</summary>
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

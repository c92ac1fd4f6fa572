using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>
/// The lost-link procedure, which all drones and the station know before take-off. Two drones that lose each other stay
/// on their own sides of a <see cref="Boundary"/>. One that has also lost the station climbs to a height of its own
/// above all work, flies home there, and descends straight onto its pad. The others reckon by the clock when it must
/// have climbed clear, and when it must have landed.
/// </summary>
[Immutable]
internal sealed class LostLinkPlan(FlightPlan plan, GuardParameters guard, bool hasStation)
{
    /// <summary>A broadcast has one bit for each of so many drones, which says whether its sender hears that one.
    /// </summary>
    private const int MaxAcknowledged = 32;

    /// <summary>More heights would cost the highest drone too much of its battery.</summary>
    private const int MaxHeights = 12;

    /// <summary>The time to brake and to gather speed in one manoeuvre, s.</summary>
    private const double Slack = 4;

    /// <summary>The way home may take this many times as long as in calm and open air.</summary>
    private const double Detours = 1.5;

    private const double LostShaftShare = 0.4;

    private readonly Lazy<double> _padSpacing =
        new(() => ProximityPairs.SmallestDistance([.. plan.Pads.Select(VectorMath.Horizontal)]));

    /// <summary>It takes path planning, which most runs never need.</summary>
    private readonly Lazy<double> _top = new(() => new FlightLayers(plan).Highest);

    /// <summary>False for peers, which search on at their own heights.</summary>
    public bool HasStation => hasStation;

    /// <summary>Whether each drone notices which others it has lost.</summary>
    public bool HasRollCall => plan.Drones.Count <= MaxAcknowledged;

    /// <summary>The time from the last contact until a drone must have left its slot or strip.</summary>
    public SimDuration TimeToLeave => TimeToClimb(guard.Downwash);

    /// <summary>Why ceiling or spacing leave no room for the procedure; null if they do.</summary>
    public string? LackOfRoom
    {
        get
        {
            if (Heights < Wanted)
            {
                double ceiling = plan.Airspace.Fence!.Ceiling!.Value + (Wanted * guard.Separation) - Room;
                return Invariant($"the ceiling leaves a lost-link height for {Heights} of {plan.Drones.Count} drones; ")
                    + Invariant($"{Wanted} need a ceiling of {Math.Ceiling(ceiling)} m");
            }

            double apart = _padSpacing.Value;
            double needed = (2 * plan.Control.Collision) + Margins.ForNoise(plan);
            return apart < needed && HasRollCall
                ? Invariant($"pads are {apart:0.##} m apart; drones that land without a link need {needed:0.##} m")
                : null;
        }
    }

    /// <summary>The procedure in a line of the pre-flight report.</summary>
    public string Text
    {
        get
        {
            string heights =
                Invariant($"{HeightOf(0):0}") + (Heights > 1 ? Invariant($" to {HeightOf(Heights - 1):0}") : "");
            string what = plan.Control.WithoutStation == WithoutStation.Land
                ? "land on the spot"
                : $"fly home, at {heights} m if unheard";
            string shared = plan.Drones.Count > MaxHeights ? "; drones share these heights" : "";
            return Invariant($"after {plan.Control.LinkTimeout.Seconds:0.#} s, ")
                + (hasStation ? what : $"search on at {heights} m") + shared;
        }
    }

    private int Wanted => Math.Min(plan.Drones.Count, MaxHeights);

    private double Room => plan.Airspace.Ceiling - _top.Value;

    private int Heights => (int)Math.Clamp(Room / guard.Separation, 0, Wanted);

    /// <summary>The level distance to keep from where a missing drone climbs or descends, m. A lost drone has to pass
    /// between the pads of all others to get to its own.</summary>
    public double ShaftRadius(bool isLinkLost) =>
        isLinkLost ? Math.Min(guard.FromParked, LostShaftShare * _padSpacing.Value) : guard.FromParked;

    /// <summary>The height at which a drone flies home without a link, m.</summary>
    public double HeightOf(int drone) => Heights == 0
        ? plan.Airspace.Ceiling
        : _top.Value + (Math.Min(guard.Downwash, Room / Heights) * (1 + (drone % Heights)));

    /// <summary>The time from the last contact until a drone must have climbed by some metres.</summary>
    public SimDuration TimeToClimb(double metres) => plan.Control.LinkTimeout + plan.TalkTime
        + SimDuration.FromSeconds(Slack + (Math.Max(0, metres) / Math.Min(Lander.ClimbSpeed, plan.Model.MaxClimb)));

    /// <summary>The time from the last contact at a position until a drone must have landed. Lost drones may hold each
    /// other up for that long, so one that has its link allows for a further descent.</summary>
    public SimDuration TimeToLand(int drone, Vec3 position, bool isLinkLost)
    {
        double way = VectorMath.Horizontal(position - plan.Pads[drone]).Length / plan.CruiseSpeed;
        double descent = (isLinkLost ? 1 : 2) * HeightOf(drone) / plan.Model.LandingSpeed;
        return TimeToClimb(HeightOf(Wanted - 1) - position.Z)
            + SimDuration.FromSeconds((Detours * (way + plan.Control.LinkTimeout.Seconds)) + descent + Slack);
    }
}

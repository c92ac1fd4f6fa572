using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.FormationFlight;

/// <summary>Why a drone refuses a task, gives it back, leaves the mission or falls, and why the ground station moves or
/// closes a task.</summary>
internal closed record FlightReason : ReasonData
{
    public sealed record TooFar : FlightReason;

    public sealed record TooLong : FlightReason;

    public sealed record TooEarly : FlightReason;

    public sealed record TooLate : FlightReason;

    public sealed record NoWay : FlightReason;

    public sealed record NoSkill : FlightReason;

    [FormerSentence("out of radio range")]
    public sealed record OutOfRange : FlightReason;

    /// <summary>The drone tried to get there, and lost the link on the way.</summary>
    public sealed record LostLink : FlightReason;

    /// <summary>The drone tried to get there, and made no progress.</summary>
    public sealed record Unreachable : FlightReason;

    public sealed record NoRoom : FlightReason;

    public sealed record Delayed : FlightReason;

    public sealed record BeyondPads : FlightReason;

    public sealed record NeedsBattery : FlightReason;

    public sealed record HasSlot : FlightReason;

    public sealed record NotRejoined : FlightReason;

    public sealed record UnknownSlot : FlightReason;

    public sealed record OtherLeg : FlightReason;

    public sealed record Landing : FlightReason;

    public sealed record LacksSkill(string? Skill) : FlightReason;

    public sealed record ArrivesLate : FlightReason;

    public sealed record RouteFull : FlightReason;

    public sealed record CannotVisit(Reason Why) : FlightReason;

    public sealed record FliesOtherSlot : FlightReason;

    public sealed record CannotGetHome : FlightReason;

    public sealed record CannotReachPad : FlightReason;

    public sealed record ContactLost : FlightReason;

    /// <summary>The drone has missed a part of its strip.</summary>
    public sealed record LeftGap : FlightReason;

    public sealed record LeftPath : FlightReason;

    public sealed record NotInSlot : FlightReason;

    [FormerSentence("battery low")]
    public sealed record BatteryLow : FlightReason;

    public sealed record WindTooStrong : FlightReason;

    public sealed record TooHeavy : FlightReason;

    public sealed record DroneLost : FlightReason;

    /// <summary>The cause of a fall that the scenario asks for; that is no failure of the flight.</summary>
    [FormerSentence("power lost")]
    public sealed record PowerLost : FlightReason;

    public sealed record BatteryEmpty : FlightReason;

    [FormerSentence("hit the ground")]
    public sealed record HitGround : FlightReason;

    [FormerSentence("collision")]
    public sealed record HitDrone : FlightReason;

    public sealed record HitObstacle : FlightReason;

    public sealed record Fell(Reason Cause) : FlightReason;

    public sealed record OnGround : FlightReason;

    public sealed record OnRoof(string Obstacle) : FlightReason;

    [FormerSentence("no longer wanted, and nobody holds it")]
    public sealed record Unwanted : FlightReason;

    public sealed record Relieved : FlightReason;

    [OfNewScenarios]
    public sealed record NoTeam : FlightReason;

    public sealed record Parked : FlightReason;

    [FormerSentence("its drone is unheard, and the hold is nearly over")]
    public sealed record HolderUnheardInHold : FlightReason;

    [FormerSentence("a drone is free for it")]
    public sealed record DroneFree : FlightReason;

    public sealed record NobodyTookSlot : FlightReason;

    public sealed record NoSensorLeft : FlightReason;

    public sealed record NoDroneWithSkills(string? Group, string Skills) : FlightReason;

    public sealed record FitsNoRoute : FlightReason;

    public sealed record NoDroneTakesPart : FlightReason;

    public sealed record Traded : FlightReason;

    public override FormattableString Words => this switch
    {
        TooFar => $"too little battery to get there, stay and fly home",
        TooLong => $"its stay is too long for one battery",
        TooEarly => $"too little battery to wait for its release",
        TooLate => $"its time limit cannot be kept",
        NoWay => $"no way leads there",
        NoSkill => $"lacks a skill",
        OutOfRange => $"out of radio range",
        LostLink => $"the radio link broke off on the way",
        Unreachable => $"cannot get there",
        NoRoom => $"does not fit into its route",
        Delayed => $"is delayed",
        BeyondPads => $"beyond the range of every pad",
        NeedsBattery => $"needs a fresh battery",
        HasSlot => $"has a slot",
        NotRejoined => $"has not rejoined yet",
        UnknownSlot => $"has not heard of the slot",
        OtherLeg => $"flies another leg",
        Landing => $"is landing",
        LacksSkill c => $"lacks the skill {c.Skill}",
        ArrivesLate => $"could not be there in time",
        RouteFull => $"has no room for it in its route",
        CannotVisit c => $"could not visit it: {c.Why}",
        FliesOtherSlot => $"flies with another slot",
        CannotGetHome => $"could not fly it and get home",
        CannotReachPad => $"could not fly it and get to a pad",
        ContactLost => $"radio contact lost",
        LeftGap => $"left a gap",
        LeftPath => $"could not follow its path",
        NotInSlot => $"its drone did not arrive",
        BatteryLow => $"battery low",
        WindTooStrong => $"wind too strong",
        TooHeavy => $"too heavy for its thrust",
        DroneLost => $"drone lost",
        PowerLost => $"power lost",
        BatteryEmpty => $"battery empty",
        HitGround => $"hit the ground",
        HitDrone => $"collision",
        HitObstacle => $"obstacle",
        Fell c => $"fell: {c.Cause}",
        OnGround => $"is on the ground",
        OnRoof c => $"is on top of {c.Obstacle}",
        Unwanted => $"no longer needed",
        NoTeam => $"its team cannot be completed",
        Relieved => $"relieved for a fresh battery",
        Parked => $"stands at its start",
        HolderUnheardInHold => $"contact with the drone is lost, and the hold is nearly over",
        DroneFree => $"no drone was free when the slot was last offered",
        NobodyTookSlot => $"nobody took it",
        NoSensorLeft => $"no drone with a sensor is left",
        NoDroneWithSkills c => $"no drone{(c.Group is null ? "" : $" of group {c.Group}")} with {c.Skills} is left",
        FitsNoRoute => $"no route has room",
        NoDroneTakesPart => $"no drone takes part",
        Traded => $"passed on in a re-auction",
    };
}

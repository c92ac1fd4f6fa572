using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.FormationFlight;

/// <summary>Why a flight has ended. After its last leg it is flown if every task is done, and otherwise over.</summary>
internal closed record MissionEnding : Ending
{
    [FormerSentence("the mission is flown")]
    public sealed record Flown : MissionEnding;

    public sealed record Over : MissionEnding;

    public sealed record GivenUp : MissionEnding;

    public sealed record StationLost : MissionEnding;

    public override FormattableString Words => this switch
    {
        Flown => $"the mission is flown",
        Over => $"the mission is over",
        GivenUp => $"the mission is given up",
        StationLost => $"the station is lost for good, so more time would not help",
    };
}

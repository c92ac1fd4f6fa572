using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Foraging.Players;

/// <summary>Why a player refuses a load or gives it back.</summary>
internal closed record PlayerReason : ReasonData
{
    public sealed record CarriesLoad : PlayerReason;

    public sealed record EpisodeOver : PlayerReason;

    public override FormattableString Words => this switch
    {
        CarriesLoad => $"carries another load",
        EpisodeOver => $"the episode is over",
    };
}

using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Peers;

/// <summary>What the peers lack, so that none of them works on a task.</summary>
internal closed record StallCause : ReasonData
{
    public sealed record NotSensed : StallCause;

    public sealed record NobodyUp : StallCause;

    public sealed record OnlyKnowerLost(string Peer) : StallCause;

    public sealed record AllKnowersLost : StallCause;

    public sealed record TooFewKnowers : StallCause;

    public sealed record NoAbleKnower : StallCause;

    public sealed record LoadLost(string Carrier) : StallCause;

    public sealed record InputStalled : StallCause;

    public sealed record InputUnheard : StallCause;

    public override FormattableString Words => this switch
    {
        NotSensed => $"no peer has come near it",
        NobodyUp => $"no peer that could do it is up",
        OnlyKnowerLost c => $"only {c.Peer} knew of it, and was lost",
        AllKnowersLost => $"all peers that knew of it were lost",
        TooFewKnowers => $"too few peers have heard of it to form its team",
        NoAbleKnower => $"no peer that could do it has heard of it",
        LoadLost c => $"its load lies in {c.Carrier}, which was lost, and no peer has found it",
        InputStalled => $"no agent holds a task that must come first",
        InputUnheard => $"the results that it needs have reached no peer that could do it",
    };
}

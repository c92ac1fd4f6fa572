using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Peers;

/// <summary>Why a peer refuses another's call, although it could do the task.</summary>
internal closed record PeerRefusal : ReasonData
{
    public sealed record AboveCeiling : PeerRefusal;

    public sealed record Taken : PeerRefusal;

    public override string Text => this switch
    {
        AboveCeiling => "not below the ceiling",
        Taken => "taken already",
    };
}

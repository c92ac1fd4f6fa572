using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>The award of a task and its lease, as long as the initiator takes it to be held.</summary>
/// <param name="holder">The winner.</param>
/// <param name="hash">What the award adds to the checksum of its holder's heartbeats.</param>
internal sealed class StandingAward(AgentId holder, ulong hash)
{
    private SimTime _heardAt;
    private SharedLease? _shared;

    public AgentId Holder { get; } = holder;

    /// <summary>The beginning of the lease.</summary>
    public SimTime HeardAt
    {
        get => _shared?.HeardAt ?? _heardAt;
        set
        {
            LeaveSharedLease();
            _heardAt = value;
        }
    }

    public bool SharesLease => _shared is not null;

    /// <summary>When the award was last sent; <see cref="SimTime.Never"/> once a heartbeat has listed it.</summary>
    public SimTime UnconfirmedSince { get; set; } = SimTime.Never;

    /// <summary>Whether the holder has confirmed the award in answer to an <see cref="AwardQuery"/>.</summary>
    public bool HasReceipt { get; set; }

    /// <summary>The unanswered request to the holder to return the task.</summary>
    public ReturnRequest? AskedBack { get; set; }

    private ulong Hash { get; } = hash;

    /// <summary>Records that a heartbeat has listed the award, and adds the award to the shared lease. An award that is
    /// being recalled is not added, since each lease check must repeat its recall.</summary>
    public void Confirm(SharedLease lease)
    {
        HeardAt = lease.HeardAt;
        UnconfirmedSince = SimTime.Never;
        if (AskedBack is null)
        {
            _shared = lease;
            lease.Count++;
            lease.Checksum += Hash;
        }
    }

    /// <summary>Renews the lease of an award that has ended at its holder, whose report is still on its way.</summary>
    public void AwaitReport(SimTime heardAt)
    {
        HeardAt = heardAt;
        UnconfirmedSince = SimTime.Never;
    }

    public void LeaveSharedLease()
    {
        if (_shared is not null)
        {
            _heardAt = _shared.HeardAt;
            _shared.Count--;
            _shared.Checksum -= Hash;
            _shared = null;
        }
    }
}

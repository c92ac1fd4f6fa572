namespace TaskSwarm.Chaos.Networks;

/// <summary>Current packet faults.</summary>
internal sealed record Weather
{
    /// <summary>No packet faults.</summary>
    public static readonly Weather Fair = new();

    /// <summary>Places whose incoming and outgoing packets are lost, duplicated and delayed.</summary>
    public IReadOnlySet<int> Rough { get; init; } = new HashSet<int>();

    /// <summary>Packet loss rate, 0 to 1.</summary>
    public double Loss { get; init; }

    /// <summary>Packet duplication rate, 0 to 1.</summary>
    public double Doubled { get; init; }

    /// <summary>Minimum delay of a packet.</summary>
    public TimeSpan Delay { get; init; }

    /// <summary>Maximum additional random delay, which reorders packets.</summary>
    public TimeSpan Jitter { get; init; }

    /// <summary>Places in the minority partition; they still reach each other.</summary>
    public IReadOnlySet<int> Cut { get; init; } = new HashSet<int>();

    /// <summary>Whether partitioned places can still send, but not receive.</summary>
    public bool OnlyInwards { get; init; }

    /// <summary>Pairs of places between which no packet passes, in either direction.</summary>
    public IReadOnlyList<(int, int)> Broken { get; init; } = [];

    /// <summary>The bits per second that places can send; the others have no limit.</summary>
    public IReadOnlyDictionary<int, double> Uplinks { get; init; } = new Dictionary<int, double>();

    /// <summary>Chooses further packets to drop; null for none. Several threads call it at once.</summary>
    public Predicate<PacketHeader>? Drops { get; init; }

    /// <summary>Whether the partition or a broken link blocks a packet.</summary>
    public bool Stops(int from, int to) => Broken.Contains((from, to)) || Broken.Contains((to, from))
        || (Cut.Contains(from) != Cut.Contains(to) && (!OnlyInwards || Cut.Contains(to)));
}

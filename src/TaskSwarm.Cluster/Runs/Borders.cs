using TaskSwarm.Cluster.Messages;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Cluster.Runs;

/// <summary>What the nodes of a division agree on beside their reports: which bodies each is sent, and after which
/// window they hand agents over. A handover tells all nodes of all bodies, so each begins a new <see cref="Halo"/>.
/// </summary>
/// <param name="part">This node's part.</param>
/// <param name="plan"><see cref="LoadBalance.Plan"/> on the coordinator's node; null on others.</param>
internal sealed class Borders(TakePart part, Func<RunCore, double[], int[]?>? plan)
{
    /// <summary>A halo that is exceeded within so many windows has cost more than it has saved.</summary>
    private const int ShortLife = 100;

    /// <summary>The margin of a halo for each window in which it has grown, as a share of its shorter side.</summary>
    private const double MarginPerWindow = 0.04;

    private readonly double[] _used = new double[part.Nodes.Count];

    /// <summary>For how many windows a halo grows.</summary>
    private int _patience = 4;
    private int _age;

    /// <summary>The halo of each node; null while it is sent all bodies.</summary>
    public Area?[] Halos { get; } = new Area?[part.Nodes.Count];

    /// <summary>This node's halo; null before its first window after a handover, and where it would save nothing.
    /// </summary>
    public Halo? Halo { get; private set; }

    public bool IsHandoverDue { get; private set; }

    /// <summary>The region of each agent after the handover; null if all stay.</summary>
    public int[]? Placement { get; private set; }

    /// <summary>What this node tells the others, once its agents have had their turns.</summary>
    public BorderNote Note(RunCore run, Func<BodyTable> fetch)
    {
        _patience *= Halo?.IsExceeded == true && _age < _patience + ShortLife ? 2 : 1;

        // A plan looks at all bodies, which uses the halo up as well.
        int[]? placement = plan?.Invoke(run, _used);
        if (part.Nodes.Count > 1 && run.Simulation.World is { WrapX: <= 0, WrapY: <= 0 })
        {
            Halo ??= new Halo(run.Agents.IsLocal, fetch);
        }

        var note = new BorderNote(
            Environment.CpuUsage.TotalTime.TotalSeconds / part.Order.WorkersHere, Halo?.IsExceeded == true,
            _age++ == _patience ? Halo?.Fix(MarginPerWindow * _patience) : null, placement);
        Take(part.Me, note);
        return note;
    }

    public void Take(int node, BorderNote note)
    {
        _used[node] = note.Used;
        Halos[node] ??= note.Halo;
        Placement ??= note.Placement;
        IsHandoverDue |= note.IsExceeded || note.Placement is not null;
    }

    public void EndHandover()
    {
        Array.Clear(Halos);
        Halo = null;
        Placement = null;
        IsHandoverDue = false;
        _age = 0;
    }
}

/// <summary>A node's processor seconds for each worker so far, whether its halo was exceeded, the halo if it has just
/// been fixed, and the coordinator's new placement.</summary>
internal readonly record struct BorderNote(double Used, bool IsExceeded, Area? Halo, int[]? Placement)
{
    /// <summary>Only the coordinator needs the processor seconds.</summary>
    public bool ConcernsAll => IsExceeded || Halo is not null || Placement is not null;
}

using TaskSwarm.Cluster.Messages;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Cluster.Runs;

/// <summary>What the nodes of a division agree on beside their reports: which bodies each is sent, and after which
/// window they hand agents over. A handover tells all nodes of all bodies, so each begins a new <see cref="Halo"/>.
/// The coordinator's node has none, since readers and the store need all bodies.</summary>
/// <param name="part">This node's part.</param>
/// <param name="plan"><see cref="LoadBalance.Plan"/> on the coordinator's node; null on others.</param>
internal sealed class Borders(TakePart part, Func<RunCore, double[], int[]?>? plan)
{
    /// <summary>A halo that is exceeded within so many windows has cost more than it has saved.</summary>
    private const int ShortLife = 100;

    private readonly double[] _used = new double[part.Nodes.Count];

    /// <summary>For how many windows a halo grows; its margin is 4 % for each.</summary>
    private int _patience = 4;
    private int _age;

    /// <summary>The halo of each node; null while it is sent all bodies.</summary>
    public Area?[] Halos { get; } = new Area?[part.Nodes.Count];

    public bool IsHandoverDue { get; private set; }

    /// <summary>The region of each agent after the handover; null if all stay.</summary>
    public int[]? Placement { get; private set; }

    /// <summary>What this node tells all others, once its agents have had their turns.</summary>
    public BorderNote Note(RunCore run, Func<BodyTable> fetch)
    {
        bool isFlat = run.Simulation.World is { WrapX: <= 0, WrapY: <= 0 };
        Halo? halo = run.World.Table.Halo ??= part.Me > 0 && isFlat ? new Halo(run.IsLocal, fetch) : null;
        bool isExceeded = halo?.IsExceeded == true;
        var note = new BorderNote(
            Environment.CpuUsage.TotalTime.TotalSeconds / part.Order.WorkersHere, isExceeded,
            _age++ == _patience ? halo?.Fix(0.04 * _patience) : null, plan?.Invoke(run, _used));
        _patience *= isExceeded && _age < _patience + ShortLife ? 2 : 1;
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

    public void EndHandover(RunCore run)
    {
        Array.Clear(Halos);
        run.World.Table.Halo = null;
        Placement = null;
        IsHandoverDue = false;
        _age = 0;
    }
}

/// <summary>A node's processor seconds for each worker so far, whether its halo was exceeded, the halo if it has just
/// been fixed, and the coordinator's new placement.</summary>
internal readonly record struct BorderNote(double Used, bool IsExceeded, Area? Halo, int[]? Placement);

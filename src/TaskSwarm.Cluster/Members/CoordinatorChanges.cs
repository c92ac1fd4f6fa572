namespace TaskSwarm.Cluster.Members;

/// <summary>Joins the progress that the coordinators of one run report: each counts its divisions from 0.</summary>
internal sealed class CoordinatorChanges
{
    private string? _coordinator;
    private ClusterProgress _last = ClusterProgress.None;

    /// <summary>The divisions that former coordinators have reported.</summary>
    public int DivisionsBefore { get; private set; }

    /// <summary>The progress of the whole run, after the report of a coordinator at <c>HOST:PORT</c>. The incarnation
    /// tells it from a former one at the same address.</summary>
    public ClusterProgress Add(ClusterProgress progress, string node, long incarnation)
    {
        string coordinator = FormattableString.Invariant($"{node}#{incarnation}");
        bool isTakenOver = coordinator != _coordinator && _last.Divisions > 0;
        DivisionsBefore = isTakenOver ? _last.Divisions : DivisionsBefore;
        _coordinator = coordinator;
        _last = progress with
        {
            Divisions = DivisionsBefore + progress.Divisions,
            Coordinator = node,
            Takeovers = _last.Takeovers + (isTakenOver ? 1 : 0),
        };
        return _last;
    }
}

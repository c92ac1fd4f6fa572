namespace TaskSwarm.Cluster.Runs;

/// <summary>The real time that the agents of a node took in one window, s: of all its regions together, and of the
/// slowest.</summary>
internal readonly record struct TurnTime(double Total, double Slowest, int Workers)
{
    /// <summary>The time until the last worker is done, s.</summary>
    public double Seconds => Math.Max(Slowest, Total / Workers);
}

/// <summary>
/// Decides by measurement whether a run is divided among nodes, or the coordinator's node executes it alone. It adds up
/// the time that the present choice has lost against the other, and changes when that exceeds a limit. The limit grows
/// each time that the run spreads again, so that changes take a small share of its time.
/// </summary>
/// <remarks>No result depends on the choice. All times are real, in seconds.</remarks>
/// <param name="agents">The number of agents, which a change has to move.</param>
/// <param name="hasMemoryFor">Whether one node has room for the shares of so many; asked only before a move.</param>
internal sealed class DivisionChoice(int agents, Func<int, bool> hasMemoryFor)
{
    /// <summary>About what a change takes without agents.</summary>
    private const double ChangeSeconds = 0.15;

    /// <summary>A loss has to come from so many windows: a snapshot or a pause of a node will not recur.</summary>
    private const int FewWindows = 16;

    /// <summary>So much of an earlier gain carries a divided run through idle windows.</summary>
    private const double MaxCredit = 30;

    /// <summary>More work brings larger reports, so it must be worth this multiple of the measured exchange.</summary>
    private const double Margin = 2;

    /// <summary>The gain of spreading is only an estimate, so it must reach this multiple of the limit.</summary>
    private const double SpreadFactor = 8;

    /// <summary>The share of a missed gain that the next division may lose while it waits for such work.</summary>
    private const double Stake = 0.25;

    private readonly Queue<double> _recentCosts = new();
    private double _limit = ChangeSeconds + (LoadBalance.SecondsPerMove * agents);
    private double _lost;
    private double _windowCost;
    private volatile bool _isAlone;

    public bool IsAlone => _isAlone;

    /// <summary>Takes a window of a divided run.</summary>
    /// <param name="nodes">By index; the coordinator's node is the first.</param>
    /// <param name="exchange">From the end of that node's turns until it had read all reports.</param>
    public void AddDivided(TurnTime[] nodes, double exchange)
    {
        var alone = new TurnTime(
            nodes.Sum(static node => node.Total), nodes.Max(static node => node.Slowest), nodes[0].Workers);
        double divided = nodes[0].Seconds + exchange;
        _recentCosts.Enqueue(Math.Max(0, divided - nodes.Max(static node => node.Seconds)));
        if (_recentCosts.Count > FewWindows)
        {
            _recentCosts.Dequeue();
        }

        _lost = Math.Max(-MaxCredit, _lost + Math.Min(_limit / FewWindows, divided - alone.Seconds));
        if (_lost > _limit)
        {
            _windowCost = _recentCosts.Order().ElementAt(_recentCosts.Count / 2);
            _lost = 0;
            _isAlone = hasMemoryFor(nodes.Length);
        }
    }

    /// <summary>Takes a window of a run on one node, which could be divided among so many.</summary>
    public void AddAlone(TurnTime turns, int nodes)
    {
        TurnTime divided = turns with { Workers = nodes * turns.Workers };
        _lost = Math.Max(0, _lost + turns.Seconds - divided.Seconds - (Margin * _windowCost));
        if (_lost > SpreadFactor * _limit)
        {
            _limit = Stake * _lost;
            _lost = 0;
            _isAlone = false;
        }
    }
}

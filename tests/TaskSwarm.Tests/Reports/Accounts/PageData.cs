using TaskSwarm.Reports.Playback;
using TaskSwarm.Tests.Reports.Playback;

namespace TaskSwarm.Tests.Reports.Accounts;

/// <summary>Looks things up in a playback as the page does, with the words of <c>replay</c> and times in seconds.
/// </summary>
internal sealed class PageData(PlaybackReader file)
{
    private static readonly string[] Activities =
        ["idle", "working", "down", "gone", "transferring", "loading", "waiting"];

    private readonly PlaybackHeader _header = file.Header;
    private readonly ILookup<string, int> _tasks = file.Header.Tasks.Index().ToLookup(t => t.Item, t => t.Index);
    private readonly uint[] _firstChanges = file.Column<uint>("change.first");
    private readonly uint[] _changeTimes = file.Column<uint>("change.time");
    private readonly byte[] _changeKinds = file.Column<byte>("change.kind");
    private readonly int[] _changeAgents = file.Column<int>("change.agent");

    public double Tick => _header.Tick;

    public IReadOnlyList<string> Agents => _header.Agents;

    /// <summary>False for a crowd, whose agents are not shown singly.</summary>
    public bool HasAgents => Agents.Count > 0;

    /// <summary>Whether no bars were merged to make the file smaller.</summary>
    public bool IsExact => _header.Columns["bar.agent"].Length < new PlaybackLimits().Bars / 4;

    /// <summary>The instants at which a task changes.</summary>
    public IEnumerable<double> Moments => _changeTimes.Select(tick => tick * Tick);

    /// <summary>The figure of done tasks at the end; null if the kind has none.</summary>
    public (int Done, int Total)? Done => _header.Figures.FirstOrDefault(f => f.Total is not null) is { } figure
        ? ((int)file.Column<uint>(figure.Values)[^1], figure.Total!.Value)
        : null;

    public IReadOnlyList<PlaybackUndone> Undone => _header.Run.Undone;

    public int LostMessages => file.Column<byte>("message.fate").Count(fate => fate == 1);

    /// <summary>The agent and the first tick of each bar of an outage.</summary>
    public IEnumerable<(string Agent, uint From)> Outages =>
        from bar in file.Column<int>("bar.agent").Zip(file.Column<uint>("bar.from"), file.Column<byte>("bar.kind"))
        where bar.Third == WorkLog.Down && (bar.Second + 1) * Tick < _header.End
        select (Agents[bar.First], bar.Second);

    public bool Has(string task) => _tasks[task].Count() == 1;

    public (string State, string? Agent, double Since) TaskAt(string task, double seconds)
    {
        int number = _tasks[task].Single();
        int row = LastRow(_firstChanges, _changeTimes, number, seconds)!.Value;
        string kind = _header.ChangeKinds[_changeKinds[row]];
        string state = kind switch { "completed" => "done", "reannounced" => "announced", _ => kind };
        return (state, Agents.ElementAtOrDefault(_changeAgents[row]), _changeTimes[row] * Tick);
    }

    public string ActivityAt(string agent, double seconds)
    {
        int number = Agents.ToList().IndexOf(agent);
        int? row = LastRow(file.Column<uint>("status.first"), file.Column<uint>("status.time"), number, seconds);
        return Activities[row is int found ? file.Column<byte>("status.value")[found] : 0];
    }

    public IEnumerable<string> LeadersAt(double seconds) =>
        from lead in _header.Mechanics!.Leads
        where lead.From <= seconds && !(lead.Until <= seconds)
            && (lead.IsInterim || ActivityAt(Agents[lead.Role], seconds) is not ("down" or "gone"))
        select Agents[lead.Holder];

    private int? LastRow(uint[] first, uint[] times, int owner, double seconds) => Enumerable
        .Range((int)first[owner], (int)(first[owner + 1] - first[owner]))
        .Where(row => times[row] * Tick <= seconds).Select(row => (int?)row).LastOrDefault();
}

using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Stories;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Stories;

/// <summary>A line of a story. One that sums up repetitions continues the line before, and shows no time.</summary>
internal sealed record PassageLine(SimTime Time, string Text, bool Continues = false);

/// <summary>
/// A part of a story within which repetition is folded. Of events of one sort, the first are told and the others
/// counted. Failures and recoveries are folded only if they differ in nothing but one name, and every name is told.
/// </summary>
/// <param name="writer">Has the names and the clock.</param>
/// <param name="isNarrowed">Whether the story is that of an agent or a task, which folds less.</param>
internal sealed class StoryPassage(SentenceValueFormatter writer, bool isNarrowed)
{
    /// <summary>Limits the memory, and how long a reader waits for the first line.</summary>
    private const int MaxEntries = 500;

    private const int NamesPerLine = 12;
    private const int AwardsPerLine = 3;

    // How many events of one sort are told in full.
    private const int ToldOfNegotiation = 2;
    private const int ToldOfTakeovers = 3;
    private const int ToldOfOthers = 5;
    private const int ToldIfNarrowed = 25;

    private readonly List<Repeats> _entries = [];
    private readonly Dictionary<string, Repeats> _latest = [];

    public bool IsFull => _entries.Count >= MaxEntries;

    public void Add(NarratedEvent told)
    {
        int subject = IsNamedAlways(told) ? SubjectOf(told) : -1;
        string sort = SortOf(told, subject);
        Repeats? latest = _latest.GetValueOrDefault(sort);
        string? name = subject < 0 ? null : told.Parts[subject].Text;
        if (latest is null || !Folds(latest, told, name))
        {
            _latest[sort] = new Repeats(told, (latest?.Number ?? 0) + 1);
            _entries.Add(_latest[sort]);
            return;
        }

        latest.Count++;
        latest.Last = told;
        if (told is { Event: TaskAwarded takeover, Circumstances.FollowsFailure: true })
        {
            name = writer.NameOf(takeover.Winner);
        }
        else if (told.Event is TaskAwarded award && latest.Count <= AwardsPerLine)
        {
            name = $"{writer.NameOf(award.Task)} to {writer.NameOf(award.Winner)}";
        }

        if (name is not null)
        {
            latest.Names[name] = latest.Names.GetValueOrDefault(name) + 1;
        }
    }

    /// <summary>Ends the passage, and begins the next.</summary>
    public PassageLine[] Close()
    {
        PassageLine[] lines = [.. _entries.SelectMany(LinesOf).OrderBy(static line => line.Time)];
        _entries.Clear();
        _latest.Clear();
        return lines;
    }

    /// <summary>The task of an award that follows a failure has been named when it was taken back.</summary>
    private static bool IsNamedAlways(NarratedEvent told) =>
        told.Importance >= EventImportance.Recovery && told.Event is not TaskAwarded;

    /// <summary>The index of the part in which repetitions may differ: the task if there is one, or else the first.
    /// </summary>
    private static int SubjectOf(NarratedEvent told) =>
        told.Parts.Index().FirstOrDefault(static part => part.Item.Value is TaskId).Index;

    private static string SortOf(NarratedEvent told, int subject) => told switch
    {
        _ when subject >= 0 => NarratedEvent.TextOf(told.Parts.Where((_, index) => index != subject)),
        { Event: TaskAwarded, Circumstances: { FollowsFailure: true } known } => $"{told.Name} of {known.Holder}",
        { Event: TaskAwarded, Circumstances.Holder: null } => told.Name,
        { Event: TaskAwarded } => $"{told.Name} again",

        // A note has its numbers in its text, so the flags of its event tell its sort.
        { Event: INotableEvent and var noted } => told.Name + string.Concat(
            RecordProperty.Of(noted).Select(field => field.Value(noted)).Where(static value => value is bool or Enum)),
        _ => told.Name + NarratedEvent.TextOf(told.Parts.Where(static part => part.Value is null)),
    };

    private bool Folds(Repeats latest, NarratedEvent told, string? name)
    {
        bool isSimultaneous = told.Time == latest.First.Time;
        if (name is not null)
        {
            bool hasRoom = latest.Names.Count < NamesPerLine || latest.Names.ContainsKey(name);
            return hasRoom && (isSimultaneous || latest.Number >= (isNarrowed ? ToldIfNarrowed : ToldOfOthers));
        }

        return told.Importance switch
        {
            EventImportance.Negotiation when told.Event is not TaskAwarded && told.Text == latest.First.Text => true,
            _ when isNarrowed => latest.Number >= ToldIfNarrowed,
            EventImportance.Negotiation => isSimultaneous || latest.Number >= ToldOfNegotiation,
            _ => latest.Number >= (told.Event is TaskAwarded ? ToldOfTakeovers : ToldOfOthers),
        };
    }

    private IEnumerable<PassageLine> LinesOf(Repeats entry)
    {
        NarratedEvent first = entry.First;
        string end = writer.TextOf(entry.Last.Time);
        string until = end == writer.TextOf(first.Time) ? "" : $" until {end}";
        string[] names = [.. entry.Names.Select(static n => n.Value == 1 ? n.Key : $"{n.Key} ({n.Value} times)")];
        if (entry.Count > 0 && IsNamedAlways(first))
        {
            yield return new(first.Time, $"{first.Text}; the same for {Readable.List(names, NamesPerLine)}{until}");
            yield break;
        }

        yield return new(first.Time, first.Text);

        // The last milestone is a result, such as the accuracy after the last round.
        bool tellsLast = entry.Count == 1 || (entry.Count > 1 && first.Importance == EventImportance.Milestone);
        long untold = tellsLast ? entry.Count - 1 : entry.Count;
        if (untold > 0)
        {
            string rest = untold > entry.Names.Values.Sum() ? ", ..." : "";
            string examples = names is [] ? "" : $": {string.Join(", ", names)}{rest}";
            string details = tellsLast ? "" : until + examples;
            yield return new(first.Time, $"and {Readable.Count(untold)} more like this{details}", Continues: true);
        }

        if (tellsLast)
        {
            yield return new(entry.Last.Time, entry.Last.Text);
        }
    }

    /// <summary>An event that is told, with its number among those of its sort, and the ones folded into it.</summary>
    private sealed class Repeats(NarratedEvent first, int number)
    {
        public NarratedEvent First { get; } = first;

        public int Number => number;

        public NarratedEvent Last { get; set; } = first;

        public long Count { get; set; }

        public OrderedDictionary<string, long> Names { get; } = [];
    }
}

namespace TaskSwarm.Reports.Explain;

/// <summary>
/// Divides the time between the announcement of a task and its end by what passed: the parts add up to the whole.
/// </summary>
internal sealed class TimeDivision
{
    private readonly List<TimeSpent> _spans = [];
    private readonly List<TimeSpent> _counted = [];
    private readonly TaskLife _task;
    private readonly RunTimes _times;
    private readonly long[] _micros = new long[Enum.GetValues<TimeUse>().Length];

    /// <summary>Divides the time of a task.</summary>
    /// <param name="task">The task.</param>
    /// <param name="times">What the agents did.</param>
    /// <param name="facts">Its metadata.</param>
    /// <param name="awards">When a failed award began to cost time.</param>
    /// <param name="until">Divides only the time up to this instant.</param>
    public TimeDivision(TaskLife task, RunTimes times, RunFacts facts, AwardDiagnosis awards, SimTime? until = null)
    {
        (_task, _times) = (task, times);
        From = task.AnnouncedAt;
        Until = SimTime.Max(From, SimTime.Min(until ?? task.EndedAt, facts.SimulatedTime));
        Add(TimeUse.Planned, From, Until);
        Add(TimeUse.Release, From, task.Release);
        Add(TimeUse.Window, From, facts.Simulation.Facts?.OpeningOf(task.Id) ?? SimTime.Zero);
        AddInputs();
        Add(TimeUse.Unplaced, From, task.Awards.Count > 0 ? task.Awards[0].At : Until);
        for (int i = 0; i < task.Awards.Count; i++)
        {
            AwardRecord award = task.Awards[i];
            SimTime next = i + 1 < task.Awards.Count ? task.Awards[i + 1].At : Until;
            var over = SimTime.Min(award.OverAt, next);
            Add(TimeUse.Unplaced, over, next);

            // A vehicle that is repaired with the load aboard has not driven in vain.
            bool resumes = task.Awards.ElementAtOrDefault(i + 1)?.Winner == award.Winner && award.StartedAt < over;
            SimTime? carriedUntil = !resumes ? null : times.TimesOf(award.Winner, award.StartedAt, over)
                .Where(time => time.Use == TimeUse.Travel && time.Until > award.StartedAt && time.Until <= over)
                .Max(time => (SimTime?)time.Until);
            if (i + 1 < task.Awards.Count && (award.Reason is not null || award.GivenUp is not null))
            {
                Add(TimeUse.Lost, carriedUntil ?? awards.LostFrom(award), next);
            }

            AddHolder(award, over, isCarried: carriedUntil is not null);
        }

        Sum();
    }

    /// <summary>The announcement.</summary>
    public SimTime From { get; }

    /// <summary>The end of the task, or of the run.</summary>
    public SimTime Until { get; }

    /// <summary>The parts that are not zero, the longest first.</summary>
    public IReadOnlyList<(TimeUse Use, SimDuration Took)> Parts =>
    [
        .. _micros.Select((micros, use) => (Use: (TimeUse)use, Took: new SimDuration(micros)))
            .Where(p => p.Took.Micros > 0).OrderByDescending(p => p.Took),
    ];

    public SimDuration Of(TimeUse use) => new(_micros[(int)use]);

    /// <summary>What was counted as one use, in order of time; some of it may count as another use.</summary>
    public IEnumerable<TimeSpent> Spans(TimeUse use) => _spans.Where(s => s.Use == use).OrderBy(s => s.From);

    /// <summary>The parts in order of time; they do not overlap.</summary>
    public IReadOnlyList<TimeSpent> Counted => _counted;

    /// <summary>The parts as text, such as <c>data under way 100s, work 5s</c>.</summary>
    public Sentence Describe() => Parts.Select(Sentence (p) => $"{WordsFor(p.Use)} {p.Took}")
        .DefaultIfEmpty<Sentence>($"").Aggregate((list, part) => $"{list}, {part}");

    private static Sentence WordsFor(TimeUse use) => use switch
    {
        TimeUse.Lost => $"lost with {Term.Holder} that did not finish",
        TimeUse.Release => $"not released yet",
        TimeUse.Window => $"window not open yet",
        TimeUse.Work => $"work",
        TimeUse.Input => $"input not made yet",
        TimeUse.Repair => $"in repair",
        TimeUse.Busy => $"its agent busy with others",
        TimeUse.Traffic => $"held up",
        TimeUse.Travel => $"on the way",
        TimeUse.Break => $"break",
        TimeUse.Charging => $"charging",
        TimeUse.SetUp => $"set-up",
        TimeUse.Transfer => $"data under way",
        TimeUse.Shift => $"shift closed",
        TimeUse.Unplaced => $"nobody free",
        _ => $"waiting to begin as planned",
    };

    private void AddInputs()
    {
        var from = SimTime.Max(From, _task.Release);
        foreach (TaskId input in _task.Spec?.After ?? [])
        {
            Add(TimeUse.Input, from, _times.DoneAt(input) ?? Until, input);
        }
    }

    /// <summary>Adds what the holder of an award did until it finished the task or lost it.</summary>
    private void AddHolder(AwardRecord award, SimTime until, bool isCarried)
    {
        TimeSpent[] times = [.. _times.TimesOf(award.Winner, award.At, until)];
        foreach (TimeSpent time in times)
        {
            if (time is { Use: TimeUse.Work, Task: null })
            {
                // Work in batches names no task: it is for others until this one has begun.
                Add(TimeUse.Busy, time.From, SimTime.Min(time.Until, award.StartedAt), null, award.At, until);
                Add(TimeUse.Work, SimTime.Max(time.From, award.StartedAt), time.Until, null, award.At, until);
                continue;
            }

            bool isOther = time.Task is TaskId task && task != _task.Id
                && time.Use is TimeUse.Work or TimeUse.Window or TimeUse.SetUp;
            Add(isOther ? TimeUse.Busy : time.Use, time.From, time.Until, time.Task, award.At, until);
        }

        if (!isCarried && award.StartedAt < until && !_times.TookNoTime(award.Winner, _task.Id)
            && !times.Any(t => t.Task == _task.Id && t.Use == TimeUse.Work))
        {
            // A task that is itself a drive stands still in between; other kinds do not say when they work.
            bool drives = times.Any(t => t.Task == _task.Id && t.Use == TimeUse.Travel);
            var begun = new TimeSpent(drives ? TimeUse.Traffic : TimeUse.Work, award.StartedAt, until, _task.Id);
            foreach (TimeSpent part in _times.WithoutPauses(begun))
            {
                Add(part.Use, part.From, part.Until, _task.Id, award.At, until);
            }
        }
    }

    private void Add(TimeUse use, SimTime from, SimTime until, TaskId? task = null) =>
        Add(use, from, until, task, From, Until);

    /// <summary>Adds a span as far as it lies between two instants.</summary>
    private void Add(TimeUse use, SimTime from, SimTime until, TaskId? task, SimTime least, SimTime most)
    {
        from = SimTime.Max(SimTime.Max(from, least), From);
        until = SimTime.Min(SimTime.Min(until, most), Until);
        if (until > from)
        {
            _spans.Add(new TimeSpent(use, from, until, task));
        }
    }

    /// <summary>Counts each instant once: for the first use among those that apply.</summary>
    private void Sum()
    {
        int[] active = new int[_micros.Length];
        SimTime last = From;
        foreach ((SimTime at, TimeUse use, int change) in _spans
            .SelectMany(s => new[] { (At: s.From, s.Use, Change: 1), (At: s.Until, s.Use, Change: -1) })
            .OrderBy(c => c.At))
        {
            if (at > last)
            {
                int first = Array.FindIndex(active, static count => count > 0);
                _micros[first] += (at - last).Micros;
                _counted.Add(new TimeSpent((TimeUse)first, last, at));
                last = at;
            }

            active[(int)use] += change;
        }
    }
}

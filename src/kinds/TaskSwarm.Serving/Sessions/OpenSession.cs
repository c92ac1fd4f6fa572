using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Serving.Sessions;

/// <summary>What a router knows of a session that has arrived and not ended. Steps are indices of its
/// <see cref="SessionGraph"/>.</summary>
internal sealed class OpenSession
{
    /// <summary>The number of its first request.</summary>
    public int Number { get; init; }

    /// <summary>The deadline of a job; <see cref="SimTime.Never"/> without one.</summary>
    public SimTime Deadline { get; init; }

    /// <summary>For each step, how many steps it still waits for.</summary>
    public List<int> Awaited { get; init; } = [];

    /// <summary>The steps that wait for no other, and have not ended.</summary>
    public SortedDictionary<int, OpenStep> Steps { get; init; } = [];

    /// <summary>The steps with a wrong answer that no checker has sent back.</summary>
    public List<int> Wrong { get; init; } = [];

    /// <summary>The work of its answered calls; see <see cref="SessionTargets"/>.</summary>
    public double Work { get; set; }

    /// <summary>Each time that it has sent calls, their entry and its work until then.</summary>
    public List<(int Entry, double Work)> WorkAtCalls { get; init; } = [];

    public SessionAccount Account { get; init; } = new();

    public bool IsFree(int step) => Awaited[step] == 0;

    /// <summary>Notes the end of a step, given its successors. Returns those that wait for no other now.</summary>
    public List<int> FreedBy(IReadOnlyList<int> successors)
    {
        foreach (int step in successors)
        {
            Awaited[step]--;
        }

        return [.. successors.Where(IsFree)];
    }
}

/// <summary>A step that waits for no other, and has not ended.</summary>
internal sealed class OpenStep
{
    /// <summary>When its delay or its tool ends; null while it waits for answers, or in the queue of its tool.
    /// </summary>
    public SimTime? DueAt { get; set; }

    /// <summary>When it asked for its tool.</summary>
    public SimTime AskedAt { get; set; }

    /// <summary>Since when it has its tool; null before.</summary>
    public SimTime? BeganAt { get; set; }

    /// <summary>The numbers of its requests that have not been sent.</summary>
    public List<int> Unsent { get; init; } = [];

    /// <summary>The numbers of its requests that wait for answers.</summary>
    public List<int> Pending { get; init; } = [];

    /// <summary>Its answers so far, each with the quality of its model.</summary>
    public List<(bool IsRight, double Quality)> Answers { get; init; } = [];

    /// <summary>The votes for the answer that has most. Wrong answers agree with each other.</summary>
    public int Lead => Math.Max(RightAnswers, Answers.Count - RightAnswers);

    /// <summary>Whether the votes so far give the right answer; a tie goes to the model of the higher quality.
    /// </summary>
    public bool IsMajorityRight => 2 * RightAnswers == Answers.Count
        ? Answers.MaxBy(answer => answer.Quality).IsRight
        : 2 * RightAnswers > Answers.Count;

    private int RightAnswers => Answers.Count(answer => answer.IsRight);
}

/// <summary>What a session has cost, as far as its router has heard, in US dollars per 1,000 sessions.</summary>
internal sealed class SessionAccount
{
    /// <summary>The expected prices of the requests that were sent, until their bills come.</summary>
    private readonly SortedDictionary<int, double> _expected = [];

    /// <summary>The bills and the expected prices together.</summary>
    public double Committed { get; private set; }

    /// <summary>When the bills for its cancelled calls should have come.</summary>
    public SimTime BillsDueAt { get; set; }

    public bool AwaitsBill(int request) => _expected.ContainsKey(request);

    public void Expect(int request, double price)
    {
        Committed += price - _expected.GetValueOrDefault(request);
        _expected[request] = price;
    }

    public void Bill(int request, double price)
    {
        _expected.Remove(request, out double expected);
        Committed += price - expected;
    }
}

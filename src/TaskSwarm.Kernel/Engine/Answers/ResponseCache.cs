using System.Collections.Concurrent;
using System.Collections.Immutable;

namespace TaskSwarm.Kernel.Answers;

/// <summary>Caches the answers of a run by the hashes of their questions. This base class keeps them in memory only.
/// Thread-safe.</summary>
internal class ResponseCache
{
    private readonly ConcurrentDictionary<UInt128, Response> _answers = [];

    /// <summary>The answers that the run has paid for, before it was resumed.</summary>
    public virtual IEnumerable<Response> PaidResponses => [];

    public virtual Response? Find(UInt128 question) => _answers.GetValueOrDefault(question);

    /// <summary>The stored actions that the program must repeat in a dialogue; null if it is free.</summary>
    public virtual Response? FindBinding(UInt128 dialogue) => Find(dialogue);

    /// <summary>Stores a new answer. When the task completes, the answer has been saved, unless it is cheap (see
    /// <see cref="IResponder.IsCheap"/>).</summary>
    public virtual Task KeepAsync(UInt128 question, Response answer, bool isCheap)
    {
        if (!isCheap)
        {
            Remember(question, answer);
        }

        return Task.CompletedTask;
    }

    protected void Remember(UInt128 question, Response answer) => _answers[question] = answer;
}

using System.Collections.Concurrent;
using System.Collections.Immutable;

namespace TaskSwarm.Kernel.Answers;

/// <summary>
/// The one way by which answers from outside enter a run. A question that is on the shelf is not asked again, so a run
/// that is repeated needs no responder. Thread-safe; the runs of a comparison share one door.
/// </summary>
/// <remarks>A door without responders calls nothing. That is the default of every run, so only commands that the user
/// has typed can reach an address or spend money.</remarks>
internal sealed class AnswerDoor(IReadOnlyDictionary<string, IResponder> responders, AnswerShelf shelf) : IDisposable
{
    private readonly ConcurrentDictionary<UInt128, Lazy<Task<Response>>> _underWay = [];
    private readonly ConcurrentDictionary<string, bool> _needed = new(StringComparer.Ordinal);
    private readonly CancellationTokenSource _closing = new();

    /// <summary>A door that has only the answers on a shelf.</summary>
    public static AnswerDoor Offline(AnswerShelf shelf) => new(ImmutableDictionary<string, IResponder>.Empty, shelf);

    /// <summary>Why a run has last stopped for want of an answer; null if none has.</summary>
    public string? Trouble { get; private set; }

    /// <summary>Whether an agent has waited for an answer of a responder, stored or not.</summary>
    public bool HasNeeded(string responder) => _needed.ContainsKey(responder);

    /// <summary>Sends a question off without waiting, so that many can be under way together. A failure shows only
    /// when the answer is awaited.</summary>
    public void Begin(Question question) => _ = AnswerOf(question);

    /// <exception cref="UnansweredException">There is no answer.</exception>
    /// <exception cref="OperationCanceledException">The run is to stop.</exception>
    public Response Await(Question question, CancellationToken stopping)
    {
        _needed.TryAdd(question.To, true);
        try
        {
            return AnswerOf(question).WaitAsync(stopping).GetAwaiter().GetResult();
        }
        catch (UnansweredException e)
        {
            Trouble = e.Message;
            throw;
        }
    }

    /// <summary>Gives up the questions that are under way.</summary>
    public void Dispose() => _closing.Cancel();

    private Task<Response> AnswerOf(Question question)
    {
        UInt128 hash = question.Hash();
        return shelf.Find(hash) is Response known
            ? Task.FromResult(known)
            : _underWay.GetOrAdd(hash, _ => new Lazy<Task<Response>>(() => AskAsync(question, hash))).Value;
    }

    private async Task<Response> AskAsync(Question question, UInt128 hash)
    {
        // Another thread may have finished the same question meanwhile.
        Response? answer = shelf.Find(hash);
        if (answer is null)
        {
            IResponder responder = responders.GetValueOrDefault(question.To) ?? throw Missing(question);
            answer = await responder.AnswerAsync(question, _closing.Token).ConfigureAwait(false);
            await shelf.KeepAsync(hash, answer, responder.IsCheap).ConfigureAwait(false);
        }

        _underWay.TryRemove(hash, out _);
        return answer;
    }

    private static UnansweredException Missing(Question question) => new(
        question.To is OutsideFunctions.Bid or OutsideFunctions.Award
            ? $"no answer of the {question.To} function is stored for a question, and no program answers: give the "
                + $"function to taskswarm.run or taskswarm.resume in Python, as {question.To}="
            : $"no answer of {question.To} is stored for a question, and it cannot be asked from here: only run, "
                + "resume, fork, compare and sweep ask, and only responders that the scenario or the program names");
}

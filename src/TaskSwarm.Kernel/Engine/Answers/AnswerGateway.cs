using System.Collections.Concurrent;
using System.Collections.Immutable;

namespace TaskSwarm.Kernel.Answers;

/// <summary>The only way by which answers from outside enter a run. A question with a cached answer is not asked again,
/// so a replay needs no responder. Thread-safe; the runs of a comparison share one instance.</summary>
/// <remarks>Without responders, nothing outside is called. That is the default of every run, so only commands that the
/// user has typed can reach a server or spend money.</remarks>
internal sealed class AnswerGateway(
    IReadOnlyDictionary<string, IResponder> responders, ResponseCache cache) : IDisposable
{
    /// <summary>How long <see cref="Dispose"/> waits, since a user's function may ignore the cancellation.</summary>
    private static readonly TimeSpan CancelTimeout = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<UInt128, Lazy<Task<Response>>> _inFlight = [];
    private readonly ConcurrentDictionary<string, bool> _needed = new(StringComparer.Ordinal);
    private readonly CancellationTokenSource _closing = new();

    /// <summary>Creates an instance without responders, which gives cached answers only.</summary>
    public static AnswerGateway Offline(ResponseCache cache) =>
        new(ImmutableDictionary<string, IResponder>.Empty, cache);

    /// <summary>Why the last unanswered question stopped its run; null if all questions were answered.</summary>
    public string? FailureMessage { get; private set; }

    /// <summary>Whether the run has stopped because a dialogue differed from the stored one.</summary>
    public bool HasDiverged { get; private set; }

    /// <summary>Whether an agent has waited for an answer of a responder, stored or not.</summary>
    public bool HasNeeded(string responder) => _needed.ContainsKey(responder);

    /// <summary>
    /// Records that an agent needed a responder, or a class of this program that replaces the responder.
    /// </summary>
    public void NoteNeeded(string responder) => _needed.GetOrAdd(responder, true);

    /// <summary>Sends a question off without waiting, so that many can be under way together. A failure shows only
    /// when the answer is awaited.</summary>
    public void Begin(Question question) => _ = AnswerOf(question);

    /// <exception cref="UnansweredException">There is no answer.</exception>
    /// <exception cref="OperationCanceledException">The run is to stop.</exception>
    public Response Await(Question question, CancellationToken stopping)
    {
        NoteNeeded(question.To);
        try
        {
            return AnswerOf(question).WaitAsync(stopping).GetAwaiter().GetResult();
        }
        catch (UnansweredException e)
        {
            FailureMessage = e.Message;
            throw;
        }
    }

    /// <summary>
    /// Runs a dialogue with its responder, or replays its stored actions if there is no such responder.
    /// </summary>
    /// <exception cref="UnansweredException">The dialogue has failed, or differs from the stored one.</exception>
    public void Converse(object run, ExternalAgentDialogue dialogue)
    {
        try
        {
            RunDialogue(run, dialogue);
        }
        catch (UnansweredException e)
        {
            FailureMessage = e.Message;
            throw;
        }
    }

    /// <summary>Cancels the questions in flight, and waits until they have ended. An answer that has just arrived is
    /// already paid for, so it must be cached before the run's store is closed.</summary>
    public void Dispose()
    {
        _closing.Cancel();
        Task ended = Task.WhenAll(_inFlight.Values.Select(static asked => asked.Value));
        Task.WaitAny([ended], CancelTimeout);
    }

    private void RunDialogue(object run, ExternalAgentDialogue dialogue)
    {
        Question key = dialogue.Key;
        UInt128 hash = key.Hash();
        if (responders.GetValueOrDefault(key.To) is not IDialogueResponder partner)
        {
            string actions = cache.Find(hash)?.Text ?? throw Missing(key);
            foreach (string action in actions.Split('\n', StringSplitOptions.RemoveEmptyEntries))
            {
                dialogue.Serve(action);
            }

            return;
        }

        Response? stored = cache.FindBinding(hash);
        partner.Converse(run, dialogue);
        var answer = new Response(string.Join('\n', dialogue.Actions));
        if (stored is null)
        {
            cache.KeepAsync(hash, answer, isCheap: true).GetAwaiter().GetResult();
        }
        else if (stored != answer)
        {
            HasDiverged = true;
            throw new UnansweredException(
                $"the {key.To} of {dialogue.Occasion} does not act as it did in the stored run; it must repeat its "
                + "past, without unseeded chance or the order of a set, or else needs a new run");
        }
    }

    private Task<Response> AnswerOf(Question question)
    {
        UInt128 hash = question.Hash();
        return cache.Find(hash) is Response known
            ? Task.FromResult(known)
            : _inFlight.GetOrAdd(hash, _ => new Lazy<Task<Response>>(() => AskAsync(question, hash))).Value;
    }

    private async Task<Response> AskAsync(Question question, UInt128 hash)
    {
        // Another thread may have finished the same question meanwhile.
        Response? answer = cache.Find(hash);
        if (answer is null)
        {
            IResponder responder = responders.GetValueOrDefault(question.To) ?? throw Missing(question);
            answer = await responder.AnswerAsync(question, _closing.Token).ConfigureAwait(false);
            await cache.KeepAsync(hash, answer, responder.IsCheap).ConfigureAwait(false);
        }

        _inFlight.TryRemove(hash, out _);
        return answer;
    }

    private static string NoFunction(string function, string registration) =>
        $"no answer of the {function} function is stored for a question, and no program answers. In C#, register a "
        + $"class by {registration}, and choose its name as the strategy, without allocation.outside; Python's "
        + $"taskswarm.run and taskswarm.resume take a function as {function}=";

    private static UnansweredException Missing(Question question) => new(question.To switch
    {
        ResponderNames.Bid => NoFunction(question.To, "AddBid"),
        ResponderNames.Award => NoFunction(question.To, "AddStrategy"),
        ResponderNames.Protocol =>
            "the strategy outside needs a program that holds the protocol. In C#, register a class by AddProtocol, "
            + "and choose its name as the strategy; Python's taskswarm.run, resume and fork take it as protocol=",
        _ => $"no answer of {question.To} is stored for a question, and it cannot be asked from here: only run, "
            + "resume, fork, compare and sweep ask, and only responders that the scenario or the program names",
    });
}

using TaskSwarm.Kernel.Answers;

namespace TaskSwarm.Kernel.Runs;

/// <content>Questions that agents put to somebody outside the run.</content>
public sealed partial class RunCore
{
    /// <summary>Where answers come from; by default nobody answers. Set before the first window.</summary>
    internal AnswerDoor Door { get => field ??= AnswerDoor.Offline(new AnswerShelf()); set; }

    /// <summary>Why the run has stopped for want of an answer; null if it has not.</summary>
    internal string? Unanswered { get; private set; }

    /// <summary>One object for a run and the forks that go on from it in this process.</summary>
    internal object Lineage { get; private init; } = new();

    internal Response AwaitAnswer(Question question)
    {
        Response? answer = null;
        Await(() => answer = Door.Await(question, Stopping));
        return answer!;
    }

    internal void Converse(Dialogue dialogue) => Await(() => Door.Converse(Lineage, dialogue));

    /// <summary>Waits for an answer. Without one the window is dropped, so that a resumed run repeats it.</summary>
    private void Await(Action asking)
    {
        if (!IsWhole)
        {
            throw new InvalidOperationException("A run that is divided among nodes asks no questions.");
        }

        if (IsWindowDropped)
        {
            throw new OperationCanceledException("the run has stopped");
        }

        try
        {
            asking();
        }
        catch (Exception e) when (e is UnansweredException or OperationCanceledException)
        {
            Unanswered ??= Stopping.IsCancellationRequested ? null : e.Message;
            DropWindow();
            throw;
        }
    }
}

namespace TaskSwarm.Kernel.Answers;

/// <summary>
/// A call of a part of an agent that lives in another program and has a state there. While that program handles the
/// call, it makes requests: to look something up, or to act. Only the actions are stored, so a run can be repeated
/// without the program. With it, every call is made again, which rebuilds its state.
/// </summary>
internal abstract class Dialogue
{
    /// <summary>Tells this call from all others of the run and its forks.</summary>
    public abstract Question Key { get; }

    /// <summary>The agent and the instant, for messages.</summary>
    public abstract string Occasion { get; }

    /// <summary>The requests that have had an effect, in order.</summary>
    public List<string> Actions { get; } = [];

    /// <summary>What the program is told: one line of JSON, with a number that tells the run from others.</summary>
    public abstract string Open(int run);

    /// <summary>Carries out a request, and returns the reply; each is one line.</summary>
    public abstract string Serve(string request);

    /// <summary>Takes the program's last line, which is a number or <c>null</c>.</summary>
    public abstract void Close(string answer);
}

/// <summary>A responder that also holds dialogues, on the caller's thread.</summary>
internal interface IDialoguePartner : IResponder
{
    /// <exception cref="UnansweredException">The run has to stop.</exception>
    void Converse(object run, Dialogue dialogue);
}

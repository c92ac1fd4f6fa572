using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Serving;

/// <summary>Nothing is left to answer.</summary>
internal closed record ServingEnding : Ending
{
    [FormerSentence("all requests are answered or given up")]
    public sealed record RequestsClosed : ServingEnding;

    [FormerSentence("all tasks are answered or given up")]
    public sealed record TasksClosed : ServingEnding;

    public override FormattableString Words => $"{Describe("", isAllDone: false)}";

    public override string Describe(string task, bool isAllDone)
    {
        string work = this is RequestsClosed ? "requests" : "tasks";
        return isAllDone ? $"all {work} are answered" : $"all {work} are answered or given up";
    }
}

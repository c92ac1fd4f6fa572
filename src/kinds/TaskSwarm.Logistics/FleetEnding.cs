using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Logistics;

/// <summary>A day has ended with every order closed.</summary>
internal closed record FleetEnding : Ending
{
    [FormerSentence("every request is closed and the vehicles are back")]
    public sealed record AllBack : FleetEnding;

    /// <summary>The dispatcher takes all vehicles to be back, but the audit has found some that are not.</summary>
    public sealed record NotAllBack(string Finding) : FleetEnding;

    public override FormattableString Words => $"{Describe("request", isAllDone: false)}";

    public override string Describe(string task, bool isAllDone) =>
        $"every {task} is {(isAllDone ? "done" : "closed")}"
        + (this is NotAllBack away ? $", but {away.Finding}" : " and the vehicles are back");
}

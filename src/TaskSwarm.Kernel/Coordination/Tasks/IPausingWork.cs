namespace TaskSwarm.Kernel.Tasks;

/// <summary>The facts of a kind whose work may pause between shifts, which its events do not say.</summary>
internal interface IPausingWork
{
    IEnumerable<TimeSpent> WithoutPauses(TimeSpent time);
}

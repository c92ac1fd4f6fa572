using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Kernel.Forks;

/// <summary>A reader that keeps a fork from changing what it has read.</summary>
internal interface IForkReader
{
    /// <summary>Settles the past by the earlier scenario, once this reader has the state of <paramref name="before"/>,
    /// the parent's reader of the same type.</summary>
    /// <exception cref="InvalidOperationException">The fork changes the past; the message says how.</exception>
    void TakeOver(IRunReader before, ForkPoint fork);
}

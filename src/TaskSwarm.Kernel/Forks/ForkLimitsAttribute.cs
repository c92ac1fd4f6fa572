using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Forks;

/// <summary>Declares, on the assembly of a kind, the changes that its agents cannot follow once they have started. The
/// loader checks only a new fork, so stored ones open as they are.</summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal abstract class ForkLimitsAttribute : Attribute
{
    public abstract void Check(NewFork fork);
}

/// <summary>The <c>ScenarioReading</c> that a kind was given, and what it has built from it.</summary>
internal sealed record BuiltScenario(object Reading, Simulation Simulation);

/// <summary>The scenario of a run, and that of its fork.</summary>
internal sealed record NewFork(BuiltScenario Before, BuiltScenario After, SimTime At)
{
    public List<(string Path, string Reason)> Refusals { get; } = [];

    public (T Before, T After) Readings<T>() => ((T)Before.Reading, (T)After.Reading);

    public void RefuseIf(bool isChanged, string path, string reason)
    {
        if (isChanged)
        {
            Refusals.Add((path, reason));
        }
    }
}

using TaskSwarm.Tests.AllKinds.Referee;

namespace TaskSwarm.Fuzz.Trials;

/// <summary>A random day without invalid input, whose result a referee judges: whether work was lost or given up
/// without need.</summary>
internal sealed class DayTrial(string name) : ITrial
{
    public string Name => name;

    public int Share => 10;

    public bool IsInterrupted => false;

    public string? Make(Random random, string folder)
    {
        RandomDay day = RandomDays.Of(name, random);
        IReadOnlyList<Finding> findings = day.Findings();
        return findings.Count == 0 ? null : day.Report(findings[0]);
    }
}

using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Crews;

/// <summary>Helpers for kinds that build a <see cref="CrewPlan"/> from a scenario.</summary>
internal static class CrewReading
{
    /// <summary>Reports a problem with a section unless a condition is met, and returns the condition.</summary>
    public static bool Require(this ScenarioReading scenario, bool isMet, string section, string found, string expected)
    {
        if (!isMet)
        {
            scenario.Problem(section, found, expected);
        }

        return isMet;
    }

    /// <summary>Whether the run lasts beyond the opening; otherwise reports the field <c>planning</c>.</summary>
    public static bool RequireOpening(this ScenarioReading scenario, SimTime opening) => scenario.Require(
        opening < scenario.End, "Planning", $"{opening} of planning in a run of {scenario.End}",
        "less than the run's duration");

    /// <summary>Whether a task that is left out costs less than the default penalty, which outweighs all else.
    /// </summary>
    public static bool HasOptionalTasks(this AllocationObjective objective) =>
        objective.Unplaced < AllocationObjective.ForCost.Unplaced;

    /// <summary>Numbers agents for <see cref="CrewPlan.AgentTypes"/>: equal keys get the same number, from 0.</summary>
    public static int[] TypesOf<TKey>(IEnumerable<TKey> keys)
        where TKey : notnull
    {
        var numbers = new Dictionary<TKey, int>();
        List<int> types = [];
        foreach (TKey key in keys)
        {
            numbers.TryAdd(key, numbers.Count);
            types.Add(numbers[key]);
        }

        return [.. types];
    }
}

/// <summary>Assigns a bit to each skill that a scenario names, in the order of first use.</summary>
internal sealed class SkillCatalog(ScenarioReading scenario)
{
    private const int MaxSkills = 64;

    private readonly List<string> _names = [];

    /// <summary>Names of the skills by bit number.</summary>
    public IReadOnlyList<string> Names => _names;

    /// <summary>An agent for each time that a skill is named.</summary>
    public SkillDemand DemandOf(Located<IReadOnlyList<string>> skills)
    {
        foreach ((string skill, int count) in skills.Value.CountBy(skill => skill))
        {
            if (count > SkillDemand.MaxCount)
            {
                scenario.Problem(skills.Problem($"\"{skill}\" {count} times", $"at most {SkillDemand.MaxCount}"));
            }
        }

        return skills.Value.Aggregate(
            default(SkillDemand), (demand, skill) => demand.Plus(BitsOf(skills with { Value = [skill] })));
    }

    /// <summary>The bit mask of some skills; reports a problem if there are more than 64 different skills.</summary>
    public ulong BitsOf(Located<IReadOnlyList<string>> skills)
    {
        foreach (string skill in skills.Value.Where(skill => !_names.Contains(skill)))
        {
            if (_names.Count == MaxSkills)
            {
                scenario.Problem(
                    skills.Problem($"another skill, \"{skill}\"", $"at most {MaxSkills} different skills"));
                break;
            }

            _names.Add(skill);
        }

        return skills.Value.Where(_names.Contains).Aggregate(0UL, (bits, s) => bits | (1UL << _names.IndexOf(s)));
    }
}

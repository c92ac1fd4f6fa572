using System.Numerics;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews;

/// <summary>
/// The load that the tasks that have arrived so far put on the crew, and on the agents with each scarce skill. A bid
/// considers only known tasks. While tasks keep arriving, an award also delays future tasks: it occupies an agent that
/// they would need for its skills or prefer for its speed.
/// </summary>
internal sealed class ArrivalLoad(CrewState crew)
{
    /// <summary>A pseudo-skill that every task needs and every agent has.</summary>
    private const int AnySkill = 64;

    /// <summary>
    /// At full load, this share of a fast agent's advantage is reserved for later tasks. Tuned on the regret benchmark.
    /// </summary>
    private const double SpeedLeft = 0.5;

    /// <summary>For each skill, the seconds of work in the tasks that need it.</summary>
    private readonly SortedDictionary<int, double> _work = [];

    /// <summary>For each skill, the total slots of the agents that have it, weighted by their work rates.</summary>
    [Transient]
    private double[]? _slots;

    private CrewPlan Plan => crew.Plan;

    private double[] Slots => _slots ??= [.. Enumerable.Range(0, AnySkill + 1).Select(SlotsWith)];

    /// <summary>Records a task that became known after the opening.</summary>
    public void Add(int task)
    {
        foreach (int skill in SkillsIn(crew.Tasks[task].Skills).Append(AnySkill))
        {
            _work[skill] = _work.GetValueOrDefault(skill) + (crew.MeanSecondsOf(task) * crew.Tasks[task].Slots);
        }
    }

    /// <summary>
    /// The expected delay to future tasks, in seconds, from giving a task to this agent rather than an average agent. 0
    /// if the scenario states its own objective, which is followed exactly.
    /// </summary>
    public double DelayBy(int agent, int task, SimTime now)
    {
        double mean = crew.MeanSecondsOf(task);
        if (_work.Count == 0 || mean == 0 || !Plan.HasDefaultObjective)
        {
            return 0;
        }

        double span = (now - Plan.Opening).Seconds + mean;
        double LoadOf(int skill) => Math.Min(1, _work.GetValueOrDefault(skill) / Slots[skill] / span);

        // The chance that all agents with a skill are busy (Sakasegawa, Ann. Inst. Statist. Math. 29(1), 1977).
        double needed = 0;
        foreach (int skill in SkillsIn(Plan.Whole.Agents[agent].Skills & ~crew.Tasks[task].Skills))
        {
            if (Slots[skill] < Slots[AnySkill] && LoadOf(skill) is > 0 and double load)
            {
                needed = Math.Max(needed, StableMath.Pow(load, Math.Sqrt(2.0 * (Slots[skill] + 1)) - 1));
            }
        }

        // For the system as a whole, using a slow server pays off at a shorter queue than a selfish task would choose
        // (Lin and Kumar, IEEE TAC 29(8), 1984).
        double advantage = mean * (1 - (1 / crew.Tasks.Abilities.WorkRateOf(agent)));
        return (needed * crew.ExpectedMicros(agent, task) / 1e6) + (SpeedLeft * LoadOf(AnySkill) * advantage);
    }

    private static IEnumerable<int> SkillsIn(ulong skills)
    {
        for (ulong left = skills; left != 0; left &= left - 1)
        {
            yield return BitOperations.TrailingZeroCount(left);
        }
    }

    private double SlotsWith(int skill) => Plan.Whole.Agents.Index()
        .Where(agent => skill == AnySkill || (agent.Item.Skills >> skill & 1) != 0)
        .Sum(agent => agent.Item.Slots * crew.Tasks.Abilities.WorkRateOf(agent.Index));
}

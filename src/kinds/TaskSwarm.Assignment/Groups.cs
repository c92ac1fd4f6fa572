using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Assignments;

/// <summary>The agents and tasks of a scenario one by one: an entry with a <c>count</c> stands for several, and one
/// with an <c>area</c> or with <c>random</c> has its places or values drawn from the seed.</summary>
internal sealed record Groups(IReadOnlyList<AgentDeclaration> Agents, IReadOnlyList<TaskDeclaration> Tasks)
{
    public const int MaxAgents = 10_000;
    public const int MaxTasks = 100_000;

    /// <summary>The most pairs of agent and task for which costs or needs are drawn.</summary>
    private const int MaxDrawnPairs = 10_000_000;

    /// <summary>Null if problems were reported.</summary>
    public static Groups? Expand(ScenarioReading<AssignmentSections> scenario)
    {
        AssignmentSections listed = scenario.Sections;
        Entry[] agents = [.. listed.Agents.Select(agent => new Entry(agent.Name, agent.Count, agent.At, agent.Area))];
        Entry[] tasks = [.. listed.Tasks.Select(task => new Entry(task.Name, task.Count, task.At, task.Area))];
        bool areAgentsValid = Check(scenario, nameof(AssignmentSections.Agents), agents, MaxAgents);
        bool areTasksValid = Check(scenario, nameof(AssignmentSections.Tasks), tasks, MaxTasks);
        if (!areAgentsValid || !areTasksValid)
        {
            return null;
        }

        int agentCount = listed.Agents.Sum(agent => agent.Count);
        long pairs = listed.Tasks.Where(task => (task.Random?.Cost ?? task.Random?.Need) is not null)
            .Sum(task => (long)task.Count * agentCount);
        if (pairs > MaxDrawnPairs)
        {
            scenario.Problem(
                nameof(AssignmentSections.Tasks),
                Invariant($"random costs or needs for {pairs} pairs of agent and task"),
                Invariant($"at most {MaxDrawnPairs}"));
            return null;
        }

        return new Groups(
            [
                .. listed.Agents.SelectMany((agent, index) => agents[index].Members(scenario.Seed, "starts")
                    .Select(member => agent with { Name = member.Name, At = member.At })),
            ],
            [
                .. listed.Tasks.SelectMany((task, index) => tasks[index].Members(scenario.Seed, "places")
                    .Select((member, number) =>
                        Drawn(task, number, agentCount, scenario.Seed) with { Name = member.Name, At = member.At })),
            ]);
    }

    /// <summary>Each value of each task has its own stream, so that another range or count moves no other value.
    /// </summary>
    private static TaskDeclaration Drawn(TaskDeclaration task, int number, int agents, ulong seed)
    {
        if (task.Random is not { } ranges)
        {
            return task;
        }

        IReadOnlyList<double> Draw(string purpose, int count, double from, double to)
        {
            var random = new RandomStream(seed, Invariant($"{task.Name.Value}/{number}"), purpose);
            return [.. Enumerable.Range(0, count).Select(_ => random.NextUniform(from, to))];
        }

        SimDuration DrawTime(string purpose, SimDuration from, SimDuration to) =>
            new((long)Draw(purpose, 1, from.Micros, to.Micros)[0]);

        SimDuration? arrival = ranges.Arrival is [var first, var last] ? DrawTime("arrivals", first, last) : null;
        SimDuration shift = arrival ?? SimDuration.Zero;
        return task with
        {
            Duration = ranges.Duration is [var shortest, var longest]
                ? task.Duration with { Value = [DrawTime("durations", shortest, longest)] }
                : task.Duration,
            Cost = ranges.Cost is [var lowest, var highest]
                ? task.Need with { Value = Draw("costs", agents, lowest, highest) }
                : task.Cost,
            Need = ranges.Need is [var least, var most]
                ? task.Need with { Value = Draw("needs", agents, least, most) }
                : task.Need,
            Known = arrival ?? task.Known,
            Release = task.Release + shift,
            Due = task.Due + shift,
            ArriveBy = task.ArriveBy + shift,
            Deadline = task.Deadline + shift,
            LatestStart = task.LatestStart + shift,
        };
    }

    private static bool Check(ScenarioReading scenario, string list, Entry[] entries, int most)
    {
        long total = entries.Sum(entry => (long)entry.Count);
        bool isValid = total <= most;
        if (!isValid)
        {
            scenario.Problem(list, Invariant($"counts that add up to {total}"), Invariant($"at most {most}"));
        }

        foreach (Entry entry in entries)
        {
            if (entry is { At: not null, Area: { } area })
            {
                scenario.Problem(area.Problem("both at and area", "one of them"));
                isValid = false;
            }
        }

        return isValid;
    }

    private sealed record Entry(Located<string> Name, int Count, Vec3? At, Located<IReadOnlyList<Vec3>>? Area)
    {
        /// <summary>Each entry has its own stream, so that more members or other entries move no place.</summary>
        public IEnumerable<(Located<string> Name, Vec3? At)> Members(ulong seed, string purpose)
        {
            var random = new RandomStream(seed, Name.Value, purpose);
            foreach (string name in NumberedNames.Of(Name.Value, Count))
            {
                Vec3? place = Area?.Value is [Vec3 corner, Vec3 opposite]
                    ? new Vec3(random.NextUniform(corner.X, opposite.X), random.NextUniform(corner.Y, opposite.Y), 0)
                    : At;
                yield return (Name with { Value = name }, place);
            }
        }
    }
}

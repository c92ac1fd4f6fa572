using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.AllKinds;

/// <summary>The pictures of all shipped scenarios are consistent.</summary>
public sealed class SceneTests
{
    public static TheoryData<string> Files => [.. PublicFiles.Scenarios];

    [SkippableTheory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Files))]
    public void A_scene_has_finite_places_for_agents_and_tasks_that_exist(string file)
    {
        Simulation simulation = ShippedRuns.Load(file);
        Scene scene = simulation.Scene();

        AgentsOf(scene).ShouldAllBe(a => a.Index >= 0 && a.Index < simulation.Agents.Count);
        scene.Groups.SelectMany(g => g.Agents).ShouldBeUnique();
        scene.Links.ShouldAllBe(l => l.First != l.Second);
        if (simulation.Facts is { } facts)
        {
            TasksOf(scene).ShouldAllBe(t => facts.NameOf(t) != null);
        }

        PlacesOf(scene).ShouldAllBe(at => at.IsFinite);
        scene.Areas.ShouldAllBe(a => a.Low.X < a.High.X && a.Low.Y < a.High.Y && a.Low.Z <= a.High.Z);
        LeftInCycles(scene.Precedences).ShouldBeEmpty();
    }

    private static IEnumerable<AgentId> AgentsOf(Scene scene) =>
    [
        .. scene.Agents.Select(a => a.Agent), .. scene.Groups.SelectMany(g => g.Agents),
        .. scene.Links.SelectMany(l => new[] { l.First, l.Second }),
    ];

    private static IEnumerable<TaskId> TasksOf(Scene scene) =>
    [
        .. scene.Tasks.Select(t => t.Task), .. scene.Precedences.SelectMany(p => new[] { p.Before, p.After }),
        .. scene.Parts.SelectMany(p => new[] { p.Part, p.Whole }),
    ];

    private static IEnumerable<Vec3> PlacesOf(Scene scene) =>
    [
        .. scene.Marks.Select(m => m.At), .. scene.Areas.SelectMany(a => new[] { a.Low, a.High }),
        .. scene.Agents.Select(a => a.At), .. scene.Tasks.SelectMany(t => new[] { t.At, t.To ?? t.At }),
    ];

    /// <summary>Removes tasks without predecessors until none is left (Kahn 1962); what remains is in or behind a
    /// cycle.</summary>
    private static IEnumerable<TaskId> LeftInCycles(IReadOnlyList<TaskPrecedence> precedences)
    {
        ILookup<TaskId, TaskId> successors = precedences.ToLookup(p => p.Before, p => p.After);
        var predecessors = precedences.GroupBy(p => p.After)
            .ToDictionary(p => p.Key, p => p.Count());
        var ready = new Stack<TaskId>(successors.Select(s => s.Key).Where(t => !predecessors.ContainsKey(t)));
        while (ready.TryPop(out TaskId task))
        {
            foreach (TaskId next in successors[task].Where(next => --predecessors[next] == 0))
            {
                ready.Push(next);
            }
        }

        return predecessors.Where(p => p.Value > 0).Select(p => p.Key);
    }
}

using System.Text;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Serving.Teams.Rules;

namespace TaskSwarm.Serving.Teams;

/// <summary>The tasks of a team by name, for explanations, and its rule, for exports.</summary>
internal sealed class TeamFacts(TeamPlan plan, TeamBaselines baselines) : IScenarioFacts
{
    public static FileExport RuleExport => new("rule", "the team's rule", ".json", WriteRule)
    {
        NeedsEvents = false,
        OwnsEnding = static run => run.Facts is TeamFacts,
        Objection = static run =>
            run.Facts is TeamFacts team ? team.Baselines.LackOfRule : "it is no run on the outcomes of models",
    };

    public TeamBaselines Baselines => baselines;

    public IReadOnlyList<AgentId> Workers => plan.Models;

    /// <summary>The name of an agent's model as the user wrote it; null if the agent is no model.</summary>
    public string? TitleOf(string agent) => Enumerable.Range(0, plan.Members.Count)
        .Where(model => plan.Members[model].Name == agent).Select(plan.TitleOf).FirstOrDefault();

    public TaskId? Find(string taskName) =>
        Array.FindIndex(plan.Tasks, row => plan.Table.Tasks[row] == taskName) is int task and >= 0
            ? new TaskId(task)
            : null;

    public string? NameOf(TaskId task) => (uint)task.Number < (uint)plan.Tasks.Length ? plan.NameOf(task) : null;

    public UnmetConstraint? WhyUnable(AgentId agent, TaskId task) => null;

    public IEnumerable<TaskSpec> Unannounced(Predicate<TaskId> isAnnounced) => Enumerable.Range(0, plan.Tasks.Length)
        .Select(number => new TaskId(number)).Where(task => !isAnnounced(task))
        .Select(task => new TaskSpec(task, plan.NameOf(task)) { Release = plan.Start + (plan.Every * task.Number) });

    private static void WriteRule(ExportInput run, Stream stream) =>
        stream.Write(Encoding.UTF8.GetBytes(((TeamFacts)run.Simulation.Facts!).Baselines.RuleText));
}

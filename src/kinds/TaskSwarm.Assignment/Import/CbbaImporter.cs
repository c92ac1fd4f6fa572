using System.Globalization;
using System.Text;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Assignments.Import;

/// <summary>
/// Converts a CBBA problem, in the format of a public implementation, to a scenario of kind assignment: agents and
/// tasks with types and positions. With time windows the value of a task is value * exp(-discount * delay) and agents
/// travel; without, it is value * exp(-discount * distance / speed) for each agent, independent of the agent's other
/// tasks.
/// </summary>
internal sealed class CbbaImporter : IScenarioImporter
{
    private const double Far = InstanceLimits.MaxNumber;

    public string Name => "cbba";

    public string Description => "tasks whose worth decays, for consensus-based bundles (Choi, Brunet and How 2009)";

    public ImportResult Import(string text, string file)
    {
        var json = new JsonInstance(file);
        if (json.OpenObject(text) is not { } root)
        {
            return new ImportResult(null, json.Problems);
        }

        bool hasWindows = root["time_windows"].Truth == true;
        int max = (int)root["max_tasks_per_agent"].Number(1, 100_000);
        Entry[] agents = [.. root["agents"].List(1000).Select(Agent)];
        Entry[] tasks = [.. root["tasks"].List(10_000).Select(Task)];
        if (json.Problems.Count == 0 && (agents.Length == 0 || tasks.Length == 0))
        {
            json.Add("agents", "no agent or no task", "at least one of each");
        }

        return json.Problems.Count > 0
            ? new ImportResult(null, json.Problems)
            : new ImportResult(Write(agents, tasks, max, hasWindows, file), []);
    }

    private static Entry Agent(JsonPart a) => new(
        a["agent_type"].Number(0, 63), a["x"].Number(-Far, Far), a["y"].Number(-Far, Far),
        a["nom_velocity"].Number(0.001, 100_000));

    private static Entry Task(JsonPart t) => new(
        t["task_type"].Number(0, 63), t["x"].Number(-Far, Far), t["y"].Number(-Far, Far), 0,
        t["task_value"].Number(0, 1e9), t["discount"].Number(0, 1000),
        t["start_time"].Number(0, Far), t["end_time"].Number(0, Far), t["duration"].Number(0, Far));

    private string Write(Entry[] agents, Entry[] tasks, int max, bool hasWindows, string file)
    {
        long end = (long)tasks.Max(t => t.End + t.Length) + 3600;
        string objective = hasWindows ? "{ worth: 1, unplaced: 0 }" : "{ cost: 1 }";
        StringBuilder text = InstanceChoice.Whole(file).Begin(
            this, "assignment",
            $"{tasks.Length} tasks for {agents.Length} agents, each worth less the later it is done", end);
        text.Append(Invariant($$"""
            allocation: { strategy: cbba, objective: {{objective}} }
            planning: 10s
            sense: {{(hasWindows ? "min" : "max")}}

            agents:

            """).ReplaceLineEndings("\n"));
        for (int a = 0; a < agents.Length; a++)
        {
            string way = hasWindows ? $", at: {agents[a].Place}, speed: {ImportText.Number(agents[a].Speed)}m/s" : "";
            text.Append(
                CultureInfo.InvariantCulture,
                $"  - {{ name: agent-{a}, skills: [type-{agents[a].Type}], maxTasks: {max}{way} }}\n");
        }

        text.Append("tasks:\n");
        for (int t = 0; t < tasks.Length; t++)
        {
            string what = hasWindows ? Windowed(tasks[t]) : $"cost: {Profits(agents, tasks[t])}";
            text.Append(
                CultureInfo.InvariantCulture,
                $"  - {{ name: task-{t}, skills: [type-{tasks[t].Type}],\n      {what} }}\n");
        }

        return text.ToString();
    }

    private static string Windowed(Entry task) => string.Join(", ",
        $"at: {task.Place}",
        $"value: {ImportText.Number(task.Value)}",
        $"decay: {ImportText.Number(task.Discount)}",
        $"release: {ImportText.Seconds(task.Start)}",
        $"latestStart: {ImportText.Seconds(task.End)}",
        $"duration: {(task.Length > 0 ? ImportText.Seconds(task.Length) : "1us")}");

    private static string Profits(Entry[] agents, Entry task) => ImportText.List(agents.Select(a => ImportText.Number(
        task.Value * StableMath.Exp(-task.Discount * Math.Sqrt(
            ((a.X - task.X) * (a.X - task.X)) + ((a.Y - task.Y) * (a.Y - task.Y))) / a.Speed))));

    private sealed record Entry(
        double Type, double X, double Y, double Speed,
        double Value = 0, double Discount = 0, double Start = 0, double End = 0, double Length = 0)
    {
        public string Place => $"[{ImportText.Number(X)}m, {ImportText.Number(Y)}m]";
    }
}

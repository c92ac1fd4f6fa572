using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Serving.Teams.Rules;

/// <summary>Whom a rival of the team asks: a fixed cascade, or for a share of the tasks another.</summary>
/// <param name="Cheap">The usual cascade.</param>
/// <param name="Dear">The other one.</param>
/// <param name="Share">Its share of the tasks, from 0 to 1.</param>
/// <param name="Substitutes">The models that give a first answer if none of the cascade can, the best first.</param>
[Immutable]
internal sealed record FixedRouting(Cascade Cheap, Cascade Dear, double Share, Substitute[] Substitutes)
{
    /// <summary>Its multiples fill the range from 0 to 1 most evenly, if whole numbers are dropped.</summary>
    private const double GoldenRatio = 1.618033988749895;

    /// <summary>The models that may be asked for a task, in order.</summary>
    public int[] ModelsFor(TaskId task) =>
        [.. CascadeOf(task).Models.Union(Substitutes.Where(one => IsIn(one.Share, task)).Select(one => one.Model))];

    public bool IsSubstitute(int model, TaskId task) => !CascadeOf(task).Models.Contains(model);

    /// <summary>The tasks are in random order, so evenly spaced ones are a random share. A larger share contains each
    /// smaller one, so that the prices of two do not add up.</summary>
    private static bool IsIn(double share, TaskId task) => (task.Number + 1) * GoldenRatio % 1 < share;

    private Cascade CascadeOf(TaskId task) => IsIn(Share, task) ? Dear : Cheap;
}

/// <summary>A model, and the share of the tasks for which the budget can pay it, from 0 to 1.</summary>
internal readonly record struct Substitute(int Model, double Share);

/// <summary>Simulates rivals with the faults, rate limits and deadlines that the team has.</summary>
/// <param name="plan">The team.</param>
/// <param name="setting">Its simulation, which must not ask the user's code.</param>
internal sealed class RivalRun(TeamPlan plan, Simulation setting)
{
    /// <summary>Whether anything can keep a model from answering. Otherwise, the table has the results.</summary>
    public bool IsNeeded => setting.Faults.Count + setting.Network.Cuts.Count > 0 || plan.Options.Deadline is not null
        || plan.Members.Any(member => member.Concurrency is not null || member.PerMinute is not null);

    public ShareAndPrice Of(FixedRouting routing)
    {
        bool isChecked = routing.Cheap.IsChecked;
        TeamPlan rival = plan with
        {
            Routing = routing,
            Curve = null,
            Options = plan.Options with
            {
                Budget = null,
                Checked = isChecked,
                Checker = isChecked ? plan.Options.Checker : null,
                Votes = plan.Options.Votes with { Value = 1 },
            },
        };
        AgentBlueprint Recast(AgentBlueprint agent, int index) => (index - plan.Router.Index) switch
        {
            < 0 => agent with { Create = () => new TeamModel(rival, index) },
            0 => agent with { Create = () => new TeamRouter(rival, new LowestCost()) },
            _ => agent,
        };

        var results = new Results(plan.Tasks.Length);
        SequentialHost.Run(setting with
        {
            Agents = [.. setting.Agents.Select(Recast)],
            CreateReaders = () => [results],
            CreateMonitors = static () => [],
        });
        return new ShareAndPrice(results.Tasks);
    }

    internal sealed class Results(int tasks) : IRunReader
    {
        private readonly HashSet<(int Task, AgentId Model)> _right = [];

        public Prospect[] Tasks { get; } = new Prospect[tasks];

        public void OnEvent(in EventRecord record)
        {
            switch (record.Event)
            {
                case ModelPaid paid:
                    Tasks[paid.Task.Number] += new Prospect(0, paid.Usd, 0);
                    break;
                case AnswerGiven { IsRight: true } answer:
                    _right.Add((answer.Task.Number, record.Agent));
                    break;
                case TaskCompleted done when _right.Remove((done.Task.Number, done.By)):
                    Tasks[done.Task.Number] += new Prospect(1, 0, 0);
                    break;
            }
        }
    }
}

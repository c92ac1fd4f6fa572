using System.ComponentModel;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.Kernel.Audits;

/// <summary>Checks the outcome of a run against its scenario. An audit shares no planning code with the agents, so a
/// bug in that code cannot hide from the audit.</summary>
/// <remarks>An audit is a run reader: a fork creates it again for the changed scenario, and restores its fields. Each
/// event is thus judged by the scenario that applied at the time.</remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class RunAudit : IRunReader
{
    private readonly List<AuditFinding> _found = [];

    /// <summary>The names of the rules that this audit checks, a word or two each; see <see cref="AuditFinding.Rule"/>.
    /// </summary>
    public abstract IReadOnlyList<string> Rules { get; }

    internal IReadOnlyList<AuditFinding> Found => _found;

    /// <summary>The number of findings that were discarded because the list was full.</summary>
    internal int Unlisted { get; private set; }

    /// <inheritdoc/>
    public abstract void OnEvent(in EventRecord record);

    /// <inheritdoc/>
    public virtual void OnWindow(in Window window, WorldView world)
    {
    }

    /// <inheritdoc/>
    public virtual void OnScenarioChanged(SimTime at)
    {
    }

    /// <summary>Returns the findings that can be made only at the end of the run. Must not change any field, since it
    /// may be called again.</summary>
    public virtual IEnumerable<AuditFinding> Conclude(RunResult result) => [];

    /// <summary>Explains why tasks were not done, where the whole run tells more than a task's last refusal. A cause
    /// for a completed task says that the task missed a limit other than its due time.</summary>
    public virtual IEnumerable<TaskCause> Causes(RunResult result) => [];

    /// <summary>Corrects the end reason stated by the agent that ended the run, if the events contradict that reason.
    /// </summary>
    public virtual Reason TrueEnding(Reason stated) => stated;

    /// <summary>Returns a finding if a reported metric differs from <paramref name="right"/>, the value computed from
    /// the events. The tolerance is the greatest difference that rounding explains, in the metric's unit.</summary>
    protected static IEnumerable<AuditFinding> Total(RunResult result, string metric, double right, double tolerance) =>
        result.Metrics.Find(metric) is double told && Math.Abs(told - right) > tolerance
            ? [new(AuditFinding.Totals, metric, Invariant($"is {told:0.####}, but the events give {right:0.####}"))]
            : [];

    /// <summary>Records a finding; see <see cref="AuditFinding"/>.</summary>
    protected void Find(string rule, string subject, string text, SimTime at)
    {
        if (_found.Count < AuditReport.MaxListed)
        {
            _found.Add(new AuditFinding(rule, subject, text, at));
        }
        else
        {
            Unlisted++;
        }
    }
}

/// <summary>Something in the outcome of a run that its scenario does not allow.</summary>
/// <param name="Rule">The rule that was violated, in a word or two, such as <c>windows</c>.</param>
/// <param name="Subject">The name of the task, agent or metric.</param>
/// <param name="Text">The rest of a sentence that starts with the subject:
/// <c>is served 3 h 24 min before its window</c>. The text contains no times of day, since only reports know the
/// scenario's clock.</param>
/// <param name="At">The time of the violation; null if the finding concerns the whole run.</param>
/// <param name="IsDelay">Whether a fault or a fork explains the finding, which is then reported as a delay, not as a
/// violation.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AuditFinding(string Rule, string Subject, string Text, SimTime? At = null, bool IsDelay = false)
{
    /// <summary>The name of the rule that every task is accounted for, and is counted as done only if it was really
    /// done.</summary>
    public const string Tasks = "tasks";

    /// <summary>The name of the rule that the reported metrics agree with the events.</summary>
    internal const string Totals = "totals";
}

using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>A kind's own contribution to the facts about a run that explanations, exports, <c>replay</c> and the web
/// page show. Reads stored events, and cannot affect a run. Activities come from an <see cref="IActivitySource"/>
/// instead.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public class KindAccount
{
    /// <summary>The terms of group leaders that the kind manages itself, without the kernel's leader roles, ordered by
    /// start.</summary>
    public virtual IReadOnlyList<GroupLead> Leads => [];

    /// <summary>Reads the next event.</summary>
    public virtual void OnEvent(in EventRecord record)
    {
    }

    /// <summary>The reason why the task that the last event completed or cancelled was dropped from the plan; null if
    /// it was not dropped. <see cref="Metrics.SummaryRules.Dropped"/> must count the same tasks.</summary>
    public virtual string? WhyDropped(TaskId task) => null;

    /// <summary>Reads the next event, and returns it as reports show it: the end of a dropped task becomes a
    /// cancellation.</summary>
    internal EventRecord Read(in EventRecord record)
    {
        OnEvent(record);
        if (record.Event is not (TaskEvent end and (TaskCompleted or TaskCancelled))
            || WhyDropped(end.Task) is not string cause)
        {
            return record;
        }

        return record with { Event = new TaskCancelled(end.Task, new TaskReason.Dropped(cause)) };
    }
}

/// <summary>A period in which an agent leads a group.</summary>
/// <param name="Group">The group in words, such as <c>the formation</c>.</param>
/// <param name="Leader">The agent that leads.</param>
/// <param name="Term">The number of its term, from 1.</param>
/// <param name="From">The start of the term.</param>
/// <param name="Until">The end of the term, exclusive; <see cref="SimTime.Never"/> if the term has not ended.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record GroupLead(string Group, AgentId Leader, int Term, SimTime From, SimTime Until);

using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>
/// What a kind adds to the account of a run, from which explanations, exports, <c>replay</c> and the page take their
/// facts. It reads stored events, and cannot affect a run. Activities come from an <see cref="IActivitySource"/>.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public class KindAccount
{
    /// <summary>The terms of agents that lead a group without a role of the kernel, in order of their start.</summary>
    public virtual IReadOnlyList<GroupLead> Leads => [];

    /// <summary>Reads the next event.</summary>
    public virtual void OnEvent(in EventRecord record)
    {
    }

    /// <summary>Why a task that the last event has completed or cancelled was dropped from the plan; null if it was
    /// not. <see cref="Metrics.SummaryRules.Dropped"/> must count the same tasks.</summary>
    public virtual string? WhyDropped(TaskId task) => null;

    /// <summary>Reads the next event, and returns it as reports show it: a dropped task is never done.</summary>
    internal EventRecord Read(in EventRecord record)
    {
        OnEvent(record);
        if (record.Event is not (TaskEvent end and (TaskCompleted or TaskCancelled))
            || WhyDropped(end.Task) is not string cause)
        {
            return record;
        }

        return record with { Event = new TaskCancelled(end.Task, Reason.OfDrop(cause)) };
    }
}

/// <summary>A time in which an agent leads a group.</summary>
/// <param name="Group">The group in words, such as <c>the formation</c>.</param>
/// <param name="Leader">The agent that leads.</param>
/// <param name="Term">The number of its term, from 1.</param>
/// <param name="From">The first instant.</param>
/// <param name="Until">The first instant after it; <see cref="SimTime.Never"/> if it has not ended.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record GroupLead(string Group, AgentId Leader, int Term, SimTime From, SimTime Until);

using TaskSwarm.Crews.Lots;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Passes;

/// <summary>The time of a session of passes. It ends after its steps or at its deadline.</summary>
/// <param name="From">When it begins.</param>
/// <param name="Until">No step begins later.</param>
/// <param name="Steps">The most steps.</param>
/// <param name="Arrival">The longest time that a message takes.</param>
/// <param name="Lead">The share of the session that a pass of all tasks takes at most.</param>
internal sealed record PassSchedule(SimTime From, SimTime Until, int Steps, SimDuration Arrival, double Lead)
{
    /// <summary>The share of the mean duration of a task that a session may take while work is under way, unless one
    /// pass takes longer.</summary>
    private const double TimeShare = 0.02;

    /// <summary>A session has steps for so many passes of all tasks in a row, but no more than the most, unless one
    /// pass needs them.</summary>
    private const int PassesInRow = 25, PassesInRowAtWork = 6, MaxSteps = 1000;

    /// <summary>The steps besides those of a pass: the opening, and a reserve.</summary>
    private const int OtherSteps = 2;

    /// <summary>A step on a lossy network takes about so many round trips.</summary>
    private const int LossyStep = 3;

    /// <summary>The messages in a row for the last step, and for handing a task over.</summary>
    private const int MessagesToClose = 6;

    /// <summary>When its awards will have arrived.</summary>
    public SimTime HandedOver => Until + (Arrival * MessagesToClose);

    /// <param name="crew">What the dispatcher knows.</param>
    /// <param name="tasks">The number of tasks.</param>
    /// <param name="context">The dispatcher's context.</param>
    /// <param name="arrival">The longest time that a message takes.</param>
    /// <param name="airtime">The time for sending a short call to each worker.</param>
    /// <param name="window">The time before the opening.</param>
    public static PassSchedule Of(
        CrewState crew, int tasks, AgentContext context, SimDuration arrival, SimDuration airtime,
        PlanningWindow window)
    {
        SimTime now = context.Now;
        double step = 2 * (arrival + airtime).Seconds * (context.IsNetworkLossy ? LossyStep : 1);
        SimTime beforeOpening = window.Begin(context) - (arrival * MessagesToClose);
        double planning = (beforeOpening - now).Seconds;
        int pass = tasks + OtherSteps;
        int steps = Math.Max(pass, Math.Min(pass * (planning > 0 ? PassesInRow : PassesInRowAtWork), MaxSteps));

        // A session that ends before the opening can move all tasks, however long it takes.
        double atWork = Math.Clamp(TimeShare * crew.Tasks.Objective.MeanSeconds, pass * step, steps * step);
        SimTime until = planning >= pass * step
            ? SimTime.Max(window.Limited(now, beforeOpening), now + SimDuration.FromSeconds(pass * step))
            : now + SimDuration.FromSeconds(atWork);
        double lead = Math.Max((double)pass / steps, pass * step / (until - now).Seconds);
        return new PassSchedule(now, until, steps, arrival, lead);
    }

    /// <summary>From 0 to 1.</summary>
    public double ProgressAt(int steps, SimTime now) =>
        Math.Min(1, Math.Max((double)steps / Steps, (now - From).Micros / Math.Max(1.0, (Until - From).Micros)));
}

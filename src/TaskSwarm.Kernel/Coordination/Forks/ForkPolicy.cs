using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Forks;

/// <summary>
/// What forks may change in a kind of scenario; see <see cref="Simulation.Forks"/>. A fork builds the changed scenario
/// and copies the state of the run into its agents and readers, so a value that they read from the scenario changes by
/// itself. A policy is needed only to refuse changes, or to tell agents of them.
/// </summary>
/// <remarks>A policy belongs to one scenario. It is only ever compared with a policy of its own type. A single field
/// that must not change needs no policy: its attribute can say that it is fixed at the start.
/// <para>If leaving out an optional section means the same as giving it with all its defaults, declare the section with
/// <c>Default = "{}"</c>, so that a fork treats the two alike.</para>
/// <para>In the shipped kinds, every agent knows at once of a task that a fork changes or cancels, even one that is cut
/// off from the network. A task that a fork adds arrives at the leader. In a fleet, each vehicle returns the orders
/// that have changed or no longer fit into its route, but delivers the loads that it has aboard. New speeds and prices
/// apply at once, and a new travel matrix from the vehicle's next drive between two stops. In a crew, the dispatcher
/// reallocates all tasks that have not begun. A task that is under way keeps its price. The rest of it is done at the
/// agent's new speed, unless a team works on it. A changed product or job template applies to the tasks that are still
/// to be created from it.</para>
/// </remarks>
public abstract class ForkPolicy
{
    /// <summary>
    /// The lists to which a fork may add agents and tasks, and from which it may remove them; null if a fork must keep
    /// the same agents. If there are lists, leaders must keep journals, and <see cref="Compare"/> must inform the
    /// leaders of changes.
    /// </summary>
    public virtual ForkLists? Lists => null;

    /// <summary>The changes that the agents could not follow once they have started. Only a new fork is checked, before
    /// its run is read, so stored forks open as they are.</summary>
    /// <param name="parent">The policy of the scenario before the fork.</param>
    /// <param name="at">The time of the fork, after the start.</param>
    public virtual IEnumerable<ForkLimit> LimitsBrokenSince(ForkPolicy parent, SimTime at) => [];

    /// <summary>
    /// What this scenario changes for the agents of a run; null if it changes nothing that is in their state.
    /// </summary>
    /// <exception cref="InvalidOperationException">It changes the past; see
    /// <see cref="ForkPoint.ChangeOfPast(string)"/>.</exception>
    public virtual Revision? Compare(ForkPoint fork) => null;

    /// <summary>
    /// Lets the fork's readers close their accounts of the past under the earlier scenario. Called once they have the
    /// state of the parent's readers.
    /// </summary>
    /// <exception cref="InvalidOperationException">The fork changes what they have read.</exception>
    public virtual void TakeOver(ForkPoint fork, IReadOnlyList<IRunReader> readers)
    {
    }

    /// <summary>
    /// Gives new readers all earlier scenarios, so that they price past events by the scenario in force at the time. In
    /// a kind with <see cref="Lists"/> it is called whenever readers are created, also for a stored fork.
    /// </summary>
    /// <param name="readers">The readers of the kind.</param>
    /// <param name="past">The earlier scenarios, oldest first, each with the time until which it held.</param>
    public virtual void Inform(
        IReadOnlyList<IRunReader> readers, IReadOnlyList<(SimTime Until, ForkPolicy Policy)> past)
    {
    }
}

/// <summary>A change that a fork may not make.</summary>
/// <param name="Path">The field of the scenario file, such as <c>drones.start</c>.</param>
/// <param name="Reason">Completes the sentence "expected none, because ...".</param>
public sealed record ForkLimit(string Path, string Reason);

/// <summary>The keys of a kind's lists in scenario files.</summary>
/// <param name="Agents">The key of the list of agents.</param>
/// <param name="Tasks">The key of the list of tasks.</param>
public sealed record ForkLists(string Agents, string Tasks);

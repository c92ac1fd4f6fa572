using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>
/// Derives the changes of a <see cref="Scene"/> from the events of a run. It reads stored runs that are watched, and
/// cannot affect a run.
/// </summary>
public interface ISceneReader
{
    /// <summary>Areas that follow from the events so far, such as ground that no drone has seen.</summary>
    IEnumerable<SceneArea> Areas => [];

    /// <summary>States how things are at time 0.</summary>
    void OnStart(ISceneChanges changes)
    {
    }

    /// <summary>Reads the next event.</summary>
    void OnEvent(in EventRecord record, ISceneChanges changes);

    /// <summary>Reads the next <see cref="IDataMessage"/> that was sent. Of more than a million messages,
    /// only a part is read.</summary>
    void OnDataSent(AgentId sender, SimTime at, ISceneChanges changes)
    {
    }
}

/// <summary>
/// What changes in a <see cref="Scene"/>. Each statement holds from its time on, and replaces what was stated about
/// later times.
/// </summary>
public interface ISceneChanges
{
    /// <summary>States what an agent does beside the work on its tasks.</summary>
    void SetActivity(AgentId agent, SimTime from, AgentActivity activity);

    /// <summary>States how fast the traffic on a road is.</summary>
    /// <param name="road">Its index in <see cref="Scene.Roads"/>.</param>
    /// <param name="from">The first instant.</param>
    /// <param name="share">Mean speed divided by the speed limit, 0 to 1; null for an empty road.</param>
    void SetSpeed(int road, SimTime from, double? share);

    /// <summary>States what the signal at the end of a lane shows.</summary>
    /// <param name="road">Its index in <see cref="Scene.Roads"/>.</param>
    /// <param name="lane">The lane, from the left and from 0.</param>
    /// <param name="from">The first instant.</param>
    /// <param name="aspect">What it shows.</param>
    void SetSignal(int road, int lane, SimTime from, SignalAspect aspect);
}

/// <summary>What an agent does beside the work on its tasks.</summary>
public enum AgentActivity
{
    /// <summary>Nothing: it is idle unless it works on a task.</summary>
    None,

    /// <summary>It is at work, also without a task.</summary>
    Busy,

    /// <summary>It is not yet or no longer there, and is neither drawn nor counted.</summary>
    Absent,
}

/// <summary>What a traffic signal shows.</summary>
public enum SignalAspect
{
    /// <summary>Nothing: it is dark, or there is none.</summary>
    Dark,

    /// <summary>Stop.</summary>
    Red,

    /// <summary>Green has ended.</summary>
    Yellow,

    /// <summary>Go.</summary>
    Green,
}

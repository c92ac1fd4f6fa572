using System.Diagnostics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Actors;

/// <summary>Limits a run to a multiple of real time, so that participants outside it can take part.</summary>
/// <param name="speed">Simulated seconds in a second.</param>
/// <param name="start">The simulated time at which the run starts or resumes.</param>
/// <param name="outside">The participants' access to the agents' actors; null if there is none.</param>
internal sealed class RealTimePacer(double speed, SimTime start, RunActors? outside = null)
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromMilliseconds(50);

    private readonly long _begun = Stopwatch.GetTimestamp();

    /// <summary>The simulated time that corresponds to the current wall-clock time.</summary>
    public SimTime Now => start + SimDuration.FromSeconds(Stopwatch.GetElapsedTime(_begun).TotalSeconds * speed);

    /// <summary>Waits between windows until the next event is due in wall-clock time. Messages to the actors may add an
    /// earlier event meanwhile.</summary>
    public void Await(RunCore run, ActorTree? actors, CancellationToken cancellation)
    {
        while (!cancellation.IsCancellationRequested)
        {
            actors?.Process();
            bool isOver = outside is { AreAwaited: true } ? run.Termination.HasEnded : run.IsOver;
            double left = isOver ? 0 : (SimTime.Min(run.NextEvent, run.Simulation.End) - Now).Seconds / speed;
            if (left <= 0)
            {
                return;
            }

            cancellation.WaitHandle.WaitOne(left < MaxWait.TotalSeconds ? TimeSpan.FromSeconds(left) : MaxWait);
        }
    }
}

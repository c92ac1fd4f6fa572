using Akka.Actor;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Actors;

/// <summary>
/// Runs each agent as an Akka actor below the supervisor of its squad. Workers execute the regions in parallel and hand
/// the actors their turns. Workers, regions and actors affect speed only: the digest equals that of
/// <see cref="SequentialHost"/>.
/// </summary>
internal static class ActorHost
{
    private const int MaxRegions = 4096;

    /// <summary>Executes a run.</summary>
    /// <param name="run">The run, partitioned into regions; it must not have been started.</param>
    /// <param name="options">Host options.</param>
    /// <param name="cancellation">Ends the run after a window, or in a strategy's computation.</param>
    /// <exception cref="ActorRuntimeException">The runtime itself failed, or <see cref="ActorHostOptions.System"/> was
    /// terminated before the run had ended.</exception>
    public static RunResult Run(
        RunCore run, ActorHostOptions? options = null, CancellationToken cancellation = default)
    {
        // The processes of a distributed run stop together, as their exchange decides.
        if (!run.IsWhole)
        {
            return CarryPart(run, options)!;
        }

        ShutdownSignal? host = options?.System is ActorSystem system ? ShutdownSignal.Of(system) : null;
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation, host?.Token ?? default);
        run.Stopping = stop.Token;
        try
        {
            host?.ThrowIfEnded();
            return Carry(run, options, host, stop.Token)!;
        }
        catch (HostEndedException ended)
        {
            // An application that shuts down may cancel its run and then terminate the actor system without waiting.
            // That is an interruption, not an error.
            return cancellation.IsCancellationRequested ? run.Finish(interrupted: true) : throw Interrupted(run, ended);
        }
    }

    /// <summary>Executes this process's regions of a distributed run.</summary>
    /// <returns>The result; null if the run was paused, or if another process commits it.</returns>
    /// <exception cref="ActorRuntimeException">The actor runtime failed; with an inner
    /// <see cref="WindowExchangeException"/>, another process was lost.</exception>
    public static RunResult? CarryPart(RunCore run, ActorHostOptions? options = null)
    {
        try
        {
            return Carry(run, options, host: null, default);
        }
        catch (HostEndedException ended)
        {
            throw Interrupted(run, ended);
        }
    }

    /// <summary>Starts an actor system for <see cref="ActorHostOptions.System"/>, which several runs can share. It is
    /// minimal, and ends only when its owner terminates it.</summary>
    /// <param name="options">The log; nothing else is used.</param>
    public static ActorSystem StartSystem(ActorHostOptions options) => RunActorSystem.Start(options);

    private static ActorRuntimeException Interrupted(RunCore run, HostEndedException ended) =>
        new($"The run was interrupted at {run.Progress.Now}: {ended.Message}.", ended);

    private static RunResult? Carry(
        RunCore run, ActorHostOptions? options, ShutdownSignal? host, CancellationToken cancellation)
    {
        options ??= new ActorHostOptions();
        if (options.Workers is < 1 or > ActorHostOptions.MaxWorkers)
        {
            throw new ArgumentOutOfRangeException(
                nameof(options), options.Workers, $"Workers must be from 1 to {ActorHostOptions.MaxWorkers}.");
        }

        if (run.Regions.Count > MaxRegions)
        {
            throw new ArgumentOutOfRangeException(
                nameof(run), run.Regions.Count, $"A run has at most {MaxRegions} regions.");
        }

        RealTimePacer? pace = options.Pace is double speed ? new RealTimePacer(speed, run.Now, options.Actors) : null;
        using ActorTree? actors = options.HasActors ? new ActorTree(run, options, pace) : null;
        using var workers = new RegionThreadPool(run, options, actors);
        options.Actors?.Set(actors ?? throw new ArgumentException("The agents have no actors.", nameof(options)));
        return new RunLoop(run, workers, actors, pace, cancellation) { Host = host }.Execute();
    }
}

/// <summary>Options of the actor host; none of them affects the result of a run.</summary>
internal sealed record ActorHostOptions
{
    /// <summary>Maximum number of workers.</summary>
    public const int MaxWorkers = 1024;

    /// <summary>Whether each agent is an Akka actor. Without actors the same workers call the agents directly, which
    /// takes less time and memory.</summary>
    public bool HasActors { get; init; } = true;

    /// <summary>
    /// The actor system in which the agents live. If null, runs share one system for the process, but a run with a
    /// <see cref="Log"/> gets its own. Terminating the given system ends the run, even a run without actors.
    /// </summary>
    public ActorSystem? System { get; init; }

    /// <summary>Gives the agents' actors to participants outside the run; null: there are none.</summary>
    public RunActors? Actors { get; init; }

    /// <summary>Maximum simulated seconds per real second; null: no limit. Messages from outside then arrive
    /// at the simulated time that the clock has reached.</summary>
    public double? Pace { get; init; }

    /// <summary>Threads that execute regions, 1 to <see cref="MaxWorkers"/>; default: one per core.</summary>
    public int Workers { get; init; } = Math.Min(Environment.ProcessorCount, MaxWorkers);

    /// <summary>Whether an idle worker spins before it sleeps. Turn it off if the worker waits for another process that
    /// needs the same cores.</summary>
    public bool Spins { get; init; } = true;

    /// <summary>Whether the host adapts the number of regions: one region while a single thread is faster, and
    /// otherwise one or more for each worker. The run should then begin with one region.</summary>
    public bool AdaptsRegions { get; init; }

    /// <summary>The run's name in actor paths: <c>/user/runs/NAME</c>.</summary>
    public string RunName { get; init; } = "run";

    /// <summary>Receives the actor system's log, on any thread; null: discarded.</summary>
    public Action<HostLogEntry>? Log { get; init; }

    /// <summary>Minimum severity passed to <see cref="Log"/>.</summary>
    public HostLogLevel LogLevel { get; init; } = HostLogLevel.Warning;

    /// <summary>Test hook: called with the actor system before the run's actors are created.</summary>
    internal Action<ActorSystem>? OnSystem { get; init; }
}

/// <summary>The actor runtime failed or was terminated; the run was aborted and has no valid result.</summary>
public sealed class ActorRuntimeException(string message, Exception? cause = null) : Exception(message, cause);

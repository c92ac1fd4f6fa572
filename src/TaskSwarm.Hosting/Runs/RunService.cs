using System.Diagnostics;
using Akka.Actor;
using Serilog;
using Serilog.Core;
using Serilog.Events;
using TaskSwarm.Actors;
using TaskSwarm.Hosting.Answers;
using TaskSwarm.Hosting.Telemetry;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Hosting.Runs;

/// <summary>Executes simulations on a host, and logs their start and outcome.</summary>
internal sealed class RunService(ILogger log)
{
    /// <summary>Executes a run without storing it.</summary>
    public RecordedRun Run(Simulation simulation, RunRequest request)
    {
        long begun = Stopwatch.GetTimestamp();
        using var outside = new OutsideSession(request.Outside, new AnswerShelf());
        var run = RunCore.AtStart(simulation, request.Host.FirstRegions, request.Host.Carrier is not null);
        run.Door = outside.DoorFor(simulation);
        RunResult result = Carry(run, request, request.Cancellation);
        if (result.Outcome == RunOutcome.Completed)
        {
            outside.WarnOfUnusedRules();
        }

        return new RecordedRun(null, request.EndingOf(result, begun));
    }

    /// <summary>Executes a run that a user has asked for, and logs its events under its id.</summary>
    public RunResult Carry(RunCore run, RunRequest request, CancellationToken cancellation)
    {
        ILogger named = RunLog.Of(log, request.Spec.Id);
        RunEventLog.Attach(run, named);
        return new RunService(named).Carry(run, request.Host, request.Started, cancellation);
    }

    /// <summary>Executes a new or restored run to its end. It calls <paramref name="started"/> once, before the first
    /// window, and is cancelled between two windows.</summary>
    public RunResult Carry(
        RunCore run, HostSettings settings, Action<RunProgress> started, CancellationToken cancellation)
    {
        Simulation simulation = run.Simulation;
        log.Information(
            "Running {Scenario} ({Kind}) with seed {Seed} and strategy {Strategy}: {Agents} agents in {Regions} "
            + "regions on {Workers} workers, host {Host}",
            simulation.Name, simulation.Kind, simulation.Seed, simulation.Strategy, simulation.Agents.Count,
            settings.Regions, settings.Workers, settings.Host);
        started(run.Progress);
        RunResult result = settings.Carrier is not null
            ? settings.Carrier(run, started, cancellation)
            : Watched(run, settings, cancellation);
        var clock = RunClock.Of(simulation);
        log.ForContext("SimulatedSeconds", result.SimulatedTime.Seconds).Information(
            "{Scenario} ended at {End}: {Outcome} ({Reason}), {Events} events, digest {Digest}",
            simulation.Name, clock.LabelOf(result.SimulatedTime), RunVerdict.Of(result).State, result.EndReason,
            result.Events, result.Digest);
        if (result.Failure is RunFailure failure)
        {
            string at = clock.LabelOf(failure.Time);
            RunLog.WriteFailure(log, $"{failure.Agent} at {at} on {failure.Event}: {failure.Message}", failure.Details);
        }

        return result;
    }

    private RunResult Watched(RunCore run, HostSettings settings, CancellationToken cancellation)
    {
        using Activity? span = RunSpan.Begin(run.Simulation);
        var negotiations = new NegotiationSpans();
        run.Observer = RunTelemetry.IsWanted ? new RunTelemetry(span?.Context ?? default, negotiations, null) : null;
        RunResult result = settings.Host == HostKind.Sequential
            ? SequentialHost.Run(run, cancellation)
            : OnActorHost(run, settings, cancellation);
        negotiations.End();
        RunSpan.Finish(span, result);
        return result;
    }

    /// <summary>An application that ends its actor system interrupts the run, which can then be resumed.</summary>
    private RunResult OnActorHost(RunCore run, HostSettings settings, CancellationToken cancellation)
    {
        try
        {
            return ActorHost.Run(run, Options(run.Simulation, settings), cancellation);
        }
        catch (ActorRuntimeException e) when (e.InnerException is HostEndedException ended)
        {
            return run.Finish(interrupted: true) with { EndReason = ended.Message };
        }
    }

    /// <summary>The options of an actor system that writes to a log.</summary>
    public static ActorHostOptions LoggedTo(ILogger log) => new()
    {
        Log = log.IsEnabled(LogEventLevel.Fatal) ? entry => AkkaLog.Write(log, entry) : null,
        LogLevel = AkkaLog.LevelOf(log),
    };

    private ActorHostOptions Options(Simulation simulation, HostSettings settings) => LoggedTo(log) with
    {
        HasActors = settings.Host == HostKind.Actors,
        System = settings.System?.GetAwaiter().GetResult(),
        Workers = settings.Workers,
        AdaptsRegions = settings.AdaptsRegions,
        RunName = simulation.Name,
        Actors = settings.Actors,
        Pace = settings.Pace,
    };
}

/// <summary>How a run is executed. These settings affect only the speed, never the result.</summary>
/// <param name="Host">The host.</param>
/// <param name="Workers">Worker threads for agents, from 1 to <see cref="MaxWorkers"/>; one for the sequential
/// host.</param>
/// <param name="Regions">Number of regions of agents, from 1 to <see cref="MaxRegions"/>; usually one for each worker,
/// since messages between regions cost more than others.</param>
internal sealed record HostSettings(HostKind Host, int Workers, int Regions)
{
    /// <summary>Executes a run in place of this process's hosts; null for none. Its arguments are the run, a callback
    /// for progress, and a token that stops the run between two windows.</summary>
    public Func<RunCore, Action<RunProgress>, CancellationToken, RunResult>? Carrier { get; init; }

    /// <summary>Where a cluster has executed the agents, in order of time; null without one. The <see cref="Carrier"/>
    /// adds to it.</summary>
    public IReadOnlyList<NodePlacement>? Placements { get; init; }

    /// <summary>The actor system in which the agents live; null: one of the run's own.</summary>
    public Task<ActorSystem>? System { get; private init; }

    /// <summary>Gives the agents' actors to participants outside the run; null: there are none.</summary>
    public RunActors? Actors { get; init; }

    /// <summary>How many simulated seconds pass in a second at most; null: no limit.</summary>
    public double? Pace { get; init; }

    /// <summary>These settings with an actor system. If none is given, one starts in the background, while a run is
    /// prepared, and lasts as long as the process.</summary>
    /// <param name="log">Receives the log of a new system.</param>
    /// <param name="outside">The actor system and the participants of the program that embeds this one; null: there are
    /// none.</param>
    public HostSettings Started(Task<Logger> log, OutsideActors? outside)
    {
        Task<ActorSystem>? given = outside?.System is ActorSystem system ? Task.FromResult(system) : null;
        if (Host != HostKind.Actors)
        {
            return this with { System = given };
        }

        return this with
        {
            Actors = outside?.Agents,
            System = given ?? Task.Run(async () => ActorHost.StartSystem(RunService.LoggedTo(await log))),
        };
    }

    /// <summary>Whether the host uses fewer regions while that is faster: if nobody has chosen their number.</summary>
    public bool AdaptsRegions { get; init; }

    /// <summary>The number of regions with which a run begins.</summary>
    public int FirstRegions => AdaptsRegions ? 1 : Regions;

    /// <summary>Above the number of processors of any supported machine.</summary>
    public const int MaxWorkers = 1024;

    /// <summary>Each region has its own queue; more regions only cost memory.</summary>
    public const int MaxRegions = 4096;
}

/// <summary>How a program that embeds this one takes part in runs.</summary>
/// <param name="System">The actor system in which agents live; null: one that the program starts.</param>
/// <param name="Agents">Receives the agents' actors.</param>
internal sealed record OutsideActors(ActorSystem? System, RunActors Agents);

/// <summary>The hosts. All of them produce the same digest; they differ in speed.</summary>
internal enum HostKind
{
    /// <summary>Threads, and an Akka actor for each agent that crashed: only in runs that the first releases
    /// stored.</summary>
    FormerActors,

    /// <summary>One loop on one thread, without Akka: the reference for the other hosts.</summary>
    Sequential,

    /// <summary>The threads of <see cref="Actors"/> without actors: faster, in less memory.</summary>
    Threads,

    /// <summary>Each agent is an Akka actor below the supervisor of its squad; several threads execute the
    /// regions.</summary>
    Actors,
}

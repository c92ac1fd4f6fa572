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
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Hosting.Runs;

/// <summary>Executes simulations on a host, and logs their start and outcome.</summary>
internal sealed class RunService(ILogger log)
{
    /// <summary>Executes a run without storing it.</summary>
    public RecordedRun Run(Simulation simulation, RunRequest request)
    {
        long begun = Stopwatch.GetTimestamp();
        using var outside = new ResponderSession(request.Outside, new ResponseCache());
        var run = RunCore.AtStart(simulation, request.Host.FirstRegions, request.Host.Carrier is not null);
        run.Gateway = outside.GatewayFor(simulation);
        RunResult result = Carry(run, request, request.Cancellation);
        if (result.Outcome == RunOutcome.Completed)
        {
            outside.WarnOfUnusedRules();
        }

        return new RecordedRun(null, request.EndingOf(result, begun));
    }

    /// <summary>Executes a run that a user has requested, and logs the run's events with the run's id.</summary>
    public RunResult Carry(RunCore run, RunRequest request, CancellationToken cancellation)
    {
        ILogger named = LoggingSetup.Of(log, request.Spec.Id);
        RunEventLog.Attach(run, named);
        return new RunService(named).Carry(run, request.Host, request.Started, cancellation);
    }

    /// <summary>Executes a new or restored run to its end. <paramref name="started"/> is called once, before the first
    /// window. Cancellation takes effect between two windows.</summary>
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
            : RunWithTelemetry(run, settings, cancellation);
        var clock = SimTimeFormatter.Of(simulation);
        log.ForContext("SimulatedSeconds", result.SimulatedTime.Seconds).Information(
            "{Scenario} ended at {End}: {Outcome} ({Reason}), {Events} events, digest {Digest}",
            simulation.Name, clock.LabelOf(result.SimulatedTime), RunVerdict.Of(result).State, result.EndReason,
            result.Events, result.Digest);
        if (result.Failure is RunFailure failure)
        {
            string at = clock.LabelOf(failure.Time);
            LoggingSetup.WriteFailure(
                log, $"{failure.Agent} at {at} on {failure.Event}: {failure.Message}", failure.Details);
        }

        return result;
    }

    private RunResult RunWithTelemetry(RunCore run, HostSettings settings, CancellationToken cancellation)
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

    /// <summary>Executes a run on the actor host. If the application terminates its actor system, the run is
    /// interrupted and can be resumed.</summary>
    private RunResult OnActorHost(RunCore run, HostSettings settings, CancellationToken cancellation)
    {
        try
        {
            return ActorHost.Run(run, Options(run.Simulation, settings), cancellation);
        }
        catch (ActorRuntimeException e) when (e.InnerException is HostEndedException ended)
        {
            return run.Finish(interrupted: true) with { Ending = Reason.FromText(ended.Message) };
        }
    }

    /// <summary>The options of an actor system that writes to a log.</summary>
    public static ActorHostOptions LoggedTo(ILogger log) => new()
    {
        Log = log.IsEnabled(LogEventLevel.Fatal) ? entry => AkkaLogForwarder.Write(log, entry) : null,
        LogLevel = AkkaLogForwarder.LevelOf(log),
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
    /// <summary>A replacement for this process's hosts, which executes the run on a cluster; null for a local run. Its
    /// arguments are the run, a progress callback, and a token that stops the run between two windows.</summary>
    public Func<RunCore, Action<RunProgress>, CancellationToken, RunResult>? Carrier { get; init; }

    /// <summary>The assignments of agents to cluster nodes, in order of time; null without a cluster. The
    /// <see cref="Carrier"/> appends to the list.</summary>
    public IReadOnlyList<NodePlacement>? Placements { get; init; }

    /// <summary>The actor system that hosts the agents; null if the run creates its own.</summary>
    public Task<ActorSystem>? System { get; private init; }

    /// <summary>Exposes the agents' actors to participants outside the run; null if there are no such participants.
    /// </summary>
    public RunActors? Actors { get; init; }

    /// <summary>The maximum number of simulated seconds per real second; null for no limit.</summary>
    public double? Pace { get; init; }

    /// <summary>Returns these settings with an actor system. If the host needs a system and none is given, one is
    /// started in the background while the run is prepared, and lives as long as the process.</summary>
    /// <param name="log">Receives the log of a new system.</param>
    /// <param name="outside">The actor system and the participants of the program that embeds this one; null: there are
    /// none.</param>
    public HostSettings Started(Task<Logger> log, SharedActorSetup? outside)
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

    /// <summary>Whether the host may use fewer regions while that is faster; true if the user has not set the number of
    /// regions.</summary>
    public bool AdaptsRegions { get; init; }

    /// <summary>The number of regions with which a run begins.</summary>
    public int FirstRegions => AdaptsRegions ? 1 : Regions;

    /// <summary>The limit on worker threads; higher than the processor count of any supported machine.</summary>
    public const int MaxWorkers = 1024;

    /// <summary>The limit on regions. Each region has its own queue, so more regions would only cost memory.</summary>
    public const int MaxRegions = 4096;
}

/// <summary>The actor system and the agents' actors that an embedding program shares with its runs.</summary>
/// <param name="System">The actor system that hosts the agents; null to let TaskSwarm start one.</param>
/// <param name="Agents">Receives the agents' actors.</param>
internal sealed record SharedActorSetup(ActorSystem? System, RunActors Agents);

/// <summary>The ways to execute a run. All hosts produce the same digest; they differ in speed.</summary>
internal enum HostKind
{
    /// <summary>A former host: threads, plus an Akka actor for each crashed agent. It appears only in runs stored by
    /// the first releases.</summary>
    FormerActors,

    /// <summary>One loop on one thread, without Akka: the reference for the other hosts.</summary>
    Sequential,

    /// <summary>Several threads as with <see cref="Actors"/>, but without actors; faster, and uses less memory.
    /// </summary>
    Threads,

    /// <summary>Each agent is an Akka actor below the supervisor of its squad; several threads execute the
    /// regions.</summary>
    Actors,
}

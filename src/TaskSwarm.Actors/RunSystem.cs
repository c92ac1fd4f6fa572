using System.Globalization;
using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Dispatch.SysMsg;

namespace TaskSwarm.Actors;

internal sealed class RunSystem
{
    private const string RunsName = "runs";

    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(5);

    /// <summary>For runs that name no system and want no log: starting and ending one takes longer than a small run.
    /// </summary>
    private static readonly Lazy<ActorSystem> Shared = new(static () => Start(new ActorHostOptions()));

    private static readonly Lock Adding = new();

    private readonly Owner _owner;

    private RunSystem(ActorSystem system, Owner owner)
    {
        System = (ActorSystemImpl)system;
        _owner = owner;
        Runs = RunsOf(System);
    }

    private enum Owner
    {
        User,
        Process,
        Run,
    }

    public ActorSystemImpl System { get; }

    /// <summary>The parent of all runs, <c>/user/runs</c>.</summary>
    public LocalActorRef Runs { get; }

    /// <summary>The actor system that the options name, or else a new one.</summary>
    public static RunSystem Of(ActorHostOptions options)
    {
        Owner owner = Owner.Run;
        if (options.System is not null)
        {
            owner = Owner.User;
        }
        else if (options.Log is null)
        {
            owner = Owner.Process;
        }

        ActorSystem system = options.System ?? (owner == Owner.Process ? Shared.Value : Start(options));
        options.OnSystem?.Invoke(system);
        return new RunSystem(system, owner);
    }

    /// <summary>Starts a minimal actor system: only supervision uses its threads.</summary>
    public static ActorSystem Start(ActorHostOptions options)
    {
        string loggers = options.Log is null ? string.Empty : $"\"{typeof(LogBridge).AssemblyQualifiedName}\"";
        string level = options.Log is null ? "OFF" : Enum.GetName(options.LogLevel)?.ToUpperInvariant() ?? "ERROR";
        Config config = ConfigurationFactory.ParseString($$"""
            akka {
              stdout-loglevel = OFF
              loglevel = {{level}}
              loggers = [{{loggers}}]
              log-dead-letters = off
              log-dead-letters-during-shutdown = off
              # The host ends the system itself; a hook for the end of the process would keep it in memory until then.
              coordinated-shutdown.run-by-clr-shutdown-hook = off
              coordinated-shutdown.exit-clr = off
            }
            """);
        BootstrapSetup bootstrap = BootstrapSetup.Create().WithConfig(config);
        return ActorSystem.Create("taskswarm", options.Log is null
            ? ActorSystemSetup.Create(bootstrap)
            : bootstrap.And(new LogBridgeSetup(options.Log)));
    }

    /// <summary>Creates the actor of a run; if its name is taken, a number is appended.</summary>
    public LocalActorRef AddRun(string name, Func<ActorPath, LocalActorRef> create)
    {
        string element = PathElement.Of(name);
        for (int number = 2; ; number++)
        {
            try
            {
                return Runs.AddChild(element, create);
            }
            catch (InvalidActorNameException)
            {
                element = string.Create(CultureInfo.InvariantCulture, $"{PathElement.Of(name)}-{number}");
            }
        }
    }

    /// <summary>Ends a run's actors, and a system of the run's own, after its log has been forwarded.</summary>
    public void End(LocalActorRef run, HostDispatcher dispatcher)
    {
        if (_owner == Owner.User)
        {
            run.Stop();
            dispatcher.Process();
        }
        else
        {
            // Nobody watches these actors, so they need not be stopped one by one.
            Runs.SendSystemMessage(new DeathWatchNotification(run, existenceConfirmed: true, addressTerminated: false));
        }

        if (System.Settings.Setup.Get<LogBridgeSetup>().HasValue)
        {
            // A terminating actor system drops unread entries. A blocked log receiver must not prevent the shutdown.
            var end = new LogEnd();
            System.EventStream.Publish(end);
            end.Reached.Task.Wait(StopTimeout);
        }

        if (_owner == Owner.Run)
        {
            System.Terminate().GetAwaiter().GetResult();
            System.Dispose();
        }
    }

    private static LocalActorRef RunsOf(ActorSystemImpl system)
    {
        var guardian = (LocalActorRef)system.Guardian;

        // Akka adds a child in two steps; between them, another run would find the name taken but no actor.
        using Lock.Scope scope = Adding.EnterScope();
        try
        {
            return guardian.AddChild(RunsName, path => new LocalActorRef(
                system, ActorProps.Of(static () => new RunsActor()), system.Dispatchers.DefaultGlobalDispatcher,
                new LazyMailbox(), guardian, path));
        }
        catch (InvalidActorNameException)
        {
            return (LocalActorRef)guardian.GetSingleChild(RunsName);
        }
    }
}

internal sealed class RunsActor : ActorBase
{
    protected override SupervisorStrategy SupervisorStrategy() =>
        new OneForOneStrategy(static _ => Directive.Stop, loggingEnabled: false);

    protected override bool Receive(object message) => false;
}

/// <summary>Creation of actors without the look-ups that Akka makes for each: a run has very many.</summary>
internal static class ActorProps
{
    public static Props Of<TActor>(Func<TActor> create)
        where TActor : ActorBase => Props.CreateBy(new Producer<TActor>(create));

    /// <summary>Creates a child of a supervisor.</summary>
    /// <exception cref="InvalidActorNameException">There is a child of this name.</exception>
    public static LocalActorRef AddChild(this LocalActorRef parent, string name, Func<ActorPath, LocalActorRef> create)
    {
        parent.Cell.ReserveChild(name);
        LocalActorRef child = create(new ChildActorPath(parent.Path, name, uid: 1));
        parent.Cell.InitChild(child);
        child.Start();
        return child;
    }

    private sealed class Producer<TActor>(Func<TActor> create) : IIndirectActorProducer
        where TActor : ActorBase
    {
        public Type ActorType => typeof(TActor);

        public ActorBase Produce() => create();

        public void Release(ActorBase actor)
        {
        }
    }
}

using System.ComponentModel;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Event;

namespace TaskSwarm.Actors;

/// <summary>
/// Akka logger that forwards every entry to the receiver in the host options. Akka creates it by name.
/// </summary>
internal sealed class LogBridge : ActorBase
{
    private readonly LogBridgeSetup _setup = Context.System.Settings.Setup.Get<LogBridgeSetup>().Value;

    protected override bool Receive(object message)
    {
        switch (message)
        {
            case InitializeLogger:
                _setup.Bridge = Self;
                Sender.Tell(new LoggerInitialized());
                return true;
            case LogFlushMarker end:
                end.Reached.TrySetResult();
                return true;
            case LogEvent entry:
                _setup.Receiver(new HostLogEntry(
                    LevelOf(entry), entry.LogSource, entry.Message?.ToString() ?? string.Empty, entry.Cause));
                return true;
            default:
                return false;
        }
    }

    private static HostLogLevel LevelOf(LogEvent entry) => entry.LogLevel() switch
    {
        LogLevel.DebugLevel => HostLogLevel.Debug,
        LogLevel.InfoLevel => HostLogLevel.Info,
        LogLevel.WarningLevel => HostLogLevel.Warning,
        _ => HostLogLevel.Error,
    };
}

/// <summary>Passes the log receiver to the actor system.</summary>
internal sealed class LogBridgeSetup(Action<HostLogEntry> receiver) : Setup
{
    public Action<HostLogEntry> Receiver => receiver;

    /// <summary>The logger; null unless <c>akka.loggers</c> names it.</summary>
    public IActorRef? Bridge { get; set; }

    /// <summary>Completes when all entries so far have been forwarded; at once if there is no logger.</summary>
    public Task FlushAsync()
    {
        if (Bridge is null)
        {
            return Task.CompletedTask;
        }

        var end = new LogFlushMarker();
        Bridge.Tell(end, ActorRefs.NoSender);
        return end.Reached.Task;
    }
}

/// <summary>End marker of the log: once the logger has received it, all earlier entries have been forwarded.</summary>
internal sealed class LogFlushMarker : INoSerializationVerificationNeeded
{
    /// <summary>Completed by the logger when it has received the marker.</summary>
    public TaskCompletionSource Reached { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
}

/// <summary>One entry of the actor system's log.</summary>
/// <param name="Level">Severity.</param>
/// <param name="Source">The actor or class that wrote it.</param>
/// <param name="Message">The text.</param>
/// <param name="Cause">The exception, if any.</param>
internal readonly record struct HostLogEntry(HostLogLevel Level, string Source, string Message, Exception? Cause);

/// <summary>Severity of a log entry.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum HostLogLevel
{
    /// <summary>Diagnostics: supervision, life cycles.</summary>
    Debug,

    /// <summary>Progress.</summary>
    Info,

    /// <summary>An unexpected condition.</summary>
    Warning,

    /// <summary>A failure.</summary>
    Error,
}

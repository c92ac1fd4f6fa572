using System.Globalization;
using Microsoft.Extensions.Configuration;
using Serilog;
using Serilog.Core;
using Serilog.Events;
using Serilog.Formatting.Compact;
using Serilog.Formatting.Display;
using Serilog.Settings.Configuration;
using TaskSwarm.Actors;

namespace TaskSwarm.Hosting.Telemetry;

/// <summary>Configures logging: short lines on the console, every entry as compact JSON in a file.</summary>
internal static class RunLog
{
    /// <summary>Opens the log, whose console lines go to <paramref name="people"/>.</summary>
    /// <exception cref="LogSetupException">The configuration cannot be read or the file cannot be written.</exception>
    public static Logger Open(LogSettings settings, TextWriter people)
    {
        try
        {
            LoggerConfiguration configuration = Configured(settings.ConfigFile).WriteTo.Sink(
                new LineSink(people, inFull: settings.Level <= LogEventLevel.Debug),
                settings.Level ?? LogEventLevel.Warning);
            if (settings.Level < LogEventLevel.Information)
            {
                configuration.MinimumLevel.Is(settings.Level.Value);
            }

            if (settings.File is string file)
            {
                // The file sink does not report a file that it cannot open, so check it first.
                File.Open(file, FileMode.Append, FileAccess.Write, FileShare.ReadWrite).Dispose();
                configuration.WriteTo.File(new CompactJsonFormatter(), file);
            }

            return configuration.CreateLogger();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException
            or NotSupportedException)
        {
            throw new LogSetupException($"{settings.File}: cannot write the log ({e.Message})", e);
        }
        catch (Exception e) when (e is InvalidDataException or FormatException or InvalidOperationException)
        {
            string cause = e.GetBaseException().Message;
            throw new LogSetupException($"{settings.ConfigFile}: not a log configuration ({cause})", e);
        }
    }

    /// <summary>Logs a failure of the program or a run: one line on the console, the stack trace in the file.</summary>
    public static void WriteFailure(ILogger log, string message, string details)
    {
        log.ForContext(LineSink.Details, details).Information("Failed: {Failure:l}", message);
    }

    private static LoggerConfiguration Configured(string? file)
    {
        LoggerConfiguration configuration = new LoggerConfiguration().MinimumLevel.Is(LogEventLevel.Information);
        if (file is null)
        {
            return configuration;
        }

        IConfigurationRoot settings = new ConfigurationBuilder()
            .AddJsonFile(Path.GetFullPath(file), optional: false).Build();

        // Serilog searches all assemblies for sinks, which is slow and pointless if the file only sets levels.
        return settings.GetSection("Serilog").GetChildren().All(static part => part.Key == "MinimumLevel")
            ? configuration.ReadFrom.Configuration(settings, new ConfigurationReaderOptions(typeof(Log).Assembly))
            : configuration.ReadFrom.Configuration(settings);
    }
}

/// <summary>Log levels and files.</summary>
/// <param name="Level">Minimum level on the console; null for warnings.</param>
/// <param name="File">Receives entries from level information as compact JSON, one per line; null for none.</param>
/// <param name="ConfigFile">A JSON file with a <c>Serilog</c> section; null for none.</param>
internal sealed record LogSettings(Serilog.Events.LogEventLevel? Level, string? File, string? ConfigFile)
{
    /// <summary>Warnings on the console, no file.</summary>
    public static readonly LogSettings Quiet = new(null, null, null);
}

/// <summary>The log could not be opened; the message is for the user and names the file.</summary>
internal sealed class LogSetupException(string message, Exception? innerException = null)
    : Exception(message, innerException);

/// <summary>Writes log entries as single lines, or in full with stack traces, to a console that may also show a
/// progress line.</summary>
internal sealed class LineSink(TextWriter writer, bool inFull) : ILogEventSink
{
    /// <summary>The property for details that are too long for the message.</summary>
    public const string Details = "Details";

    private static readonly MessageTemplateTextFormatter Message = new("{Message:lj}", CultureInfo.InvariantCulture);

    private readonly Lock _gate = new();

    public void Emit(LogEvent logEvent)
    {
        var message = new StringWriter(CultureInfo.InvariantCulture);
        Message.Format(logEvent, message);
        string cause = logEvent.Exception is Exception e && !inFull ? $" ({e.Message})" : "";
        lock (_gate)
        {
            writer.WriteLine($"{Word(logEvent.Level)}: {message}{cause}{(inFull ? InFull(logEvent) : "")}");
        }
    }

    private static string InFull(LogEvent logEvent)
    {
        var details = logEvent.Properties.GetValueOrDefault(Details) as ScalarValue;
        string?[] parts = [logEvent.Exception?.ToString(), details?.Value as string];
        return string.Concat(parts.OfType<string>().Select(part => Environment.NewLine + part));
    }

    private static string Word(LogEventLevel level) => level switch
    {
        LogEventLevel.Verbose or LogEventLevel.Debug => "debug",
        LogEventLevel.Information => "info",
        LogEventLevel.Warning => "warning",
        _ => "error",
    };
}

/// <summary>Forwards the actor system's log to the program's log.</summary>
internal static class AkkaLog
{
    // Common prefix of Akka's log sources, so that one configuration line sets the level of all of them.
    private const string Prefix = "Akka";

    public static void Write(ILogger log, in HostLogEntry entry) => log
        .ForContext(Constants.SourceContextPropertyName, Prefix)
        .ForContext("Actor", entry.Source)
        .Write(LevelOf(entry.Level), entry.Cause, "{Text:l}", entry.Message);

    /// <summary>The lowest enabled level, so that Akka does not create entries below it.</summary>
    public static HostLogLevel LevelOf(ILogger log)
    {
        ILogger akka = log.ForContext(Constants.SourceContextPropertyName, Prefix);
        return Enum.GetValues<HostLogLevel>().Order().Where(l => akka.IsEnabled(LevelOf(l)))
            .DefaultIfEmpty(HostLogLevel.Error).First();
    }

    private static LogEventLevel LevelOf(HostLogLevel level) => level switch
    {
        HostLogLevel.Debug => LogEventLevel.Debug,
        HostLogLevel.Info => LogEventLevel.Information,
        HostLogLevel.Warning => LogEventLevel.Warning,
        _ => LogEventLevel.Error,
    };
}

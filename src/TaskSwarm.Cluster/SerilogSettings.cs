using Akka.Configuration;

namespace TaskSwarm.Cluster;

/// <summary>Handles the Akka settings that send Akka's log to Serilog. They name types of Akka.Logger.Serilog, which
/// TaskSwarm does not ship because its own logger does the same.</summary>
internal static class SerilogSettings
{
    public const string Loggers = "akka.loggers";
    public const string Formatter = "akka.logger-formatter";

    /// <summary>The advice for users who have such a setting.</summary>
    public const string Advice = "a node sends Akka's log to Serilog by itself; akka.loglevel turns that on, and "
        + "config/serilog.json names the sinks";

    /// <summary>Whether a type name belongs to Akka.Logger.Serilog, and the user's program does not provide that
    /// package.</summary>
    public static bool IsMissing(string? type) =>
        type?.StartsWith("Akka.Logger.Serilog.", StringComparison.Ordinal) == true && Type.GetType(type) is null;

    /// <summary>The values that take the place of the missing types, by their keys within <c>akka</c>.</summary>
    /// <param name="own">The user's settings.</param>
    /// <param name="loggers">The loggers that the process has by default.</param>
    public static Dictionary<string, object> Replacements(Config own, IEnumerable<string> loggers)
    {
        Dictionary<string, object> values = [];
        ILookup<bool, string> areMissing = own.GetStringList(Loggers, []).ToLookup(IsMissing);
        if (areMissing.Contains(true))
        {
            values["loggers"] = areMissing[false].Union(loggers).ToArray();
        }

        if (IsMissing(own.GetString(Formatter, "")))
        {
            values["logger-formatter"] = ConfigurationFactory.Default().GetString(Formatter);
        }

        return values;
    }
}

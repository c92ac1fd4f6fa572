using System.CommandLine;
using TaskSwarm.Streets;

namespace TaskSwarm.App.Scenarios;

/// <summary>The map of the commands that cannot do without one.</summary>
internal static class StreetsOption
{
    public static Option<string> Required() => Options.Required("--streets", "FILE.osm.pbf", "OpenStreetMap extract");

    public static UsageException Unreadable(string path, InvalidDataException cause) =>
        new($"--streets: found \"{path}\" ({cause.Message}); expected {OsmFile.Expected}");
}

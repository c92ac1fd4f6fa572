using System.Text.Json.Nodes;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Import.Maps;

/// <summary>A command that moves no drone.</summary>
/// <param name="Item">The command as the file has it.</param>
/// <param name="At">The place that it points at; null if it has none.</param>
/// <param name="Waypoint">The waypoint of its route that it follows, counted from 1; 0 on the ground.</param>
/// <param name="After">The time since the arrival there, s.</param>
internal sealed record MapCommand(MissionItem Item, Vec3? At, int Waypoint = 0, double After = 0)
{
    /// <summary>The parameters without those of its place, and without zeros at the end.</summary>
    private double[] Parameters
    {
        get
        {
            int count = At is null ? CommandSection.Size : AutopilotCommand.ParametersBeforePlace;
            double[] all = [.. Item.Parameters.Take(count)];
            return all[..(Array.FindLastIndex(all, value => value != 0) + 1)];
        }
    }

    /// <summary>The command as an entry of a leg's <c>commands</c>.</summary>
    public JsonObject ToJson() => new(new KeyValuePair<string, JsonNode?>[]
    {
        new("waypoint", Waypoint > 0 ? Waypoint : null),
        new("after", After > 0 ? Invariant($"{After:0.###}s") : null),
        new("command", (int)Item.Command),
        new("params", Parameters is [_, ..] parameters ? new JsonArray([.. parameters]) : null),
        new("unset", Item.Unset.Count > 0 ? new JsonArray([.. Item.Unset]) : null),
        new("at", At is Vec3 place ? PlaceJsonWriter.Of(place, 0) : null),
    }.Where(field => field.Value is not null));

    /// <summary>The command as one that is due some seconds after the beginning of its leg.</summary>
    public CommandSection DueAfter(double seconds) =>
        new(Waypoint: 0, SimDuration.FromSeconds(seconds), (int)Item.Command, Parameters, Item.Unset, At);
}

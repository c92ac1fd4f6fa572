using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Http;
using TaskSwarm.Scenarios.Import.Mappings;

namespace TaskSwarm.Web.Start;

/// <summary>What the user has said of dropped files. The types in this file are those of <c>dropbackend.ts</c>.
/// </summary>
/// <param name="Main">The file to run; null to guess it and the vehicles.</param>
/// <param name="Vehicles">The table of vehicles; null for none.</param>
/// <param name="Depot">As for <c>--depot</c>; null for none.</param>
/// <param name="Corrections">In the order in which they were made.</param>
/// <param name="Prices">The file with the prices of models; null for none.</param>
/// <param name="Budget">As for <c>--budget</c>; null for none.</param>
internal sealed record DropChoice(
    string? Main = null, string? Vehicles = null, string? Depot = null,
    IReadOnlyList<MappingCorrection>? Corrections = null, string? Prices = null, string? Budget = null);

/// <summary>A problem as a sentence with its place and without, and where it is; line 0 for no line.</summary>
internal sealed record DropProblem(string File, int Line, string Text, string Message);

/// <summary>How dropped files are understood.</summary>
/// <param name="Choice">With what was guessed.</param>
/// <param name="IsScenario">Whether the main file is one, and so can be edited.</param>
/// <param name="Tables">With their mappings.</param>
/// <param name="Problems">None if it can run.</param>
/// <param name="Notes">Warnings and assumptions.</param>
/// <param name="Mapping">The text of the mapping file; empty without tables.</param>
/// <param name="Command">Makes the same run in the folder that the files came from.</param>
internal sealed record DropReading(
    DropChoice Choice, bool IsScenario, IReadOnlyList<TablePreview> Tables, IReadOnlyList<DropProblem> Problems,
    IReadOnlyList<string> Notes, string Mapping, string Command)
{
    /// <summary>Whether the main file has the outcomes of models.</summary>
    public bool IsTeam { get; init; }

    /// <summary>Null if there are problems.</summary>
    [JsonIgnore]
    public ChosenRun? Run { get; init; }

    /// <exception cref="RequestException">There are problems.</exception>
    public ChosenRun ToRun() =>
        Run ?? throw new RequestException(StatusCodes.Status400BadRequest, [.. Problems.Select(one => one.Text)]);
}

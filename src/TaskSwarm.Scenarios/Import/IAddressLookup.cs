using System.Text.Json.Nodes;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Gives places to the rows of one table that have only addresses.</summary>
internal interface IAddressLookup
{
    /// <summary>The keys of the columns with a street, and with a house number.</summary>
    const string Address = "address";
    const string HouseNumber = "house_number";

    /// <summary>Adds <c>lat</c> and <c>lon</c> to the values of a row, or reports why it cannot.</summary>
    /// <returns>False if the user wants the row to be skipped for that.</returns>
    bool Locate(TableRow row, JsonObject values);

    /// <summary>What was found, guessed and skipped, a sentence each.</summary>
    IEnumerable<string> Report();
}

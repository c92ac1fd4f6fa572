using TaskSwarm.Store.Databases;

namespace TaskSwarm.Store.Tables;

/// <summary>The rows of a table that belong to one run or job, of which there can be gigabytes.</summary>
/// <param name="Table">The table.</param>
/// <param name="Owner">The column with the id of the run or job.</param>
/// <param name="Key">The column that completes the primary key.</param>
/// <param name="Content">The column with the bytes.</param>
internal sealed record OwnedRows(string Table, string Owner, string Key, string Content)
{
    public static readonly OwnedRows Blobs = new("taskswarm_blobs", "run", "name", "content");
    public static readonly OwnedRows Journal = new("taskswarm_journal", "persistence_id", "sequence_number", "message");
    public static readonly OwnedRows Results = new("taskswarm_results", "job", "trial", "content");

    public static readonly OwnedRows Snapshots =
        new("taskswarm_snapshots", "persistence_id", "sequence_number", "snapshot");

    /// <summary>What deleting a row costs besides its content, in bytes of content.</summary>
    private const int RowBytes = 1024;

    /// <summary>Deletes the rows within the session's transaction. A server gets a statement for about every
    /// <see cref="StoreOptions.PieceBytes"/>, so that none meets the client's or the server's timeout.</summary>
    public async Task DeleteAsync(Session session, string owner)
    {
        string delete = $"DELETE FROM {Table} WHERE {Owner} = @owner";
        if (session.Database.Limits is not null)
        {
            List<(object First, object Last)> portions = await session.Sql(
                $"""
                SELECT min({Key}), max({Key}) FROM (
                  SELECT {Key}, sum(length({Content}) + @row) OVER (ORDER BY {Key}) / @bytes AS portion
                  FROM {Table} WHERE {Owner} = @owner) sized
                GROUP BY portion
                """,
                ("owner", owner), ("row", RowBytes), ("bytes", session.Database.Options.PieceBytes))
                .RowsAsync(static r => (r.GetValue(0), r.GetValue(1)));
            foreach ((object first, object last) in portions)
            {
                await session.Sql(
                    $"{delete} AND {Key} BETWEEN @first AND @last", ("owner", owner), ("first", first), ("last", last))
                    .RunAsync();
            }

            return;
        }

        await session.Sql(delete, ("owner", owner)).RunAsync();
    }
}

using TaskSwarm.Reports.Export;

namespace TaskSwarm.Tests.Manual;

/// <summary>The columns of exported tables, with their types, units and meanings.</summary>
internal static class ColumnReference
{
    public static string Of(IEnumerable<TableSchema> tables)
    {
        var entries = new Entries();
        return string.Join("\n\n", tables.Select(table => string.Join('\n', entries
            .List($"[{table.Name}](#{table.Name})", [.. table.Columns.Select(EntryOf)])
            .Prepend($"### {table.Name}\n\n{table.Description}\n"))));
    }

    public static string Of(IEnumerable<ExportColumn> columns) =>
        string.Join('\n', columns.Select(column => "- " + EntryOf(column).Line));

    private static Entry EntryOf(ExportColumn column)
    {
        string type = column.Type == typeof(string) ? "text"
            : column.Type.IsPrimitive ? column.Type.Name.ToLowerInvariant()
            : "time";
        bool needsUnit = !string.IsNullOrEmpty(column.Unit)
            && !column.Name.EndsWith("_" + column.Unit, StringComparison.Ordinal);
        string details = type + (column.IsOptional ? "?" : "") + (needsUnit ? ", " + column.Unit : "");
        return new Entry($"`{column.Name}`", $"`{column.Name}` ({details}): {column.Description}");
    }
}

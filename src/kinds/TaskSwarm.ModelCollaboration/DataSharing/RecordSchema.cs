using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.ModelCollaboration.DataSharing;

/// <summary>An entry of <c>schemas</c>: the fields of records of one version.</summary>
[Section("a schema")]
internal sealed record RecordSchema(
    [Field("version number; higher is newer", Min = 1, Max = 1_000_000)] int Version,
    [Field(
        "name and type of each field of a record, including image: pixels and label: byte; a newer version may only "
        + "add fields", MinItems = 1, MaxItems = 100)]
    IReadOnlyList<KeyValuePair<string, FieldType>> Fields,
    [Field(
        "true: members with an older schema accept such records and ignore the unknown fields; otherwise they "
        + "refuse them", Default = false)]
    bool OlderMayRead,
    [Agents("members that write such records, by name or pattern (default: all others)")]
    IReadOnlyList<Located<string>>? Members)
{
    /// <summary>Whether a reader of this version can read records of another: older ones always, since versions only
    /// add fields.</summary>
    public bool CanRead(RecordSchema written) => written.Version <= Version || written.OlderMayRead;

    public int BytesOf(int pixels) => Fields.Sum(f => f.Value switch
    {
        FieldType.Pixels => pixels,
        FieldType.Byte => 1,
        FieldType.Int32 or FieldType.Float32 => 4,
        _ => 8,
    });

    /// <summary>The schema of each member; null and a problem if a member has none.</summary>
    public static IReadOnlyList<RecordSchema>? Assign(
        ProtocolContext context, Located<IReadOnlyList<RecordSchema>> declared)
    {
        RecordSchema[] inOrder = [.. declared.Value.OrderBy(s => s.Version)];
        if (Objection(inOrder) is { } objection)
        {
            context.Scenario.Problem(declared.Problem(objection.Found, objection.Expected));
            return null;
        }

        var schemas = new RecordSchema?[context.Names.Count];
        foreach (RecordSchema schema in inOrder)
        {
            foreach (int member in context.Scenario.Find(schema.Members ?? [], context.Names))
            {
                if (schemas[member] is { } other)
                {
                    context.Scenario.Problem(declared.Problem(
                        $"versions {other.Version} and {schema.Version} for {context.Names[member]}", "one for each"));
                }

                schemas[member] = schema;
            }
        }

        RecordSchema? rest = inOrder.FirstOrDefault(s => s.Members is null);
        int without = Array.IndexOf(schemas, null);
        if (without >= 0 && rest is null)
        {
            context.Scenario.Problem(declared.Problem(
                $"none for {context.Names[without]}", "one schema without members, for all others"));
            return null;
        }

        return [.. schemas.Select(s => s ?? rest!)];
    }

    private FieldType? TypeOf(string name) =>
        Fields.Where(f => f.Key == name).Select(f => (FieldType?)f.Value).FirstOrDefault();

    private static (string Found, string Expected)? Objection(RecordSchema[] inOrder)
    {
        foreach (RecordSchema schema in inOrder)
        {
            if (schema.TypeOf("image") != FieldType.Pixels || schema.TypeOf("label") != FieldType.Byte)
            {
                return ($"version {schema.Version}", "image: pixels and label: byte among its fields");
            }
        }

        foreach ((RecordSchema older, RecordSchema newer) in inOrder.Zip(inOrder.Skip(1)))
        {
            if (older.Version == newer.Version)
            {
                return ($"version {older.Version} twice", "each version once");
            }

            foreach ((string name, FieldType type) in older.Fields)
            {
                if (newer.TypeOf(name) != type)
                {
                    return (
                        $"version {newer.Version} without the field {name} as version {older.Version} has it",
                        "newer versions that only add fields");
                }
            }
        }

        return inOrder.Count(s => s.Members is null) > 1
            ? ("several schemas without members", "at most one, for all others")
            : null;
    }
}

/// <summary>The type of a record's field, which determines its size.</summary>
internal enum FieldType
{
    /// <summary>An image, one byte per pixel.</summary>
    Pixels,

    Byte,

    Int32,

    Int64,

    Float32,

    Float64,
}

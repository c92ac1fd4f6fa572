namespace TaskSwarm.Cluster;

/// <summary>One assignment of a value to a key in a HOCON text. A section is represented as the assignment of an empty
/// section, followed by the assignments of its fields.</summary>
/// <param name="Path">The names of the key, from the root.</param>
/// <param name="Parts">The parts that are concatenated to form the value.</param>
/// <param name="Line">The line number, from 1.</param>
internal sealed record HoconAssignment(string[] Path, HoconPart[] Parts, int Line);

/// <summary>A part of a value, as it is written.</summary>
internal abstract record HoconPart
{
    public sealed record Text(string Value) : HoconPart;

    /// <summary>Whitespace after a part. It is kept only after text.</summary>
    public sealed record Space(string Value) : HoconPart;

    public sealed record EmptySection : HoconPart;

    /// <param name="Items">For each item, its assignments under the key of the list.</param>
    public sealed record List(List<HoconAssignment>[] Items) : HoconPart;

    /// <summary><c>${path}</c>, or if it is optional, <c>${?path}</c>.</summary>
    public sealed record Substitution(string[] Path, bool IsOptional) : HoconPart;
}

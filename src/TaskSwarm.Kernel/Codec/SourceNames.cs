namespace TaskSwarm.Kernel.Codec;

/// <summary>Type names in C# syntax, for error messages.</summary>
internal static class SourceNames
{
    /// <summary>A type without its namespace: <c>List&lt;(AgentId, double)&gt;</c>.</summary>
    public static string Of(Type type)
    {
        if (type.IsArray)
        {
            return $"{Of(type.GetElementType()!)}[{new string(',', type.GetArrayRank() - 1)}]";
        }

        string arguments = string.Join(", ", type.GenericTypeArguments.Select(Of));
        return arguments.Length == 0 ? KeywordOf(type) ?? type.Name
            : Nullable.GetUnderlyingType(type) is not null ? arguments + "?"
            : FieldTypes.IsTuple(type) ? $"({arguments})"
            : $"{type.Name.Split('`')[0]}<{arguments}>";
    }

    private static string? KeywordOf(Type type) => type.IsPrimitive ? Plain.WordOf(type)
        : type.FullName is "System.String" or "System.Object" or "System.Decimal" ? type.Name.ToLowerInvariant() : null;
}

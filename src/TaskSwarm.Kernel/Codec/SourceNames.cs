namespace TaskSwarm.Kernel.Codec;

/// <summary>Type names in C# syntax, for error messages.</summary>
internal static class SourceNames
{
    private static readonly Dictionary<Type, string> Keywords = new()
    {
        [typeof(bool)] = "bool",
        [typeof(byte)] = "byte",
        [typeof(char)] = "char",
        [typeof(decimal)] = "decimal",
        [typeof(double)] = "double",
        [typeof(float)] = "float",
        [typeof(int)] = "int",
        [typeof(long)] = "long",
        [typeof(object)] = "object",
        [typeof(short)] = "short",
        [typeof(string)] = "string",
        [typeof(uint)] = "uint",
        [typeof(ulong)] = "ulong",
    };

    /// <summary>A type without its namespace: <c>List&lt;(AgentId, double)&gt;</c>.</summary>
    public static string Of(Type type)
    {
        if (type.IsArray)
        {
            return $"{Of(type.GetElementType()!)}[{new string(',', type.GetArrayRank() - 1)}]";
        }

        string arguments = string.Join(", ", type.GenericTypeArguments.Select(Of));
        return arguments.Length == 0 ? Keywords.GetValueOrDefault(type, type.Name)
            : Nullable.GetUnderlyingType(type) is not null ? arguments + "?"
            : FieldTypes.IsTuple(type) ? $"({arguments})"
            : $"{type.Name.Split('`')[0]}<{arguments}>";
    }
}

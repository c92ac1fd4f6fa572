using System.Reflection;

namespace TaskSwarm.Kernel.Codec;

/// <summary>The name by which layouts know a part of an agent, and the fields that hold it. Unlike
/// <see cref="FormerNameAttribute"/>, it leaves the layout as it is, so runs still resume from their snapshots.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class StoredAsAttribute(string name) : Attribute
{
    private string Name => name;

    public static string NameOf(Type type) => Of(type) is string stored ? $"{type.Namespace}.{stored}" : type.FullName!;

    public static string NameOf(string field, Type type) => Of(type) is string stored
        ? field.Replace(type.Name, char.ToLowerInvariant(stored[0]) + stored[1..], StringComparison.OrdinalIgnoreCase)
        : field;

    private static string? Of(Type type) => type.GetCustomAttribute<StoredAsAttribute>(inherit: false)?.Name;
}

using System.Collections.Immutable;
using System.Reflection;
using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.Kernel.Events;

/// <summary>
/// Checks that messages and events are immutable records: agents and readers share these objects, possibly across
/// threads.
/// </summary>
internal static class Immutability
{
    private static readonly Type[] Mutable =
        [typeof(List<>), typeof(HashSet<>), typeof(Dictionary<,>), typeof(IList<>)];

    /// <summary>Violations by the messages and events of an assembly; empty if all are immutable records.</summary>
    public static IEnumerable<string> Offences(Assembly assembly) => assembly.GetTypes()
        .Where(static t => !t.IsInterface)
        .Where(static t => typeof(IMessage).IsAssignableFrom(t) || t.IsSubclassOf(typeof(DomainEvent)))
        .OrderBy(static t => t.FullName, StringComparer.Ordinal)
        .SelectMany(Offences);

    /// <summary>Violations by a message or an event; empty if it is an immutable record.</summary>
    public static IEnumerable<string> Offences(Type type)
    {
        if (type.GetMethod("PrintMembers", FieldTypeClassifier.Instance) is null)
        {
            yield return $"{type.Name} is no record";
        }

        foreach (PropertyInfo property in type.GetProperties())
        {
            if (property.SetMethod is MethodInfo set && !set.ReturnParameter.GetRequiredCustomModifiers()
                .Contains(typeof(IsExternalInit)))
            {
                yield return $"{type.Name}.{property.Name} can be set";
            }

            if (IsMutable(property.PropertyType))
            {
                yield return
                    $"{type.Name}.{property.Name} is a {CSharpTypeNames.Of(property.PropertyType)}, "
                    + "which can be changed";
            }
        }

        foreach (FieldInfo field in type.GetFields(FieldTypeClassifier.Instance))
        {
            if (!field.IsInitOnly && !field.IsDefined(typeof(CompilerGeneratedAttribute)))
            {
                yield return $"{type.Name}.{field.Name} is not readonly";
            }
        }
    }

    private static bool IsMutable(Type type) =>
        type.IsArray || Mutable.Any(m => FieldTypeClassifier.IsGeneric(type, m));
}

using System.Collections;
using TaskSwarm.Kernel.Forks;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Format;

/// <summary>Finds the fields that a fork has changed although they are <see cref="FieldAttribute.FixedAtStart"/>. It
/// compares the values that were read, so <c>60s</c> and <c>1min</c> are the same.</summary>
internal static class FixedFields
{
    /// <summary>The changes between two values at a path. Items of lists are compared by their places, so one that is
    /// added or removed changes all its fields.</summary>
    public static IEnumerable<ForkLimit> ChangedBetween(object? before, object? after, string path)
    {
        before = Unwrapped(before);
        after = Unwrapped(after);
        if ((before ?? after) is not IList)
        {
            return FieldsOf(before, after).SelectMany(pair => ChangesOf(pair.Field, pair.Before, pair.After, path));
        }

        object[] oldItems = ItemsOf(before);
        object[] items = ItemsOf(after);
        return Enumerable.Range(0, Math.Max(oldItems.Length, items.Length)).SelectMany(index => ChangedBetween(
            oldItems.ElementAtOrDefault(index), items.ElementAtOrDefault(index), Invariant($"{path}[{index}]")));
    }

    /// <summary>A list that is left out is empty.</summary>
    private static object[] ItemsOf(object? list) => list is IEnumerable items ? [.. items.Cast<object>()] : [];

    private static IEnumerable<ForkLimit> ChangesOf(Field? field, object? before, object? after, string parent)
    {
        if (field is null)
        {
            return ChangedBetween(before, after, parent);
        }

        string path = parent.Length == 0 ? field.Name : $"{parent}.{field.Name}";
        if (field.FixedAtStart is not string reason)
        {
            return ChangedBetween(before, after, path);
        }

        return AreSame(before, after) ? [] : [new ForkLimit(path, reason)];
    }

    private static bool AreSame(object? before, object? after)
    {
        before = Unwrapped(before);
        after = Unwrapped(after);
        if (before is null or IList && after is null or IList)
        {
            object[] old = ItemsOf(before);
            object[] now = ItemsOf(after);
            return old.Length == now.Length && old.Zip(now).All(pair => AreSame(pair.First, pair.Second));
        }

        return before is not null && after is not null && FieldsOf(before, after).ToArray() is [_, ..] fields
            ? fields.All(pair => AreSame(pair.Before, pair.After))
            : Equals(before, after);
    }

    /// <summary>The members of two sections of one type; a group of inlined fields has no field of its own.
    /// Those of a section that is left out are null.</summary>
    private static IEnumerable<(Field? Field, object? Before, object? After)> FieldsOf(object? before, object? after)
    {
        if ((before ?? after)?.GetType() is not { } type || (after is not null && after.GetType() != type))
        {
            return [];
        }

        return
            from member in SectionFields.MembersOf(type)
            let property = type.GetProperty(member.Name)
            where property is not null
            let old = before is null ? null : property.GetValue(before)
            select (member.Field, old, after is null ? null : property.GetValue(after));
    }

    /// <summary>A value without the place where it stands, which a fork changes for every value that it sets.</summary>
    private static object? Unwrapped(object? value)
    {
        Type? type = value?.GetType();
        return type is { IsGenericType: true } && type.GetGenericTypeDefinition() == typeof(Located<>)
            ? type.GetProperty(nameof(Located<>.Value))!.GetValue(value)
            : value;
    }
}

using System.Buffers;
using System.Collections;
using System.Collections.Immutable;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Codec;

/// <summary>Converts values that another version stored into types of this program, if that is exact.</summary>
internal static class ValueConversion
{
    /// <summary>Converts a value; <paramref name="parts"/> converts the items of lists and tuples.</summary>
    /// <returns>Whether the conversion is exact.</returns>
    public static bool TryConvert(object? value, Type target, Conversion parts, out object? converted)
    {
        Type plain = Nullable.GetUnderlyingType(target) ?? target;
        converted = value is null || plain.IsInstanceOfType(value) ? value : ToOtherType(value, plain, parts);
        return converted is not null || (value is null && (!target.IsValueType || plain != target));
    }

    /// <summary>Converts a value to another type; null if that type cannot represent it exactly.</summary>
    private static object? ToOtherType(object value, Type target, Conversion parts)
    {
        if (IsNumber(value.GetType()) && IsNumber(target))
        {
            return Number(value, target);
        }

        if (target == typeof(string))
        {
            return Text(value);
        }

        if (value is string text)
        {
            return Parsed(text, target);
        }

        if (value is IEnumerable items && IsSequence(target))
        {
            return Items(items, target, parts) is { } whole ? Sequence(whole, target) : null;
        }

        bool isTuple =
            FieldTypeClassifier.KindOf(target) == FieldKind.Struct && !FieldTypeClassifier.IsOfAgents(target);
        return value is object?[] tuple && isTuple ? Tuple(tuple, target, parts) : Wrapped(value, target);
    }

    /// <summary>
    /// Whether two values have the same content. Unlike the equality of records, this compares lists item by item.
    /// </summary>
    public static bool AreEqual(object? one, object? other) => Equals(one, other)
        || (one is IEnumerable items && other is IEnumerable others && items.Cast<object?>().SequenceEqual(
            others.Cast<object?>(), EqualityComparer<object?>.Create(AreEqual)))
        || (one is not null && one.GetType() == other?.GetType() && (
            one is FormerRecord former ? former.Matches(other)
            : !one.GetType().IsEnum && FieldTypeClassifier.IsOfAgents(one.GetType())
                && RecordLayout.Of(one.GetType()).All.Any()
                && RecordLayout.Of(one.GetType()).All.All(p => AreEqual(p.GetValue(one), p.GetValue(other)))));

    /// <summary>Whether a type is an array, a list or another collection.</summary>
    public static bool IsSequence(Type type) => FieldTypeClassifier.KindOf(type) is
        FieldKind.List or FieldKind.ImmutableArray or FieldKind.Array or FieldKind.Collection or FieldKind.Map;

    /// <summary>Creates a collection from items that have been converted already.</summary>
    public static object Sequence(object?[] items, Type type) => FieldTypeClassifier.KindOf(type) switch
    {
        FieldKind.Collection => CollectionFiller.Replace(CollectionFiller.Create(type), items),
        FieldKind.Map => Sequence(items, typeof(Dictionary<,>).MakeGenericType(type.GenericTypeArguments)),
        var kind => typeof(ValueConversion).GetMethod(nameof(ArrayOf), BindingFlags.Static | BindingFlags.NonPublic)!
            .MakeGenericMethod(FieldTypeClassifier.ArgumentsOf(type))
            .Invoke(null, [items, kind == FieldKind.ImmutableArray])!,
    };

    /// <summary>Converts each item to the item type of a collection; for a dictionary, that is a tuple.</summary>
    /// <returns>The items; null if one cannot be converted exactly.</returns>
    public static object?[]? Items(IEnumerable items, Type target, Conversion parts)
    {
        Type[] arguments = FieldTypeClassifier.ArgumentsOf(target);
        Type itemType = arguments is [Type only] ? only : typeof(ValueTuple<,>).MakeGenericType(arguments);
        return All([.. items], _ => itemType, parts);
    }

    /// <summary>Converts values in place, each into the type for its index; null if one is not exact.</summary>
    public static object?[]? All(object?[] values, Func<int, Type> typeAt, Conversion convert) =>
        Enumerable.Range(0, values.Length).All(i => convert(values[i], typeAt(i), out values[i])) ? values : null;

    private static bool IsNumber(Type type) => type.IsPrimitive && type != typeof(bool) && type != typeof(char);

    /// <summary>Converts a number to another numeric type; null if that type cannot represent it exactly.</summary>
    private static object? Number(object value, Type target)
    {
        try
        {
            object converted = Convert.ChangeType(value, target, CultureInfo.InvariantCulture);
            return Convert.ChangeType(converted, value.GetType(), CultureInfo.InvariantCulture).Equals(value)
                ? converted
                : null;
        }
        catch (OverflowException)
        {
            return null;
        }
    }

    private static string? Text(object value) =>
        IsNumber(value.GetType()) || value is bool or char
            ? Convert.ToString(value, CultureInfo.InvariantCulture)
            : Unwrapped(value) as string;

    /// <summary>The member of an enumeration that a text names, or the number that has exactly this text.</summary>
    private static object? Parsed(string text, Type target)
    {
        if (target.IsEnum)
        {
            // Before they were typed, some values were stored as the words of their names.
            string name = text.Replace(" ", "", StringComparison.Ordinal);
            return Enum.TryParse(target, name, ignoreCase: true, out object? member) ? member : null;
        }

        if (!IsNumber(target) && target != typeof(bool) && target != typeof(char))
        {
            return Wrapped(text, target);
        }

        try
        {
            object parsed = Convert.ChangeType(text, target, CultureInfo.InvariantCulture);
            return Text(parsed) == text ? parsed : null;
        }
        catch (Exception e) when (e is FormatException or OverflowException)
        {
            return null;
        }
    }

    /// <summary>Wraps or unwraps a struct with one field, such as an agent's or a task's number. Times are excluded,
    /// because a plain number has no unit.</summary>
    private static object? Wrapped(object value, Type target)
    {
        if (target == typeof(SimTime) || target == typeof(SimDuration) || value is SimTime or SimDuration)
        {
            return null;
        }

        if (Unwrapped(value) is object inner)
        {
            return Plain(inner, target);
        }

        return target.IsValueType && FieldTypeClassifier.IsOfAgents(target)
            && RecordLayout.Of(target) is
            { Constructor: ConstructorInfo constructor, Parameters: [var only], Others: [] }
            && Plain(value, only.PropertyType) is object fitting
                ? constructor.Invoke([fitting])
                : null;
    }

    private static object? Plain(object value, Type target)
    {
        if (target.IsInstanceOfType(value))
        {
            return value;
        }

        return IsNumber(value.GetType()) && IsNumber(target) ? Number(value, target) : null;
    }

    /// <summary>
    /// The value of the only field of a struct; null if the value is not a struct with exactly one field.
    /// </summary>
    private static object? Unwrapped(object value) =>
        value.GetType() is { IsValueType: true, IsEnum: false } type && FieldTypeClassifier.IsOfAgents(type)
        && FieldTypeClassifier.FieldsOf(type).ToArray() is [FieldInfo only]
            ? only.GetValue(value)
            : null;

    private static object? Tuple(object?[] values, Type target, Conversion parts) =>
        target.GenericTypeArguments is var types && types.Length == values.Length
        && All([.. values], i => types[i], parts) is { } converted
            ? target.GetConstructor(types)!.Invoke(converted)
            : null;

    private static object ArrayOf<T>(object?[] items, bool isImmutable) =>
        isImmutable ? items.Cast<T>().ToImmutableArray() : items.Cast<T>().ToArray();
}

/// <summary>Fills mutable collections of any type.</summary>
internal static class CollectionFiller
{
    public static object Create(Type type)
    {
        Type codec = typeof(CollectionCodec<>).MakeGenericType(type);
        object instance = codec.GetProperty(nameof(CollectionCodec<>.Instance))!.GetValue(null)!;
        return ((Delegate)codec.GetProperty(nameof(CollectionCodec<>.Create))!.GetValue(instance)!).DynamicInvoke()!;
    }

    /// <summary>Replaces the content of a collection; items of dictionaries and of queues with priorities are pairs.
    /// </summary>
    public static object Replace(object collection, IEnumerable<object?> items)
    {
        Type type = collection.GetType();
        Type[] arguments = type.GetGenericArguments();
        MethodInfo add = ((string[])["Add", "Enqueue", "Push"]).Select(name => type.GetMethod(name, arguments))
            .First(static m => m is not null)!;
        type.GetMethod("Clear", [])!.Invoke(collection, null);
        foreach (object? item in items)
        {
            add.Invoke(collection, arguments.Length == 2 && item is ITuple pair ? [pair[0], pair[1]] : [item]);
        }

        return collection;
    }
}

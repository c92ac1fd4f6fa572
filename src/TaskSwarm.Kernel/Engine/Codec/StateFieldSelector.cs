using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Linq.Expressions;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;

namespace TaskSwarm.Kernel.Codec;

internal enum FieldStorageMode
{
    /// <summary>Not state: set by the constructor and never changed, or marked
    /// <see cref="TransientAttribute"/>.</summary>
    None,

    /// <summary>The value is written, and assigned when read.</summary>
    Value,

    /// <summary>A read-only field with a collection: the collection's content is written.</summary>
    Contents,

    /// <summary>A read-only field with an object: the object's own state is written.</summary>
    Part,
}

/// <summary>Determines which fields of a class are state.</summary>
internal static class StateFieldSelector
{
    private const string FindingKey = "finding";

    /// <summary>The state fields of an object that a constructor creates.</summary>
    /// <exception cref="NotSupportedException">A field can be neither saved nor skipped.</exception>
    public static IEnumerable<FieldInfo> StateOf(Type type) => FieldTypeClassifier.FieldsOf(type)
        .Where(static f => RoleOf(f) != FieldStorageMode.None)
        .OrderBy(static f => RoleOf(f) == FieldStorageMode.Part ? 0 : 1);

    /// <summary>The fields written for an object that a mutable field refers to: all but configuration.</summary>
    /// <exception cref="NotSupportedException">A field cannot be saved.</exception>
    public static IEnumerable<FieldInfo> AllOf(Type type) => NonTransientOf(type).Where(f => !IsConfiguration(f));

    /// <summary>Throws if an object cannot be recreated from its written fields because it refers to
    /// configuration.</summary>
    /// <returns>True, so that the check can be cached.</returns>
    /// <exception cref="NotSupportedException">The message names the field.</exception>
    public static bool RequireRecreatable(Type type) =>
        NonTransientOf(type).FirstOrDefault(IsConfiguration) is { } field
            ? throw CannotSave(
                field,
                $"a {type.Name} is made anew from the state, which holds no configuration; give it to "
                + "the methods that need it, or let the constructor of the agent make the object")
            : true;

    /// <summary>Creates an object to be restored, by its parameterless constructor if it has one.</summary>
    public static object Create(Type type) =>
        type.GetConstructor(FieldTypeClassifier.Instance, [])?.Invoke(null)
            ?? RuntimeHelpers.GetUninitializedObject(type);

    /// <summary>
    /// Whether objects of a type never change. In a read-only field, they count as configuration and are not saved.
    /// </summary>
    public static bool IsImmutable(Type type) =>
        type.IsDefined(typeof(ImmutableAttribute), inherit: true)
        || (FieldTypeClassifier.IsRecord(type) && FieldTypeClassifier.FieldsOf(type).All(static f => f.IsInitOnly));

    /// <summary>Throws if values of a type cannot be written. Types in <paramref name="seen"/> are skipped.</summary>
    /// <exception cref="NotSupportedException">The message names <paramref name="holder"/>.</exception>
    public static void RequireValue(Type type, FieldInfo holder, HashSet<Type> seen)
    {
        if (!seen.Add(type))
        {
            return;
        }

        FieldKind kind = FieldTypeClassifier.KindOf(type);
        if (kind == FieldKind.None)
        {
            throw CannotSave(
                holder,
                $"{CSharpTypeNames.Of(type)} is unknown to it; use a type that can, or mark the field [Transient]");
        }

        if (type.HasElementType || type.IsGenericType)
        {
            foreach (Type part in FieldTypeClassifier.ArgumentsOf(type))
            {
                RequireValue(part, holder, seen);
            }
        }
        else if (kind is FieldKind.Record or FieldKind.Struct or FieldKind.Object)
        {
            foreach (FieldInfo field in kind == FieldKind.Object ? AllOf(type) : NonTransientOf(type))
            {
                RequireValue(field.FieldType, field, seen);
            }
        }
    }

    /// <summary>The fields of a type that are not marked <see cref="TransientAttribute"/>.</summary>
    public static IEnumerable<FieldInfo> NonTransientOf(Type type) =>
        FieldTypeClassifier.FieldsOf(type).Where(static f => !IsTransient(f));

    private static bool IsConfiguration(FieldInfo field) =>
        field.FieldType.IsDefined(typeof(ImmutableAttribute)) || FieldTypeClassifier.KindOf(field.FieldType) switch
        {
            FieldKind.Map => true,
            FieldKind.None => IsKnownToBeConstant(field.FieldType)
                ? true
                : throw CannotSave(field, "use a type that can, or mark it [Transient]"),
            _ => false,
        };

    public static FieldStorageMode RoleOf(FieldInfo field) => FieldTypeClassifier.KindOf(field.FieldType) switch
    {
        _ when IsTransient(field) => FieldStorageMode.None,
        var kind when !IsReadOnly(field) => kind != FieldKind.None
            ? FieldStorageMode.Value
            : throw CannotSave(field, "use a type that can, or mark it [Transient] and set it in OnRestored"),
        FieldKind.Array or FieldKind.Collection =>
            IsParameter(field) ? FieldStorageMode.None : FieldStorageMode.Contents,
        FieldKind.Open or FieldKind.Object or FieldKind.Record when !IsImmutable(field.FieldType) =>
            FieldStorageMode.Part,
        FieldKind.None when !IsKnownToBeConstant(field.FieldType) =>
            throw CannotSave(field, "use a type that can, or mark it [Transient] if no reaction depends on it"),
        _ => FieldStorageMode.None,
    };

    private static bool IsParameter(FieldInfo field) => field.Name.EndsWith(">P", StringComparison.Ordinal);

    private static bool IsReadOnly(FieldInfo field)
    {
        if (!IsParameter(field))
        {
            return field.IsInitOnly;
        }

        return !IsAssigned(field)
            ? true
            : throw CannotSave(
                field,
                "a constructor's parameter is configuration, and this one is assigned to later: make it a field");
    }

    /// <summary>Whether a method assigns to a parameter of the primary constructor, which C# allows.</summary>
    private static bool IsAssigned(FieldInfo field)
    {
        ReadOnlySpan<byte> token = BitConverter.GetBytes(field.MetadataToken);
        foreach (MethodInfo method in field.DeclaringType!.GetMethods(FieldTypeClassifier.Declared))
        {
            ReadOnlySpan<byte> code = method.GetMethodBody()?.GetILAsByteArray();
            for (int at = code.IndexOf(token); at > 0; at = code.IndexOf(token))
            {
                if (code[at - 1] == OpCodes.Stfld.Value)
                {
                    return true;
                }

                code = code[(at + sizeof(int))..];
            }
        }

        return false;
    }

    internal static bool IsTransient(FieldInfo field) =>
        field.IsDefined(typeof(TransientAttribute))
        || (field.Name.EndsWith(">k__BackingField", StringComparison.Ordinal) && field.DeclaringType!
            .GetProperty(NameOf(field), FieldTypeClassifier.Declared)?.IsDefined(typeof(TransientAttribute)) == true);

    /// <summary>Whether a .NET type is known to have no state that a reaction could change.</summary>
    private static bool IsKnownToBeConstant(Type type) =>
        typeof(Delegate).IsAssignableFrom(type) || typeof(MemberInfo).IsAssignableFrom(type) || type.IsValueType
        || type.Name.StartsWith("IReadOnly", StringComparison.Ordinal)
        || type.Name.StartsWith("IEnumerable", StringComparison.Ordinal)
        || type.Namespace is "System.Collections.Immutable" or "System.Collections.Frozen" or "System.Globalization"
            or "System.Text.RegularExpressions"
        || type.Name.EndsWith("Comparer`1", StringComparison.Ordinal);

    /// <summary>Which field cannot be saved, without the remedy that is meant for agents.</summary>
    public static string FindingOf(NotSupportedException error) => error.Data[FindingKey] as string ?? error.Message;

    private static NotSupportedException CannotSave(FieldInfo field, string remedy)
    {
        string finding = $"{field.DeclaringType!.Name}.{NameOf(field)} has the type "
            + $"{CSharpTypeNames.Of(field.FieldType)}, which cannot be kept with the agent's state";
        return new($"{finding}: {remedy}.") { Data = { [FindingKey] = finding } };
    }

    /// <summary>A member's name in layouts; for a generated field, that of its property or parameter.</summary>
    public static string NameOf(MemberInfo member) => member is FieldInfo { Name: ['<', ..] name }
        ? name[1..name.IndexOf('>', StringComparison.Ordinal)]
        : member.Name;
}

/// <summary>Writes all fields of an object, and recreates the object from them.</summary>
internal static class ObjectCodec<T>
{
    private static readonly Lazy<Action<StateWriter, T>> Writer = FieldCodecBuilder.ForEach<StateWriter, T>(
        typeof(T), StateFieldSelector.AllOf(typeof(T)),
        static (writer, held) => FieldTypeClassifier.WriteOf(held.Type, writer, held));

    private static readonly Lazy<Action<StateReader, T>> Reader =
        FieldCodecBuilder.ForEach<StateReader, T>(typeof(T), StateFieldSelector.AllOf(typeof(T)), ReadOf);

    private static readonly Lazy<bool> CanBeMade = new(static () => StateFieldSelector.RequireRecreatable(typeof(T)));

    private static readonly Func<T> New = typeof(T).GetConstructor(FieldTypeClassifier.Instance, []) is { } made
        ? Expression.Lambda<Func<T>>(Expression.New(made)).Compile()
        : static () => (T)RuntimeHelpers.GetUninitializedObject(typeof(T));

    public static void Write(StateWriter writer, T value)
    {
        _ = CanBeMade.Value;
        Writer.Value(writer, value);
    }

    public static T Create()
    {
        _ = CanBeMade.Value;
        return New();
    }

    public static T Read(StateReader reader)
    {
        T value = Create();
        Fill(reader, value);
        return value;
    }

    /// <summary>Writes the object held by a field of an agent, or of a part of it.</summary>
    public static void WriteHeld(StateWriter writer, T? value)
    {
        if (ReferenceCodec.Write(writer, value))
        {
            Writer.Value(writer, value!);
        }
    }

    /// <summary>Reads what <see cref="WriteHeld"/> wrote into the instance that the owner's constructor created, if
    /// there is one, since only that instance has its configuration.</summary>
    public static T? ReadHeld(StateReader reader, T? made)
    {
        if (!ReferenceCodec.Read(reader, out object? known, out int number))
        {
            return (T?)known;
        }

        T value = made ?? Create();
        reader.Objects!.Set(number, value!);
        Reader.Value(reader, value);
        return value;
    }

    public static void Fill(StateReader reader, T value) => Reader.Value(reader, value);

    private static Expression ReadOf(Expression reader, MemberExpression held) =>
        held.Member is FieldInfo { IsInitOnly: true } f
            ? Expression.Invoke(
                Expression.Constant(SetterOf(f)), held.Expression!, FieldTypeClassifier.ReadOf(held.Type, reader))
            : Expression.Assign(held, FieldTypeClassifier.ReadOf(held.Type, reader));

    /// <summary>Emits IL, since expression trees cannot assign to read-only fields.</summary>
    private static Delegate SetterOf(FieldInfo field)
    {
        var method = new DynamicMethod($"set {field.Name}", null, [typeof(T), field.FieldType], typeof(T), true);
        ILGenerator code = method.GetILGenerator();
        code.Emit(OpCodes.Ldarg_0);
        code.Emit(OpCodes.Ldarg_1);
        code.Emit(OpCodes.Stfld, field);
        code.Emit(OpCodes.Ret);
        return method.CreateDelegate(typeof(Action<,>).MakeGenericType(typeof(T), field.FieldType));
    }
}

/// <summary>Writes the state of an object, and reads it into a newly constructed one.</summary>
internal sealed class InPlaceStateCodec
{
    private static readonly ConcurrentDictionary<Type, InPlaceStateCodec> Known = new();

    private readonly Lazy<Action<StateWriter, object>>? _write;
    private readonly Lazy<Action<StateReader, object>>? _read;

    private InPlaceStateCodec(Type type)
    {
        FieldInfo[]? fields = StateFieldSelector.IsImmutable(type) ? null : [.. StateFieldSelector.StateOf(type)];
        if (fields is not null && (fields.Length > 0 || type.IsAssignableTo(typeof(IRestorable))))
        {
            _write = FieldCodecBuilder.ForEach<StateWriter, object>(type, fields, Transfer);
            _read = FieldCodecBuilder.ForEach<StateReader, object>(type, fields, Transfer);
        }
    }

    public static void Write(StateWriter writer, object? part)
    {
        if (part is not null && !(writer.LeavesOutStrategy && part is IStrategyPart)
            && Of(part)._write is { } write && writer.Objects!.TryAdd(part, writer.Objects.Count))
        {
            (part as IRestorable)?.OnSaving();
            write.Value(writer, part);
        }
    }

    public static void Read(StateReader reader, object? part)
    {
        if (part is not null && !(reader.LeavesOutStrategy && part is IStrategyPart)
            && reader.Former?.ReadState(reader, part) != true
            && Of(part)._read is { } read && reader.Objects!.TryAddPart(part))
        {
            read.Value(reader, part);
        }
    }

    public static void WriteContents<T>(StateWriter writer, T collection) =>
        CollectionCodec<T>.Instance.Write(writer, collection);

    public static void ReadContents<T>(StateReader reader, T collection) =>
        CollectionCodec<T>.Instance.Fill(reader, collection);

    public static void WriteItems<T>(StateWriter writer, T[] items)
    {
        foreach (T item in items)
        {
            FieldCodec<T>.Write(writer, item);
        }
    }

    public static void WriteFixed<T>(StateWriter writer, T[] items)
    {
        if (writer.AddsAgents)
        {
            writer.Write(items.Length);
        }

        WriteItems(writer, items);
    }

    public static void ReadFixed<T>(StateReader reader, T[] items)
    {
        int length = reader.AddsAgents ? reader.ReadInt32() : items.Length;
        for (int i = 0; i < length; i++)
        {
            items[i] = FieldCodec<T>.Read(reader);
        }
    }

    private static InPlaceStateCodec Of(object part) =>
        Known.GetOrAdd(part.GetType(), static t => new InPlaceStateCodec(t));

    /// <summary>The statement that writes a field to a writer, or reads it from a reader.</summary>
    private static Expression Transfer(Expression stream, MemberExpression held)
    {
        Type type = held.Type;
        bool isWrite = stream.Type == typeof(StateWriter);
        MethodCallExpression Call(Type owner, string write, string read, params Type[] generic) =>
            Expression.Call(owner, isWrite ? write : read, generic, stream, held);
        FieldStorageMode role = StateFieldSelector.RoleOf((FieldInfo)held.Member);
        Expression call = role switch
        {
            FieldStorageMode.Part => Call(typeof(InPlaceStateCodec), nameof(Write), nameof(Read)),
            FieldStorageMode.Contents when type.IsArray =>
                Call(typeof(InPlaceStateCodec), nameof(WriteFixed), nameof(ReadFixed), type.GetElementType()!),
            FieldStorageMode.Contents =>
                Call(typeof(InPlaceStateCodec), nameof(WriteContents), nameof(ReadContents), type),
            _ when FieldTypeClassifier.KindOf(type) == FieldKind.Object => Call(
                typeof(ObjectCodec<>).MakeGenericType(type),
                nameof(ObjectCodec<>.WriteHeld), nameof(ObjectCodec<>.ReadHeld)),
            _ => isWrite ? FieldTypeClassifier.WriteOf(type, stream, held) : FieldTypeClassifier.ReadOf(type, stream),
        };
        return role == FieldStorageMode.Value && !isWrite ? Expression.Assign(held, call) : call;
    }
}

using System.Collections.Concurrent;
using System.Linq.Expressions;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Allocation;

namespace TaskSwarm.Kernel.Codec;

internal enum FieldRole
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
internal static class ObjectLayout
{
    /// <summary>The state fields of an object that a constructor creates.</summary>
    /// <exception cref="NotSupportedException">A field can be neither saved nor skipped.</exception>
    public static IEnumerable<(FieldInfo Field, FieldRole Role)> StateOf(Type type)
    {
        // Loops, because LINQ on structs would be compiled anew in every process.
        FieldInfo[] fields = [.. FieldTypes.FieldsOf(type)];
        var roles = new FieldRole[fields.Length];
        for (int i = 0; i < fields.Length; i++)
        {
            roles[i] = RoleOf(fields[i]);
            if (roles[i] == FieldRole.Part)
            {
                yield return (fields[i], FieldRole.Part);
            }
        }

        for (int i = 0; i < fields.Length; i++)
        {
            if (roles[i] is not (FieldRole.None or FieldRole.Part))
            {
                yield return (fields[i], roles[i]);
            }
        }
    }

    /// <summary>The fields written for an object that a mutable field refers to: all but configuration.</summary>
    /// <exception cref="NotSupportedException">A field cannot be saved.</exception>
    public static IEnumerable<FieldInfo> AllOf(Type type) => NonTransientOf(type).Where(f => !IsConfiguration(f));

    /// <summary>Throws if an object cannot be recreated from its written fields because it refers to
    /// configuration.</summary>
    /// <exception cref="NotSupportedException">The message names the field.</exception>
    public static void RequireWhole(Type type)
    {
        if (NonTransientOf(type).FirstOrDefault(IsConfiguration) is { } field)
        {
            throw Unkept(field, $"a {type.Name} is made anew from the state, which holds no configuration; give it to "
                + "the methods that need it, or let the constructor of the agent make the object");
        }
    }

    /// <summary>Creates an object to be restored, by its parameterless constructor if it has one.</summary>
    public static object Create(Type type) =>
        type.GetConstructor(FieldTypes.Instance, [])?.Invoke(null) ?? RuntimeHelpers.GetUninitializedObject(type);

    /// <summary>Whether objects of the type are configuration when a read-only field holds them.</summary>
    public static bool IsImmutable(Type type) =>
        type.IsDefined(typeof(ImmutableAttribute), inherit: true)
        || (FieldTypes.IsRecord(type) && FieldTypes.FieldsOf(type).All(static f => f.IsInitOnly));

    /// <summary>Throws if values of a type cannot be written. Types in <paramref name="seen"/> are skipped.</summary>
    /// <exception cref="NotSupportedException">The message names <paramref name="holder"/>.</exception>
    public static void RequireValue(Type type, FieldInfo holder, HashSet<Type> seen)
    {
        if (!seen.Add(type))
        {
            return;
        }

        FieldKind kind = FieldTypes.KindOf(type);
        if (kind == FieldKind.None)
        {
            throw Unkept(
                holder, $"{SourceNames.Of(type)} is unknown to it; use a type that can, or mark the field [Transient]");
        }

        if (type.HasElementType || type.IsGenericType)
        {
            foreach (Type part in FieldTypes.ArgumentsOf(type))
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
        FieldTypes.FieldsOf(type).Where(static f => !IsTransient(f));

    private static bool IsConfiguration(FieldInfo field) =>
        field.FieldType.IsDefined(typeof(ImmutableAttribute)) || FieldTypes.KindOf(field.FieldType) switch
        {
            FieldKind.Map => true,
            FieldKind.None => IsKnownToBeConstant(field.FieldType)
                ? true
                : throw Unkept(field, "use a type that can, or mark it [Transient]"),
            _ => false,
        };

    private static FieldRole RoleOf(FieldInfo field)
    {
        if (IsTransient(field))
        {
            return FieldRole.None;
        }

        FieldKind kind = FieldTypes.KindOf(field.FieldType);
        if (!IsReadOnly(field))
        {
            return kind != FieldKind.None
                ? FieldRole.Value
                : throw Unkept(field, "use a type that can, or mark it [Transient] and set it in OnRestored");
        }

        return kind switch
        {
            FieldKind.Array or FieldKind.Collection => IsParameter(field) ? FieldRole.None : FieldRole.Contents,
            FieldKind.Open or FieldKind.Object or FieldKind.Record when !IsImmutable(field.FieldType) => FieldRole.Part,
            FieldKind.None when !IsKnownToBeConstant(field.FieldType) =>
                throw Unkept(field, "use a type that can, or mark it [Transient] if no reaction depends on it"),
            _ => FieldRole.None,
        };
    }

    private static bool IsParameter(FieldInfo field) => field.Name.EndsWith(">P", StringComparison.Ordinal);

    private static bool IsReadOnly(FieldInfo field) => IsParameter(field) && IsAssigned(field)
        ? throw Unkept(field, "a constructor's parameter is configuration, and this one is assigned to later: make "
            + "it a field")
        : IsParameter(field) || field.IsInitOnly;

    /// <summary>Whether a method assigns to a parameter of the primary constructor, which C# allows.</summary>
    private static bool IsAssigned(FieldInfo field)
    {
        ReadOnlySpan<byte> token = BitConverter.GetBytes(field.MetadataToken);
        foreach (MethodInfo method in field.DeclaringType!.GetMethods(FieldTypes.Declared))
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
            .GetProperty(NameOf(field), FieldTypes.Declared)?.IsDefined(typeof(TransientAttribute)) == true);

    /// <summary>.NET types without state that a reaction could change.</summary>
    private static bool IsKnownToBeConstant(Type type) =>
        typeof(Delegate).IsAssignableFrom(type) || typeof(MemberInfo).IsAssignableFrom(type) || type.IsValueType
        || type.Name.StartsWith("IReadOnly", StringComparison.Ordinal)
        || type.Name.StartsWith("IEnumerable", StringComparison.Ordinal)
        || type.Namespace is "System.Collections.Immutable" or "System.Collections.Frozen" or "System.Globalization"
            or "System.Text.RegularExpressions"
        || type.Name.EndsWith("Comparer`1", StringComparison.Ordinal);

    private static NotSupportedException Unkept(FieldInfo field, string remedy) => new(
        $"{field.DeclaringType!.Name}.{NameOf(field)} has the type {SourceNames.Of(field.FieldType)}, which cannot "
        + $"be kept with the agent's state: {remedy}.");

    /// <summary>A member's name in layouts; for a generated field, that of its property or parameter.</summary>
    public static string NameOf(MemberInfo member) => member is FieldInfo { Name: string name } field
        ? StoredAsAttribute.NameOf(
            name[0] == '<' ? name[1..name.IndexOf('>', StringComparison.Ordinal)] : name, field.FieldType)
        : member.Name;
}

/// <summary>Writes all fields of an object, and recreates the object from them.</summary>
internal static class ObjectCodec<T>
    where T : class
{
    private static readonly Lazy<(Action<StateWriter, T> Write, Action<StateReader, T> Fill)> Fields = new(Make);
    private static readonly Lazy<bool> CanBeMade = new(static () =>
    {
        ObjectLayout.RequireWhole(typeof(T));
        return true;
    });

    private static readonly Func<T> New = typeof(T).GetConstructor(FieldTypes.Instance, []) is { } made
        ? Expression.Lambda<Func<T>>(Expression.New(made)).Compile()
        : static () => (T)RuntimeHelpers.GetUninitializedObject(typeof(T));

    public static void Write(StateWriter writer, T value)
    {
        _ = CanBeMade.Value;
        Fields.Value.Write(writer, value);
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
        if (References.Write(writer, value))
        {
            Fields.Value.Write(writer, value!);
        }
    }

    /// <summary>Reads such an object into the instance that the constructor made, if there is one: only that instance
    /// has its configuration.</summary>
    public static T? ReadHeld(StateReader reader, T? made)
    {
        if (!References.Read(reader, out object? known, out int number))
        {
            return (T?)known;
        }

        T value = made ?? Create();
        reader.Objects!.Set(number, value);
        Fields.Value.Fill(reader, value);
        return value;
    }

    public static void Fill(StateReader reader, T value) => Fields.Value.Fill(reader, value);

    private static (Action<StateWriter, T> Write, Action<StateReader, T> Fill) Make()
    {
        ParameterExpression writer = Expression.Parameter(typeof(StateWriter));
        ParameterExpression reader = Expression.Parameter(typeof(StateReader));
        ParameterExpression value = Expression.Parameter(typeof(T));
        FieldInfo[] fields = [.. ObjectLayout.AllOf(typeof(T))];
        return (
            Expression.Lambda<Action<StateWriter, T>>(Expression.Block([
                .. fields.Select(f => FieldTypes.WriteOf(f.FieldType, writer, Expression.Field(value, f))),
                Expression.Empty()]), writer, value).Compile(),
            LateReader.Fill<T>(Expression.Block([
                .. fields.Select(f => Assign(value, f, FieldTypes.ReadOf(f.FieldType, reader))),
                Expression.Empty()]), reader, value));
    }

    private static Expression Assign(Expression target, FieldInfo field, Expression value) => field.IsInitOnly
        ? Expression.Invoke(Expression.Constant(SetterOf(field)), target, value)
        : Expression.Assign(Expression.Field(target, field), value);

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
internal sealed class PartCodec
{
    private static readonly ConcurrentDictionary<Type, PartCodec> Known = new();

    private readonly Action<StateWriter, object>? _write;
    private readonly Action<StateReader, object>? _read;

    private PartCodec(Type type)
    {
        if (ObjectLayout.IsImmutable(type))
        {
            return;
        }

        (FieldInfo Field, FieldRole Role)[] fields = [.. ObjectLayout.StateOf(type)];
        if (fields.Length == 0 && !type.IsAssignableTo(typeof(IRestorable)))
        {
            return;
        }

        ParameterExpression writer = Expression.Parameter(typeof(StateWriter));
        ParameterExpression reader = Expression.Parameter(typeof(StateReader));
        ParameterExpression any = Expression.Parameter(typeof(object));
        ParameterExpression value = Expression.Variable(type);
        BinaryExpression cast = Expression.Assign(value, Expression.Convert(any, type));
        _write = Expression.Lambda<Action<StateWriter, object>>(
            Expression.Block([value], [cast, .. fields.Select(f => WriteOf(f, writer, value))]), writer, any).Compile();
        _read = LateReader.Fill<object>(
            Expression.Block([value], [cast, .. fields.Select(f => ReadOf(f, reader, value))]), reader, any);
    }

    public static void Write(StateWriter writer, object? part)
    {
        if (part is not null && !(writer.LeavesOutStrategy && part is IStrategyPart)
            && Of(part)._write is { } write && writer.Objects!.TryAdd(part, writer.Objects.Count))
        {
            (part as IRestorable)?.OnSaving();
            write(writer, part);
        }
    }

    public static void Read(StateReader reader, object? part)
    {
        if (part is not null && !(reader.LeavesOutStrategy && part is IStrategyPart)
            && reader.Former?.ReadState(reader, part) != true
            && Of(part)._read is { } read && reader.Objects!.TryAddPart(part))
        {
            read(reader, part);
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

    private static PartCodec Of(object part) => Known.GetOrAdd(part.GetType(), static t => new PartCodec(t));

    private static Expression WriteOf((FieldInfo Field, FieldRole Role) field, Expression writer, Expression value)
    {
        MemberExpression held = Expression.Field(value, field.Field);
        return IsHeldObject(field)
            ? Expression.Call(
                typeof(ObjectCodec<>).MakeGenericType(held.Type), nameof(ObjectCodec<>.WriteHeld), null, writer, held)
            : field.Role == FieldRole.Value ? FieldTypes.WriteOf(held.Type, writer, held)
            : Call(field.Role, held.Type, isWrite: true, writer, held);
    }

    private static Expression ReadOf((FieldInfo Field, FieldRole Role) field, Expression reader, Expression value)
    {
        MemberExpression held = Expression.Field(value, field.Field);
        return IsHeldObject(field)
            ? Expression.Assign(held, Expression.Call(
                typeof(ObjectCodec<>).MakeGenericType(held.Type), nameof(ObjectCodec<>.ReadHeld), null, reader, held))
            : field.Role == FieldRole.Value ? Expression.Assign(held, FieldTypes.ReadOf(held.Type, reader))
            : Call(field.Role, held.Type, isWrite: false, reader, held);
    }

    private static bool IsHeldObject((FieldInfo Field, FieldRole Role) field) =>
        field.Role == FieldRole.Value && FieldTypes.KindOf(field.Field.FieldType) == FieldKind.Object;

    private static MethodCallExpression Call(
        FieldRole role, Type type, bool isWrite, Expression stream, Expression held)
    {
        (string write, string read) = role == FieldRole.Part ? (nameof(Write), nameof(Read))
            : type.IsArray ? (nameof(WriteFixed), nameof(ReadFixed))
            : (nameof(WriteContents), nameof(ReadContents));
        MethodInfo method = typeof(PartCodec).GetMethod(isWrite ? write : read)!;
        return Expression.Call(
            role == FieldRole.Part ? method : method.MakeGenericMethod(type.IsArray ? type.GetElementType()! : type),
            stream, held);
    }
}

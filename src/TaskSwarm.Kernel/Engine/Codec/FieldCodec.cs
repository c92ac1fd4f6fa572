using System.Linq.Expressions;
using System.Reflection;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Codec;

/// <summary>
/// Writes and reads values of one static type. Compiled once for each type from its layout, so that a record costs as
/// much as with code written by hand.
/// </summary>
/// <remarks>.NET compiles the methods of this class again for each value type, so the logic is in the non-generic
/// <see cref="FieldCodecBuilder"/>.</remarks>
internal static class FieldCodec<T>
{
    public static readonly Action<StateWriter, T> Write;

    public static readonly Func<StateReader, T> Read;

    private static Action<StateWriter, T>? s_writeBody;
    private static Func<StateReader, T>? s_readBody;

    static FieldCodec() => (Write, Read) = FieldCodecBuilder.CompositeOf(typeof(T)) is Codec<T> composite
        ? (composite.Write, composite.Read)
        : (WriteBody, ReadBody);

    /// <summary>Writes the fields of a record that is not null and of exactly this type.</summary>
    public static void WriteBody(StateWriter writer, T value) => (s_writeBody ??=
        (Action<StateWriter, T>)FieldCodecBuilder.CompileWrite(typeof(T), typeof(Action<StateWriter, T>)))(
            writer, value);

    public static T ReadBody(StateReader reader) => (s_readBody ??=
        (Func<StateReader, T>)FieldCodecBuilder.CompileRead(typeof(T), typeof(Func<StateReader, T>)))(reader);
}

internal static class FieldCodecBuilder
{
    private static readonly Func<StateWriter, Reason, Reason> Measured = WithoutTextIfMeasured;

    /// <summary>The codec of a type with other values inside; null if the type is written by its fields, or by one call
    /// of the writer.</summary>
    public static object? CompositeOf(Type type) => FieldTypeClassifier.KindOf(type) switch
    {
        FieldKind.Plain or FieldKind.Struct => null,
        FieldKind.Nullable => ByMethod(nameof(CompositeCodecs.OfNullable), FieldTypeClassifier.ArgumentsOf(type)),
        FieldKind.ImmutableArray =>
            ByMethod(nameof(CompositeCodecs.OfImmutableArray), FieldTypeClassifier.ArgumentsOf(type)),
        FieldKind.Array => ByMethod(nameof(CompositeCodecs.OfArray), FieldTypeClassifier.ArgumentsOf(type)),
        FieldKind.List => ByMethod(nameof(CompositeCodecs.OfList), FieldTypeClassifier.ArgumentsOf(type)),
        FieldKind.Map => ByMethod(nameof(CompositeCodecs.OfMap), FieldTypeClassifier.ArgumentsOf(type)),
        FieldKind.Collection => ByMethod(nameof(CompositeCodecs.OfCollection), type),
        FieldKind.Open => ByMethod(nameof(CompositeCodecs.OfOpen), type),
        FieldKind.Record => ByMethod(nameof(CompositeCodecs.OfRecord), type),
        FieldKind.Object => ByMethod(nameof(CompositeCodecs.OfObject), type),
        _ => throw new NotSupportedException($"{type} cannot be kept."),
    };

    /// <summary>A delegate that writes the fields of a value.</summary>
    /// <exception cref="NotSupportedException">The value could not be created from what is written.</exception>
    public static Delegate CompileWrite(Type type, Type function)
    {
        if (type == typeof(TaskId))
        {
            return TaskId.Write;
        }

        _ = Create(type, Expression.Parameter(typeof(StateReader)));
        ParameterExpression writer = Expression.Parameter(typeof(StateWriter));
        ParameterExpression value = Expression.Parameter(type);
        Expression written = type == typeof(Reason) ? Expression.Call(Measured.Method, writer, value) : value;
        Expression[] writes = PrimitiveCodecTable.Contains(type)
            ? [PrimitiveCodecTable.WriteCall(type, writer, value)]
            : [.. MembersOf(type).Select(
                m => FieldTypeClassifier.WriteOf(TypeOf(m), writer, Expression.MakeMemberAccess(written, m)))];
        return Expression.Lambda(function, Expression.Block(typeof(void), writes), writer, value).Compile();
    }

    /// <summary>Compiles a delegate that reads the fields and creates the value. Called on first use, since few runs
    /// restore anything.</summary>
    public static Delegate CompileRead(Type type, Type function)
    {
        if (type == typeof(TaskId))
        {
            return TaskId.Read;
        }

        ParameterExpression reader = Expression.Parameter(typeof(StateReader));
        return Expression.Lambda(function, Create(type, reader), reader).Compile();
    }

    /// <summary>Lazily compiles a delegate that executes a statement for each field of an object, which is passed as a
    /// <typeparamref name="T"/>. Lazy, because few runs restore anything.</summary>
    public static Lazy<Action<TStream, T>> ForEach<TStream, T>(
        Type type, IEnumerable<FieldInfo> fields, Func<Expression, MemberExpression, Expression> statement) => new(() =>
    {
        ParameterExpression stream = Expression.Parameter(typeof(TStream));
        ParameterExpression any = Expression.Parameter(typeof(T));
        ParameterExpression value = Expression.Variable(type);
        IEnumerable<Expression> body = fields.Select(field => statement(stream, Expression.Field(value, field)))
            .Prepend(Expression.Assign(value, Expression.Convert(any, type)));
        return Expression.Lambda<Action<TStream, T>>(Expression.Block([value], body), stream, any).Compile();
    });

    /// <summary>The size of a state decides how long it travels, which a user's choice of words must not.</summary>
    private static Reason WithoutTextIfMeasured(StateWriter writer, Reason reason) =>
        writer.RepeatsValues ? reason with { Detail = null } : reason;

    private static Expression Create(Type type, Expression reader)
    {
        if (PrimitiveCodecTable.Contains(type))
        {
            return PrimitiveCodecTable.ReadCall(type, reader);
        }

        if (FieldTypeClassifier.IsTuple(type))
        {
            return Expression.New(
                type.GetConstructor([.. type.GetFields().Select(static f => f.FieldType)])!,
                type.GetFields().Select(f => FieldTypeClassifier.ReadOf(f.FieldType, reader)));
        }

        if (IsMutableStruct(type))
        {
            return Assign(Expression.New(type), FieldTypeClassifier.FieldsOf(type), reader);
        }

        return Construct(type, RecordLayout.Of(type), reader);
    }

    private static object ByMethod(string name, params Type[] arguments) => typeof(CompositeCodecs)
        .GetMethod(name, BindingFlags.Static | BindingFlags.Public)!.MakeGenericMethod(arguments).Invoke(null, null)!;

    /// <summary>The members that are written for a value of a type, in order.</summary>
    public static IEnumerable<MemberInfo> MembersOf(Type type)
    {
        if (FieldTypeClassifier.IsTuple(type))
        {
            return type.GetFields();
        }

        if (!IsMutableStruct(type))
        {
            return RecordLayout.Of(type).All;
        }

        if (FieldTypeClassifier.FieldsOf(type).FirstOrDefault(static f => f.IsInitOnly) is FieldInfo constant)
        {
            throw new NotSupportedException(
                $"{type} holds {constant.Name} beside what it shows as properties: make it a record struct.");
        }

        return FieldTypeClassifier.FieldsOf(type);
    }

    public static Type TypeOf(MemberInfo member) =>
        member is FieldInfo field ? field.FieldType : ((PropertyInfo)member).PropertyType;

    private static bool IsMutableStruct(Type type) =>
        type.IsValueType && FieldTypeClassifier.IsOfAgents(type) && RecordLayout.HiddenFieldOf(type) is not null;

    private static MemberInitExpression Assign(NewExpression made, IEnumerable<MemberInfo> all, Expression reader) =>
        Expression.MemberInit(made, all.Select(m => Expression.Bind(m, FieldTypeClassifier.ReadOf(TypeOf(m), reader))));

    private static Expression Construct(Type type, RecordLayout layout, Expression reader)
    {
        if (!layout.All.Any() && layout.Constructor is not null)
        {
            FieldInfo[] instances =
            [
                .. type.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)
                    .Where(f => f.FieldType == type),
            ];
            return instances.Length switch
            {
                0 => Expression.New(layout.Constructor),
                1 => Expression.Field(null, instances[0]),
                _ => throw new NotSupportedException(
                    $"{type.FullName} has {instances.Length} instances that no field tells apart."),
            };
        }

        NewExpression created = layout.Constructor is null
            ? Expression.New(type)
            : Expression.New(
                layout.Constructor, layout.Parameters.Select(p => FieldTypeClassifier.ReadOf(p.PropertyType, reader)));
        return Assign(created, layout.Others, reader);
    }
}

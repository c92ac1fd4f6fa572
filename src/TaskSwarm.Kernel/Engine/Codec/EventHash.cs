using System.Collections.Concurrent;
using System.Linq.Expressions;
using System.Reflection;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Codec;

/// <summary>
/// Folds domain events into the hash of the emitting agent: the event's name, the instant, then every parameter of the
/// record in order, including nested records. Lists are folded with their length.
/// </summary>
internal static class EventHash
{
    private static readonly ConcurrentDictionary<Type, (long Name, Func<ulong, object, ulong> Fields)> Known = new();

    /// <summary>Continues a hash with an event.</summary>
    /// <exception cref="ArgumentException">The event holds a number that is not finite.</exception>
    public static ulong Fold(ulong hash, SimTime at, DomainEvent domainEvent)
    {
        (long name, Func<ulong, object, ulong> fields) = Known.GetOrAdd(domainEvent.GetType(), Make);
        return fields(Fold(Fold(hash, name), at.Micros), domainEvent);
    }

    /// <summary>Folds a value whose type is known only at run time.</summary>
    private static ulong FoldOpen(ulong hash, object? value)
    {
        if (value is null)
        {
            return Fold(hash, -1L);
        }

        (long name, Func<ulong, object, ulong> fields) = Known.GetOrAdd(value.GetType(), Make);
        return fields(Fold(hash, name), value);
    }

    private static (long Name, Func<ulong, object, ulong> Fields) Make(Type type) =>
        ((long)StableHash.Of(type.Name), Compile<object>(type, Parts));

    private static Func<ulong, T, ulong> Compile<T>(Type type, Func<Expression, Expression, Expression> fold)
    {
        ParameterExpression hash = Expression.Parameter(typeof(ulong));
        ParameterExpression any = Expression.Parameter(typeof(T));
        ParameterExpression whole = Expression.Variable(type);
        return Expression.Lambda<Func<ulong, T, ulong>>(
            Expression.Block([whole], Expression.Assign(whole, Expression.Convert(any, type)), fold(hash, whole)),
            hash, any).Compile();
    }

    private static Expression Parts(Expression hash, Expression value) => value.Type switch
    {
        // The message of an exception is a sentence, which a release of this program or of .NET may reword.
        Type type when type == typeof(CrashCause.Bug) => hash,
        Type type when FieldTypeClassifier.IsTuple(type) =>
            type.GetFields().Aggregate(hash, (h, f) => FoldOf(h, Expression.Field(value, f))),
        Type type => RecordLayout.Of(type).All.Aggregate(hash, (h, p) => FoldOf(h, Expression.Property(value, p))),
    };

    private static Expression FoldOf(Expression hash, Expression value) => FieldTypeClassifier.KindOf(value.Type) switch
    {
        _ when !value.Type.IsEnum && Method(value.Type) is { } simple => Expression.Call(simple, hash, value),
        FieldKind.List => Expression.Call(
            typeof(EventHash), nameof(FoldList), value.Type.GetGenericArguments(), hash, value),
        FieldKind.Plain when value.Type.IsEnum || (value.Type.IsPrimitive && value.Type != typeof(ulong)) =>
            FoldOf(hash, Expression.Convert(value, typeof(long))),
        FieldKind.Struct or FieldKind.Plain => Parts(hash, value),
        FieldKind.Open => Expression.Call(typeof(EventHash), nameof(FoldOpen), null, hash, value),
        FieldKind.Nullable => Optional(hash, value, Expression.Property(value, "Value")),
        FieldKind.Record => Optional(hash, value, value),
        _ => throw new NotSupportedException(
            $"{value.Type} cannot stand in a domain event: take numbers, texts, instants, records and IReadOnlyLists."),
    };

    private static ConditionalExpression Optional(Expression hash, Expression value, Expression there) =>
        Expression.Condition(
            Expression.Equal(value, Expression.Constant(null, value.Type)),
            Expression.Call(Method(typeof(long))!, hash, Expression.Constant(-1L)),
            there == value ? Parts(hash, there) : FoldOf(hash, there));

    private static MethodInfo? Method(Type type) =>
        typeof(EventHash).GetMethod(nameof(Fold), BindingFlags.Static | BindingFlags.NonPublic, [typeof(ulong), type])
            is { } method && method.GetParameters()[1].ParameterType == type ? method : null;

    private static ulong Fold(ulong hash, long value) => StableHash.Combine(hash, (ulong)value);

    private static ulong Fold(ulong hash, bool value) => Fold(hash, value ? 1L : 0L);

    private static ulong Fold(ulong hash, string? value) =>
        Fold(hash, value is null ? -1L : (long)StableHash.Of(value));

    /// <summary>Rounded to a millionth, so that floating-point rounding errors do not change the hash.</summary>
    private static ulong Fold(ulong hash, double value) => Fold(hash, Quantise(value, 1e6));

    /// <summary>Rounded to millimetres.</summary>
    private static ulong Fold(ulong hash, Vec3 value) =>
        Fold(Fold(Fold(hash, Quantise(value.X, 1e3)), Quantise(value.Y, 1e3)), Quantise(value.Z, 1e3));

    private static ulong FoldList<T>(ulong hash, IReadOnlyList<T> items)
    {
        hash = Fold(hash, items.Count);
        foreach (T item in items)
        {
            hash = Item<T>.Fold(hash, item);
        }

        return hash;
    }

    private static long Quantise(double value, double scale)
    {
        if (!double.IsFinite(value))
        {
            throw new ArgumentException($"An event holds the number {value}, which is not finite.");
        }

        // A number whose scaled value would overflow is hashed by its bits.
        double scaled = Math.Round(value * scale, MidpointRounding.ToEven);
        return Math.Abs(scaled) < 9e18 ? (long)scaled : BitConverter.DoubleToInt64Bits(value);
    }

    private static class Item<T>
    {
        public static readonly Func<ulong, T, ulong> Fold = Compile<T>(typeof(T), FoldOf);
    }
}

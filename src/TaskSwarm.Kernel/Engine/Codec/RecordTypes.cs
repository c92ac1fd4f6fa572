using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Globalization;
using System.Reflection;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Kernel.Codec;

/// <summary>
/// Writes and reads polymorphic objects, such as messages and domain events: the type's number, then its fields. The
/// number is derived from the type's full name, so every program that has the type can read it.
/// </summary>
/// <remarks>
/// The format follows from a type's fields (<see cref="RecordLayout"/>). Store <see cref="LayoutOf"/> with bytes that
/// are kept for longer: it changes when the fields of any type do.
/// </remarks>
internal static class RecordTypes
{
    private static readonly Assembly Kernel = typeof(RecordTypes).Assembly;
    private static readonly ConcurrentDictionary<Assembly, bool> Users = new();
    private static readonly ConcurrentDictionary<Type, Codec> Codecs = new();
    private static readonly ConcurrentDictionary<uint, Codec> Numbers = new();
    private static readonly ConcurrentDictionary<uint, Type> Expected = new();

    /// <summary>Writes an object: its type's number, then its fields.</summary>
    public static void Write(StateWriter writer, object record)
    {
        Codec? codec = writer.LastType;
        if (codec is null || codec.Type != record.GetType())
        {
            // Consecutive records often have the same type.
            writer.LastType = codec = CodecOf(record.GetType());
        }

        writer.Write(codec.Number);
        codec.Write(writer, record);
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    /// <exception cref="InvalidOperationException">No type has the number read.</exception>
    public static object Read(StateReader reader) => CodecAt(reader).Read(reader);

    /// <summary>Reads an object of one of several types; objects of other types are never created.</summary>
    /// <exception cref="InvalidOperationException">The number read belongs to another type, or to none.</exception>
    public static T Read<T>(StateReader reader)
        where T : class => CodecAt(reader) is var codec && codec.Type.IsAssignableTo(typeof(T))
        ? (T)codec.Read(reader)
        : throw new InvalidOperationException($"Expected a {typeof(T).Name}, but read a {codec.Type.Name}.");

    /// <summary>A hash over all events and messages of an assembly and its references, with their fields: 16
    /// hexadecimal digits.</summary>
    public static string LayoutOf(Assembly assembly) => ConcreteTypes([assembly])
        .Where(static t => typeof(IMessage).IsAssignableFrom(t) || typeof(DomainEvent).IsAssignableFrom(t))
        .OrderBy(static t => t.FullName, StringComparer.Ordinal)
        .SelectMany(static t => new[] { NumberOf(t), StableHash.Of(RecordLayout.Describe(t)) })
        .Aggregate(0UL, StableHash.Combine).ToString("x16", CultureInfo.InvariantCulture);

    internal static bool UsesKernel(Assembly assembly) => Users.GetOrAdd(assembly, static a =>
        a == Kernel || Array.Exists(a.GetReferencedAssemblies(), static n => n.Name == Kernel.GetName().Name));

    /// <summary>The number that identifies a type in stored bytes.</summary>
    public static uint NumberOf(Type type)
    {
        ArgumentNullException.ThrowIfNull(type);
        return NumberOf(type.FullName!);
    }

    internal static uint NumberOf(string fullName) => (uint)StableHash.Of(fullName);

    /// <summary>Registers a type under its number, so that reading it needs no search, which would load every type of
    /// every kind.</summary>
    internal static void Expect(Type type) => Expected.TryAdd(NumberOf(type), type);

    internal static Codec CodecOf(Type type) => Codecs.GetOrAdd(type, static t =>
    {
        var codec = (Codec)Activator.CreateInstance(typeof(Codec<>).MakeGenericType(t), NumberOf(t.FullName!))!;
        Codec first = Numbers.GetOrAdd(codec.Number, codec);
        return first.Type == t
            ? codec
            : throw new NotSupportedException(
                $"{t.FullName} and {first.Type.FullName} have the same number; give one of them another name.");
    });

    private static Codec CodecAt(StateReader reader)
    {
        uint number = reader.ReadUInt32();
        return reader.Former?.CodecOf(number) ?? Numbers.GetValueOrDefault(number) ?? Find(number);
    }

    private static Codec Find(uint number)
    {
        Type? type = Expected.GetValueOrDefault(number) ?? ConcreteTypes(AppDomain.CurrentDomain.GetAssemblies())
            .FirstOrDefault(t => (t.IsClass || typeof(IMessage).IsAssignableFrom(t)) && NumberOf(t) == number);
        return type is not null
            ? CodecOf(type)
            : throw new InvalidOperationException(string.Create(
                CultureInfo.InvariantCulture,
                $"No message, event or object of this program has the type number {number}."));
    }

    /// <summary>The types of <see cref="WithReferences"/> that can have instances.</summary>
    internal static IEnumerable<Type> ConcreteTypes(IEnumerable<Assembly> assemblies) => WithReferences(assemblies)
        .SelectMany(static a => a.GetTypes()).Where(static t => !t.IsAbstract && !t.ContainsGenericParameters);

    /// <summary>All assemblies that use the kernel, among the given ones and their references, by name.</summary>
    internal static Assembly[] WithReferences(IEnumerable<Assembly> assemblies)
    {
        var found = new SortedDictionary<string, Assembly>(StringComparer.Ordinal);
        var open = new Queue<Assembly>(assemblies.Where(static a => !a.IsDynamic && UsesKernel(a)));
        while (open.TryDequeue(out Assembly? assembly))
        {
            if (found.TryAdd(assembly.GetName().Name!, assembly) && assembly != Kernel)
            {
                foreach (AssemblyName name in assembly.GetCustomAttributes<TypesMovedToAttribute>()
                    .Select(static moved => new AssemblyName(moved.Assembly))
                    .Concat(assembly.GetReferencedAssemblies()))
                {
                    if (!name.Name!.StartsWith("System", StringComparison.Ordinal)
                        && Assembly.Load(name) is Assembly used && UsesKernel(used))
                    {
                        open.Enqueue(used);
                    }
                }
            }
        }

        return [.. found.Values];
    }

    internal abstract class Codec(Type type, uint number)
    {
        public Type Type { get; } = type;

        public uint Number { get; } = number;

        public abstract void Write(StateWriter writer, object record);

        public abstract object Read(StateReader reader);
    }

    private sealed class Codec<T>(uint number) : Codec(typeof(T), number)
        where T : notnull
    {
        private static readonly bool IsObject = FieldTypeClassifier.KindOf(typeof(T)) == FieldKind.Object;

        public override void Write(StateWriter writer, object record)
        {
            if (IsObject)
            {
                ObjectCodec<T>.Write(writer, (T)record);
            }
            else
            {
                FieldCodec<T>.WriteBody(writer, (T)record);
            }
        }

        public override object Read(StateReader reader) =>
            IsObject ? ObjectCodec<T>.Read(reader) : FieldCodec<T>.ReadBody(reader);
    }
}

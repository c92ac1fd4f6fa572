using System.Collections;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Hosting.Runs;

/// <summary>A hash of what a user's program gives its agents: all that new agents hold, the static fields that their
/// code reads, and the faults and links. Nothing tells which files or variables a program has read, but whatever they
/// change in a run has to pass through these.</summary>
/// <remarks>Equal data with another hash cost only time, since the run is then simulated again and compared.</remarks>
internal sealed class ProgramData
{
    /// <summary>The length of a hash.</summary>
    public const int Digits = 16;

    private const string Library = "TaskSwarm";

    private readonly Dictionary<object, int> _seen = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<Type, Shape> _shapes = [];
    private readonly Stack<object?> _open = new();
    private readonly StaticFieldScanner _statics = new();
    private ulong _hash = StableHash.Seed;

    private ProgramData()
    {
    }

    private enum Content
    {
        Fields,
        Items,
        Text,
    }

    /// <returns>Hexadecimal <see cref="Digits"/>; empty for a shipped kind, whose scenario holds its files.</returns>
    public static string HashOf(Simulation simulation, ScenarioLoader loader)
    {
        if (!IsOfProgram(simulation.Kind, loader))
        {
            return "";
        }

        var data = new ProgramData();
        data.Add((simulation.Faults, simulation.Network, simulation.Squads, simulation.World));
        foreach (AgentBlueprint agent in simulation.Agents)
        {
            data.Add((agent.Name, agent.Squad, agent.Body, agent.NetworkGroup, agent.Create()));
        }

        return data._hash.ToString("x16", CultureInfo.InvariantCulture);
    }

    /// <summary>Whether a kind is a user's own, or the swarm of a user's program.</summary>
    public static bool IsOfProgram(string kind, ScenarioLoader loader) => BuildId.Own.Program is not null
        && loader.AssemblyOf(kind) is var assembly
        && (UserAssemblies.Includes(assembly) || assembly.GetName().Name == Library);

    /// <summary>Other types, such as loggers or the places of a scenario's values, differ between processes.</summary>
    private static bool IsOpen(Type type) => UserAssemblies.Includes(type.Assembly)
        || type.Assembly == typeof(Agent).Assembly
        || (type.Assembly.GetName().Name == Library && type.Name != "Swarm")
        || (type.IsValueType && type.Namespace?.StartsWith(nameof(System), StringComparison.Ordinal) == true);

    private static bool IsCollection(Type face) => face == typeof(ICollection)
        || face.Name == typeof(ICollection<>).Name || face.Name == typeof(IReadOnlyCollection<>).Name;

    /// <summary>The order of texts in a hash table can differ between processes.</summary>
    private static IEnumerable ItemsOf(object collection) => collection switch
    {
        IReadOnlySet<string> texts => texts.Order(StringComparer.Ordinal),
        IDictionary { Keys: IEnumerable<string> keys } table =>
            keys.Order(StringComparer.Ordinal).Select(key => (key, table[key])),
        _ => (IEnumerable)collection,
    };

    private static ulong HashOfNumbers(Array numbers)
    {
        long bytes = numbers.LongLength * RuntimeHelpers.SizeOf(numbers.GetType().GetElementType()!.TypeHandle);
        return BitConverter.ToUInt64(SHA256.HashData(MemoryMarshal.CreateReadOnlySpan(
            ref MemoryMarshal.GetArrayDataReference(numbers), (int)Math.Min(bytes, int.MaxValue))));
    }

    private void Add(object root)
    {
        _open.Push(root);
        while (_open.TryPop(out object? value))
        {
            _hash = StableHash.Combine(_hash, Visit(value));
        }
    }

    /// <summary>Hashes a value without its parts, which it pushes.</summary>
    private ulong Visit(object? value) => value switch
    {
        null or nint or nuint => 0,
        string text => StableHash.Of(text),
        double number => BitConverter.DoubleToUInt64Bits(number),
        long number => (ulong)number,
        _ when value is Enum || value.GetType().IsPrimitive => (ulong)value.GetHashCode(),
        not ValueType when !_seen.TryAdd(value, _seen.Count) => (ulong)_seen[value],
        Array numbers when numbers.GetType().GetElementType()!.IsPrimitive => HashOfNumbers(numbers),
        _ => PushParts(value),
    };

    private ulong PushParts(object value)
    {
        Shape shape = ShapeOf(value.GetType());
        int before = _open.Count;
        foreach (FieldInfo field in shape.Fields)
        {
            _open.Push(field.GetValue(value));
        }

        if (value is Delegate function)
        {
            _open.Push((function.Method.Name, function.Target));
            PushStatics([function.Method]);
        }
        else if (shape.Content == Content.Text)
        {
            _open.Push(value.ToString());
        }
        else if (shape.Content == Content.Items)
        {
            foreach (object? item in ItemsOf(value))
            {
                _open.Push(item);
            }
        }

        return StableHash.Combine(shape.Name, (ulong)(_open.Count - before));
    }

    private void PushStatics(IEnumerable<MethodBase> methods)
    {
        foreach (FieldInfo field in _statics.FurtherFieldsOf(methods))
        {
            try
            {
                _open.Push(field.GetValue(null));
            }
            catch (Exception e) when (e is TargetInvocationException or TypeInitializationException)
            {
                // The run reports this, if an agent ever reads the field.
            }
        }
    }

    private Shape ShapeOf(Type type)
    {
        if (_shapes.TryGetValue(type, out Shape? known))
        {
            return known;
        }

        PushStatics(StaticFieldScanner.MethodsOf(type));
        Content content = type switch
        {
            { Namespace: "System.Text.Json" or "System.Text.Json.Nodes" or "System.Xml.Linq" } => Content.Text,
            { IsValueType: false } when type.GetInterfaces().Any(IsCollection) => Content.Items,
            _ => Content.Fields,
        };
        FieldInfo[] fields = content == Content.Text ? [] : [.. FieldTypeClassifier.FieldsOf(type).Where(
            static field => IsOpen(field.DeclaringType!) && !field.FieldType.IsPointer)];
        return _shapes[type] = new Shape(StableHash.Of(type.Name), fields, content);
    }

    private sealed record Shape(ulong Name, FieldInfo[] Fields, Content Content);
}

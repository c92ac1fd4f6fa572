using System.Reflection;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Kernel.Codec;

/// <summary>Describes how this program lays out types: the counterpart of the codecs, from the same rules.</summary>
internal sealed class LayoutBuilder
{
    private readonly Type[] _known;
    private readonly Dictionary<Type, TypeShape> _types = [];
    private readonly Dictionary<Type, TypeShape> _states = [];
    private readonly HashSet<Type> _met = [];
    private readonly List<Type> _open = [];

    private LayoutBuilder(Assembly assembly, Predicate<Type>? isAbsent = null) => _known =
    [
        .. RecordTypes.ConcreteTypes([assembly]).Except([typeof(FormerEvent), typeof(FormerMessage)])
            .Where(type => isAbsent?.Invoke(type) != true),
    ];

    public static IEnumerable<TypeShape> OfRecords(
        Assembly assembly, IEnumerable<Type> records, Predicate<Type>? isAbsent = null)
    {
        var builder = new LayoutBuilder(assembly, isAbsent);
        builder.Add(builder.SubtypesOf(typeof(DomainEvent)));
        builder.Add(builder.SubtypesOf(typeof(INegotiationMessage)));
        builder.Add(records);
        return builder.All(assembly);
    }

    public static IEnumerable<TypeShape> OfState(Assembly assembly)
    {
        var builder = new LayoutBuilder(assembly);
        builder.Add(RunCore.CapturedTypes);
        builder.Add(builder.SubtypesOf(typeof(DomainEvent)));
        builder.Add(builder.SubtypesOf(typeof(IMessage)));
        builder.AddState(typeof(AgentCell));
        foreach (Type owner in builder._known.Where(static t =>
            t.IsAssignableTo(typeof(Agent)) || t.IsAssignableTo(typeof(IRunReader))))
        {
            builder.AddState(owner);
        }

        return builder.All(assembly);
    }

    private static TypeKind KindOf(Type type) =>
        type.IsAssignableTo(typeof(DomainEvent)) ? TypeKind.Event
        : type.IsAssignableTo(typeof(IMessage)) ? TypeKind.Message
        : type.IsEnum ? TypeKind.Enum
        : type.IsValueType ? TypeKind.Struct
        : TypeKind.Class;

    private IEnumerable<TypeShape> All(Assembly assembly) => RecordTypes.WithReferences([assembly])
        .Select(static a => new TypeShape(TypeKind.Assembly, a.GetName().Name!, []))
        .Concat(_types.Values).Concat(_states.Values);

    private IEnumerable<Type> SubtypesOf(Type parent) => _known.Where(t => t.IsAssignableTo(parent));

    private void Add(IEnumerable<Type> types)
    {
        _open.AddRange(types);
        for (int i = 0; i < _open.Count; i++)
        {
            AddType(_open[i]);
        }

        _open.Clear();
    }

    /// <summary>Describes a type by its members, and queues the types that it contains.</summary>
    private void AddType(Type type)
    {
        if (!_met.Add(type) || Plain.WordOf(type) is not null)
        {
            return;
        }

        FieldKind kind = FieldTypes.KindOf(type);
        if (kind == FieldKind.Open)
        {
            // The field may hold any subtype. Of the subtypes of object, events and messages are described anyway.
            _open.AddRange(type == typeof(object) ? [] : SubtypesOf(type));
            if (type.IsAbstract || type == typeof(object))
            {
                return;
            }
        }
        else if (type.HasElementType || (type.IsGenericType && !FieldTypes.IsOfAgents(type)))
        {
            _open.AddRange(FieldTypes.ArgumentsOf(type));
            return;
        }

        if (Known(() => MembersOf(type, kind)) is not { } members)
        {
            return;
        }

        IEnumerable<FieldLayout> fields = type.IsEnum
            ? Enum.GetNames(type).Select(n => new FieldLayout(n, new(Enum.Format(type, Enum.Parse(type, n), "d"))))
            : members.Select(static m => new FieldLayout(m.Name, FieldShape.Of(m.Type)));
        _types.Add(type, new TypeShape(KindOf(type), FieldShape.NameOf(type), [.. fields]) { Type = type });
        _open.AddRange(members.Select(static m => m.Type));
    }

    private static IEnumerable<(string Name, Type Type)> MembersOf(Type type, FieldKind kind) =>
        type.IsEnum ? []
        : kind == FieldKind.Object ? ObjectLayout.AllOf(type).Select(static f => (ObjectLayout.NameOf(f), f.FieldType))
        : FieldCodecs.MembersOf(type).Select(static m => (ObjectLayout.NameOf(m), FieldCodecs.TypeOf(m)));

    /// <summary>Adds the state of a type, and of the objects that its constructor makes.</summary>
    private void AddState(Type type)
    {
        if (_states.ContainsKey(type) || type.IsAbstract || type.ContainsGenericParameters
            || ObjectLayout.IsImmutable(type) || Known(() => ObjectLayout.StateOf(type)) is not { } fields
            || (fields.Length == 0 && !type.IsAssignableTo(typeof(IRestorable))))
        {
            return;
        }

        _states.Add(type, new TypeShape(
            TypeKind.State, FieldShape.NameOf(type),
            [.. fields.Select(static f => new FieldLayout(ObjectLayout.NameOf(f.Field), ShapeOf(f.Field, f.Role)))])
        {
            Type = type,
        });
        Add(fields.Where(static f => f.Role != FieldRole.Part).Select(static f => f.Field.FieldType));
        foreach (Type part in fields.Where(static f => f.Role == FieldRole.Part)
            .SelectMany(f => SubtypesOf(f.Field.FieldType).Prepend(f.Field.FieldType)))
        {
            AddState(part);
        }
    }

    private static FieldShape ShapeOf(FieldInfo field, FieldRole role) => role switch
    {
        FieldRole.Part => new FieldShape(FieldShape.Part, new FieldShape(FieldShape.NameOf(field.FieldType))),
        FieldRole.Contents when field.FieldType.IsArray =>
            new FieldShape(FieldShape.Items, FieldShape.Of(field.FieldType.GetElementType()!)),
        FieldRole.Contents =>
            new FieldShape(FieldShape.Contents, FieldShape.ItemOf(field.FieldType.GetGenericArguments())),
        _ => FieldShape.Of(field.FieldType),
    };

    /// <summary>The members of a type; null if the type cannot be stored and so never was.</summary>
    private static T[]? Known<T>(Func<IEnumerable<T>> members)
    {
        try
        {
            return [.. members()];
        }
        catch (NotSupportedException)
        {
            return null;
        }
    }
}

using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Text.Json;

namespace TaskSwarm.Scenarios.Format;

/// <summary>A field of a section, as used by the parser and the JSON Schema; declared by
/// <see cref="FieldAttribute"/>.</summary>
internal sealed class Field(
    string name, string description, Shape shape, bool isRequired, string? defaultText, string? reason)
{
    /// <summary>The key in the file, in camelCase.</summary>
    public string Name => name;

    /// <summary>The value of a field that is left out; null if it has none.</summary>
    public SourceNode? Default { get; } = defaultText is null ? null : ReadDefault(name, shape, defaultText);

    public bool IsRequired => isRequired;

    /// <summary>The expected value, for messages.</summary>
    public string Expected => shape.Expected;

    public JsonObject Schema()
    {
        JsonObject schema = shape.Schema();
        schema["description"] = shape.Note is { } note ? $"{description}: {note}" : description;
        if (Default is not null)
        {
            schema["default"] = Default.ToJson();
        }
        return schema;
    }

    /// <summary>Reads the field's node, or its default if there is none. False if it reported a problem.</summary>
    public bool TryRead(SourceNode? node, NodePath path, Problems problems, out object? value)
    {
        value = null;
        if (node is ScalarNode { Kind: ScalarKind.Null } && shape.Empty(node.Place) is { } empty)
        {
            // A key whose lines are all commented out is empty, or counts as omitted if it cannot be.
            node = IsRequired || shape.TryReadAny(empty, path, new Problems(), out _) ? empty : null;
        }
        if ((node ?? Default) is not { } source)
        {
            return true;
        }
        Problems own = reason is null ? problems : new Problems();
        bool isGood = shape.TryReadAny(source, path, own, out value);
        foreach (Problem problem in reason is null ? [] : own.InOrder())
        {
            problems.Add(problem with { Hint = problem.Hint ?? reason });
        }
        return isGood;
    }

    public Field With(Shape other, string? or, string? otherDescription) =>
        new(name, otherDescription ?? description, other, isRequired && or is null, or, reason);

    private static SourceNode? ReadDefault(string name, Shape shape, string defaultText)
    {
        var problems = new Problems();
        var source = new SourceText(SourcePlace.NameOfDefault(name), defaultText, HasLines: false);
        SourceNode? node = YamlReader.Read(source, problems);
        _ = node is not null && shape.TryReadAny(node, NodePath.Root, problems, out _);
        return problems.Count == 0
            ? node
            : throw new ArgumentException(problems.InOrder()[0].ToString(), nameof(defaultText));
    }
}

/// <summary>A map that only has the <see cref="FieldAttribute">fields</see> of a record as keys.</summary>
internal sealed class SectionFields(ConstructorInfo constructor, string what, SectionFields.Member[] members)
{
    private static readonly ConcurrentDictionary<Type, SectionFields> Known = [];

    [ThreadStatic]
    private static HashSet<Type>? inProgress;

    /// <summary>The fields in declaration order.</summary>
    public IReadOnlyList<Field> Fields { get; } = [.. members.SelectMany(one => one.Group?.Fields ?? [one.Field!])];

    public string Expected => what + (Fields.Count == 0
        ? "a map without fields"
        : $"a map with {string.Join(", ", Fields.Select(known => known.Name))}");

    /// <summary>Creates the section of a record.</summary>
    /// <exception cref="InvalidOperationException">A parameter is no field, or there are several constructors.
    /// </exception>
    public static SectionFields Of(Type record)
    {
        if (!(inProgress ??= []).Add(record))
        {
            throw new InvalidOperationException($"[{record}] contains itself, so its schema would never end.");
        }
        try
        {
            return record.GetConstructors() is [var only]
                ? Known.GetOrAdd(record, Of, only)
                : throw new InvalidOperationException($"[{record}] needs one public constructor.");
        }
        finally
        {
            inProgress.Remove(record);
        }
    }

    private static SectionFields Of(Type record, ConstructorInfo constructor)
    {
        var nullability = new NullabilityInfoContext();
        var properties = record.GetProperties().OrderBy(property => property.MetadataToken).ToList();
        return new SectionFields(
            constructor,
            record.GetCustomAttribute<SectionAttribute>() is { } section ? section.What + ": " : "",
            [
                .. PropertiesOf(properties.Where(property => property.DeclaringType != record)),
                .. constructor.GetParameters().Select(parameter => MemberOf(
                        parameter, parameter.Name!, parameter.ParameterType, nullability.Create(parameter))
                    ?? throw new InvalidOperationException($"[{record}.{parameter.Name}] needs a [Field].")),
                .. PropertiesOf(properties.Where(property => property.DeclaringType == record)),
            ]);

        IEnumerable<Member> PropertiesOf(IEnumerable<PropertyInfo> declared) => declared
            .Select(property => MemberOf(
                property, property.Name, property.PropertyType, nullability.Create(property)) is { } member
                    ? member with { Property = property }
                    : null)
            .OfType<Member>();
    }

    private IEnumerable<Member> All => members.SelectMany(member => member.Group?.All ?? [member]);

    /// <summary>The same section, with another shape, default and description for a field that depends on more than its
    /// type.</summary>
    public SectionFields With(string key, Shape shape, string? or, string? description = null) =>
        new(constructor, what, [.. members.Select(member =>
            member.Group is { } group ? member with { Group = group.With(key, shape, or, description) }
            : member.Field!.Name == key ? member with { Field = member.Field.With(shape, or, description) }
            : member)]);

    public string KeyOf(string member) => All.First(known => known.Name == member).Field!.Name;

    public JsonObject Schema() => new()
    {
        ["type"] = "object",
        ["properties"] = new JsonObject(Fields.Select(f => KeyValuePair.Create<string, JsonNode?>(f.Name, f.Schema()))),
        ["required"] = new JsonArray([.. Fields.Where(f => f.IsRequired).Select(f => JsonValue.Create(f.Name))]),
        ["additionalProperties"] = false,
    };

    /// <summary>Reads a map that may contain keys of other sections.</summary>
    public bool TryRead(
        MapNode map, NodePath path, Problems problems, Predicate<string> isIgnored,
        [NotNullWhen(true)] out object? value)
    {
        int before = problems.Count;
        var values = new Dictionary<Field, object?>(Fields.Count);
        foreach (Field field in Fields)
        {
            SourceNode? node = map.Find(field.Name)?.Value;
            if (node is null && field.IsRequired)
            {
                problems.Add(map.Place, path.Field(field.Name).ToString(), "nothing", field.Expected);
            }
            else if (field.TryRead(node, path.Field(field.Name), problems, out object? read))
            {
                values.Add(field, read);
            }
        }
        RefuseUnknown(map, path, problems, isIgnored);
        value = problems.Count == before ? Make(map, path, problems, values) : null;
        return problems.Count == before;
    }

    private object Make(MapNode map, NodePath path, Problems problems, IReadOnlyDictionary<Field, object?> values)
    {
        object? ValueOf(Member member) =>
            member.Group is { } group ? group.Make(map, path, problems, values) : values[member.Field!];

        object?[] arguments = [.. members.Where(member => member.Property is null).Select(ValueOf)];
        object made = constructor.Invoke(BindingFlags.DoNotWrapExceptions, null, arguments, null);
        foreach (Member member in members.Where(member => member.Property is not null))
        {
            member.Property!.SetValue(made, ValueOf(member));
        }
        (made as ICheckedSection)?.Check(new SectionProblems(this, map, path, problems));
        return made;
    }

    private void RefuseUnknown(MapNode map, NodePath path, Problems problems, Predicate<string> isIgnored)
    {
        var names = Fields.Select(field => field.Name).ToList();
        foreach (MapEntry entry in map.Entries.Where(entry => !names.Contains(entry.Key) && !isIgnored(entry.Key)))
        {
            string shown = ScalarNode.Shorten(entry.Key);
            problems.Add(entry.Place, path.Field(shown).ToString(), $"the unknown field \"{shown}\"",
                names.Count == 0 ? "no fields" : "only " + string.Join(", ", names),
                problems.IsFull ? null : Suggestion.DidYouMean(entry.Key, names));
        }
    }

    private static Member? MemberOf(
        ICustomAttributeProvider declared, string name, Type type, NullabilityInfo nullability)
    {
        if (declared.IsDefined(typeof(InlineAttribute), inherit: true))
        {
            return new Member(name, null, Of(type));
        }
        if (declared.GetCustomAttributes(typeof(FieldAttribute), inherit: true) is not [FieldAttribute field])
        {
            return null;
        }
        string? or = field.Default is null ? null : TypeShapes.TextOf(field.Default);
        bool isRequired = or is null && nullability.WriteState != NullabilityState.Nullable;
        string key = field.Key ?? JsonNamingPolicy.CamelCase.ConvertName(name);
        try
        {
            Shape shape = TypeShapes.Of(type, field);
            return new Member(name, new Field(key, field.Description, shape, isRequired, or, field.Reason), null);
        }
        catch (Exception e) when (e is ArgumentException or FormatException or InvalidOperationException)
        {
            throw new InvalidOperationException($"[{name}] cannot be read from a file: {e.Message}", e);
        }
    }

    /// <summary>A parameter or property: a field, or a record whose fields are included in the same map.</summary>
    internal sealed record Member(string Name, Field? Field, SectionFields? Group)
    {
        /// <summary>The property to set after construction; null for a parameter.</summary>
        public PropertyInfo? Property { get; init; }
    }
}

internal sealed class RecordShape<T>(SectionFields section, string? ignoredKey = null) : Shape<T>
{
    internal override string Expected => section.Expected;

    internal override SourceNode? Empty(SourcePlace place) => new MapNode(place, []);

    internal override JsonObject Schema() => section.Schema();

    internal override bool TryRead(
        SourceNode node, NodePath path, Problems problems, [MaybeNullWhen(false)] out T value)
    {
        object? made = null;
        bool isGood = node is MapNode map
            ? section.TryRead(map, path, problems, key => key == ignoredKey, out made)
            : Refuse(node, path, problems);
        value = isGood ? (T?)made : default;
        return isGood;
    }
}

/// <summary>A map that is one of several sections; see <see cref="VariantsAttribute"/>.</summary>
internal sealed class VariantShape<T> : Shape<T>
{
    private const int KeysCompared = 10;

    private readonly VariantsAttribute _declared;
    private readonly (string Word, SectionFields Fields)[] _variants;
    private readonly Shape<SectionFields> _choice;

    public VariantShape(VariantsAttribute declared)
    {
        _declared = declared;
        var sections = declared.Types.Select(SectionFields.Of).ToList();
        _variants = declared.Key is null
            ? [.. sections.Select(section => (OwnKeyOf(section, sections), section))]
            : [.. declared.Types.Select(type => type.GetCustomAttribute<SectionAttribute>()!.Word!).Zip(sections)];
        _choice = Choice(_variants);
    }

    internal override string Expected => _declared.Key is { } key
        ? $"{_declared.What}: a map with {key}: {_choice.Expected}"
        : $"{_declared.What}: a map with one of {string.Join(", ", _variants.Select(variant => variant.Word))}";

    internal override SourceNode? Empty(SourcePlace place) => new MapNode(place, []);

    internal override JsonObject Schema() => new()
    {
        ["anyOf"] = new JsonArray([.. _variants.Select(SchemaOf)]),
    };

    internal override bool TryRead(
        SourceNode node, NodePath path, Problems problems, [MaybeNullWhen(false)] out T value)
    {
        value = default;
        return node is not MapNode map ? Refuse(node, path, problems)
            : TryChoose(map, path, problems, out SectionFields? section)
                && new RecordShape<T>(section, _declared.Key).TryRead(map, path, problems, out value);
    }

    private static string OwnKeyOf(SectionFields section, IReadOnlyList<SectionFields> all)
    {
        IEnumerable<string> others =
            all.Where(other => other != section).SelectMany(other => other.Fields, (_, field) => field.Name);
        return section.Fields.First(field => field.IsRequired && !others.Contains(field.Name)).Name;
    }

    private bool TryChoose(
        MapNode map, NodePath path, Problems problems, [MaybeNullWhen(false)] out SectionFields section)
    {
        if (_declared.Key is { } key)
        {
            if (map.Find(key) is { } word)
            {
                return _choice.TryRead(word.Value, path.Field(key), problems, out section);
            }
            problems.Add(map.Place, path.Field(key).ToString(), "nothing", _choice.Expected);
            section = null;
            return false;
        }
        section = _variants.FirstOrDefault(variant => map.Find(variant.Word) is not null).Fields;
        IEnumerable<string> keys = _variants.Select(variant => variant.Word);
        return section is not null || Refuse(map, path, problems, map.Entries
            .Take(KeysCompared)
            .Select(entry => Suggestion.DidYouMean(entry.Key, keys))
            .FirstOrDefault(suggestion => suggestion is not null));
    }

    private JsonObject SchemaOf((string Word, SectionFields Fields) variant)
    {
        JsonObject schema = variant.Fields.Schema();
        if (_declared.Key is { } key)
        {
            schema["properties"]!.AsObject().Insert(0, key, new JsonObject
            {
                ["enum"] = new JsonArray(variant.Word),
                ["description"] = _declared.Description,
            });
            schema["required"]!.AsArray().Insert(0, key);
        }
        return schema;
    }
}

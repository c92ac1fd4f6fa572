using System.Buffers;
using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.ComponentModel;
using System.Globalization;
using System.Reflection;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Codec;

/// <summary>
/// Reads data of another version by field names; set it as <see cref="StateReader.Former"/>. Removed fields are
/// skipped, new ones get their default, renamed ones are found by <see cref="FormerNameAttribute"/>, and values of
/// another type are converted if nothing is lost. Events and messages keep their stored fields: see
/// <see cref="FormerRecord"/>.
/// </summary>
/// <param name="stored">How the bytes are laid out.</param>
/// <param name="current">How this program would lay them out.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class FormerLayout(StoredLayout stored, StoredLayout current)
{
    private readonly Dictionary<uint, TypeShape> _numbers = stored.Types
        .Where(static t => t.Kind is not (TypeKind.State or TypeKind.Assembly))
        .GroupBy(static t => RecordTypes.NumberOf(t.Name)).ToDictionary(static g => g.Key, static g => g.First());

    private readonly Dictionary<string, TypeShape> _current = NamesIn(current);
    private readonly FormerReasons _reasons = new(current);
    private readonly ConcurrentDictionary<TypeShape, bool> _isCurrent = new();
    private readonly ConcurrentDictionary<uint, RecordTypes.Codec?> _codecs = new();
    private readonly ConcurrentDictionary<(TypeShape, Type), StoredRecordConverter> _binders = new();

    /// <summary>Whether snapshots hold the readers of the run after its agents, as the first version wrote
    /// them.</summary>
    public bool HasReadersLast { get; init; }

    /// <summary>Whether each type of a layout was stored in the same way, so that this version can append to the
    /// stored data and resume from stored states.</summary>
    /// <param name="layout">The layout of this program. Assemblies that the stored layout does not cover are taken to
    /// be unchanged.</param>
    public bool Suits(StoredLayout layout)
    {
        ArgumentNullException.ThrowIfNull(layout);
        return !ChangedIn(layout).Any();
    }

    /// <summary>The types of a layout that were not stored in the same way.</summary>
    internal IEnumerable<Type> ChangedIn(StoredLayout layout) =>
        from now in layout.Types
        where now.Type is not null
            && (stored.FindLike(now) is TypeShape then ? then.Text != now.Text : stored.Covers(now.Type.Assembly))
        select now.Type!;

    /// <summary>
    /// Whether the stored layout describes a type, so that the stored data may contain values of that type.
    /// </summary>
    internal bool Describes(Type type) => stored.Find(StoredFieldType.NameOf(type)) is not null;

    /// <summary>Reads the fields of an object.</summary>
    /// <exception cref="InvalidOperationException">A field has another type into which its value cannot be converted
    /// exactly.</exception>
    internal T Read<T>(StateReader reader)
        where T : class =>
        TryConvert(ReadBody(reader, stored.Find(StoredFieldType.NameOf(typeof(T)))!), typeof(T), out object? read)
        && read is T found
            ? found
            : throw new InvalidOperationException($"the stored {typeof(T).Name} cannot be converted to this version's");

    /// <summary>The codec that reads the stored type with this type number; null if its layout has not changed, so that
    /// this program's own codec reads it.</summary>
    internal RecordTypes.Codec? CodecOf(uint number) => _codecs.GetOrAdd(
        number, n => _numbers.TryGetValue(n, out TypeShape? type) && !IsCurrentType(type)
            ? new FormerCodec(this, type, n)
            : null);

    /// <summary>Reads a value.</summary>
    /// <exception cref="InvalidOperationException">It cannot be converted exactly.</exception>
    internal T ReadValue<T>(StateReader reader) =>
        TryConvert(Read(reader, StoredFieldType.Of(typeof(T))), typeof(T), out object? converted)
            ? (T)converted!
            : throw new InvalidOperationException($"the stored value cannot be converted to {typeof(T)}");

    /// <summary>Restores the state of an object that its owner's constructor has created.</summary>
    /// <returns>False if the object's own codec can read it.</returns>
    /// <exception cref="InvalidOperationException">The state holds a part that this program no longer has.</exception>
    internal bool ReadState(StateReader reader, object part)
    {
        Type type = part.GetType();
        TypeShape? shape =
            stored.FindState(StoredFieldType.NameOf(type)) ?? type.GetCustomAttributes<FormerNameAttribute>()
                .Select(former => stored.FindState(former.Name)).FirstOrDefault(static found => found is not null);
        if (shape is null ? !stored.Covers(type.Assembly) : IsCurrentType(shape))
        {
            return false;
        }

        if (shape is not null && reader.Objects!.TryAddPart(part))
        {
            ILookup<string, FieldInfo> fields =
                FieldTypeClassifier.FieldsOf(type).ToLookup(StateFieldSelector.NameOf, StringComparer.Ordinal);
            foreach (FieldLayout field in shape.Fields)
            {
                ReadField(reader, part, field, fields[field.Name].FirstOrDefault() ?? Renamed(type, field.Name));
            }
        }

        return true;
    }

    /// <summary>Reads the fields of a type; see <see cref="FormerRecord.Current"/>.</summary>
    internal FormerRecord ReadBody(StateReader reader, TypeShape type)
    {
        object?[] values = [.. type.Fields.Select(f => Read(reader, f.Shape))];
        FormerField[] fields =
            [.. type.Fields.Select((f, i) => new FormerField(f.Name, Shown(values[i]), f.Shape.IsTime))];
        object? bound = _current.TryGetValue(type.Name, out TypeShape? now) ? Bind(type, now.Type!, values) : null;
        if (bound is Reason reason && FormerReasons.Describes(type))
        {
            return new(type.Name, fields, _reasons.Read(reason)) { Shown = FormerReasons.SentenceOf(reason) };
        }

        return new FormerRecord(type.Name, fields, bound);
    }

    /// <summary>Converts a stored value into a type of this program; false unless that is exact.</summary>
    internal bool TryConvert(object? value, Type target, out object? converted)
    {
        value = (value as FormerRecord)?.Current ?? value;
        if (value is string sentence && (Nullable.GetUnderlyingType(target) ?? target) == typeof(Reason))
        {
            value = _reasons.Read(sentence);
        }

        converted = value is FormerRecord former && stored.Find(former.TypeName) is TypeShape shape
            ? Bind(shape, target, [.. former.Fields.Select(static f => f.Value)])
            : null;
        return converted is not null || ValueConversion.TryConvert(value, target, TryConvert, out converted);
    }

    private static object? Shown(object? value) => value switch
    {
        FormerRecord record => record.Shown,
        object?[] items => items.Select(Shown).ToArray(),
        _ => value,
    };

    private static FieldInfo? Renamed(Type type, string name) =>
        FieldTypeClassifier.FieldsOf(type).FirstOrDefault(f => StoredRecordConverter.HasName(f, name));

    private static Dictionary<string, TypeShape> NamesIn(StoredLayout layout)
    {
        var names = new Dictionary<string, TypeShape>(StringComparer.Ordinal);
        foreach (TypeShape type in layout.Types.Where(static t => t.Type is not null && t.Kind != TypeKind.State))
        {
            foreach (string name in type.Type!.GetCustomAttributes<FormerNameAttribute>().Select(static a => a.Name)
                .Prepend(type.Name))
            {
                names.TryAdd(name, type);
            }
        }

        return names;
    }

    /// <summary>Whether this program lays out the type, and each type in it, in the same way.</summary>
    private bool IsCurrentType(TypeShape type)
    {
        static IEnumerable<string> WordsOf(TypeShape shape) => shape.Fields.SelectMany(static f => f.Shape.AllWords);

        // A type with a polymorphic field counts as changed, since the type of the stored value may no longer exist.
        return _isCurrent.GetOrAdd(type, IsSame, (stored, current));

        static bool IsSame(TypeShape type, (StoredLayout Then, StoredLayout Now) layouts) =>
            Sequences.Reachable([type], t => WordsOf(t).Select(layouts.Then.Find).OfType<TypeShape>())
                .All(part => layouts.Now.FindLike(part)?.Text == part.Text
                    && !WordsOf(part).Contains(StoredFieldType.Any));
    }

    private object? Bind(TypeShape shape, Type target, object?[] values) => _binders.GetOrAdd(
        (shape, target), static key => new StoredRecordConverter(key.Item1, key.Item2)).Bind(values, TryConvert);

    private void ReadField(StateReader reader, object part, FieldLayout stored, FieldInfo? field)
    {
        object? held = field?.GetValue(part);
        switch (stored.Shape.Word)
        {
            case StoredFieldType.Part when held is not null:
                InPlaceStateCodec.Read(reader, held);
                break;
            case StoredFieldType.Items when held is Array array:
                for (int i = 0; i < array.Length; i++)
                {
                    object? item = Read(reader, stored.Shape.Parts[0]);
                    if (TryConvert(item, array.GetType().GetElementType()!, out object? fitting))
                    {
                        array.SetValue(fitting, i);
                    }
                }

                break;
            case StoredFieldType.Part or StoredFieldType.Items:
                throw new InvalidOperationException(
                    $"{part.GetType().Name} no longer has the stored field {stored.Name}");
            case StoredFieldType.Contents:
                object?[] contents = ReadItems(reader, stored.Shape.Parts[0])!;
                if (held is not (null or Array)
                    && ValueConversion.Items(contents, field!.FieldType, TryConvert) is { } items)
                {
                    CollectionFiller.Replace(held, items);
                }

                break;
            default:
                object? value = Read(reader, stored.Shape);
                if (field is not null && TryConvert(value, field.FieldType, out object? converted))
                {
                    field.SetValue(part, converted);
                }

                break;
        }
    }

    private object? Read(StateReader reader, StoredFieldType shape) => shape.Word switch
    {
        StoredFieldType.Nullable => reader.ReadBoolean() ? Read(reader, shape.Parts[0]) : null,
        StoredFieldType.List => ReadItems(reader, shape.Parts[0]),
        StoredFieldType.Tuple => shape.Parts.Select(p => Read(reader, p)).ToArray(),
        StoredFieldType.Array when shape.Parts[0].Word == "byte" =>
            ReadReference(reader, static r => r.ReadBytes().ToArray()),
        StoredFieldType.Array or StoredFieldType.Collection =>
            ReadReference(reader, r => ReadItems(r, shape.Parts[0])!),
        StoredFieldType.Message or StoredFieldType.Any => ReadReference(reader, RecordTypes.Read),
        _ when PrimitiveCodecTable.ReaderOf(shape.Word) is { } plain => plain(reader),
        _ => ReadNamed(reader, stored.Find(shape.ToString()) ?? throw new InvalidOperationException(
            $"The layout does not describe {shape}.")),
    };

    private object? ReadNamed(StateReader reader, TypeShape type) => type.Kind switch
    {
        TypeKind.Enum => NameOf(type, reader.ReadInt64()),
        TypeKind.Struct => ReadWhole(reader, type),
        _ => ReadReference(reader, r => ReadWhole(r, type)),
    };

    private object ReadWhole(StateReader reader, TypeShape type) => IsCurrentType(type)
        ? RecordTypes.CodecOf(current.Find(type.Name)!.Type!).Read(reader)
        : ReadBody(reader, type);

    /// <summary>
    /// The name of the enumeration member with a value; the value's digits if there is no such member.
    /// </summary>
    private static string NameOf(TypeShape type, long value)
    {
        string digits = value.ToString(CultureInfo.InvariantCulture);
        return type.Fields.FirstOrDefault(f => f.Shape.Word == digits)?.Name ?? digits;
    }

    private static object? ReadReference(StateReader reader, Func<StateReader, object> read)
    {
        if (ReferenceCodec.Read(reader, out object? value, out int number))
        {
            value = read(reader);
            reader.Objects?.Set(number, (value as FormerRecord)?.Current ?? value);
        }

        return value;
    }

    private object?[]? ReadItems(StateReader reader, StoredFieldType item) => reader.ReadItems(r => Read(r, item));

    /// <summary>Reads events, messages and objects of a type whose layout has changed.</summary>
    private sealed class FormerCodec(FormerLayout layout, TypeShape type, uint number)
        : RecordTypes.Codec(layout._current.GetValueOrDefault(type.Name)?.Type ?? typeof(FormerRecord), number)
    {
        public override void Write(StateWriter writer, object record) =>
            throw new NotSupportedException($"{type.Name} cannot be written in the layout of another version.");

        public override object Read(StateReader reader)
        {
            FormerRecord record = layout.ReadBody(reader, type);
            if (type.Kind is not (TypeKind.Event or TypeKind.Message))
            {
                return record.Current ?? record;
            }

            if (record.Current is object now)
            {
                FormerRecord.Keep(now, record);
                return now;
            }

            return type.Kind == TypeKind.Event ? new FormerEvent(record) : new FormerMessage(record);
        }
    }
}

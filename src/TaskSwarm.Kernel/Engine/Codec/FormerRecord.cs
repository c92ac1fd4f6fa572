using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Codec;

/// <summary>A record with the fields that it had when another version stored it.</summary>
/// <param name="typeName">The full name of its type.</param>
/// <param name="fields">Its fields, in order.</param>
/// <param name="current">The same as an object of this program; null if this program has no such type, or a field of it
/// has another type into which the value cannot be converted exactly.</param>
[Immutable]
internal sealed class FormerRecord(string typeName, IReadOnlyList<FormerField> fields, object? current)
{
    private static readonly ConditionalWeakTable<object, FormerRecord> Converted = [];
    private static bool s_hasConverted;

    /// <summary>The full name of its type.</summary>
    public string TypeName => typeName;

    /// <summary>The name of its type without namespace.</summary>
    public string Name { get; } = typeName[(typeName.LastIndexOfAny(['.', '+']) + 1)..];

    /// <summary>Its fields, in order.</summary>
    public IReadOnlyList<FormerField> Fields => fields;

    /// <summary>The record as an object of this program; null if there is none.</summary>
    public object? Current => current;

    /// <summary>The value to display when this record is a field of another: the current object for ids of agents and
    /// tasks, positions and other types with their own display text; otherwise this record.</summary>
    public object Shown
    {
        get => field ?? (current is AgentId or TaskId or Vec3 or IShownAsText ? current : this);
        internal init;
    }

    /// <summary>
    /// The stored form of an event or a message that another version wrote; null if its layout is the current one.
    /// </summary>
    public static FormerRecord? Of(object record) => record switch
    {
        FormerEvent former => former.Content,
        FormerMessage former => former.Content,
        _ => Volatile.Read(ref s_hasConverted) && Converted.TryGetValue(record, out FormerRecord? found) ? found : null,
    };

    /// <summary>The name under which an event or a message was stored.</summary>
    public static string NameOf([NotNull] object record) => Of(record)?.Name ?? record.GetType().Name;

    /// <summary>Whether another event or message has the same values, in the fields that both have.</summary>
    public bool Matches(object other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return current is null
            ? Of(other) is FormerRecord { Current: null } former && former.TypeName == typeName
                && ValueConversion.AreEqual(
                    fields.Select(static f => f.Value), former.Fields.Select(static f => f.Value))
            : current.GetType() == other.GetType() && RecordLayout.Of(other.GetType()).All
                .Where(p => fields.Any(f => StoredRecordConverter.HasName(p, f.Name)))
                .All(p => ValueConversion.AreEqual(p.GetValue(current), p.GetValue(other)));
    }

    /// <summary>The fields, formatted like a C# record.</summary>
    public override string ToString() => fields.Count == 0
        ? $"{Name} {{ }}"
        : $"{Name} {{ {string.Join(", ", fields.Select(static f => $"{f.Name} = {TextOf(f.Value)}"))} }}";

    private static string? TextOf(object? value) => value is object?[] items
        ? $"[{string.Join(", ", items.Select(TextOf))}]"
        : Convert.ToString(value, CultureInfo.InvariantCulture);

    /// <summary>Remembers the stored record from which an object was converted.</summary>
    internal static void Keep(object record, FormerRecord stored)
    {
        Converted.Add(record, stored);
        Volatile.Write(ref s_hasConverted, true);
    }
}

/// <summary>A field of a stored record.</summary>
/// <param name="Name">Its name in code.</param>
/// <param name="Value">Its value: an object of this program, a <see cref="FormerRecord"/>, the name of a member of an
/// enumeration, or an array of values.</param>
/// <param name="IsTime">Whether its type is an instant or a duration.</param>
internal sealed record FormerField(string Name, object? Value, bool IsTime);

/// <summary>
/// A stored event whose type this program no longer has, or whose values cannot be converted to that type.
/// </summary>
internal sealed record FormerEvent(FormerRecord Content) : DomainEvent
{
    /// <inheritdoc/>
    public override string Name => Content.Name;
}

/// <summary>
/// A stored message whose type this program no longer has, or whose values cannot be converted to that type.
/// </summary>
internal sealed record FormerMessage(FormerRecord Content) : INegotiationMessage;

/// <summary>The sentence as which earlier versions stored a <see cref="ReasonData"/> without fields. It is a stored
/// format, so it stays as it is when the reason is reworded.</summary>
/// <param name="sentence">The whole sentence.</param>
[AttributeUsage(AttributeTargets.Class)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class FormerSentenceAttribute(string sentence) : Attribute
{
    /// <summary>The former sentence.</summary>
    public string Sentence => sentence;
}

/// <summary>
/// The name that a type, or a field of an event, a message or a state, had in an earlier version. Stored runs are read
/// by names, so a renamed type or field needs its former one.
/// </summary>
/// <param name="name">A field's name in code, or a type's full name.</param>
[AttributeUsage(
    AttributeTargets.Class | AttributeTargets.Struct | AttributeTargets.Enum | AttributeTargets.Property
    | AttributeTargets.Field | AttributeTargets.Parameter, AllowMultiple = true)]
public sealed class FormerNameAttribute(string name) : Attribute
{
    /// <summary>The former name.</summary>
    public string Name => name;
}

using System.Collections;
using System.Collections.Concurrent;
using System.Globalization;
using System.Linq.Expressions;
using System.Reflection;
using System.Text.Json;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports;

/// <summary>Formats domain events for display, with names of agents and fields. Without a clock, instants are seconds
/// since the start of the run.</summary>
internal sealed class EventText(RunFacts facts, RunClock? clock = null)
{
    /// <summary>The event's agent, name and fields, with rounded numbers.</summary>
    public string Of(in EventRecord record) => $"{facts.NameOf(record.Agent)}  {Briefly(record.Event)}";

    /// <summary>The event's name and fields, with rounded numbers.</summary>
    public string Briefly(DomainEvent e) => FormerRecord.NameOf(e) + string.Concat(
        RecordProperty.Of(e).Select((p, i) => $"{(i == 0 ? "  " : ", ")}{p.Words} {Short(p.Value(e))}"));

    /// <summary>The event's name and fields, with all digits.</summary>
    public string Exactly(DomainEvent e) => string.Join(
        ' ', [FormerRecord.NameOf(e), .. RecordProperty.Of(e).Select(p => $"{p.Name}={ValueOf(p.Value(e))}")]);

    /// <summary>A field's value with all digits, so that different values never look equal.</summary>
    public string ValueOf(object? value) => value switch
    {
        null => "none",
        string text => text,
        AgentId agent => facts.NameOf(agent),
        TaskId task => facts.NameOf(task),
        IEnumerable items => $"[{string.Join(", ", items.Cast<object?>().Select(ValueOf))}]",
        _ => Convert.ToString(value, CultureInfo.InvariantCulture)!,
    };

    private string Short(object? value) => value switch
    {
        null => "-",
        TaskSpec task => task.Name,
        SimTime time when clock is not null && RunClock.HasDate(time) => clock.TextOf(time),
        double number => number.ToString("0.######", CultureInfo.InvariantCulture),
        IEnumerable items and not string => $"[{string.Join(' ', items.Cast<object?>().Select(Short))}]",
        _ => ValueOf(value),
    };
}

/// <summary>A property of an event, a message or a nested record. Constructor parameters come first, in their order.
/// Both instants and durations count as times.</summary>
internal sealed record RecordProperty(string Name, bool IsTime, Func<object, object?> Value)
{
    private static readonly ConcurrentDictionary<Type, IReadOnlyList<RecordProperty>> Known = new();

    /// <summary>Its display name: <c>lost work</c>.</summary>
    public string Words { get; } = Readable.Words(Name);

    /// <summary>Its name in JSON; a time <c>CompletedAt</c> becomes <c>completed_at_s</c>.</summary>
    public string JsonName { get; } = JsonNamingPolicy.SnakeCaseLower.ConvertName(Name) + (IsTime ? "_s" : "");

    /// <summary>The properties of a record, without computed ones; of one that another version stored, those that it
    /// had.</summary>
    public static IReadOnlyList<RecordProperty> Of(object record) =>
        (record as FormerRecord ?? FormerRecord.Of(record)) is FormerRecord former
            ? [.. former.Fields.Select(static f => new RecordProperty(f.Name, f.IsTime, _ => f.Value))]
            : Known.GetOrAdd(record.GetType(), static type => [.. Find(type)]);

    /// <summary>The value of a property by name; null if there is no such property.</summary>
    public static object? Find(object record, string name) =>
        Of(record).FirstOrDefault(p => p.Name == name)?.Value(record);

    private static IEnumerable<RecordProperty> Find(Type type)
    {
        ParameterInfo[] parameters = type.GetConstructors().Select(c => c.GetParameters()).MaxBy(p => p.Length) ?? [];
        return from property in type.GetProperties(BindingFlags.Public | BindingFlags.Instance)
                .Where(p => p.GetIndexParameters().Length == 0).OrderBy(p => p.Name, StringComparer.Ordinal)
               let parameter = Array.Find(parameters, p => p.ParameterType == property.PropertyType
                   && string.Equals(p.Name, property.Name, StringComparison.OrdinalIgnoreCase))
               where parameter is not null || property.SetMethod is not null
               orderby parameter?.Position ?? int.MaxValue
               select Of(property);
    }

    private static RecordProperty Of(PropertyInfo property)
    {
        Type type = Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType;

        // Compiled, since a long run has a hundred million events.
        ParameterExpression record = Expression.Parameter(typeof(object));
        return new RecordProperty(
            property.Name, type == typeof(SimTime) || type == typeof(SimDuration),
            Expression.Lambda<Func<object, object?>>(
                Expression.Convert(
                    Expression.Property(Expression.Convert(record, property.DeclaringType!), property), typeof(object)),
                record).Compile());
    }
}

using Akka.Configuration.Hocon;

namespace TaskSwarm.Cluster;

/// <summary>Merges the assignments of a HOCON text, and resolves substitutions as the specification says: first from
/// the text's own keys, then from environment variables.</summary>
internal sealed class HoconResolver(List<HoconAssignment> assignments)
{
    private const int MaxDepth = 100;

    private readonly Dictionary<int, HoconValue?> _values = [];
    private readonly HashSet<int> _underWay = [];

    /// <summary>The root section.</summary>
    /// <exception cref="FormatException">A substitution has no value; the message names it and its line.</exception>
    public HoconValue Root() => Find([], assignments.Count)!;

    /// <summary>The line, from 1, in which a key such as <c>akka.loglevel</c> gets its last value.</summary>
    public int LineOf(string key)
    {
        for (int index = assignments.Count - 1; index >= 0; index--)
        {
            string path = string.Join('.', assignments[index].Path);
            if (ValueAt(index) is HoconValue value
                && (path == key || HoconReader.ValuesOf(value, path).Any(field => field.Key == key)))
            {
                return assignments[index].Line;
            }
        }

        return 1;
    }

    private static HoconValue NewValue(IHoconElement element)
    {
        var value = new HoconValue();
        value.AppendValue(element);
        return value;
    }

    private static HoconValue NewText(string text) => NewValue(new HoconLiteral { Value = text });

    /// <summary>Assigns a value at a path. A section is merged into an existing section; any other value replaces the
    /// old one.</summary>
    private static void Put(HoconValue target, IEnumerable<string> path, HoconValue? value)
    {
        if (value is null)
        {
            return;
        }

        foreach (string name in path)
        {
            target = SectionOf(target).GetOrCreateKey(name);
        }

        if (!value.IsObject())
        {
            target.Clear();
            target.Values.AddRange(value.Values);
            return;
        }

        HoconObject section = SectionOf(target);
        foreach ((string name, HoconValue field) in value.GetObject().Items)
        {
            Put(section.GetOrCreateKey(name), [], field);
        }
    }

    /// <summary>Returns a value's section, after replacing any other kind of value by an empty section.</summary>
    private static HoconObject SectionOf(HoconValue value)
    {
        if (!value.IsObject())
        {
            value.NewValue(new HoconObject());
        }

        return value.GetObject();
    }

    private static HoconValue? Under(HoconValue root, string[] path) =>
        path.Aggregate<string, HoconValue?>(root, static (value, name) => value?.GetChildObject(name));

    private static bool StartsWith(string[] path, string[] start) => path.AsSpan().StartsWith(start);

    /// <summary>The value of a key after the first <paramref name="count"/> assignments; null if it has none.</summary>
    private HoconValue? Find(string[] path, int count)
    {
        HoconValue root = NewValue(new HoconObject());
        for (int index = 0; index < count; index++)
        {
            string[] assigned = assignments[index].Path;
            if (StartsWith(assigned, path) || StartsWith(path, assigned))
            {
                Put(root, assigned, ValueAt(index));
            }
        }

        return Under(root, path);
    }

    private HoconValue? ValueAt(int index)
    {
        if (_values.TryGetValue(index, out HoconValue? known))
        {
            return known;
        }

        if (!_underWay.Add(index))
        {
            throw new FormatException($"line {assignments[index].Line}: a ${{...}} refers to itself");
        }

        if (_underWay.Count > MaxDepth)
        {
            throw new FormatException($"line {assignments[index].Line}: more than {MaxDepth} levels of ${{...}}");
        }

        _values[index] = Concatenate(assignments[index], index);
        _underWay.Remove(index);
        return _values[index];
    }

    /// <summary>Joins the parts of an assignment. Null if all are optional and missing, so that the key keeps its
    /// earlier value.</summary>
    /// <param name="assignment">The assignment at <paramref name="index"/>, or one nested in its lists.</param>
    /// <param name="index">The index of the enclosing assignment in the text.</param>
    private HoconValue? Concatenate(HoconAssignment assignment, int index)
    {
        HoconValue? whole = null;
        foreach (HoconPart part in assignment.Parts)
        {
            if (part is HoconPart.Space && whole?.IsString() != true)
            {
                continue;
            }

            if (ValueOf(part, assignment, index) is not HoconValue value)
            {
                continue;
            }

            whole ??= new HoconValue();
            if (value.IsObject() || whole.IsObject())
            {
                Put(whole, [], value);
            }
            else
            {
                whole.Values.AddRange(value.Values);
            }
        }

        return whole;
    }

    private HoconValue? ValueOf(HoconPart part, HoconAssignment assignment, int index) => part switch
    {
        HoconPart.Text text => NewText(text.Value),
        HoconPart.Space space => NewText(space.Value),
        HoconPart.List list => ListOf(list, assignment.Path, index),
        HoconPart.Substitution substitution => Substitute(substitution, assignment.Line, index),
        _ => NewValue(new HoconObject()),
    };

    private HoconValue ListOf(HoconPart.List list, string[] path, int index)
    {
        var items = new HoconArray();
        foreach (List<HoconAssignment> item in list.Items)
        {
            var root = new HoconValue();
            foreach (HoconAssignment assignment in item)
            {
                Put(root, assignment.Path, Concatenate(assignment, index));
            }

            if (Under(root, path) is HoconValue value)
            {
                items.Add(value);
            }
        }

        return NewValue(items);
    }

    private HoconValue? Substitute(HoconPart.Substitution substitution, int line, int index)
    {
        // A substitution of the key that is being assigned gets that key's earlier value; any other gets the final
        // value.
        bool isOwn = StartsWith(substitution.Path, assignments[index].Path);
        if (Find(substitution.Path, isOwn ? index : assignments.Count) is HoconValue value)
        {
            return value.IsString() ? NewText(value.GetString()) : value;
        }

        string name = string.Join('.', substitution.Path);
        if (Environment.GetEnvironmentVariable(name) is string variable)
        {
            return NewText(variable);
        }

        return substitution.IsOptional
            ? null
            : throw new FormatException($"line {line}: ${{{name}}} is set neither in this file nor in the "
                + $"environment; set it, or write ${{?{name}}} if it may be missing");
    }
}

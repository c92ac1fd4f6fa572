using System.Diagnostics.CodeAnalysis;

namespace TaskSwarm.Scenarios.Format;

internal abstract class ScalarShape<T> : Shape<T>
{
    internal sealed override string? Note => Expected;

    internal sealed override bool TryRead(
        SourceNode node, NodePath path, Problems problems, [MaybeNullWhen(false)] out T value)
    {
        if (node is ScalarNode scalar && TryParse(scalar, out value))
        {
            return true;
        }
        value = default;
        return Refuse(node, path, problems, node is ScalarNode refused ? Hint(refused) : null);
    }

    protected abstract bool TryParse(ScalarNode scalar, [MaybeNullWhen(false)] out T value);

    protected virtual string? Hint(ScalarNode scalar) => null;

    /// <summary>A pattern for the parser: unlike <c>$</c>, <c>\z</c> rejects a final line break.</summary>
    protected static Regex Whole(string pattern) => new($@"\A(?:{pattern})\z", RegexOptions.CultureInvariant);

    /// <summary>The same pattern for JSON Schema, which uses ECMAScript regular expressions.</summary>
    protected static string ForSchema(string pattern) => $"^(?:{pattern})$";
}

/// <summary>A boolean: only true or false, as in YAML 1.2, not yes or on.</summary>
internal sealed class TruthShape : ScalarShape<bool>
{
    internal override string Expected => "true or false";

    internal override JsonObject Schema() => new() { ["type"] = "boolean" };

    protected override bool TryParse(ScalarNode scalar, out bool value)
    {
        value = scalar.Kind == ScalarKind.Truth && scalar.Text[0] is 't' or 'T';
        return scalar.Kind == ScalarKind.Truth;
    }
}

internal sealed class TextShape(string what, string? pattern, int maxLength) : ScalarShape<string>
{
    private readonly Regex? _regex = pattern is null ? null : Whole(pattern);

    internal override string Expected => what;

    internal override JsonObject Schema()
    {
        var schema = new JsonObject { ["type"] = "string", ["minLength"] = 1, ["maxLength"] = maxLength };
        if (pattern is not null)
        {
            schema["pattern"] = ForSchema(pattern);
        }
        return schema;
    }

    protected override bool TryParse(ScalarNode scalar, [MaybeNullWhen(false)] out string value)
    {
        value = scalar.Text;
        return scalar.Kind == ScalarKind.Text
            && value.Length > 0 && value.Length <= maxLength
            && _regex?.IsMatch(value) != false;
    }

    protected override string? Hint(ScalarNode scalar) =>
        scalar.Kind is ScalarKind.Number or ScalarKind.Truth ? $"as a text it needs quotes: \"{scalar.Text}\"" : null;
}

/// <summary>One of several keywords.</summary>
/// <param name="choices">The keywords with their values.</param>
/// <param name="objection">Why a known keyword is not permitted here; null for an unknown one.</param>
internal sealed class ChoiceShape<T>((string Word, T Value)[] choices, Func<string, string?>? objection = null)
    : ScalarShape<T>
{
    internal override string Expected =>
        (choices.Length == 1 ? "" : "one of ") + string.Join(", ", choices.Select(choice => choice.Word));

    internal override JsonObject Schema() => new()
    {
        ["type"] = "string",
        ["enum"] = new JsonArray([.. choices.Select(choice => JsonValue.Create(choice.Word))]),
    };

    protected override bool TryParse(ScalarNode scalar, [MaybeNullWhen(false)] out T value)
    {
        int index = scalar.Kind == ScalarKind.Text
            ? Array.FindIndex(choices, choice => choice.Word == scalar.Text)
            : -1;
        value = index >= 0 ? choices[index].Value : default;
        return index >= 0;
    }

    protected override string? Hint(ScalarNode scalar) =>
        objection?.Invoke(scalar.Text) ?? Suggestion.DidYouMean(scalar.Text, choices.Select(choice => choice.Word));
}

/// <summary>An integer without a unit. <c>12.0</c> and <c>1e3</c> are integers too.</summary>
internal sealed class WholeNumberShape(ValueRange<long> range) : ScalarShape<long>
{
    // Beyond 2^53 a floating-point text may represent several integers.
    private const double ExactUpTo = 9007199254740992;

    internal override string Expected => range.Min is { } only && only == range.Max
        ? $"the number {only.Text}"
        : "a whole number" + range.Words;

    internal override JsonObject Schema() => range.Schema("integer");

    protected override bool TryParse(ScalarNode scalar, out long value)
    {
        value = 0;
        if (scalar.Kind != ScalarKind.Number)
        {
            return false;
        }
        if (!long.TryParse(scalar.Text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out value))
        {
            double number = scalar.Number;
            if (!(Math.Abs(number) <= ExactUpTo) || Math.Floor(number) != number)
            {
                return false;
            }
            value = (long)number;
        }
        return range.Contains(value);
    }
}

/// <summary>A finite number without a unit.</summary>
internal sealed class NumberShape(ValueRange<double> range) : ScalarShape<double>
{
    internal override string Expected => "a number" + range.Words;

    internal override JsonObject Schema() => range.Schema("number");

    protected override bool TryParse(ScalarNode scalar, out double value)
    {
        // Adding 0.0 converts -0.0 to 0.0, so that it prints and hashes like zero.
        value = scalar.Kind == ScalarKind.Number ? scalar.Number + 0.0 : double.NaN;
        return double.IsFinite(value) && range.Contains(value);
    }
}

/// <summary>The range of a number.</summary>
/// <param name="Min">Smallest value, if bounded.</param>
/// <param name="Max">Largest value, if bounded.</param>
/// <param name="IsAbove">Whether <paramref name="Min"/> itself is excluded.</param>
internal sealed record ValueRange<T>(Bound<T>? Min, Bound<T>? Max, bool IsAbove) where T : struct, IComparable<T>
{
    public bool Contains(T value) =>
        (Min is not { } min || value.CompareTo(min.Value) is var low && (IsAbove ? low > 0 : low >= 0))
        && (Max is not { } max || value.CompareTo(max.Value) <= 0);

    public JsonObject Schema(string type)
    {
        var schema = new JsonObject { ["type"] = type };
        if (Min is { } min)
        {
            schema[IsAbove ? "exclusiveMinimum" : "minimum"] = JsonValue.Create(min.Value);
        }
        if (Max is { } max)
        {
            schema["maximum"] = JsonValue.Create(max.Value);
        }
        return schema;
    }

    /// <summary>The range as text after a noun; empty if there are no bounds.</summary>
    public string Words => (Min, Max, IsAbove) switch
    {
        (null, null, _) => "",
        (null, { } max, _) => $" of at most {max.Text}",
        ({ } min, null, false) => $" of at least {min.Text}",
        ({ } min, null, true) => $" above {min.Text}",
        ({ } min, { } max, false) => $" from {min.Text} to {max.Text}",
        ({ } min, { } max, true) => $" above {min.Text}, up to {max.Text}",
    };
}

/// <summary>A bound with its declared text, which messages show.</summary>
internal sealed record Bound<T>(T Value, string Text) where T : struct
{
    /// <summary>Creates a bound from a number; null if there is none.</summary>
    public static Bound<T>? Of(T? value) =>
        value is { } v ? new Bound<T>(v, Convert.ToString(v, CultureInfo.InvariantCulture)!) : null;
}

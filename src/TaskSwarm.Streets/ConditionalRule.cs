using System.Text.RegularExpressions;

namespace TaskSwarm.Streets;

/// <summary>One rule of a conditional tag, such as <c>no @ (weight&gt;7.5 AND 22:00-06:00)</c>.</summary>
internal sealed partial class ConditionalRule
{
    /// <summary>Turns "at least" into "more than", in tonnes or metres.</summary>
    private const double Slightly = 0.001;

    private static readonly string[] Deliveries = ["delivery", "destination"];

    private static readonly string[] OtherUsers =
    [
        "agricultural", "forestry", "psv", "bus", "taxi", "emergency", "private", "residents", "permit", "customers",
        "disabled",
    ];

    private readonly List<SizeBound> _bounds = [];
    private readonly List<string> _otherTerms = [];
    private bool _isForOthers;

    private ConditionalRule(string value, string condition)
    {
        Value = value;
        foreach (string term in And().Split(condition))
        {
            Add(term.Trim());
        }
    }

    /// <summary>What the tag's key is while the condition holds.</summary>
    public string Value { get; }

    /// <summary>Whether it holds only for those who have a stop there.</summary>
    public bool IsForDeliveries { get; private set; }

    public IReadOnlyList<SizeBound> Bounds => _bounds;

    /// <summary>The text that may be its hours; null if it also depends on sizes or on other users.</summary>
    public string? Hours => _bounds is [] && !_isForOthers && _otherTerms is [var term] ? term : null;

    /// <summary>The rules of a tag; a later one overrules an earlier one.</summary>
    public static IEnumerable<ConditionalRule> AllIn(string? tag) => Rule().Matches(tag ?? "")
        .Select(rule => new ConditionalRule(rule.Groups["value"].Value, rule.Groups["condition"].Value));

    /// <summary>Whether a tag has no rule that can be told.</summary>
    public static bool IsMalformed(string tag) => !Rule().IsMatch(tag);

    /// <summary>Null if that depends on the time, or on what is not understood.</summary>
    public bool? HoldsFor(VehicleSize size)
    {
        if (_isForOthers || !_bounds.TrueForAll(bound => bound.HoldsFor(size)))
        {
            return false;
        }

        return _otherTerms is [] ? true : null;
    }

    private void Add(string term)
    {
        string[] users = term.Split([';', ','], StringSplitOptions.TrimEntries);
        Match size = Comparison().Match(term);
        if (OsmTags.LimitIn(size.Groups["amount"].Value) is { } amount)
        {
            string sign = size.Groups["sign"].Value;
            double limit = sign is ">=" or "<" ? amount - Slightly : amount;
            _bounds.Add(new SizeBound(size.Groups["dimension"].Value, limit, IsAbove: sign[0] == '>'));
        }
        else if (users.Any(Deliveries.Contains))
        {
            IsForDeliveries = true;
        }
        else if (users.All(OtherUsers.Contains))
        {
            _isForOthers = true;
        }
        else
        {
            _otherTerms.Add(term);
        }
    }

    /// <summary>Lists of users often lack their brackets.</summary>
    [GeneratedRegex("""
        (?<value>[0-9][0-9.]*(?:\ ?[a-z]+)?|[a-z]+)\ *@\ *
        (?:\((?<condition>[^)]*)\) | (?<condition>[a-z]+(?:\ *;\ *[a-z]+)+)(?=\ *(?:;|\z)) | (?<condition>[^;]*))
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Rule();

    [GeneratedRegex(@"\b(?:AND|and)\b")]
    private static partial Regex And();

    [GeneratedRegex(
        @"\A(?:max)?(?<dimension>weight|height|width)(?:rating)? *(?<sign>[<>]=?) *(?<amount>[0-9.,]+ *[a-z]*)\z")]
    private static partial Regex Comparison();
}

/// <summary>A condition on the size of a vehicle.</summary>
/// <param name="Dimension"><c>weight</c>, <c>height</c> or <c>width</c>.</param>
/// <param name="Limit">In tonnes or metres.</param>
/// <param name="IsAbove">Whether it holds above the limit; otherwise it holds up to it.</param>
internal readonly record struct SizeBound(string Dimension, double Limit, bool IsAbove)
{
    public bool HoldsFor(VehicleSize size)
    {
        double own = Dimension switch
        {
            "weight" => size.Tonnes,
            "height" => size.Height,
            _ => size.Width,
        };
        return IsAbove ? own > Limit : own <= Limit;
    }
}

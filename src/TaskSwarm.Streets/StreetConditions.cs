namespace TaskSwarm.Streets;

/// <summary>What the conditional tags of a street or barrier mean for one sort of vehicle.</summary>
internal sealed class StreetConditions(StreetProfile profile, OsmTags tags)
{
    public const string Suffix = ":conditional";

    private const string General = "access";

    private static readonly string[] Permissions = ["yes", "designated", "permissive", "none"];

    /// <summary>The keys of access whose conditions count, the most specific first. A plain value overrules all more
    /// general keys.</summary>
    private string[] AccessKeys
    {
        get
        {
            int stated = Array.FindIndex(profile.Modes, mode => tags[mode] is not null);
            return stated < 0 ? [.. profile.Modes, General] : profile.Modes[..(stated + 1)];
        }
    }

    /// <summary>A right as the rules change it that hold at all times.</summary>
    /// <param name="right">That of the plain tags.</param>
    /// <param name="isUsual">Whether the vehicle belongs on such a way; the general key opens no other.</param>
    /// <param name="side">The direction as the end of a key, or empty.</param>
    public StreetAccess Apply(StreetAccess right, bool isUsual, string side)
    {
        IEnumerable<ConditionalRule> rules =
            from key in AccessKeys.Reverse()
            where profile.ReadsConditions && (isUsual || key != General)
            from rule in ConditionalRule.AllIn(tags[key + side + Suffix] ?? tags[key + Suffix])
            where rule.HoldsFor(profile.Size) == true
            select rule;
        foreach (ConditionalRule rule in rules)
        {
            StreetAccess own = rule.Value == "none" ? StreetAccess.Yes : profile.RightBy(rule.Value, isUsual);
            bool isExemption = rule.IsForDeliveries && own >= StreetAccess.Destination;
            right = isExemption ? (StreetAccess)Math.Max((int)right, (int)StreetAccess.Destination) : own;
        }

        return right;
    }

    /// <summary>Whether deliveries may exceed the limit of weight with a key.</summary>
    public bool ExemptsDeliveriesFrom(string limit)
    {
        const string Weight = "maxweight";
        if (!profile.ReadsConditions)
        {
            return !profile.IsPlain && tags[Weight + Suffix]?.Split(['@', '(', ')', ' '],
                StringSplitOptions.RemoveEmptyEntries) is ["none" or "no", "destination" or "delivery"];
        }

        string sort = limit.Split(':')[0];
        string[] keys = [limit, sort, Weight, .. profile.Modes.Select(mode => $"{sort}:{mode}")];
        return keys.SelectMany(key => ConditionalRule.AllIn(tags[key + Suffix])).Any(
            rule => rule is { Value: "none" or "no", IsForDeliveries: true } && rule.HoldsFor(profile.Size) == true);
    }

    /// <summary>The first tag that may bar the vehicle, and that plans do not follow; null if there is none.</summary>
    public string? Unplanned()
    {
        if (!profile.ReadsConditions)
        {
            return null;
        }

        IEnumerable<string> keys = AccessKeys.Where(key => MayBar(key, rule => !Permissions.Contains(rule.Value)))
            .Concat(profile.Size.LimitKeys(profile.Modes).Where(key => MayBar(key, IsLimit)))
            .Concat(profile.HasMotor && MayBar("oneway", rule => rule.Value != "no") ? ["oneway"] : []);
        return keys.Select(key => $"{key}{Suffix}={tags[key + Suffix]}").FirstOrDefault();
    }

    private static bool IsLimit(ConditionalRule rule) => OsmTags.LimitIn(rule.Value) is not null;

    private bool MayBar(string key, Predicate<ConditionalRule> restricts) => tags[key + Suffix] is { } tag
        && (ConditionalRule.IsMalformed(tag)
            || ConditionalRule.AllIn(tag).Any(rule => restricts(rule) && rule.HoldsFor(profile.Size) is null));
}

namespace TaskSwarm.Logistics.Routing;

/// <summary>The skills that requests require, each with its bit in <see cref="TransportRequest.Requires"/> and
/// <see cref="VehicleSpec.Skills"/>.</summary>
internal sealed class SkillTable(IEnumerable<RequestDeclaration> requests)
{
    private const int MaxSkills = 64;

    /// <summary>The names of the skills; the index is the number of the bit.</summary>
    public IReadOnlyList<string> Names { get; } =
        [.. requests.SelectMany(r => r.Requires ?? []).Select(s => s.Value).Distinct(StringComparer.Ordinal)];

    /// <summary>The bits of skills. One that no request requires has none.</summary>
    public ulong Of(IEnumerable<Located<string>>? skills) =>
        Names.Index().Where(n => skills?.Any(s => s.Value == n.Item) == true)
            .Aggregate(0UL, (bits, n) => bits | (1UL << n.Index));

    public static string Missing(VehicleSpec vehicle, TransportRequest request, IReadOnlyList<string> names) =>
        string.Join(" and ", names.Where((_, bit) => (request.Requires & ~vehicle.Skills & (1UL << bit)) != 0));

    /// <summary>Reports misspelt skills. A request whose skills no vehicle has is not refused: it stays undone, as on a
    /// day on which the vehicle for it is missing.</summary>
    /// <returns>Whether there are none.</returns>
    public bool Check(ScenarioReading<LogisticsSections> scenario)
    {
        if (Names.Count > MaxSkills)
        {
            scenario.Problem(
                nameof(LogisticsSections.Requests), Invariant($"{Names.Count} different skills in \"requires\""),
                Invariant($"at most {MaxSkills}"));
            return false;
        }

        string[] known =
        [
            .. scenario.Sections.Vehicles!.SelectMany(g => g.Skills ?? []).Select(s => s.Value)
                .Distinct(StringComparer.Ordinal),
        ];

        // Numbered skills differ by one character on purpose.
        List<Problem> typos =
        [
            .. from skill in scenario.Sections.Requests!.SelectMany(request => request.Requires ?? [])
               where !known.Contains(skill.Value) && !skill.Value.Any(char.IsDigit)
               let meant = Suggestion.DidYouMean(skill.Value, known)
               where meant is not null
               select skill.Problem($"\"{skill.Value}\", which no vehicle has", "a skill of a vehicle", meant),
        ];
        typos.ForEach(scenario.Problem);
        return typos.Count == 0;
    }
}

using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using TaskSwarm.Serving.Teams.Forecasts;
using TaskSwarm.Serving.Teams.Rules;

namespace TaskSwarm.Serving;

/// <summary>What a team of models has learnt, as <c>taskswarm export RUN --format rule</c> writes it. It says whom to
/// ask for a task, without a simulation. Immutable.</summary>
public sealed class TeamRule
{
    /// <summary>A task's name gives it a draw from 0 to below this, by which like tasks are shared out.</summary>
    internal const int Draws = 1000;

    internal TeamRule(IReadOnlyList<RuleChoice> choices, IReadOnlyList<RuleTerm> terms)
    {
        Choices = choices;
        Terms = terms;
        Fields = [.. terms.Select(term => term.Condition.Field).Distinct()];
    }

    /// <summary>The fields of a task's description that the rule reads, by the titles of their columns.</summary>
    public IReadOnlyList<string> Fields { get; }

    internal IReadOnlyList<RuleChoice> Choices { get; }

    internal IReadOnlyList<RuleTerm> Terms { get; }

    /// <summary>Reads the text of an exported rule.</summary>
    /// <exception cref="FormatException">It is no rule, or one of a later version.</exception>
    public static TeamRule Parse(string json) => RuleJson.Read(json);

    /// <summary>The models to ask, in order. Ask the next if an answer fails its check, and stop after the last.
    /// </summary>
    /// <param name="name">The task's name or id.</param>
    /// <param name="description">Has a value for each of <see cref="Fields"/>, as a table would.</param>
    /// <exception cref="ArgumentException">A field is missing.</exception>
    public IReadOnlyList<string> ModelsFor(string name, IReadOnlyDictionary<string, string> description)
    {
        ArgumentNullException.ThrowIfNull(description);
        if (Fields.FirstOrDefault(field => !description.ContainsKey(field)) is string missing)
        {
            throw new ArgumentException($"The rule needs the field \"{missing}\" of a task.", nameof(description));
        }

        var values = Fields.ToDictionary(field => field, field => new FieldValue(description[field]));
        RuleTerm[] met = [.. Terms.Where(term => term.Condition.HoldsFor(values[term.Condition.Field]))];
        long draw = BinaryPrimitives.ReadUInt32BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(name))) % Draws;
        long PointsOf(int k) => Choices[k].Points + (draw * Choices[k].PerDraw) + met.Sum(term => term.Points[k]);
        return Choices[Enumerable.Range(0, Choices.Count).MaxBy(PointsOf)].Ask;
    }
}

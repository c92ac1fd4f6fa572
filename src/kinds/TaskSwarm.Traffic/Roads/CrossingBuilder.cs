using System.Collections.Immutable;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Traffic.Roads;

internal sealed class CrossingBuilder(ScenarioReading<TrafficSections> scenario)
{
    private readonly SignalSection _signals = scenario.Sections.Signals;

    /// <summary>The crossing at a junction with its roads; null if problems were reported. A grid has no
    /// sections.</summary>
    public SignalCrossing? At(Junction junction, Road[] roads, CrossingSection? section)
    {
        TurnMovement?[] found = section?.Turns is [_, ..] turns
            ? [.. turns.Select((turn, i) => MovementOf(i, turn, junction, roads))]
            : [.. MovementRules.At(junction, roads)];
        if (found.Length == 0)
        {
            scenario.Problem(
                nameof(TrafficSections.Roads),
                $"no way through {junction.Name}",
                "roads to it and from it, with lanes for their turns");
        }

        if (found.Length == 0 || found.Contains(null))
        {
            return null;
        }

        TurnMovement[] movements = found!;
        if (section?.Program is [_, ..] program && (_signals.Programs || program.Count == 1))
        {
            return WithProgram(junction, movements, program);
        }

        if (section?.Phases is { Count: > 0 } given)
        {
            SignalPhase[] phases = [.. given.Select(phase => PhaseOf(movements, phase))];
            return new SignalCrossing(
                junction, movements, phases, Math.Min(section.Cycle ?? phases.Length, phases.Length));
        }

        return UsualPhases.Of(junction, movements, _signals.RightOnRed);
    }

    private TurnMovement? MovementOf(int number, TurnSection turn, Junction junction, Road[] roads)
    {
        Road? Find(Located<string> name, Func<Road, Junction> end, string verb)
        {
            Road[] known = [.. roads.Where(road => end(road) == junction)];
            Road? found = Array.Find(known, road => road.Name == name.Value);
            if (found is null)
            {
                scenario.Problem(name.Problem(
                    $"\"{name.Value}\"",
                    $"a road that {verb} at {junction.Name}: {string.Join(", ", known.Select(road => road.Name))}"));
            }

            return found;
        }

        Road? from = Find(turn.From, r => r.To, "ends");
        Road? to = Find(turn.To, r => r.From, "begins");
        if (from is null || to is null)
        {
            return null;
        }

        var movement = new TurnMovement(number, from, to, turn.Turn);
        if (turn.Lanes.Count != 0)
        {
            movement = movement with { Lanes = [.. turn.Lanes.Select(l => l - 1)] };
        }

        bool hasLanes = !movement.Lanes.IsEmpty && movement.Lanes.Max() < from.Lanes.Count;
        if (!hasLanes)
        {
            scenario.Problem(turn.From.Problem(
                $"\"{from.Name}\" without a lane for this turn",
                Invariant($"lanes, with numbers from 1 to {from.Lanes.Count}")));
        }

        return hasLanes ? movement : null;
    }

    private SignalCrossing? WithProgram(Junction junction, TurnMovement[] movements, IReadOnlyList<StepSection> program)
    {
        int highest = program.SelectMany(step => step.Green).DefaultIfEmpty().Max();
        if (highest > movements.Length)
        {
            scenario.Problem(
                nameof(TrafficSections.Crossings), Invariant($"green for turn {highest} of {junction.Name}"),
                Invariant($"one of its {movements.Length} turns"));
            return null;
        }

        ProgramStep[] steps =
        [
            .. program.Select(step => new ProgramStep(
                step.For, [.. movements.Select(m => step.Green.Contains(m.Number + 1))], step.Clearing)),
        ];
        SignalPhase[] phases = [.. steps.Where(step => !step.IsClearing).Select(step => new SignalPhase(step.IsGreen))];
        return new SignalCrossing(junction, movements, phases, phases.Length) { Program = new SignalProgram(steps) };
    }

    private SignalPhase PhaseOf(
        TurnMovement[] movements, IReadOnlyList<KeyValuePair<string, IReadOnlyList<Turn>>> green) => new(
        [
            .. movements.Select(m => (m.Turn == Turn.Right && _signals.RightOnRed)
                || green.Any(g => g.Key == m.From.Name && g.Value.Contains(m.Turn))),
        ]);
}

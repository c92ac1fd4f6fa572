using System.Text;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Traffic.Roads;
using static System.FormattableString;

namespace TaskSwarm.Traffic.Import;

/// <summary>An intersection of CityFlow as an entry of <c>crossings</c>.</summary>
internal sealed class CityFlowCrossing
{
    /// <summary>Seconds of a green phase in CityFlow's generator.</summary>
    private const double Green = 30;

    /// <summary>Seconds of its clearing phase. A longer phase that only ends turns is one of its own, such as left
    /// turns that go on after the oncoming traffic has stopped.</summary>
    private const double Yellow = 5;

    private readonly Junction _here;
    private readonly bool _hasUsualTurns;

    /// <summary>Converts an intersection that has links.</summary>
    public CityFlowCrossing(
        Intersection from, Junction here, Road[] roads, Func<RoadnetRoad, Road> roadOf, ImportNotes notes)
    {
        _here = here;
        Movements =
        [
            .. from.Links.GroupBy(link => (From: roadOf(link.From), To: roadOf(link.To)))
                .OrderBy(links => (links.Key.From.Number, links.Key.To.Number))
                .Select((links, i) => new TurnMovement(i, links.Key.From, links.Key.To, links.First().Turn)
                {
                    Lanes = links.SelectMany(link => link.Lanes).Distinct().Order().ToArray() is [_, ..] lanes
                        ? [.. lanes]
                        : [.. Enumerable.Range(0, links.Key.From.Lanes.Count)],
                }),
        ];
        if (from.Links.Exists(link => link.Lanes.Length == 0))
        {
            notes.Add("roadLinks without laneLinks may be taken from all lanes", from.Id);
        }

        IReadOnlyList<TurnMovement> usual = MovementRules.At(here, roads);
        _hasUsualTurns = usual.Count == Movements.Count && usual.Zip(Movements).All(
            pair => pair is var (a, b) && (a.From, a.To, a.Turn) == (b.From, b.To, b.Turn)
                && a.Lanes.SequenceEqual(b.Lanes));
        Program = ProgramOf(from, roadOf, notes);
        HasGeneratorsProgram = IsGenerators();
    }

    /// <summary>The ways through it, in the order of their roads.</summary>
    public IReadOnlyList<TurnMovement> Movements { get; }

    /// <summary>What its signal shows in turn; nothing if the file has no phases.</summary>
    public IReadOnlyList<ProgramStep> Program { get; }

    /// <summary>Whether the program is the clearing phase and then the usual ones, each as long as usual.</summary>
    public bool HasGeneratorsProgram { get; }

    public void Write(StringBuilder yaml)
    {
        yaml.Append(Invariant($"  - name: {_here.Name}\n    at: {CityFlowNetwork.PointOf(_here.At)}\n"));
        yaml.Append(Invariant($"    width: {ImportText.Number(_here.Width)}m\n"));
        if (!_hasUsualTurns)
        {
            yaml.Append("    turns:\n");
            foreach (TurnMovement m in Movements)
            {
                yaml.Append(Invariant($"      - {{ from: {m.From.Name}, to: {m.To.Name}, "))
                    .Append(Invariant($"turn: {CityFlowNetwork.WordOf(m.Turn)}, lanes: {FromOne(m.Lanes)} }}\n"));
            }
        }

        yaml.Append(Program.Count > 0 ? "    program:\n" : "");
        foreach (ProgramStep step in Program)
        {
            string green = FromOne(Movements.Select(m => m.Number).Where(number => step.IsGreen[number]));
            yaml.Append(Invariant($"      - {{ for: {ImportText.Seconds(step.For.Seconds)}, green: {green}"))
                .Append(step.IsClearing ? ", clearing: true }\n" : " }\n");
        }
    }

    private static string FromOne(IEnumerable<int> indices) =>
        ImportText.List(indices.Select(index => Invariant($"{index + 1}")));

    private ProgramStep[] ProgramOf(Intersection from, Func<RoadnetRoad, Road> roadOf, ImportNotes notes)
    {
        if (from.IsVirtual)
        {
            return [new ProgramStep(SimDuration.FromSeconds(Green), [.. Movements.Select(_ => true)], false)];
        }

        HashSet<int>[] greens =
        [
            .. from.Phases.Select(phase => phase.Green
                .Select(link => Movements.First(m => m.From == roadOf(link.From) && m.To == roadOf(link.To)).Number)
                .ToHashSet()),
        ];
        if (greens.All(green => green.Count == 0))
        {
            notes.Add("signals without a green phase show the usual phases", from.Id);
            return [];
        }

        if (!Movements.All(m => greens.Any(green => green.Contains(m.Number))))
        {
            notes.Add("some roadLinks have green in no phase, so their vehicles wait for ever", from.Id);
        }

        bool hasTimes = from.Phases.Exists(phase => phase.Seconds > 0);
        if (!hasTimes)
        {
            notes.Add(Invariant($"phases without a time last {Green} s, clearing phases {Yellow} s"), from.Id);
        }

        return
        [
            .. from.Phases.Select((phase, i) =>
            {
                bool isClearing = IsClearing(greens, i, hasTimes && phase.Seconds <= Yellow);
                double usualSeconds = isClearing ? Yellow : Green;
                return new ProgramStep(
                    SimDuration.FromSeconds(hasTimes ? phase.Seconds : usualSeconds),
                    [.. Movements.Select(m => greens[i].Contains(m.Number))], isClearing);
            }),
        ];
    }

    /// <summary>Whether a phase only clears the crossing: another lets more through, and this one only right turns and
    /// what always has green or, for a short time, a part of the phase before it.</summary>
    private bool IsClearing(HashSet<int>[] greens, int phase, bool isShort)
    {
        HashSet<int> green = greens[phase];
        return greens.Any(green.IsProperSubsetOf)
            && (green.All(number => Movements[number].Turn == Turn.Right || greens.All(g => g.Contains(number)))
                || (isShort && green.IsProperSubsetOf(greens[(phase + greens.Length - 1) % greens.Length])));
    }

    private bool IsGenerators() => Program is [{ IsClearing: true, For.Seconds: Yellow } first, ..]
        && first.IsGreen.SequenceEqual(Movements.Select(m => m.Turn == Turn.Right))
        && UsualPhases.Of(_here, Movements, rightOnRed: true).Phases is var usual && usual.Count == Program.Count - 1
        && Program.Skip(1).Zip(usual)
            .All(pair => pair.First.For.Seconds == Green && pair.First.IsGreen.SequenceEqual(pair.Second.IsGreen));
}

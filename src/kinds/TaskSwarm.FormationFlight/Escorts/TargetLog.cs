using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Escorts;

/// <summary>Reads from the events when formations were without their targets.</summary>
internal sealed class TargetLog(FlightPlan plan)
{
    private readonly List<Loss> _losses = [];

    /// <summary>The legs that have begun, and whose target nobody has seen.</summary>
    private readonly SortedSet<int> _unseen = [];
    private SimTime _now;

    public bool HasGivenUp => _losses.Exists(loss => loss.IsGivenUp);

    /// <summary>A clause for each target that was not found, or was lost.</summary>
    public IEnumerable<string> Troubles => _unseen
        .Select(leg => Invariant($"no drone saw {plan.Targets[TargetOf(leg)!.Value].Name} in leg {leg + 1}"))
        .Concat(_losses.GroupBy(loss => loss.Target, (name, losses) => Describe(name, [.. losses])));

    public void OnEvent(in EventRecord record)
    {
        _now = record.Time;
        switch (record.Event)
        {
            case LegBegan began when plan.LegAt(began.Leg) is FormationLeg { Escort.Target: not null, Change: null }:
                _unseen.Add(began.Leg);
                break;
            case TargetSighted sighted:
                _unseen.RemoveWhere(leg => plan.Legs[leg].GroupNumber == plan.Legs[sighted.Leg].GroupNumber);
                End(sighted.Leg, isGivenUp: false);
                break;
            case TargetLost lost:
                _losses.Add(new Loss(plan.Legs[lost.Leg].GroupNumber, lost.Target, _now));
                break;
            case TargetGivenUp givenUp:
                End(givenUp.Leg, isGivenUp: true);
                break;
            case LegEnded ended when plan.LegAt(ended.Leg) is FormationLeg { Escort: not null, FliesThrough: false }:
                End(ended.Leg, isGivenUp: false);
                break;
        }
    }

    public void Report(MetricSet metrics)
    {
        if (plan.Legs.Any(leg => TargetOf(leg.Number) is not null))
        {
            metrics.Set(DroneMetrics.FormationTargetLostSeconds, SecondsOf(_losses));
        }
    }

    private int? TargetOf(int leg) => (plan.LegAt(leg) as FormationLeg)?.Escort?.Target;

    private double SecondsOf(IEnumerable<Loss> losses) =>
        losses.Sum(loss => (SimTime.Min(loss.Until, _now) - loss.From).Seconds);

    private void End(int leg, bool isGivenUp)
    {
        int open = _losses.FindIndex(loss => loss.Group == plan.Legs[leg].GroupNumber && loss.Until == SimTime.Never);
        if (open >= 0)
        {
            _losses[open] = _losses[open] with { Until = _now, IsGivenUp = isGivenUp };
        }
    }

    private string Describe(string target, Loss[] losses) => Invariant($"all drones lost {target} ")
        + (losses.Length > 1 ? Invariant($"{losses.Length} times, first ") : "")
        + Invariant($"at {losses[0].From.Seconds:0} s, and held their place for {SecondsOf(losses):0} s")
        + (Array.Exists(losses, loss => loss.IsGivenUp) ? " before they gave it up" : "");

    private readonly record struct Loss(int Group, string Target, SimTime From)
    {
        public SimTime Until { get; init; } = SimTime.Never;

        public bool IsGivenUp { get; init; }
    }
}

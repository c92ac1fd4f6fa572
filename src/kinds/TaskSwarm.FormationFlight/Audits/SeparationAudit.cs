using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Audits;

/// <summary>Finds the closest approach from the positions of the drones. The run itself only reports what they sensed,
/// and a drone that overlooks another neither avoids nor reports it.</summary>
internal sealed class SeparationAudit(FlightPlan plan) : RunAudit
{
    private const string Separation = "separation";

    /// <summary>The rounding of two samples, m.</summary>
    private const double Rounding = 0.01;

    /// <summary>Ideal drones do not avoid each other.</summary>
    private readonly double _least = plan.Ideal ? 0 : MissionVerdict.Allowance * plan.Control.Separation;

    /// <summary>The drones in the air at the latest instant, and where they are.</summary>
    private readonly List<AgentId> _drones = [];
    private readonly List<Vec3> _places = [];

    private SimTime _instant;
    private bool _isAdmitted;
    private double _closest = double.PositiveInfinity;
    private AuditFinding? _finding;

    public override IReadOnlyList<string> Rules => _least > 0 && plan.Drones.Count > 1 ? [Separation] : [];

    public override void OnEvent(in EventRecord record)
    {
        if (_isAdmitted || _least <= 0 || record.Event is not DroneSampled sample)
        {
            _isAdmitted |= record.Event is DronesCollided;
            return;
        }

        if (record.Time != _instant)
        {
            (_closest, _finding) = Closest();
            _instant = record.Time;
            _drones.Clear();
            _places.Clear();
        }

        _isAdmitted = sample.Closest >= 0 && sample.Closest < _least;
        if (plan.Airspace.Terrain.HeightOf(sample.Position) > 0)
        {
            _drones.Add(record.Agent);
            _places.Add(sample.Position);
        }
    }

    public override IEnumerable<AuditFinding> Conclude(RunResult result) =>
        !_isAdmitted && Closest().Finding is { } finding ? [finding] : [];

    /// <summary>The closest approach that is too close, the latest instant included.</summary>
    private (double Metres, AuditFinding? Finding) Closest()
    {
        double metres = Math.Min(_closest, _least - Rounding);
        int one = -1;
        int other = -1;
        ProximityPairs.ForEach(_places, Math.Max(0, metres), (a, b, distance) =>
            (metres, one, other) = distance < metres ? (distance, a, b) : (metres, one, other));
        return one < 0 ? (_closest, _finding) : (metres, new AuditFinding(
            Separation, NameOf(Math.Min(one, other)),
            Invariant($"comes within {metres:0.##} m of {NameOf(Math.Max(one, other))} ")
                + Invariant($"instead of {plan.Control.Separation:0.##} m"),
            _instant));
    }

    private string NameOf(int place) => FlightPlan.NameOf(_drones[place].Index, plan.Drones.Count);
}

using System.Buffers;
using TaskSwarm.Kernel.Audits;

namespace TaskSwarm.FormationFlight.Audits;

/// <summary>Finds the closest approach from the positions of the drones. The run itself only reports what they sensed,
/// and a drone that overlooks another neither avoids nor reports it.</summary>
internal sealed class SeparationAudit(FlightPlan plan) : RunAudit
{
    private const string Separation = "separation";

    /// <summary>The rounding of two samples, m.</summary>
    private const double Rounding = 0.01;

    /// <summary>Drones are swept along this direction, to which no row of a formation is likely to be square.</summary>
    private static readonly Vec3 Axis = new Vec3(0.81, 0.53, 0.25).Normalized();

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
        int count = _places.Count;
        (double[] along, int[] order) = (ArrayPool<double>.Shared.Rent(count), ArrayPool<int>.Shared.Rent(count));
        for (int i = 0; i < count; i++)
        {
            (along[i], order[i]) = (_places[i].Dot(Axis), i);
        }

        Array.Sort(along, order, 0, count);
        (double metres, int one, int other) = (Math.Min(_closest, _least - Rounding), -1, -1);
        for (int i = 0; i < count; i++)
        {
            Vec3 place = _places[order[i]];
            for (int k = i + 1; k < count && along[k] - along[i] < metres; k++)
            {
                double squared = (_places[order[k]] - place).LengthSquared;
                if (squared < metres * metres)
                {
                    (metres, one, other) = (Math.Sqrt(squared), order[i], order[k]);
                }
            }
        }

        ArrayPool<double>.Shared.Return(along);
        ArrayPool<int>.Shared.Return(order);
        return one < 0 ? (_closest, _finding) : (metres, new AuditFinding(
            Separation, NameOf(Math.Min(one, other)),
            Invariant($"comes within {metres:0.##} m of {NameOf(Math.Max(one, other))} ")
                + Invariant($"instead of {plan.Control.Separation:0.##} m"),
            _instant));
    }

    private string NameOf(int place) => FlightPlan.NameOf(_drones[place].Index, plan.Drones.Count);
}

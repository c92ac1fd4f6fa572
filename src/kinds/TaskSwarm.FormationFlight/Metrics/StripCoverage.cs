using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Metrics;

/// <summary>Reads from the samples of a search how much was flown of the strips that nobody finished.</summary>
internal sealed class StripCoverage(FlightPlan plan)
{
    /// <summary>A drone counts as on a strip within the tolerance and so many standard deviations of its GPS.</summary>
    private const double Deviations = 4;

    /// <summary>The strip that each drone holds, and how far along it its last sample lay, m; null if beside it.
    /// </summary>
    private readonly Dictionary<AgentId, (int Strip, double? Along)> _holders = [];

    /// <summary>The stretches flown of each unfinished strip, in metres from its start. They do not overlap.</summary>
    private readonly SortedDictionary<int, List<(double From, double To)>> _stretches = [];
    private readonly SortedSet<int> _finished = [];

    public double UnfinishedMetres => _stretches.Values.Sum(flown => flown.Sum(part => part.To - part.From));

    /// <summary>Notes that a strip was flown to its end; false if it had been before.</summary>
    public bool Finish(int strip)
    {
        _stretches.Remove(strip);
        return _finished.Add(strip);
    }

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case DroneSampled sample when _holders.TryGetValue(record.Agent, out (int Strip, double? Along) held):
                _holders[record.Agent] = (held.Strip, Follow(held.Strip, held.Along, sample.Position));
                break;
            case TaskStarted started when plan.LegOf(started.Task) is SearchLeg leg && leg.IsStrip(started.Task):
                _holders[record.Agent] = (leg.IndexOf(started.Task), null);
                break;
            case TaskStarted or LinkLost or DroneWithdrew or DroneRetired or DroneFell:
                _holders.Remove(record.Agent);
                break;
        }
    }

    /// <summary>Counts the way since the last sample if both lie on the strip.</summary>
    /// <returns>How far along the strip the position lies, m; null if beside it.</returns>
    private double? Follow(int strip, double? before, Vec3 position)
    {
        (Vec3 from, Vec3 to) = plan.Legs.OfType<SearchLeg>().First().Strips[strip];
        Vec3 aside = VectorMath.NearestOnSegment(from - position, to - position);
        if (_finished.Contains(strip) || aside.Length > plan.Control.Tolerance + (Deviations * plan.Gps.Noise))
        {
            return null;
        }

        double along = from.DistanceTo(position + aside);
        if (before is double last)
        {
            Add(strip, Math.Min(last, along), Math.Max(last, along));
        }

        return along;
    }

    private void Add(int strip, double from, double to)
    {
        if (!_stretches.TryGetValue(strip, out List<(double From, double To)>? flown))
        {
            flown = [];
            _stretches.Add(strip, flown);
        }

        for (int i = flown.Count - 1; i >= 0; i--)
        {
            if (flown[i].From <= to && from <= flown[i].To)
            {
                from = Math.Min(from, flown[i].From);
                to = Math.Max(to, flown[i].To);
                flown.RemoveAt(i);
            }
        }

        flown.Add((from, to));
    }
}

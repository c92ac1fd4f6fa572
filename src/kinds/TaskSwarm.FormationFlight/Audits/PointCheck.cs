using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Audits;

/// <summary>Checks on the sampled tracks that each point that counts as visited had a drone with the required skills
/// stay there long enough, beginning within the point's time window.</summary>
internal sealed class PointCheck(FlightPlan plan)
{
    public const string Rule = "points";

    /// <summary>Tolerance for the rounding of samples, m.</summary>
    private const double Rounding = 0.01;

    /// <summary>For each drone, the visits that it has begun and not completed.</summary>
    private readonly Dictionary<AgentId, SortedDictionary<TaskId, Watch>> _begun = [];
    private readonly List<AuditFinding> _findings = [];

    public bool Applies => plan.Visits is not null;

    public IReadOnlyList<AuditFinding> Findings => _findings;

    /// <summary>The distance within which a drone is at its point, m.</summary>
    private double Reach => VisitPilot.ReachIn(plan) + (MissionVerdict.GpsDeviations * plan.Gps.Noise) + Rounding;

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case TaskStarted started when plan.PointOf(started.Task) is { } point:
                Begin(record.Agent, started.Task, point, record.Time);
                break;
            case DroneSampled sample when _begun.TryGetValue(record.Agent, out SortedDictionary<TaskId, Watch>? points):
                double reach = Reach + plan.GpsErrors.DisplacementAt(record.Agent.Index, record.Time);
                foreach ((TaskId task, Watch watch) in points)
                {
                    watch.Add(plan.PointOf(task)!.At.DistanceTo(sample.Position) <= reach);
                }

                break;
            case TaskCompleted done when plan.PointOf(done.Task) is { } point:
                Check(done, point);
                break;
        }
    }

    private void Begin(AgentId drone, TaskId task, VisitPoint point, SimTime now)
    {
        _begun.TryAdd(drone, []);
        if (_begun[drone].TryAdd(task, new Watch()) && (now < point.Opens || now > point.LatestStart))
        {
            Find(drone, task, now, label => $"begins its stay at {label} outside the window");
        }
    }

    private void Check(TaskCompleted done, VisitPoint point)
    {
        Watch watch = _begun.GetValueOrDefault(done.By)?.GetValueOrDefault(done.Task) ?? new Watch();
        _begun.GetValueOrDefault(done.By)?.Remove(done.Task);

        // Each part of a stay may begin just after one sample, and end just before another.
        SimDuration stayed = plan.Control.Sample * watch.Samples;
        if (stayed + ((plan.Control.Sample + plan.Tick) * (1 + watch.Absences)) < point.Stay)
        {
            Find(done.By, done.Task, done.CompletedAt, label =>
                Invariant($"stays at {label} for {stayed.Seconds:0.#} s instead of {point.Stay.Seconds:0.#} s"));
        }

        if (point.LackOf(plan.TypeOf(done.By.Index)) is string skill)
        {
            Find(done.By, done.Task, done.CompletedAt, label => $"visits {label} without the skill {skill}");
        }
    }

    private void Find(AgentId drone, TaskId task, SimTime at, Func<string, string> textFor)
    {
        var leg = (VisitLeg)plan.LegOf(task);
        string name = FlightPlan.NameOf(drone.Index, plan.Drones.Count);
        _findings.Add(new AuditFinding(Rule, name, textFor(leg.LabelOf(leg.IndexOf(task))), at));
    }

    /// <summary>Counts the samples in which a drone was at a point, and the times that it left the point.</summary>
    private sealed class Watch
    {
        private bool _isThere = true;

        public int Samples { get; private set; }

        public int Absences { get; private set; }

        public void Add(bool isThere)
        {
            Samples += isThere ? 1 : 0;
            Absences += _isThere && !isThere ? 1 : 0;
            _isThere = isThere;
        }
    }
}

using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Policies;
using TaskSwarm.Traffic.Agents;
using TaskSwarm.Traffic.Roads;

namespace TaskSwarm.Traffic.Signals;

/// <summary>
/// Control by a learned policy, which a training run improves. It sees the traffic by phases, not by lanes, so that
/// signals of unlike crossings can share one policy, and loses for each vehicle that stands.
/// </summary>
internal sealed class LearnedControl(TrafficPlan plan, SectionPlan section) : SignalControl(section)
{
    /// <summary>The most phases of a crossing that a policy knows.</summary>
    public const int MaxPhases = 8;

    /// <summary>Numbers of an observation: for each phase the vehicles that need it, those of them that stand, those on
    /// the lanes behind it, and whether it is on.</summary>
    public const int Inputs = 4 * MaxPhases;

    /// <summary>So many vehicles count as 1.</summary>
    private const float Scale = 10;

    private readonly AgentPolicy _policy = plan.Learning!.PolicyOf(section.Crossing.Junction.Name);
    private readonly int _every = (int)plan.Signals.Every.Seconds;
    private readonly int _episode = plan.EpisodeSeconds;
    private readonly int _episodes = plan.IsTraining ? plan.Learning!.Episodes : int.MaxValue;

    [Transient]
    private readonly float[] _observation = new float[Inputs];

    [Transient]
    private readonly bool[] _allowed = [.. Enumerable.Range(0, MaxPhases).Select(i => i < section.Greens.Count)];

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message) =>
        _policy.OnMessage(message);

    public override int Choose(AgentContext context, in TrafficReport report, int phase)
    {
        if (_policy.Episodes >= _episodes)
        {
            return phase;
        }

        _policy.Reward(-report.Queued.Sum() / (Scale * _every));
        int second = report.Second + 1;
        if (second % _every != 0 && second != _episode)
        {
            return phase;
        }

        Observe(report, phase);
        if (second == _episode)
        {
            _policy.EndEpisode(context, _observation);
            return 0;
        }

        return _policy.Act(context, _observation, _allowed);
    }

    private void Observe(in TrafficReport report, int phase)
    {
        for (int i = 0; i < Math.Min(MaxPhases, Section.Greens.Count); i++)
        {
            int waiting = 0;
            int queued = 0;
            int behind = 0;
            foreach (int lane in Section.Waiting[i])
            {
                waiting += report.Vehicles[lane];
                queued += report.Queued[lane];
            }

            foreach (int lane in Section.Behind[i])
            {
                behind += report.Vehicles[lane];
            }

            Span<float> seen = _observation.AsSpan(4 * i, 4);
            seen[0] = waiting / Scale;
            seen[1] = queued / Scale;
            seen[2] = behind / Scale;
            seen[3] = i == phase ? 1 : 0;
        }
    }
}

using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Traffic.Agents;
using TaskSwarm.Traffic.Roads;

namespace TaskSwarm.Traffic.Signals;

/// <summary>Decides which phase a crossing shows, from what its detectors see.</summary>
internal abstract class SignalControl(SectionPlan section)
{
    protected SectionPlan Section => section;

    public virtual void OnStart(AgentContext context)
    {
    }

    /// <summary>Called for messages of vehicles and other signals.</summary>
    public virtual void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
    }

    public virtual void OnTimer(AgentContext context, IMessage tag)
    {
    }

    /// <summary>Chooses the phase that follows <paramref name="phase"/>, the last one chosen.</summary>
    public abstract int Choose(AgentContext context, in TrafficReport report, int phase);

    /// <summary>The first of the phases with the highest score.</summary>
    protected static int Best(ReadOnlySpan<double> scores)
    {
        int best = 0;
        for (int i = 1; i < scores.Length; i++)
        {
            if (scores[i] > scores[best])
            {
                best = i;
            }
        }

        return best;
    }
}

/// <summary>
/// Max-pressure (Varaiya 2013), as LibSignal counts: the phase for whose paths there are most vehicles before the
/// crossing, less those behind it.
/// </summary>
internal sealed class MaxPressure(SectionPlan section) : SignalControl(section)
{
    public override int Choose(AgentContext context, in TrafficReport report, int phase)
    {
        Span<double> pressure = stackalloc double[Section.Greens.Count];
        for (int i = 0; i < pressure.Length; i++)
        {
            foreach ((int from, int to) in Section.Greens[i])
            {
                pressure[i] += report.Vehicles[from] - report.Vehicles[to];
            }
        }

        return Best(pressure);
    }
}

/// <summary>
/// Actuated control: green lasts while vehicles follow each other closely, within bounds; phases that nobody waits for
/// are left out.
/// </summary>
/// <param name="section">The crossing with its roads.</param>
/// <param name="shortest">Least green, s.</param>
/// <param name="longest">Greatest green while others wait, s.</param>
internal sealed class Actuated(SectionPlan section, int shortest, int longest) : SignalControl(section)
{
    /// <summary>A gap of more seconds ends the green.</summary>
    private const int Gap = 3;

    private int _since;

    public override int Choose(AgentContext context, in TrafficReport report, int phase)
    {
        int green = report.Second - _since;
        if (report.Phase == SignalLights.Yellow || green < shortest
            || (green < longest && IsWanted(phase, report, Gap)))
        {
            return phase;
        }

        int cycle = Section.Crossing.Cycle;
        for (int i = 1; i < cycle; i++)
        {
            int next = (phase + i) % cycle;
            if (IsWanted(next, report, int.MaxValue))
            {
                _since = report.Second;
                return next;
            }
        }

        return phase;
    }

    /// <summary>Whether a vehicle reaches a green stop line soon; right turns do not count, since they never
    /// wait.</summary>
    private bool IsWanted(int phase, in TrafficReport report, int seconds)
    {
        foreach (int lane in Section.Waiting[phase])
        {
            if (report.Near[lane] >= 0 && report.Near[lane] <= seconds)
            {
                return true;
            }
        }

        return false;
    }
}

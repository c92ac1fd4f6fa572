using System.Collections.Immutable;
using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Learning.Models;
using TaskSwarm.Scenarios.Graphs;

namespace TaskSwarm.ModelCollaboration.Consensus;

/// <summary>
/// A model that trains on its own images and then runs synchronous average consensus with its neighbours: theta_i += a
/// sum over neighbours of (theta_j - theta_i) (Olfati-Saber and Murray 2004).
/// </summary>
/// <remarks>Neighbours without a message since the last step are left out of the sum.</remarks>
internal sealed class ConsensusMember(PeerPlan plan, ConsensusSection options, SimTime begin, int number) : Agent
{
    private readonly SortedDictionary<int, ImmutableArray<float>> _heard = [];
    private readonly TopologyRepair _topology = new(plan.Graph, number, options.Heal);
    private ImmutableArray<float> _model = [];
    private int _step;
    private bool _isEvaluated;

    public override void OnStart(AgentContext context)
    {
        _model = plan.Train(context, plan.Shards[number]);
        ScheduleNext(context, context.Now + plan.TrainingTime(context, plan.Shards[number].Length));
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        if (restored)
        {
            _heard.Clear();
            ScheduleNext(context, context.Now);
        }
        else
        {
            OnStart(context);
        }
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is SharedModel shared && shared.Step == _step && Perceptron.AreFinite(shared.Parameters.AsSpan()))
        {
            _heard[sender.Index] = shared.Parameters;
        }
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is not StepTimer due)
        {
            return;
        }

        if (!_isEvaluated)
        {
            _isEvaluated = true;
            plan.Evaluate(context, _model, isFinal: false);
        }

        bool dropsOut = plan.Traits[number].DropsOut(context);
        int heard = dropsOut ? 0 : _heard.Count;
        if (due.Step > 0 && !dropsOut)
        {
            double step = _topology.IsChanged
                ? Math.Min(options.Step.Value, 1.0 / (_topology.Neighbours.Count + 1))
                : options.Step.Value;
            _model = options.Trim > 0
                ? ConsensusStep.Trimmed(_model, [.. _heard.Values], step, options.Trim)
                : ConsensusStep.Plain(_model, _heard.Values, step);
            Repair(context);
        }

        _step = due.Step;
        _heard.Clear();
        double[] at = plan.Project(_model);
        context.Emit(new ModelMoved(_step, heard, at[0], at[1], at[2], at[3], ModelFingerprint.Of(_model.AsSpan())));
        if (_step == options.Steps)
        {
            plan.Evaluate(context, _model, isFinal: true);
            return;
        }

        if (dropsOut)
        {
            context.Emit(new MemberDroppedOut(_step));
        }
        else
        {
            Share(context);
        }

        context.Schedule(options.Every.Value, new StepTimer(_step + 1));
    }

    private void Share(AgentContext context)
    {
        ImmutableArray<float> told = _model;
        if (plan.Traits[number].Poison is { } poison)
        {
            float[] lie = [.. _model];
            poison.Distort(context, plan.Initial, lie);
            told = ImmutableCollectionsMarshal.AsImmutableArray(lie);
        }

        context.Broadcast([.. _topology.Neighbours.Select(n => plan.Members[n])], new SharedModel(_step, told));
    }

    private void Repair(AgentContext context)
    {
        (IReadOnlyList<int> lost, IReadOnlyList<int> back) = _topology.Update(_heard.Keys);
        foreach (int member in lost)
        {
            context.Emit(new FailureDetected(plan.Members[member]));
        }

        if (lost.Count + back.Count > 0)
        {
            context.Emit(new LinksChanged(_step, _topology.Neighbours.Count));
        }
    }

    /// <summary>All members step at the same times; one that restarted, or trains for longer, joins at the next
    /// step.</summary>
    private void ScheduleNext(AgentContext context, SimTime ready)
    {
        SimDuration every = options.Every.Value;
        long next = ready < begin ? 0 : 1 + ((ready - begin).Micros / every.Micros);
        if (next <= options.Steps)
        {
            _step = (int)Math.Max(0, next - 1);
            context.Schedule(begin + (every * next) - context.Now, new StepTimer((int)next));
        }
    }
}

/// <summary>A member's model, sent to a neighbour.</summary>
internal sealed record SharedModel(int Step, ImmutableArray<float> Parameters) : IDataMessage
{
    string? IDataMessage.Content => "model";

    public int SizeBytes => 64 + (sizeof(float) * Parameters.Length);
}

/// <summary>Timer of a member: a consensus step is due, after so many earlier ones.</summary>
internal sealed record StepTimer(int Step) : IMessage;

/// <summary>Computes a consensus step, in double precision.</summary>
internal static class ConsensusStep
{
    /// <summary>Moves towards each neighbour's model.</summary>
    /// <param name="own">The member's own model.</param>
    /// <param name="others">The neighbours' models, of the same length, by ascending member number.</param>
    /// <param name="step">Step size towards each.</param>
    public static ImmutableArray<float> Plain(
        ImmutableArray<float> own, IEnumerable<ImmutableArray<float>> others, double step)
    {
        double[] sum = new double[own.Length];
        foreach (ImmutableArray<float> other in others)
        {
            for (int i = 0; i < sum.Length; i++)
            {
                sum[i] += (double)other[i] - own[i];
            }
        }

        return Moved(own, sum, step);
    }

    /// <summary>
    /// Byzantine-resilient step: for each parameter, discards the neighbours' values farthest above and below the
    /// member's own (W-MSR: LeBlanc, Zhang, Koutsoukos and Sundaram, IEEE J. Sel. Areas Commun. 31(4), 2013).
    /// </summary>
    /// <param name="own">The member's own model.</param>
    /// <param name="others">The neighbours' models, of the same length.</param>
    /// <param name="step">Step size towards each remaining model.</param>
    /// <param name="trim">Maximum number of values discarded above, and below.</param>
    public static ImmutableArray<float> Trimmed(
        ImmutableArray<float> own, IReadOnlyList<ImmutableArray<float>> others, double step, int trim)
    {
        double[] sums = new double[own.Length];
        double[] away = new double[others.Count];
        for (int i = 0; i < sums.Length; i++)
        {
            for (int other = 0; other < away.Length; other++)
            {
                away[other] = (double)others[other][i] - own[i];
            }

            Array.Sort(away);
            int below = Math.Min(trim, away.Count(x => x < 0));
            int above = Math.Min(trim, away.Count(x => x > 0));
            for (int other = below; other < away.Length - above; other++)
            {
                sums[i] += away[other];
            }
        }

        return Moved(own, sums, step);
    }

    private static ImmutableArray<float> Moved(ImmutableArray<float> own, double[] sums, double step)
    {
        float[] moved = new float[own.Length];
        for (int i = 0; i < moved.Length; i++)
        {
            moved[i] = (float)(own[i] + (step * sums[i]));
        }

        return ImmutableCollectionsMarshal.AsImmutableArray(moved);
    }
}

/// <summary>
/// Overlay repair: replaces failed neighbours by their own neighbours, so that a failure does not partition the
/// network.
/// </summary>
/// <param name="graph">The declared topology.</param>
/// <param name="self">The member.</param>
/// <param name="patience">Steps without a message after which a neighbour counts as failed; 0: never.</param>
internal sealed class TopologyRepair(InteractionGraph graph, int self, int patience)
{
    private readonly SortedDictionary<int, int> _silent = [];
    private readonly SortedSet<int> _lost = [];

    /// <summary>Whether the overlay differs from the declared topology.</summary>
    public bool IsChanged => _lost.Count > 0;

    /// <summary>The current neighbours in the overlay, in ascending order.</summary>
    public IReadOnlyList<int> Neighbours => IsChanged ? Reached() : graph.Neighbours(self);

    /// <summary>Records the neighbours whose messages arrived in a step.</summary>
    /// <returns>The neighbours newly marked as failed, and those that are live again.</returns>
    public (IReadOnlyList<int> Lost, IReadOnlyList<int> Back) Update(IReadOnlyCollection<int> heard)
    {
        if (patience == 0)
        {
            return ([], []);
        }

        var lost = new List<int>();
        foreach (int member in Neighbours)
        {
            int silent = heard.Contains(member) ? 0 : _silent.GetValueOrDefault(member) + 1;
            _silent[member] = silent;
            if (silent == patience)
            {
                lost.Add(member);
            }
        }

        int[] back = [.. heard.Where(_lost.Contains)];
        _lost.ExceptWith(back);
        _lost.UnionWith(lost);
        foreach (int member in back)
        {
            _silent[member] = 0;
        }

        return (lost, back);
    }

    /// <summary>Live nodes reachable through failed neighbours.</summary>
    private int[] Reached()
    {
        var seen = new SortedSet<int> { self };
        var reached = new SortedSet<int>();
        var through = new Queue<int>([self]);
        while (through.TryDequeue(out int at))
        {
            foreach (int next in graph.Neighbours(at))
            {
                if (!seen.Add(next))
                {
                    continue;
                }

                if (_lost.Contains(next))
                {
                    through.Enqueue(next);
                }
                else
                {
                    reached.Add(next);
                }
            }
        }

        return [.. reached];
    }
}

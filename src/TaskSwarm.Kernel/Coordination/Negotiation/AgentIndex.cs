using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>
/// The index of a directory: a binary tree whose leaves are agents, and whose other nodes bound what the agents below
/// them offer. A search opens the most promising node first (branch and bound; Hjaltason and Samet, ACM TODS 24(2),
/// 1999), so what it finds does not depend on the shape of the tree.
/// </summary>
/// <remarks>
/// To find k of n agents takes O(k log n), if most agents with the skills have the capacity too; a change O(log n).
/// </remarks>
internal sealed class AgentIndex
{
    private readonly Dictionary<string, int> _skills = new(StringComparer.Ordinal);
    private readonly Dictionary<int, int> _leafOf = [];

    /// <summary>Node i is the parent of nodes 2i and 2i + 1; the root is node 1, the second half are leaves.</summary>
    private AgentOffer[] _tree = new AgentOffer[2];
    private int _moves;

    private int FirstLeaf => _tree.Length / 2;

    /// <summary>Adds an agent, or changes what it offers. It counts as busy at least until
    /// <paramref name="notBefore"/>.</summary>
    public void Set(AgentId agent, AgentDescription description, SimTime notBefore)
    {
        var free = SimTime.Max(description.FreeFrom ?? SimTime.Zero, notBefore);
        var offer = AgentOffer.Of(agent, description, free, BitsOf(description.Skills));
        if (!_leafOf.TryGetValue(offer.Agent, out int leaf))
        {
            if (_leafOf.Count == FirstLeaf)
            {
                Build(2 * _tree.Length);
            }

            leaf = FirstLeaf + _leafOf.Count;
            _leafOf.Add(offer.Agent, leaf);
        }

        _moves += _tree[leaf].Low == offer.Low ? 0 : 1;
        _tree[leaf] = offer;
        for (int node = leaf / 2; node > 0; node /= 2)
        {
            _tree[node] = AgentOffer.Join(_tree[2 * node], _tree[(2 * node) + 1]);
        }
    }

    /// <summary>All agents that may have some skills and the capacity for a task, the earliest possible start
    /// first. With more than 64 skills, agents with others may be among them.</summary>
    public IEnumerable<AgentId> Find(TaskSpec task, IReadOnlyList<string> skills, SimTime now)
    {
        if (_moves > _leafOf.Count)
        {
            Build(_tree.Length);
        }

        ulong bits = BitsOf(skills);
        var open = new PriorityQueue<int, (SimDuration, SimTime, int)>();
        Open(1);
        while (open.TryDequeue(out int node, out _))
        {
            if (node >= FirstLeaf)
            {
                yield return new AgentId(_tree[node].Agent);
            }
            else
            {
                Open(2 * node);
                Open((2 * node) + 1);
            }
        }

        void Open(int node)
        {
            if (_tree[node].MayDo(task, bits))
            {
                open.Enqueue(node, _tree[node].RankFor(task, now));
            }
        }
    }

    private ulong BitsOf(IReadOnlyList<string> skills)
    {
        ulong bits = 0;
        foreach (string skill in skills)
        {
            _skills.TryAdd(skill, _skills.Count);
            bits |= 1UL << (_skills[skill] % 64);
        }

        return bits;
    }

    /// <summary>Arranges agents with the same skills, and then those close to each other, under the same
    /// nodes.</summary>
    private void Build(int nodes)
    {
        AgentOffer[] leaves = _tree[FirstLeaf..(FirstLeaf + _leafOf.Count)];
        _tree = new AgentOffer[nodes];
        Sort(leaves, FirstLeaf);
        for (int i = 0; i < leaves.Length; i++)
        {
            _leafOf[leaves[i].Agent] = FirstLeaf + i;
        }

        leaves.CopyTo(_tree, FirstLeaf);
        for (int node = FirstLeaf - 1; node > 0; node--)
        {
            _tree[node] = AgentOffer.Join(_tree[2 * node], _tree[(2 * node) + 1]);
        }

        _moves = 0;
    }

    private static void Sort(Span<AgentOffer> leaves, int room)
    {
        if (leaves.Length < 2)
        {
            return;
        }

        AgentOffer all = default;
        foreach (AgentOffer leaf in leaves)
        {
            all = AgentOffer.Join(all, leaf);
        }

        Vec3 size = all.High - all.Low;
        if (!all.AreSkillsAlike)
        {
            leaves.Sort(static (a, b) => a.Skills.CompareTo(b.Skills));
        }
        else if (size.X >= size.Y)
        {
            leaves.Sort(static (a, b) => a.Low.X.CompareTo(b.Low.X));
        }
        else
        {
            leaves.Sort(static (a, b) => a.Low.Y.CompareTo(b.Low.Y));
        }

        int middle = Math.Min(room / 2, leaves.Length);
        Sort(leaves[..middle], room / 2);
        Sort(leaves[middle..], room / 2);
    }
}

/// <summary>What an agent offers, or the best of what several agents offer: their lowest number, the corners of the box
/// around their places, and as bits the skills that any has and those that all have. A node without agents is not used.
/// </summary>
internal readonly record struct AgentOffer(
    bool IsUsed, int Agent, Vec3 Low, Vec3 High, ulong Skills, ulong CommonSkills, Demand Capacity, double Speed,
    double WorkRate, SimDuration SetUp, SimTime FreeFrom)
{
    private static readonly Demand Unlimited = new(
        double.PositiveInfinity, double.PositiveInfinity, double.PositiveInfinity, double.PositiveInfinity);

    public bool AreSkillsAlike => Skills == CommonSkills;

    public static AgentOffer Of(
        AgentId agent, AgentDescription description, SimTime freeFrom, ulong skills) => new()
        {
            IsUsed = true,
            Agent = agent.Index,
            Low = description.Place ?? Vec3.Zero,
            High = description.Place ?? Vec3.Zero,
            Skills = skills,
            CommonSkills = skills,
            Capacity = description.Capacity ?? Unlimited,
            Speed = description.Place is null ? double.PositiveInfinity : description.Speed,
            WorkRate = description.WorkRate,
            SetUp = description.SetUp,
            FreeFrom = freeFrom,
        };

    public static AgentOffer Join(in AgentOffer a, in AgentOffer b)
    {
        if (!a.IsUsed)
        {
            return b;
        }

        if (!b.IsUsed)
        {
            return a;
        }

        return new()
        {
            IsUsed = true,
            Agent = Math.Min(a.Agent, b.Agent),
            Low = new(Math.Min(a.Low.X, b.Low.X), Math.Min(a.Low.Y, b.Low.Y), Math.Min(a.Low.Z, b.Low.Z)),
            High = new(Math.Max(a.High.X, b.High.X), Math.Max(a.High.Y, b.High.Y), Math.Max(a.High.Z, b.High.Z)),
            Skills = a.Skills | b.Skills,
            CommonSkills = a.CommonSkills & b.CommonSkills,
            Capacity = new Demand(
                Math.Max(a.Capacity.Compute, b.Capacity.Compute), Math.Max(a.Capacity.Storage, b.Capacity.Storage),
                Math.Max(a.Capacity.Network, b.Capacity.Network), Math.Max(a.Capacity.Payload, b.Capacity.Payload)),
            Speed = Math.Max(a.Speed, b.Speed),
            WorkRate = Math.Max(a.WorkRate, b.WorkRate),
            SetUp = a.SetUp < b.SetUp ? a.SetUp : b.SetUp,
            FreeFrom = SimTime.Min(a.FreeFrom, b.FreeFrom),
        };
    }

    public bool MayDo(TaskSpec task, ulong skills) =>
        IsUsed && (Skills & skills) == skills && task.Demand.FitsIn(Capacity);

    /// <summary>The order of agents for a task. A node comes before all agents below it.</summary>
    public (SimDuration Wait, SimTime FreeFrom, int Agent) RankFor(TaskSpec task, SimTime now) =>
        (SimTime.Max(FreeFrom, now) - now + TimeFor(task), FreeFrom, Agent);

    /// <summary>Set-up, travel to the task, and the part of its work whose duration depends on the agent.</summary>
    public SimDuration TimeFor(TaskSpec task)
    {
        double seconds = task.Work > 0 ? task.Work / WorkRate : 0;
        if (task.Locations.Count > 0 && double.IsFinite(Speed))
        {
            Vec3 to = task.Locations[0];
            var near = new Vec3(
                Math.Clamp(to.X, Low.X, High.X), Math.Clamp(to.Y, Low.Y, High.Y), Math.Clamp(to.Z, Low.Z, High.Z));
            seconds += near.DistanceTo(to) / Speed;
        }

        return SetUp + new SimDuration(AllocationProblem.PlannedMicros(seconds * 1e6));
    }
}

using System.Numerics;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Negotiation;

namespace TaskSwarm.Crews;

/// <summary>
/// Winner determination for a coalition task: forms the cheapest team from one bid per agent. A bid is the sender's
/// marginal cost. Its placement cost is summed over the members; the rest of a bid depends on time, so only the highest
/// value in the team counts. Ties go to the smaller team, then to the lower sum of bids, then to the lower agent
/// indices.
/// </summary>
/// <remarks>Exact for up to 10 required skills, or fewer that are repeated: for each possible latest member, a
/// minimum-cost cover by dynamic programming over the skills so far. For more skills greedy, with redundant members
/// removed.</remarks>
internal sealed class CheapestTeamSelector(AllocationProblem problem, int task)
{
    private const int MaxExactStates = 1 << 10;

    private readonly List<(int Agent, double Cost, double Time)> _bids = [];

    /// <summary>Awards a task to the cheapest team, or to nobody; the member with the lowest number leads.</summary>
    public static AwardDecision Decide(AllocationProblem problem, int task, IEnumerable<Bid> bids)
    {
        var offers = new CheapestTeamSelector(problem, task);
        foreach (Bid bid in bids)
        {
            offers.Add(CrewAgents.PlaceOf(bid.Bidder), bid.Cost);
        }

        return offers.Compose(out double cost)?.Select(CrewAgents.AgentOf).ToArray() is [var leader, .. var others]
            ? AwardDecision.Award(new Bid(leader, cost), others)
            : AwardDecision.Nobody;
    }

    /// <summary>Adds a bid, of which <paramref name="own"/> is the placement cost.</summary>
    public void Add(int agent, double cost, double own) => _bids.Add((agent, own, cost - own));

    public void Add(int agent, double cost) => Add(agent, cost, problem.Objective.Cost * problem.Cost[agent, task]);

    /// <summary>The members of the cheapest team, ascending; null if the bids do not cover all skills.</summary>
    public IReadOnlyList<int>? Compose(out double cost)
    {
        SkillDemand needed = problem.Tasks[task].Demand;
        bool isSmall = needed.Counts().Aggregate(1.0, (states, skill) => states * (skill.Count + 1)) <= MaxExactStates;
        _bids.Sort(static (a, b) => (a.Time, a.Agent).CompareTo((b.Time, b.Agent)));
        Team? best = null;
        SkillDemand missing = needed;
        for (int last = 0; last < _bids.Count; last++)
        {
            missing = missing.Less(SkillsOf(last));
            if (!missing.IsMet)
            {
                continue;
            }

            Team team = isSmall ? Exact(last, needed) : Greedy(last, needed);
            if (best is null || team.Preference.CompareTo(best.Preference) < 0)
            {
                best = team;
            }

            bool rises = last + 1 < _bids.Count && _bids[last + 1].Time > _bids[last].Time;
            if (rises && _bids.TrueForAll(static b => b.Cost == 0))
            {
                // Teams that include later bids would only end later.
                break;
            }
        }

        cost = best?.Total ?? 0;
        return best is null ? null : [.. best.Members.Order()];
    }

    /// <summary>The best team from the bids up to an index.</summary>
    private Team Exact(int last, SkillDemand needed)
    {
        if (needed.IsMet)
        {
            // Without required skills, one agent is a valid team.
            return _bids.Take(last + 1).Select(Team.Nobody.And).MinBy(alone => alone.Rank)!;
        }

        // A state is a number with a digit for each skill: how many members have it.
        (int Skill, int Count)[] skills = [.. needed.Counts()];
        var least = new Team?[skills.Aggregate(1, (states, skill) => states * (skill.Count + 1))];
        least[0] = Team.Nobody;
        int Joined(int have, ulong brings)
        {
            int union = have;
            int place = 1;
            foreach ((int skill, int count) in skills)
            {
                union += (brings >> skill & 1) != 0 && have / place % (count + 1) < count ? place : 0;
                place *= count + 1;
            }

            return union;
        }

        for (int b = 0; b <= last; b++)
        {
            // From the largest state down, so that no agent joins twice.
            for (int have = least.Length - 1; have >= 0; have--)
            {
                if (least[have] is Team without && Joined(have, SkillsOf(b)) is var union && union != have)
                {
                    Team with = without.And(_bids[b]);
                    least[union] = least[union] is Team known && known.Rank.CompareTo(with.Rank) <= 0 ? known : with;
                }
            }
        }

        return least[^1]!;
    }

    private Team Greedy(int last, SkillDemand needed)
    {
        var chosen = new List<int>();
        SkillDemand missing = needed;
        while (!missing.IsMet)
        {
            int best = -1;
            double least = double.PositiveInfinity;
            for (int b = 0; b <= last; b++)
            {
                int brings = chosen.Contains(b) ? 0 : BitOperations.PopCount(SkillsOf(b) & missing.Skills);
                double each = brings == 0 ? double.PositiveInfinity : (1 + _bids[b].Cost) / brings;
                if (each < least)
                {
                    (best, least) = (b, each);
                }
            }

            chosen.Add(best);
            missing = missing.Less(SkillsOf(best));
        }

        for (int i = chosen.Count - 1; i >= 0; i--)
        {
            if (chosen.Where(b => b != chosen[i]).Aggregate(needed, (rest, b) => rest.Less(SkillsOf(b))).IsMet)
            {
                chosen.RemoveAt(i);
            }
        }

        return chosen.Aggregate(Team.Nobody, (team, b) => team.And(_bids[b]));
    }

    private ulong SkillsOf(int bid) => problem.Agents[_bids[bid].Agent].Skills;

    private sealed record Team(IReadOnlyList<int> Members, double Cost, double Latest, double Sum)
    {
        public static readonly Team Nobody = new([], 0, double.NegativeInfinity, 0);

        public double Total => Cost + Latest;

        public (double, int, double) Preference => (Total, Members.Count, Sum);

        /// <summary>Orders teams with the same latest bid.</summary>
        public (double, int, double) Rank => (Cost, Members.Count, Sum);

        public Team And((int Agent, double Cost, double Time) bid) => new(
            [.. Members, bid.Agent], Cost + bid.Cost, Math.Max(Latest, bid.Time), Sum + bid.Time);
    }
}

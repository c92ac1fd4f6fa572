using System.Numerics;

namespace TaskSwarm.Kernel.Allocation;

/// <summary>How many agents with each skill a team still needs. An agent counts once for each skill that it has.
/// </summary>
/// <remarks>The counts are binary numbers, with a bit mask for each digit, so that searches allocate nothing.</remarks>
public readonly record struct SkillDemand
{
    /// <summary>The most agents that a task can need with one skill.</summary>
    public const int MaxCount = 15;

    private readonly ulong _ones;
    private readonly ulong _twos;
    private readonly ulong _fours;
    private readonly ulong _eights;

    /// <summary>One agent for each skill of a bit mask.</summary>
    public SkillDemand(ulong skills) => _ones = skills;

    private SkillDemand(ulong ones, ulong twos, ulong fours, ulong eights) =>
        (_ones, _twos, _fours, _eights) = (ones, twos, fours, eights);

    /// <summary>The skills that are needed at least once, as a bit mask.</summary>
    public ulong Skills => _ones | _twos | _fours | _eights;

    /// <summary>Whether nobody is needed any more.</summary>
    public bool IsMet => Skills == 0;

    /// <summary>Whether some skill is needed more than once.</summary>
    public bool HasRepeats => (_twos | _fours | _eights) != 0;

    /// <summary>The bit numbers of the <see cref="Skills"/>, ascending, each with its count.</summary>
    public IEnumerable<(int Skill, int Count)> Counts()
    {
        for (ulong rest = Skills; rest != 0; rest &= rest - 1)
        {
            int skill = BitOperations.TrailingZeroCount(rest);
            int DigitOf(ulong mask) => (int)(mask >> skill & 1);
            int count = DigitOf(_ones) + (2 * DigitOf(_twos)) + (4 * DigitOf(_fours)) + (8 * DigitOf(_eights));
            yield return (skill, count);
        }
    }

    /// <summary>The demand with one more agent for each skill of a bit mask, up to <see cref="MaxCount"/>.</summary>
    public SkillDemand Plus(ulong skills)
    {
        ulong carry = skills & ~(_ones & _twos & _fours & _eights);
        return new(
            _ones ^ carry, _twos ^ (carry & _ones), _fours ^ (carry & _ones & _twos),
            _eights ^ (carry & _ones & _twos & _fours));
    }

    /// <summary>What is still needed once an agent with some skills has joined.</summary>
    public SkillDemand Less(ulong skills)
    {
        ulong borrow = skills & Skills;
        return new(
            _ones ^ borrow, _twos ^ (borrow & ~_ones), _fours ^ (borrow & ~(_ones | _twos)),
            _eights ^ (borrow & ~(_ones | _twos | _fours)));
    }

    /// <summary>What is still needed once some agents have joined.</summary>
    public SkillDemand Less(IEnumerable<AllocationAgent> agents) =>
        agents.Aggregate(this, static (rest, agent) => rest.Less(agent.Skills));
}

using System.ComponentModel;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Learning.Reinforcement;

/// <summary>
/// Chooses among numbered actions by their scores. The allowed ones are a set of bits, bit 0 for action 0.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ActionChoice
{
    /// <summary>Maximum number of actions.</summary>
    public const int MaxActions = 64;

    /// <summary>The set in which every action is allowed.</summary>
    public const ulong Any = ulong.MaxValue;

    /// <summary>The set of allowed actions.</summary>
    /// <param name="allowed">For each action whether it is allowed; empty if all are.</param>
    /// <exception cref="ArgumentException">None is allowed, or there are more than <see cref="MaxActions"/>.
    /// </exception>
    public static ulong SetOf(ReadOnlySpan<bool> allowed)
    {
        if (allowed.IsEmpty)
        {
            return Any;
        }

        ulong set = 0;
        for (int action = 0; action < allowed.Length; action++)
        {
            set |= allowed[action] ? 1UL << action : 0;
        }

        return set != 0 && allowed.Length <= MaxActions
            ? set
            : throw new ArgumentException(
                $"At least one of {allowed.Length} actions must be allowed, and there are at most {MaxActions}.",
                nameof(allowed));
    }

    /// <summary>Whether an action is in a set.</summary>
    public static bool IsIn(ulong allowed, int action) => (allowed >> action & 1) == 1;

    /// <summary>The allowed action with the highest score; ties go to the first.</summary>
    public static int Best(ReadOnlySpan<float> scores, ulong allowed)
    {
        int best = -1;
        for (int action = 0; action < scores.Length; action++)
        {
            if (IsIn(allowed, action) && (best < 0 || scores[action] > scores[best]))
            {
                best = action;
            }
        }

        return best;
    }

    /// <summary>An allowed action, each with the same chance; draws one random number.</summary>
    public static int Uniform(int actions, ulong allowed, RandomStream random)
    {
        ulong open = actions == MaxActions ? allowed : allowed & ((1UL << actions) - 1);
        int left = random.NextInt(System.Numerics.BitOperations.PopCount(open));
        for (; left > 0; left--)
        {
            open &= open - 1;
        }

        return System.Numerics.BitOperations.TrailingZeroCount(open);
    }

    /// <summary>Draws an action with the given probabilities.</summary>
    /// <param name="probabilities">Their sum is 1; zero for actions that are not allowed.</param>
    /// <param name="random">Gives one number.</param>
    public static int Draw(ReadOnlySpan<float> probabilities, RandomStream random)
    {
        double left = random.NextDouble();
        int last = 0;
        for (int action = 0; action < probabilities.Length; action++)
        {
            if (probabilities[action] > 0)
            {
                last = action;
                left -= probabilities[action];
                if (left < 0)
                {
                    break;
                }
            }
        }

        // Rounding can leave a little over: the last possible action then has it.
        return last;
    }

    /// <summary>Converts scores to probabilities by softmax over the allowed actions; the others get zero.</summary>
    /// <param name="scores">One for each action; receives the probabilities.</param>
    /// <param name="logs">Receives their logarithms; 0 for actions that are not allowed.</param>
    /// <param name="allowed">The allowed actions.</param>
    /// <returns>The entropy, nats.</returns>
    public static float Softmax(Span<float> scores, Span<float> logs, ulong allowed)
    {
        float highest = float.NegativeInfinity;
        for (int action = 0; action < scores.Length; action++)
        {
            if (IsIn(allowed, action))
            {
                highest = Math.Max(highest, scores[action]);
            }
        }

        float sum = 0;
        for (int action = 0; action < scores.Length; action++)
        {
            logs[action] = scores[action] - highest;
            scores[action] = IsIn(allowed, action) ? (float)StableMath.Exp(logs[action]) : 0;
            sum += scores[action];
        }

        float logOfSum = (float)StableMath.Log(sum);
        float entropy = 0;
        for (int action = 0; action < scores.Length; action++)
        {
            logs[action] = IsIn(allowed, action) ? logs[action] - logOfSum : 0;
            scores[action] /= sum;
            entropy -= scores[action] * logs[action];
        }

        return entropy;
    }
}

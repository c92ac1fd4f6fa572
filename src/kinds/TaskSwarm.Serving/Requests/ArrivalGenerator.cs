using System.Collections.Immutable;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Engine;

namespace TaskSwarm.Serving.Requests;

/// <summary>
/// Draws the requests of a stream. Each stream has random numbers of its own, so that the requests are the same under
/// all strategies, and changing one stream does not affect the others.
/// </summary>
internal static class ArrivalGenerator
{
    /// <summary>Draws requests without numbers, in order of conversations.</summary>
    /// <param name="arrivals">The section.</param>
    /// <param name="stream">Index of the stream.</param>
    /// <param name="longest">The longest context that every model can hold, tokens.</param>
    /// <param name="random">The stream's random numbers.</param>
    public static IEnumerable<Request> Draw(ArrivalsSection arrivals, int stream, int longest, RandomStream random)
    {
        foreach ((SimTime at, List<Request> turns) in Conversations(arrivals, longest, random))
        {
            ImmutableArray<PrefixSegment> before = [];
            foreach (Request turn in turns)
            {
                // Each prompt repeats all turns before it, with their answers.
                yield return turn with { Stream = stream, Arrival = at, Prefix = before.AddRange(turn.Prefix) };
                if (turn is { Turns: > 0, Prefix: [PrefixSegment asked] })
                {
                    before = before.Add(asked with { Tokens = asked.Tokens + turn.Output });
                }
            }
        }
    }

    /// <summary>The number of turns of each conversation that <see cref="Draw"/> gives with the same arguments.
    /// </summary>
    public static IEnumerable<int> Lengths(ArrivalsSection arrivals, int longest, RandomStream random) =>
        Conversations(arrivals, longest, random).Select(conversation => conversation.Turns.Count);

    private static IEnumerable<(SimTime At, List<Request> Turns)> Conversations(
        ArrivalsSection arrivals, int longest, RandomStream random)
    {
        SimTime at = SimTime.Zero + arrivals.From;
        for (int i = 0; i < arrivals.Count; i++)
        {
            at += Gap(arrivals, random);
            int turns = 1;
            while (random.NextDouble() < 1 - (1 / arrivals.Turns))
            {
                turns++;
            }

            yield return (at, Conversation(arrivals, turns, longest, random));
        }
    }

    /// <summary>The turns of a conversation, each with its own segment only. A conversation ends early when its
    /// context is full. A first turn that is too long by itself is kept: it fails in the run.</summary>
    private static List<Request> Conversation(ArrivalsSection arrivals, int max, int longest, RandomStream random)
    {
        var turns = new List<Request>();
        int context = 0;
        while (turns.Count < max)
        {
            int asked = Length(arrivals.Prompt, arrivals.Spread, random);
            int output = Length(arrivals.Output, arrivals.Spread, random);
            var pause = SimDuration.FromSeconds(
                turns.Count == 0 ? 0 : random.NextExponential(arrivals.Pause.Seconds));
            if (turns.Count > 0 && (long)context + asked + output > longest)
            {
                break;
            }

            long id = (long)(random.NextUInt64() >> 1);
            turns.Add(new Request(0, 0, SimTime.Zero, context + asked, output)
            {
                Prefix = max == 1 ? [] : [new PrefixSegment(id, asked)],
                KeepsOutput = max > 1,
                Pause = pause,
                AnswerSeed = random.NextUInt64(),
            });
            context += asked + output;
        }

        return [.. turns.Select((turn, i) => turn with { Turns = turns.Count - 1 - i })];
    }

    /// <summary>Exponential gaps, or hyperexponential ones with balanced means (Whitt, Operations Research 30, 1982).
    /// </summary>
    private static SimDuration Gap(ArrivalsSection arrivals, RandomStream random)
    {
        double square = arrivals.Burstiness * arrivals.Burstiness;
        double share = (1 + Math.Sqrt((square - 1) / (square + 1))) / 2;
        double mean = arrivals.Every.Seconds / (2 * (random.NextDouble() < share ? share : 1 - share));
        return SimDuration.FromSeconds(random.NextExponential(mean));
    }

    private static int Length(int mean, double spread, RandomStream random)
    {
        double variance = StableMath.Log(1 + (spread * spread));
        double drawn = mean * StableMath.Exp((Math.Sqrt(variance) * random.NextNormal()) - (variance / 2));
        return (int)Math.Clamp(Math.Round(drawn), 1, 10_000_000);
    }
}

using System.Collections.Immutable;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Sessions;

namespace TaskSwarm.Serving.Requests;

/// <summary>
/// Draws the requests of a stream. Each stream has random numbers of its own, so that the requests are the same under
/// all strategies, and changing one stream does not affect the others.
/// </summary>
internal static class ArrivalGenerator
{
    /// <summary>Draws the requests or conversations of a stream without steps.</summary>
    /// <param name="arrivals">The section.</param>
    /// <param name="stream">Index of the stream.</param>
    /// <param name="longest">The longest context that every model can hold, tokens.</param>
    /// <param name="random">The stream's random numbers.</param>
    public static IEnumerable<DrawnSession> Draw(ArrivalsSection arrivals, int stream, int longest, RandomStream random)
    {
        ImmutableArray<PrefixSegment> system = arrivals.PrefixOf(stream);
        foreach (SimTime at in Times(arrivals, random))
        {
            List<(Request Request, SimDuration Pause)> turns = Conversation(arrivals, longest, random);
            ImmutableArray<PrefixSegment> prefix = system;
            var calls = new List<Request>();
            foreach ((Request turn, _) in turns)
            {
                // Each prompt repeats all turns before it, with their answers.
                prefix = prefix.AddRange(turn.Prefix);
                calls.Add(turn with { Stream = stream, Arrival = at, Prefix = prefix });
            }

            yield return calls is [Request single]
                ? DrawnSession.Of(single)
                : new DrawnSession([.. calls], SessionGraph.OfTurns(turns.Select(turn => turn.Pause)));
        }
    }

    /// <summary>The number of turns of each conversation that <see cref="Draw"/> gives with the same arguments.
    /// </summary>
    public static IEnumerable<int> Lengths(ArrivalsSection arrivals, int longest, RandomStream random)
    {
        foreach (SimTime _ in Times(arrivals, random))
        {
            yield return Conversation(arrivals, longest, random).Count;
        }
    }

    /// <summary>The times of the arrivals, each drawn when it is taken.</summary>
    public static IEnumerable<SimTime> Times(ArrivalsSection arrivals, RandomStream random)
    {
        SimTime at = SimTime.Zero + arrivals.From;
        for (int i = 0; i < arrivals.Count; i++)
        {
            at += Gap(arrivals, random);
            yield return at;
        }
    }

    /// <summary>A lognormal number of tokens, with a coefficient of variation.</summary>
    public static int Length(int mean, double spread, RandomStream random)
    {
        double variance = StableMath.Log(1 + (spread * spread));
        double drawn = mean * StableMath.Exp((Math.Sqrt(variance) * random.NextNormal()) - (variance / 2));
        return (int)Math.Clamp(Math.Round(drawn), 1, 10_000_000);
    }

    /// <summary>The turns of a conversation, each with its own segment only, and the pause before it. A conversation
    /// ends early when its context is full. A first turn that is too long by itself is kept: it fails in the run.
    /// </summary>
    private static List<(Request Request, SimDuration Pause)> Conversation(
        ArrivalsSection arrivals, int longest, RandomStream random)
    {
        int max = 1;
        while (random.NextDouble() < 1 - (1 / arrivals.Turns))
        {
            max++;
        }

        var turns = new List<(Request, SimDuration)>();
        int context = arrivals.SystemPrompt;
        while (turns.Count < max)
        {
            int asked = Length(arrivals.Prompt!.Value, arrivals.Spread, random);
            int output = Length(arrivals.Output!.Value, arrivals.Spread, random);
            var pause = SimDuration.FromSeconds(
                turns.Count == 0 ? 0 : random.NextExponential(arrivals.Pause.Seconds));
            if (turns.Count > 0 && (long)context + asked + output > longest)
            {
                break;
            }

            long id = (long)(random.NextUInt64() >> 1);
            var turn = new Request(0, 0, SimTime.Zero, context + asked, output)
            {
                Prefix = max == 1 ? [] : [new PrefixSegment(id, asked + output)],
                AnswerSeed = random.NextUInt64(),
            };
            turns.Add((turn, pause));
            context += asked + output;
        }

        return turns;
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
}

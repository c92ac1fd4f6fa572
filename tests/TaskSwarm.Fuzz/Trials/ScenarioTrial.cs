using System.Text;
using TaskSwarm.Tests.Scenarios.BadInput;

namespace TaskSwarm.Fuzz.Trials;

/// <summary>A damaged scenario file: lines, values, structure, depth, aliases or bytes.</summary>
internal sealed class ScenarioTrial : ITrial
{
    public string Name => "scenarios";

    public int Share => 14;

    public bool IsInterrupted => true;

    public string? Make(Random random, string folder) => RunCheck.Objection(
        random, Samples.Place(folder, Break(random, Samples.Scenario(random))));

    private static byte[] Break(Random random, string text)
    {
        int depth = 1 << random.Next(4, 18);
        string broken = random.Next(12) switch
        {
            0 => text + $"\nx-deep: {new string('[', depth)}{new string(']', depth)}\n",
            1 => text + "\nx-deep: " + string.Concat(Enumerable.Repeat("{a: ", depth)) + "1" + new string('}', depth),
            2 => text + "\n" + string.Concat(Enumerable.Range(0, depth / 16).Select(i => $"{new string(' ', i)}a:\n")),
            3 => Bomb(random.Next(2, 30)) + text,
            4 => string.Concat(text.Split('\n').OrderBy(_ => random.Next()).Select(l => l + "\n")),
            _ => Mutation.Of(text, random.Next()),
        };
        byte[] bytes = Encoding.UTF8.GetBytes(broken);
        for (int odd = random.Next(6) == 0 ? random.Next(1, 20) : 0; odd > 0 && bytes.Length > 0; odd--)
        {
            bytes[random.Next(bytes.Length)] = (byte)random.Next(256);
        }

        return bytes;
    }

    /// <summary>Nested aliases, which double the number of values at each level.</summary>
    private static string Bomb(int levels) => "x-0: &a0 [1, 2]\n" + string.Concat(
        Enumerable.Range(1, levels).Select(i => $"x-{i}: &a{i} [*a{i - 1}, *a{i - 1}]\n"));
}

using System.Text;
using System.Text.RegularExpressions;
using TaskSwarm.Tests.Scenarios.BadInput;

namespace TaskSwarm.Fuzz.Trials;

/// <summary>An invalid command line: real commands and options in wrong combinations, with unlikely values.</summary>
internal sealed partial class CommandLineTrial : ITrial
{
    private static readonly string[] Odd =
    [
        "", " ", "-", "--", "-1", "0", "1", "2", "1e9", "99999999999999999999", "NaN", "none", "json", "sequential",
        "scenario.yaml", "no/such/file", ".", "..", "/dev/null", "/dev/full", "/proc/self/mem", "a\nb", "\u001b[31m",
        "\uD83D\uDC1D", "%s%n", "$(id)", "gpu@east", "::1", "127.0.0.1:1", "localhost", "5s", "-5s", "99999999d",
        "faults[0].at=1s", "a=b=c", "=", "[", "@scenario.yaml", "li-lim", "logistics", "mip", "1,2", "a,b", "x.png",
        "x.svg", "x.csv", "x.json", "text",
    ];

    // These start processes that outlive the trial, download data, or end this process.
    private static readonly string[] Avoided = ["get", "--nodes"];

    private static readonly Lazy<(string[] Commands, string[] Options)> Words = new(ReadHelp);

    public string Name => "command-lines";

    public int Share => 11;

    public bool IsInterrupted => true;

    public string? Make(Random random, string folder)
    {
        Samples.Place(folder, Encoding.UTF8.GetBytes(Samples.Scenario(random)));
        (string[] commands, string[] options) = Words.Value;
        var args = new List<string> { random.Pick(commands) };
        for (int words = random.Next(7); words > 0; words--)
        {
            args.Add(random.Next(10) switch
            {
                < 5 => random.Pick(options),
                < 9 => random.Pick(Odd),
                _ => Mutation.Of(random.Pick(options), random.Next()),
            });
        }

        return Answer.Of([.. args.Where(a => !Avoided.Contains(a))]).Objection(mayFail: true);
    }

    /// <summary>The commands and options that the program's help lists.</summary>
    private static (string[] Commands, string[] Options) ReadHelp()
    {
        string help = Answer.Of("--help").Output;
        string[] commands = [.. Command().Matches(help[help.IndexOf("Main commands:", StringComparison.Ordinal)..])
            .Select(m => m.Groups["name"].Value).Distinct()];
        string all = string.Concat(commands.Select(c => Answer.Of(c, "--help").Output));
        string[] words = [.. Option().Matches(all).Concat(Command().Matches(all)).Select(m => m.Groups["name"].Value)
            .Distinct().Order(StringComparer.Ordinal)];
        return (commands, words);
    }

    [GeneratedRegex(@"^  (?<name>[a-z]+) ", RegexOptions.Multiline)]
    private static partial Regex Command();

    [GeneratedRegex(@"(?<name>--?[a-z][a-z-]*)")]
    private static partial Regex Option();
}

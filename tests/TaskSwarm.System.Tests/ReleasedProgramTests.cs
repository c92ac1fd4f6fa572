using Shouldly;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>Programs that users of a released version wrote run with today's packages.</summary>
public sealed class ReleasedProgramTests
{
    public static TheoryData<string> Programs => [.. Released.Files("programs", "*.cs")];

    [Theory]
    [MemberData(nameof(Programs))]
    public void A_released_program_compiles_unchanged_and_tells_what_it_told_then(string source)
    {
        string folder = Released.PathOf(Path.GetDirectoryName(source)!);
        string program = Compile(source);
        string[] runs = File.ReadAllText(Path.Combine(folder, "expected.txt")).ReplaceLineEndings("\n").Split("$ ");
        runs.Length.ShouldBeGreaterThan(1);
        foreach (string[] run in runs[1..].Select(run => run.Split('\n', StringSplitOptions.RemoveEmptyEntries)))
        {
            TaskSwarmProcess.Ended ended = UserProgram.Run(program, folder, Released.Arguments(run[0]));
            ended.Code.ShouldBe(0, ended.Error);
            run[1..].Where(part => !ended.Output.Contains(Reworded(part), StringComparison.Ordinal))
                .ShouldBeEmpty(ended.Output + ended.Error);
        }
    }

    /// <summary>The wording of messages is not promised: requests are now orders, and said to be done.</summary>
    private static string Reworded(string part) =>
        part.Replace("every request is closed", "every order is done", StringComparison.Ordinal);

    private static string Compile(string source)
    {
        string release = source.Split(Path.DirectorySeparatorChar)[0];
        return UserProgram.Compile(
            $"Released-{release}-{Path.GetFileName(Path.GetDirectoryName(source))}",
            File.ReadAllText(Released.PathOf(source)));
    }
}

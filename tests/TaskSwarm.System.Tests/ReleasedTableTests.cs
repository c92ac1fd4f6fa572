using Shouldly;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>Today's program runs the commands with which a release read tables, and reads the same from them.</summary>
public sealed class ReleasedTableTests : IDisposable
{
    /// <summary>Begins a line with a part of the scenario that the command above it wrote.</summary>
    private const string Wrote = "# wrote: ";

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-released-tables-").FullName;

    public static TheoryData<string, string> Commands
    {
        get
        {
            var commands = new TheoryData<string, string>();
            foreach (string list in Released.Files("tables", "commands.txt"))
            {
                foreach (string command in File.ReadLines(Released.PathOf(list)).Where(IsCommand))
                {
                    commands.Add(list, command);
                }
            }

            return commands;
        }
    }

    private string Scenario => Path.Combine(_folder, "day.yaml");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [MemberData(nameof(Commands))]
    public void Tables_that_a_release_took_are_still_taken_and_read_alike(string list, string command)
    {
        string tables = Path.GetDirectoryName(Released.PathOf(list))!;
        IEnumerable<string> parts = File.ReadLines(Released.PathOf(list)).SkipWhile(line => line != command).Skip(1)
            .TakeWhile(line => line.StartsWith(Wrote, StringComparison.Ordinal));

        TaskSwarmProcess.Ended ended = InProcess.Run([.. Released.Arguments(command).Select(InItsFolder)]);

        ended.Code.ShouldBe(0, ended.Error);
        foreach (string part in parts)
        {
            File.ReadAllText(Scenario).ShouldContain(part[Wrote.Length..], Case.Sensitive);
        }

        string InItsFolder(string word)
        {
            if (word == Path.GetFileName(Scenario))
            {
                return Scenario;
            }

            string file = Path.Combine(tables, word);
            return File.Exists(file) ? file : word;
        }
    }

    private static bool IsCommand(string line) => line.Length > 0 && line[0] != '#';
}

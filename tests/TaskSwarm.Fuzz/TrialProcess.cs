using System.Diagnostics;
using System.Runtime.InteropServices;

namespace TaskSwarm.Fuzz;

/// <summary>Runs trials one after another and reports each in a line to the supervisor: a stack overflow or an endless
/// loop ends this process only.</summary>
internal sealed class TrialProcess(FuzzOptions options)
{
    /// <summary>Prefix of this protocol's lines; all other lines are the program's output.</summary>
    public const string Mark = "@trial ";

    /// <summary>A trial begins.</summary>
    public const string Begun = "begun";

    /// <summary>A trial ended without a finding.</summary>
    public const string Good = "good";

    /// <summary>A trial ended with a finding, which follows in the same line.</summary>
    public const string Bad = "bad";

    /// <summary>Runs trials of one kind until the time is up.</summary>
    /// <param name="first">The number of the first trial.</param>
    public int Run(int first)
    {
        // Runs handle SIGINT themselves; between two runs, and after the last, it would end this process.
        _ = GCHandle.Alloc(PosixSignalRegistration.Create(PosixSignal.SIGINT, static c => c.Cancel = true));
        long begun = Stopwatch.GetTimestamp();
        string folder = Directory.CreateTempSubdirectory("taskswarm-fuzz-").FullName;
        try
        {
            ITrial trial = TrialCatalog.Of(options.Only!);
            int number = first;
            do
            {
                Tell(Begun, number);
                Directory.SetCurrentDirectory(Directory.CreateDirectory(Path.Combine(folder, "in", "there")).FullName);
                string? wrong = trial.Make(TrialChance.Of(options.Seed, number), Directory.GetCurrentDirectory());
                Tell(wrong is null ? Good : Bad, number, wrong);
                Directory.SetCurrentDirectory(folder);
                Directory.Delete(Path.Combine(folder, "in"), recursive: true);
                number++;
            }
            while (Stopwatch.GetElapsedTime(begun) < options.Time);

            return 0;
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static void Tell(string what, int number, string? wrong = null) =>
        Console.WriteLine(FormattableString.Invariant($"{Mark}{what} {number} {wrong?.ReplaceLineEndings("\u2028")}"));
}

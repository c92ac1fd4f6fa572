using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>Tells from their paths what tables without a column of models are about.</summary>
internal static partial class TableNames
{
    /// <summary>The model and the evaluation of each file. The evaluation is null if they all have the same.</summary>
    /// <param name="files">The tables.</param>
    /// <param name="tasksOf">A text that is equal for tables with the same tasks.</param>
    /// <param name="mapper">Receives what is assumed.</param>
    public static Dictionary<string, (string Model, string? Evaluation)> Of(
        string[] files, Func<string, string> tasksOf, TableMapper mapper)
    {
        Dictionary<string, string[]> names = files.ToDictionary(file => file, NamesIn);
        int depth = names.Values.Select(path => path.Length).DefaultIfEmpty().Min();
        IGrouping<string, string>[] At(int level) => [.. files.GroupBy(file => names[file][level])];
        int[] levels = [.. Enumerable.Range(0, depth).Where(level => At(level).Length > 1).DefaultIfEmpty()];

        // The tables of one set have the same tasks, and those of one model need not.
        Dictionary<string, string> tasks = files.ToDictionary(file => file, tasksOf);
        int ofModels = levels.MaxBy(level => (
            IsOwn: At(level).Length == files.Length,
            Unlike: At(level).Sum(same => same.DistinctBy(file => tasks[file]).Count() - 1),
            Versions: files.Count(file => Version().IsMatch(names[file][level])), level));
        bool hasSets = At(ofModels).Length < files.Length;
        (string Model, string? Evaluation) Named(string file) => (
            names[file][ofModels],
            hasSets ? string.Join('/', levels.Except([ofModels]).Select(level => names[file][level])) : null);
        if (levels.Length > 1)
        {
            mapper.Assume(
                "", $"{files[0]} is taken for a table of the model {Named(files[0]).Model}",
                "a column called model in each table decides that");
        }

        return files.ToDictionary(file => file, Named);
    }

    /// <summary>The name of a file without its ending, and then those of its folders, upwards.</summary>
    private static string[] NamesIn(string file) =>
    [
        Path.GetFileNameWithoutExtension(PackedFile.InnerName(file)),
        .. Path.GetFullPath(file).Split(Path.DirectorySeparatorChar).SkipLast(1).Reverse(),
    ];

    /// <summary>As in <c>gpt-4</c>, <c>llama3</c> or <c>qwen2.5</c>, but not in <c>gsm8k</c>.</summary>
    [GeneratedRegex(@"[-.]\d|\db?\z")]
    private static partial Regex Version();
}

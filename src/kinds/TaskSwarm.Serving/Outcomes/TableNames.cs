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
        Func<string, string> model = InstanceFile.NameOf;
        Func<string, string> evaluation = file => Path.GetFileName(Path.GetDirectoryName(Path.GetFullPath(file)))!;
        bool IsOwn(Func<string, string> name) => files.DistinctBy(name).Count() == files.Length;
        if (IsOwn(model) || IsOwn(evaluation))
        {
            model = IsOwn(model) ? model : evaluation;
            return files.ToDictionary(file => file, file => (model(file), default(string)));
        }

        // The tables of one evaluation have the same tasks.
        Dictionary<string, string> tasks = files.ToDictionary(file => file, tasksOf);
        int Unlike(Func<string, string> name) =>
            files.GroupBy(name).Sum(same => same.DistinctBy(f => tasks[f]).Count() - 1);
        (int, int) Likeness(Func<string, string> name) => (Unlike(name), files.Select(name).Count(Version().IsMatch));
        if (Likeness(evaluation).CompareTo(Likeness(model)) >= 0)
        {
            (model, evaluation) = (evaluation, model);
        }

        mapper.Assume(
            "", $"{model(files[0])} is taken for a model, and {evaluation(files[0])} for a set of tasks",
            "a column called model in each table decides that");
        return files.ToDictionary(file => file, file => (model(file), (string?)evaluation(file)));
    }

    /// <summary>As in <c>gpt-4</c>, <c>llama3</c> or <c>qwen2.5</c>, but not in <c>gsm8k</c>.</summary>
    [GeneratedRegex(@"[-.]\d|\db?\z")]
    private static partial Regex Version();
}

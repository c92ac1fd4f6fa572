using System.IO.Compression;
using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>What is recorded of one model on one task. Numbers that are not known are NaN.</summary>
/// <param name="Score">1 for right and 0 for wrong, or any score; NaN if the model has no outcome for the task.</param>
/// <param name="Usd">Its price in US dollars.</param>
/// <param name="Seconds">The time that it took.</param>
/// <param name="InputTokens">Tokens read.</param>
/// <param name="OutputTokens">Tokens written.</param>
/// <param name="Ballot">Its answer by <see cref="AnswerText.BallotOf"/>; 0 if that is not known.</param>
[StructLayout(LayoutKind.Sequential)]
internal readonly record struct RecordedOutcome(
    double Score, double Usd = double.NaN, float Seconds = float.NaN, float InputTokens = float.NaN,
    float OutputTokens = float.NaN, int Ballot = 0)
{
    public static RecordedOutcome Missing => new(double.NaN);

    public bool IsMissing => double.IsNaN(Score);
}

/// <summary>A column that says something about each task, with a text for each.</summary>
internal sealed record TaskColumn(string Title, string[] Values);

/// <summary>
/// The outcomes of all models on all tasks, whatever files they came from. Both are in the order of their names, so
/// that the order of a file does not matter. A run stores this in place of the files, which may be far larger.
/// </summary>
/// <param name="Models">The models' names.</param>
/// <param name="Tasks">The tasks' names.</param>
/// <param name="Columns">What is known of the tasks, with <see cref="Prompt"/> and <see cref="Expected"/>.</param>
/// <param name="Outcomes">By model, then by task.</param>
[Immutable]
internal sealed record OutcomeTable(string[] Models, string[] Tasks, TaskColumn[] Columns, RecordedOutcome[] Outcomes)
{
    /// <summary>The title of the column with the tasks' texts; no file has it.</summary>
    public const string Prompt = "\0prompt";

    /// <summary>The same for their right answers.</summary>
    public const string Expected = "\0expected";

    /// <summary>The same for what the files call the texts.</summary>
    public const string NameOfPrompt = "\0prompt title";

    private const int Format = 1;

    public string PromptTitle => Column(NameOfPrompt)?.Distinct().ToArray() is [var title] ? title : "prompt";

    /// <summary>The columns that may be known before a task is done, by the user's titles.</summary>
    public IEnumerable<TaskColumn> Descriptions => Columns
        .Select(column => column.Title == Prompt ? column with { Title = PromptTitle } : column)
        .Where(column => column.Title is not (Expected or NameOfPrompt)).DistinctBy(column => column.Title);

    public string[]? Column(string title) => Array.Find(Columns, column => column.Title == title)?.Values;

    public Span<RecordedOutcome> OutcomesOf(int model) => Outcomes.AsSpan(model * Tasks.Length, Tasks.Length);

    /// <summary>The table with only some of its tasks.</summary>
    public OutcomeTable With(int[] tasks) => new(
        Models, [.. tasks.Select(task => Tasks[task])],
        [.. Columns.Select(column => column with { Values = [.. tasks.Select(task => column.Values[task])] })],
        [.. Enumerable.Range(0, Models.Length).SelectMany(_ => tasks, (m, t) => Outcomes[(m * Tasks.Length) + t])]);

    public byte[] Pack()
    {
        using var packed = new MemoryStream();
        using (var writer = new BinaryWriter(new DeflateStream(packed, CompressionLevel.Fastest, leaveOpen: true)))
        {
            writer.Write(Format);
            Write(writer, Models);
            Write(writer, Tasks);
            writer.Write(Columns.Length);
            foreach (TaskColumn column in Columns)
            {
                writer.Write(column.Title);
                Write(writer, column.Values);
            }

            writer.Write(MemoryMarshal.AsBytes(Outcomes.AsSpan()));
        }

        return packed.ToArray();
    }

    /// <exception cref="InvalidDataException">The bytes are not those of <see cref="Pack"/>.</exception>
    public static OutcomeTable Unpack(byte[] packed)
    {
        using var reader = new BinaryReader(
            new BufferedStream(new DeflateStream(new MemoryStream(packed), CompressionMode.Decompress)));
        try
        {
            if (reader.ReadInt32() != Format)
            {
                throw new InvalidDataException("outcomes that a newer version has stored");
            }

            string[] models = ReadTexts(reader);
            string[] tasks = ReadTexts(reader);
            var columns = new TaskColumn[reader.ReadInt32()];
            for (int i = 0; i < columns.Length; i++)
            {
                columns[i] = new TaskColumn(reader.ReadString(), ReadTexts(reader));
            }

            var outcomes = new RecordedOutcome[models.Length * tasks.Length];
            reader.BaseStream.ReadExactly(MemoryMarshal.AsBytes(outcomes.AsSpan()));
            return new OutcomeTable(models, tasks, columns, outcomes);
        }
        catch (Exception e) when (e is IOException or FormatException or OverflowException)
        {
            throw new InvalidDataException("what is stored of it is damaged", e);
        }
    }

    private static void Write(BinaryWriter writer, string[] texts)
    {
        writer.Write(texts.Length);
        foreach (string text in texts)
        {
            writer.Write(text);
        }
    }

    private static string[] ReadTexts(BinaryReader reader)
    {
        string[] texts = new string[reader.ReadInt32()];
        for (int i = 0; i < texts.Length; i++)
        {
            texts[i] = reader.ReadString();
        }

        return texts;
    }
}

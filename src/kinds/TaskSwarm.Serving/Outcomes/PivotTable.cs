using System.Text;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>The CSV that pandas writes for a pivot of several values. Its first line has the values, its second the
/// models, and its third only the title of the index.</summary>
internal static class PivotTable
{
    /// <summary>The content with one line of titles, such as <c>gpt-4o cost</c>; any other content as it is.</summary>
    public static byte[] Flatten(byte[] content)
    {
        const int TitleLines = 3;
        if (content is not [(byte)',', ..])
        {
            return content;
        }

        string[] parts = Encoding.UTF8.GetString(content).Split('\n', TitleLines + 1);
        string[][] lines = [.. parts.Take(TitleLines).Select(line => line.TrimEnd('\r').Split(','))];
        if (parts.Length <= TitleLines || lines.Any(line => line.Length != lines[0].Length)
            || lines[2].Skip(1).Any(cell => cell.Length > 0))
        {
            return content;
        }

        IEnumerable<string> titles = lines[1].Zip(lines[0], (model, value) => $"{model} {value}").Skip(1);
        return Encoding.UTF8.GetBytes($"{string.Join(',', titles.Prepend(lines[2][0]))}\n{parts[TitleLines]}");
    }
}

using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Scenarios;

/// <summary>
/// A command that a kind adds to the program: it reads one file and prints a text, such as
/// <c>taskswarm model fit measurements.csv</c>.
/// </summary>
public interface IFileCommand
{
    /// <summary>The command's words; all but the last name a group, which may exist already: <c>model fit</c>.
    /// </summary>
    string Name { get; }

    /// <summary>What it does, one sentence for its help.</summary>
    string Description { get; }

    /// <summary>What the file holds, one sentence for its help.</summary>
    string FileDescription { get; }

    /// <summary>Runs the command on the text of a file.</summary>
    /// <param name="text">The text, uncompressed.</param>
    /// <param name="file">The file name, for problems.</param>
    FileAnswer Run(string text, string file);
}

/// <summary>The result of a file command.</summary>
/// <param name="Text">What is printed; null if there are problems.</param>
/// <param name="Problems">All problems of the file.</param>
public sealed record FileAnswer(string? Text, IReadOnlyList<Problem> Problems);

using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Scenarios.Format;

/// <summary>The files that a scenario names. Each is read once, and is then stored and sent to other nodes with the
/// scenario.</summary>
/// <param name="scenario">The scenario's own file.</param>
/// <param name="known">Contents by the paths that the scenario uses; files that are read are added.</param>
/// <param name="notes">Receives a sentence for each file whose encoding is a guess.</param>
internal sealed class CompanionFiles(string scenario, IDictionary<string, string> known, ICollection<string> notes)
{
    /// <inheritdoc cref="ScenarioReading.ReadText"/>
    public string? ReadText(string path, out Problem? error, int most)
    {
        error = null;
        if (known.TryGetValue(path, out string? stored))
        {
            return stored;
        }

        if (IsEmptyOrPipe(path))
        {
            error = new Problem(
                new SourcePlace(path, 0, 0), "file", "an empty file, a pipe or a device", "a regular file");
            return null;
        }

        string? text = InstanceFile.ReadText(Resolve(path), notes, out error, most);
        if (text is not null)
        {
            known.Add(path, text);
        }

        return text;
    }

    /// <inheritdoc cref="ScenarioReading.ReadBytes"/>
    public byte[] ReadBytes(string path, Func<string, byte[]> read)
    {
        if (!known.TryGetValue(path, out string? stored))
        {
            byte[] bytes = IsEmptyOrPipe(path)
                ? throw new InvalidDataException("it is empty, a pipe or a device")
                : read(Resolve(path));
            known.Add(path, Convert.ToBase64String(bytes));
            return bytes;
        }

        try
        {
            return Convert.FromBase64String(stored);
        }
        catch (FormatException error)
        {
            throw new InvalidDataException("what is stored of it is damaged", error);
        }
    }

    /// <inheritdoc cref="ScenarioReading.Resolve"/>
    public string Resolve(string path) => Path.Combine(ScenarioFile.FolderOf(scenario), path);

    // A pipe without a writer blocks for ever, and its data can be read only once, but a comparison reads the files for
    // every run. The operating system reports a length of 0 for pipes and devices.
    private bool IsEmptyOrPipe(string path)
    {
        try
        {
            var named = new FileInfo(Resolve(path));
            FileInfo file = named.ResolveLinkTarget(returnFinalTarget: true) as FileInfo ?? named;
            return file is { Exists: true, Length: 0 };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // The following read reports the reason.
            return false;
        }
    }
}

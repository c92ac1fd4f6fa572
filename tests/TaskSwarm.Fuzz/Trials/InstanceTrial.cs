namespace TaskSwarm.Fuzz.Trials;

/// <summary>A damaged instance file of a public benchmark: imported, and run if the import accepts it.</summary>
internal sealed class InstanceTrial : ITrial
{
    public string Name => "instances";

    public int Share => 10;

    public bool IsInterrupted => true;

    public string? Make(Random random, string folder)
    {
        (string format, string good) = random.Pick(Samples.Instances);
        string file = Path.Combine(folder, Path.GetFileName(good));
        File.WriteAllBytes(file, random.Damage(File.ReadAllBytes(good)));
        var imported = Answer.Of("import", format, file, "--out", "imported.yaml");
        return imported.Objection()
            ?? (imported.Code == 0 ? RunCheck.Objection(random, "imported.yaml") : null);
    }
}

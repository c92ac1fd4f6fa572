using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Learning.Data;
using TaskSwarm.Learning.Models;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.ModelCollaboration;

/// <summary>Opens the data and models of a scenario, and deals the images out to its members. Each step returns null
/// after it has reported a problem.</summary>
internal sealed class ModelPlanBuilder(ScenarioReading<CollaborationSections> scenario)
{
    private readonly CollaborationSections _sections = scenario.Sections;
    private readonly DataSection _data = scenario.Sections.Data;

    /// <summary>ONNX models take the numbers of a table as they are.</summary>
    private bool HasOnnxMembers => _sections.Members.Any(group => group.Onnx is not null);

    public ModelPlan? Build()
    {
        if (Open() is not { } data)
        {
            return null;
        }

        (LabelledImages training, LabelledImages? heldOut) = DataSplit.HoldOut(
            data.Training, _sections.Collaboration.HeldOutShare, new RandomStream(scenario.Seed, "data", "held-out"));
        if (heldOut is null && _sections.Collaboration.HeldOutShare > 0)
        {
            scenario.Problem(
                nameof(_sections.Collaboration), "a held-out share that rounds to no example",
                "more examples, a greater heldOut, or no target");
            return null;
        }

        if (!CanShare(training) || OnnxSection.Load(scenario, _sections.Members, data.Training) is not { } groups)
        {
            return null;
        }

        // The sections have checked the layers for the images of named data sets only.
        int[] layers = [data.Training.Inputs, .. _sections.Model.Hidden, data.Training.Classes];
        if (PerceptronSection.Excess(layers) is var (found, expected))
        {
            scenario.Problem(nameof(_sections.Model), found, expected, $"an example has {layers[0]} numbers");
            return null;
        }

        MemberGroup[] traits = [.. groups.SelectMany(g => Enumerable.Repeat(g, g.Count))];
        IReadOnlyList<AgentId> members = [.. Enumerable.Range(0, traits.Length).Select(i => new AgentId(i))];
        bool isUnscaledTable = HasOnnxMembers && _data.File is { } file && TableImport.IsTable(file.Value);
        return Split(training, traits) is not { } parts ? null : new ModelPlan(
            scenario.Seed, scenario.End, scenario.TalkTime, members, traits, new PerceptronShape(layers), training,
            data.Testing, heldOut, [.. parts.Select((part, member) => Limited(part, traits[member].Images, member))])
        {
            Scaling = isUnscaledTable ? new InputScaling(training) : null,
        };
    }

    private DataSet? Open()
    {
        Located<string> source = _data.File ?? _data.Source;
        try
        {
            if (_data.File is null)
            {
                return DataSets.Open(source.Value);
            }

            if (TableImport.IsTable(source.Value))
            {
                return OpenTable(source.Value);
            }

            return NumpyArchive.Read(scenario.ReadBytes(source.Value, NumpyArchive.ReadFile));
        }
        catch (InvalidDataException error)
        {
            string found = $"\"{source.Value}\", but {error.Message}";
            scenario.Problem(_data.File is null
                ? source.Problem(
                    found, $"an installed data set: taskswarm data get {source.Value}",
                    $"or {DataSets.Subset}, which is built in") with
                { MissingDataSet = source.Value }
                : source.Problem(
                    found, "a file that numpy.savez_compressed has written, with x_train, y_train, x_test and y_test",
                    "or a table, such as a .csv"));
            return null;
        }
    }

    private DataSet? OpenTable(string file)
    {
        List<Problem> problems = [];
        DataSet? data = new LabelledTable(file, problems, scenario.Note).Read(
            scenario.ReadBytes(file, NumpyArchive.ReadFile), _data.Label, scales: !HasOnnxMembers);
        foreach (Problem problem in problems)
        {
            scenario.Problem(problem);
        }

        return data;
    }

    private bool CanShare(LabelledImages images)
    {
        long parts = (long)_sections.Members.Sum(g => g.Count) * (_data.ShardsEach ?? 1);
        if (parts <= images.Count || _data.Split == SplitForm.Whole)
        {
            return true;
        }

        scenario.Problem(
            nameof(_sections.Data), $"{images.Count} images to learn from",
            $"at least {parts}, one for each member and shard");
        return false;
    }

    private IReadOnlyList<int[]>? Split(LabelledImages images, MemberGroup[] traits)
    {
        var random = new RandomStream(scenario.Seed, "data", "split");
        if (_data.Split != SplitForm.Whole && traits.All(t => t.Classes is null))
        {
            return _data.ShardsEach is { } each
                ? DataSplit.ByClass(images, traits.Length, each, random)
                : DataSplit.Identical(images, traits.Length, random);
        }

        if (_data.ShardsEach is not null)
        {
            scenario.Problem(
                nameof(_sections.Data), "split: by-class",
                "split: identical or whole where members name the classes that they learn",
                "members get images of the classes that they name, in equal parts or all of them");
            return null;
        }

        int[] all = [.. Enumerable.Range(0, images.Classes)];
        IReadOnlyList<int>[] known = [.. traits.Select(t => t.Classes ?? all)];
        if (known.SelectMany(k => k).Where(k => k >= images.Classes).ToArray() is [int unknown, ..])
        {
            scenario.Problem(nameof(_sections.Members), $"class {unknown}", $"classes from 0 to {images.Classes - 1}");
            return null;
        }

        IReadOnlyList<int[]> split = _data.Split == SplitForm.Whole
            ? DataSplit.OfClasses(images, known)
            : DataSplit.ByKnownClasses(images, known, random);
        if (split.Any(part => part.Length == 0))
        {
            scenario.Problem(
                nameof(_sections.Members), "more members than images of the classes that they name",
                "at least one image for each");
            return null;
        }

        return split;
    }

    private int[] Limited(int[] part, int? max, int member) => max is int count && count < part.Length
        ? new RandomStream(scenario.Seed, "data", $"images of {member}").Shuffled(part)[..count]
        : part;
}

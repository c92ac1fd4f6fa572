using System.Globalization;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Learning.Data;
using TaskSwarm.Learning.Models;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;

// Files of this kind with the protocol content-delivery are read by the kind of that name.
[assembly: TypesMovedTo("TaskSwarm.ContentDelivery")]

namespace TaskSwarm.ModelCollaboration;

/// <summary>
/// The kind <c>model-collaboration</c>: models that train on their own images and combine their results.
/// </summary>
public sealed class ModelCollaborationKind : IScenarioKind<CollaborationSections>
{
    /// <inheritdoc/>
    public string Name => "model-collaboration";

    /// <inheritdoc/>
    public string Description => "models that learn from data of their own and combine what they know";

    /// <inheritdoc/>
    public string DefaultStrategy => "contract-net";

    /// <inheritdoc/>
    public IReadOnlyList<KeyFigure> KeyFigures { get; } =
    [
        new("accuracy", "model.accuracy") { IsShare = true },
        new("mean accuracy", "model.accuracy.mean") { IsShare = true },
        new("mean accuracy alone", "model.accuracy.alone.mean") { IsShare = true },
        new("right answers", "serving.accuracy") { IsShare = true },
        new("cases decided", "serving.cases.decided"), new("mean latency", "serving.latency.seconds.mean"),
        new("loss", "model.loss"),
        new("rounds", "learning.rounds"), new("rounds", "fusion.rounds"), new("exchanges", "gossip.exchanges"),
        new("steps", "consensus.steps"), new("records copied", "sharing.taken"), KeyFigure.Faults,
        new("dropouts", "learning.dropouts"), new("cases offloaded", "serving.offloaded.ratio") { IsShare = true },
    ];

    /// <inheritdoc/>
    public IReadOnlyList<MetricGoal> MetricGoals { get; } =
    [
        new("model.accuracy", MetricDirection.Higher, IsShown: false),
        new("model.accuracy.mean", MetricDirection.Higher, IsShown: false),
        new("serving.accuracy", MetricDirection.Higher, IsShown: false),
        new("member.accuracy.best", MetricDirection.Higher, IsShown: false),
        new("model.loss", MetricDirection.Lower, IsShown: false),
        new("serving.latency.seconds.mean", MetricDirection.Lower, IsShown: false),
        new("*.disagreement", MetricDirection.Lower, IsShown: false),
        new("sharing.missing", MetricDirection.Lower, IsShown: false),
    ];

    /// <inheritdoc/>
    public string Template => """
        taskswarm: 1
        kind: model-collaboration
        name: my-collaboration
        description: Twenty phones learn to read digits, and no image leaves its phone.
        seed: 1
        duration: 10h
        network: { latency: 20ms, bandwidth: 100Mbit/s }
        data:
          source: mnist-2000      # built in; mnist after: taskswarm data get mnist
          split: identical        # or by-class: most members then know two digits only
        model: { hidden: [50] }
        members:
          - { name: phone, count: 18, speed: 5 }            # billions of operations a second
          - { name: tablet, count: 2, speed: 1, dropOut: 10% }
        collaboration:
          protocol: federated-averaging
          rounds: 30
          share: 30%
          rate: 0.1
          target: 85%
        """;

    /// <inheritdoc/>
    public string? Objection(Strategy strategy) => strategy.Name == DefaultStrategy
        ? null
        : $"{strategy.Name} allocates tasks; members of a collaboration are drawn or agree among themselves";

    /// <inheritdoc/>
    Simulation? IScenarioKind<CollaborationSections>.Build(ScenarioReading<CollaborationSections> scenario)
    {
        IReadOnlyList<MemberGroup>? groups = scenario.Sections.Members;
        ProtocolSection protocol = scenario.Sections.Collaboration;
        int count = groups.Sum(g => g.Count);
        if (count > protocol.MostMembers)
        {
            scenario.Problem(nameof(scenario.Sections.Members), $"{count} members", $"at most {protocol.MostMembers}");
            return null;
        }

        if (Open(scenario) is not { } data)
        {
            return null;
        }

        (LabelledImages training, LabelledImages? heldOut) = DataSplit.HoldOut(
            data.Training, protocol.HeldOutShare, new RandomStream(scenario.Seed, "data", "held-out"));
        groups = CanShare(scenario, training, count) ? OnnxSection.Load(scenario, groups, data.Training) : null;

        // Names are built only after the number of members has been checked, to save memory.
        if (groups is null || NamesOf(scenario, groups) is not { } names)
        {
            return null;
        }

        if (!FitsInMemory(scenario, data.Training))
        {
            return null;
        }

        MemberGroup[] traits = [.. groups.SelectMany(g => Enumerable.Repeat(g, g.Count))];
        if (SplitOf(scenario, training, traits) is not { } shards)
        {
            return null;
        }

        var plan = new ModelPlan
        {
            Seed = scenario.Seed,
            End = scenario.End,
            TalkTime = scenario.TalkTime,
            Members = [.. Enumerable.Range(0, count).Select(i => new AgentId(i))],
            Traits = traits,
            Shape = new PerceptronShape(
                [data.Training.Inputs, .. scenario.Sections.Model.Hidden, data.Training.Classes]),
            Training = training,
            HeldOut = heldOut,
            Testing = data.Testing,
            Shards = shards,
        };
        return protocol.Build(new ProtocolContext(scenario, plan, names));
    }

    /// <summary>Rejects hidden layers that are too large for the examples of a file; those of named data sets have been
    /// checked.</summary>
    private static bool FitsInMemory(ScenarioReading<CollaborationSections> scenario, LabelledImages images)
    {
        IReadOnlyList<int> hidden = scenario.Sections.Model.Hidden;
        double parameters = PerceptronShape.CountParameters([images.Inputs, .. hidden, images.Classes]);
        if (parameters <= PerceptronShape.MostParameters)
        {
            return true;
        }

        scenario.Problem(
            nameof(scenario.Sections.Model),
            string.Create(CultureInfo.InvariantCulture, $"layers with {parameters:N0} parameters"),
            string.Create(CultureInfo.InvariantCulture, $"at most {PerceptronShape.MostParameters:N0}"),
            $"an example has {images.Inputs} numbers");
        return false;
    }

    /// <summary>The members' names; null and a problem if two agents share a name.</summary>
    private static string[]? NamesOf(
        ScenarioReading<CollaborationSections> scenario, IReadOnlyList<MemberGroup> groups)
    {
        string[] names = [.. groups.SelectMany(g => g.Names)];
        IReadOnlyList<string> servers = scenario.Sections.Collaboration.Servers;
        var known = new HashSet<string>(StringComparer.Ordinal);
        string? twice = names.Concat(servers).Order(StringComparer.Ordinal).FirstOrDefault(name => !known.Add(name));
        if (twice is null)
        {
            return names;
        }

        scenario.Problem(
            nameof(scenario.Sections.Members), $"two agents called \"{twice}\"",
            servers.Count == 0
                ? "names that differ"
                : $"names that differ, also from the protocol's own: {string.Join(", ", servers)}");
        return null;
    }

    private static DataSet? Open(ScenarioReading<CollaborationSections> scenario)
    {
        if (scenario.Sections.Data.File is { } file)
        {
            return Open(scenario, file);
        }

        Located<string> source = scenario.Sections.Data.Source;
        try
        {
            return DataSets.Open(source.Value);
        }
        catch (InvalidDataException error)
        {
            scenario.Problem(source.Problem(
                $"\"{source.Value}\", but {error.Message}",
                $"a data set that is there: taskswarm data get {source.Value}",
                $"or {DataSets.Subset}, which is built in") with
            { MissingDataSet = source.Value });
            return null;
        }
    }

    private static DataSet? Open(ScenarioReading<CollaborationSections> scenario, Located<string> file)
    {
        try
        {
            return NumpyArchive.Read(scenario.ReadBytes(file.Value, NumpyArchive.ReadFile));
        }
        catch (InvalidDataException error)
        {
            scenario.Problem(file.Problem(
                $"\"{file.Value}\", but {error.Message}",
                "a file that numpy.savez_compressed has written, with x_train, y_train, x_test and y_test"));
            return null;
        }
    }

    private static bool CanShare(ScenarioReading<CollaborationSections> scenario, LabelledImages images, int members)
    {
        long parts = (long)members * (scenario.Sections.Data.ShardsEach ?? 1);
        if (parts <= images.Count || scenario.Sections.Data.Split == SplitForm.Whole)
        {
            return true;
        }

        scenario.Problem(
            nameof(scenario.Sections.Data), $"{images.Count} images to learn from",
            $"at least {parts}, one for each member and shard");
        return false;
    }

    private static int[][]? SplitOf(
        ScenarioReading<CollaborationSections> scenario, LabelledImages images, MemberGroup[] traits)
    {
        var random = new RandomStream(scenario.Seed, "data", "split");
        DataSection data = scenario.Sections.Data;
        IReadOnlyList<int[]>? split = data.Split == SplitForm.Whole || traits.Any(t => t.Classes is not null)
            ? SplitByKnownClasses(scenario, images, traits, random)
            : data.ShardsEach is { } each
                ? DataSplit.ByClass(images, traits.Length, each, random)
                : DataSplit.Identical(images, traits.Length, random);
        return split?.Select((part, member) => Limited(part, traits[member].Images, scenario.Seed, member)).ToArray();
    }

    private static int[] Limited(int[] part, int? most, ulong seed, int member)
    {
        if (most is not { } count || count >= part.Length)
        {
            return part;
        }

        int[] shuffled = [.. part];
        string purpose = string.Create(CultureInfo.InvariantCulture, $"images of {member}");
        new RandomStream(seed, "data", purpose).Shuffle(shuffled.AsSpan());
        return shuffled[..count];
    }

    /// <summary>Partitions the images by the classes that members declare.</summary>
    private static IReadOnlyList<int[]>? SplitByKnownClasses(
        ScenarioReading<CollaborationSections> scenario, LabelledImages images, MemberGroup[] traits,
        RandomStream random)
    {
        DataSection data = scenario.Sections.Data;
        if (data.ShardsEach is not null)
        {
            scenario.Problem(
                nameof(scenario.Sections.Data), "split: by-class",
                "split: identical or whole where members name the classes that they learn",
                "members get images of the classes that they name, in equal parts or all of them");
            return null;
        }

        int[] all = [.. Enumerable.Range(0, images.Classes)];
        IReadOnlyList<int>[] known = [.. traits.Select(t => t.Classes ?? all)];
        if (known.SelectMany(k => k).Where(k => k >= images.Classes).ToArray() is [int unknown, ..])
        {
            scenario.Problem(
                nameof(scenario.Sections.Members), $"class {unknown}", $"classes from 0 to {images.Classes - 1}");
            return null;
        }

        IReadOnlyList<int[]> split = data.Split == SplitForm.Whole
            ? DataSplit.OfClasses(images, known)
            : DataSplit.ByKnownClasses(images, known, random);
        if (split.Any(part => part.Length == 0))
        {
            scenario.Problem(
                nameof(scenario.Sections.Members), "more members than images of the classes that they name",
                "at least one image for each");
            return null;
        }

        return split;
    }
}

using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Learning.Data;
using TaskSwarm.Learning.Models;
using TaskSwarm.ModelCollaboration.Audits;
using TaskSwarm.ModelCollaboration.Consensus;
using TaskSwarm.ModelCollaboration.DataSharing;
using TaskSwarm.ModelCollaboration.Federated;
using TaskSwarm.ModelCollaboration.Fusion;
using TaskSwarm.ModelCollaboration.Gossip;
using TaskSwarm.ModelCollaboration.Serving;
using TaskSwarm.ModelCollaboration.ShardTraining;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.ModelCollaboration;

internal sealed record CollaborationSections(
    [Field("the data set", Default = "{}")] DataSection Data,
    [Field("the default model, a multilayer perceptron", Default = "{}")] PerceptronSection Model,
    [Field("groups of identical members", MinItems = 1, MaxItems = 1000)] IReadOnlyList<MemberGroup> Members,
    [Field("the protocol by which models are combined")] ProtocolSection Collaboration);

/// <summary>The section <c>collaboration</c>: the parameters of a protocol by which models are combined.</summary>
[Variants(
    "a collaboration", typeof(FederatedSection), typeof(ConsensusSection), typeof(FusionSection),
    typeof(ServingSection), typeof(ShardTrainingSection), typeof(GossipSection), typeof(DataSharingSection),
    Key = "protocol", Description = "collaboration protocol")]
internal abstract record ProtocolSection
{
    /// <summary>Names of the protocol's agents other than members.</summary>
    internal virtual IReadOnlyList<string> Servers => [];

    /// <summary>Share of the training images withheld from all members.</summary>
    internal virtual double HeldOutShare => 0;

    internal virtual int MaxMembers => ScenarioLimits.Agents;

    internal abstract TrainingTerms Terms { get; }

    /// <summary>Builds the simulation.</summary>
    /// <returns>The simulation; null if a problem was reported that prevents it.</returns>
    internal abstract Simulation? Build(ProtocolContext context);
}

/// <summary>The section <c>data</c>: the images, and how they are partitioned.</summary>
[Section("the data")]
internal sealed record DataSection(
    [DataSet] Located<string> Source,
    [Field(
        "your own data instead, relative to the scenario: a table with a row for each example, or a NumPy file (.npz) "
        + "with x_train, y_train, x_test and y_test")]
    Located<string>? File,
    [Field("the column of a table that has the classes (default: label or the like, or else the last)")] string? Label,
    [Field(
        "identical: shuffled and dealt out; by-class: sorted by class and cut into shards, of which each member gets a "
        + "few; whole: every member gets all images of the classes that it learns", Default = "identical")]
    SplitForm Split,
    [Field("shards per member, with split: by-class", Min = 1, Max = 1000, Default = 2)] int Shards)
{
    /// <summary>Shards per member, if images are sorted by class first; else null.</summary>
    public int? ShardsEach => Split == SplitForm.ByClass ? Shards : null;
}

/// <summary>How images are partitioned among members.</summary>
internal enum SplitForm
{
    /// <summary>Shuffled, in equal parts (IID).</summary>
    Identical,

    /// <summary>Sorted by class and cut into shards (non-IID).</summary>
    ByClass,

    /// <summary>Each member gets all images of its classes; members may overlap.</summary>
    Whole,
}

/// <summary>The field <c>source</c>: the name of a data set.</summary>
internal sealed class DataSetAttribute : FieldAttribute
{
    public DataSetAttribute()
        : base("the data set") => Default = DataSets.Subset;

    protected override Shape? ShapeOf(Type type) =>
        type == typeof(string) ? Shape.Choice([.. DataSets.Names.Select(name => (name, name))]) : null;
}

[Section("a model")]
internal sealed record PerceptronSection(
    [Layers("units of each hidden layer; an empty list gives softmax regression", Default = "[200, 200]")]
    IReadOnlyList<int> Hidden) : ICheckedSection
{
    /// <summary>Pixels of the images of every data set.</summary>
    private const int Inputs = 28 * 28;

    public void Check(SectionProblems problems) => CheckSize(problems, nameof(Hidden), Hidden);

    public static void CheckSize(SectionProblems problems, string member, IReadOnlyList<int> units)
    {
        if (Excess([Inputs, .. units]) is var (found, expected))
        {
            problems.Add(member, found, expected);
        }
    }

    /// <summary>Why a model with these layers would not fit into memory; null if it would.</summary>
    public static (string Found, string Expected)? Excess(IReadOnlyList<int> layers) =>
        PerceptronShape.CountParameters(layers) is > PerceptronShape.MaxParameters and var parameters
            ? (Invariant($"layers with {parameters:N0} parameters"),
                Invariant($"at most {PerceptronShape.MaxParameters:N0}"))
            : null;
}

/// <summary>Numbers of units in the hidden layers.</summary>
internal sealed class LayersAttribute : FieldAttribute
{
    public LayersAttribute(string description)
        : base(description)
    {
        Min = 1;
        Max = 100_000;
        MaxItems = 20;
    }
}

/// <summary>The training fields of a member, common to all protocols.</summary>
internal sealed record TrainingSection(
    [Field("learning rate", Above = 0, Max = 1000, Default = 0.1)] double Rate,
    [Field("batch size, 0 for all images; B in McMahan et al. 2017", Min = 0, Max = 1_000_000, Default = 10)]
    int Batch,
    [Field(
        "passes over the images of a member; per round, if there are rounds", Min = 1, Max = 10_000, Default = 1)]
    int Epochs,
    [Field("momentum of gradient descent", Max = "0.9999", Unit = "%", Default = 0)] double Momentum,
    [Field(
        "pull of a member's model towards the one it started from: mu of FedProx", Min = 0, Max = 1000,
        Default = 0)]
    double Proximal)
{
    public static implicit operator SgdSettings(TrainingSection section) =>
        new(section.Rate, section.Batch, section.Epochs, section.Momentum, section.Proximal);
}

/// <summary>The fields of round-based protocols with a server.</summary>
internal sealed record RoundSection(
    [Duration(
        "how long a round waits for its members (default: twice the time of the slowest, plus 5 s)", Above = "0s",
        Max = "3650d")]
    SimDuration? Deadline,
    [Duration(
        "heartbeat interval; after three missed heartbeats a member counts as failed", Above = "0s",
        Max = "3650d", Default = "1s")]
    SimDuration Heartbeat,
    [Field("accuracy on held-out training images at which the run ends; 100% for none", Unit = "%", Default = 1)]
    double Target);

/// <summary>A speed in billions of floating-point operations per second; the record gets operations.</summary>
internal sealed class OperationsAttribute(string who)
    : FieldAttribute($"speed of {who}, in billions of floating-point operations per second")
{
    protected override Shape? ShapeOf(Type type) =>
        Shape.Number(min: 1e-6, max: 1e9).Select(billions => billions * 1e9);
}

/// <summary>The field <c>graph</c> of protocols without a server.</summary>
internal sealed class NeighboursAttribute : FieldAttribute
{
    public NeighboursAttribute()
        : base("which members are neighbours: a named graph, or a list of pairs of members, counted from 0") =>
        Default = "complete";
}

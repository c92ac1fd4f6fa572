using System.Collections.Immutable;
using System.Numerics.Tensors;
using System.Text.Json;
using TaskSwarm.Crews;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Learning.Data;
using TaskSwarm.Learning.Onnx;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.ModelCollaboration;

/// <summary>An entry of <c>members</c>: models that differ only in their training data.</summary>
[Section("a group of members")]
internal sealed record MemberGroup(
    [Name("name of the member; with a count, the prefix of numbered names")] Located<string> Name,
    [Field("number of members", Min = 1, Max = 100_000, Default = 1)] int Count,
    [Operations("its device", Default = 10)] double Speed,
    [Field("probability that it silently ignores a request", Default = "0%")] double DropOut,
    [Field("requests that take longer than expected")] StragglerModel? Stragglers,
    [Field("a poisoning attack by these members")] PoisoningAttack? Poison,
    [Layers("units per hidden layer of its own model (default: those of model)")] IReadOnlyList<int>? Hidden,
    [Field(
        "the classes that it trains on (default: all)", Min = 0, Max = 255, MinItems = 1,
        MaxItems = 256)]
    IReadOnlyList<int>? Classes,
    [Field("a pretrained ONNX model, used as it is or as a feature extractor")]
    Located<OnnxSection>? Onnx,
    [Field("maximum number of training images (default: its whole share)", Min = 1, Max = 1_000_000)] int? Images,
    [Field("inference requests that arrive at it; protocol serving")] RequestSection? Cases,
    [Field("power draw while it computes, watts; protocol serving", Min = 0, Max = 1e9, Default = 0)]
    double Power,
    [Field("price of a prediction; protocol serving", Min = 0, Max = 1e9, Default = 0)] double Price)
    : ICheckedSection
{
    /// <summary>The model of <see cref="Onnx"/>, shared by all groups that name the file, not trained further; null:
    /// each member trains its own.</summary>
    public OnnxModel? Pretrained { get; init; }

    /// <summary>The model of <see cref="Onnx"/> if its output is features; each member trains a perceptron on them.
    /// </summary>
    public OnnxModel? Backbone { get; init; }

    public IEnumerable<string> Names => NumberedNames.Of(Name.Value, Count);

    /// <summary>Draws whether a member drops out of a task, and its slowdown factor.</summary>
    /// <remarks>The number of draws is constant, so that runs with other settings stay comparable.</remarks>
    public (bool DropsOut, double Slowness) DrawTroubles(AgentContext context)
    {
        bool dropsOut = context.Stream(Streams.Slowness).NextDouble() < DropOut;
        return (dropsOut, DrawSlowness(context));
    }

    /// <summary>Draws the slowdown factor of a task, always with two draws.</summary>
    public double DrawSlowness(AgentContext context)
    {
        RandomStream random = context.Stream(Streams.Slowness);
        double draw = random.NextDouble();
        double how = random.NextDouble();
        return Stragglers is { } model && draw < model.Share
            ? model.LeastFactor + (how * (model.GreatestFactor - model.LeastFactor))
            : 1;
    }

    /// <summary>Draws whether a member skips its next self-initiated action.</summary>
    public bool DropsOut(AgentContext context) => context.Stream(Streams.DropOuts).NextDouble() < DropOut;

    public void Check(SectionProblems problems)
    {
        if (Stragglers is { TakeBackAfter: > 0 })
        {
            problems.Add(
                nameof(Stragglers), "takeBackAfter", "none here", "the deadline of a round says how long it waits");
        }

        if (Onnx is { Value.Output: not OnnxOutput.Features })
        {
            RefuseLearning(problems);
        }

        PerceptronSection.CheckSize(problems, nameof(Hidden), Hidden ?? []);
    }

    /// <summary>A model from a file is not trained: rejects fields that configure training.</summary>
    private void RefuseLearning(SectionProblems problems)
    {
        const string Hint = "the file holds a pretrained model";
        if (Hidden is not null)
        {
            problems.Add(nameof(Hidden), "hidden beside onnx", "one of them", Hint);
        }

        if (Classes is not null)
        {
            problems.Add(nameof(Classes), "classes beside onnx", "one of them", Hint);
        }

        if (Poison is { LabelShift: > 0 })
        {
            problems.Add(
                nameof(Poison), "labels beside onnx", "noise as the poison",
                "a pretrained model does not train on labels");
        }
    }
}

/// <summary>The field <c>cases</c> of a group of members: requests for inference.</summary>
[Section("cases")]
internal sealed record RequestSection(
    [Field("number of cases per member", Min = 1, Max = 100_000)] int Count,
    [Field("mean cases per second", Min = 1e-6, Max = 1e6, Default = 1)] double Rate);

/// <summary>The field <c>poison</c> of a group of members: a poisoning attack on the collaboration.</summary>
/// <param name="Factor">Factor on the model update; 1 is honest.</param>
/// <param name="Noise">Standard deviation of Gaussian noise on every parameter.</param>
/// <param name="LabelShift">Shift of the training labels, in classes.</param>
[Variants("poison", typeof(ScalingAttack), typeof(GaussianAttack), typeof(LabelFlippingAttack))]
internal abstract record PoisoningAttack(double Factor = 1, double Noise = 0, int LabelShift = 0)
{
    /// <summary>Distorts a trained model before it is reported.</summary>
    public void Distort(AgentContext context, ImmutableArray<float> begin, float[] trained)
    {
        if (Factor == 1 && Noise == 0)
        {
            return;
        }

        RandomStream random = context.Stream(Streams.Poison);
        float factor = (float)Factor;
        for (int i = 0; i < trained.Length; i++)
        {
            float noise = Noise > 0 ? (float)(Noise * random.NextNormal()) : 0;
            trained[i] = begin[i] + (factor * (trained[i] - begin[i])) + noise;
        }
    }

    /// <summary>Adds noise to the class probabilities of each image and normalises them again, so that their sum does
    /// not reveal the attack.</summary>
    public void Blur(AgentContext context, float[] outputs, int classes)
    {
        RandomStream random = context.Stream(Streams.Poison);
        for (int at = 0; at < outputs.Length; at += classes)
        {
            Span<float> one = outputs.AsSpan(at, classes);
            float sum = 0;
            foreach (ref float probability in one)
            {
                probability = (float)Math.Abs(probability + (Noise > 0 ? Noise * random.NextNormal() : 0));
                sum += probability;
            }

            TensorPrimitives.Divide(one, sum, one);
        }
    }
}

[Section("a false change")]
internal sealed record ScalingAttack(
    [Field(
        "factor on the model update that it reports; -1 reverses the update", Min = -1e6, Max = 1e6)]
    double Factor) : PoisoningAttack(Factor);

[Section("noise")]
internal sealed record GaussianAttack(
    [Field("standard deviation of normal noise on every parameter that it reports", Above = 0, Max = 1e6)]
    double Noise) : PoisoningAttack(Noise: Noise);

[Section("false labels")]
internal sealed record LabelFlippingAttack(
    [Field(
        "shift of its training labels, modulo the number of classes", Key = "labels", Min = 1, Max = 255)]
    int LabelShift) : PoisoningAttack(LabelShift: LabelShift);

/// <summary>The field <c>onnx</c> of a group of members: the file of a pretrained model, and what it does not say.
/// </summary>
[Section("an ONNX file")]
internal sealed record OnnxSection(
    [Field("an ONNX file, relative to the scenario")] string File,
    [Field(
        "meaning of its output; default: probabilities if its last operator is Softmax or Sigmoid or its numbers add "
        + "up to 1, or else logits. With features each member trains a classifier on the output")]
    OnnxOutput? Output = null,
    [Field("name of the output to use (default: the first floating-point one)")] string? Result = null,
    [Field("values of its other inputs, such as a sample rate", MinItems = 1, MaxItems = 100)]
    IReadOnlyList<KeyValuePair<string, double>>? Inputs = null,
    [Field(
        "height and width to which images are scaled, if it takes any size (default: their own)", Min = 1, Max = 4096,
        MinItems = 2, MaxItems = 2)]
    IReadOnlyList<int>? Size = null,
    [Field("the value of a white pixel", Above = 0, Max = 1e6, Default = 1)] double White = 1,
    [Field(
        "subtracted from pixels, one number or one for each colour (default: 0)", Min = -1e6, Max = 1e6, MinItems = 1,
        MaxItems = 3, OrSingle = true)]
    IReadOnlyList<double>? Mean = null,
    [Field(
        "then divides pixels, one number or one for each colour (default: 1)", Above = 0, Max = 1e6,
        MinItems = 1, MaxItems = 3, OrSingle = true)]
    IReadOnlyList<double>? Deviation = null,
    [Field(
        "length of the windows into which an example, such as a sound, is cut; outputs are averaged", Min = 1,
        Max = 10_000_000)]
    int? Window = null,
    [Field("how many numbers before each window the model receives again", Min = 0, Max = 10_000_000, Default = 0)]
    int Overlap = 0,
    [Field(
        "floating-point operations per example (default: counted from the model)", Min = 1,
        Max = 1e15)]
    double? Operations = null) : IShaped<OnnxSection>
{
    public static Shape<OnnxSection> Shaped { get; } = Shape.Form(
        scalar: Shape.Text().Select(file => new OnnxSection(file)), map: Shape.Fields<OnnxSection>());

    public OnnxSettings Settings => new()
    {
        Output = Output,
        Result = Result,
        Inputs = Inputs ?? [],
        Size = Size is [var height, var width] ? (height, width) : null,
        White = White,
        Mean = Mean ?? [],
        Deviation = Deviation ?? [],
        Window = Window,
        Overlap = Overlap,
        Operations = Operations,
    };

    /// <summary>Loads the ONNX models of the groups. Groups with the same file and fields share one model.</summary>
    /// <returns>The groups in their order; null if a problem was reported.</returns>
    public static IReadOnlyList<MemberGroup>? Load(
        ScenarioReading scenario, IReadOnlyList<MemberGroup> groups, LabelledImages images)
    {
        var opened = new Dictionary<string, OnnxModel?>(StringComparer.Ordinal);
        var loaded = new List<MemberGroup>();
        foreach (MemberGroup group in groups)
        {
            OnnxModel? model = null;
            if (group.Onnx is { } named)
            {
                // Keyed by text, because records with lists are equal only if they share them.
                string key = JsonSerializer.Serialize(named.Value);
                if (!opened.TryGetValue(key, out model))
                {
                    model = Load(scenario, named, images);
                    opened.Add(key, model);
                }
            }

            loaded.Add(model is { Output: OnnxOutput.Features }
                ? group with { Backbone = model }
                : group with { Pretrained = model });
        }

        return opened.ContainsValue(null) ? null : loaded;
    }

    private static OnnxModel? Load(ScenarioReading scenario, Located<OnnxSection> named, LabelledImages images)
    {
        string found = $"\"{named.Value.File}\"";
        string hint = "try it with: taskswarm model show FILE";
        string Describe(int inputs) => $"{inputs} {(images.Sizes.Count > 1 ? "pixels" : "numbers")}";
        try
        {
            byte[] bytes = scenario.ReadBytes(named.Value.File, OnnxFile.Read);
            var model = OnnxModel.Load(bytes, named.Value.Settings, images.Sizes);
            if (model.Output == OnnxOutput.Features || model.Classes == images.Classes)
            {
                return model;
            }

            found += $", a model of {Describe(model.Inputs)} and {model.Classes} classes";
            hint = "with output: features each member learns what the model's classes mean for the data's";
            model.Dispose();
        }
        catch (InvalidDataException error)
        {
            found += $", but {error.Message}";
        }

        scenario.Problem(named.Problem(
            found, $"an ONNX file of a classifier of {Describe(images.Inputs)} and {images.Classes} classes", hint));
        return null;
    }
}

/// <summary>Reads what a scenario says of a pretrained model, for other programs.</summary>
internal static class PretrainedModel
{
    /// <summary>Reads the fields beside <c>onnx.file</c>.</summary>
    /// <param name="source">Where they are from, for problems.</param>
    /// <param name="fields">Such as <c>output: features, white: 255</c>; empty for none.</param>
    /// <param name="problems">Collects the problems.</param>
    /// <returns>Null if there was a problem.</returns>
    public static OnnxSettings? ReadSettings(string source, string fields, Problems problems) =>
        Shape.Fields<OnnxSection>().TryParse(
            source, $"{{ file: model.onnx, {fields} }}", problems, out OnnxSection? section)
            ? section.Settings
            : null;
}

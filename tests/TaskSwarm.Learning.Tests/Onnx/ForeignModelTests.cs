using Shouldly;
using TaskSwarm.Learning.Data;
using TaskSwarm.Learning.Models;
using TaskSwarm.Learning.Onnx;
using Xunit;

namespace TaskSwarm.Learning.Tests.Onnx;

/// <summary>Models in the forms that other programs export: colours, several inputs, state, other types, weights in
/// other files, and outputs that are no classes of the data.</summary>
public sealed class ForeignModelTests
{
    private static readonly OnnxNode[] Tail = SomeGraph.Flattening([0, 16]).Nodes.ToArray();

    [Theory]
    [InlineData(true, 0, 3, 4, 4)]
    [InlineData(false, 0, 4, 4, 3)]
    public void Grey_images_become_colours_in_the_model_s_order_and_normalisation(bool first, params int[] sizes)
    {
        OnnxTensor weights = new("w", [48, 3], Enumerable.Range(0, 144).Select(i => ((i * 5 % 13) - 6) / 9f).ToArray());
        OnnxGraph graph = SomeGraph.Of(sizes, Tail, [weights, SomeGraph.Dense(16)[1]]);
        var settings = new OnnxSettings { White = 255, Mean = [10, 20, 30], Deviation = [100] };
        using var model = OnnxModel.Load(graph.ToFile(), settings, example: [4, 4]);

        float[] image = SomeGraph.Images(1);
        float[] expected =
        [
            .. Enumerable.Range(0, 48)
                .Select(i => first ? (Pixel: i % 16, Colour: i / 16) : (Pixel: i / 3, Colour: i % 3))
                .Select(at => ((image[at.Pixel] * 255) - (10 * (at.Colour + 1))) / 100),
        ];
        float[] parameters = [.. weights.Values.Span, .. SomeGraph.Dense(16)[1].Values.Span];
        ShouldBeNear(
            model.Predict(image, 1),
            new TrainedPerceptron(new PerceptronShape(48, 3), parameters).Predict(expected, 1));
        model.Inputs.ShouldBe(16);
    }

    /// <summary>The expected numbers are those of Pillow's BILINEAR.</summary>
    [Theory]
    [InlineData(new float[] { 0, 1 }, new float[] { 0, 0.25f, 0.75f, 1 })]
    [InlineData(new float[] { 0, 1, 2, 3 }, new float[] { 5f / 7, 16f / 7 })]
    [InlineData(new float[] { 3, 3, 3, 3, 3 }, new float[] { 3, 3, 3 })]
    public void Images_are_scaled_along_both_sides(float[] line, float[] expected)
    {
        var wide = new ImageAdapter(
            new ImageSize(1, line.Length, 1), new ImageSize(1, expected.Length, 1), false, new OnnxSettings());
        var high = new ImageAdapter(
            new ImageSize(line.Length, 1, 1), new ImageSize(expected.Length, 1, 1), false, new OnnxSettings());
        foreach (ImageAdapter adapter in new[] { wide, high })
        {
            float[] scaled = new float[expected.Length];
            adapter.Convert(line, scaled);
            ShouldBeNear(scaled, expected);
        }
    }

    [Fact]
    public void Other_inputs_get_the_values_that_the_scenario_gives()
    {
        OnnxGraph graph = SomeGraph.Of([0, 16], [new OnnxNode("Mul", ["image", "gain:0"], "loud"), .. After("loud")],
            SomeGraph.Dense(16));
        byte[] file = (graph with { Inputs = [.. graph.Inputs, new OnnxValue("gain:0", [])] }).ToFile();
        using var model = OnnxModel.Load(file, new OnnxSettings { Inputs = [new("gain_0", 0.5)] });

        float[] images = SomeGraph.Images(3);
        ShouldBeNear(
            model.Predict(images, 3), SomeGraph.Regression.Predict([.. images.Select(pixel => pixel / 2)], 3));
        Refused(file).ShouldBe(
            "its input gain:0: float[] has no value beside the examples, which are its input image: float[batch, 16]: "
            + "give it one, such as inputs: { gain_0: 1 }");
        Refused(file, new OnnxSettings { Inputs = [new("gain_0", 1), new("rate", 1)] })
            .ShouldBe("it has no input rate beside that of the examples, image: float[batch, 16], and gain_0");
    }

    /// <summary>The graph adds each window to its state and classifies the sum, so the answer is that for the mean of
    /// the sums.</summary>
    [Fact]
    public void State_passes_from_window_to_window_and_answers_are_averaged()
    {
        OnnxTensor[] dense = SomeGraph.Dense(4);
        OnnxGraph graph = SomeGraph.Of([0, 4],
            [new OnnxNode("Add", ["image", "state"], "next"), new OnnxNode("Gemm", ["next", "w", "b"], "out")], dense);
        graph = graph with
        {
            Inputs = [.. graph.Inputs, new OnnxValue("state", [0, 4])],
            Outputs = [.. graph.Outputs, new OnnxValue("next", [0, 4])],
        };
        using var model = OnnxModel.Load(graph.ToFile(), new OnnxSettings { Window = 4 }, example: [12]);

        float[] sound = SomeGraph.Images(2, 12);
        float[] sums = [.. Enumerable.Range(0, 8).Select(i => (i / 4 * 12) + (i % 4)).Select(
            at => ((3 * sound[at]) + (2 * sound[at + 4]) + sound[at + 8]) / 3)];
        float[] parameters = [.. dense[0].Values.Span, .. dense[1].Values.Span];
        ShouldBeNear(
            model.Predict(sound, 2), new TrainedPerceptron(new PerceptronShape(4, 3), parameters).Predict(sums, 2));
    }

    [Theory]
    [InlineData(7)]
    [InlineData(10)]
    [InlineData(11)]
    public void Integers_half_and_double_precision_are_converted(int kind)
    {
        OnnxGraph graph = SomeGraph.Of(
            [0, 16], [new OnnxNode("Cast", ["image"], "single", ("to", 1)), .. After("single")], SomeGraph.Dense(16));
        using var model = OnnxModel.Load(
            (graph with { Inputs = [new OnnxValue("image", [0, 16], kind)] }).ToFile());

        float[] images = [.. Enumerable.Range(0, 48).Select(i => (float)(i * 7 % 5))];
        ShouldBeNear(model.Predict(images, 3), SomeGraph.Regression.Predict(images, 3));
    }

    [Theory]
    [InlineData("Sigmoid", null)]
    [InlineData(null, OnnxOutput.Logits)]
    public void A_single_output_is_read_as_class_1_of_a_binary_classifier(string? last, OnnxOutput? output)
    {
        float[] weights = [.. Enumerable.Range(0, 16).Select(i => (i - 8) / 8f)];
        OnnxGraph graph = SomeGraph.Of([0, 16],
            [new OnnxNode("MatMul", ["image", "w"], last is null ? "out" : "sum"),
                .. last is null ? Array.Empty<OnnxNode>() : [new OnnxNode(last, ["sum"], "out")]],
            [new OnnxTensor("w", [16, 1], weights)]);
        using var model = OnnxModel.Load(
            (graph with { Outputs = [new OnnxValue("out", [0, 1])] }).ToFile(), new OnnxSettings { Output = output });

        float[] image = SomeGraph.Images(1);
        double second = 1 / (1 + Math.Exp(-image.Zip(weights, (a, b) => (double)a * b).Sum()));
        ShouldBeNear(model.Predict(image, 1), [(float)(1 - second), (float)second]);
        model.Classes.ShouldBe(2);
    }

    [Fact]
    public void Classes_are_learnt_from_the_features_of_a_model_without_them()
    {
        LabelledImages images = Blobs.Make(200, 16, 4);
        OnnxGraph graph = SomeGraph.Of([0, 16], [new OnnxNode("Relu", ["image"], "out")], []) with
        {
            Outputs = [new OnnxValue("out", [0, 16])],
        };
        using var model = OnnxModel.Load(graph.ToFile(), new OnnxSettings { Output = OnnxOutput.Features });
        var shape = new PerceptronShape(model.Outputs, 4);

        LabelledImages features = FeatureClassifier.FeaturesOf(model, images);
        TrainedModel head = SgdTrainer.Train(
            shape, new float[shape.ParameterCount], features, [.. Enumerable.Range(0, 200)],
            new SgdSettings(0.1, Epochs: 5), new Kernel.Random.RandomStream(1, "head", "order"));

        var classifier = new FeatureClassifier(model, new TrainedPerceptron(shape, head.Parameters));
        Evaluation.Of(classifier, images).Accuracy.ShouldBeGreaterThan(0.95);
    }

    [Fact]
    public void Weights_in_a_second_file_are_read_with_the_model()
    {
        string folder = Directory.CreateTempSubdirectory("taskswarm-tests-").FullName;
        try
        {
            byte[] whole = SomeGraph.Flattening([0, 16]).ToFile();
            float[] weights = SomeGraph.Regression.Parameters[..48].ToArray();
            File.WriteAllBytes(
                Path.Combine(folder, "model.onnx.data"), [1, 2, 3, 4, .. weights.SelectMany(BitConverter.GetBytes)]);
            File.WriteAllBytes(Path.Combine(folder, "model.onnx"), Split("model.onnx.data"));
            File.WriteAllBytes(Path.Combine(folder, "lost.onnx"), Split("lost.onnx.data"));
            File.WriteAllBytes(Path.Combine(folder, "outside.onnx"), Split("../model.onnx.data"));

            using var model = OnnxModel.Load(OnnxFile.Read(Path.Combine(folder, "model.onnx")));

            float[] images = SomeGraph.Images(3);
            ShouldBeNear(model.Predict(images, 3), SomeGraph.Regression.Predict(images, 3));
            Should.Throw<InvalidDataException>(() => OnnxFile.Read(Path.Combine(folder, "lost.onnx"))).Message
                .ShouldStartWith("it keeps weights in lost.onnx.data beside it, but there is no such file");
            Should.Throw<InvalidDataException>(() => OnnxFile.Read(Path.Combine(folder, "outside.onnx"))).Message
                .ShouldBe("it keeps weights in \"../model.onnx.data\", which is not in its own folder");
            whole.Length.ShouldBeGreaterThan(Split("model.onnx.data").Length - 200);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>The regression with its weights in another file, behind four other bytes.</summary>
    private static byte[] Split(string file)
    {
        ProtoWriter Entry(string key, string value) => new ProtoWriter().Add(1, key).Add(2, value);
        OnnxGraph model = SomeGraph.Flattening([0, 16]);
        ProtoWriter weights = new ProtoWriter().Add(1, 16).Add(1, 3).Add(2, OnnxValue.Float).Add(8, "w")
            .Add(13, Entry("location", file)).Add(13, Entry("offset", "4")).Add(13, Entry("length", "192")).Add(14, 1);
        var graph = new ProtoWriter();
        foreach (OnnxNode node in model.Nodes)
        {
            graph.Add(1, node.Write());
        }

        graph.Add(2, "split").Add(5, weights).Add(5, model.Weights[1].Write()).Add(11, model.Inputs[0].Write())
            .Add(12, model.Outputs[0].Write());
        return new ProtoWriter().Add(1, OnnxGraph.FormatVersion).Add(7, graph)
            .Add(8, new ProtoWriter().Add(1, "").Add(2, OnnxGraph.OperatorVersion)).Written.ToArray();
    }

    /// <summary>The regression on another value than the image.</summary>
    private static IEnumerable<OnnxNode> After(string value) =>
        Tail.Select(node => node with { Inputs = [.. node.Inputs.Select(name => name == "image" ? value : name)] });

    private static string Refused(byte[] file, OnnxSettings? settings = null) =>
        Should.Throw<InvalidDataException>(() => OnnxModel.Load(file, settings)).Message;

    private static void ShouldBeNear(float[] found, float[] expected)
    {
        found.Length.ShouldBe(expected.Length);
        found.Zip(expected).ShouldAllBe(pair => Math.Abs(pair.First - pair.Second) < 1e-5f);
    }
}

using System.Runtime.InteropServices;
using Shouldly;
using TaskSwarm.Learning.Models;
using TaskSwarm.Learning.Onnx;
using Xunit;

namespace TaskSwarm.Learning.Tests.Onnx;

public sealed class OnnxModelTests
{
    [Theory]
    [InlineData(0, 16)]
    [InlineData(0, 4, 4)]
    [InlineData(0, 1, 4, 4)]
    [InlineData(0, 4, 4, 1)]
    [InlineData(1, 1, 4, 4)]
    [InlineData(4, 16)]
    [InlineData(32, 4, 4, 1)]
    public void Images_go_in_by_every_form_that_trainers_export(params int[] sizes)
    {
        using var model = OnnxModel.Load(SomeGraph.Flattening(sizes).ToFile());

        model.Inputs.ShouldBe(16);
        foreach (int rows in new[] { 0, 1, 3, 10, 250 })
        {
            float[] images = SomeGraph.Images(rows);
            ShouldBeNear(model.Predict(images, rows), SomeGraph.Regression.Predict(images, rows));
        }
    }

    [Theory]
    [InlineData(null, null)]
    [InlineData(null, OnnxOutput.Logits)]
    [InlineData("LogSoftmax", null)]
    [InlineData("Softmax", null)]
    [InlineData("Softmax", OnnxOutput.Probabilities)]
    public void Probabilities_come_out_whatever_the_graph_ends_in(string? last, OnnxOutput? output)
    {
        using var model = OnnxModel.Load(
            SomeGraph.Flattening([0, 16], last).ToFile(), new OnnxSettings { Output = output });

        float[] images = SomeGraph.Images(5);
        ShouldBeNear(model.Predict(images, 5), SomeGraph.Regression.Predict(images, 5));
        model.Output.ShouldBe(last == "Softmax" ? OnnxOutput.Probabilities : OnnxOutput.Logits);
    }

    [Fact]
    public void Probabilities_are_known_by_their_sum_if_no_softmax_makes_them()
    {
        using var model = OnnxModel.Load(SomeGraph.Of(
            [0, 16],
            [
                new OnnxNode("Gemm", ["image", "w", "b"], "sums"), new OnnxNode("LogSoftmax", ["sums"], "logs"),
                new OnnxNode("Exp", ["logs"], "out"),
            ],
            SomeGraph.Dense(16)).ToFile());

        float[] images = SomeGraph.Images(5);
        ShouldBeNear(model.Predict(images, 5), SomeGraph.Regression.Predict(images, 5));
    }

    [Fact]
    public void Logits_whose_biases_add_up_to_one_stay_logits()
    {
        using var model = OnnxModel.Load(SomeGraph.Of(
            [0, 16], [new OnnxNode("Gemm", ["image", "w", "b"], "out")],
            [SomeGraph.Dense(16)[0], new OnnxTensor("b", [3], (float[])[0.5f, 0.25f, 0.25f])]).ToFile());

        model.Output.ShouldBe(OnnxOutput.Logits);
    }

    [Fact]
    public void A_convolution_is_computed_as_its_definition_says()
    {
        float[] image = SomeGraph.Images(1);
        float[] map = new float[4];
        for (int at = 0; at < map.Length; at++)
        {
            for (int k = 0; k < 9; k++)
            {
                map[at] += SomeGraph.Kernel[k] * image[(((at / 2) + (k / 3)) * SomeGraph.Side) + (at % 2) + (k % 3)];
            }

            map[at] = Math.Max(map[at], 0);
        }

        using var model = OnnxModel.Load(
            SomeGraph.Convolution.ToFile(), new OnnxSettings { Operations = 250 });

        OnnxTensor[] dense = SomeGraph.Dense(4);
        float[] parameters = [.. dense[0].Values.Span, .. dense[1].Values.Span];
        ShouldBeNear(
            model.Predict(image, 1),
            new TrainedPerceptron(new PerceptronShape(4, SomeGraph.Classes), parameters).Predict(map, 1));
        model.Output.ShouldBe(OnnxOutput.Probabilities);
        model.OperationsPerImage.ShouldBe(250);
    }

    /// <summary>The kernel of 9 weights is applied at 2 x 2 places, and the dense layer has 4 x 3.</summary>
    [Fact]
    public void A_convolution_takes_two_operations_for_each_weight_and_place()
    {
        using var model = OnnxModel.Load(SomeGraph.Convolution.ToFile());

        model.Facts.Parameters.ShouldBe(12 + 3 + 9);
        model.OperationsPerImage.ShouldBe(2 * ((9 * 4) + 12));
    }

    /// <summary>Each of 4 tokens of 4 numbers is multiplied by 4 x 3 weights, and then come 12 x 3 more.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(5)]
    public void A_product_with_each_token_counts_for_each_token_whatever_the_batch(int batch)
    {
        OnnxGraph graph = SomeGraph.Of(
            [batch, 4, 4],
            [
                new OnnxNode("MatMul", ["image", "each"], "tokens"), new OnnxNode("Flatten", ["tokens"], "flat"),
                new OnnxNode("Gemm", ["flat", "w", "b"], "out"),
            ],
            [.. SomeGraph.Dense(12), new OnnxTensor("each", [4, 3], SomeGraph.Images(1, pixels: 12))]);

        using var model = OnnxModel.Load(graph.ToFile());

        model.OperationsPerImage.ShouldBe(2 * ((4 * 12) + 36));
    }

    [Fact]
    public void Many_threads_and_several_models_of_one_file_give_the_same_bits()
    {
        byte[] file = OnnxFile.Of(new TrainedPerceptron(
            new PerceptronShape(784, 64, 10),
            [.. Enumerable.Range(0, 50_890).Select(i => ((i * 31 % 97) - 48) / 400f)]));
        using var one = OnnxModel.Load(file);
        using var other = OnnxModel.Load([.. file]);
        float[] images = SomeGraph.Images(130, 784);
        float[] expected = one.Predict(images, 130);

        bool[] differing = new bool[64];
        Parallel.For(0, differing.Length, new ParallelOptions { MaxDegreeOfParallelism = 16 }, i =>
        {
            float[] found = (i % 2 == 0 ? one : other).Predict(images, 130);
            differing[i] = !MemoryMarshal.AsBytes<float>(found).SequenceEqual(MemoryMarshal.AsBytes<float>(expected));
        });

        differing.ShouldAllBe(differs => !differs);
        other.Sha256.ShouldBe(one.Sha256);
    }

    [Fact]
    public void A_pixel_count_that_does_not_match_the_batch_is_refused()
    {
        using var model = OnnxModel.Load(SomeGraph.Convolution.ToFile());

        Should.Throw<ArgumentException>(() => model.Predict(new float[31], 2))
            .Message.ShouldStartWith("Found 31 pixels; 2 images of 16 have 32.");
    }

    private static void ShouldBeNear(float[] found, float[] expected)
    {
        found.Length.ShouldBe(expected.Length);
        found.Zip(expected).ShouldAllBe(pair => Math.Abs(pair.First - pair.Second) < 1e-5f);
    }
}

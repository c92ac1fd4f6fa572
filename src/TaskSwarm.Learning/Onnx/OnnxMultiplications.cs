using System.Text.Json;
using Microsoft.ML.OnnxRuntime;

namespace TaskSwarm.Learning.Onnx;

/// <summary>Counts the multiplications of a model's convolutions, matrix products and recurrent layers.</summary>
/// <remarks>Their number depends on the sizes of tensors, which a file need not state. ONNX Runtime's profile of a call
/// has them, also within branches and loops, and they are the same on every machine.</remarks>
internal static class OnnxMultiplications
{
    /// <summary>By operator, from the dimensions of its inputs and of its first output.</summary>
    private static readonly Dictionary<string, Func<long[][], long[], double>> Formulas =
        new (string Operators, Func<long[][], long[], double> Count)[]
        {
            ("Conv ConvInteger FusedConv", static (inputs, output) => Product(output) * Product(inputs[1][1..])),
            ("QLinearConv", static (inputs, output) => Product(output) * Product(inputs[3][1..])),
            ("ConvTranspose", static (inputs, _) => Product(inputs[0]) * Product(inputs[1][1..])),
            ("Gemm", static (inputs, output) => Product(inputs[0]) * output[^1]),
            ("MatMul MatMulInteger QLinearMatMul MatMulNBits DynamicQuantizeMatMul MatMulIntegerToFloat",
                static (inputs, output) => Product(output) * inputs[0][^1]),
            ("RNN GRU LSTM",
                static (inputs, _) => Product(inputs[0][..2]) * (Product(inputs[1]) + Product(inputs[2]))),
        }.SelectMany(row => row.Operators.Split(' '), (row, name) => (name, row.Count)).ToDictionary();

    /// <summary>Whether an operator may use a weight several times for one example.</summary>
    public static bool MayReuseWeights(string name) => name != "Gemm" && Formulas.ContainsKey(name);

    /// <summary>The multiplications for one example, or for one window of it.</summary>
    /// <param name="bytes">The model's file.</param>
    /// <param name="call">Calls the model, which has passed <see cref="OnnxCall.Probe"/>.</param>
    /// <exception cref="InvalidDataException">The profile cannot be written or read.</exception>
    public static double Count(byte[] bytes, OnnxCall call)
    {
        try
        {
            DirectoryInfo folder = Directory.CreateTempSubdirectory("taskswarm-onnx-");
            try
            {
                using InferenceSession session = OnnxSession.Open(bytes, Path.Combine(folder.FullName, "profile"));
                int rows = call.RunBlankWindow(session);
                using var profile = JsonDocument.Parse(File.ReadAllBytes(session.EndProfiling()));
                return profile.RootElement.EnumerateArray().Sum(CountIn) / rows;
            }
            finally
            {
                folder.Delete(recursive: true);
            }
        }
        catch (Exception error) when (
            error is IOException or UnauthorizedAccessException or JsonException or OnnxRuntimeException)
        {
            throw new InvalidDataException(
                $"its operations cannot be counted in the temporary folder ({error.Message}); state onnx.operations",
                error);
        }
    }

    private static double CountIn(JsonElement entry) =>
        entry.TryGetProperty("args", out JsonElement node) && node.TryGetProperty("op_name", out JsonElement name)
        && Formulas.TryGetValue(name.ToString(), out Func<long[][], long[], double>? count)
        && node.TryGetProperty("input_type_shape", out JsonElement inputs)
            ? count(DimensionsOf(inputs), DimensionsOf(node.GetProperty("output_type_shape"))[0])
            : 0;

    /// <summary>A profile lists tensors as <c>[{ "float": [1, 3] }, ...]</c>.</summary>
    private static long[][] DimensionsOf(JsonElement tensors) =>
    [
        .. tensors.EnumerateArray().SelectMany(tensor => tensor.EnumerateObject())
            .Select(typed => typed.Value.EnumerateArray().Select(size => size.GetInt64()).ToArray()),
    ];

    private static double Product(long[] sizes) => sizes.Aggregate(1.0, (product, size) => product * size);
}

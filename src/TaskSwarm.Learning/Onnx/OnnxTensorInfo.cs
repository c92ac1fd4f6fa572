using System.Globalization;
using Microsoft.ML.OnnxRuntime;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace TaskSwarm.Learning.Onnx;

/// <summary>The declaration of an input or output of a graph. Unknown dimensions have size -1;
/// <paramref name="Symbols"/> are their names, empty if they have none.</summary>
internal sealed record OnnxTensorInfo(string Name, TensorElementType Type, int[] Sizes, string[] Symbols)
{
    /// <summary>Reads a declaration.</summary>
    /// <exception cref="InvalidDataException">It is no tensor of numbers.</exception>
    public static OnnxTensorInfo Of(string name, NodeMetadata value) =>
        value.IsTensor && value.ElementDataType != TensorElementType.String
            ? new OnnxTensorInfo(name, value.ElementDataType, value.Dimensions, value.SymbolicDimensions)
            : throw new InvalidDataException(
                $"its input {name} is {Describe(value)} and must be a tensor of numbers: texts have to be numbers "
                + "(tokens) before they reach the model");

    /// <summary>Whether this input takes what an output gave in the call before.</summary>
    public bool IsStateOf(OnnxTensorInfo output) =>
        Type == output.Type
        && (Type is TensorElementType.Float or TensorElementType.Double or TensorElementType.Float16)
        && Sizes.Length == output.Sizes.Length
        && Sizes.Zip(output.Sizes).All(pair => pair.First < 0 || pair.Second < 0 || pair.First == pair.Second);

    /// <summary>Such as <c>image: float[batch, 1, 28, 28]</c>.</summary>
    public override string ToString() => $"{Name}: {Describe(Type, Sizes, Symbols)}";

    /// <summary>Inputs or outputs with their names, as by <see cref="ToString"/>.</summary>
    public static string[] Describe(IEnumerable<string> names, IReadOnlyDictionary<string, NodeMetadata> values) =>
        [.. names.Select(name => $"{name}: {Describe(values[name])}")];

    /// <summary>Such as <c>float[batch, 1, 28, 28]</c>.</summary>
    public static string Describe(NodeMetadata value) => value.IsTensor
        ? Describe(value.ElementDataType, value.Dimensions, value.SymbolicDimensions)
        : value.OnnxValueType.ToString();

    public static OrtValue Make(TensorElementType type, float[] numbers, long[] sizes) => type switch
    {
        TensorElementType.Float => OrtValue.CreateTensorValueFromMemory(numbers, sizes),
        TensorElementType.Double => Make(numbers, sizes, number => (double)number),
        TensorElementType.Float16 => Make(
            numbers, sizes, number => new Float16(BitConverter.HalfToUInt16Bits((Half)number))),
        TensorElementType.Int64 => Make(numbers, sizes, number => (long)number),
        TensorElementType.Int32 => Make(numbers, sizes, number => (int)number),
        TensorElementType.UInt8 => Make(numbers, sizes, number => (byte)number),
        TensorElementType.Bool => Make(numbers, sizes, number => number != 0),
        _ => throw new InvalidDataException($"it has an input of {type}, which is not supported"),
    };

    /// <summary>The numbers of a tensor; null if it has none with a fraction.</summary>
    public static float[]? Read(OrtValue value) => value.GetTensorTypeAndShape().ElementDataType switch
    {
        TensorElementType.Float => value.GetTensorDataAsSpan<float>().ToArray(),
        TensorElementType.Double => Array.ConvertAll(value.GetTensorDataAsSpan<double>().ToArray(), x => (float)x),
        TensorElementType.Float16 => Array.ConvertAll(
            value.GetTensorDataAsSpan<Float16>().ToArray(), x => (float)BitConverter.UInt16BitsToHalf(x.value)),
        _ => null,
    };

    private static OrtValue Make<T>(float[] numbers, long[] sizes, Converter<float, T> convert) where T : unmanaged =>
        OrtValue.CreateTensorValueFromMemory(Array.ConvertAll(numbers, convert), sizes);

    private static string Describe(TensorElementType type, int[] sizes, string[] symbols)
    {
        string SymbolAt(int i) => symbols[i] is { Length: > 0 } symbol ? symbol : "?";
        IEnumerable<string> texts =
            sizes.Select((size, i) => size >= 0 ? size.ToString(CultureInfo.InvariantCulture) : SymbolAt(i));
        return $"{type.ToString().ToLowerInvariant()}[{string.Join(", ", texts)}]";
    }
}

namespace TaskSwarm.Learning.Data;

/// <summary>Examples of one shape with their classes: images stored as bytes, which models receive as pixel values from
/// 0 to 1, or numbers of any other kind, such as samples of sound.</summary>
internal sealed class LabelledImages
{
    // One of the two holds the examples: bytes take a quarter of the memory.
    private readonly byte[]? _pixels;
    private readonly float[] _numbers;
    private readonly byte[] _labels;

    /// <summary>Takes ownership of the arrays; they must not be changed any more.</summary>
    /// <param name="pixels">Image by image, row by row; 0 to 255.</param>
    /// <param name="labels">The class of each image, from 0.</param>
    /// <param name="sizes">Height and width of an image, and its colours, if any; null: its pixels are a list.</param>
    /// <exception cref="ArgumentException">There is no image, or the sizes of the arrays do not match.</exception>
    public LabelledImages(byte[] pixels, byte[] labels, IReadOnlyList<int>? sizes = null)
        : this(pixels, [], labels, sizes)
    {
    }

    /// <summary>Takes ownership of the arrays; they must not be changed any more.</summary>
    /// <param name="numbers">Example by example, as models receive them.</param>
    /// <param name="labels">The class of each example, from 0.</param>
    /// <param name="sizes">The dimensions of an example; null: its numbers are a list.</param>
    /// <exception cref="ArgumentException">There is no example, or the sizes of the arrays do not match.</exception>
    public LabelledImages(float[] numbers, byte[] labels, IReadOnlyList<int>? sizes = null)
        : this(null, numbers, labels, sizes)
    {
    }

    private LabelledImages(byte[]? pixels, float[] numbers, byte[] labels, IReadOnlyList<int>? sizes)
    {
        int length = pixels?.Length ?? numbers.Length;
        if (labels.Length == 0 || length == 0 || length % labels.Length != 0)
        {
            throw new ArgumentException(
                $"{length} pixels are not the same number for each of {labels.Length} images.", nameof(pixels));
        }

        _pixels = pixels;
        _numbers = numbers;
        _labels = labels;
        Inputs = length / labels.Length;
        Sizes = sizes ?? [Inputs];
        Classes = labels.Max() + 1;
    }

    /// <summary>Number of images.</summary>
    public int Count => _labels.Length;

    /// <summary>Pixels per image.</summary>
    public int Inputs { get; }

    /// <summary>The dimensions of an image; their product is <see cref="Inputs"/>.</summary>
    public IReadOnlyList<int> Sizes { get; }

    /// <summary>One more than the highest class.</summary>
    public int Classes { get; }

    /// <summary>The class of each image.</summary>
    public ReadOnlySpan<byte> Labels => _labels;

    /// <summary>The pixels of all images, image by image; empty for other examples.</summary>
    public ReadOnlySpan<byte> Pixels => _pixels;

    /// <summary>Copies some images as input of a model.</summary>
    /// <param name="members">Their indices.</param>
    /// <param name="pixels">Receives pixel / 255, image by image.</param>
    /// <param name="labels">Receives the classes.</param>
    public void CopyTo(ReadOnlySpan<int> members, Span<float> pixels, Span<byte> labels)
    {
        for (int i = 0; i < members.Length; i++)
        {
            Span<float> to = pixels.Slice(i * Inputs, Inputs);
            labels[i] = _labels[members[i]];
            if (_pixels is null)
            {
                _numbers.AsSpan(members[i] * Inputs, Inputs).CopyTo(to);
                continue;
            }

            ReadOnlySpan<byte> from = _pixels.AsSpan(members[i] * Inputs, Inputs);
            for (int p = 0; p < from.Length; p++)
            {
                to[p] = from[p] * (1f / 255);
            }
        }
    }

    /// <summary>The same images with all labels shifted, modulo the number of classes.</summary>
    /// <param name="shift">Added to each label; 0 or more.</param>
    /// <param name="classes">Number of classes; all labels are below it.</param>
    public LabelledImages WithShiftedLabels(int shift, int classes) =>
        WithLabels([.. _labels.Select(label => (byte)((label + shift) % classes))]);

    /// <summary>The same images with other labels.</summary>
    /// <param name="labels">One for each image; must not be changed any more.</param>
    /// <exception cref="ArgumentException">The number of pixels is no multiple of that of labels.</exception>
    public LabelledImages WithLabels(byte[] labels) => new(_pixels, _numbers, labels, Sizes);

    /// <summary>Some of the images, in the order given.</summary>
    public LabelledImages Take(ReadOnlySpan<int> members) => _pixels is null
        ? new(Parts(_numbers, Inputs, members), Parts(_labels, 1, members), Sizes)
        : new(Parts(_pixels, Inputs, members), Parts(_labels, 1, members), Sizes);

    /// <summary>A model's outputs for all images, computed in batches.</summary>
    internal float[] Map(Func<ReadOnlySpan<float>, int, float[]> model, int outputsEach)
    {
        const int batch = 100;
        float[] pixels = new float[Math.Min(batch, Count) * Inputs];
        float[] outputs = new float[Count * outputsEach];
        foreach (int[] rows in Enumerable.Range(0, Count).Chunk(batch))
        {
            CopyTo(rows, pixels, new byte[rows.Length]);
            model(pixels.AsSpan(0, rows.Length * Inputs), rows.Length).CopyTo(outputs, rows[0] * outputsEach);
        }

        return outputs;
    }

    private static T[] Parts<T>(T[] all, int size, ReadOnlySpan<int> members)
    {
        var parts = new T[members.Length * size];
        for (int i = 0; i < members.Length; i++)
        {
            all.AsSpan(members[i] * size, size).CopyTo(parts.AsSpan(i * size));
        }

        return parts;
    }
}

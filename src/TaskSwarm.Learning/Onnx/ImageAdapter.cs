namespace TaskSwarm.Learning.Onnx;

/// <summary>Height, width and number of colours of an image. A list of numbers is an image of one row.</summary>
internal readonly record struct ImageSize(int Height, int Width, int Colours)
{
    public int Numbers => checked(Height * Width * Colours);
}

/// <summary>
/// Converts images to the form in which a model was trained: size, colours, order of the dimensions and normalisation.
/// </summary>
/// <remarks>Images are scaled with a triangle filter, whose support grows when they shrink, like <c>BILINEAR</c> of
/// Pillow. Grey becomes three equal colours; colours become grey as in ITU-R BT.601.</remarks>
internal sealed class ImageAdapter
{
    private readonly bool _coloursFirst;
    private readonly float _white;
    private readonly float[] _mean;
    private readonly float[] _deviation;
    private readonly Tap[] _rows;
    private readonly Tap[] _columns;

    /// <summary>Creates a conversion between two sizes; from three colours to one and back, no others.</summary>
    public ImageAdapter(ImageSize from, ImageSize to, bool coloursFirst, OnnxSettings settings)
    {
        From = from;
        To = to;
        _coloursFirst = coloursFirst;
        _white = (float)settings.White;
        _mean = PerColour(settings.Mean, "mean", 0);
        _deviation = PerColour(settings.Deviation, "deviation", 1);
        _rows = [.. Enumerable.Range(0, to.Height).Select(row => Tap.Of(row, from.Height, to.Height))];
        _columns = [.. Enumerable.Range(0, to.Width).Select(column => Tap.Of(column, from.Width, to.Width))];
        IsCopy = from == to && (to.Colours == 1 || !coloursFirst) && _white == 1 && _mean.All(m => m == 0)
            && _deviation.All(d => d == 1);
    }

    public ImageSize From { get; }

    public ImageSize To { get; }

    /// <summary>Whether images stay as they are.</summary>
    public bool IsCopy { get; }

    public void Convert(ReadOnlySpan<float> image, Span<float> to)
    {
        if (IsCopy)
        {
            image.CopyTo(to);
            return;
        }

        float[] scaled = Scale(image);
        int pixels = To.Height * To.Width;
        for (int at = 0; at < pixels; at++)
        {
            ReadOnlySpan<float> colours = scaled.AsSpan(at * From.Colours, From.Colours);
            for (int c = 0; c < To.Colours; c++)
            {
                float value;
                if (From.Colours == To.Colours)
                {
                    value = colours[c];
                }
                else if (From.Colours == 1)
                {
                    value = colours[0];
                }
                else
                {
                    value = (0.299f * colours[0]) + (0.587f * colours[1]) + (0.114f * colours[2]);
                }

                to[_coloursFirst ? (c * pixels) + at : (at * To.Colours) + c] =
                    ((value * _white) - _mean[c]) / _deviation[c];
            }
        }
    }

    private float[] Scale(ReadOnlySpan<float> image)
    {
        if ((From.Height, From.Width) == (To.Height, To.Width))
        {
            return image.ToArray();
        }

        int colours = From.Colours;
        float[] narrow = new float[From.Height * To.Width * colours];
        for (int at = 0; at < narrow.Length; at++)
        {
            int row = at / colours / To.Width;
            narrow[at] = _columns[at / colours % To.Width].Sum(
                image[((row * From.Width * colours) + (at % colours))..], colours);
        }

        float[] scaled = new float[To.Height * To.Width * colours];
        for (int at = 0; at < scaled.Length; at++)
        {
            int line = To.Width * colours;
            scaled[at] = _rows[at / line].Sum(narrow.AsSpan(at % line), line);
        }

        return scaled;
    }

    private float[] PerColour(IReadOnlyList<double> given, string field, float otherwise) => given.Count switch
    {
        0 => [.. Enumerable.Repeat(otherwise, To.Colours)],
        1 => [.. Enumerable.Repeat((float)given[0], To.Colours)],
        int count when count == To.Colours => [.. given.Select(number => (float)number)],
        int count => throw new InvalidDataException(
            $"it takes images of {To.Colours} colours, and {field} has {count} numbers"),
    };

    /// <summary>The weights of the pixels from which one pixel of a scaled line is made.</summary>
    private sealed record Tap(int First, float[] Weights)
    {
        public static Tap Of(int pixel, int from, int to)
        {
            double scale = (double)from / to;
            double reach = Math.Max(scale, 1);
            double centre = (pixel + 0.5) * scale;
            int first = Math.Max(0, (int)Math.Round(centre - reach, MidpointRounding.AwayFromZero));
            int end = Math.Min(from, (int)Math.Round(centre + reach, MidpointRounding.AwayFromZero));
            double[] weights =
            [
                .. Enumerable.Range(first, Math.Max(1, end - first))
                    .Select(p => Math.Max(0, 1 - (Math.Abs(p + 0.5 - centre) / reach))),
            ];
            double sum = weights.Sum();
            return new Tap(first, [.. weights.Select(weight => (float)(weight / sum))]);
        }

        public float Sum(ReadOnlySpan<float> line, int step)
        {
            float sum = 0;
            for (int i = 0; i < Weights.Length; i++)
            {
                sum += Weights[i] * line[(First + i) * step];
            }

            return sum;
        }
    }
}

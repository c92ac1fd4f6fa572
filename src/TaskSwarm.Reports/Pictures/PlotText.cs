using SkiaSharp;

namespace TaskSwarm.Reports.Pictures;

/// <summary>A size of text in plots, in pixels. The sizes can be read in a picture shown at half its width.</summary>
internal sealed record PlotText(float Size)
{
    public static readonly PlotText Title = new(20), Heading = new(16), Normal = new(14), Small = new(13);

    /// <summary>The share of a shortened text's width that its end gets.</summary>
    private const float EndShare = 0.4f;

    /// <summary>The height of a line.</summary>
    public float Height => Size + 3;

    public float WidthOf(string text)
    {
        using SKFont font = NewFont();
        return font.MeasureText(text);
    }

    /// <summary>A text, with an ellipsis in place of what exceeds a width. Its end stays, since names often differ only
    /// there.</summary>
    public string Fit(string text, float width)
    {
        using SKFont font = NewFont();
        if (font.MeasureText(text) <= width)
        {
            return text;
        }

        string[] letters = [.. text.EnumerateRunes().Select(static letter => letter.ToString())];
        string end = "…";
        for (int i = letters.Length - 1; i >= 0 && font.MeasureText(end + letters[i]) <= EndShare * width; i--)
        {
            end = end.Insert(1, letters[i]);
        }

        return text[..font.BreakText(text, Math.Max(0, width - font.MeasureText(end)))].TrimEnd() + end;
    }

    /// <summary>Writes a line from its left end, at the middle of its height.</summary>
    public void Write(SKCanvas canvas, string text, float left, float middle, SKColor colour)
    {
        using SKFont font = NewFont();
        using var ink = new SKPaint { Color = colour, IsAntialias = true };
        canvas.DrawText(text, left, middle + (0.35f * Size), SKTextAlign.Left, font, ink);
    }

    /// <summary>Writes a line into a box, in which it dims what lies below.</summary>
    public void Label(SKCanvas canvas, string text, SKRect box)
    {
        using var paper = new SKPaint { Color = SKColors.White.WithAlpha(215) };
        canvas.DrawRect(box, paper);
        Write(canvas, text, box.MidX - (WidthOf(text) / 2), box.MidY, Palette.Ink.ToSKColor());
    }

    private SKFont NewFont() => new(EmbeddedFont.Typeface, Size) { Subpixel = true, LinearMetrics = true };
}

using System.Text;
using TaskSwarm.Hosting;

namespace TaskSwarm.App.Output;

/// <summary>The colours of <see cref="ScreenText"/>.</summary>
internal enum Ink
{
    Plain,
    Bold,
    Faint,
    Good,
    Warning,
    Bad,
}

/// <summary>A line of a summary.</summary>
internal sealed record Fact(string Name, string Value, Ink Ink = Ink.Plain);

/// <summary>Pads, wraps and colours lines for standard output. Loading a library for that would take longer than a
/// small run does.</summary>
internal sealed class ScreenText(Terminal terminal)
{
    public const int Gap = 2;

    private readonly StringBuilder _text = new();
    private bool _needsEmptyLine;

    public int Width => terminal.LayoutWidth;

    /// <summary>Leaves one empty line between what was written and what follows, if there is both.</summary>
    public void Paragraph() => _needsEmptyLine = _text.Length > 0;

    /// <summary>Writes text that is wrapped at the screen's edge.</summary>
    public void Line(string text, Ink ink = Ink.Plain, int indent = 0) =>
        Wrap(new string(' ', indent), indent, text, ink);

    /// <summary>Writes names and values in two columns; a value stands below a name that leaves it too little room.
    /// </summary>
    public void Facts(IReadOnlyList<Fact> facts, int nameWidth = 0)
    {
        foreach (Fact fact in facts)
        {
            nameWidth = Math.Max(nameWidth, Math.Min(fact.Name.Length, Width / 2));
        }

        int indent = Gap + nameWidth + Gap;
        foreach (Fact fact in facts)
        {
            if (fact.Name.Length > nameWidth)
            {
                Line(fact.Name, Ink.Faint, Gap);
                Line(fact.Value, fact.Ink, indent);
                continue;
            }

            Wrap($"  {Paint(fact.Name.PadRight(nameWidth), Ink.Faint)}  ", indent, fact.Value, fact.Ink);
        }
    }

    /// <summary>Counts what a list has left out, if anything.</summary>
    public void Rest(int count, string what = "more")
    {
        if (count > 0)
        {
            Line($"and {Readable.Count(count)} {what}", Ink.Faint, Gap);
        }
    }

    /// <summary>A finished text for standard output. On a screen, its lines are wrapped between words, and go on below
    /// their last column; pipes and files get them whole, for tools such as grep.</summary>
    public static string Fit(Terminal terminal, string text)
    {
        if (!terminal.IsOutWatched)
        {
            return text;
        }

        var screen = new ScreenText(terminal);
        foreach (string line in text.ReplaceLineEndings("\n").Split('\n'))
        {
            // A column further right would leave too little room.
            int gap = line.AsSpan(0, Math.Min(line.Length, screen.Width / 2)).LastIndexOf("  ");
            int indent = gap < 0 ? 0 : gap + Gap;
            screen.Wrap(line[..indent], indent, line[indent..], Ink.Plain);
        }

        return screen.ToString().TrimEnd();
    }

    /// <summary>Rows in columns. On a screen that is too narrow, all rows go on in a further line after the same
    /// column; pipes and files get one line for each row.</summary>
    public static string Columns(Terminal? terminal, IReadOnlyList<string[]> rows)
    {
        int room = terminal is { IsOutWatched: true } ? terminal.LayoutWidth : int.MaxValue;
        int[] widths = [.. rows[0].Select((_, column) => rows.Max(row => row[column].Length))];
        List<string> lines = [];
        foreach (string[] row in rows)
        {
            string line = row[0].PadRight(widths[0]);
            for (int column = 1; column < widths.Length; column++)
            {
                if (line.Length + Gap + widths[column] > room)
                {
                    lines.Add(line.TrimEnd());
                    line = "";
                }

                line += new string(' ', Gap) + row[column].PadRight(widths[column]);
            }

            lines.Add(line.TrimEnd());
        }

        string text = string.Join(Environment.NewLine, lines.Where(static line => line.Length > 0));
        return terminal is null ? text : Fit(terminal, text);
    }

    public override string ToString() => _text.ToString();

    private void Wrap(string head, int indent, string text, Ink ink)
    {
        if (_needsEmptyLine)
        {
            _text.Append(terminal.Out.NewLine);
            _needsEmptyLine = false;
        }

        foreach (string line in text.Split('\n'))
        {
            string rest = line;
            do
            {
                int end = EndOfLine(rest, Width - indent);
                _text.Append((head + Paint(rest[..end].TrimEnd(), ink)).TrimEnd()).Append(terminal.Out.NewLine);
                rest = rest[end..].TrimStart();
                head = new string(' ', indent);
            }
            while (rest.Length > 0);
        }
    }

    /// <summary>After the last word that fits, or within a word that is longer than a line.</summary>
    private static int EndOfLine(string text, int room)
    {
        if (text.Length <= room)
        {
            return text.Length;
        }

        if (text.LastIndexOf(' ', room) is > 0 and int blank)
        {
            return blank;
        }

        return char.IsLowSurrogate(text[room]) ? room - 1 : room;
    }

    private string Paint(string text, Ink ink)
    {
        string? code = ink switch
        {
            Ink.Bold => "1",
            Ink.Faint => "90",
            Ink.Good => "32",
            Ink.Warning => "93",
            Ink.Bad => "91",
            _ => null,
        };
        return terminal.OutInColour && code is not null ? $"\e[{code}m{text}\e[0m" : text;
    }
}

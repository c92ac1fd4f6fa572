using System.CommandLine;
using System.Globalization;
using TaskSwarm.App.Output;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Reports.Pictures;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.App.Runs;

/// <summary><c>plot</c>: draws stored runs, one or several side by side.</summary>
internal sealed class PlotCommand(Terminal terminal, ScenarioCatalog catalog)
{
    private const int MaxRuns = 12;
    private const int MaxPixels = 10_000;

    private readonly Argument<string[]> _runs = Options.Several(
        "RUN", "Run ids, prefixes of them, or 'last'; several are drawn side by side");

    private readonly Option<string?> _out = Options.Text(
        "--out", "FILE.png|svg|csv", "Picture to write, or the curves of one run as CSV (default: RUN.png)");

    private readonly Option<PlotSize?> _size = Options.Of(
        "--size", "W[xH]", "Width and height in pixels (default: 1200 for one run, as high as its panels need)",
        ReadSize, $"a width or WIDTHxHEIGHT in pixels up to {MaxPixels}, such as 800 or 800x600");

    private readonly Option<string?> _panels = Options.Text(
        "--panels", "NAME,...", "Panels to draw: words of their titles, 'map' or 'gantt' (default: all)");

    private readonly Option<string?> _session = Options.Text(
        "--session", "NAME", "Draw one session of model calls as a waterfall");

    private readonly StoreOption _store = new(terminal, catalog);

    public Command Build() => new DocumentedCommand(
        "plot", "Draw stored runs as PNG or SVG", "plot last --out run.png", "plot k7f2 p3ab --out both.svg",
        "plot last --panels map --size 800x600 --out map.png", "plot last --session job-7")
    {
        _runs, _out, _size, _panels, _session, _store,
    }.Does(Plot);

    private static PlotSize? ReadSize(string text)
    {
        int[] sides = Array.ConvertAll(
            text.Split('x', 'X', '×'),
            side => int.TryParse(side, NumberStyles.None, CultureInfo.InvariantCulture, out int pixels) ? pixels : 0);
        return sides.Length <= 2 && Array.TrueForAll(sides, pixels => pixels is > 0 and <= MaxPixels)
            ? new PlotSize(sides[0], sides.Length == 2 ? sides[1] : null)
            : null;
    }

    /// <summary>The figures with only the panels of some names, in their order.</summary>
    private static Figure[] Choose(Figure[] figures, string list)
    {
        PlotPanel[] all = [.. figures.SelectMany(figure => figure.Plot.Panels)];
        string[] names = list.Split(',', StringSplitOptions.TrimEntries);
        if (Array.Find(names, name => PanelNames.Find(all, name) is []) is string unknown)
        {
            string known = string.Join(", ", all.Select(PanelNames.Of).Distinct());
            throw new UsageException($"--panels: unknown panel \"{unknown}\"; expected one of {known}");
        }

        PlotPanel[] chosen = [.. names.SelectMany(name => PanelNames.Find(all, name)).Distinct()];
        return Array.ConvertAll(figures, figure => figure with
        {
            Plot = figure.Plot with { Panels = [.. chosen.Where(figure.Plot.Panels.Contains)] },
        });
    }

    /// <summary>What tells a run from others of its scenario.</summary>
    private static string SubtitleOf(PersistedRun run)
    {
        string name = $"{run.Record.Id}, {run.Record.Strategy}";
        return run.Description.Scenarios is [_, .., var fork]
            ? ($"{name}; from {SimTimeFormatter.Of(run.Simulation).LabelOf(fork.From)}: "
                + $"{string.Join(", ", fork.Changes)}")
                .TrimEnd(':', ' ')
            : name;
    }

    private static Figure WaterfallOf(RunArchive archive, PersistedRun run, string name, CancellationToken interrupts)
    {
        StoredHistory history = run.Gap is string gap ? throw new RunArchiveException(gap) : new(archive, run);
        return Explainer.Task(new RunSoFar(history, history.Facts, interrupts), name).Job is { } job
            ? Waterfall.Of(history.Facts, job)
            : throw new UsageException(
                $"--session: run {run.Record.Id} has no session {name}; expected a stream with steps and a number, "
                + "as STREAM-1");
    }

    private int Plot(ParseResult parsed)
    {
        string[] ids = Options.Words(parsed, _runs);
        string? file = parsed.GetValue(_out);
        if (ids.Length > MaxRuns)
        {
            throw new UsageException($"plot: expected at most {MaxRuns} runs side by side");
        }

        if (parsed.GetValue(_session) is not null && file?.EndsWithIgnoringCase(".csv") == true)
        {
            throw new UsageException($"--out {file}: a session has no curves; use explain with --format json");
        }

        if (ids.Length > 1 && file?.EndsWithIgnoringCase(".csv") == true)
        {
            throw new UsageException($"--out {file}: a table has the curves of one run; expected .png or .svg");
        }

        OutputFile.RequirePlot(file, "--out");
        return FileForRun.Guard(terminal, ids[0], () => _store.Use(parsed, archive =>
        {
            PersistedRun[] runs = Array.ConvertAll(ids, id => Open(archive, id));
            file ??= string.Join('-', runs.Select(run => run.Record.Id)) + ".png";
            OutputFile.RequirePlot(file, "--out");
            Figure Draw(PersistedRun run, CancellationToken interrupts) => parsed.GetValue(_session) is string session
                ? WaterfallOf(archive, run, session, interrupts)
                : FigureOf(archive, run, interrupts);
            return OutputFile.Interruptible(terminal, file, interrupts => Write(
                parsed, file, Array.ConvertAll(runs, run => Draw(run, interrupts) with
                {
                    Subtitle = runs.Length > 1 ? SubtitleOf(run) : "",
                })));
        }));
    }

    private PersistedRun Open(RunArchive archive, string id)
    {
        PersistedRun? run = null;
        _ = FileForRun.Guard(terminal, id, () =>
        {
            run = archive.FindAsync(id).GetAwaiter().GetResult();
            return ExitCode.Done;
        });
        return run!;
    }

    private Figure FigureOf(RunArchive archive, PersistedRun run, CancellationToken interrupts)
    {
        RunResult result = new StoredReaders(archive, run, interrupts).Result(terminal.Error.WriteLine);
        if (!run.HasEnded)
        {
            string time = SimTimeFormatter.Of(run.Simulation).LabelOf(result.SimulatedTime);
            terminal.Error.WriteLine($"Run {run.Record.Id} has not finished; drawing it up to {time}.");
        }

        try
        {
            _ = run.Timeline;
        }
        catch (RunArchiveException e)
        {
            terminal.Error.WriteLine($"warning: only the tasks of run {run.Record.Id} are drawn. {e.Message}");
        }

        return RunPicture.Of(result);
    }

    private int Write(ParseResult parsed, string file, Figure[] all)
    {
        Figure[] figures = parsed.GetValue(_panels) is string names ? Choose(all, names) : all;
        PlotSize? size = parsed.GetValue(_size);
        if (size is not null && !file.EndsWithIgnoringCase(".csv")
            && new PlotSheet(figures, size).Objection is string objection)
        {
            throw new UsageException($"--size: {objection}, or fewer --panels");
        }

        RunPicture.WarnOfMissingLetters(terminal, file, figures);
        return OutputFile.Report(terminal, file, OutputFile.Write(file, draft => PlotFile.Save(figures, draft, size)));
    }
}

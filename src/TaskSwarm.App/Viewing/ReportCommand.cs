using System.CommandLine;
using TaskSwarm.App.Output;
using TaskSwarm.App.Runs;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Scenarios;
using TaskSwarm.Web;

namespace TaskSwarm.App.Viewing;

/// <summary><c>report</c>: writes runs with the page that plays them into one file.</summary>
internal sealed class ReportCommand(Terminal terminal, ScenarioCatalog catalog)
{
    private readonly Argument<string> _run = StoreOption.Run();
    private readonly Argument<string?> _second = Options.Optional("RUN2", "Second run to compare with");
    private readonly Option<string?> _out = Options.Text("--out", "FILE.html", "HTML file to write");
    private readonly VideoOptions _video = new();
    private readonly Option<bool> _force = Options.Force();
    private readonly StoreOption _store = new(terminal, catalog);

    public Command Build() => new DocumentedCommand(
        "report", "Save a run as a self-contained HTML page or a video",
        "report k7f2 --out run.html", "report k7f2 p3ab --out comparison.html", "report k7f2 --video run.mp4")
    {
        _run, _second, _out, _force, _store, _video.All,
    }.Does(Write);

    private int Write(ParseResult parsed)
    {
        bool mayReplace = parsed.GetValue(_force);
        bool wantsVideo = _video.IsGiven(parsed, mayReplace);
        string? page = parsed.GetValue(_out);
        if (page is null && !wantsVideo)
        {
            throw new UsageException("report: expected --out FILE.html or --video FILE");
        }

        if (Path.GetExtension(page)?.ToLowerInvariant() is ".png" or ".svg" or ".jpg" or ".jpeg" or ".pdf" or ".gif"
            or ".mp4" or ".webm" or ".csv" or ".xlsx" or ".json")
        {
            throw new UsageException($"--out {page}: a report is HTML, so name it FILE.html; "
                + "use --video for a video, 'plot' for a picture, 'export' for data");
        }

        OutputFile.Require(page, mayReplace, "--out");
        return FileForRun.Guard(terminal, parsed.GetValue(_run), () => _store.Use(parsed, archive =>
        {
            PersistedRun Find(string id) => ViewCommand.Watchable(archive.FindAsync(id).GetAwaiter().GetResult());
            string?[] ids = [parsed.GetRequiredValue(_run), parsed.GetValue(_second)];
            Task<string> Html() => new ReportFile(archive).WriteAsync([.. ids.OfType<string>().Select(Find)]);
            int code = page is null
                ? ExitCode.Done
                : OutputFile.Create(terminal, page, Html().GetAwaiter().GetResult(), mayReplace);
            return code == ExitCode.Done && wantsVideo
                ? _video.Write(terminal, archive, parsed.GetRequiredValue(_run), parsed)
                : code;
        }));
    }
}

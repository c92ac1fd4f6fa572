using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Playback;

namespace TaskSwarm.Web;

/// <summary>Writes one or two runs with the page that plays them into one HTML file, which needs no network.</summary>
internal sealed class ReportFile(RunArchive archive)
{
    /// <summary>Largest size of a file, in bytes.</summary>
    public const int MaxBytes = 5_000_000;

    /// <summary>What its playbacks may take of that.</summary>
    private const int PlaybackBytes = 3_500_000;

    /// <summary>The file's content for one run, or for two to compare.</summary>
    public async Task<string> WriteAsync(IReadOnlyList<PersistedRun> runs)
    {
        string html = Page();
        Difference? difference = runs.Count < 2
            ? null
            : await WatchedRuns.BetweenAsync(archive, runs[0], runs[1], default);
        var files = new Dictionary<string, EmbeddedRun>();
        foreach (PersistedRun run in runs)
        {
            using var playback = new RunPlayback(archive, run.Record.Id);
            byte[] file = await playback.ReadAsync(new PlaybackLimits { PackedBytes = PlaybackBytes / runs.Count });
            files[run.Record.Id] = new EmbeddedRun(PlaybackFile.Pack(file), []);
        }

        string Data() => JsonSerializer.Serialize(
            new { mode = "file", runs = runs.Select(r => r.Record.Id), files, difference }, JsonSerializerOptions.Web);
        int room = MaxBytes - Encoding.UTF8.GetByteCount(html) - Encoding.UTF8.GetByteCount(Data());
        foreach (PersistedRun run in runs)
        {
            await AddStoriesAsync(run, files[run.Record.Id].Stories, room / runs.Count);
        }

        return PageFiles.Replace(html, PageFiles.Settings, Data());
    }

    /// <summary>The page with its script and its styles inside. It may load nothing, and execute only this script.
    /// </summary>
    private static string Page()
    {
        string script = PageFiles.Read("page.js");
        string styles = PageFiles.Read("styles.css");
        string policy = $"default-src 'none'; script-src '{HashOf(script)}'; style-src '{HashOf(styles)}'; "
            + "img-src data: blob:; base-uri 'none'; form-action 'none'";
        string html = PageFiles.Replace(
            PageFiles.Read("index.html"), "<meta charset=\"utf-8\">",
            $"<meta charset=\"utf-8\">\n    <meta http-equiv=\"Content-Security-Policy\" content=\"{policy}\">");
        html = PageFiles.Replace(html, "<a id=\"start\"", "<a id=\"start\" hidden");
        html = PageFiles.Replace(
            html, "<link rel=\"stylesheet\" href=\"styles.css\">", $"<style>{styles}</style>");
        return PageFiles.Replace(html, "<script src=\"page.js\"></script>", $"<script>{script}</script>");
    }

    private static string HashOf(string text) =>
        "sha256-" + Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private async Task AddStoriesAsync(PersistedRun run, Dictionary<string, Story> stories, int room)
    {
        if (await archive.LastResultAsync(run) is not RunResult result)
        {
            return;
        }

        foreach ((string subject, Story story) in RunStories.Of(new StoredHistory(archive, run), result.Ledger))
        {
            // A colon and a comma separate the entries.
            room -= JsonSerializer.SerializeToUtf8Bytes(subject).Length
                + JsonSerializer.SerializeToUtf8Bytes(story, JsonSerializerOptions.Web).Length + 2;
            if (room < 0)
            {
                return;
            }

            stories.TryAdd(subject, story);
        }
    }

    /// <summary>A run in the file.</summary>
    /// <param name="Playback">Its playback, compressed with gzip, in base64.</param>
    /// <param name="Stories">Histories by <c>agent:NAME</c> and <c>task:NAME</c>.</param>
    private sealed record EmbeddedRun(string Playback, Dictionary<string, Story> Stories);
}

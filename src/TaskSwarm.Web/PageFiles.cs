using TaskSwarm.Hosting.Runs;

namespace TaskSwarm.Web;

/// <summary>The files of the page, which are part of this assembly.</summary>
internal static class PageFiles
{
    /// <summary>What the page shows, in its template.</summary>
    public const string Settings = "{\"mode\":\"server\",\"runs\":[]}";

    /// <summary>The page as HTML; it refers to <c>page.js</c> and <c>styles.css</c>.</summary>
    /// <param name="settings">What it shows, as JSON.</param>
    public static string Html(string settings) => Replace(Read("index.html"), Settings, settings);

    public static string Read(string name) => typeof(PageFiles).Assembly.ReadText(name);

    /// <summary>Replaces a part of the page that must be there.</summary>
    public static string Replace(string html, string part, string by)
    {
        int at = html.IndexOf(part, StringComparison.Ordinal);
        return at < 0
            ? throw new InvalidOperationException($"The page does not contain {part}.")
            : string.Concat(html.AsSpan(0, at), by, html.AsSpan(at + part.Length));
    }
}

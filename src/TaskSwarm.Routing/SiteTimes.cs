using TaskSwarm.Kernel.Routing;

namespace TaskSwarm.Routing;

/// <summary>The same site at other times, all in microseconds.</summary>
internal static class SiteTimes
{
    /// <summary>The site without the parts of its windows that lie before a time. If all do, any service is late.
    /// </summary>
    public static ServiceSite NotBefore(this ServiceSite site, long time)
    {
        TimeWindow Later(TimeWindow window) => window with { Ready = Math.Max(window.Ready, time) };
        TimeWindow[] windows = [.. (site.Windows ?? []).Where(window => window.Due >= time).Select(Later)];
        return site with
        {
            Window = site.Window with { Ready = windows.FirstOrDefault(Later(site.Window)).Ready },
            Windows = windows.Length > 1 ? windows : null,
        };
    }

    /// <summary>The site with all its windows later by a time.</summary>
    public static ServiceSite Shifted(this ServiceSite site, long by)
    {
        TimeWindow Later(TimeWindow window) => new(window.Ready + by, Math.Min(TimeWindow.Latest, window.Due + by));
        return site with { Window = Later(site.Window), Windows = site.Windows?.Select(Later).ToArray() };
    }
}

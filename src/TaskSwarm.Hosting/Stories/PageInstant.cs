using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Hosting.Stories;

/// <summary>The page writes the times in a text by its own clock. An invisible separator after an instant tells it from
/// a duration; see <c>links.ts</c>.</summary>
internal static class PageInstant
{
    public static string TextOf(SimTime instant) => $"{instant}\u2063";
}

using System.Globalization;

namespace TaskSwarm.Cluster.Messages;

/// <summary>Who submitted a job or a run, and when. The command reports this itself, so it is not authenticated.
/// </summary>
/// <param name="User">The name of the user's account.</param>
/// <param name="Machine">The name of the user's machine.</param>
/// <param name="Time">The instant in UTC, as in <c>2026-03-01T09:30:00Z</c>.</param>
internal sealed record Submission(string User, string Machine, string Time)
{
    public static Submission Now() => new(
        Environment.UserName, Environment.MachineName,
        DateTimeOffset.UtcNow.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture));

    public string Who() => $"{User}@{Machine}";
}

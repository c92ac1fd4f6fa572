using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.ModelCollaboration;

/// <summary>How long a round waits if the scenario does not say: long enough for every answer at the members' known
/// speeds, so that it only ends the wait for members that dropped out and for lost messages. A server learns of faults
/// that slow members down from their answers; see <see cref="AnswerTimes"/>.</summary>
internal sealed class DefaultDeadline(ModelPlan plan, Simulation simulation)
{
    public const double LongestSeconds = 3650 * 86_400.0;

    /// <summary>Lets heartbeats at the default interval reveal a failure first, so that a short outage does not use up
    /// many rounds.</summary>
    private const double MarginSeconds = 5;

    /// <summary>For a round of members.</summary>
    /// <param name="operations">The work of a member, by its number.</param>
    /// <param name="bytes">All requests, which share the server's link, and one answer.</param>
    public SimDuration ForMembers(Func<int, double> operations, double bytes) => Of(
        waiting: 0,
        plan.Traits.Select((traits, member) =>
            operations(member) / traits.Speed * Math.Max(1, traits.Stragglers?.GreatestFactor ?? 1)).Max(),
        bytes);

    /// <summary>For agents that wait and compute for so many seconds, and exchange so many bytes.</summary>
    public SimDuration Of(double waiting, double computing, double bytes)
    {
        int[] groups = [.. Enumerable.Range(0, simulation.Network.Groups)];
        double transfer = groups.SelectMany(from => groups.Select(to => simulation.Network.Link(from, to)))
            .Max(link => link.BitsPerSecond > 0 ? 8 * bytes / link.BitsPerSecond : 0);
        double answer = computing + transfer + (2 * plan.TalkTime.Seconds);
        return SimDuration.FromSeconds(Math.Min(LongestSeconds, waiting + (2 * answer) + MarginSeconds));
    }
}

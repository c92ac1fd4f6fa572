namespace TaskSwarm.Serving.Teams;

/// <summary>Counts the ballots of a vote.</summary>
internal static class Vote
{
    /// <summary>The most frequent ballot, or the earliest of equals. There must be one.</summary>
    public static (string Ballot, int Count) Leading(IEnumerable<string> ballots)
    {
        (string ballot, int count) = ballots.CountBy(ballot => ballot).MaxBy(tally => tally.Value);
        return (ballot, count);
    }
}

using TaskSwarm.Cluster.Members;

namespace TaskSwarm.Cluster.Jobs;

/// <summary>Detects stored jobs that were submitted by another version or build than the cluster now runs.</summary>
internal static class JobVersionCheck
{
    /// <summary>The error message, with a remedy, if the job's version or build differs from the cluster's; else null.
    /// </summary>
    public static string? Objection(JobRow row, JobOrder order, ProgramVersion cluster)
    {
        // The version has the form "PROGRAM, KIND LAYOUT".
        string program = order.Version.Split(',')[0];
        if (program == cluster.WithoutCommit)
        {
            return cluster.SuitsProgram(TrialVersion.ProgramIn(order.Version))
                ? null
                : $"The job was submitted by another build of the program than the nodes run. {RemedyFor(row)}";
        }

        if (NumberOf(program) is not Version number)
        {
            return null;
        }

        string relation = number.CompareTo(NumberOf(cluster.Name)) switch
        {
            < 0 => "older than",
            > 0 => "newer than",
            _ => "of another build than",
        };
        return $"The job is {relation} the cluster: version {program} submitted it, and the nodes run "
            + $"{cluster.WithoutCommit}. {RemedyFor(row)}";
    }

    private static string RemedyFor(JobRow row) => row.Command is "sweep" or "compare"
        ? $"Save its trials with 'jobs attach {row.Job} --results FILE', then repeat the {row.Command} command "
            + "with --results FILE and without --detach."
        : "Submit it again.";

    private static Version? NumberOf(string name) =>
        Version.TryParse(name.Split(' ', '+', '-')[0], out Version? number) ? number : null;
}

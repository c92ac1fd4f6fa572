using TaskSwarm.Hosting;

namespace TaskSwarm.Experiments.Comparison;

/// <summary>The one build whose runs count in the figures of a comparison. A results file keeps the runs of other
/// versions, whose agents may decide differently, so a mean over them all would be that of no program.</summary>
internal sealed class CountedBuild
{
    private readonly string _version;
    private readonly string _counted;

    /// <summary>Chooses the build that has made most runs; among equals, this one.</summary>
    /// <param name="runs">The runs of a comparison.</param>
    /// <param name="version">The version of this program. Its runs are all of this build.</param>
    public CountedBuild(IEnumerable<ResultsLine> runs, string version)
    {
        _version = version;
        KeyValuePair<string, int>[] builds =
        [
            .. runs.CountBy(BuildOf).OrderByDescending(static build => build.Value)
                .ThenBy(build => build.Key != version).ThenBy(static build => build.Key, StringComparer.Ordinal),
        ];
        _counted = builds is [var most, ..] ? most.Key : version;
        string maker = $"version {ResultsLine.ReleaseOf(_counted)}";
        const string Remedy = "To make all runs with this version, give --results another file.";
        if (builds.Length > 1)
        {
            Note = $"The figures are of the {Readable.Of(builds[0].Value, "run")} of {maker}, and leave out "
                + $"{Readable.Count(builds.Skip(1).Sum(static build => build.Value))} of other builds. {Remedy}";
        }
        else if (_counted != version)
        {
            Note = $"These runs are of {maker}. {Remedy}";
        }
    }

    /// <summary>What a reader of the figures must know; null if this build has made all runs.</summary>
    public string? Note { get; }

    public bool HasMade(ResultsLine run) => BuildOf(run) == _counted;

    private string BuildOf(ResultsLine run) =>
        (run.Version ?? run.Origin?.Build) is string build && ResultsLine.ReleaseOf(build) != _version
            ? build
            : _version;
}

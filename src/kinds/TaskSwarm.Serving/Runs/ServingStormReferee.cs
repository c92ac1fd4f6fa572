using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Serving.Teams;
using static System.FormattableString;

namespace TaskSwarm.Serving.Runs;

/// <summary>Knows what answers are judged by, and where a scenario states their deadlines.</summary>
internal sealed class ServingStormReferee(ServingSections sections) : StormReferee
{
    /// <summary>Accuracy comes last, since it changes by chance whenever another model answers.</summary>
    public override IReadOnlyList<ObjectiveTerm> Objective => sections.Outcomes is null
        ?
        [
            new(ServingMetrics.LatencySeconds.Mean), new(ServingMetrics.CostUsd),
            new(ServingMetrics.RequestsRightShare) { IsMaximised = true },
        ]
        :
        [
            new(CommonMetrics.TasksResponseSeconds.Mean), new(TeamMetrics.CostPerTaskUsd),
            new(TeamMetrics.CorrectShare) { IsMaximised = true },
        ];

    public override IReadOnlyList<string> SettingsWithoutDeadlines
    {
        get
        {
            if (sections.Outcomes is { } outcomes)
            {
                return outcomes.Deadline is null ? [] : ["outcomes.deadline=null"];
            }

            return
            [
                .. sections.Requests.Index().Where(static stream => stream.Item.Deadline is not null)
                    .Select(static stream => Invariant($"requests[{stream.Index}].deadline=null")),
            ];
        }
    }
}

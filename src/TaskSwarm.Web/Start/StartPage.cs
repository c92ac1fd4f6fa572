using TaskSwarm.Hosting.Runs;

namespace TaskSwarm.Web.Start;

/// <summary>What the start page asks for: shipped scenarios, new runs of them, and how stored runs ended.</summary>
internal sealed class StartPage(RunArchive archive, ScenarioGallery gallery, BackgroundForks background)
{
    public ScenarioGallery Gallery => gallery;

    public RunOutcomes Outcomes { get; } = new(archive);

    /// <summary>Starts a run of a shipped scenario.</summary>
    /// <returns>Its id, once it can be watched.</returns>
    public async Task<string> RunAsync(string scenario, RunChoice choice)
    {
        ChosenRun run = gallery.Choose(scenario, choice);
        return await background.StartAsync(run.File, run.Scenario, run.Command);
    }
}

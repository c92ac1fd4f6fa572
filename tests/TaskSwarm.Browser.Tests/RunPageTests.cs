using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Shouldly;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Store;
using TaskSwarm.System.Tests;
using TaskSwarm.Web;
using Xunit;

namespace TaskSwarm.Browser.Tests;

/// <summary>The page on which runs are watched, in a browser.</summary>
public sealed class RunPageTests(WatchedStore store) : PageTest(store)
{
    private const string Time = "taskswarm.session.time";

    [SkippableFact]
    public async Task A_run_can_be_played_dragged_and_asked_about()
    {
        IPage page = await Store.OpenAsync();
        await using PageServer server = await Store.ServeAsync(Store.Run);
        List<string> problems = Listen(page);
        await page.GotoAsync(server.Address.AbsoluteUri);
        await Assertions.Expect(page.GetByRole(AriaRole.Heading, new() { Name = "city-couriers" })).ToBeVisibleAsync();

        await page.GetByRole(AriaRole.Button, new() { Name = "Play" }).ClickAsync();
        await page.WaitForFunctionAsync($"() => {Time} > 0");
        await page.GetByRole(AriaRole.Button, new() { Name = "Pause" }).ClickAsync();

        ILocator bar = page.GetByRole(AriaRole.Slider, new() { Name = "Time" });
        LocatorBoundingBoxResult box = (await bar.BoundingBoxAsync())!;
        await page.Mouse.MoveAsync(box.X + (box.Width / 4), box.Y + (box.Height / 2));
        await page.Mouse.DownAsync();
        await page.Mouse.MoveAsync(box.X + (box.Width / 2), box.Y + (box.Height / 2));
        await page.Mouse.UpAsync();
        double half = await page.EvaluateAsync<double>("taskswarm.session.end / 2");
        (await page.EvaluateAsync<double>(Time)).ShouldBe(half, half / 5);

        await page.GetByRole(AriaRole.Group, new() { Name = "Agents" }).GetByText("truck-1").ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.List, new() { Name = "History of truck-1" }))
            .ToContainTextAsync("wins order-");
        problems.ShouldBeEmpty();
    }

    [SkippableFact]
    public async Task A_fork_with_a_fault_appears_beside_its_run_with_the_first_difference()
    {
        IPage page = await Store.OpenAsync();
        await using PageServer server = await Store.ServeAsync(Store.Run);
        await page.GotoAsync($"{server.Address}#t=1200&agent=van-1");
        await page.GetByRole(AriaRole.Tab, new() { Name = "What if" }).ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Add: Crash" }).ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Simulate" }).ClickAsync();

        await page.WaitForFunctionAsync("() => taskswarm.session.runs.length === 2");
        await page.GetByRole(AriaRole.Tab, new() { Name = "Difference" }).ClickAsync();
        ILocator difference = page.GetByRole(AriaRole.Tabpanel, new() { Name = "Difference" });
        await Assertions.Expect(difference).ToContainTextAsync("First difference");
        (await page.EvaluateAsync<double>("taskswarm.session.difference.event.at")).ShouldBeGreaterThanOrEqualTo(1200);
    }

    [SkippableFact]
    public async Task A_run_that_goes_on_is_followed_to_its_end()
    {
        IPage page = await Store.OpenAsync();
        string id = RunStore.NewId();
        var mayGoOn = new TaskCompletionSource();
        Task<RecordedRun> run = Store.MakeAsync(id, mayGoOn.Task);
        while ((await Store.Archive.Store.ListAsync()).Runs.All(r => r.Id != id || r.Epochs == 0))
        {
            // Each look reads the store.
        }

        await using PageServer server = await Store.ServeAsync(id);
        await page.GotoAsync(server.Address.AbsoluteUri);
        await Assertions.Expect(page.GetByText("running", new() { Exact = true })).ToBeVisibleAsync();
        double soFar = await page.EvaluateAsync<double>("taskswarm.session.end");
        mayGoOn.SetResult();

        await Assertions.Expect(page.GetByText("completed", new() { Exact = true })).ToBeVisibleAsync();
        (await page.EvaluateAsync<double>("taskswarm.session.end")).ShouldBeGreaterThan(soFar);
        (await run).Result.Digest.ShouldBe((await Store.Archive.FindAsync(Store.Run)).Record.Digest);
    }

    [SkippableFact]
    public async Task A_report_opens_from_disk_and_asks_the_network_for_nothing()
    {
        IPage page = await Store.OpenAsync(offline: true);
        string file = Path.Combine(Directory.CreateTempSubdirectory("taskswarm-report-").FullName, "run.html");
        PersistedRun run = await Store.Archive.FindAsync(Store.Run);
        await File.WriteAllTextAsync(file, await new ReportFile(Store.Archive).WriteAsync([run]));
        var requests = new List<string>();
        page.Request += (_, request) => requests.Add(request.Url);
        List<string> problems = Listen(page);
        await page.GotoAsync(new Uri(file).AbsoluteUri);

        await page.GetByRole(AriaRole.Group, new() { Name = "Agents" }).GetByText("truck-1").ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.List, new() { Name = "History of truck-1" }))
            .ToContainTextAsync("wins order-");
        requests.ShouldAllBe(url => url.StartsWith("file:") || url.StartsWith("data:") || url.StartsWith("blob:"));
        problems.ShouldBeEmpty();
        Directory.Delete(Path.GetDirectoryName(file)!, recursive: true);
    }

    [SkippableFact]
    public async Task Other_pages_in_the_same_browser_learn_nothing()
    {
        IPage page = await Store.OpenAsync();
        await using PageServer server = await Store.ServeAsync(Store.Run);
        await page.RouteAsync("http://elsewhere.example/", route => route.FulfillAsync(new()
        {
            ContentType = "text/html",
            Body = "<title>elsewhere</title>",
        }));
        await page.GotoAsync("http://elsewhere.example/");

        // Even with the token, which they cannot know.
        foreach (string mode in new[] { "cors", "no-cors" })
        {
            string answer = await page.EvaluateAsync<string>(
                "([url, mode]) => fetch(url, { mode }).then(r => r.text(), e => 'refused')",
                new[] { $"{server.Address}api/runs", mode });
            answer.ShouldNotContain(Store.Run);
        }

        IAPIResponse wrong = await page.Context.APIRequest.GetAsync(new Uri(server.Address, "/0123/").AbsoluteUri);
        wrong.Status.ShouldBe(404);
    }

    [SkippableFact]
    public async Task A_run_is_watched_while_it_is_made_and_the_page_says_when_the_program_was_killed()
    {
        IPage page = await Store.OpenAsync();
        using var process = TaskSwarmProcess.Start("run", WatchedStore.Scenario, "--view");
        process.UntilSaid("Press Ctrl-C");
        await page.GotoAsync(Regex.Match(process.Said(), @"http://\S+").Value);
        await Assertions.Expect(page.GetByText("completed", new() { Exact = true })).ToBeVisibleAsync();

        process.KillAfter(TimeSpan.Zero);
        await Assertions.Expect(page.Locator("#notice")).ToContainTextAsync("has ended");
        process.End().Output.ShouldContain("city-couriers completed");
    }

    [SkippableTheory]
    [MoreData(0)]
    [InlineData(1)]
    [MoreData(5)]
    public async Task Watching_a_run_does_not_change_it(int pages)
    {
        string id = RunStore.NewId();
        await using PageServer server = await Store.ServeAsync(id);
        var mayGoOn = new TaskCompletionSource();
        Task<RecordedRun> run = Store.MakeAsync(id, mayGoOn.Task);
        for (int i = 0; i < pages; i++)
        {
            IPage page = await Store.OpenAsync();
            await page.GotoAsync(server.Address.AbsoluteUri);
            await page.WaitForFunctionAsync("() => taskswarm.session.runs.length === 1");
        }

        mayGoOn.SetResult();
        (await run).Result.Digest.ShouldBe((await Store.Archive.FindAsync(Store.Run)).Record.Digest);
    }

    /// <summary>Errors and warnings of the page, such as violations of its content policy.</summary>
    private static List<string> Listen(IPage page)
    {
        var problems = new List<string>();
        page.PageError += (_, error) => problems.Add(error);
        page.Console += (_, message) =>
        {
            if (message.Type == "error")
            {
                problems.Add(message.Text);
            }
        };
        return problems;
    }
}

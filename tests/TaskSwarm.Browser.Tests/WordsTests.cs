using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Shouldly;
using TaskSwarm.Web;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace TaskSwarm.Browser.Tests;

/// <summary>What the page says. In city-couriers van-1 crashes for good after 265 minutes, which are 15,900 s.
/// At 22,800 s bike-2 crashes, which has three orders.</summary>
public sealed class WordsTests(WatchedStore store) : PageTest(store)
{
    private const string Jargon = @"holder|unheard|awarded|\blost:|\b1 others|in the scenario|\b\d:\d\d|\d(\.\d+)?s\b";

    [SkippableFact]
    public async Task Setbacks_and_events_are_told_in_plain_sentences() =>
        await ExpectPlainWordsAsync(await ShowAsync(Store.Run, "t=22800"), 1280);

    [SkippableTheory]
    [Trait("Category", "Exhaustive")]
    [InlineData(1920)]
    [InlineData(WatchedStore.Phone)]
    public async Task Events_are_shown_as_plain_sentences_on_a_desktop_and_a_phone(int width) =>
        await ExpectPlainWordsAsync(await ShowAsync(Store.Run, "t=22800", width), width);

    /// <summary>The run begins with ten minutes of planning, so 11:00 is after 11,400 s.</summary>
    [SkippableFact]
    public async Task What_if_takes_a_clock_time()
    {
        string run = await Store.RunOfAsync("logistics/city-couriers");
        IPage page = await ShowAsync(run, "panel=what-if");

        await page.GetByLabel("Clock time of the change").FillAsync("11:00");
        await page.Keyboard.PressAsync("Enter");

        await Expect(page.Locator(".what-if h2")).ToHaveTextAsync("What if, at 11:00");
        (await page.EvaluateAsync<double>("() => taskswarm.session.time")).ShouldBe(11_400);
    }

    [SkippableFact]
    public async Task A_call_shows_its_session_as_a_waterfall_whose_steps_can_be_selected()
    {
        IPage page = await ShowAsync(await Store.RunOfAsync("serving/agent-team"), "task=job-1/merge");
        ILocator steps = page.GetByLabel("Steps of the session");

        await Expect(steps.Locator("tr[aria-current] th")).ToHaveTextAsync("merge");
        await Expect(steps.GetByRole(AriaRole.List)).ToContainTextAsync("tools 2 s");
        await Expect(steps.Locator("p .link.time")).ToHaveCountAsync(1);
        await steps.GetByRole(AriaRole.Button, new() { Name = "plan", Exact = true }).ClickAsync();

        await Expect(page.Locator(".story-head h2")).ToHaveTextAsync("job-1/plan");
    }

    [SkippableFact]
    public async Task Only_a_task_with_a_due_time_is_done_in_time()
    {
        string run = await Store.RunOfAsync("workflow/montage");
        IPage page = await ShowAsync(run, "task=mViewer_ID0000058");
        await Expect(page.Locator(".conclusion strong")).ToHaveTextAsync("done");

        page = await ShowAsync(Store.Run, "task=order-12");
        await Expect(page.Locator(".conclusion strong")).ToHaveTextAsync("done in time");
        await Expect(page.Locator(".story .entries")).ToContainTextAsync("taken back: van-2 stopped answering");
        (await page.Locator(".story").InnerTextAsync()).ShouldNotMatch(Jargon);
    }

    [SkippableFact]
    public async Task The_difference_tells_the_change_and_the_first_event_in_sentences()
    {
        IPage page = await ShowAsync(Store.Run, "t=4260&agent=truck-1");
        await OpenTabAsync(page, "What if");
        await PressAsync(page, "Add: Crash");
        await page.GetByLabel("For how long").FillAsync("76s");
        await PressAsync(page, "Simulate");
        await page.WaitForFunctionAsync("() => taskswarm.session.runs.length === 2");
        await OpenTabAsync(page, "Difference");

        await Expect(page.Locator(".parting .changes"))
            .ToHaveTextAsync("truck-1 crashes at 09:01 and is down for 1 min 16 s");
        await Expect(page.Locator(".parting > dl dd"))
            .ToHaveTextAsync(["this does not happen", "truck-1 crashes and is down until 09:02:16"]);
        await Expect(page.Locator(".parting details")).ToContainTextAsync("AgentCrashed");
    }

    [SkippableFact]
    public async Task A_report_tells_its_events_in_sentences_too()
    {
        IPage page = await Store.OpenAsync(offline: true);
        string folder = Directory.CreateTempSubdirectory("taskswarm-words-").FullName;
        string file = Path.Combine(folder, "run.html");
        await File.WriteAllTextAsync(
            file, await new ReportFile(Store.Archive).WriteAsync([await Store.Archive.FindAsync(Store.Run)]));
        await page.GotoAsync($"{new Uri(file).AbsoluteUri}#t=15900");
        await OpenTabAsync(page, "Events");

        await Expect(page.Locator(".events [aria-current]")).ToContainTextAsync("van-1 crashed");
        await Expect(page.Locator(".events")).ToContainTextAsync("order-27 is assigned to van-2");
        Directory.Delete(folder, recursive: true);
    }

    private static async Task ExpectPlainWordsAsync(IPage page, int width)
    {
        await OpenTabAsync(page, "Events");
        ILocator events = page.Locator(".events");
        await Expect(events).ToContainTextAsync("14:10bike-2 crashes and is down until 14:55");
        (await events.InnerTextAsync()).ShouldNotMatch(Jargon);

        // The recorded events say which tasks were taken from bike-2.
        string[] taken = await page.EvaluateAsync<string[]>("""
            async () => (await taskswarm.session.backend.events(taskswarm.session.wanted[0], 22800, 60))
              .map(({ text }) => /^TaskReannounced +task (\S+), reason the agent stopped answering/.exec(text)?.[1])
              .filter(Boolean)
            """);
        taken.Length.ShouldBeGreaterThan(2);
        await Expect(events).ToContainTextAsync($"{taken[0]} is taken back: bike-2 stopped answering");
        await PressAsync(page, "Raw");
        await Expect(events)
            .ToContainTextAsync($"TaskReannounced  task {taken[0]}, reason the agent stopped answering");

        await OpenTabAsync(page, "Story");
        ILocator troubles = page.GetByRole(AriaRole.List, new() { Name = "What went wrong" });
        string sentence = $"{taken.Distinct().Count()} orders taken back: bike-2 stopped answering";
        await troubles.GetByRole(AriaRole.Listitem).Filter(new() { HasText = sentence }).Locator(".time").ClickAsync();
        await Expect(page.Locator(".lines")).ToContainTextAsync(sentence);
        (await troubles.InnerTextAsync()).ShouldNotMatch(Jargon);
        await Expect(page.Locator(".legend"))
            .ToContainTextAsync(new Regex("waiting.*assigned.*in progress.*done.*not done"));
        (await troubles.EvaluateAsync<int>("list => list.scrollWidth")).ShouldBeLessThanOrEqualTo(width);
    }
}

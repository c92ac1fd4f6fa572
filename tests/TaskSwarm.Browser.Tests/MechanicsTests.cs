using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Shouldly;
using TaskSwarm.Web;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace TaskSwarm.Browser.Tests;

/// <summary>On the ridge, ben and cleo are cut off from 15 s to 375 s. Each robot has two tasks of 100 s, from 10 s on.
/// </summary>
public sealed class MechanicsTests(WatchedStore store) : PageTest(store)
{
    private const string Ridge = """
        taskswarm: 1
        kind: assignment
        name: ridge
        duration: 1h
        allocation: { heartbeat: 10s }
        agents: [{ name: anna }, { name: ben }, { name: cleo }]
        tasks: [{ name: repair, count: 6, duration: 100s }]
        faults: [{ at: 15s, partition: [[dispatcher, anna], [ben, cleo]], for: 6min }]
        """;

    /// <summary>The recorded events with a name, as their agent and their fields.</summary>
    private const string EventsCalled = """
        async (name) => (await taskswarm.session.backend.events(taskswarm.session.wanted[0], -1, 1000))
          .filter(({ text }) => text.startsWith(name)).map(({ agent, text }) => agent + text.slice(name.length))
        """;

    [SkippableFact]
    public async Task Two_clicks_show_why_a_task_was_done_twice_and_the_diagram_has_the_awards_of_the_events()
    {
        IPage page = await ShowAsync(await Store.RunOfTextAsync(Ridge));
        await page.Locator(".entry.repetition .task").ClickAsync();
        await OpenTabAsync(page, "Messages");

        await Expect(page.Locator(".sequence .about")).ToContainTextAsync("folded away");
        await Expect(page.Locator(".diagram p")).ToContainTextAsync(
        [
            "ben → dispatcher bid of 100 s for repair-2", "are cut off from ben and cleo", "timeout: ben is wrongly",
            "anna → dispatcher bid of 300", "repair-2 is done; lost, since the link was cut", "repair-2 done twice",
        ]);
        string[] awards = await page.EvaluateAsync<string[]>(EventsCalled, "TaskAwarded  task repair-2,");
        await Expect(page.Locator(".diagram .award p")).ToHaveTextAsync(
            awards.Select(award => award.Split([' ', ',']))
                .Select(words => $"{words[0]} → {words[Array.IndexOf(words, "winner") + 1]} award of repair-2"));

        await page.GetByText("bid of 300").ClickAsync();
        await PressAsync(page, "Next");
        await Expect(page.Locator(".diagram [aria-current]")).ToContainTextAsync("dispatcher → anna award");
        await Expect(page.Locator(".overlay")).ToContainTextAsync("award of repair-2");
        (await page.EvaluateAsync<double>("() => taskswarm.session.time")).ShouldBe(50.02);
    }

    [SkippableFact]
    public async Task Both_leaders_are_shown_with_their_sides_and_beliefs_agree_with_the_events()
    {
        IPage page = await ShowAsync(await Store.RunOfTextAsync(Ridge), "t=122&agent=dispatcher&panel=network");

        await Expect(page.Locator(".figures .faults")).ToHaveTextAsync("fault1");
        await Expect(page.Locator(".network li")).ToContainTextAsync(
            ["dispatcher leads anna in term 1", "ben leads cleo in term 3, as an interim", "No message passes"]);
        await Expect(page.Locator(".overlay text.leader"))
            .ToHaveTextAsync(["dispatcher: leader, term 1", "ben: interim leader, term 3"]);
        await OpenTabAsync(page, "Events");
        await Expect(page.Locator(".events")).ToContainTextAsync("dispatcher suspects that ben has failed");

        await OpenTabAsync(page, "Beliefs");
        string[] suspects = await page.EvaluateAsync<string[]>(EventsCalled, "FailureDetected  failed");
        await Expect(page.Locator(".beliefs .wrong", new() { HasText = "failed;" }).Locator("th"))
            .ToHaveTextAsync(suspects.Select(said => said.Split(' ')[1]));
        await Expect(page.Locator(".beliefs .wrong", new() { HasText = "repair-2" }).Locator("td"))
            .ToHaveTextAsync(["held by anna", "done by ben; held by anna"]);
        await Expect(page.Locator(".beliefs tr:not(.wrong) th")).ToContainTextAsync(["anna", "repair-4", "repair-1"]);

        await page.SetViewportSizeAsync(WatchedStore.Phone, 800);
        await Expect(page.Locator("#side")).ToBeHiddenAsync();
        await Expect(page.Locator("#below #open-beliefs")).ToBeAttachedAsync();
    }

    [SkippableFact]
    public async Task The_tree_says_where_the_tasks_of_a_lost_agent_went_and_what_if_does_not_crash_it_again()
    {
        string run = await Store.RunOfTextAsync("""
            taskswarm: 1
            kind: assignment
            name: pair
            duration: 1h
            allocation: { heartbeat: 1s }
            agents: [{ name: anna }, { name: ben }]
            tasks: [{ name: job, count: 2, duration: 100s }]
            faults: [{ at: 5s, crash: anna, repair: 1s }, { at: 30s, crash: ben, permanent: true }]
            """);
        IPage page = await ShowAsync(run, "t=60&agent=ben&panel=supervisors");

        await Expect(page.Locator(".member[aria-current=true]")).ToContainTextAsync("gone, 1 failure");
        await Expect(page.Locator(".supervisors .details")).ToContainTextAsync("went to anna");
        await page.Locator(".member").GetByText("anna").ClickAsync();
        await Expect(page.Locator(".supervisors .details")).ToContainTextAsync("anna: 2 open tasks, 1 restart");
        await OpenTabAsync(page, "What if");
        await PressAsync(page, "Add: Crash");
        await Expect(page.GetByLabel("Agent that crashes")).ToHaveValueAsync("anna");
        await page.GetByLabel("Agent that crashes").FillAsync("ben");
        await PressAsync(page, "Simulate");
        await Expect(page.Locator(".edits")).ToContainTextAsync("ben is already down");
    }

    [SkippableFact]
    public async Task A_report_shows_the_messages_that_it_has_and_says_so()
    {
        IPage page = await Store.OpenAsync(offline: true);
        string run = await Store.RunOfTextAsync(Ridge);
        await page.SetContentAsync(
            await new ReportFile(Store.Archive).WriteAsync([await Store.Archive.FindAsync(run)]));
        await Expect(page.Locator("#title")).ToHaveTextAsync("ridge");

        await OpenTabAsync(page, "Messages");

        await Expect(page.Locator(".sequence")).ToContainTextAsync("a report has only some messages");
        await Expect(page.Locator(".diagram")).ToContainTextAsync("anna → dispatcher bid of 300 for repair-2");
    }

    /// <summary>After a sixth of the tickets, their share of all could be 17 % at most.</summary>
    [SkippableFact]
    public async Task A_team_counts_the_tasks_that_are_answered_so_far_and_stands_beside_its_rivals()
    {
        IPage page = await ShowAsync(await Store.RunOfAsync("serving/help-desk"), "t=30");

        await Expect(page.Locator(".figures .measure b").First).ToHaveTextAsync(new Regex(@"^[5-9]\d"));
        string done = await page.Locator(".figures .done b").InnerTextAsync();
        await Expect(page.Locator(".flows text").Last).ToHaveTextAsync($"{done} answered");
        await Expect(page.Locator(".rivals title"))
            .ToContainTextAsync(["team", "hindsight", "large", "medium", "coder", "tiny"]);
    }
}

using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Shouldly;
using TaskSwarm.Web;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace TaskSwarm.Browser.Tests;

/// <summary>A job takes 100 s, and robots drive 1 m/s: near bids 10 + 100, and far 40 + 100. Near is lost at 30 s.
/// </summary>
public sealed class ProtocolTests(WatchedStore store) : PageTest(store)
{
    private const string Yard = """
        taskswarm: 1
        kind: assignment
        name: yard
        duration: 1h
        allocation: { heartbeat: 1s }
        agents: [{ name: near, at: [10m, 0m], speed: 1m/s }, { name: far, at: [0m, 40m], speed: 1m/s }]
        tasks: [{ name: job, at: [0m, 0m], duration: 100s }]
        faults: [{ at: 30s, crash: near, permanent: true }]
        """;

    private const string Time = "() => taskswarm.session.time";

    [SkippableFact]
    public async Task The_map_shows_each_bid_and_the_winner_and_then_an_arrow_to_who_takes_over()
    {
        IPage page = await ShowAsync(await Store.RunOfTextAsync(Yard), "t=5&task=job");

        await Expect(page.Locator(".tag")).ToHaveTextAsync(["★ near wins: 110 s", "far: 140 s"]);
        await Expect(page.Locator(".pane .outcome")).ToHaveTextAsync("★ near wins: the best of 2 bids, ahead by 30 s");
        await Expect(page.Locator(".handover.head")).ToHaveCountAsync(0);

        await PressAsync(page, "Next call");
        await Expect(page.Locator(".pane .former", new() { HasText = "takes over" }))
            .ToContainTextAsync("far takes over from near: near crashed at 30 s");
        await Expect(page.Locator(".handover.head")).ToHaveCountAsync(1);

        await page.Keyboard.PressAsync("Escape");
        await page.Keyboard.PressAsync("ArrowRight");
        await Expect(page.Locator(".tag")).ToHaveTextAsync(["job: near → far"]);
    }

    [SkippableFact]
    public async Task The_network_and_the_supervisors_show_which_node_has_an_agent_at_the_cursor()
    {
        IPage page = await ShowAsync(await Store.RunOfTextAsync(Yard), "t=5&panel=network");
        await page.EvaluateAsync("""
            () => {
              const { header } = taskswarm.session.runs[0];
              const on = (node, name) => ({ node, count: 1, agents: [header.agents.indexOf(name)] });
              header.placements = [
                { from: 0, nodes: [on('a:1', 'near'), on('b:2', 'far')] }, { from: 20, nodes: [on('c:3', 'far')] },
              ];
              taskswarm.session.seek(6);
            }
            """);

        await Expect(page.GetByLabel("Nodes of the cluster").GetByRole(AriaRole.Listitem))
            .ToHaveTextAsync(["a:1 runs 1 agent: near.", "b:2 runs 1 agent: far."]);
        await page.GetByRole(AriaRole.Tab, new() { Name = "Supervisors" }).ClickAsync();
        await page.EvaluateAsync("() => taskswarm.session.seek(21)");
        await Expect(page.Locator(".member", new() { HasText = "far" })).ToContainTextAsync("on c:3");
    }

    [SkippableFact]
    public async Task A_report_on_a_phone_has_the_bids_in_its_story_and_its_notices_above_the_map()
    {
        IPage page = await Store.OpenAsync(offline: true, width: WatchedStore.Phone);
        string run = await Store.RunOfTextAsync(Yard);
        await page.SetContentAsync(
            await new ReportFile(Store.Archive).WriteAsync([await Store.Archive.FindAsync(run)]));
        await Expect(page.Locator("#title")).ToHaveTextAsync("yard");

        await page.EvaluateAsync("""
            () => {
              taskswarm.session.seek(30.5);
              taskswarm.session.select({ run: 0, kind: 'task', index: 0 });
            }
            """);

        await Expect(page.Locator(".story .card .bid")).ToHaveTextAsync(["110 s", "140 s"]);
        await Expect(page.Locator(".lines")).ToContainTextAsync("near crashed");
        LocatorBoundingBoxResult? notice = await page.Locator(".lines").BoundingBoxAsync();
        LocatorBoundingBoxResult? world = await page.Locator("#world").BoundingBoxAsync();
        (notice!.Y + notice.Height).ShouldBeLessThanOrEqualTo(world!.Y);
    }

    [SkippableFact]
    public async Task The_step_keys_stop_at_what_happens_to_the_selection_and_Z_zooms_to_it()
    {
        IPage page = await ShowAsync(await Store.RunOfAsync("assignment/two-halls"), "t=100&agent=lift-2");

        await page.Keyboard.PressAsync("]");
        (await page.EvaluateAsync<double>(Time)).ShouldBe(180.01, 1e-3);

        await page.GotoAsync(page.Url.Split('#')[0] + "#t=2&task=north-10");
        await Expect(page.Locator(".story-head")).ToContainTextAsync("north-10");
        await page.Keyboard.PressAsync(".");
        await page.WaitForFunctionAsync("() => taskswarm.session.time > 2");
        (await page.EvaluateAsync<double>(Time)).ShouldBe(9.62, 1e-3);

        await page.Keyboard.PressAsync("n");
        await page.Keyboard.PressAsync("z");
        await Expect(page.Locator(".scale")).ToHaveTextAsync(new Regex("^[125] m$"));
    }

    [SkippableFact]
    public async Task A_failure_climbs_from_the_lifts_to_the_north_hall_which_restarts_once_and_then_stops()
    {
        IPage page = await ShowAsync(await Store.RunOfAsync("assignment/two-halls"), "t=185&panel=supervisors");

        await Expect(page.Locator(".decision"))
            .ToHaveTextAsync(["3restarts all of north after 30 s", "2escalates to north", "1fails at 3 min"]);
        await Expect(page.Locator(".tag.struck"))
            .ToHaveTextAsync(["picker: restarted by north", "lift-2: restarted by north"]);

        await page.EvaluateAsync("() => taskswarm.session.seek(365)");
        await Expect(page.Locator(".card.failure li")).ToContainTextAsync(
        [
            "lift-2 fails", "Supervisor of lifts escalates to north",
            "Supervisor of north stops all of north for good: its limit of 1 restart within 10 min is reached",
        ]);
        await Expect(page.Locator(".decisions li").Last).ToContainTextAsync("restarts only picker after 20 s");
    }

    /// <summary>No event names a squad whose restart takes down nobody else.</summary>
    [SkippableFact]
    public async Task The_decisions_about_an_agent_that_is_alone_in_its_squads_follow_from_their_policies()
    {
        string run = await Store.RunOfTextAsync("""
            taskswarm: 1
            kind: assignment
            name: alone
            duration: 1h
            squads:
              - { name: site, onEscalation: { backoff: 5s, maxRestarts: 1, within: 1h } }
              - { name: cell, parent: site, agents: [arm], supervision: { policy: escalate },
                  onEscalation: { policy: escalate } }
            agents: [{ name: arm }, { name: spare }]
            tasks: [{ name: job, count: 2, duration: 100s }]
            faults: [{ at: 10s, crash: arm }, { at: 20s, crash: spare, repair: 1s }, { at: 30s, crash: arm }]
            """);
        IPage page = await ShowAsync(run, "t=40&panel=supervisors");

        await Expect(page.Locator(".decisions b")).ToHaveTextAsync(
        [
            "escalates to site", "stops all of site for good", "escalates to site", "restarts all of site after 5.01 s",
        ]);
    }

    [SkippableFact]
    public async Task The_queues_of_a_fleet_are_a_part_of_the_world_and_no_agent_to_be_seen()
    {
        IPage page = await ShowAsync(await Store.RunOfAsync("logistics/minibuses"), "panel=supervisors");

        await Expect(page.Locator(".member .link")).ToHaveCountAsync(6);
        await Expect(page.Locator(".supervisors")).Not.ToContainTextAsync("queues");
        int[] path = await page.EvaluateAsync<int[]>(
            "() => taskswarm.session.runs.flatMap((run) => run.rows('path', run.header.agents.indexOf('queues')))");
        path[1].ShouldBe(path[0]);
    }
}

using Microsoft.Playwright;
using Shouldly;
using Xunit;

namespace TaskSwarm.Browser.Tests;

/// <summary>The bar of time, the Gantt chart and the curves.</summary>
public sealed class ChartTests(WatchedStore store) : PageTest(store)
{
    [SkippableTheory]
    [InlineData(1280)]
    [MoreData(WatchedStore.Phone)]
    public async Task An_instant_has_one_place_in_the_bar_of_time_the_Gantt_chart_and_the_curves(int width)
    {
        IPage page = await ShowAsync(Store.Run, width: width);
        LocatorBoundingBoxResult track = await BoxAsync(page, ".track");
        track.Width.ShouldBeGreaterThan(0.7f * width);
        foreach ((string tab, string cursor) in new[] { ("Gantt chart", ".gantt .now"), ("Curves", ".curves .now") })
        {
            await OpenTabAsync(page, tab);
            foreach (float share in new[] { 0f, 1f })
            {
                await SeekAsync(page, share);
                foreach (string line in new[] { ".track .cursor", $"{cursor}:not(.pointed)" })
                {
                    LocatorBoundingBoxResult box = await BoxAsync(page, line);
                    (box.X + (box.Width / 2)).ShouldBe(track.X + (share * track.Width), 1, line);
                }
            }
        }

        LocatorBoundingBoxResult plot = await BoxAsync(page, ".charts .u-over");
        plot.X.ShouldBe(track.X, 1);
        plot.Width.ShouldBe(track.Width, 1);
        await Assertions.Expect(page.Locator(".charts .name").First).ToHaveTextAsync("orders done");
    }

    [SkippableFact]
    [Trait("Category", "Exhaustive")]
    public Task Time_axes_line_up_on_a_desktop() =>
        An_instant_has_one_place_in_the_bar_of_time_the_Gantt_chart_and_the_curves(1920);

    [SkippableFact]
    public async Task Vehicles_drive_serve_and_stand_on_the_screen_and_on_paper()
    {
        IPage page = await ShowAsync(Store.Run);
        IReadOnlyList<string> legend = await page.Locator(".gantt-legend li").AllTextContentsAsync();
        string[] states = ["driving", "service", "standing", "down"];
        states.ShouldBeSubsetOf(legend);

        await page.EvaluateAsync("dispatchEvent(new Event('beforeprint'))");
        (await page.Locator("#paper .gantt-legend li").AllTextContentsAsync()).ShouldBe(legend);
    }

    [SkippableFact]
    public async Task A_factory_shows_its_products_its_states_and_the_night()
    {
        IPage page = await ShowAsync(await Store.RunOfAsync("manufacturing/factory-day"));
        string[] names = ["bracket", "housing", "shaft", "set-up", "maintenance", "down", "shift closed"];
        names.ShouldBeSubsetOf(await page.Locator(".gantt-legend li").AllTextContentsAsync());

        // The scenario maintains the saw from 12:00 to 12:20, and its second shift ends after 16 hours.
        await PointAsync(page, "saw", 12.25 * 3600);
        await Assertions.Expect(page.Locator(".gantt .tip")).ToContainTextAsync("maintenance");
        await PointAsync(page, "saw", 20.5 * 3600);
        await Assertions.Expect(page.Locator(".gantt .tip")).ToContainTextAsync("shift closed");
    }

    [SkippableFact]
    [Trait("Category", "Exhaustive")]
    public async Task Instances_share_one_scale()
    {
        IPage page = await ShowAsync(await Store.RunOfAsync("serving/burst-and-failure"));
        await Assertions.Expect(page.Locator(".gantt-legend")).ToContainTextAsync("in each row");

        // The burst comes while h100 is down, so it never holds half as many requests as a100.
        int[] heights = await page.EvaluateAsync<int[]>("""
            () => ['h100', 'a100'].map((name) => {
              const canvas = document.querySelector('.gantt-bars');
              const row = document.querySelector(`.gantt-names [title='${name}']`).getBoundingClientRect();
              const top = row.top - canvas.getBoundingClientRect().top;
              return Array.from({ length: row.height }, (_, y) => (
                canvas.getContext('2d').getImageData(0, top + y, canvas.width, 1).data))
                .filter((line) => line.some((red, at) => at % 4 === 0 && red < 9 && line[at + 2] > 150)).length;
            })
            """);
        heights[0].ShouldBeInRange(5, heights[1] * 2 / 3);
    }

    [SkippableFact]
    public async Task A_federated_run_opens_on_its_accuracy_curve()
    {
        IPage page = await ShowAsync(await Store.RunOfAsync("model-collaboration/phones", "duration=12s"));

        await Assertions.Expect(page.GetByRole(AriaRole.Tab, new() { Name = "Curves" }))
            .ToHaveAttributeAsync("aria-selected", "true", new() { Timeout = 5000 });
        await Assertions.Expect(page.Locator(".charts .name").First).ToHaveTextAsync("accuracy");
    }

    [SkippableFact]
    public async Task Seeking_scrolling_and_all_tabs_work_by_touch()
    {
        IPage page = await ShowAsync(Store.Run, width: WatchedStore.Phone);
        LocatorBoundingBoxResult track = await BoxAsync(page, ".track"), tabs = await BoxAsync(page, "#below .tabs");
        await page.Touchscreen.TapAsync(track.X + (0.75f * track.Width), track.Y + 20);
        (await page.EvaluateAsync<double>("taskswarm.session.time / taskswarm.session.end")).ShouldBe(0.75, 0.02);
        (await BoxAsync(page, ".gantt select")).Y.ShouldBeGreaterThanOrEqualTo(tabs.Y + tabs.Height);
        foreach (string target in new[] { ".player button", ".player select", ".gantt select", ".gantt-names button" })
        {
            (await BoxAsync(page, target)).Height.ShouldBeGreaterThanOrEqualTo(35, target);
        }

        ICDPSession screen = await page.Context.NewCDPSessionAsync(page);
        Task TouchAsync(string type, params object[] points) =>
            screen.SendAsync("Input.dispatchTouchEvent", new() { ["type"] = type, ["touchPoints"] = points });
        await TouchAsync("touchStart", new { id = 0, x = 200, y = 800 }, new { id = 1, x = 240, y = 800 });
        await TouchAsync("touchMove", new { id = 0, x = 180, y = 800 }, new { id = 1, x = 260, y = 800 });
        await TouchAsync("touchEnd");
        await page.WaitForFunctionAsync(
            "() => (({ view, end }) => Math.abs((view[1] - view[0]) / end - 0.5) < 0.02)(taskswarm.session)");

        await TouchAsync("touchStart", new { x = 200, y = 830 });
        await TouchAsync("touchMove", new { x = 200, y = 790 });
        await TouchAsync("touchMove", new { x = 200, y = 730 });
        await TouchAsync("touchEnd");
        await page.WaitForFunctionAsync("() => document.querySelector('.gantt-scroll').scrollTop > 40");
    }

    private static async Task<LocatorBoundingBoxResult> BoxAsync(IPage page, string selector) =>
        (await page.Locator(selector).First.BoundingBoxAsync()).ShouldNotBeNull(selector);

    private static async Task SeekAsync(IPage page, double share) => await page.EvaluateAsync(
        "(share) => { taskswarm.session.seek(share * taskswarm.session.end); "
        + "return new Promise(requestAnimationFrame); }", share);

    /// <summary>Moves the mouse over an agent's row, below an instant of the bar of time.</summary>
    private static async Task PointAsync(IPage page, string agent, double seconds)
    {
        LocatorBoundingBoxResult track = await BoxAsync(page, ".track");
        LocatorBoundingBoxResult row = await BoxAsync(page, $".gantt-names [title='{agent}']");
        double share = seconds / await page.EvaluateAsync<double>("taskswarm.session.end");
        await page.Mouse.MoveAsync(track.X + (float)(share * track.Width), row.Y + (row.Height / 2));
    }
}

using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Shouldly;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace TaskSwarm.Browser.Tests;

/// <summary>What the page tells at a glance, and what can be taken away from it. The three tasks of the workflow take
/// 5 s each, one after another, from 10 s on.</summary>
public sealed class FirstSightTests(WatchedStore store) : PageTest(store)
{
    private const string Chain = "workflow/three-tasks";
    private const string IsPlaying = "taskswarm.session.isPlaying";

    [SkippableTheory]
    [MemberData(nameof(WatchedStore.Sizes), MemberType = typeof(WatchedStore))]
    public async Task A_run_opens_playing_with_its_description_and_figures_and_ends_with_a_verdict(int width)
    {
        IPage page = await ShowAsync(await Store.RunOfAsync(Chain, "tasks[2].due=13s"), width: width, moves: true);
        ILocator lead = page.GetByRole(AriaRole.Region, new() { Name = "At a glance" });

        (await page.EvaluateAsync<bool>(IsPlaying)).ShouldBeTrue();
        await Expect(lead).ToContainTextAsync("T1, then T2, then T3");
        await page.EvaluateAsync("taskswarm.session.play(false); taskswarm.session.seek(21)");
        await Expect(lead.Locator(".done dd")).ToHaveTextAsync("2 of 3");
        await Expect(lead.GetByRole(AriaRole.Status)).ToBeHiddenAsync();
        await page.Keyboard.PressAsync("End");
        await Expect(lead.GetByRole(AriaRole.Status)).ToHaveTextAsync("All 3 tasks done, 1 of them late.");
        (await page.EvaluateAsync<int>("document.body.scrollWidth")).ShouldBe(width);
        (await page.Locator("#world").BoundingBoxAsync())!.Height.ShouldBeGreaterThan(280);
    }

    [SkippableFact]
    public async Task A_link_with_an_instant_opens_there_and_space_plays_after_a_click_on_a_tab()
    {
        IPage page = await ShowAsync(await Store.RunOfAsync(Chain), "t=12&speed=0.1&task=T2&panel=curves", moves: true);

        (await page.EvaluateAsync<string>($"[taskswarm.session.time, {IsPlaying}].join()")).ShouldBe("12,false");
        await Expect(page.GetByRole(AriaRole.Heading, new() { Name = "T2" })).ToBeVisibleAsync();
        await Expect(page.GetByRole(AriaRole.Tabpanel, new() { Name = "Curves" })).ToBeVisibleAsync();
        await OpenTabAsync(page, "Gantt chart");
        await page.Keyboard.PressAsync("Space");
        (await page.EvaluateAsync<bool>(IsPlaying)).ShouldBeTrue();

        await page.Keyboard.PressAsync("Space");
        await page.Mouse.MoveAsync(20, 130);
        await page.Mouse.DownAsync();
        await page.Mouse.MoveAsync(1200, 700, new() { Steps = 3 });
        await page.Mouse.UpAsync();
        (await page.EvaluateAsync<string>("getSelection().toString()")).ShouldBeEmpty();
    }

    [SkippableFact]
    public async Task Space_plays_on_a_tab_that_has_the_focus_without_a_click()
    {
        IPage page = await ShowAsync(await Store.RunOfAsync(Chain), "t=12&speed=0.1", moves: true);

        await page.GetByRole(AriaRole.Tab, new() { Name = "Gantt chart" }).PressAsync("Space");

        (await page.EvaluateAsync<bool>(IsPlaying)).ShouldBeTrue();
    }

    [SkippableFact]
    public async Task A_fork_gets_a_verdict_survives_a_reload_and_is_left_by_Back()
    {
        IPage page = await ShowAsync(await Store.RunOfAsync(Chain), "t=11&speed=0.01&agent=unit-12");
        ILocator title = page.GetByRole(AriaRole.Heading, new() { Name = "What if" });
        await OpenTabAsync(page, "What if");
        await PressAsync(page, "Add: Crash");
        string instant = await title.InnerTextAsync();
        await PressAsync(page, "Play");
        await page.WaitForFunctionAsync("() => taskswarm.session.time > 11.002");
        (await title.InnerTextAsync()).ShouldBe(instant);
        await PressAsync(page, "Simulate");

        await page.WaitForFunctionAsync("() => taskswarm.session.runs[1]?.header.run.fork.at >= 11");
        await page.ReloadAsync();
        await Expect(page.Locator("#lead .verdict")).ToHaveTextAsync(new Regex(@"^B: .*1 more fault\.$"));
        await page.Keyboard.PressAsync("End");
        await Expect(page.Locator("#lead .faults dd")).ToHaveTextAsync(["A 0", "B 1"]);
        await PressAsync(page, "Try another");
        await Expect(title).ToContainTextAsync("What if, at 11");

        await page.GoBackAsync();
        await page.WaitForFunctionAsync("() => taskswarm.session.runs.length === 1 && taskswarm.session.time === 11");
    }

    [SkippableTheory]
    [MoreData(1280)]
    [InlineData(WatchedStore.Phone)]
    public async Task Tasks_can_be_sorted_filtered_and_saved_and_a_name_leads_to_its_story(int width)
    {
        IPage page = await ShowAsync(await Store.RunOfAsync(Chain, "tasks[2].due=13s"), "panel=table", width);
        ILocator names = page.GetByRole(AriaRole.Tabpanel, new() { Name = "Table" }).Locator("tbody th");

        await PressAsync(page, "late by");
        await Expect(names).ToHaveTextAsync(["T3", "T1", "T2"]);
        await page.GetByLabel("Filter rows").FillAsync("late");
        await Expect(names).ToHaveTextAsync(["T3"]);
        string[] lines = Encoding.UTF8.GetString(await SaveAsync(page, "Save CSV")).Split("\r\n");
        lines[0].ShouldStartWith("\uFEFFtask,state,agent,announced (s),started (s),done (s),due (s),late by (s),");
        lines[1].ShouldMatch(@"^T3,late,unit-12,[\d.]+,20(\.0\d*)?,25(\.0\d*)?,23,2(\.0\d*)?,0,$");

        await names.GetByRole(AriaRole.Button).ClickAsync();
        await Expect(page.GetByRole(AriaRole.List, new() { Name = "History of T3" })).ToBeVisibleAsync();
    }

    [SkippableFact]
    public async Task A_picture_and_a_report_can_be_saved_and_the_report_offers_no_link_to_its_file()
    {
        IPage page = await ShowAsync(await Store.RunOfAsync(Chain));
        await PressAsync(page, "Save");
        (await SaveAsync(page, "Save picture"))[1..4].ShouldBe("PNG"u8.ToArray());
        await PressAsync(page, "Save");
        string file = Path.Combine(Directory.CreateTempSubdirectory("taskswarm-report-").FullName, "run.html");
        await File.WriteAllBytesAsync(file, await SaveAsync(page, "Save report"));

        await page.Context.SetOfflineAsync(true);
        await page.GotoAsync(new Uri(file).AbsoluteUri + "#t=99");
        Directory.Delete(Path.GetDirectoryName(file)!, recursive: true);
        await Expect(page.Locator("#lead .verdict")).ToHaveTextAsync("All 3 tasks done in time.");
        await Expect(page.Locator("#copy")).ToBeHiddenAsync();
    }

    [SkippableFact]
    public async Task Printed_a_run_is_a_report_of_two_or_three_pages()
    {
        IPage page = await ShowAsync(Store.Run);
        await page.EvaluateAsync("""
            addEventListener('beforeprint', () => {
              const paper = document.getElementById('paper');
              // The hatched keys of the legend are small canvases too.
              const isDrawn = (canvas) => canvas.width > 300 && new Set(
                new Uint32Array(canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data.buffer)
              ).size > 10;
              window.printed = `${[...paper.querySelectorAll('canvas')].filter(isDrawn).length} ${paper.textContent}`;
            })
            """);

        byte[] pdf = await page.PdfAsync(new() { Format = "A4" });

        Regex.Count(Encoding.Latin1.GetString(pdf), @"/Type\s*/Page\b").ShouldBeInRange(2, 3);
        (await page.EvaluateAsync<string>("printed")).ShouldMatch(
            "^2 city-couriers.*All 64 orders done.*5 faults.*Who did what.*What went wrong.*van-2");
    }

    private static async Task<byte[]> SaveAsync(IPage page, string button)
    {
        IDownload file = await page.RunAndWaitForDownloadAsync(() => PressAsync(page, button));
        return await File.ReadAllBytesAsync(await file.PathAsync());
    }
}

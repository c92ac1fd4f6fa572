using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Shouldly;
using TaskSwarm.App.Runs;
using TaskSwarm.App.Scenarios;
using TaskSwarm.System.Tests;
using TaskSwarm.Web.Start;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace TaskSwarm.Browser.Tests;

/// <summary>The start page, served by the program as a new user starts it: without a store.</summary>
public sealed partial class StartPageTests(WatchedStore store) : PageTest(store), IDisposable
{
    /// <summary>The picture of a card's thumbnail, now and some frames later.</summary>
    private const string Pictures = """
        async (card) => {
          const picture = () => card.querySelector('canvas').toDataURL();
          const frames = async (count) => { while (count-- > 0) await new Promise(requestAnimationFrame); };
          await frames(5);
          const before = picture();
          await frames(20);
          return [before, picture()];
        }
        """;

    private readonly string _data = Directory.CreateTempSubdirectory("taskswarm-start-").FullName;
    private readonly List<string> _errors = [];
    private TaskSwarmProcess? _program;
    private string _address = "";

    public void Dispose()
    {
        _program?.KillAfter(TimeSpan.Zero);
        _program?.Dispose();
        Directory.Delete(_data, recursive: true);
        _errors.ShouldBeEmpty();
    }

    [SkippableFact]
    public Task A_new_user_picks_a_scenario_runs_it_twice_and_sorts_the_runs() => PickRunAndSortAsync(1280);

    [SkippableTheory]
    [Trait("Category", "Exhaustive")]
    [InlineData(1920)]
    [InlineData(WatchedStore.Phone)]
    public Task Picking_running_and_sorting_work_on_a_desktop_and_a_phone(int width) => PickRunAndSortAsync(width);

    [SkippableFact]
    public async Task A_report_has_no_way_to_a_start_page()
    {
        IPage page = await ShowAsync(Store.Run);
        await Expect(page.Locator("#start")).ToBeVisibleAsync();

        string file = Path.Combine(_data, "run.html");
        await File.WriteAllTextAsync(
            file, await new Web.ReportFile(Store.Archive).WriteAsync([await Store.Archive.FindAsync(Store.Run)]));
        await page.GotoAsync(new Uri(file).AbsoluteUri);

        await Expect(page.Locator("#title")).ToHaveTextAsync("city-couriers");
        await Expect(page.Locator("#start")).ToBeHiddenAsync();
    }

    private static ILocator Card(IPage page, string scenario) =>
        page.Locator(".card").Filter(new() { Has = page.GetByText(scenario, new() { Exact = true }) });

    private static async Task<bool> MovesAsync(ILocator card) =>
        await card.EvaluateAsync<string[]>(Pictures) is [string before, string after] && before != after;

    private static async Task SeeTheGalleryAsync(IPage page)
    {
        GalleryKind[] kinds =
            [.. new ScenarioGallery(Shipped.Catalog, ShippedScenarios.Files(), ShellCommand.Run).Kinds()];
        await Expect(page.Locator(".card")).ToHaveCountAsync(3 + kinds.Sum(kind => kind.Scenarios.Count));
        (await page.Locator(".card b").AllInnerTextsAsync()).Take(3)
            .ShouldBe(["v-formation", "city-couriers", "help-desk"]);
        await Expect(page.Locator("#recent")).ToBeHiddenAsync();
        await Expect(Card(page, "flock-300")).ToContainTextAsync("Three hundred drones flock in a walled square");
        (await page.Locator("#home").EvaluateAsync<bool>("home => home.scrollWidth <= innerWidth")).ShouldBeTrue();

        (await MovesAsync(Card(page, "v-formation").First)).ShouldBeTrue();
        (await MovesAsync(Card(page, "crossing"))).ShouldBeFalse("it is off the screen");
        await page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        (await MovesAsync(Card(page, "v-formation").First)).ShouldBeFalse("the user asks for less motion");

        await PressAsync(page, "Workflow");
        await Expect(page.Locator(".card:visible"))
            .ToHaveCountAsync(kinds.Single(kind => kind.Name == "workflow").Scenarios.Count);
    }

    private static async Task RunAndGoBackAsync(IPage page)
    {
        await PressAsync(page, "Run");
        await page.WaitForFunctionAsync("() => window.taskswarm?.session?.runs[0]?.header.run.state === 'completed'");
        await Expect(page.Locator("#title")).ToHaveTextAsync("three-tasks");
        await page.GoBackAsync();
    }

    private async Task PickRunAndSortAsync(int width)
    {
        IPage page = await OpenStartPageAsync(width);
        await SeeTheGalleryAsync(page);
        await Card(page, "three-tasks").ClickAsync();
        await RunAndGoBackAsync(page);

        await Card(page, "three-tasks").ClickAsync();
        await page.GetByLabel("seed").FillAsync("lucky");
        await Expect(page.GetByRole(AriaRole.Alert))
            .ToHaveTextAsync("seed: found \"lucky\"; expected a whole number from 0");
        await page.GetByLabel("seed").FillAsync("108");
        await page.GetByRole(AriaRole.Slider, new() { Name = "messages lost" }).PressAsync("End");
        await Expect(page.Locator("#launcher code"))
            .ToHaveTextAsync("taskswarm run three-tasks --set network.loss=20% --seed 108 --host sequential");
        await RunAndGoBackAsync(page);

        ILocator rows = page.Locator("#recent tbody tr");
        await Expect(rows).ToContainTextAsync(["seed 108", "seed 1"]);
        // The scenario states 15 s as the best that is possible, and its own run reaches it.
        await Expect(rows.Last).ToContainTextAsync("15 s");
        // Runs that tie would keep their order.
        await Expect(rows.First).Not.ToContainTextAsync("15 s");
        await PressAsync(page, "total time (makespan)");
        await Expect(rows).ToContainTextAsync(["seed 1", "seed 108"]);

        // Links to the last run name none.
        await page.GotoAsync($"{_address}#t=12&panel=curves");
        await page.WaitForFunctionAsync(
            "() => window.taskswarm?.session?.runs[0]?.header.run.seed === '108' && taskswarm.session.time === 12");
        await page.GetByRole(AriaRole.Link, new() { Name = "Start" }).ClickAsync();
        await Expect(rows).ToHaveCountAsync(2);
    }

    private async Task<IPage> OpenStartPageAsync(int width)
    {
        IPage page = await Store.OpenAsync(width: width, moves: true);
        page.PageError += (_, error) => _errors.Add(error);
        _program = TaskSwarmProcess.StartWithData(_data, Repository.Program, _data, ["view", "--no-browser"]);
        _program.UntilSaid("Ctrl-C");
        _address = Address().Match(_program.Said()).Value;
        await page.GotoAsync(_address);
        return page;
    }

    [GeneratedRegex(@"http://\S+")]
    private static partial Regex Address();
}

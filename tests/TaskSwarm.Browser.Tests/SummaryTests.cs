using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Shouldly;
using TaskSwarm.App.Runs;
using TaskSwarm.Kernel.Runs;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace TaskSwarm.Browser.Tests;

/// <summary>At the end of a run, the page says what the summary in the terminal says.</summary>
public sealed class SummaryTests(WatchedStore store) : PageTest(store)
{
    [SkippableTheory]
    [InlineData("assignment/two-halls", "dispatcher leads")]
    [InlineData("logistics/minibuses", "dispatcher leads")]
    [InlineData("formation-flight/v-formation", "ground leads")]
    [InlineData("workflow/map-reduce-stragglers", "dispatcher leads")]
    [InlineData("manufacturing/factory-day", "dispatcher leads")]
    public async Task The_page_has_the_headline_the_counts_and_the_leader_of_the_run(string scenario, string leader)
    {
        string run = await Store.RunOfAsync(scenario);
        RunResult result = (await Store.Archive.FindAsync(run)).Ending!.Result;
        var summary = SummaryFacts.Results(result).ToDictionary(fact => fact.Name, fact => fact.Value);

        IPage page = await ShowAsync(run, "t=1e9&panel=network");

        await Expect(page.Locator("#lead .verdict")).Not.ToBeEmptyAsync();
        IReadOnlyList<string> labels = await page.Locator("#lead .measure dt").AllTextContentsAsync();
        labels.ShouldNotBeEmpty();
        await Expect(page.Locator("#lead .measure b")).ToHaveTextAsync(labels.Select(label => summary[label]));

        string tasks = summary[SummaryFacts.TaskWord(result) + "s"];
        await Expect(page.Locator(".legend .task-done b")).ToHaveTextAsync(tasks.Split(' ')[0]);
        string dropped = Regex.Match(tasks, @"\d+(?= dropped)") is { Success: true } some ? some.Value : "0";
        await Expect(page.Locator(".legend .task-dropped b")).ToHaveTextAsync(dropped);
        await Expect(page.Locator(".legend :is(.task-open, .task-awarded, .task-started, .task-lost) b"))
            .ToHaveTextAsync(["0", "0", "0", "0"]);
        await Expect(page.Locator(".network li").First).ToContainTextAsync(leader);
    }
}

using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App.Runs;
using TaskSwarm.App.Viewing;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Web;
using TaskSwarm.Web.Start;
using Xunit;

namespace TaskSwarm.Tests.Web;

/// <summary>What the start page offers of the shipped scenarios.</summary>
public sealed class ScenarioGalleryTests
{
    private static readonly string[] Files =
        Directory.GetFiles(WorkingCopy.PathOf("scenarios"), "*.yaml", SearchOption.AllDirectories);

    private static readonly ScenarioGallery Gallery = new(Shipped.Catalog, Files, ShellCommand.Run);

    private static IEnumerable<string> Offered => Gallery.Kinds().SelectMany(k => k.Scenarios, (_, one) => one.Name);

    [Fact]
    public void Every_scenario_has_a_thumbnail_and_all_are_small()
    {
        string text = PageFiles.Read("thumbnails.json");

        JsonNode.Parse(text)!.AsObject().Where(one => one.Value!.AsObject().Count > 0).Select(one => one.Key).ShouldBe(
            Offered, ignoreOrder: true, "run 'npm run thumbnails -- NAME' in src/TaskSwarm.Web/Page");
        text.Length.ShouldBeLessThan(300_000);
    }

    [Fact]
    public void All_scenarios_are_offered_but_the_instances_of_other_people() =>
        Files.Select(file => Path.GetFileNameWithoutExtension(file)).Except(Offered).ShouldBe(
            [
                "azure-code", "azure-conversation", "bundles", "c101", "coalition", "epigenomics", "ft06", "gap-c05100",
                "lc101", "lr101", "mk01", "montage", "on-hold",
            ],
            ignoreOrder: true);

    [Fact]
    [Trait("Category", "Long")]
    public void A_fleet_can_do_without_the_vehicle_that_a_fault_names()
    {
        Slider vans = Gallery.ChoicesOf("city-couriers").Sliders.Single(slider => slider.Label == "vehicles: van");

        vans.Steps.Select(step => step.Text).ShouldBe(["1", "2", "3", "4", "5", "6"]);
        vans.Own.ShouldBe(1);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Twice_the_load_halves_the_intervals_of_products_but_not_that_of_shifts() =>
        Gallery.Choose("factory-day", new RunChoice(new Dictionary<string, string> { ["load"] = "200 %" })).Command
            .ShouldBe("taskswarm run factory-day --set 'products[0].every=11min' --set 'products[1].every=25min' "
                + "--seed 7 --host sequential");

    [Theory]
    [InlineData("../workflow/three-tasks", "network.loss", "1 %", null, "No shipped scenario is called")]
    [InlineData("three-tasks", "tasks", "{ table: orders.csv }", null, "slider: found \"tasks\"; expected one of ")]
    [InlineData("three-tasks", "network.loss", "3 %", null, "messages lost: found \"3 %\"; expected one of 0 %, ")]
    [InlineData("three-tasks", "network.loss", "1 %", "luck", "strategy: found \"luck\"; expected one of ")]
    public void Only_what_is_offered_can_be_chosen(
        string scenario, string slider, string step, string? strategy, string message) =>
        Should.Throw<RequestException>(() => Gallery.Choose(
            scenario, new RunChoice(new Dictionary<string, string> { [slider] = step }, strategy)))
            .Message.ShouldStartWith(message);

    [SkippableFact]
    [Trait("Category", "Long")]
    [Trait("Category", "Exhaustive")]
    public void Every_scenario_has_its_description_and_loads_at_every_step_of_its_sliders()
    {
        foreach (GalleryScenario scenario in Gallery.Kinds().SelectMany(kind => kind.Scenarios))
        {
            string path = Files.Single(file => Path.GetFileNameWithoutExtension(file) == scenario.Name);
            if (!PublicFiles.HasItsData(path))
            {
                continue;
            }

            ScenarioResult own = Shipped.Loader.LoadFile(path, ScenarioOverrides.None);
            scenario.Description.ShouldBe(own.Simulation!.Description);
            Gallery.ChoicesOf(scenario.Name).Sliders.ShouldNotBeEmpty(scenario.Name);
            foreach (Slider slider in Gallery.ChoicesOf(scenario.Name).Sliders)
            {
                Should.NotThrow(
                    () => Array.ForEach(slider.Steps, step => Gallery.Choose(
                        scenario.Name, new RunChoice(new Dictionary<string, string> { [slider.Name] = step.Text }))),
                    $"{scenario.Name}: {slider.Name}");
            }
        }

        Needs.Scenarios(Files);
    }

    [Fact]
    public void A_display_that_ssh_forwards_is_no_desktop()
    {
        Browser.IsAtHand(name => name == "DISPLAY" ? ":0" : null).ShouldBeTrue();
        Browser.IsAtHand(name => name is "DISPLAY" or "SSH_CONNECTION" ? "set" : null).ShouldBeFalse();
        Browser.IsAtHand(_ => null).ShouldBe(OperatingSystem.IsWindows() || OperatingSystem.IsMacOS());
    }
}

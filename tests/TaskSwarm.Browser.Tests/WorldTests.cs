using Microsoft.Playwright;
using Shouldly;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Web;
using Xunit;

namespace TaskSwarm.Browser.Tests;

/// <summary>What the world shows, judged by the pixels on the screen.</summary>
public sealed class WorldTests(WatchedStore store) : PageTest(store), IDisposable
{
    /// <summary>The pale orange of a traffic jam on white.</summary>
    private const int Jam = 0xFDFAEB;

    /// <summary>A PNG file, magenta above and cyan below; on white they are drawn at 55%.</summary>
    private const string Halves = "iVBORw0KGgoAAAANSUhEUgAAAAgAAAAQAQMAAAARRKw+AAAABlBMVEX/AP8A//8hgAYNAAAADklEQVQI12Ng"
        + "QAP/USEAP+AH+SVezDIAAAAASUVORK5CYII=";

    private const int North = 0xFF73FF;
    private const int South = 0x73FFFF;

    private const string Town = """
        taskswarm: 1
        kind: logistics
        name: town
        duration: 3h
        network: { latency: 20ms }
        depots: { yard: { lat: 48.10, lon: 11.50 } }
        vehicles:
          - { name: van, depot: yard, speed: 20km/h, capacity: { kg: 9 }, shift: [0h, 2h] }
        requests:
          - { name: parcel, load: { kg: 1 }, pickup: { at: { lat: 48.12, lon: 11.54 } },
              delivery: { at: { lat: 48.14, lon: 11.50 } } }

        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-world-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [SkippableFact]
    public async Task Only_the_jam_of_the_hour_is_drawn_and_it_is_back_in_view_after_a_drag_and_a_zoom()
    {
        IPage page = await ShowAsync(Store.Run, "t=10800");
        (await FindAsync(page, Jam))[0].Count.ShouldBeLessThan(200);
        await page.EvaluateAsync("taskswarm.session.seek(3600)");
        Patch before = (await FindAsync(page, Jam))[0];
        before.Count.ShouldBeGreaterThan(3000);

        await page.Mouse.MoveAsync(700, 300);
        await page.Mouse.DownAsync();
        await page.Mouse.MoveAsync(600, 340);
        await page.Mouse.UpAsync();
        await page.Mouse.WheelAsync(0, -200);
        await page.Keyboard.PressAsync("c");
        (await FindAsync(page, Jam))[0].Count.ShouldBeGreaterThan(1000);
        await page.Keyboard.PressAsync("w");

        Patch after = (await FindAsync(page, Jam))[0];
        after.X.ShouldBe(before.X, 4);
        after.Y.ShouldBe(before.Y, 4);
    }

    [SkippableFact]
    public Task Streets_have_signals_speeds_and_ambulances_and_only_the_vehicles_that_are_on_their_way() =>
        ShowStreetsAsync(1280);

    [SkippableTheory]
    [InlineData(1920)]
    [InlineData(WatchedStore.Phone)]
    [Trait("Category", "Exhaustive")]
    public Task Streets_are_legible_at_other_screen_widths(int width) => ShowStreetsAsync(width);

    [SkippableFact]
    public async Task Players_that_walk_are_busy_and_their_field_is_not_counted()
    {
        IPage page = await ShowAsync(await Store.RunOfAsync("foraging/two-players"));
        foreach (int seconds in new[] { 3, 50, 116 })
        {
            (await CountAsync(page, seconds, "")).ShouldBe([0, 2, 0, 1]);
        }
    }

    [SkippableFact]
    public async Task A_background_is_in_the_report_with_north_at_the_top_and_changes_no_digest()
    {
        await File.WriteAllBytesAsync(Path.Combine(_folder, "town.png"), Convert.FromBase64String(Halves));
        await File.WriteAllTextAsync(
            Path.Combine(_folder, "streets.geojson"),
            """{ "geometry": { "type": "LineString", "coordinates": [[11.5, 48.1], [11.6, 48.2]] } }""");
        PersistedRun plain = await RunAsync("plain", Town);
        PersistedRun run = await RunAsync("drawn", Town + """
            background: { picture: town.png, lines: streets.geojson,
              southWest: { lat: 48.09, lon: 11.49 }, northEast: { lat: 48.15, lon: 11.58 } }
            """);
        run.Ending!.Result.Digest.ShouldBe(plain.Ending!.Result.Digest);

        string report = Path.Combine(_folder, "town.html");
        await File.WriteAllTextAsync(report, await new ReportFile(Store.Archive).WriteAsync([run]));
        IPage page = await Store.OpenAsync(offline: true);
        await page.GotoAsync(new Uri(report).AbsoluteUri);
        await page.GetByRole(AriaRole.Application).WaitForAsync();

        Patch[] halves = await FindAsync(page, North, South);
        for (int tries = 0; tries < 20 && halves[0].Count == 0; tries++)
        {
            halves = await FindAsync(page, North, South);
        }

        halves.ShouldAllBe(half => half.Count > 10_000);
        halves[0].Y.ShouldBeLessThan(halves[1].Y);
        (await page.EvaluateAsync<int>("taskswarm.session.runs[0].column('outline.x').length")).ShouldBe(2);
    }

    /// <summary>How many agents whose names begin with a word are idle, busy, down and not there.</summary>
    private static Task<int[]> CountAsync(IPage page, int seconds, string name) => page.EvaluateAsync<int[]>(
        """
        ([time, name]) => {
          const run = taskswarm.session.runs[0], counts = [0, 0, 0, 0];
          run.header.agents.forEach((one, agent) => one.startsWith(name) && counts[run.statusAt(agent, time).status]++);
          return counts;
        }
        """,
        new object[] { seconds, name });

    /// <summary>For each colour, 0xRRGGBB, its pixels in the world, without those of the key.</summary>
    private static async Task<Patch[]> FindAsync(IPage page, params int[] colours)
    {
        await page.EvaluateAsync("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))");
        byte[] picture = await page.Locator("#world").ScreenshotAsync(new() { Mask = [page.Locator(".map-key")] });
        double[][] found = await page.EvaluateAsync<double[][]>(
            """
            async ([file, colours]) => {
              const image = await createImageBitmap(new Blob([Uint8Array.from(atob(file), (c) => c.charCodeAt(0))]));
              const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
              context.drawImage(image, 0, 0);
              const { data, width } = context.getImageData(0, 0, image.width, image.height);
              return colours.map((colour) => {
                let [count, x, y] = [0, 0, 0];
                for (let at = 0; at < data.length / 4; at++) {
                  const off = (channel) => Math.abs(data[4 * at + channel] - (colour >> 16 - 8 * channel & 255));
                  if (off(0) + off(1) + off(2) < 7) [count, x, y] = [count + 1, x + at % width, y + at / width];
                }
                return [count, x / (count || 1), y / (count || 1)];
              });
            }
            """,
            new object[] { Convert.ToBase64String(picture), colours });
        return [.. found.Select(f => new Patch((int)f[0], f[1], f[2]))];
    }

    private async Task ShowStreetsAsync(int width)
    {
        const int Red = 0xD7191C, Green = 0x009E73, Ambulance = 0xB5179E, FreeRoad = 0xB3E2D5;
        string run = await Store.RunOfAsync(
            "traffic/ambulance", "duration=4min", "until=1min",
            "vehicles=[{ name: help, type: ambulance, from: west-2, to: east-2, every: 5min, at: 20s },"
            + " { name: car, from: south-1, to: north-1, every: 10s }]");
        IPage page = await ShowAsync(run, "t=35", width);

        (await FindAsync(page, Red, Green, Ambulance, FreeRoad)).ShouldAllBe(patch => patch.Count > 5);
        await Assertions.Expect(page.GetByRole(
            AriaRole.Img, new() { Name = "Key: free, slow, dense, jammed, green, red, car, ambulance" }))
            .ToBeVisibleAsync();
        // A car sets out every 10 s, and needs more than a minute.
        (await CountAsync(page, 35, "car")).Take(3).ShouldBe([0, 4, 0]);
        (await CountAsync(page, 10, "help")).ShouldBe([0, 0, 0, 1]);
        (await CountAsync(page, 239, "help")).ShouldBe([0, 0, 0, 1]);
    }

    private async Task<PersistedRun> RunAsync(string name, string scenario)
    {
        await File.WriteAllTextAsync(Path.Combine(_folder, name + ".yaml"), scenario);
        return await Store.Archive.FindAsync(await Store.RunOfAsync(Path.Combine(_folder, name)));
    }

    /// <summary>Pixels of one colour: how many, and their centre.</summary>
    private sealed record Patch(int Count, double X, double Y);
}

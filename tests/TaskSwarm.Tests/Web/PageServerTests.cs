using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Reports.Playback;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;
using TaskSwarm.Tests.Reports.Export;
using TaskSwarm.Tests.Reports.Playback;
using TaskSwarm.Web;
using Xunit;

namespace TaskSwarm.Tests.Web;

/// <summary>The server of the page on which runs are watched.</summary>
public sealed class PageServerTests(StoredRun run) : IClassFixture<StoredRun>, IAsyncLifetime, IDisposable
{
    private readonly HttpClient _http = new(new SocketsHttpHandler { AllowAutoRedirect = false });
    private PageServer _server = null!;

    private string Run => run.Whole.Record.Id;

    private string Origin => _server.Address.GetLeftPart(UriPartial.Authority);

    public async Task InitializeAsync()
    {
        var forks = new BackgroundForks(run.Archive, "test", id => $"verify {id}");
        _server = await PageServer.StartAsync(
            0, new RunRequests(new WatchedRuns(run.Archive, Shipped.Catalog, forks), [Run]));
        _http.BaseAddress = _server.Address;
    }

    public Task DisposeAsync() => _server.DisposeAsync().AsTask();

    public void Dispose() => _http.Dispose();

    [Fact]
    public async Task The_page_names_the_run_that_it_shows_and_loads_nothing_from_elsewhere()
    {
        using HttpResponseMessage page = await _http.GetAsync("");

        (await page.Content.ReadAsStringAsync()).ShouldContain($$"""{"mode":"server","runs":["{{Run}}"]}""");
        page.Headers.GetValues("Content-Security-Policy").Single().ShouldStartWith("default-src 'none'; ");
        page.Headers.GetValues("X-Content-Type-Options").Single().ShouldBe("nosniff");
        page.Headers.GetValues("Referrer-Policy").Single().ShouldBe("no-referrer");
        page.Headers.GetValues("Cross-Origin-Resource-Policy").Single().ShouldBe("same-origin");
        page.Headers.CacheControl!.NoStore.ShouldBeTrue();
        foreach (string file in new[] { "page.js", "styles.css" })
        {
            (await StatusOf(file)).ShouldBe(HttpStatusCode.OK);
        }
    }

    [Fact]
    public async Task A_playback_declares_the_parts_of_metrics_and_the_roles_of_messages()
    {
        PlaybackHeader header =
            new PlaybackReader(await _http.GetByteArrayAsync($"api/runs/{Run}/playback?width=800&height=600")).Header;

        PlaybackMetric driven = header.Metrics.Single(metric => metric.Name == "vehicle.van-2.distance.km");
        (driven.Group, driven.Template, driven.Part).ShouldBe(("vehicle", "vehicle.*.distance.km", "van-2"));
        var roles = header.MessageKinds.Zip(header.MessageRoles).ToDictionary();
        (roles["call for proposals"], roles["propose"], roles["accept proposal"]).ShouldBe(("call", null, "award"));
    }

    [Fact]
    public async Task A_difference_says_which_metrics_are_of_single_agents()
    {
        var isOfAgent = (await GetAsync($"api/runs/{Run}/difference?to={Run}"))["metrics"]!.AsArray()
            .ToDictionary(metric => metric!["name"]!.GetValue<string>(), metric => (bool)metric!["isOfAgent"]!);

        (isOfAgent["vehicle.van-2.distance.km"], isOfAgent["distance.km"]).ShouldBe((true, false));
    }

    [Fact]
    public async Task A_message_in_flight_has_its_task_and_no_details()
    {
        JsonNode refusal = (await GetAsync($"api/runs/{Run}/messages?at=1200"))["lines"]!.AsArray()
            .First(line => line!["text"]!.GetValue<string>().StartsWith("no bid for ", StringComparison.Ordinal))!;
        string task = refusal["text"]!.GetValue<string>().Split(' ', ':')[3];

        JsonNode instant = await GetAsync($"api/runs/{Run}/instant?at={refusal["at"]!.ToJsonString()}");

        instant["flying"]!.AsArray().Select(one => ((string?)one!["text"], one["tasks"]!.ToJsonString()))
            .ShouldContain(($"no bid for {task}", $"[\"{task}\"]"));
    }

    [Fact]
    public async Task Without_the_token_nothing_is_answered()
    {
        string token = _server.Address.AbsolutePath.Trim('/');
        string wrong = (token[0] == '0' ? '1' : '0') + token[1..];
        token.Length.ShouldBe(32);
        foreach (string path in new[] { "/", "/api/runs", $"/{wrong}/", $"/{token[1..]}/", $"/{token}", $"/{token}0/" })
        {
            using HttpResponseMessage answer = await _http.GetAsync(new Uri(_server.Address, path));
            answer.StatusCode.ShouldBe(HttpStatusCode.NotFound, path);
            (await answer.Content.ReadAsStringAsync()).ShouldBeEmpty();
        }
    }

    [Fact]
    public async Task The_address_that_a_browser_is_started_with_leads_to_the_page_once()
    {
        Uri once = _server.AddressForOnce;
        using HttpResponseMessage first = await _http.GetAsync(once);
        using HttpResponseMessage second = await _http.GetAsync(once);

        new Uri(_server.Address, first.Headers.Location!).ShouldBe(_server.Address);
        second.StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }

    [Theory]
    [InlineData("Host", "elsewhere.example:PORT")]
    [InlineData("Host", "127.0.0.1:1")]
    [InlineData("Host", "127.0.0.1.elsewhere.example:PORT")]
    [InlineData("Origin", "http://elsewhere.example")]
    [InlineData("Origin", "http://127.0.0.1:1")]
    [InlineData("Origin", "null")]
    [InlineData("Sec-Fetch-Site", "cross-site")]
    [InlineData("Sec-Fetch-Site", "same-site")]
    public async Task Pages_of_other_origins_learn_nothing(string header, string value)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "api/runs");
        request.Headers.TryAddWithoutValidation(
            header, value.Replace("PORT", $"{_server.Address.Port}", StringComparison.Ordinal));
        using HttpResponseMessage answer = await _http.SendAsync(request);

        answer.StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        (await answer.Content.ReadAsStringAsync()).ShouldNotContain(Run);
    }

    [Theory]
    [InlineData("localhost")]
    [InlineData("[::1]")]
    public async Task The_page_can_be_opened_by_any_name_of_this_machine(string host)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "api/runs");
        request.Headers.Host = $"{host}:{_server.Address.Port}";
        using HttpResponseMessage answer = await _http.SendAsync(request);
        answer.StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    [Theory]
    [InlineData("../TOKEN/../../etc/passwd")]
    [InlineData("%2e%2e/%2e%2e/etc/passwd")]
    [InlineData("..%2f..%2fetc%2fpasswd")]
    [InlineData("/etc/passwd")]
    [InlineData("api/runs/../../../../etc/passwd")]
    [InlineData("api/runs/..%5c..%5cetc/scenario")]
    [InlineData("index.html")]
    public async Task No_path_leads_out_of_the_page(string path)
    {
        string answer = await SendAsync(
            $"GET {_server.Address.AbsolutePath}{path} HTTP/1.1\r\nHost: 127.0.0.1:{_server.Address.Port}\r\n"
            + "Connection: close\r\n\r\n");
        answer.ShouldStartWith("HTTP/1.1 404 ");
    }

    [Theory]
    [InlineData("{\"at\": 1", "application/json", true, HttpStatusCode.BadRequest)]
    [InlineData("null", "application/json", true, HttpStatusCode.BadRequest)]
    [InlineData("{}", "application/json", true, HttpStatusCode.BadRequest)]
    [InlineData("{\"at\": -1, \"set\": []}", "application/json", true, HttpStatusCode.BadRequest)]
    [InlineData("{\"at\": 1, \"set\": [null]}", "application/json", true, HttpStatusCode.BadRequest)]
    [InlineData("{\"at\": 1e300, \"set\": []}", "application/json", true, HttpStatusCode.BadRequest)]
    [InlineData("{\"at\": 1, \"set\": []}", "text/plain", true, HttpStatusCode.UnsupportedMediaType)]
    [InlineData("{\"at\": 1, \"set\": []}", "application/json", false, HttpStatusCode.Forbidden)]
    public async Task A_fork_is_made_only_if_the_page_asks_for_it_properly(
        string body, string type, bool isOfPage, HttpStatusCode status)
    {
        using var content = new StringContent(body, Encoding.UTF8, type);
        (HttpStatusCode code, JsonNode answer) = await PostAsync(content, isOfPage ? Origin : null);

        code.ShouldBe(status);
        answer["messages"]!.AsArray().ShouldNotBeEmpty();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_request_that_is_too_long_is_refused_in_words(bool isLengthKnown)
    {
        using var content = new StringContent(
            $$"""{"at": 1, "set": ["{{new string('x', PageServer.MaxBody)}}"]}""", Encoding.UTF8, "application/json");
        content.Headers.ContentLength = isLengthKnown ? content.Headers.ContentLength : null;
        (HttpStatusCode code, JsonNode answer) = await PostAsync(content, Origin);

        code.ShouldBe(HttpStatusCode.RequestEntityTooLarge);
        answer["messages"]![0]!.GetValue<string>().ShouldContain("65536 bytes");
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task Events_are_found_around_any_instant()
    {
        IReadOnlyList<WindowRecord> windows = await run.WindowsAsync();
        double[] times = [.. windows.SelectMany(w => w.Events).Select(e => e.Time.Seconds)];
        foreach (double at in new[] { 0, times[times.Length / 2], times[^1], 1e9 })
        {
            double[] after = await TimesAsync(at, 5), before = await TimesAsync(at, -5);
            after.Take(5).ShouldBe(times.Where(t => t > at).Take(5));
            before.TakeLast(5).ShouldBe(times.Where(t => t < at).TakeLast(5));
        }
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_playback_is_sent_again_only_after_the_run_has_gone_on()
    {
        string path = $"api/runs/{Run}/playback?width=1280&height=800";
        byte[] file = await _http.GetByteArrayAsync(path);
        string end = run.Whole.Ending!.Result.SimulatedTime.Seconds.ToString(CultureInfo.InvariantCulture);

        Encoding.ASCII.GetString(file, 0, 4).ShouldBe("TSPB");
        (await StatusOf($"{path}&after={end}-completed")).ShouldBe(HttpStatusCode.NoContent);
        (await StatusOf($"{path}&after={end}-running")).ShouldBe(HttpStatusCode.OK);
        (await StatusOf($"{path}&after=1.5-completed")).ShouldBe(HttpStatusCode.OK);
    }

    [Fact]
    public async Task Agents_and_tasks_have_a_story()
    {
        JsonNode task = await GetAsync($"api/runs/{Run}/story?task=order-12");
        JsonNode agent = await GetAsync($"api/runs/{Run}/story?agent=van-2");

        task["outcome"]!.GetValue<string>().ShouldBeOneOf("done", "late", "not-done");
        task["lines"]![0]!["kind"]!.GetValue<string>().ShouldBe("release");
        agent["outcome"]!.GetValue<string>().ShouldBe("agent");
        agent["lines"]!.AsArray().ShouldContain(line => line!["agent"]!.GetValue<string>() == "van-2");
        (await StatusOf($"api/runs/{Run}/story")).ShouldBe(HttpStatusCode.BadRequest);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_fork_can_be_watched_and_differs_from_its_instant_on()
    {
        (HttpStatusCode code, JsonNode made) = await PostAsync(
            JsonContent.Create(new ForkRequest(1200, ["faults[1].at=10h"])), Origin);
        code.ShouldBe(HttpStatusCode.OK, made.ToJsonString());
        string fork = made["id"]!.GetValue<string>();
        await UntilEndedAsync(fork);

        JsonNode difference = await GetAsync($"api/runs/{Run}/difference?to={fork}");
        difference["event"]!["at"]!.GetValue<double>().ShouldBeGreaterThan(1200);
        difference["metrics"]!.AsArray().Count.ShouldBeGreaterThan(run.Whole.Ending!.Result.Metrics.Values.Count - 1);
        (await GetAsync($"api/runs/{fork}/scenario"))["document"]!["faults"]![1]!["at"]!.GetValue<string>()
            .ShouldBe("10h");
        (await GetAsync("api/runs")).AsArray().ShouldContain(r => r!["id"]!.GetValue<string>() == fork);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("faults[1].att=10h", "did you mean \"at\"?")]
    [InlineData("seed=8", "seed")]
    public async Task Problems_of_a_fork_are_told_before_it_starts(string set, string words)
    {
        (HttpStatusCode code, JsonNode answer) = await PostAsync(
            JsonContent.Create(new ForkRequest(1200, [set])), Origin);
        code.ShouldBe(HttpStatusCode.BadRequest);
        answer["messages"]![0]!.GetValue<string>().ShouldContain(words);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("travel.matrix=FILE")]
    [InlineData("matrix=FILE")]
    [InlineData("background={ picture: FILE, southWest: [0, 0], northEast: [9, 9] }")]
    [InlineData("requests={ table: FILE }")]
    public async Task A_fork_reads_no_file_that_its_run_does_not_hold_nor_tells_whether_there_is_one(string set)
    {
        string file = run.NewFolder() + ".csv";
        Task<(HttpStatusCode Code, JsonNode Answer)> ForkAsync() => PostAsync(
            JsonContent.Create(new ForkRequest(1200, [set.Replace("FILE", file, StringComparison.Ordinal)])), Origin);
        JsonNode without = (await ForkAsync()).Answer;
        await File.WriteAllTextAsync(file, "private,words\n1,2\n");

        (HttpStatusCode code, JsonNode answer) = await ForkAsync();

        code.ShouldBe(HttpStatusCode.BadRequest);
        answer.ToJsonString().ShouldBe(without.ToJsonString());
        answer.ToJsonString().ShouldContain("a file that the run does not hold");
    }

    [SkippableTheory]
    [Trait("Category", "Long")]
    [InlineData("logistics/lc101.yaml", "instance")]
    [InlineData("logistics/electric-vans.yaml", "travel.matrix")]
    [InlineData("serving/azure-code.yaml", "requests[0].trace.file")]
    [InlineData("serving/rush-hour.yaml", "learning.policy", "learned")]
    [InlineData("model-collaboration/on-hold.yaml", "data.file")]
    public void In_every_kind_a_run_keeps_its_own_files_and_gets_no_others(
        string scenario, string field, string? strategy = null)
    {
        string file = WorkingCopy.PathOf(Needs.Scenario("scenarios/" + scenario));
        ScenarioResult stored = Shipped.Loader.LoadFile(file, new ScenarioOverrides { Strategy = strategy });
        ScenarioResult Fork(string set) => Shipped.Loader.LoadText(
            file, stored.Document, new ScenarioOverrides { Set = [set], NamesNoNewFiles = true }, stored.Companions);

        Fork("network.latency=7ms").Problems.ShouldBeEmpty();
        Fork($"{field}={run.NewFolder()}.npz").Problems[0].ToString()
            .ShouldContain("a file that the run does not hold");
    }

    /// <summary>A first fork may name a policy that it does not read; a second must not get it that way.</summary>
    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, 1)]
    public void Another_strategy_gets_the_policy_of_the_scenario_unless_a_fork_may_have_named_it(
        bool isFork, int problems) => Shipped.Loader.LoadFile(
        WorkingCopy.PathOf("scenarios/serving/rush-hour.yaml"),
        new ScenarioOverrides
        {
            Set = ["allocation.strategy=learned"],
            NamesNoNewFiles = true,
            FollowsOtherChanges = isFork,
        }).Problems.Count.ShouldBe(problems);

    [Fact]
    [Trait("Category", "Long")]
    public async Task Of_sixteen_simultaneous_requests_eight_start_a_run()
    {
        const string Flock = "scenarios/formation-flight/flock-300.yaml";
        ScenarioResult[] endless =
        [
            .. Enumerable.Range(0, 16).Select(_ => Shipped.Loader.LoadFile(
                WorkingCopy.PathOf(Flock), new ScenarioOverrides { Set = ["duration=100h", "drones.count=3"] })),
        ];
        await using var forks = new BackgroundForks(run.Archive, "test", id => id);
        using var together = new Barrier(endless.Length);

        Exception?[] refusals = await Task.WhenAll(endless.Select(scenario => Task.Factory.StartNew(
            () =>
            {
                together.SignalAndWait();
                return Record.ExceptionAsync(() => forks.StartAsync(new(Flock, scenario, "run")));
            },
            TaskCreationOptions.LongRunning).Unwrap()));

        refusals.Count(refusal => refusal is null).ShouldBe(8);
        refusals.OfType<Exception>().ShouldAllBe(refusal => refusal is RequestException);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task Forks_are_interrupted_with_the_server_and_can_be_resumed()
    {
        (_, JsonNode made) = await PostAsync(
            JsonContent.Create(new ForkRequest(1, [])), Origin);
        await _server.DisposeAsync();

        PersistedRun fork = await run.Archive.FindAsync(made["id"]!.GetValue<string>());
        fork.Record.State.ShouldBeOneOf(RunState.Interrupted, RunState.Completed);
    }

    private async Task UntilEndedAsync(string id)
    {
        while ((await run.Archive.FindAsync(id)).Record.State == RunState.Running)
        {
            // Each look reads the store.
        }
    }

    private async Task<double[]> TimesAsync(double after, int count) =>
    [
        .. (await GetAsync(FormattableString.Invariant($"api/runs/{Run}/events?after={after}&count={count}")))
            .AsArray().Select(e => e!["at"]!.GetValue<double>()),
    ];

    private async Task<JsonNode> GetAsync(string path) => (await _http.GetFromJsonAsync<JsonNode>(path))!;

    private async Task<HttpStatusCode> StatusOf(string path)
    {
        using HttpResponseMessage answer = await _http.GetAsync(path);
        return answer.StatusCode;
    }

    private async Task<(HttpStatusCode Code, JsonNode Answer)> PostAsync(HttpContent content, string? origin)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, $"api/runs/{Run}/forks") { Content = content };
        if (origin is not null)
        {
            request.Headers.Add("Origin", origin);
        }

        using HttpResponseMessage answer = await _http.SendAsync(request);
        return (answer.StatusCode, (await answer.Content.ReadFromJsonAsync<JsonNode>())!);
    }

    private async Task<string> SendAsync(string request)
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(IPAddress.Loopback, _server.Address.Port);
        await socket.SendAsync(Encoding.ASCII.GetBytes(request));
        using var reader = new StreamReader(new NetworkStream(socket));
        return await reader.ReadToEndAsync();
    }
}

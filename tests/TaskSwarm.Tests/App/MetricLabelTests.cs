using Shouldly;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Metrics;
using Xunit;

namespace TaskSwarm.Tests.App;

public sealed class MetricLabelTests : CommandLineTest
{
    /// <summary>A kind that declares nothing gets the labels of the shipped ones.</summary>
    private static readonly KindVocabulary OfUser = Shipped.Loader.VocabularyOf("warehouse");

    /// <summary>Other tests hold that <c>interface</c> lists every metric that the sources set.</summary>
    [Fact]
    public void Every_shipped_metric_has_a_written_label_that_no_other_of_its_kind_has()
    {
        Call(Shipped.Catalog, "interface");
        ILookup<string, string> keys = _out.ToString().Split(Environment.NewLine).Select(line => line.Split(' '))
            .Where(words => words[0] == "metric").ToLookup(words => words[1], words => words[2].Replace('*', 'x'));

        keys["logistics"].ShouldNotBeEmpty();
        keys.SelectMany(kind => kind).Where(key => MetricLabel.Find(OfUser, key) is null)
            .ShouldBeEmpty("has no label: give it a MetricDefinition");
        keys.SelectMany(kind => kind.Union(keys["any"]).CountBy(key => MetricLabel.Of(OfUser, key).Title))
            .Where(label => label.Value > 1).ShouldBeEmpty();
    }

    [Fact]
    [Trait("Category", "Long")]
    public void An_exported_metric_has_its_declared_unit_although_its_key_does_not_say_it()
    {
        string[] store = ["--store", Path.Combine(_folder, "runs.db")];
        string scenario = Path.Combine(_folder, "caches.yaml");
        File.WriteAllText(scenario, Shipped.Kind("content-delivery").Template);
        Call(Shipped.Catalog, ["run", scenario, "--duration", "20s", "--host", "sequential", .. store]);

        Call(Shipped.Catalog, ["export", "last", "--format", "csv", "--out", _folder, .. store]).ShouldBe(0);

        var units = File.ReadLines(Path.Combine(_folder, "metrics.csv")).Select(line => line.Split(','))
            .ToDictionary(cells => cells[0], cells => cells[2]);
        (units["delivery.hit.ratio"], units["network.bytes"], units["network.messages"]).ShouldBe(("1", "B", ""));
    }

    [Theory]
    [InlineData("height.highest.m", 40.08, "max altitude", "40.1 m")]
    [InlineData("requests.within.level.share", 0.8067, "on time", "80.7 %")]
    [InlineData("stops.on.time.share", 0.99996, "stops on time", "99.9 %")]
    [InlineData("model.accuracy", 0.854, "accuracy", "85.4 %")]
    [InlineData("outcomes.cost.per.task.usd", 0.019713, "cost per task", "0.0197 USD")]
    [InlineData("latency.seconds.p50", 0.25, "median latency", "250 ms")]
    [InlineData("latency.seconds.p99", 0.25, "99th-percentile latency", "250 ms")]
    [InlineData("vehicle.van.2.hours", 1.5, "van.2: time in use", "1 h 30 min")]
    [InlineData("network.bytes", 2_500_000, "data sent", "2.5 MB")]
    [InlineData("energy.kj", 900, "energy of all drones", "250 Wh")]
    public void A_metric_is_shown_with_its_label_and_unit(string key, double value, string label, string text)
    {
        MetricLabel.Of(OfUser, key).Title.ShouldBe(label);
        MetricLabel.Of(OfUser, key).WriteRounded(value).ShouldBe(text);
    }

    [Theory]
    [InlineData("picks.wait.seconds.p95", 0.25, "picks wait 95 %", "250 ms")]
    [InlineData("picks.success.rate", 0.5, "picks success rate", "50 %")]
    [InlineData("picks.per.second", 4, "picks", "4/s")]
    [InlineData("speed.metres.per.second", 4, "speed", "4 m/s")]
    [InlineData("bumps", 3, "bumps", "3")]
    public void A_metric_of_a_user_is_shown_by_the_words_of_its_key(string key, double value, string label, string text)
    {
        MetricLabel.Of(OfUser, key).Title.ShouldBe(label);
        MetricLabel.Of(OfUser, key).Write(value).ShouldBe(text);
    }
}

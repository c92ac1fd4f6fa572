using System.Globalization;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests.Kinds.ModelCollaboration;

namespace TaskSwarm.Tests.Kinds.ContentDelivery;

/// <summary>Delivery of contents of 1 MB each, with near neighbours and a distant origin.</summary>
internal static class DeliveryScenario
{
    public const int MaxHeld = 5;

    public static CollaborationRun Run(
        string more = "", string faults = "[]", string loss = "0%", int seed = 1, string duration = "60s",
        string bandwidth = "400Mbit/s") =>
        CollaborationRun.Run(Load(more, faults, loss, seed, duration, bandwidth));

    public static ScenarioResult Load(
        string more = "", string faults = "[]", string loss = "0%", int seed = 1, string duration = "60s",
        string bandwidth = "400Mbit/s")
    {
        string text = string.Create(CultureInfo.InvariantCulture, $$"""
            taskswarm: 1
            kind: content-delivery
            name: some-delivery
            seed: {{seed}}
            duration: {{duration}}
            network:
              latency: 5ms
              jitter: 3ms
              loss: {{loss}}
              bandwidth: {{bandwidth}}
              links: [{ from: origin, to: "edge*", latency: 60ms }]
            caches: [{ name: edge, count: 5 }]
            delivery: { storage: 5MB, every: 10s, {{more}} }
            faults: {{faults}}
            """);
        return Shipped.Loader.LoadText("delivery.yaml", text, ScenarioOverrides.None);
    }
}

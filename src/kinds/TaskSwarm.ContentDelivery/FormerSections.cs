using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.ContentDelivery;

/// <summary>The fields of files with <c>kind: model-collaboration</c> and <c>protocol: content-delivery</c>.</summary>
internal sealed record FormerSections(
    [Ignored] object? Data,
    [Ignored] object? Model,
    [Field("groups of edge caches", MinItems = 1, MaxItems = 1000)] Located<IReadOnlyList<FormerMembers>> Members,
    [Field("the contents, the demand for them, and how they are placed")] FormerCollaboration Collaboration)
{
    public DeliverySections Current => new(
        new([.. Members.Value.Select(group => group.Caches)], Members.Place, Members.Path), Collaboration.Delivery);
}

[Section("a group of caches")]
internal sealed record FormerMembers(
    [Inline] CacheGroup Caches,
    [Field("must be 0", Max = "0%", Default = "0%", Reason = "caches fail by faults only")] double DropOut,
    [Ignored] object? Speed,
    [Ignored] object? Onnx,
    [Ignored] object? Images,
    [Ignored] object? Cases,
    [Ignored] object? Power,
    [Ignored] object? Price);

[Variants("a collaboration", typeof(FormerCollaboration), Key = "protocol", Description = "collaboration protocol")]
[Section("content delivery", Word = "content-delivery")]
internal sealed record FormerCollaboration([Inline] DeliverySection Delivery);

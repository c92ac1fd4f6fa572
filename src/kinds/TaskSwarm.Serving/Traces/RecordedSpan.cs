namespace TaskSwarm.Serving.Traces;

/// <summary>What a span stands for.</summary>
internal enum SpanKind
{
    /// <summary>A call of a model whose tokens are known.</summary>
    Call,
    Tool,

    /// <summary>An agent or a workflow, which does no work of its own.</summary>
    Agent,

    /// <summary>Any other work, such as a query of a database, or a call without tokens.</summary>
    Other,
}

/// <summary>A span of OpenTelemetry as its file has it.</summary>
/// <param name="Trace">The id of its trace.</param>
/// <param name="Id">Its id within the trace.</param>
/// <param name="Parent">The id of its parent; empty for none.</param>
/// <param name="Start">Microseconds of the trace.</param>
/// <param name="End">Microseconds of the trace, not before its start.</param>
internal sealed record RecordedSpan(string Trace, string Id, string Parent, long Start, long End)
{
    public SpanKind Kind { get; init; } = SpanKind.Agent;

    public string Name { get; init; } = "";

    /// <summary>Null unless its kind is that of a call.</summary>
    public TracedCall? Call { get; init; }

    /// <summary>Whether it names no operation of generative AI.</summary>
    public bool IsForeign { get; init; }

    /// <summary>Whether it is an HTTP request with the method POST, by which a model is called.</summary>
    public bool IsPost { get; init; }
}

using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Requests;

namespace TaskSwarm.Serving.Fleet;

/// <summary>The fixed properties of an instance.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Model">Index of its model.</param>
/// <param name="Constants">The time of its steps.</param>
/// <param name="Limits">The limits of its engine.</param>
/// <param name="Context">The longest context that it can hold, tokens.</param>
/// <param name="Loading">Time to load the model.</param>
/// <param name="IsStandby">Whether it begins without a model.</param>
/// <param name="Power">Power while it works, W.</param>
/// <param name="IdlePower">Power while it waits, W.</param>
internal sealed record InstancePlan(
    string Name, int Model, StepConstants Constants, EngineLimits Limits, int Context, SimDuration Loading,
    bool IsStandby, double Power, double IdlePower)
{
    private readonly StepTime _time = StepTime.Of(Constants);

    /// <summary>US dollars for each hour in which it loads or has its model.</summary>
    public double PricePerHour { get; init; }

    /// <summary>See <see cref="FleetLinks.SiteOf"/>.</summary>
    public int Site { get; init; }

    /// <summary>Whether it can hold the whole context of a request, whose greatest output is known (<c>max_tokens</c>).
    /// </summary>
    public bool CanHold(Request request) => request.Prompt + request.Output <= Context;

    /// <summary>Whether it can hold a request, and has a model that may answer it.</summary>
    public bool CanServe(Request request) => CanHold(request) && request.Allows(Model);

    /// <summary>Estimates the latency of a request from the load, as if all outputs were as long as its own is expected
    /// to be. Lengths are in tokens.</summary>
    public LatencyEstimate Expect(EngineLoad load, int prompt, int cached, double output)
    {
        int requests = load.Running + load.Waiting + 1;
        double context = (double)(load.Tokens + prompt) / requests;
        int batch = (int)Math.Clamp(
            (double)Limits.Blocks * KvCache.BlockTokens / context, 1, Math.Min(Limits.Sequences, requests));

        // Times are in picoseconds.
        double step = _time.Of(batch, (long)(batch * context), 0);
        double perPromptToken = _time.Compute + _time.Traffic;
        double own = (prompt - cached) * (perPromptToken + (_time.Attention * (prompt + cached) / 2.0));

        // Those ahead of it without a place in the batch have to end first, and all their prompts are computed.
        double wait = ((requests - batch) * output * step / batch) + (load.PromptTokens * perPromptToken);

        // While a sequence generates its output, the prompts of as many others are computed as run beside it. Each of
        // them in turn has longer steps, and waits once for this prompt.
        int others = batch - 1;
        double stalls = others * context * perPromptToken / output;
        double imposed = others * (_time.Token + _time.Traffic + (_time.Context * prompt) + (own / output));
        return new LatencyEstimate(
            (wait + own + step + _time.Fixed + _time.Weights) / 1e12, (step + stalls) / 1e12, imposed / 1e12);
    }
}

/// <summary>The load of an engine.</summary>
/// <param name="Running">Sequences that run.</param>
/// <param name="Waiting">Requests that wait.</param>
/// <param name="Tokens">Tokens of all their contexts.</param>
/// <param name="PromptTokens">Tokens of their prompts that are still to be computed.</param>
internal readonly record struct EngineLoad(int Running, int Waiting, long Tokens, long PromptTokens)
{
    /// <summary>The load with more waiting requests, each with a prompt of some tokens.</summary>
    public EngineLoad With(int prompt, int count = 1) =>
        new(Running, Waiting + count, Tokens + ((long)prompt * count), PromptTokens + ((long)prompt * count));

    /// <summary>The load with fewer waiting requests, as far as it has any.</summary>
    public EngineLoad Without(int prompt, int count = 1)
    {
        EngineLoad less = With(prompt, -Math.Min(count, Waiting));
        return less with { Tokens = Math.Max(0, less.Tokens), PromptTokens = Math.Max(0, less.PromptTokens) };
    }

    /// <summary>Requests that are not served yet.</summary>
    public int Outstanding => Running + Waiting;
}

/// <summary>Estimated latency of a request, in seconds.</summary>
/// <param name="FirstToken">Until its first token.</param>
/// <param name="PerToken">For each further token.</param>
/// <param name="Imposed">What it adds to the time per token of the other requests in its batch, in sum.</param>
internal readonly record struct LatencyEstimate(double FirstToken, double PerToken, double Imposed)
{
    /// <summary>The latency at a share of the full speed, after the seconds that the request takes to get there.
    /// </summary>
    public LatencyEstimate Adjusted(double speed, double delay)
    {
        double factor = 1 / Math.Max(speed, StepTime.MinSpeed);
        return new LatencyEstimate(delay + (FirstToken * factor), PerToken * factor, Imposed * factor);
    }
}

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

    /// <summary>Whether it can hold the whole context of a request, whose greatest output is known (<c>max_tokens</c>).
    /// </summary>
    public bool CanHold(Request request) => request.Prompt + request.Output <= Context;

    /// <summary>Estimates the latency of a request from the load, as if all outputs were as long as its own is expected
    /// to be. Lengths are in tokens.</summary>
    public LatencyEstimate Expect(EngineLoad load, int prompt, int cached, double output)
    {
        int requests = load.Running + load.Waiting + 1;
        int batch = Math.Min(Limits.Sequences, requests);
        long capacity = (long)Limits.Blocks * KvCache.BlockTokens;
        long tokens = load.Tokens + prompt;

        // While a sequence generates its output, the prompts of as many others are computed as run beside it.
        double perToken = (_time.Of(batch, Math.Min(capacity, tokens), 0) + (_time.Compute * tokens / output)) / 1e12;
        double excess = Math.Max(
            requests - Limits.Sequences, (tokens - capacity) / Math.Max(1.0, (double)tokens / requests));
        double wait = Math.Max(0, excess) * output * perToken / batch;
        double computing = (load.PromptTokens + prompt - cached) * _time.Compute / 1e12;
        return new LatencyEstimate(wait + computing + perToken + ((_time.Fixed + _time.Weights) / 1e12), perToken);
    }
}

/// <summary>The load of an engine.</summary>
/// <param name="Running">Sequences that run.</param>
/// <param name="Waiting">Requests that wait.</param>
/// <param name="Tokens">Tokens of all their contexts.</param>
/// <param name="PromptTokens">Tokens of their prompts that are still to be computed.</param>
internal readonly record struct EngineLoad(int Running, int Waiting, long Tokens, long PromptTokens)
{
    public EngineLoad With(int prompt) => new(Running, Waiting + 1, Tokens + prompt, PromptTokens + prompt);

    /// <summary>Requests that are not served yet.</summary>
    public int Outstanding => Running + Waiting;
}

/// <summary>Estimated latency of a request, in seconds.</summary>
internal readonly record struct LatencyEstimate(double FirstToken, double PerToken);

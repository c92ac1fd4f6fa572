using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Hosting.Answers;

/// <summary>The responders (language models and external programs) of one run or comparison. They share one response
/// cache and one spending limit. Thread-safe.</summary>
internal sealed class ResponderSession(ExternalQuerySettings? access, ResponseCache cache) : IDisposable
{
    private readonly List<OpenGateway> _gateways = [];
    private readonly List<ChatResponder> _models = [];
    private readonly SpendingLimit _limit = new(access?.MaxTokens ?? 0, access?.MaxUsd ?? 0, cache.PaidResponses);

    /// <summary>The distinct reasons why runs stopped because a question got no answer.</summary>
    public IEnumerable<string> Troubles =>
        _gateways.Select(static open => open.Gateway.FailureMessage).OfType<string>().Distinct();

    /// <summary>The <see cref="AnswerGateway"/> through which a simulation's questions are answered. Without an
    /// <see cref="ExternalQuerySettings"/>, it serves only cached answers.</summary>
    public AnswerGateway GatewayFor(Simulation simulation)
    {
        lock (_gateways)
        {
            string strategy = simulation.Strategy;
            OpenGateway? open = _gateways.Find(
                known => known.Strategy == strategy && known.Endpoints.SequenceEqual(simulation.ChatEndpoints));
            if (open is null)
            {
                AnswerGateway gateway =
                    access is null ? AnswerGateway.Offline(cache) : new(RespondersOf(simulation), cache);
                open = new OpenGateway(gateway, strategy, simulation.ChatEndpoints, [.. RulesOf(simulation)]);
                _gateways.Add(open);
            }

            return open.Gateway;
        }
    }

    /// <summary>Warns about each bid or award function that a scenario declares but that was never called. Call this
    /// only after complete runs.</summary>
    public void WarnOfUnusedRules()
    {
        foreach (OpenGateway open in _gateways)
        {
            foreach (string function in open.Rules.Where(function => !open.Gateway.HasNeeded(function)))
            {
                access?.Notice($"warning: the {function} function was never called: with the strategy {open.Strategy}, "
                    + "the scenario has no call for proposals that it could decide");
            }
        }
    }

    public void Dispose()
    {
        foreach (IDisposable part in _gateways.Select(static open => open.Gateway).Concat<IDisposable>(_models))
        {
            part.Dispose();
        }

        foreach (string warning in _models.Select(static model => model.Warning).OfType<string>())
        {
            access!.Notice(warning);
        }

        if (_limit.Summary is string summary)
        {
            access!.Notice(summary);
        }
    }

    private static IEnumerable<string> RulesOf(Simulation simulation)
    {
        if (simulation.HasUserBids)
        {
            yield return OutsideRules.BidFunction;
        }

        if (simulation.HasOutsideAwards)
        {
            yield return OutsideRules.AwardRule;
        }
    }

    private Dictionary<string, IResponder> RespondersOf(Simulation simulation)
    {
        Dictionary<string, IResponder> responders = FunctionResponder.AllOf(simulation);
        foreach (ChatEndpoint endpoint in simulation.ChatEndpoints)
        {
            var connection = new Lazy<ChatConnection>(() => Connect(endpoint));
            _models.Add(new ChatResponder(endpoint, connection, _limit, access!.Notice));
            responders[endpoint.Name] = _models[^1];
        }

        if (access!.Rules is IResponder rules)
        {
            responders[OutsideRules.BidFunction] = rules;
            responders[OutsideRules.AwardRule] = rules;
            responders[ResponderNames.Protocol] = rules;
        }

        return responders;
    }

    private ChatConnection Connect(ChatEndpoint endpoint)
    {
        if (endpoint.Url is null)
        {
            return access!.Clients.GetValueOrDefault(endpoint.Name)?.Invoke() ?? throw new UnansweredException(
                $"{endpoint.Name} has no url, and this program has added no client of that name");
        }

        var connection = new ChatConnection(endpoint, access!.Keys);
        string key = endpoint.KeyFrom is null ? "" : $", with the key in {endpoint.KeyFrom}";
        access.Notice($"Asking {endpoint.Name} at {endpoint.Url}{key}.");
        return connection;
    }

    private sealed record OpenGateway(
        AnswerGateway Gateway, string Strategy, IReadOnlyList<ChatEndpoint> Endpoints, IReadOnlyList<string> Rules);
}

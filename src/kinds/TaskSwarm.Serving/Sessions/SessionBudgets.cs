using TaskSwarm.Serving.Requests;
using TaskSwarm.Serving.Routing;

namespace TaskSwarm.Serving.Sessions;

/// <summary>Keeps the calls of a job within its budget. Prices are US dollars per 1,000. A router cannot rely on a
/// cache, so it expects the price of the whole prompt.</summary>
internal sealed class SessionBudgets(ServingPlan plan, FleetView fleet, ExpectedOutputs outputs)
{
    /// <summary>The share by which a sum of prices may exceed a budget that it equals on paper.</summary>
    private const double Rounding = 1e-9;

    /// <summary>Up to <paramref name="most"/> of some requests, in their order, for which the money lasts on their
    /// cheapest models.</summary>
    public List<Request> Affordable(OpenSession session, IEnumerable<Request> requests, int most)
    {
        if (LeftOf(session) is not double left)
        {
            return [.. requests.Take(most)];
        }

        var chosen = new List<Request>();
        foreach (Request request in requests)
        {
            double price = LowestPriceOf(request);
            if (price <= left && chosen.Count < most)
            {
                chosen.Add(request);
                left -= price;
            }
        }

        return chosen;
    }

    /// <summary>Sets aside the lowest price of a request that is about to be sent.</summary>
    public void Reserve(OpenSession session, Request request)
    {
        if (LeftOf(session) is not null)
        {
            session.Account.Expect(request.Number, LowestPriceOf(request));
        }
    }

    /// <summary>Keeps requests that are sent together from the models that they cannot afford. Each may use an equal
    /// share of what is left beyond their lowest prices.</summary>
    public void Share(OpenSession session, IReadOnlyList<Request> requests)
    {
        if (LeftOf(session) is not double left)
        {
            return;
        }

        foreach (Request request in requests)
        {
            double limit = LowestPriceOf(request) + (Math.Max(0, left) / requests.Count);
            fleet.Restrict(request.Number, ModelsFor(request).Where(model => PriceOf(request, model) <= limit));
        }
    }

    /// <summary>The expected price of a request on a model.</summary>
    public double PriceOf(Request request, int model) =>
        plan.Models[model].Price.OfThousand(request.Prompt, cached: 0, outputs.Of(request));

    private double? LeftOf(OpenSession session) =>
        (plan.SessionBudgetOf(plan.Requests[session.Number]) * (1 + Rounding)) - session.Account.Committed;

    /// <summary>0 for a request that no model can answer, which fails when it is sent.</summary>
    private double LowestPriceOf(Request request) =>
        ModelsFor(request).Select(model => PriceOf(request, model)).DefaultIfEmpty().Min();

    private IEnumerable<int> ModelsFor(Request request) =>
        fleet.AllowedSorts(request, outputs.Of(request)).Select(sort => plan.Sorts[sort].Model).Distinct();
}

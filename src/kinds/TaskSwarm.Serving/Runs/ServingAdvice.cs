using TaskSwarm.Serving.Fleet;
using TaskSwarm.Serving.Requests;
using static System.FormattableString;

namespace TaskSwarm.Serving.Runs;

/// <summary>Names the settings by which a scenario has traded time or right answers for something else.</summary>
/// <param name="plan">The plan.</param>
/// <param name="answered">The answers of the run.</param>
internal sealed class ServingAdvice(ServingPlan plan, IReadOnlyList<AnsweredRequest> answered)
{
    /// <summary>The share of a stream's answers, late or needlessly wrong, from which it is worth a paragraph.
    /// </summary>
    private const double NotableShare = 0.05;

    /// <summary>Streams with the same remark that are named; a scenario may have a thousand.</summary>
    private const int MaxStreams = 3;

    /// <summary>The share of the service level from which a queue that is accepted to save money makes answers late.
    /// </summary>
    private const double NotableWait = 0.5;

    private readonly ILookup<int, AnsweredRequest> _byModel = answered.ToLookup(answer => answer.Model);

    /// <summary>Whether the strategy weighs price, worth and delay.</summary>
    private bool Weighs => plan.IsByBids || plan.PlansBatches;

    public IEnumerable<string> Paragraphs()
    {
        AnsweredRequest[][] streams =
        [
            .. answered.GroupBy(answer => (RequestOf(answer).Stream, RequestOf(answer).Entry)).OrderBy(s => s.Key)
                .Select(s => s.ToArray()),
        ];
        Func<AnsweredRequest[], string?>[] remarks = [BelowQuality, UnusedQuality, LateBySetting];
        return remarks.SelectMany(remark => streams.Select(remark).OfType<string>().Take(MaxStreams));
    }

    private Request RequestOf(AnsweredRequest answer) => plan.Requests[answer.Request];

    /// <summary>The name of a request's stream, and that of its step if it has one.</summary>
    private string SourceOf(Request request) => plan.StreamOf(request).Name
        + (plan.StreamOf(request).Steps is [_, ..] steps ? $"/{steps[request.Entry].Name.Value}" : "");

    private string? BelowQuality(AnsweredRequest[] answers)
    {
        Request request = RequestOf(answers[0]);
        int below = answers.Count(answer => !plan.ReachesQuality(answer.Model, request));
        return below == 0
            ? null
            : Invariant($"{below:N0} of {answers.Length:N0} answers to {SourceOf(request)} came from models ")
                + Invariant($"below requests[{request.Stream}].quality: no model that reaches it could take them.");
    }

    private string? UnusedQuality(AnsweredRequest[] answers)
    {
        Request request = RequestOf(answers[0]);
        StreamSection stream = plan.StreamOf(request);
        int best = plan.Sorts.Select(sort => sort.Model).MaxBy(model => plan.QualityOf(model, request));
        double quality = plan.QualityOf(best, request);
        double mean = answers.Average(answer => plan.QualityOf(answer.Model, request));
        if (!Weighs || !request.Models.IsEmpty || stream.Worth > 0 || stream.Quality.Value > 0
            || quality - mean < NotableShare)
        {
            return null;
        }

        return Invariant($"The models that answered {SourceOf(request)} are right in {100 * mean:0} % of such ")
            + Invariant($"requests, and {plan.Models[best].Name} in {100 * quality:0} %. Quality counts only if ")
            + Invariant($"requests[{request.Stream}] states the worth of a right answer or a required quality.");
    }

    private string? LateBySetting(AnsweredRequest[] answers)
    {
        AnsweredRequest[] late = Array.FindAll(answers, answer => !answer.IsWithinLevel);
        if (late.Length < NotableShare * answers.Length)
        {
            return null;
        }

        // A request of median size on the model with most late answers stands for them all.
        int crowded = late.CountBy(answer => answer.Model).MaxBy(model => model.Value).Key;
        Request[] requests =
            [.. late.Where(answer => answer.Model == crowded).Select(RequestOf).OrderBy(r => r.Prompt)];
        Request request = requests[requests.Length / 2];
        double output = answers.Average(answer => answer.Output);
        InstancePlan used = plan.Sorts.First(sort => sort.Model == crowded);
        string? cause = plan.Sorts.Where(sort => sort.Model != crowded && sort.CanServe(request) && HadRoom(sort.Model))
            .OrderBy(sort => !plan.Fits(sort, request, output) || !plan.IsGoodEnough(sort.Model, request, output))
            .ThenBy(sort => plan.CostOf(sort, request, expected: default, cached: 0, output))
            .Select(spare => WhyUnused(spare, used, request, output)).FirstOrDefault();
        return cause is null
            ? null
            : Invariant($"{late.Length:N0} answers to {SourceOf(request)} were late, ") + cause;
    }

    /// <summary>Whether most answers of a model were on time, if it gave any.</summary>
    private bool HadRoom(int model) =>
        _byModel[model].Count(answer => !answer.IsWithinLevel) <= _byModel[model].Count() / 2;

    /// <summary>The setting that kept a request from an instance with room; null if none did.</summary>
    private string? WhyUnused(InstancePlan spare, InstancePlan used, Request request, double output)
    {
        string name = plan.Models[spare.Model].Name;
        string field = Invariant($"requests[{request.Stream}]");
        if (!plan.Fits(spare, request, output))
        {
            return $"while {field}.budget excluded the model {name}.";
        }

        if (!plan.IsGoodEnough(spare.Model, request, output))
        {
            return $"while {field}.quality excluded the model {name}.";
        }

        double late = plan.StreamOf(request).Late;
        double extra = plan.CostOf(spare, request, expected: default, cached: 0, output)
            - plan.CostOf(used, request, expected: default, cached: 0, output);
        if (!Weighs || extra <= NotableWait * late)
        {
            return null;
        }

        double enough = Math.Min(StreamSection.MaxLate, Math.Ceiling(Math.Max(extra, 2 * late)));
        return Invariant($"because waiting was cheaper than the model {name}: its price and wrong answers cost ")
            + Invariant($"{extra:0.###} USD more for 1,000 answers, and using up the service level costs {late:0.###} ")
            + Invariant($"({field}.late). To pay for answers on time, try --set \"{field}.late={enough}\".");
    }
}

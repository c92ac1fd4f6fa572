#:package TaskSwarm.App@0.4.0
// A team of AI models counts the complaints among some reviews. The tutorial is docs/agents/model-team.md.
using TaskSwarm.Kernel.Answers;

return await TaskSwarmApp.RunAsync<Settings>(args, (settings, seed) =>
{
    var swarm = new Swarm(seed, latency: 50.Milliseconds());
    Agent Make(string name, Offer terms) => settings.Live ? new LiveModel(name, terms) : new Model(terms);
    var small = swarm.Add("small", settings.Small, _ => Make("small", new(Cents: 1, Seconds: 10, Quality: 0.8)));
    var large = swarm.Add("large", settings.Large, _ => Make("large", new(Cents: 10, Seconds: 20, Quality: 0.98)));
    AgentId planner = swarm.Add("planner", () => new Planner([.. small, .. large]));
    AgentId user = swarm.Add("user", () => new User(planner));
    swarm.Faults.Add(new Fault.Crash(small[0], 5.Seconds()) { Permanent = true });

    if (settings.Live)
    {
        // Call your own models here. This stand-in looks for one word.
        swarm.Responders["small"] = swarm.Responders["large"] =
            (prompt, _) => Task.FromResult(prompt.Contains("late") ? "yes" : "no");
    }

    swarm.Measure("complaints", run => run.AgentOf<User>(user).Report?.Complaints ?? double.NaN);
    swarm.Measure("cents", run => run.AgentOf<User>(user).Report?.Cents ?? double.NaN, higherIsBetter: false);
    return swarm;
});

record Settings(int Small = 3, int Large = 1, bool Live = false);

record Review(string Text, double MinQuality = 0);
record Offer(double Cents, double Seconds, double Quality);
record Verdict(bool Complains, bool IsSure, double Cents);
record Report(int Complaints, double Cents);

class User(AgentId planner) : Initiator<string[], int, Report>([planner])
{
    public Report? Report;

    public override void OnStart(AgentContext context) => Announce(
        context, ["Came late", "Fits well", "Great, only a week late!", "Good value", "Nice colour", "Works fine"],
        new("reviews"));

    protected override double Score(string[] reviews, int load) => load;

    protected override void OnDone(AgentContext context, string[] reviews, Report report, AgentId by)
    {
        Report = report;
        context.FinishRun("the question is answered");
    }
}

class Planner(IReadOnlyList<AgentId> models) : Contractor<string[], int, Report, Review, Offer, Verdict>
{
    protected override int Bid(AgentContext context, string[] reviews) => Held.Count;

    protected override void OnAwarded(AgentContext context, Job<string[]> job) =>
        Subcontract(context, job, job.Input.Select(text => new Review(text)), models);

    protected override double Score(Review review, Offer offer) => offer.Quality < review.MinQuality
        ? double.PositiveInfinity
        : offer.Cents + 0.5 * offer.Seconds + 20 * (1 - offer.Quality);

    protected override void OnPartsDone(
        AgentContext context, Job<string[]> job, IReadOnlyList<PartResult<Review, Verdict>> parts)
    {
        var latest = job.Input.Select(text => parts.Last(part => part.Input.Text == text)).ToList();
        var doubtful = latest.FindAll(part => !part.Result.IsSure && part.Input.MinQuality == 0);
        if (doubtful.Count > 0)
        {
            Subcontract(context, job, doubtful.Select(part => part.Input with { MinQuality = 0.9 }), models);
            return;
        }

        Complete(context, job, new Report(latest.Count(p => p.Result.Complains), parts.Sum(p => p.Result.Cents)));
    }
}

// It knows the answer as often as its quality says, and otherwise guesses. Irony is beyond a small model.
class Model(Offer terms) : Participant<Review, Offer, Verdict>
{
    protected override Offer Bid(AgentContext context, Review review) =>
        terms with { Seconds = Backlog(context).Seconds + terms.Seconds };

    protected override void OnAwarded(AgentContext context, Job<Review> job)
    {
        double difficulty = job.Input.Text.EndsWith('!') ? 0.9 : context.Random.NextDouble();
        bool isSure = difficulty < terms.Quality;
        bool complains = isSure ? job.Input.Text.Contains("late") : context.Random.NextDouble() < 0.5;
        Work(context, job, terms.Seconds.Seconds(), new Verdict(complains, isSure, terms.Cents));
    }
}

// It asks a responder, for any number of jobs at once.
class LiveModel(string name, Offer terms) : Participant<Review, Offer, Verdict>
{
    protected override Offer Bid(AgentContext context, Review review) => terms;

    protected override void OnAwarded(AgentContext context, Job<Review> job) =>
        context.Ask(QuestionOf(job), terms.Seconds.Seconds());

    protected override void OnOtherMessage(AgentContext context, AgentId sender, IMessage message)
    {
        var answer = (Answer)message;
        foreach (var job in Jobs.Where(job => QuestionOf(job) == answer.Question))
        {
            Complete(context, job, new Verdict(answer.Text == "yes", answer.Text is "yes" or "no", terms.Cents));
        }
    }

    private Question QuestionOf(Job<Review> job) =>
        new(name, $"Is this review a complaint? Answer yes, no or unsure: {job.Input.Text}");
}

using System.Collections.Immutable;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Serving.Teams.Rules;
using static System.FormattableString;

namespace TaskSwarm.Serving.Teams;

/// <summary>What a team has got right and what it has cost, beside its baselines.
/// Tasks that were learnt from count nowhere, and a task that is not done counts as wrong.</summary>
/// <remarks>In a tied vote, the first answer wins. A task counts as solved only by the model that gave the winning
/// answer first.</remarks>
internal sealed class TeamLog(TeamPlan plan, TeamBaselines baselines) : IRunReader, ITroubleSource, IAdviceSource
{
    private readonly double[] _usd = new double[plan.Tasks.Length];
    private readonly bool[] _isRight = new bool[plan.Tasks.Length];
    private readonly int[] _calls = new int[plan.Tasks.Length];
    private readonly Part[] _parts = new Part[plan.Members.Count];

    /// <summary>The answers to the tasks that are open.</summary>
    private readonly SortedDictionary<int, List<Given>> _answers = [];

    private readonly SortedDictionary<string, int> _refusals = new(StringComparer.Ordinal);
    private int _done;
    private int _closed;
    private int _shortVotes;

    public IReadOnlyList<string> Troubles
    {
        get
        {
            const double Rounding = 1 + 1e-9;
            var troubles = new List<string>();
            if (plan.Options.Budget?.Value is double budget && Team.Price > budget * Rounding)
            {
                string excess = ShareAndPrice.Dollars(Team.Price - budget);
                troubles.Add(Invariant($"over the budget of {budget} USD by {excess}"));
            }

            troubles.AddRange(_refusals.Select(
                refusal =>
                    refusal.Value == 1 ? $"once {refusal.Key}" : Invariant($"{refusal.Value} times {refusal.Key}")));
            return troubles;
        }
    }

    public IReadOnlyList<string> Advice
    {
        get
        {
            var comparison = new TeamComparison(plan, baselines, Team);
            List<string> lines = [.. comparison.Verdict()];
            if (MostAsked is { Length: > 0 } asked)
            {
                lines.Add($"The team asked: {asked}");
            }

            if (_closed < plan.Tasks.Length)
            {
                lines.Insert(0, $"Counted as wrong: {Counted.Of(plan.Tasks.Length - _closed, "task")} still open.");
            }

            if (_shortVotes > 0)
            {
                lines.Add($"Decided early, since no further model could be asked: {Counted.Of(_shortVotes, "vote")}.");
            }

            if (plan.Options.Checker is { FalseAccept: > 0 })
            {
                lines.Add($"The checker has passed {Counted.Of(_done - Right, "wrong answer")}.");
            }

            return [string.Join('\n', lines) + IAdviceSource.Details + string.Join('\n', comparison.Details())];
        }
    }

    /// <summary>The models that were asked most, each with its share of the tasks.</summary>
    private string MostAsked
    {
        get
        {
            const int MaxNamed = 4;
            int[] asked = [.. Enumerable.Range(0, _parts.Length).Where(model => _parts[model].Calls > 0)];
            IEnumerable<string> named = asked.OrderByDescending(model => _parts[model].Calls).Take(MaxNamed)
                .Select(model => Invariant($"{plan.TitleOf(model)} {100 * AskedShare(model):0.#} %"));
            string more = asked.Length > MaxNamed ? Invariant($" and {asked.Length - MaxNamed} more") : "";
            return string.Join(", ", named) + more;
        }
    }

    private int Right => _parts.Sum(part => part.Right);

    private ShareAndPrice Team => new([.. _isRight.Zip(_usd, (isRight, usd) => new Prospect(isRight ? 1 : 0, usd, 0))]);

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case ModelPaid paid:
                Pay(record.Agent.Index, paid);
                break;
            case AnswerGiven answer:
                _answers.TryAdd(answer.Task.Number, []);
                _answers[answer.Task.Number].Add(
                    new Given(record.Agent.Index, answer.IsRight, answer.Ballot, answer.Result));
                break;
            case ModelRefused refused:
                string cause = $"{refused.Cause} from {plan.TitleOf(record.Agent.Index)}";
                _refusals[cause] = _refusals.GetValueOrDefault(cause) + 1;
                break;
            case TaskCompleted completed:
                Complete(completed);
                break;
            case TaskFailed or TaskExpired:
                _answers.Remove(((TaskEvent)record.Event).Task.Number);
                _closed++;
                break;
        }
    }

    public void Report(MetricSet metrics)
    {
        double tasks = plan.Tasks.Length;
        foreach ((string? rival, _, ShareAndPrice result) in new TeamComparison(plan, baselines, Team).Results())
        {
            result.Report(metrics, rival, plan.HasPrices);
        }

        metrics.Set(TeamMetrics.Tasks, tasks);
        metrics.Set(TeamMetrics.Learnt, plan.Learnt.Length);
        metrics.Set(TeamMetrics.CallsPerTask, _calls.Sum() / tasks);
        metrics.Set(TeamMetrics.Refusals, _refusals.Values.Sum());
        double spent = _usd.Sum() - _answers.Keys.Sum(open => _usd[open]);
        metrics.Set(TeamMetrics.AnsweredCorrectShare, (double)Right / _closed);
        metrics.Set(TeamMetrics.AnsweredCostPerTaskUsd, IfPriced(spent / _closed));
        for (int model = 0; model < plan.Table.Models.Length; model++)
        {
            ShareAndPrice rival = baselines.Alone[model];
            metrics.Set(TeamMetrics.AloneCorrectShare.Of(plan.Members[model].Name), rival.Share);
            metrics.Set(TeamMetrics.AloneCostPerTaskUsd.Of(plan.Members[model].Name), IfPriced(rival.Price));
        }

        // Who is asked first comes first, and among those who is asked most.
        IEnumerable<int> team = Enumerable.Range(0, _parts.Length).Where(m => _parts[m].Calls + _parts[m].Usd > 0)
            .OrderBy(m => _parts[m].Turns / (_parts[m].Calls + 1e-9)).ThenByDescending(m => _parts[m].Calls);
        foreach ((int place, int model) in team.Index())
        {
            string name = plan.Members[model].Name;
            metrics.Set(TeamMetrics.TeamPlace.Of(name), place + 1);
            metrics.Set(TeamMetrics.TeamAskedShare.Of(name), AskedShare(model));
            metrics.Set(TeamMetrics.TeamRightShare.Of(name), _parts[model].Right / tasks);
            metrics.Set(TeamMetrics.TeamUsd.Of(name), plan.HasPrices ? _parts[model].Usd : double.NaN);
        }
    }

    private double AskedShare(int model) => Math.Min(1, (double)_parts[model].Calls / plan.Tasks.Length);

    private double IfPriced(double usd) => plan.HasPrices && _closed > 0 ? usd : double.NaN;

    private void Pay(int model, ModelPaid paid)
    {
        _usd[paid.Task.Number] += paid.Usd;
        _parts[model].Usd += paid.Usd;
        if (!paid.IsForBid)
        {
            _parts[model].Calls++;
            _parts[model].Turns += _calls[paid.Task.Number]++;
        }
    }

    /// <summary>The result of a vote is credited to the model that gave that answer first. If the router has
    /// decided the vote, it names that model, which has handed in no result.</summary>
    private void Complete(TaskCompleted completed)
    {
        _answers.Remove(completed.Task.Number, out List<Given>? answers);
        Given last = answers!.FindLast(answer => answer.Model == completed.By.Index);
        Given result = last.Result is null or "" ? last : answers.Find(answer => answer.Ballot == last.Result);
        _shortVotes += last.Result is null ? 1 : 0;
        _parts[result.Model].Right += result.IsRight ? 1 : 0;
        _isRight[completed.Task.Number] = result.IsRight;
        _done++;
        _closed++;
    }

    private readonly record struct Given(int Model, bool IsRight, string Ballot, string? Result);

    /// <summary>A model's part. Its turns add up how many models were asked before it.</summary>
    private record struct Part(int Calls, long Turns, int Right, double Usd);
}

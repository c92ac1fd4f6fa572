using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.ModelCollaboration.Consensus;
using TaskSwarm.ModelCollaboration.Federated;
using TaskSwarm.ModelCollaboration.Fusion;
using TaskSwarm.ModelCollaboration.Serving;
using static System.FormattableString;

namespace TaskSwarm.ModelCollaboration.Audits;

/// <summary>Holds a training against its terms. Less than they ask for is a shortfall; what they forbid is a finding.
/// </summary>
internal sealed class TrainingAudit(ModelPlan plan, TrainingTerms terms)
    : RunAudit, ITroubleSource, IAdviceSource
{
    private const string Rounds = "rounds";
    private const string Targets = "targets";

    private readonly ModelHealth _health = new(plan, terms.Rate);

    /// <summary>The last accuracy of each member that has finished, in protocols without a server.</summary>
    private readonly SortedDictionary<int, double> _finished = [];

    /// <summary>The members that will not return.</summary>
    private readonly SortedSet<int> _gone = [];

    private RoundBegan? _open;
    private SimTime _began;
    private SimTime _due;

    /// <summary>Zero if this state was restored from a version that did not have it, and knows nothing.</summary>
    private SimTime _now;

    /// <summary>Time of the rounds that ended without all their answers.</summary>
    private SimDuration _waited;

    private int _lastBegun;
    private int _lastEnded;
    private int _ended;
    private int _trained;
    private int _bestRound;
    private int _changes;
    private int _steps;
    private double _accuracy;
    private double _best;

    /// <summary>The best accuracy on held-out images; zero if rounds are not validated.</summary>
    private double _bestValidated;

    /// <summary>The latest accuracy on held-out images; null if rounds are not validated.</summary>
    private double? _validated;

    public override IReadOnlyList<string> Rules => terms.Rounds > 0 ? [Rounds, Targets] : [];

    public IReadOnlyList<string> Troubles => _now == SimTime.Zero || IsOnTarget ? [] : [.. Omissions()];

    public IReadOnlyList<string> Advice =>
        [.. new[] { _health.Judge(Accuracy), IsOnTarget ? GapToTarget : CureOfRounds() }.OfType<string>()];

    /// <summary>Stored runs of older versions met their targets on the test images.</summary>
    private bool IsOnTarget => _ended > 0 && EarlyStopping.Meets(_validated ?? _accuracy, terms.Target);

    private double BestTowardsTarget => _validated is null ? _best : _bestValidated;

    private string? GapToTarget => _accuracy >= terms.Target
        ? null
        : Invariant($"The target was met on the {plan.HeldOut?.Count} held-out examples, with {100 * _validated:0.#} %")
            + ". The accuracy above is that on the test examples, which decide nothing.";

    /// <summary>The rounds that were due: fewer than all if the scenario lets a stagnating training end.</summary>
    private int Due =>
        _changes >= terms.Changes && _lastEnded - _bestRound >= terms.Patience ? _lastEnded : terms.Rounds;

    private double? Accuracy
    {
        get
        {
            if (_trained > 0)
            {
                return _accuracy;
            }

            return _finished.Count > 0 ? _finished.Values.Max() : null;
        }
    }

    private TrainingTerms Terms => terms;

    /// <summary>Checks and settles the past for a fork, once it has the state of its parent's reader.</summary>
    public void TakeOver(TrainingAudit before, ForkPoint fork)
    {
        TrainingTerms old = before.Terms;
        if (terms.Rounds < Math.Min(old.Rounds, _lastBegun))
        {
            throw ForkPoint.ChangeOfPast(
                Invariant($"ends the training with round {terms.Rounds}, but round {_lastBegun} has begun"));
        }

        if (terms.Target < old.Target && _ended > 0 && terms.Target <= BestTowardsTarget)
        {
            throw ForkPoint.ChangeOfPast(Invariant(
                $"sets a target at which the training would have ended (best {100 * BestTowardsTarget:0.##} %)"));
        }
    }

    public override void OnWindow(in Window window, WorldView world) => _now = SimTime.Min(window.End, plan.End);

    public override void OnEvent(in EventRecord record)
    {
        _health.OnEvent(record);
        switch (record.Event)
        {
            case RoundBegan began:
                Begin(began, record.Time);
                break;
            case RoundValidated validated:
                _validated = validated.Accuracy;
                _bestRound = validated.Accuracy > _bestValidated ? validated.Round : _bestRound;
                _bestValidated = Math.Max(_bestValidated, validated.Accuracy);
                break;
            case RoundJudged judged:
                End(judged.Round, judged.Updates, judged.Accuracy, record.Time);
                break;
            case OpinionsFused fused:
                End(fused.Round, fused.Members, fused.Accuracy, record.Time);
                break;
            case TermsAdjusted or FusionRuleChanged:
                _changes++;
                _bestRound = _lastBegun;
                break;
            case ModelMoved moved:
                _steps = Math.Max(_steps, moved.Step);
                break;
            case ModelJudged { IsFinal: true } judged:
                _finished[record.Agent.Index] = judged.Accuracy;
                break;
            case AgentCrashed crash when crash.UpAt == SimTime.Never && record.Agent.Index < plan.Members.Count:
            case AgentStopped when record.Agent.Index < plan.Members.Count:
                _gone.Add(record.Agent.Index);
                break;
            case AgentRestarted:
                _gone.Remove(record.Agent.Index);
                break;
            case ServerReady ready:
                _finished[record.Agent.Index] = ready.Accuracy;
                break;
        }
    }

    public override IEnumerable<AuditFinding> Conclude(RunResult result) =>
    [
        .. Total(result, ModelMetrics.LearningRounds, _ended, 0),
        .. Total(result, ModelMetrics.FusionRounds, _ended, 0),
        .. Total(result, ModelMetrics.ModelAccuracy, _accuracy, 1e-9),
        .. Total(result, ModelMetrics.ModelAccuracyBest, _finished.Values.Append(_best).Max(), 1e-9),
        .. Total(result, ModelMetrics.ModelAccuracyMean, _finished.Values.DefaultIfEmpty().Average(), 1e-9),
    ];

    private static string NameOf(int round) => Invariant($"round {round}");

    private void Begin(RoundBegan began, SimTime now)
    {
        if (IsOnTarget)
        {
            Find(Targets, NameOf(began.Round), "begins although the target is reached", now);
        }
        else if (_ended >= terms.Rounds)
        {
            Find(Rounds, NameOf(began.Round), Invariant($"begins although all {terms.Rounds} are over"), now);
        }

        _open = began;
        _lastBegun = began.Round;
        _began = now;
        _due = terms.Deadline is SimDuration deadline ? now + deadline : SimTime.Never;
    }

    private void End(int round, int answers, double accuracy, SimTime now)
    {
        string? wrong = null;
        if (_open is null || _open.Round != round)
        {
            wrong = "ends without having begun";
        }
        else if (answers > _open.Members)
        {
            wrong = Invariant($"counts {answers} answers to {_open.Members} requests");
        }
        else if (now > _due)
        {
            wrong = $"ends {(now - _due).InWords()} after its deadline";
        }

        if (wrong is not null)
        {
            Find(Rounds, NameOf(round), wrong, now);
        }

        _waited += answers < _open?.Members ? now - _began : SimDuration.Zero;
        _trained += answers >= terms.FewestAnswers ? 1 : 0;
        _open = null;
        _lastEnded = round;
        _ended++;
        _accuracy = accuracy;
        if (accuracy > _best)
        {
            _best = accuracy;
            _bestRound = _bestValidated > 0 ? _bestRound : round;
        }
    }

    private IEnumerable<string> Omissions()
    {
        if (_trained < Due)
        {
            yield return Invariant($"{_trained} of {Due} round{(Due == 1 ? "" : "s")} trained");
        }
        else if (terms.Rounds == 0 && _finished.Count == 0)
        {
            yield return terms.Steps > 0
                ? Invariant($"{_steps} of {terms.Steps} steps made")
                : "no member finished its training";
        }

        if (terms.Target < 1)
        {
            yield return Invariant($"target accuracy of {100 * terms.Target:0.##} % missed")
                + (_ended > 0 ? Invariant($" (best {100 * BestTowardsTarget:0.##} %)") : "");
        }
    }

    private string? CureOfRounds()
    {
        int left = plan.Members.Count - _gone.Count;
        if (_gone.Count > 0 && left < terms.FewestAnswers && (_trained < Due || Accuracy is null))
        {
            return (left == 0 ? "All members" : Invariant($"All members but {left}"))
                + " were lost for good, so the training could not go on: let them restart, or add members.";
        }

        // An interrupted run gets advice too, and still has time.
        if (_lastEnded < Due && _now.Seconds >= 0.9 * plan.End.Seconds)
        {
            SimDuration waited = _waited + (_open is null ? SimDuration.Zero : _now - _began);
            return waited.Seconds > _now.Seconds / 2
                ? $"Time ran out after {waited.InWords()} of waiting for answers: "
                    + (terms.Deadline is null ? "raise duration." : "lower collaboration.deadline, or raise duration.")
                : "Time ran out: raise duration.";
        }

        int lost = _lastBegun - (_open is null ? 0 : 1) - _trained;
        if (lost > 0 && !_health.HasOverflowed)
        {
            return Invariant($"{lost} round{(lost == 1 ? "" : "s")} got too few answers")
                + (terms.FewestAnswers > 1 ? Invariant($" (at least {terms.FewestAnswers} are needed)") : "")
                + " or lost the server: ask more members, or raise collaboration.rounds"
                + (terms.Deadline is null ? "." : " or collaboration.deadline.");
        }

        return terms.Target < 1 && _lastEnded >= terms.Rounds && _bestRound > 0.8 * terms.Rounds
            ? Invariant($"Accuracy still rose in round {_bestRound}: raise collaboration.rounds.")
            : null;
    }
}

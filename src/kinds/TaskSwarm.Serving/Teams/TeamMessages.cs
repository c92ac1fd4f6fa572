using System.Collections.Immutable;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Serving.Teams;

/// <summary>The terms of a call or an award.</summary>
/// <param name="Failed">The models whose answers have failed the check, in order.</param>
/// <param name="Ballots">In a vote, the answers so far.</param>
/// <param name="Worth">The US dollars that a right answer is worth.</param>
/// <param name="Allowance">The US dollars that an answer may be expected to cost.</param>
/// <param name="PriceFactor">How much dearer than usual the task seems, by the prices of the failed answers.</param>
[OfNewScenarios]
internal sealed record TeamTerms(
    ImmutableArray<int> Failed, ImmutableArray<string> Ballots, double Worth, double Allowance,
    double PriceFactor = 1) : IMessage;

/// <summary>Tells the router the <see cref="TeamTerms.PriceFactor"/> of a task that is about to be returned.</summary>
internal sealed record PriceHint(TaskId Task, double Factor) : IUnrecordedMessage;

/// <summary>All US dollars that a model has cost, with the expected price of the awards that it holds. Each bill has a
/// higher number than the one before.</summary>
internal sealed record Bill(long Number, double Usd) : IUnrecordedMessage;

/// <summary>Asks for the US dollars of all answers that a recorded model has begun. It stands for the meter of a
/// prepaid account, which stops an answer when the money runs out.</summary>
internal sealed record PaymentRequest(double Usd) : IUnrecordedMessage;

/// <summary>The US dollars of a <see cref="PaymentRequest"/>, and all that the model has been granted.</summary>
internal sealed record Payment(double Asked, double Granted) : IUnrecordedMessage;

/// <summary>A model has cost US dollars for a task: for an answer, or for reading the call.</summary>
[OfNewScenarios]
internal sealed record ModelPaid(TaskId Task, double Usd, bool IsForBid = false) : DomainEvent;

/// <summary>A live model has given nothing usable for an answer or a bid.</summary>
[OfNewScenarios]
internal sealed record ModelRefused(TaskId Task, string Cause) : DomainEvent, IExplainedEvent
{
    public EventExplanation? Explain() => new(ExplanationKind.Failure, Task, $"has got {Cause} from its server");
}

/// <summary>A model has answered a task.</summary>
/// <param name="Task">The task.</param>
/// <param name="Since">When it began.</param>
/// <param name="IsRight">The truth, which the model itself learns only from a check.</param>
/// <param name="Ballot">In a vote, its answer; else empty.</param>
/// <param name="Result">The ballot that it hands in as the result; null if it returns the task.</param>
[OfNewScenarios]
internal sealed record AnswerGiven(TaskId Task, SimTime Since, bool IsRight, string Ballot, string? Result)
    : DomainEvent, IExplainedEvent
{
    /// <summary>A wrong ballot is no failure, since it may be outvoted.</summary>
    public EventExplanation? Explain() => EventExplanation.Of(
        IsRight || Ballot.Length > 0 ? ExplanationKind.Work : ExplanationKind.Failure, Task,
        $"has answered {Task} {(IsRight ? "rightly" : "wrongly")}");

    public WorkInterval? Work() => new(Since, Task: Task) { Activity = "answering" };
}

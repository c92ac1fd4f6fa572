namespace TaskSwarm.ModelCollaboration.Audits;

/// <summary>What a scenario asks of a training, in the same words for all protocols.</summary>
/// <param name="Rate">The learning rate.</param>
/// <param name="Rounds">Maximum number of rounds; 0 in a protocol without a server.</param>
/// <param name="Target">Accuracy at which it ends. The default, 1, is not expected to be reached.</param>
internal sealed record TrainingTerms(double Rate, int Rounds = 0, double Target = 1)
{
    /// <summary>Steps of a consensus; 0 in other protocols.</summary>
    public int Steps { get; init; }

    /// <summary>The longest time of a round; null if the scenario gives none.</summary>
    public SimDuration? Deadline { get; init; }

    /// <summary>Answers without which a round leaves the model as it was.</summary>
    public int FewestAnswers { get; init; } = 1;

    /// <summary>Rounds without a new best accuracy after which the terms change; null for never.</summary>
    public int? Patience { get; init; }

    /// <summary>How often they change; the next time, the training ends.</summary>
    public int Changes { get; init; }
}

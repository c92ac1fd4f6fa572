using TaskSwarm.Kernel.Time;

namespace TaskSwarm.ModelCollaboration.Audits;

/// <summary>What a scenario asks of a training, in the same words for all protocols.</summary>
/// <param name="Rate">The learning rate.</param>
/// <param name="Rounds">Maximum number of rounds; 0 in a protocol without a server.</param>
/// <param name="Target">Accuracy on held-out images at which it ends. The default, 1, means none.</param>
/// <param name="Steps">Steps of a consensus; 0 in other protocols.</param>
/// <param name="Deadline">The longest time of a round; null if the scenario gives none.</param>
/// <param name="FewestAnswers">Answers without which a round leaves the model as it was.</param>
/// <param name="Patience">Rounds without a new best accuracy after which the terms change; null for never.</param>
/// <param name="Changes">How often they change; the next time, the training ends.</param>
internal sealed record TrainingTerms(
    double Rate, int Rounds = 0, double Target = 1, int Steps = 0, SimDuration? Deadline = null, int FewestAnswers = 1,
    int? Patience = null, int Changes = 0);

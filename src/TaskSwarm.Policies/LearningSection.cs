namespace TaskSwarm.Policies;

/// <summary>
/// The section <c>learning</c> of kinds whose agents can learn what to do: the algorithm, its hyperparameters, and the
/// policy that they start with. A kind includes it as a field, with the default <c>{}</c>.
/// </summary>
[Section("the learning")]
public sealed record LearningSection(
    [Field("how agents learn", Default = "ppo")] LearningAlgorithm Algorithm,
    [Field("whether they learn in this run", Default = false)] bool Train,
    [Field("episodes of a run in which they learn", Min = 1, Max = 100_000_000, Default = 100)] int Episodes,
    [Field(
        "an ONNX file from an observation to the probabilities, logits or values of actions, relative to the scenario; "
        + "{agent} in it stands for the agent's name")]
    Located<string>? Policy,
    [Field("how actions follow from the policy; sampled with ppo, otherwise best")] ActionSelection? Actions,
    [Field(
        "units of each hidden layer; with ppo 64, 64, with dqn 20, 20", Min = 1, Max = 10_000, MaxItems = 10)]
    IReadOnlyList<int>? Hidden,
    [Field("learning rate; with ppo 0.0005, with dqn 0.001, with q-learning 0.1", Above = 0, Max = 1)] double? Rate,
    [Field("how much a reward counts one decision later; with ppo 0.99, otherwise 0.95", Min = 0, Max = 1)]
    double? Discount,
    [Field("decisions in a gradient step; with ppo 1024, with dqn 64", Min = 1, Max = 1_000_000)] int? Batch,
    [Field("the greatest length of a gradient; with ppo 0.5, with dqn 5", Above = 0, Max = 1e9)] double? GradientNorm,
    [Field("what only ppo has")] PpoSection? Ppo,
    [Field("what only dqn has")] DqnSection? Dqn,
    [Field("when to try random actions; for dqn and q-learning")] ExplorationSection? Exploration,
    [Field(
        "with q-learning, observations that are rounded to the same multiple of it are the same state", Above = 0,
        Max = 1e9, Default = 1)]
    double Resolution) : ICheckedSection
{
    private static readonly PpoSettings UsualPpo = new();
    private static readonly DqnSettings UsualDqn = new();
    private static readonly QTableSettings UsualQTable = new();

    internal PpoSettings PpoSettings => new()
    {
        Rate = Rate ?? UsualPpo.Rate,
        Discount = Discount ?? UsualPpo.Discount,
        Batch = Batch ?? UsualPpo.Batch,
        GradientNorm = GradientNorm ?? UsualPpo.GradientNorm,
        FinalRate = Ppo?.FinalRate ?? UsualPpo.FinalRate,
        TraceDecay = Ppo?.Lambda ?? UsualPpo.TraceDecay,
        Clip = (float)(Ppo?.Clip ?? UsualPpo.Clip),
        Epochs = Ppo?.Epochs ?? UsualPpo.Epochs,
        Entropy = Ppo?.Entropy ?? UsualPpo.Entropy,
        FinalEntropy = Ppo?.FinalEntropy ?? UsualPpo.FinalEntropy,
        EntropyUntil = Ppo?.EntropyUntil ?? UsualPpo.EntropyUntil,
    };

    internal DqnSettings DqnSettings => new()
    {
        Rate = Rate ?? UsualDqn.Rate,
        Discount = Discount ?? UsualDqn.Discount,
        Batch = Batch ?? UsualDqn.Batch,
        GradientNorm = GradientNorm ?? UsualDqn.GradientNorm,
        SquareDecay = Dqn?.SquareDecay ?? UsualDqn.SquareDecay,
        Memory = Dqn?.Memory ?? UsualDqn.Memory,
        TargetEvery = Dqn?.TargetEvery ?? UsualDqn.TargetEvery,
        Exploration = Explorations,
    };

    internal QTableSettings QTableSettings => new()
    {
        Rate = Rate ?? UsualQTable.Rate,
        Discount = Discount ?? UsualQTable.Discount,
        Resolution = Resolution,
        Exploration = Explorations,
    };

    /// <summary>Whether actions are drawn with the policy's probabilities.</summary>
    internal bool IsSampled => (Actions ?? (Algorithm == LearningAlgorithm.Ppo
        ? ActionSelection.Sampled
        : ActionSelection.Best)) == ActionSelection.Sampled;

    private ExplorationSettings Explorations => Exploration is null
        ? new ExplorationSettings()
        : new ExplorationSettings
        {
            WarmUp = Exploration.WarmUp,
            First = Exploration.First,
            Decay = Exploration.Decay,
            Last = Exploration.Last,
        };

    /// <inheritdoc/>
    public void Check(SectionProblems problems)
    {
        ArgumentNullException.ThrowIfNull(problems);
        void Refuse(string member, bool isGiven, string expected)
        {
            if (isGiven)
            {
                problems.Add(member, "a section of another algorithm", expected);
            }
        }

        Refuse(nameof(Ppo), Ppo is not null && Algorithm != LearningAlgorithm.Ppo, "algorithm: ppo");
        Refuse(nameof(Dqn), Dqn is not null && Algorithm != LearningAlgorithm.Dqn, "algorithm: dqn");
        Refuse(
            nameof(Exploration), Exploration is not null && Algorithm == LearningAlgorithm.Ppo,
            "algorithm: dqn or q-learning");
    }
}

/// <summary>How agents learn.</summary>
public enum LearningAlgorithm
{
    /// <summary>Proximal policy optimisation; all agents share one policy.</summary>
    Ppo,

    /// <summary>Deep Q-learning; each agent has its own network.</summary>
    Dqn,

    /// <summary>Tabular Q-learning; each agent has its own table.</summary>
    QLearning,
}

/// <summary>How an action follows from a policy.</summary>
public enum ActionSelection
{
    /// <summary>Drawn with the policy's probabilities.</summary>
    Sampled,

    /// <summary>The action with the highest probability or value.</summary>
    Best,
}

/// <summary>The section <c>ppo</c>.</summary>
[Section("the settings of ppo")]
public sealed record PpoSection(
    [Field("decisions of each agent between updates", Min = 1, Max = 1_000_000, Default = 64)] int Steps,
    [Field("passes over them in an update", Min = 1, Max = 1000, Default = 4)] int Epochs,
    [Field("range of the probability ratio around 1 that counts", Above = 0, Max = 10, Default = 0.2)] double Clip,
    [Field("lambda of generalised advantage estimation", Min = 0, Max = 1, Default = 0.95)] double Lambda,
    [Field("weight of the entropy at the start", Min = 0, Max = 10, Default = 0.03)] double Entropy,
    [Field("weight of the entropy in the end", Min = 0, Max = 10, Default = 0.001)] double FinalEntropy,
    [Field("part of the training in which it falls", Unit = "%", Above = 0, Default = 0.6)] double EntropyUntil,
    [Field("share of the learning rate that is left in the end", Unit = "%", Default = 0.05)] double FinalRate);

/// <summary>The section <c>dqn</c>.</summary>
[Section("the settings of dqn")]
public sealed record DqnSection(
    [Field("decisions that an agent remembers", Min = 2, Max = 10_000_000, Default = 5000)] int Memory,
    [Field("updates after which the target network is replaced", Min = 1, Max = 1_000_000, Default = 10)]
    int TargetEvery,
    [Field("share of the mean square of gradients that RMSprop keeps", Unit = "%", Max = 0.9999, Default = 0.9)]
    double SquareDecay);

/// <summary>The section <c>exploration</c>.</summary>
[Section("the exploration")]
public sealed record ExplorationSection(
    [Field("random decisions at the start", Min = 0, Max = 100_000_000, Default = 1000)] int WarmUp,
    [Field("probability of a random action after them", Unit = "%", Default = 0.1)] double First,
    [Field("factor on it at each decision", Above = 0, Max = 1, Default = 0.995)] double Decay,
    [Field("its minimum", Unit = "%", Default = 0.01)] double Last);

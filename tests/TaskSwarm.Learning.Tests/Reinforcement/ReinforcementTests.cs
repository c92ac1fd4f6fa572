using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Learning.Models;
using TaskSwarm.Learning.Onnx;
using TaskSwarm.Learning.Reinforcement;
using Xunit;

namespace TaskSwarm.Learning.Tests.Reinforcement;

public sealed class ReinforcementTests
{
    private static readonly ulong Allowed = ActionChoice.SetOf([true, true, false]);

    [Fact]
    public void A_table_learns_the_exact_value_of_each_action()
    {
        var corridor = new Corridor(6);
        var learner = new QTableLearner(
            new QTableSettings
            {
                Rate = 0.5,
                Discount = Corridor.Discount,
                Exploration = new ExplorationSettings { WarmUp = 20_000 },
            },
            actions: 3);

        corridor.Train(learner, 20_000, Stream("walk"));

        learner.States.ShouldBe(6);
        learner.TakeLoss();
        corridor.Train(learner, 1000, Stream("walk again"));
        learner.TakeLoss().ShouldBe(0, 1e-9);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_deep_network_learns_the_value_of_each_action()
    {
        var corridor = new Corridor(5);
        var shape = new PerceptronShape(5, 20, 3);
        DqnLearner learner = NewDqn(shape);

        corridor.Train(learner, 8000, Stream("walk"));

        var model = new Perceptron(shape, 1);
        for (int cell = 0; cell < corridor.Cells; cell++)
        {
            ReadOnlySpan<float> values = model.Compute(learner.Parameters, corridor.At(cell), 1);
            ActionChoice.Best(values, Allowed).ShouldBe(1);
            ((double)values[1]).ShouldBe(corridor.ValueOf(cell), 0.05, $"cell {cell}");
        }
    }

    /// <summary>The state that a stored run keeps is complete.</summary>
    [Fact]
    public void A_restored_learner_goes_on_as_the_original()
    {
        var shape = new PerceptronShape(5, 20, 3);
        DqnLearner original = NewDqn(shape);
        new Corridor(5).Train(original, 1500, Stream("walk"));
        DqnLearner restored = NewDqn(shape);
        var writer = new StateWriter();
        AgentState.Write(writer, original);
        AgentState.Read(new StateReader(writer.Written), restored);

        new Corridor(5).Train(original, 200, Stream("further"));
        new Corridor(5).Train(restored, 200, Stream("further"));

        restored.Fingerprint.ShouldBe(original.Fingerprint);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void PPO_learns_the_best_action_in_every_cell_of_a_corridor()
    {
        var corridor = new Corridor(8);
        var shape = new PerceptronShape(8, 16, 3);
        var settings = new PpoSettings { Discount = Corridor.Discount, Batch = 100, Rate = 3e-3 };
        RandomStream random = Stream("updates");
        var policy = new PpoPolicy(settings, shape, PpoPolicy.Draw(shape, random));
        var critic = new PpoCritic(settings, shape, random);
        var batch = new PpoBatch(shape.Inputs);
        for (int update = 0; update < 40; update++)
        {
            batch.Fill([Walk(corridor, policy.Parameters, shape, random)]);
            critic.Judge(batch);
            policy.Improve(batch, update / 40.0, random);
            critic.Improve(batch, update / 40.0, random);
        }

        var model = new Perceptron(shape, 1);
        float[] logs = new float[3];
        for (int cell = 0; cell < corridor.Cells; cell++)
        {
            Span<float> scores = model.Compute(policy.Parameters, corridor.At(cell), 1);
            ActionChoice.Softmax(scores, logs, Allowed);
            scores[1].ShouldBeGreaterThan(0.9f, $"cell {cell}");
            scores[2].ShouldBe(0);
        }
    }

    /// <summary>With lambda 1 the target of the value network is the discounted sum of all later rewards.</summary>
    [Fact]
    public void Advantages_end_with_the_episode_and_go_on_beyond_a_cut()
    {
        TrajectoryStep[] steps =
        [
            new(0, 0, 1, false, 1), new(0, 0, 2, true, 1), new(0, 0, 4, false, 1),
            new(TrajectoryStep.NoAction, 0, 0, false, 1),
        ];
        float[] values = [10, 20, 30, 40];
        float[] advantages = new float[4];
        float[] returns = new float[4];

        AdvantageEstimation.Estimate(steps, values, discount: 0.5, traceDecay: 1, advantages, returns);

        returns.ShouldBe([1 + (0.5f * 2), 2, 4 + (0.5f * 40), 40]);
        advantages.ShouldBe([returns[0] - 10, returns[1] - 20, returns[2] - 30, 0]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_exported_policy_is_read_back_and_means_the_same_to_other_programs(bool isOfValues)
    {
        var shape = new PerceptronShape(7, 9, 4);
        var policy = new TrainedPerceptron(shape, Perceptron.Draw(shape, Stream("weights")));
        byte[] file = OnnxFile.OfPolicy(policy, isOfValues);

        TrainedPerceptron read = OnnxFile.ReadPerceptron(file).ShouldNotBeNull();
        using var foreign = OnnxModel.Load(file);

        read.Parameters.SequenceEqual(policy.Parameters).ShouldBeTrue();
        float[] observation = [1, -1, 2, 0, 3, 1, -2];
        float[] own = policy.Predict(observation, 1);
        float[] theirs = foreign.Predict(observation, 1);
        own.Zip(theirs).ShouldAllBe(pair => Math.Abs(pair.First - pair.Second) < 1e-5);
    }

    private static Trajectory Walk(
        Corridor corridor, ReadOnlySpan<float> policy, PerceptronShape shape, RandomStream random)
    {
        var recorder = new TrajectoryRecorder();
        var model = new Perceptron(shape, 1);
        float[] logs = new float[3];
        corridor.Begin(random);
        for (int i = 0; i < 500; i++)
        {
            Span<float> scores = model.Compute(policy, corridor.Observation, 1);
            ActionChoice.Softmax(scores, logs, Allowed);
            int action = ActionChoice.Draw(scores, random);
            recorder.Add(corridor.Observation, action, logs[action], Allowed);
            (float reward, bool isEnd) = corridor.Do(action);
            recorder.Reward(reward);
            if (isEnd)
            {
                recorder.End([]);
                corridor.Begin(random);
            }
        }

        return recorder.Take(corridor.Observation);
    }

    private static DqnLearner NewDqn(PerceptronShape shape) => new(
        new DqnSettings
        {
            Discount = Corridor.Discount,
            Memory = 1000,
            Exploration = new ExplorationSettings { WarmUp = 500, First = 0.5, Decay = 0.9995 },
        },
        shape, Perceptron.Draw(shape, Stream("weights")));

    private static RandomStream Stream(string purpose) => new(1, "learner", purpose);
}

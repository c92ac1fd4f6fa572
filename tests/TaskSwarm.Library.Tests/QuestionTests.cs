using Shouldly;
using TaskSwarm.Kernel.Answers;
using Xunit;

namespace TaskSwarm.Library.Tests;

/// <summary>Agents that ask somebody outside the run.</summary>
public sealed class QuestionTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task An_answer_comes_after_its_simulated_time_and_equal_questions_are_asked_once(int threads)
    {
        int asked = 0;
        Swarm swarm = Pupils(threads);
        swarm.Responders["teacher"] = (text, _) =>
        {
            Interlocked.Increment(ref asked);
            return Task.FromResult(text.ToUpperInvariant());
        };

        SwarmResult result = await swarm.RunAsync(1.Minutes());

        asked.ShouldBe(2);
        result.Agents<Pupil>().Select(pupil => pupil.Learnt)
            .ShouldBe(["WORD 0 at 3", "WORD 1 at 3", "WORD 0 at 3", "WORD 1 at 3"]);
    }

    [Fact]
    public async Task A_question_to_nobody_stops_the_run_and_names_the_responder()
    {
        Exception error = await Should.ThrowAsync<InvalidOperationException>(() => Pupils(1).RunAsync(1.Minutes()));

        error.Message.ShouldContain("teacher");
    }

    private static Swarm Pupils(int threads)
    {
        var swarm = new Swarm(seed: 1, 20.Milliseconds()) { Threads = threads };
        swarm.Add("pupil", 4, number => new Pupil($"word {number % 2}"));
        return swarm;
    }

    private sealed class Pupil(string word) : Agent
    {
        public string Learnt { get; private set; } = "";

        public override void OnStart(AgentContext context) => context.Ask(new Question("teacher", word), 3.Seconds());

        public override void OnMessage(AgentContext context, AgentId sender, IMessage message) =>
            Learnt = FormattableString.Invariant($"{((Answer)message).Text} at {context.Now.Seconds}");
    }
}

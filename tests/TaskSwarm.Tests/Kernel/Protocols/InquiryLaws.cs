using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Time;
using Xunit;

namespace TaskSwarm.Tests.Kernel.Protocols;

public sealed class InquiryLaws
{
    private const int Peers = 4;

    private static readonly SimDuration Deadline = SimDuration.FromMillis(800);
    private static readonly SimDuration Haste = SimDuration.FromMillis(100);

    /// <param name="seed">The network and its faults.</param>
    /// <param name="hurries">Whether the first answer brings the deadline forward.</param>
    [Law(40)]
    [Trait("Category", "Long")]
    public void Each_inquiry_ends_once_and_not_after_its_deadline(int seed, bool hurries)
    {
        var random = new RandomNetwork(seed);
        IReadOnlyList<Fault> crashes = random.Crashes(Peers + 1);
        StageRun run = RandomNetwork.Run(new Stage
        {
            Seed = (ulong)(uint)seed,
            Link = random.Link(loss: random.Draw(0, 30) / 100.0),
            Faults = crashes,
            Policy = new SupervisionPolicy { MaxRestarts = 100 },
            Agents =
            [
                new AgentBlueprint("asker", () => new Asker(hurries)),
                .. Enumerable.Range(1, Peers).Select(p => new AgentBlueprint($"peer-{p}", () => new Answerer())),
            ],
        });

        IReadOnlyList<Ended> ends = run.Of<Ended>();
        ends.Select(e => e.Number).ShouldBeUnique();
        ends.ShouldAllBe(e => e.Answers + e.Silent == Peers && e.Took <= Deadline);
        ends.ShouldAllBe(e => !hurries || e.Answers == 0 || e.SinceFirst <= Haste);

        // Only a crash of the asker ends an inquiry without a result; the last one may be open at the end.
        int aborted = crashes.Count(c => ((Fault.Crash)c).Agent.Index == 0);
        (ends[^1].Number - ends.Count).ShouldBeInRange(0, aborted);
    }

    private sealed record Question(int Number) : IMessage;

    private sealed record Answer(int Number, int Value) : IMessage;

    private sealed record Ended(int Number, int Answers, int Silent, SimDuration Took, SimDuration SinceFirst)
        : DomainEvent;

    private sealed class Asker(bool hurries) : Agent
    {
        private readonly Inquiry<int> _inquiry = new();
        private readonly Inquiry _other = new("other");
        private SimTime _asked;
        private SimTime _first;

        public override bool KeepsJournal => true;

        public override void OnStart(AgentContext context)
        {
            _asked = context.Now;
            _inquiry.Ask(
                context, Enumerable.Range(1, Peers).Select(Stage.Id), _ => new Question(_inquiry.Number), Deadline);

            // Its deadlines must not end the first one.
            _other.Ask(context, [], _ => new Question(0), SimDuration.FromMillis(1));
        }

        public override void OnRestart(AgentContext context, bool restored)
        {
            _inquiry.Abort();
            OnStart(context);
        }

        public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
        {
            var answer = (Answer)message;
            if (_inquiry.Take(sender, answer.Number, answer.Value) && _inquiry.Answers.Count == 1)
            {
                _first = context.Now;
                if (hurries)
                {
                    _inquiry.EndWithin(context, Haste);
                }
            }

            if (_inquiry.TryEnd())
            {
                Report(context);
            }
        }

        public override void OnTimer(AgentContext context, IMessage tag)
        {
            if (_inquiry.OnTimer(tag))
            {
                Report(context);
            }
        }

        private void Report(AgentContext context)
        {
            _inquiry.TryEnd().ShouldBeFalse();
            _inquiry.Answers.ShouldAllBe(a => a.Value == a.Key.Index);
            context.Emit(new Ended(
                _inquiry.Number, _inquiry.Answers.Count, _inquiry.Awaited.Count, context.Now - _asked,
                context.Now - _first));
            OnStart(context);
        }
    }

    /// <summary>Answers every question twice, after a while.</summary>
    private sealed class Answerer : Agent
    {
        public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
        {
            var delay = SimDuration.FromMillis(1 + context.Random.NextInt(500));
            context.Schedule(delay, message);
            context.Schedule(delay * 2, message);
        }

        public override void OnTimer(AgentContext context, IMessage tag) =>
            context.Send(Stage.Id(0), new Answer(((Question)tag).Number, context.Self.Index));
    }
}

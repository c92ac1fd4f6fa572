using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using Xunit;

namespace TaskSwarm.Tests.Kernel.Negotiation;

public sealed class AwardTermsTests
{
    [Fact]
    public void A_held_task_has_the_terms_of_its_latest_award()
    {
        var stage = new Stage { Agents = [new AgentBlueprint("holder", () => new Holder())] };

        stage.Run().Notes(0).ShouldBe(["0 awarded: by noon", "0 awarded again: by night", "0 holds: by night"]);
    }

    /// <summary>Hands its participant two awards of one task.</summary>
    private sealed class Holder : Agent, IParticipantHost
    {
        public override void OnStart(AgentContext context)
        {
            var net = new ContractNetParticipant(new ContractNetOptions { Heartbeat = default }, this);
            var conversation = new ConversationId(context.Self, new TaskId(0), 1);
            foreach ((int attempt, string terms) in new[] { (1, "by noon"), (2, "by night") })
            {
                IMessage award = new AcceptProposal(conversation, 0, Market.Job(), attempt) { Terms = new Due(terms) };
                net.OnMessage(context, context.Self, award);
            }

            Note(context, "holds", net.Held.Single());
        }

        public BidDecision Evaluate(AgentContext context, CallForProposals call) => BidDecision.Refuse("busy");

        public bool OnAwarded(AgentContext context, HeldTask held)
        {
            Note(context, "awarded", held);
            return true;
        }

        public void OnAwardedAgain(AgentContext context, HeldTask held) => Note(context, "awarded again", held);

        public bool OnCancelled(AgentContext context, HeldTask held, Reason reason) => true;

        private static void Note(AgentContext context, string what, HeldTask held) =>
            context.Emit(new Noted($"{what}: {((Due)held.Terms!).When}"));
    }

    private sealed record Due(string When) : IMessage;
}

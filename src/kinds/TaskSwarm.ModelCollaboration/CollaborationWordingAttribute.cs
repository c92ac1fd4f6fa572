using TaskSwarm.Kernel.Events;
using TaskSwarm.ModelCollaboration;
using TaskSwarm.ModelCollaboration.Consensus;
using TaskSwarm.ModelCollaboration.DataSharing;
using TaskSwarm.ModelCollaboration.Federated;
using TaskSwarm.ModelCollaboration.Fusion;
using TaskSwarm.ModelCollaboration.Gossip;
using TaskSwarm.ModelCollaboration.Serving;
using TaskSwarm.ModelCollaboration.ShardTraining;

[assembly: CollaborationWording]

namespace TaskSwarm.ModelCollaboration;

internal sealed class CollaborationWordingAttribute : EventWordingAttribute
{
    public override FormattableString? Tell(DomainEvent domainEvent) => domainEvent switch
    {
        ModelMoved e => $"takes step {e.Step} towards its neighbours, having heard {e.Heard} of them",
        RecordsCollected e => $"collects new records: {e.Count}",
        RecordsTaken e => $"gets records of {e.Origin} from {e.From}: {e.Count}",
        RecordsRefused e => $"refuses the records of {e.Origin}, whose format is too new",
        RecordsCounted e => $"counts its records before training: {e.Records}",
        EdgeAveraged e => $"averages its members' models of round {e.Round}; updates: {e.Updates}",
        RoundValidated e => $"finds the model of round {e.Round} right in {100 * e.Accuracy} % of the held-out images",
        SumUnmasked e => $"unmasks the sum of {e.Members.Count} updates in round {e.Round}",
        OpinionJudged { Weight: < 0 } e => $"finds {e.Member} right in {100 * e.Accuracy} %",
        OpinionJudged e => $"finds {e.Member} right in {100 * e.Accuracy} %, and gives it the weight {e.Weight}",
        ModelStands => $"has a model to exchange",
        ModelAveraged e => $"averages its model with that of {e.With}",
        ExchangeRefused e => $"cannot exchange models with {e.With}: one of them is busy",
        ServerReady e => $"is ready to answer, and right in {100 * e.Accuracy} %",
        CaseCame e => $"receives case {e.Case}",
        OpinionGiven e => $"answers {e.Task} with class {e.Said}",
        CaseDecided { Said: < 0 } e => $"has no answer to case {e.Case} in time",
        CaseDecided e => $"decides case {e.Case} {(e.IsRight ? "rightly" : "wrongly")}, {100 * e.Confidence} % sure",
        ShardMoved e => $"sends the images of shard {e.Shard} to {e.To}",
        ShardTaken e => $"accepts the model that {e.By} trained on shard {e.Shard} in round {e.Round}",
        ModelDrawn => $"draws the first model at random",
        RoundBegan e => $"begins round {e.Round}; members asked: {e.Members}",
        ModelTrained { Loss: < 0 } e => $"has trained on {e.Examples} examples in round {e.Round}, and diverged",
        ModelTrained e => $"has trained on {e.Examples} examples in round {e.Round}, with a loss of {e.Loss}",
        UpdateRefused { IsLate: true } e => $"refuses a late update of {e.Member}",
        UpdateRefused e => $"refuses a broken update of {e.Member}",
        ExchangeAbandoned e => $"gives up an exchange with {e.With}, which does not answer",
        MemberDistrusted e => $"no longer asks {e.Member}, which agreed in {e.Agreed} of {e.Asked} cases",
        FusionRuleChanged e => $"tries the next rule: {(FusionForm)e.Form}",
        _ => null,
    };

    public override EventImportance ImportanceOf(DomainEvent domainEvent) => domainEvent switch
    {
        RecordsRefused => EventImportance.Failure,
        LinksChanged or MembersReassigned => EventImportance.Recovery,
        RecordsCollected or RecordsTaken or RecordsCounted or EdgeAveraged or SumUnmasked or OpinionJudged
            or ModelAveraged or ExchangeRefused or CaseCame or OpinionGiven or CaseDecided or ShardMoved or ShardTaken
            or ModelDrawn or RoundBegan or ModelTrained => EventImportance.Routine,
        ModelMoved or ModelStands => EventImportance.Sample,
        _ => base.ImportanceOf(domainEvent),
    };
}

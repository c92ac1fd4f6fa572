using System.Collections.Immutable;
using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Learning.Aggregation;

namespace TaskSwarm.ModelCollaboration.Federated;

/// <summary>
/// A member's side of secure aggregation, after its training. Repeated requests get identical answers: all later random
/// numbers of the round derive from a seed drawn at the start.
/// </summary>
internal sealed class SecureClient(FixedPoint numbers, AgentId server, int member)
{
    // Beyond the last step: the member does not drop out.
    private const SecureStep Stays = SecureStep.Reveals + 1;

    private readonly List<AdvertisedKey> _keys = [];
    private int _round;
    private int _examples;
    private ImmutableArray<float> _model = [];
    private ClientSecrets _secrets;
    private ulong _dealing;
    private int _threshold;
    private ShareKeeper? _keeper;

    private SecureStep _leavesAt = Stays;

    /// <summary>Draws the step at which the member drops out of the round.</summary>
    /// <returns>Whether it trains before.</returns>
    public bool LeavesLater(AgentContext context)
    {
        var step = (SecureStep)context.Stream(Streams.Leaving).NextInt(4);
        _leavesAt = step == SecureStep.Keys ? Stays : step;
        return step != SecureStep.Keys;
    }

    public void Join(AgentContext context, int round, int examples, ImmutableArray<float> model)
    {
        if (examples > numbers.Range || !model.All(p => Math.Abs((double)p * examples) <= numbers.Range))
        {
            // Rejected here because the server cannot check masked updates.
            context.Emit(new MemberDroppedOut(round));
            Leave();
            return;
        }

        RandomStream random = context.Stream(Streams.Secrets);
        _round = round;
        _examples = examples;
        _model = model;
        _secrets = ClientSecrets.Draw(random);
        _dealing = random.NextUInt64();
        Advertise(context);
    }

    /// <summary>Clears the round with its secrets, which are never reused.</summary>
    public void Leave()
    {
        _keys.Clear();
        _round = 0;
        _examples = 0;
        _model = [];
        _secrets = default;
        _dealing = 0;
        _threshold = 0;
        _keeper = null;
        _leavesAt = Stays;
    }

    public void OnMessage(AgentContext context, IMessage message)
    {
        switch (message)
        {
            case KeyWanted wanted when IsIn(context, wanted.Round, SecureStep.Keys):
                Advertise(context);
                break;
            case SharesWanted wanted when IsIn(context, wanted.Round, SecureStep.Shares):
                Deal(context, wanted);
                break;
            case InputWanted wanted when IsIn(context, wanted.Round, SecureStep.Inputs):
                Mask(context, wanted);
                break;
            case RevealWanted wanted when IsIn(context, wanted.Round, SecureStep.Reveals):
                context.Send(server, new SharesRevealed(_round, _keeper!.Reveal(_keeper.Owners, wanted.Survivors)));
                break;
        }
    }

    private bool IsIn(AgentContext context, int round, SecureStep step)
    {
        if (round != _round)
        {
            return false;
        }

        if (step >= _leavesAt)
        {
            context.Emit(new MemberDroppedOut(round));
            Leave();
            return false;
        }

        // A member that missed a step, for instance as presumed failed, cannot take the next.
        return step switch
        {
            SecureStep.Inputs => _keeper is not null,
            SecureStep.Reveals => _keeper is { Owners.Count: > 0 },
            _ => true,
        };
    }

    private void Advertise(AgentContext context) =>
        context.Send(server, new KeyAdvertised(_round, _secrets.Advertise(member).Key));

    private void Deal(AgentContext context, SharesWanted wanted)
    {
        if (_keeper is null)
        {
            _keys.AddRange(wanted.Keys);
            _threshold = wanted.Threshold;
            _keeper = new ShareKeeper(member, _threshold);
        }

        IReadOnlyList<DealtShares> shares = new SecureAggregation(_keys, _threshold)
            .Deal(member, _secrets, new RandomStream(_dealing, 0UL));
        context.Send(server, new SharesDealt(_round, shares));
    }

    private void Mask(AgentContext context, InputWanted wanted)
    {
        foreach (DealtShares shares in wanted.Shares)
        {
            _keeper!.Receive(shares);
        }

        AdvertisedKey[] dealers = [.. _keys.Where(k => _keeper!.Owners.Contains(k.Client))];
        ulong[] vector = numbers.EncodeWeighted(
            new ModelUpdate(ImmutableCollectionsMarshal.AsArray(_model)!, _examples));
        new SecureAggregation(dealers, _threshold).Mask(member, _secrets, vector);
        context.Send(server, new MaskedInput(_round, ImmutableCollectionsMarshal.AsImmutableArray(vector)));
    }
}

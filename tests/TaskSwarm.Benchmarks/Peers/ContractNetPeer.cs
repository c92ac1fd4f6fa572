using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Benchmarks.Peers;

/// <summary>
/// The rounds of <see cref="Workloads.ContractNetWorkload"/>. Every message takes one lookahead, so a window has the
/// messages sent in the one before.
/// </summary>
/// <param name="names">The agents' names; those of participants and initiators alternate as in the workload.</param>
/// <param name="participants">The numbers of the participants.</param>
/// <param name="rounds">Rounds of each initiator.</param>
/// <param name="lookahead">Microseconds.</param>
internal sealed class ContractNetPeer(string[] names, int[] participants, int rounds, long lookahead) : IPeer
{
    private const int Called = 10;

    private readonly Bidder[] _agents = new Bidder[names.Length];
    private List<Message> _sent = [];
    private List<Message> _due = [];
    private long _now;

    private enum Content
    {
        Call,
        Bid,
        Award,
        Rejection,
        Done,
    }

    public void Start()
    {
        HashSet<int> isParticipant = participants.ToHashSet();
        for (int i = 0; i < names.Length; i++)
        {
            _agents[i].Chain = Chain.Start(names[i]);
            _agents[i].Random = new RandomStream(1, names[i], StreamPurposes.Behaviour);
            if (!isParticipant.Contains(i))
            {
                _agents[i].Caller = new Caller();
                Call(i, _agents[i].Caller!);
            }
        }
    }

    public long Run()
    {
        long messages = _sent.Count;
        while (_sent.Count > 0)
        {
            _now += lookahead;
            (_due, _sent) = (_sent, _due);
            _sent.Clear();
            _due.Sort();
            foreach (Message message in _due)
            {
                ref Bidder agent = ref _agents[message.Receiver];
                agent.Chain = Chain.React(agent.Chain, _now, message.Sender, message.Sequence);
                Handle(message, ref agent);
            }

            messages += _sent.Count;
        }

        return messages;
    }

    public string Digest() => AgentDigest.Combine(
        _agents.Select((a, i) => new AgentDigest(names[i], a.Chain, 0, AgentStatus.Up)));

    private void Handle(in Message message, ref Bidder agent)
    {
        switch (message.Content)
        {
            case Content.Call:
                Send(ref agent, message, Content.Bid, agent.Busy + agent.Random.NextInt(1000));
                break;
            case Content.Award:
                agent.Busy++;
                Send(ref agent, message, Content.Done, 0);
                break;
            case Content.Bid when message.Round == agent.Caller!.Round:
                Receive(message, agent.Caller);
                break;
            case Content.Done when agent.Caller!.Round < rounds:
                Call(message.Receiver, agent.Caller);
                break;
        }
    }

    private void Send(ref Bidder from, in Message answered, Content content, long cost) => _sent.Add(new Message(
        answered.Sender, answered.Receiver, from.Sequence++, content, answered.Round, cost));

    private void Call(int self, Caller caller)
    {
        caller.Round++;
        caller.Bids = 0;
        caller.BestCost = long.MaxValue;
        ref Bidder agent = ref _agents[self];
        Span<int> called = stackalloc int[Called];
        for (int i = 0; i < Called; i++)
        {
            int choice;
            do
            {
                choice = agent.Random.NextInt(participants.Length);
            }
            while (called[..i].Contains(choice));

            called[i] = choice;
            _sent.Add(new Message(participants[choice], self, agent.Sequence++, Content.Call, caller.Round, 0));
        }
    }

    private void Receive(in Message bid, Caller caller)
    {
        if (bid.Cost < caller.BestCost)
        {
            (caller.Best, caller.BestCost) = (caller.Bids, bid.Cost);
        }

        caller.Bidders[caller.Bids++] = bid.Sender;
        if (caller.Bids < Called)
        {
            return;
        }

        ref Bidder agent = ref _agents[bid.Receiver];
        for (int i = 0; i < Called; i++)
        {
            Content content = i == caller.Best ? Content.Award : Content.Rejection;
            _sent.Add(new Message(caller.Bidders[i], bid.Receiver, agent.Sequence++, content, caller.Round, 0));
        }
    }

    private struct Bidder
    {
        public ulong Chain;
        public RandomStream Random;
        public long Sequence;
        public long Busy;
        public Caller? Caller;
    }

    private sealed class Caller
    {
        public readonly int[] Bidders = new int[Called];
        public int Round;
        public int Bids;
        public int Best;
        public long BestCost;
    }

    private readonly record struct Message(
        int Receiver, int Sender, long Sequence, Content Content, int Round, long Cost) : IComparable<Message>
    {
        public int CompareTo(Message other) => Receiver != other.Receiver ? Receiver.CompareTo(other.Receiver)
            : Sender != other.Sender ? Sender.CompareTo(other.Sender)
            : Sequence.CompareTo(other.Sequence);
    }
}

using System.Collections.Immutable;
using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Crews.Passes;

/// <summary>
/// The auctioneer's side of a re-auction of tasks whose times depend on several workers. A pass is a sequential auction
/// of all tasks with provisional awards, in which a call states when the inputs will be there: list scheduling, as in
/// HEFT (Topcuoglu, Hariri and Wu 2002). Many passes share each message.
/// </summary>
/// <remarks>Workers bid on drafts, and a finished pass has all their times. So there is nothing to commit, and a silent
/// worker costs only the passes that are under way.</remarks>
internal sealed class PassAuction(PassTasks tasks) : PlanNegotiation
{
    /// <summary>In a step, a pass looks no further than so many tasks that cannot be called yet.</summary>
    private const int MaxSkipped = 16;

    /// <summary>By agent: its requests for the next step, and its bids in this one, of which so many are read.
    /// </summary>
    private readonly SortedDictionary<int, Bidder> _bidders = [];

    /// <summary>The calls of the step, in the order of the requests.</summary>
    private readonly List<(int Lane, int Task)> _calls = [];

    [Transient]
    private readonly List<CandidateBid> _bids = [];
    [Transient]
    private Bidder?[]? _byAgent;
    [Transient]
    private int _turn;

    /// <summary>The passes that are under way, by lane; null where a lane is free. The owner adds and removes them.
    /// </summary>
    public List<Pass?> Lanes { get; } = [];

    /// <summary>Whether a worker has fallen silent or left, so that no further step is possible.</summary>
    public bool HasLostAgent { get; private set; }

    protected override IEnumerable<int> Changed => [];

    public void Open(IEnumerable<int> agents, Func<int, RoundStep, OpenPasses> call)
    {
        Clear();
        BeginOpening(agents, agent => call(agent, Current));
    }

    /// <summary>Calls for the next tasks of all passes.</summary>
    public void Step(RandomStream random)
    {
        foreach (Pass? pass in Lanes)
        {
            if (pass is { IsOver: false })
            {
                CallNextTasks(pass);
            }
        }

        BeginStep();
        foreach ((int agent, Bidder bidder) in _bidders)
        {
            if (bidder.IsAsked)
            {
                Call(agent, new CallForPassBids(Current, [.. bidder.Requests]));
                bidder.Requests.Clear();
                bidder.IsAsked = false;
            }
        }

        Advance(random);
    }

    /// <summary>Forgets the session, so that snapshots do not carry it.</summary>
    public void Clear()
    {
        (_byAgent, HasLostAgent) = (null, false);
        tasks.Clear();
        _bidders.Clear();
        _calls.Clear();
        Lanes.Clear();
    }

    protected override void Admit(int agent, RoundReply reply)
    {
        if (reply is PassesOpened opened)
        {
            tasks.Workers[agent] = opened;
            _bidders[agent] = new Bidder();
        }
    }

    protected override void Hear(int agent, RoundCall call, RoundReply reply)
    {
        if (reply is PassBidsMade { Bids.IsDefault: false } made)
        {
            (_bidders[agent].Bids, _bidders[agent].Read) = (made.Bids, 0);
        }
        else
        {
            HasLostAgent = true;
        }
    }

    protected override void OnUnanswered() => HasLostAgent = true;

    protected override void OnAnswered(RandomStream random)
    {
        foreach ((int lane, int task) in HasLostAgent ? [] : _calls)
        {
            Decide(Lanes[lane]!, task);
        }

        _calls.Clear();
    }

    private static bool IsTakenAtOnce(Pass pass, int task) => pass.Plan.Holdings[task] is { Team.Length: 1 };

    /// <summary>How many candidates are asked for a task; <see cref="AskedAt"/> gives each.</summary>
    private int AskedCount(Pass pass, int task) => pass.Plan.Holdings[task]?.Team.Length
        ?? (tasks[task].Candidates.Length - (pass.Plan.Barred.Task == task ? 1 : 0));

    private static int AskedAt(Pass pass, int task, int at) => pass.Plan.Holdings[task]?.Team[at]
        ?? (pass.Plan.Barred.Task == task && at >= pass.Plan.Barred.Candidate ? at + 1 : at);

    private Bidder BidderOf(int task, int candidate)
    {
        _byAgent ??= [.. Enumerable.Range(0, tasks.Agents).Select(_bidders.GetValueOrDefault)];
        return _byAgent[tasks[task].Candidates[candidate].Agent]!;
    }

    /// <summary>A task waits for its inputs, and for every earlier task that one of its bidders may yet win. So the
    /// result is that of calling one task at a time.</summary>
    private void CallNextTasks(Pass pass)
    {
        _turn++;
        int skipped = 0;
        foreach (int task in pass.Unsettled)
        {
            if (pass.IsSettled(task) || TryLeaveOut(pass, task))
            {
                continue;
            }

            int asked = AskedCount(pass, task);
            bool isDue = HasPlacedInputs(pass, task);
            for (int at = 0; at < asked && isDue; at++)
            {
                isDue = BidderOf(task, AskedAt(pass, task, at)).WaitsInTurn != _turn;
            }

            if (isDue)
            {
                Ask(pass, task);
            }

            for (int at = 0; at < asked && !(isDue && IsTakenAtOnce(pass, task)); at++)
            {
                BidderOf(task, AskedAt(pass, task, at)).WaitsInTurn = _turn;
            }

            skipped += isDue ? 0 : 1;
            bool concernsAll = asked == _bidders.Count || tasks.Links is not null;
            if (skipped == MaxSkipped || (concernsAll && !IsTakenAtOnce(pass, task)))
            {
                return;
            }
        }
    }

    private bool TryLeaveOut(Pass pass, int task)
    {
        bool isLeftOut = AskedCount(pass, task) == 0;
        foreach (TaskInput input in tasks[task].Inputs)
        {
            isLeftOut |= pass.IsSettled(input.Task) && !pass.IsPlaced(input.Task);
        }

        if (isLeftOut)
        {
            pass.LeaveOut(task);
        }

        return isLeftOut;
    }

    private bool HasPlacedInputs(Pass pass, int task)
    {
        foreach (TaskInput input in tasks[task].Inputs)
        {
            if (!pass.IsPlaced(input.Task))
            {
                return false;
            }
        }

        return true;
    }

    private void Ask(Pass pass, int task)
    {
        PassTask offered = tasks[task];
        PassAction taking = pass.IsPresent ? PassAction.Append : PassAction.Take;
        PassAction action = IsTakenAtOnce(pass, task) ? taking : PassAction.Bid;
        for (int at = 0; at < AskedCount(pass, task); at++)
        {
            int candidate = AskedAt(pass, task, at);
            if (pass.Plan.Holdings[task] is not null)
            {
                // The next tasks of this step must wait for these transfers.
                pass.SendInputs(task, offered.Candidates[candidate].Agent);
            }

            Bidder bidder = BidderOf(task, candidate);
            bidder.IsAsked = true;
            bidder.Requests.Add(new PassRequest(
                action, pass.Lane, pass.Number, offered.Number, offered.Parts,
                pass.ReadyAt(task, offered.Candidates[candidate])));
        }

        _calls.Add((pass.Lane, task));
    }

    private void Decide(Pass pass, int task)
    {
        _bids.Clear();
        bool isTaken = IsTakenAtOnce(pass, task);
        for (int at = 0; at < AskedCount(pass, task); at++)
        {
            int candidate = AskedAt(pass, task, at);
            Bidder bidder = BidderOf(task, candidate);
            if (bidder.Bids[bidder.Read++] is { IsRefusal: false } bid)
            {
                _bids.Add(new CandidateBid(candidate, bid));
            }
        }

        PassAwards.Decide(tasks, pass, task, CollectionsMarshal.AsSpan(_bids));
        foreach (int winner in pass.IsPlaced(task) && !isTaken ? pass.Plan.Holdings[task]!.Team : [])
        {
            BidderOf(task, winner).Requests.Add(new PassRequest(
                PassAction.Won, pass.Lane, pass.Number, tasks[task].Number, tasks[task].Parts, pass.StartOf(task),
                pass.EndOf(task)));
        }
    }

    private sealed class Bidder
    {
        public List<PassRequest> Requests { get; } = [];

        /// <summary>Whether a request needs an answer. Awards alone wait for the next call.</summary>
        public bool IsAsked { get; set; }

        public ImmutableArray<PassBid> Bids { get; set; } = [];

        public int Read { get; set; }

        /// <summary>Marks it while one pass makes its calls.</summary>
        [field: Transient]
        public int WaitsInTurn { get; set; }
    }
}

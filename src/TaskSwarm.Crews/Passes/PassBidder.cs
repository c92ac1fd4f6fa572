using System.Collections.Immutable;
using System.Runtime.InteropServices;
using TaskSwarm.Crews.Agents;
using TaskSwarm.Crews.Protocols;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.Crews.Passes;

/// <summary>A worker's side of a <see cref="PassAuction"/>: a <see cref="PassDraft"/> for each pass that is under way.
/// Its real queue changes only by the awards that follow.</summary>
internal sealed class PassBidder(WorkerAgent worker)
{
    private readonly Dictionary<int, Lane> _lanes = [];
    private ImmutableArray<int> _tasks = [];
    private ImmutableArray<double> _markups = [];

    /// <summary>Multiplies all that it states; 1 unless it lies.</summary>
    private double _factor;

    /// <summary>The worker without the tasks on offer; null outside a session.</summary>
    private SavedForecast? _empty;

    [Transient]
    private AgentScheduleForecast? _stated;

    private CrewTaskTable Tasks => worker.Member.Tasks;

    /// <summary>A liar claims to be slower or faster, if times count.</summary>
    private AgentScheduleForecast Stated => _stated ??= AgentScheduleForecast.Of(
        Tasks, worker.RestorePoints,
        _empty! with { SpeedFactor = _empty.SpeedFactor / (Tasks.Objective.CountsDurations ? _factor : 1) });

    public PassesOpened Open(AgentContext context, OpenPasses call)
    {
        QueueForecast queue = worker.ForecastQueue(context);
        bool IsOnOffer(QueuedTask queued) => call.Tasks.BinarySearch(queued.Task) >= 0;
        _tasks = call.Tasks;
        _markups = OwnBids.MarkupsOf(worker, context, queue, call.Tasks.Zip(call.Parts), worker.Holds);
        _factor = context.BidFactor * call.Discount;
        _empty = queue.Instead([.. queue.Waiting.Where(queued => !IsOnOffer(queued))]).Whole.Save();
        IEnumerable<int> reserved = Enumerable.Range(0, Tasks.Reservations.AreMade ? queue.Waiting.Count : 0);
        return new PassesOpened(
            call.At, Stated.Finish, Stated.Load.Seconds,
            [.. reserved.Where(place => IsOnOffer(queue.Waiting[place])).Select(queue.WaitAt)]);
    }

    public void Leave()
    {
        _tasks = [];
        _markups = [];
        _empty = null;
        _stated = null;
        _lanes.Clear();
    }

    public PassBidsMade Answer(CallForPassBids call)
    {
        if (_empty is null)
        {
            return new PassBidsMade(call.At, Bids: default);
        }

        ImmutableArray<PassBid>.Builder bids = ImmutableArray.CreateBuilder<PassBid>(
            call.Requests.Count(static request => request.Action != PassAction.Won));
        Lane? lane = null;
        foreach (ref readonly PassRequest request in call.Requests.AsSpan())
        {
            lane = lane?.Pass == request.Pass ? lane : LaneOf(request);
            if (request.Action == PassAction.Won)
            {
                lane.Take(request);
                continue;
            }

            PassBid bid = BidOn(lane.Draft!, request);
            bids.Add(bid);
            if (request.Action != PassAction.Bid && !bid.IsRefusal)
            {
                lane.Take(request with { From = bid.Start, Until = bid.End });
            }
        }

        return new PassBidsMade(call.At, bids.MoveToImmutable());
    }

    private Lane LaneOf(in PassRequest request)
    {
        Lane lane = CollectionsMarshal.GetValueRefOrAddDefault(_lanes, request.Lane, out _) ??= new Lane();
        if (lane.Draft is null)
        {
            lane.Draft = new PassDraft(Stated);
            foreach (PassRequest taken in lane.Taken)
            {
                lane.Draft.Take(taken);
            }
        }

        if (lane.Pass != request.Pass)
        {
            lane.Pass = request.Pass;
            lane.Taken.Clear();
            lane.Draft.Clear();
        }

        return lane;
    }

    private PassBid BidOn(PassDraft draft, in PassRequest request)
    {
        (int task, double weight) = (request.Task, Tasks.Plan.Whole.Objective.Cost);
        PassBid bid = draft.Offer(request);
        double cost = weight > 0 ? Tasks.CostOf(Stated.Agent, task, request.Parts, SpeedFor(task)) : 0;
        double markup = _markups.IsEmpty ? 0 : _markups[_tasks.BinarySearch(task)];
        return bid with { Cost = (_factor * (bid.Cost + (weight * cost))) + markup };
    }

    private double SpeedFor(int task) => worker.RestorePoints.SpeedFor(task, _empty!.SpeedFactor);

    /// <summary>What the worker has taken in a pass, with the start and the end of each task.</summary>
    private sealed class Lane
    {
        public int Pass { get; set; }

        public List<PassRequest> Taken { get; } = [];

        /// <summary>Null after a restore.</summary>
        [field: Transient]
        public PassDraft? Draft { get; set; }

        public void Take(in PassRequest request)
        {
            Taken.Add(request);
            Draft!.Take(request);
        }
    }
}

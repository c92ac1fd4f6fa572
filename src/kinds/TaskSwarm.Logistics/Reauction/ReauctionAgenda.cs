using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>The vehicles bid without disclosing their routes: a <see cref="LotAuction"/> is run to a
/// <see cref="LotSchedule"/>. The session before the day is long, and resumes after interruptions. A short session
/// follows each later change.</summary>
internal abstract class ReauctionAgenda : RouteAgenda
{
    /// <summary>During the day, routes are replaced only if the new ones save at least this share of the price.
    /// </summary>
    private const double LeastGain = 0.001;

    /// <summary>Vehicles improve their own routes every this many rounds, as well as at the session's start and end.
    /// </summary>
    private const int ImproveEvery = 20;

    /// <summary>The balance and makespan targets are recomputed at each route improvement, until the session's progress
    /// reaches this value.</summary>
    private const double RetargetUntil = 0.7;

    /// <summary>New routes take effect within this many reply timeouts after the last round.</summary>
    private const int RepliesToClose = 2;

    /// <summary>A request that is merely announced again starts a new session only after a pause of this many times the
    /// last session's length. Otherwise a request without bids would keep sessions running, which block all calls.
    /// </summary>
    private const int RestFactor = 10;

    private readonly RequestBook _requests;
    private readonly LotOrders _orders;
    private readonly LotAuction _auction;

    /// <summary>The holders of the requests when the session began.</summary>
    private readonly SortedDictionary<int, int> _holders = [];
    private readonly Queue<Step> _steps = [];
    private LotSchedule? _schedule;

    /// <summary>The schedule of the re-auction before the day, kept across interruptions; null until that re-auction
    /// begins.</summary>
    private LotSchedule? _planning;
    private int _roundsOfPlanning;
    private int _roundsBefore;
    private double _coolsFrom;
    private bool _isPlanned;
    private (double Price, int[] Open) _before;
    private DayTargets _targets;

    /// <summary>Until this time, announcing a request again does not start a session.</summary>
    private SimTime _restsUntil;
    private double[] _quotesByHours = [];
    private double[] _quotesByEnd = [];

    protected ReauctionAgenda(FleetPlan plan, FleetState fleet, RequestBook requests)
        : base(plan, fleet)
    {
        _requests = requests;
        _orders = new LotOrders(plan);
        _auction = new LotAuction(_orders);
    }

    /// <summary>A step of the session, taken once all vehicles have answered the previous step.</summary>
    private enum Step
    {
        /// <summary>Records the price and the unassigned requests at the session's start.</summary>
        NoteStart,
        AskForQuotes,
        SetTargets,
        Improve,
        Round,
        Close,
    }

    public override PlanNegotiation Negotiation => _auction;

    protected bool IsCallDue => _requests.HasQueued;

    /// <summary>The vehicles that take part in a session during the day. With a directory, only the vehicles called for
    /// new requests do, so that the messages per request do not grow with the fleet.</summary>
    protected IEnumerable<int> DayMembers => Plan.ContractNet.Directory is null
        ? Fleet.Available.Except(Plan.Retired)
        : Fleet.Called.Select(FleetAgentIds.IndexOf).Where(Fleet.Answers);

    /// <summary>Whether the re-auction before the day has ended, and no request has been added or vehicle lost since.
    /// </summary>
    protected bool IsPlanStanding { get; set; }

    private Allotment Allotment => _auction.Allotment;

    private int RoundsHeld => _roundsBefore + _auction.Counts.Rounds;

    /// <summary>Whether a session may begin. It waits until no bids or awards are in transit.</summary>
    public override bool IsReady(AgentContext context) =>
        base.IsReady(context) && (!Plan.Reauction.IsEnabled || !Fleet.IsCalling(context));

    /// <summary>Whether the long re-auction before the day has yet to be held or finished.</summary>
    protected bool IsPlanningDue(AgentContext context) =>
        !Plan.Reauction.IsCentral && !_isPlanned && context.Now.Micros < Plan.PlanningEndMicros;

    protected override bool TryBegin(AgentContext context, AllocationChange changes)
    {
        ReportMissedRounds(context);
        bool isPlanning = IsPlanningDue(context);
        if (!Plan.Reauction.IsEnabled || (!isPlanning && Plan.DayRounds == 0))
        {
            return false;
        }

        if (!isPlanning && (changes & News) == AllocationChange.Again && context.Now < _restsUntil)
        {
            return false;
        }

        int[] members = [.. isPlanning ? Fleet.Available.Except(Plan.Retired) : DayMembers];
        (TransportRequest Request, int Holder)[] assignable = [.. Fleet.AssignableAmong(members)];
        if (assignable is [])
        {
            return false;
        }

        if (StaysAsKept(assignable))
        {
            _isPlanned = true;
            return false;
        }

        int fresh = assignable.Count(one => !_holders.ContainsKey(one.Request.Id));
        int open = assignable.Count(one => one.Holder == Allotment.Nobody);
        long now = context.Now.Micros;
        _schedule = isPlanning
            ? _planning ??= LotSchedule.BeforeDay(Plan, assignable.Length, open, now)
            : LotSchedule.AfterChange(Plan, assignable.Length, fresh, open, now);
        _roundsBefore = isPlanning ? _roundsOfPlanning : 0;
        Open(members, assignable, fresh, now);
        return true;
    }

    public override void Note(int agent, RoundReply reply)
    {
        if (reply is RoutePriced priced && _auction.Awaits(agent, reply))
        {
            _quotesByHours = Sum(_quotesByHours, priced.QuotesByHours);
            _quotesByEnd = Sum(_quotesByEnd, priced.QuotesByEnd);
        }
    }

    public override bool TryStep(AgentContext context, List<Decision> decisions)
    {
        if (!_steps.TryDequeue(out Step step))
        {
            return false;
        }

        if (!_auction.HasLostAgent || step is Step.Round or Step.Close)
        {
            Take(context, step);
        }

        return true;
    }

    private static double[] Sum(double[] sums, IReadOnlyList<double> quotes) =>
        [.. quotes.Select((quote, i) => quote + sums.ElementAtOrDefault(i))];

    /// <summary>Whether the kept plan must stay unchanged: moving requests has no price, and the plan already assigns
    /// every request.</summary>
    private bool StaysAsKept((TransportRequest Request, int Holder)[] assignable) => Plan.Terms.MovePrice is null
        && assignable.All(one => one.Holder != Allotment.Nobody && Plan.Terms.Kept.ContainsKey(one.Request.Id));

    private void Open(int[] members, (TransportRequest Request, int Holder)[] assignable, int fresh, long now)
    {
        _holders.Clear();
        foreach ((TransportRequest request, int holder) in assignable)
        {
            _holders[request.Id] = holder;
        }

        _orders.Reset(assignable.Select(static one => one.Request));
        ILookup<int, int> held = _holders.ToLookup(static one => one.Value, static one => one.Key);
        TransportRequest[] revised =
            [.. assignable.Select(static one => one.Request).Where(request => request != Plan.Requests[request.Id])];
        long until = _schedule!.IsBeforeDay || _schedule.Until < Plan.PlanningEndMicros
            ? 0
            : _schedule.Until + LotSchedule.RoundMicros(Plan) + (RepliesToClose * Plan.ContractNet.ReplyWithin.Micros);
        Fleet.Called.Clear();
        ForgetQuotes();
        _targets = default;
        _steps.Clear();
        Enqueue(Plan.IsEvened ? [Step.SetTargets] : []);
        Enqueue(Step.NoteStart, Step.Improve, Step.Round);
        _auction.Open(
            members, held[Allotment.Nobody],
            (vehicle, at) => new OpenLots(at, [.. held[vehicle]], revised, fresh, until, Fleet.IsDisrupted)
            {
                Surcharge = Fleet.FactorOf(vehicle) - 1,
            });
    }

    private void Enqueue(params ReadOnlySpan<Step> steps)
    {
        foreach (Step step in steps)
        {
            _steps.Enqueue(step);
        }
    }

    private void Take(AgentContext context, Step step)
    {
        switch (step)
        {
            case Step.NoteStart:
                _before = (Allotment.BestPrice, Allotment.BestOpen);
                break;
            case Step.AskForQuotes:
                AnnounceTargets(context);
                break;
            case Step.SetTargets:
                _targets = DayTargets.Cheapest(_quotesByHours, _quotesByEnd, Plan);
                AnnounceTargets(context);
                break;
            case Step.Improve:
                _auction.Improve(Plan.Reauction.Effort, context.Stream(StreamPurposes.Market));
                break;
            case Step.Round:
                HoldRound(context);
                break;
            case Step.Close:
                _auction.Close(isWanted: _schedule!.IsBeforeDay || HasGained);
                break;
        }
    }

    private bool HasGained => !Allotment.BestOpen.SequenceEqual(_before.Open)
        || Allotment.BestPrice < (1 - LeastGain) * _before.Price;

    private void AnnounceTargets(AgentContext context)
    {
        ForgetQuotes();
        _auction.Reprice(at => new SetDayTargets(at, _targets), context.Stream(StreamPurposes.Market));
    }

    private void ForgetQuotes()
    {
        _quotesByHours = [];
        _quotesByEnd = [];
    }

    /// <summary>Holds the next round, or ends the session. The session ends early if a new request waits to be
    /// announced, or a vehicle stops answering.</summary>
    private void HoldRound(AgentContext context)
    {
        double progress = _schedule!.ProgressAt(RoundsHeld, context.Now.Micros);
        if (progress >= 1 || _auction.IsEmpty || IsCallDue || _auction.HasLostAgent)
        {
            Enqueue(Step.Improve, Step.Close);
            return;
        }

        if (_schedule.IsBeforeDay && _schedule.SeeksRoomAt(progress) && _orders.LossOf(Allotment.Open) is not [])
        {
            _coolsFrom = progress;
        }

        LotOptions options = _schedule.OptionsAt(progress, Math.Min(progress, _coolsFrom), Plan.Reauction);
        _auction.BeginRound(
            options with { Clearer = Plan.ClearsLots ? FleetAgentIds.IndexOf(Plan.Queues) : null },
            context.Stream(StreamPurposes.Market));
        if (RoundsHeld % ImproveEvery == 0)
        {
            Enqueue(Plan.IsEvened && progress < RetargetUntil ? [Step.AskForQuotes, Step.SetTargets] : []);
            Enqueue(Step.Improve);
        }

        Enqueue(Step.Round);
    }

    /// <summary>Awards the reassigned requests, and announces the displaced requests again.</summary>
    protected override void Conclude(AgentContext context, List<Decision> decisions)
    {
        SimDuration length = context.Now - new SimTime(_schedule!.From);
        _restsUntil = _schedule.IsBeforeDay ? context.Now : context.Now + (length * RestFactor);
        LotCounts counts = _auction.Counts;
        double after = _auction.IsAdopted ? Allotment.BestPrice : _before.Price;
        context.Emit(new ReauctionEnded(
            counts.Rounds, _auction.IsAdopted ? counts.Improvements : 0, _auction.IsAdopted ? counts.Swaps : 0,
            Whole(_before.Price), Whole(after)));
        if (_schedule!.IsBeforeDay)
        {
            EndPlanning(context);
        }

        foreach ((int id, int held, int winner) in _auction.Results)
        {
            if (winner != held && winner != Allotment.Nobody)
            {
                decisions.Add(Sell(context, id, held, Allotment, Bidding.Lots));
            }
            else if (winner != held && Fleet.IsHeldBy(id, held))
            {
                decisions.Add(new Decision.Reannounce(new TaskId(id), WhyLeftOut(id, ReasonCode.NotPlanned)));
            }
        }
    }

    private static long Whole(double price) => (long)Math.Min(price, long.MaxValue / 2);

    /// <summary>Records the result of the re-auction before the day. If the result was not adopted, the re-auction
    /// restarts in the remaining planning time.</summary>
    private void EndPlanning(AgentContext context)
    {
        _roundsOfPlanning = _auction.IsAdopted ? RoundsHeld : 0;
        _planning = _auction.IsAdopted ? _planning : null;
        _isPlanned = _auction.IsAdopted && (RoundsHeld >= _schedule!.Rounds || Allotment.Tasks.Count == 0);
        IsPlanStanding = _auction.IsAdopted;
        IsUnfinished = !_isPlanned && context.Now.Micros < Plan.PlanningEndMicros;
        ReportMissedRounds(context);
    }

    /// <summary>Reports once if network latency kept planned rounds from fitting into the planning time. Unless the
    /// user set the number of rounds, only a large shortfall is reported, since the remaining rounds get more lots.
    /// </summary>
    private void ReportMissedRounds(AgentContext context)
    {
        const int ShareThatMatters = 4;
        if (context.Now.Micros < Plan.PlanningEndMicros || _isPlanned || !Plan.Reauction.Bids)
        {
            return;
        }

        _isPlanned = true;
        int known = Plan.Requests.Count(request => request.ReleaseMicros < Plan.PlanningEndMicros);
        int planned = (_planning ?? LotSchedule.BeforeDay(Plan, known, open: 0, now: 0)).Rounds;
        if (known > 0 && _roundsOfPlanning < (Plan.Reauction.Rounds ?? (planned / ShareThatMatters)))
        {
            context.Emit(new ReauctionCutShort(_roundsOfPlanning, planned));
        }
    }
}

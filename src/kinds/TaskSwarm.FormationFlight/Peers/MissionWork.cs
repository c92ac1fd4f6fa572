using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Peers;

/// <summary>
/// The work of a peer drone in a mission with visits. It bids for the tasks of its current leg, and moves to the next
/// leg when it believes the current one to be over.
/// </summary>
internal sealed class MissionWork : PeerWork
{
    public static readonly SimDuration NewsEvery = SimDuration.FromMillis(1000);

    private readonly PeerMissionPlan _plan;
    private readonly int _number;
    private readonly DroneAgent _drone;
    private readonly PeerFormation _formation;

    /// <summary>
    /// The number of its leg: -1 before its first report, and the count of legs once it has flown them all.
    /// </summary>
    private int _leg = -1;
    private int _version;
    private FormationNews? _sent;
    private SimTime _nextNews;
    private bool _hasWithdrawn;

    public MissionWork(PeerMissionPlan plan, int number)
        : base(plan, new AgentId(number))
    {
        _plan = plan;
        _number = number;
        _drone = new DroneAgent(plan.Flight, plan.Options, number);
        _formation = new PeerFormation(plan.Flight, new AgentId(number), Board, Contacts);
    }

    public override Agent Worker => _drone;

    public override bool IsUnderWay => _drone.HasWithdrawn ? _drone.IsAirborne : _leg < Flight.Legs.Count;

    protected override ContractNetParticipant Participant => _drone.Participant;

    private FlightPlan Flight => _plan.Flight;

    /// <summary>The current leg; null once all are flown.</summary>
    private MissionLeg? Leg => Flight.LegAt(Math.Max(0, _leg));

    public override Func<TaskSpec, double?> CostsAfter(AgentContext context, IEnumerable<TaskSpec> taken)
    {
        if (Leg is not VisitLeg visit)
        {
            return taken.Any() ? static _ => null : task => CostIn(Quote(context, task));
        }

        RouteTerms terms = TermsNow(context, visit);
        VisitRoute draft = _drone.Route.DraftOn(terms);
        foreach (TaskSpec task in taken)
        {
            if (!visit.Has(task) || !draft.TryAdd(visit.IndexOf(task.Id), double.PositiveInfinity))
            {
                return static _ => null;
            }
        }

        return task => visit.Has(task) ? CostIn(_drone.Route.Quote(terms, draft, visit.IndexOf(task.Id))) : null;
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is FormationNews news)
        {
            _formation.Hear(sender, news);
        }
        else
        {
            base.OnMessage(context, sender, message);
        }
    }

    protected override Vec3 PlaceAt(SimTime now) => _drone.Position;

    protected override bool IsMandatory(TaskId task) => Flight.LegOf(task) is LandingLeg;

    protected override IEnumerable<Vacancy> VacanciesToJudge(AgentContext context)
    {
        RouteTerms? terms = Leg is VisitLeg visit ? TermsNow(context, visit) : null;
        bool IsBeyond(TaskId task) => Flight.LegOf(task).Number < _leg || _drone.HasWithdrawn
            || (Flight.LegOf(task).Number == terms?.Leg.Number && _drone.Route.Absence is null
                && _drone.Route.Objection(terms, terms.Leg.IndexOf(task)) is not null);
        return Board.Vacancies.Where(vacancy => _plan.CanDo(context.Self, vacancy.Task) && IsBeyond(vacancy.Task));
    }

    protected override BidDecision Quote(AgentContext context, TaskSpec task)
    {
        MissionLeg leg = Flight.LegOf(task.Id);
        if (_drone.HasWithdrawn && leg is not LandingLeg)
        {
            return BidDecision.Refuse(_drone.Route.Absence!);
        }

        if (leg.Number != Leg?.Number && !_drone.HasWithdrawn)
        {
            return BidDecision.Refuse(new FlightReason.OtherLeg());
        }

        if (leg is VisitLeg visit)
        {
            RouteTerms terms = TermsNow(context, visit);
            return _drone.Route.Quote(terms, _drone.Route.DraftOn(terms), visit.IndexOf(task.Id));
        }

        if (!_plan.CanDo(context.Self, task.Id) || (leg is FormationLeg && leg.IndexOf(task.Id) >= _formation.Slots))
        {
            return BidDecision.Refuse(new FlightReason.UnknownSlot());
        }

        return _drone.Quote(context, task, isLanding: leg is LandingLeg);
    }

    protected override BidDecision? Requote(AgentContext context, TaskId task)
    {
        if (Leg is not VisitLeg visit || Flight.LegOf(task).Number != visit.Number)
        {
            return null;
        }

        VisitRoute others = _drone.Route.DraftOn(TermsNow(context, visit));
        return others.Reset(others.Points.Except([visit.IndexOf(task)])).Quote(visit.IndexOf(task));
    }

    protected override void OnSaid(AgentContext context, IMessage message)
    {
        if (message is not StatusReport report)
        {
            return;
        }

        _formation.Hear(context.Self, NewsBy(report));
        if (_drone.HasWithdrawn && !_hasWithdrawn)
        {
            _hasWithdrawn = true;
            Reports.Add(new PeerWithdrew(report.Withdrawal.ToReason()));
        }

        if (_leg < 0 || (_drone.Route.Absence is null && IsLegOver(context, report)))
        {
            Begin(context, _leg + 1);
        }
        else if (_drone.Route.Absence is not null && Leg is FormationLeg)
        {
            // Restart the leg while this drone is absent, so that the frame does not fly on while drones wait for their
            // turn.
            _formation.Begin(_leg, context.Now);
        }

        Proceed(context);
        SendNews(context, NewsBy(report));
    }

    private static double? CostIn(BidDecision bid) => bid.Refusal is null ? bid.Cost : null;

    /// <summary>
    /// The current pricing terms. Peers share no session, so their prices count time from the start of the run.
    /// </summary>
    private RouteTerms TermsNow(AgentContext context, VisitLeg leg) =>
        _drone.Route.TermsNow(context, leg, SimTime.Zero);

    private FormationNews NewsBy(StatusReport report) => _formation.NewsFor(report, _drone.Route.Absence is null);

    private bool IsLegOver(AgentContext context, StatusReport report)
    {
        switch (Leg)
        {
            case VisitLeg visit:
                // Wait one lease first: a drone that has just started, or was not given a point, may not have heard of
                // it yet.
                return context.Now >= SimTime.Max(visit.LastKnown, Contacts.Own.UpSince) + _plan.Options.Lease
                    && !_drone.HasTask
                    && Board.Unfinished.All(task => Flight.LegOf(task).Number != _leg || IsHopeless(task));
            case FormationLeg when _formation.Slots > 0 && _formation.IsOver(context.Now, _drone.HasTask):
                if (NewsBy(report) is { HasArrived: false, Slot: >= 0 })
                {
                    context.Emit(new SlotMissed(_leg, context.Self, Math.Round(report.Error, 1)));
                    _drone.Finish(context, new FlightReason.NotInSlot());
                }

                return true;
            case LandingLeg landing:
                return Board.Find(landing.TaskOf(_number)) is null;
            default:
                return false;
        }
    }

    /// <summary>
    /// Whether every drone that could visit a point has refused it or is silent. A silent drone that returns is still
    /// in this leg, and takes the point then.
    /// </summary>
    private bool IsHopeless(TaskId point) => Board.VacancyOf(point) is not null && Flight.Drones.All(drone =>
        !_plan.CanDo(drone, point) || Contacts.HasRefused(drone, point) || !Contacts.IsLive(drone));

    private void Begin(AgentContext context, int leg)
    {
        _leg = leg;
        _formation.Begin(leg, context.Now);
        if (Leg is not FormationLeg || _drone.Route.Absence is not null)
        {
            Reports.Add(new LegReached(leg, Slots: 0));
        }

        if (Leg is LandingLeg landing)
        {
            Discover(context, landing.TaskOf(_number));
        }
    }

    private void Proceed(AgentContext context)
    {
        // After the last leg, a drone keeps the state in which that leg ended.
        MissionLeg leg = Leg ?? Flight.Legs[^1];
        MissionState state = MissionState.None with
        {
            Version = ++_version,
            Leg = leg.Number,
            Released = Leg?.FirstTask ?? (leg.FirstTask + leg.Tasks),
            Slots = leg is FormationLeg last ? last.Slots : 0,
            Departure = Leg is null ? SimTime.Zero : SimTime.Never,
        };
        if (Leg is FormationLeg formation && !_drone.HasWithdrawn)
        {
            KeepFormation(context, formation);
            state = _formation.Describe(state);
        }
        else if (Leg is VisitLeg visit && !_drone.HasTask && MeetingPlace(visit) is Vec3 place)
        {
            _drone.WaitAt(place);
        }

        Tell(context, state);
    }

    /// <summary>
    /// Updates the formation's slots and departure. A drone whose slot is dropped gives it back, and so bids for the
    /// gap.
    /// </summary>
    private void KeepFormation(AgentContext context, FormationLeg leg)
    {
        if (_drone.Route.Absence is null && _formation.CountSlots())
        {
            Reports.Add(new LegReached(_leg, _formation.Slots));
            for (int slot = 0; slot < leg.Slots; slot++)
            {
                if (slot < _formation.Slots)
                {
                    Discover(context, leg.TaskOf(slot));
                }
                else
                {
                    TakeBack(context, leg.TaskOf(slot), new FlightReason.Unwanted());
                }
            }
        }

        if (!_drone.HasTask && Board.Vacancies.FirstOrDefault(IsWanted) is { } open)
        {
            _drone.QuoteOrWithdraw(context, Board.SpecOf(open.Task));
        }

        if (_formation.Slots > 0 && _formation.TryDepart(context.Now) is bool isComplete)
        {
            Reports.Add(new DepartureSet(_leg, _formation.Departure, isComplete));
        }
    }

    /// <summary>Where a drone without points waits: at the next formation, or above its start if it misses a peer
    /// that may be out of range. Null if it stays, or goes home anyway.</summary>
    private Vec3? MeetingPlace(VisitLeg visit)
    {
        if (!_drone.IsAirborne || visit.EndsAtHome(Flight) || Board.Vacancies.Any(IsWanted))
        {
            return null;
        }

        if (Flight.LegAt(visit.Next) is FormationLeg next)
        {
            return next.Course.At(0).Place(_number < next.Slots
                ? next.Shape.With(next.Slots).Offsets[_number]
                : next.ReservePlace(Flight, next.Slots, _number - next.Slots));
        }

        Vec3 above = Flight.Pads[_number] with { Z = Math.Max(visit.Height, Flight.Pads[_number].Z) };
        return _plan.Settings.HasRange && !Flight.Drones.All(Contacts.IsLive) && Flight.Airspace.IsFree(above)
            ? above
            : null;
    }

    private bool IsWanted(Vacancy vacancy) => Flight.LegOf(vacancy.Task).Number == _leg
        && _plan.CanDo(new AgentId(_number), vacancy.Task) && !Contacts.HasRefused(new AgentId(_number), vacancy.Task);

    /// <summary>
    /// Broadcasts this peer's news periodically, and at once if anything but its distance from the slot has changed.
    /// </summary>
    private void SendNews(AgentContext context, FormationNews news)
    {
        if (_plan.HasFormations && (context.Now >= _nextNews || news with { Error = _sent?.Error ?? 0 } != _sent))
        {
            _sent = news;
            _nextNews = context.Now + NewsEvery;
            context.Broadcast([.. Flight.Drones.Where(drone => drone != context.Self)], news);
        }
    }
}

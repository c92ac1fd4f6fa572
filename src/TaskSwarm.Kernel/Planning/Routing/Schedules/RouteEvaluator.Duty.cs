namespace TaskSwarm.Kernel.Routing.Schedules;

/// <content>
/// The rules for drivers. A new limit on times is checked in <see cref="KeepsLimits"/>, which bids, searches and plans
/// then keep; Routing's DESIGN.md says where its value comes from. The rest of this file finds the
/// times, in three nested steps:
/// <list type="number">
/// <item><see cref="FindTimes"/> tries later departures while a limit is exceeded, and such as cost less.</item>
/// <item><see cref="FindTimesFrom"/> fits in the breaks that fall due after some work, if there are such.</item>
/// <item><see cref="TrySchedule"/> walks the route, places the breaks that have windows, and then leaves as late as
/// that allows.</item>
/// </list>
/// Each attempt overwrites the times of the one before. A trial gives up at the first violation; a full evaluation goes
/// on, so that a late route has times too.
/// </content>
internal sealed partial class RouteEvaluator
{
    /// <summary>A later departure must save the cost of so much time; less may be rounding.</summary>
    private const long LeastSavedMicros = 1_000_000;

    /// <summary>The driving time of the whole shift.</summary>
    public Duration DrivingInShift => Driving + new Duration(Start.Duty?.Driving ?? 0);

    /// <summary>Whether the times that were found last keep the limits of the driver's duty.</summary>
    public bool KeepsLimits()
    {
        if (Spec.Duty is not { } rules)
        {
            return true;
        }

        bool keeps = OnDuty.Micros <= rules.MaxDutyMicros;
        keeps &= DrivingInShift.Micros <= (rules.MaxDrivingMicros ?? DutyRules.Unlimited);
        return keeps;
    }

    /// <summary>The driver's rules with limits that these times keep, for a day that cannot be shortened any more.
    /// </summary>
    public DutyRules ExtendedLimits()
    {
        DutyRules rules = Spec.Duty!;
        return rules with
        {
            MaxDutyMicros = Math.Max(rules.MaxDutyMicros, OnDuty.Micros),
            MaxDrivingMicros = rules.MaxDrivingMicros is long most ? Math.Max(most, DrivingInShift.Micros) : null,
        };
    }

    /// <summary>The stops of the whole shift, if they are limited.</summary>
    public StopCount CountStops()
    {
        var stops = new StopCount(Spec, Start);
        for (int k = 0; _vehicle.HasMaxStops && k < Last; k++)
        {
            if (_visits[k].Charge is null)
            {
                stops.Add(_visits[k].Node.Stop);
            }
        }

        return stops;
    }

    /// <summary>Tries later departures as long as the day is too long. If none helps, the first one counts.</summary>
    /// <returns>Whether all windows, the breaks, the shift and the limits are kept.</returns>
    public bool FindTimes()
    {
        _isByHour = Spec.Roads is { DependsOnTime: true };

        // On tour, the driver can have a break while a ride is held back.
        Instant first = Start.InDepot ? Instant.Max(_vehicle.StartTime, _visits[0].Release) : _vehicle.StartTime;
        Instant earliest = first;
        while (!FindTimesFrom(earliest))
        {
            bool mayHelp = Start is { InDepot: true, Duty: null } && !KeepsLimits();
            Instant later = mayHelp ? NextDepartureAfter(earliest) : Instant.Never;
            if (later == Instant.Never)
            {
                if (!_isTrial && earliest != first)
                {
                    // Restores the times of the first departure.
                    FindTimesFrom(first);
                }

                return false;
            }

            earliest = later;
        }

        if (MaySaveByLeavingLater)
        {
            FindCheapestTimesFrom(earliest);
        }

        return true;
    }

    /// <summary>Whether the vehicle is in its depot, and pays for time that another hour of the day could spare: in a
    /// rush hour, or waiting for a window or in a break.</summary>
    private bool MaySaveByLeavingLater => Start.InDepot && !_isIdle && Spec.Duty is { } rules
        && ((_isByHour && rules.CostPerSecond + rules.CostPerDrivingSecond > 0)
            || (rules.CostPerSecond > 0 && PaidSlack > Duration.Zero));

    /// <summary>Tries the departures after one that keeps all rules, up to the last that keeps the windows. Of equally
    /// cheap ones the first counts.</summary>
    private void FindCheapestTimesFrom(Instant earliest)
    {
        (Instant Departure, long Cost) best = (earliest, Cost);
        Instant last = LatestDepartureWithoutBreaks();
        Instant tried = Departure;
        bool hasTried = false;
        while (tried < last)
        {
            // The last departure is worth a trial if the speeds still change after it.
            Instant next = NextDepartureAfter(tried);
            if (next > last && (!_isByHour || next == Instant.Never))
            {
                break;
            }

            tried = Instant.Min(next, last);
            hasTried = true;
            if (FindTimesFrom(tried) && Cost < best.Cost - Spec.Duty!.CostOf(LeastSavedMicros, LeastSavedMicros))
            {
                best = (tried, Cost);
            }
        }

        if (hasTried)
        {
            FindTimesFrom(best.Departure);
        }
    }

    /// <summary>The breaks do not count, since a later departure places them anew.</summary>
    private Instant LatestDepartureWithoutBreaks()
    {
        Instant leave = _vehicle.ShiftEnd;
        for (int k = Last; k >= 0; k--)
        {
            ref Visit visit = ref _visits[k];
            visit.Latest = visit.Node.LatestBegin(leave - visit.Stay, visit.Stay);
            leave = LatestDepartureFor(k);
        }

        return leave;
    }

    /// <summary>The next departure with which the day may be shorter: on faster roads, after a break, or too late for
    /// one of a stop's windows. Never, if there is none.</summary>
    private Instant NextDepartureAfter(Instant tried)
    {
        DutyRules rules = Spec.Duty!;
        Instant next = Instant.Never;
        Consider(new Instant(Spec.Roads?.NextChange(tried.Micros) ?? long.MaxValue));
        foreach (DriverBreak window in rules.Breaks ?? [])
        {
            Consider(BreakWindow.Of(window).EndBeforeShift);
        }

        Duration busy = Duration.Zero;
        for (int k = 0; k < _count; k++)
        {
            ref Visit visit = ref _visits[k];
            busy += _isByHour ? TripByHour(k, tried + busy) : visit.Trip.Duration;
            IReadOnlyList<TimeWindow> windows = visit.Node.Stop.Site.Windows ?? [];
            for (int w = 0; w < windows.Count - 1; w++)
            {
                // The first departure that misses this window even without waiting.
                Consider(new Instant(windows[w].Due + 1) - busy);
            }

            busy += visit.Stay;
        }

        bool mayFit = _isByHour || busy.Micros <= rules.MaxDutyMicros;
        return mayFit && next < _vehicle.ShiftEnd ? next : Instant.Never;

        void Consider(Instant departure)
        {
            if (departure > tried)
            {
                next = Instant.Min(next, departure);
            }
        }
    }

    /// <summary>When the breaks of a <see cref="BreakRule"/> fall due depends on the departure. So the best departure
    /// without them is tried first, and then earlier ones, by one break, two, four and so on.</summary>
    private bool FindTimesFrom(Instant earliest)
    {
        bool fits = TrySchedule(earliest, rule: null);
        if (Spec.Duty?.BreakAfter is not { } rule || _isIdle || (_isTrial && !fits))
        {
            return fits;
        }

        Instant latest = Departure;
        Duration earlierBy = Duration.Zero;
        while (!TrySchedule(Instant.Max(earliest, latest - earlierBy), rule))
        {
            if (latest - earlierBy <= earliest)
            {
                return false;
            }

            earlierBy = Duration.Max(earlierBy + earlierBy, new Duration(rule.Takes));
        }

        return true;
    }

    private bool TrySchedule(Instant earliest, BreakRule? rule)
    {
        _earliest = earliest;
        _rule = rule;
        _freeInDepot = new Instant(Start.InDepot ? Start.Duty?.Back ?? 0 : 0);
        bool isInTime = Walk(keepsBreaks: false);
        if (_isTrial && rule is null && !(isInTime && Return <= _vehicle.ShiftEnd))
        {
            // Breaks make nothing earlier.
            return false;
        }

        if (Spec.Duty is { LeavesLate: true } rules && !_isIdle)
        {
            // The times matter, except in a trial in which they cost nothing: then any place for each break will do.
            bool needsTimes = !_isTrial || !_vehicle.HasFixedTrips || _vehicle.HasWorkingTimeRules || HasRides;
            isInTime = PlaceBreaks(rules, isInTime, needsTimes);
            if (needsTimes && (isInTime || !_isTrial))
            {
                LeaveLate();
            }
        }

        return isInTime && Return <= _vehicle.ShiftEnd && KeepsLimits();
    }

    /// <summary>Places the breaks one after another, each where it lets the last tour end earliest.</summary>
    /// <param name="rules">The driver's rules.</param>
    /// <param name="isInTime">Whether the route keeps its windows without these breaks.</param>
    /// <param name="needsTimes">If not, the last break is not placed, and only <see cref="Return"/> includes it.
    /// </param>
    /// <returns>Whether all breaks and windows are kept.</returns>
    private bool PlaceBreaks(DutyRules rules, bool isInTime, bool needsTimes)
    {
        IReadOnlyList<DriverBreak> breaks = rules.Breaks ?? [];
        bool hasPlacedAll = true;

        // Place 0 is the depot, which is ruled out once a break lies on tour. There the windows keep the order.
        int firstPlace = 0;
        for (int number = 0; number < breaks.Count; number++)
        {
            if (HasHadBreak(number) || MayFollowTours(rules, number))
            {
                continue;
            }

            BreakWindow window = WindowOf(breaks[number]);
            if (isInTime && TryPlaceBetweenTours(window, number))
            {
                firstPlace = Start.InDepot ? 1 : 0;
                isInTime = Walk(keepsBreaks: true);
                continue;
            }

            bool noBreakFollows = number == breaks.Count - 1 && _rule is null;
            if (noBreakFollows && !needsTimes)
            {
                Return = isInTime
                    ? BestPlaceFor(window, firstPlace, noBreakFollows, goodEnough: _vehicle.ShiftEnd).End
                    : Instant.Never;
                return hasPlacedAll;
            }

            int place = PlaceFor(window, firstPlace, noBreakFollows, isInTime);
            hasPlacedAll &= place >= firstPlace && !_visits[place].HasBreak;
            if (Start.InDepot && place == 0 && window.EndFrom(_freeInDepot) < Instant.Never)
            {
                // In the depot any number of breaks can follow each other, but in order, as RestedBy counts them.
                _freeInDepot = window.EndFrom(_freeInDepot);
            }
            else if (!_visits[place].HasBreak)
            {
                _visits[place].Break = Before(place, window);
                _visits[place].BreakNumber = number;
                firstPlace = Start.InDepot ? 1 : 0;
            }

            isInTime = Walk(keepsBreaks: true);
        }

        return hasPlacedAll && isInTime;
    }

    /// <summary>A driver on tour who was delayed until a break's window is over still takes it.</summary>
    private BreakWindow WindowOf(DriverBreak planned)
    {
        var window = BreakWindow.Of(planned);
        return Start.InDepot ? window : window with { Due = Instant.Max(window.Due, _earliest) };
    }

    /// <summary>The visit before whose trip a break goes, also on a route that is late.</summary>
    private int PlaceFor(BreakWindow window, int firstPlace, bool noBreakFollows, bool isInTime)
    {
        // A break with a window can replace one by the rule, and so put a late route in time.
        if (!isInTime && _rule is null)
        {
            return PlaceOnLateRoute(window);
        }

        (int place, Instant end) = BestPlaceFor(window, firstPlace, noBreakFollows, goodEnough: Return);
        return end < Instant.Never ? place : PlaceOnLateRoute(window);
    }

    /// <summary>Places a break in the depot between two tours, where it is unpaid, if that does not delay the return.
    /// There it can follow another break.</summary>
    private bool TryPlaceBetweenTours(BreakWindow window, int number)
    {
        for (int k = 1; k < _count && _tours > 1 && _rule is null; k++)
        {
            ref Visit visit = ref _visits[k];
            BreakWindow here = Before(k, window);
            Instant over = IsReload(k - 1) ? here.EndFrom(_visits[k].AfterBreak(visit.Free)) : Instant.Never;
            if (over == Instant.Never)
            {
                continue;
            }

            BreakWindow before = visit.Break;
            bool isFirst = !visit.HasBreak;
            visit.Break = default;
            if (ReturnIfFreeAt(k, over) <= Return)
            {
                visit.Break = isFirst ? here : before.Then(here);
                visit.BreakNumber = isFirst ? number : visit.BreakNumber;
                return true;
            }

            visit.Break = before;
        }

        return false;
    }

    /// <summary>A break as it is had before a visit: the first after a tour overlaps the turnaround.</summary>
    private BreakWindow Before(int index, BreakWindow window) =>
        index > 0 && IsReload(index - 1) && !_visits[index].HasBreak && _rule is null
            ? window.During(_visits[index - 1].Stay)
            : window;

    private bool HasHadBreak(int number) => Start.Duty?.HasHad(number) == true;

    /// <summary>Whether a break, and all after it, can wait until the last tour has ended.</summary>
    private bool MayFollowTours(DutyRules rules, int number)
    {
        IReadOnlyList<DriverBreak> breaks = rules.Breaks!;
        Instant latest = _vehicle.ShiftEnd;
        for (int later = breaks.Count - 1; later > number && rules.TakesAllBreaks; later--)
        {
            if (!HasHadBreak(later))
            {
                latest = BreakWindow.Of(breaks[later]).LatestBeginFor(latest);
            }
        }

        return Return <= BreakWindow.Of(breaks[number]).LatestReturn(latest, rules.TakesAllBreaks);
    }

    /// <summary>The visit before whose trip a break lets the last tour end earliest, or early enough, and that end.
    /// </summary>
    private (int Place, Instant End) BestPlaceFor(
        BreakWindow window, int first, bool noBreakFollows, Instant goodEnough)
    {
        (int Place, Instant End) best = (0, Instant.Never);
        for (int k = first; k < _count && best.End > goodEnough; k++)
        {
            ref Visit visit = ref _visits[k];
            BreakWindow here = Before(k, window);
            if (k > 0 && visit.Free > here.Due)
            {
                break;
            }

            // Waiting for the window is no better than serving the next stop meanwhile.
            bool isInDepot = k == 0 && Start.InDepot;
            bool isEarly = noBreakFollows && !isInDepot && k < Last
                && !_visits[k + 1].HasBreak && _visits[k + 1].Free <= window.Ready;
            Instant over = here.EndFrom(isInDepot ? _freeInDepot : visit.Free);
            if (visit.HasBreak || isEarly || over == Instant.Never)
            {
                continue;
            }

            Instant end = ReturnIfFreeAt(k, Instant.Max(over, visit.Free));
            if (end < best.End)
            {
                best = (k, end);
            }
        }

        return best;
    }

    /// <summary>On a route that is late wherever the break is: the last visit before whose trip its window has not
    /// closed, so that it delays the fewest stops.</summary>
    private int PlaceOnLateRoute(BreakWindow window)
    {
        int place = 0;
        for (int k = 0; k < _count && _visits[k].Free <= window.Due; k++)
        {
            if (!_visits[k].HasBreak)
            {
                place = k;
            }
        }

        return place;
    }
}

namespace TaskSwarm.Kernel.Routing.Schedules;

/// <content>
/// The rules for drivers. A new limit on times is checked in <see cref="KeepsLimits"/>, and then applies to bids,
/// searches and plans; Routing's DESIGN.md says where the limit's value comes from. The rest of this file computes the
/// times, in three nested steps:
/// <list type="number">
/// <item><see cref="FindTimes"/> tries later departures if a limit is exceeded, or if they may cost less.</item>
/// <item><see cref="FindTimesFrom"/> adds the breaks of the <see cref="BreakRule"/>, if there is one.</item>
/// <item><see cref="TrySchedule"/> walks the route, places the breaks that have windows, and then leaves as late as
/// that allows.</item>
/// </list>
/// Each attempt overwrites the times of the previous attempt. A trial stops at the first violation; a full evaluation
/// continues, so that a late route has times too.
/// </content>
internal sealed partial class RouteEvaluator
{
    /// <summary>A later departure is chosen only if it saves more than the cost of this much time; a smaller saving may
    /// be rounding.</summary>
    private const long LeastSavedMicros = 1_000_000;

    /// <summary>The driving time of the whole shift.</summary>
    public Duration DrivingInShift => Driving + new Duration(Start.Duty?.Driving ?? 0);

    /// <summary>Whether the most recently computed times keep the limits on duty time and driving time.</summary>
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

    /// <summary>The duty rules with their limits raised to fit the current times, for a shift that cannot be shortened
    /// any more.</summary>
    public DutyRules ExtendedLimits()
    {
        DutyRules rules = Spec.Duty!;
        return rules with
        {
            MaxDutyMicros = Math.Max(rules.MaxDutyMicros, OnDuty.Micros),
            MaxDrivingMicros = rules.MaxDrivingMicros is long most ? Math.Max(most, DrivingInShift.Micros) : null,
        };
    }

    /// <summary>Counts the stops of the whole shift; the route's stops are counted only if the vehicle has a stop
    /// limit.</summary>
    public StopCounter CountStops()
    {
        var stops = new StopCounter(Spec, Start);
        for (int k = 0; _vehicle.HasMaxStops && k < Last; k++)
        {
            if (_visits[k].Charge is null)
            {
                stops.Add(_visits[k].Node.Stop);
            }
        }

        return stops;
    }

    /// <summary>Computes the route's times, trying later departures while a duty limit is exceeded. If no departure
    /// helps, the times of the first departure are kept.</summary>
    /// <returns>Whether all windows, the breaks, the shift and the limits are kept.</returns>
    public bool FindTimes()
    {
        _isByHour = Spec.Roads is { DependsOnTime: true };

        // On tour, the first trip's release does not delay the start: the driver can take a break during that wait.
        Instant first = Start.InDepot ? Instant.Max(Ready, _visits[0].Release) : _vehicle.StartTime;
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

    /// <summary>Whether a later departure from the depot could lower the cost of working or driving time, by avoiding a
    /// rush hour, a wait for a time window, or a break.</summary>
    private bool MaySaveByLeavingLater => Start.InDepot && !_isIdle && Spec.Duty is { } rules
        && ((_isByHour && rules.CostPerSecond + rules.CostPerDrivingSecond > 0)
            || (rules.CostPerSecond > 0 && PaidSlack > Duration.Zero));

    /// <summary>Given a feasible departure, tries later ones up to the last that keeps the time windows, and keeps the
    /// cheapest. Ties go to the earliest departure.</summary>
    private void FindCheapestTimesFrom(Instant earliest)
    {
        (Instant Departure, long Cost) best = (earliest, Cost);
        Instant last = LatestDepartureWithoutBreaks();
        Instant tried = Departure;
        bool hasTried = false;
        while (tried < last)
        {
            // The latest possible departure is tried only if the road speeds still change after it.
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

    /// <summary>The latest departure that keeps all time windows and the shift. Breaks are ignored, since they are
    /// placed again for each departure.</summary>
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

    /// <summary>The next departure time that may shorten the shift: when road speeds change, when a break in the depot
    /// ends, or when one of a stop's several windows is just missed. <see cref="Instant.Never"/> if there is none.
    /// </summary>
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

    /// <summary>Computes the times for departures from <paramref name="earliest"/> on, including the breaks of a
    /// <see cref="BreakRule"/>. These breaks depend on the departure, so the best departure without them is tried
    /// first, then departures earlier by one break's length, two, four and so on.</summary>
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
            // Adding breaks can only delay the route, so a late trial cannot become feasible.
            return false;
        }

        if (Spec.Duty is { LeavesLate: true } rules && !_isIdle)
        {
            // Exact times are needed, except in a trial whose cost and limits do not depend on them: there, any
            // feasible position of each break is enough.
            bool needsTimes = !_isTrial || !_vehicle.HasFixedTrips || _vehicle.HasWorkingTimeRules || HasRides
                || _calendar is not null;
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
    /// <param name="isInTime">Whether the route keeps its time windows without these breaks.</param>
    /// <param name="needsTimes">If false, the last break is not placed, and only <see cref="Return"/> includes it.
    /// </param>
    /// <returns>Whether all breaks and windows are kept.</returns>
    private bool PlaceBreaks(DutyRules rules, bool isInTime, bool needsTimes)
    {
        IReadOnlyList<DriverBreak> breaks = rules.Breaks ?? [];
        bool hasPlacedAll = true;

        // Position 0 is the depot, which is ruled out once a break has been placed on tour. On tour, the breaks'
        // windows keep them in order.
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
                // In the depot, any number of breaks can follow each other, in the order that DutyRules.RestedBy
                // assumes.
                _freeInDepot = window.EndFrom(_freeInDepot);
            }
            else if (!_visits[place].HasBreak)
            {
                _visits[place].Break = WindowBefore(place, window);
                _visits[place].BreakNumber = number;
                firstPlace = Start.InDepot ? 1 : 0;
            }

            isInTime = Walk(keepsBreaks: true);
        }

        return hasPlacedAll && isInTime;
    }

    /// <summary>The time window of a break, extended for a driver on tour who was delayed past its end, so that the
    /// break is still taken.</summary>
    private BreakWindow WindowOf(DriverBreak planned)
    {
        var window = BreakWindow.Of(planned);
        return Start.InDepot ? window : window with { Due = Instant.Max(window.Due, _earliest) };
    }

    /// <summary>Chooses the position of a break, even on a late route: the index of the visit before whose trip the
    /// break is taken.</summary>
    private int PlaceFor(BreakWindow window, int firstPlace, bool noBreakFollows, bool isInTime)
    {
        // Under a BreakRule, a break with a window can replace a break by the rule, and so make a late route punctual.
        if (!isInTime && _rule is null)
        {
            return PlaceOnLateRoute(window);
        }

        (int place, Instant end) = BestPlaceFor(window, firstPlace, noBreakFollows, goodEnough: Return);
        return end < Instant.Never ? place : PlaceOnLateRoute(window);
    }

    /// <summary>Places a break in the depot between two tours, where it is unpaid, if that does not delay the return.
    /// In the depot, the break may directly follow another break.</summary>
    private bool TryPlaceBetweenTours(BreakWindow window, int number)
    {
        for (int k = 1; k < _count && _tours > 1 && _rule is null; k++)
        {
            ref Visit visit = ref _visits[k];
            BreakWindow here = WindowBefore(k, window);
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

    /// <summary>Adapts a break's window to the position before a visit: the first break after a tour overlaps the
    /// turnaround.</summary>
    private BreakWindow WindowBefore(int index, BreakWindow window) =>
        index > 0 && IsReload(index - 1) && !_visits[index].HasBreak && _rule is null
            ? window.During(_visits[index - 1].Stay)
            : window;

    private bool HasHadBreak(int number) => Start.Duty?.HasHad(number) == true;

    /// <summary>Whether a break and all later breaks can be postponed until the last tour has ended.</summary>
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

    /// <summary>The position of a break with which the last tour ends earliest, and that end. The search stops at the
    /// first position that ends by <paramref name="goodEnough"/>.</summary>
    private (int Place, Instant End) BestPlaceFor(
        BreakWindow window, int first, bool noBreakFollows, Instant goodEnough)
    {
        (int Place, Instant End) best = (0, Instant.Never);
        for (int k = first; k < _count && best.End > goodEnough; k++)
        {
            ref Visit visit = ref _visits[k];
            BreakWindow here = WindowBefore(k, window);
            if (k > 0 && visit.Free > here.Due)
            {
                break;
            }

            // Skip a position if the next stop can be served before the break's window opens; waiting here is no
            // better.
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

    /// <summary>The position of a break on a route that is late in any case: the last position at which the break's
    /// window is still open, so that the fewest stops are delayed.</summary>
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

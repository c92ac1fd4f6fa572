namespace TaskSwarm.Kernel.Routing.Schedules;

/// <content>The rules for drivers: their limits, when they leave, and where they have their breaks. A new limit is a
/// property of <see cref="DutyRules"/> and a line in <see cref="KeepsLimits"/>; bids, searches and plans then keep it.
/// If a late vehicle may exceed it, it gets a line in <see cref="ExtendedLimits"/> too.</content>
internal sealed partial class RouteEvaluator
{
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
    public StopCount Stops()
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
    private bool FindTimes()
    {
        _isByHour = Spec.Roads is { DependsOnTime: true };
        Instant earliest = _vehicle.StartTime;
        while (!FindTimesFrom(earliest))
        {
            Instant later = NextDepartureAfter(earliest);
            if (later == Instant.Never)
            {
                return !_isTrial && earliest != _vehicle.StartTime && FindTimesFrom(_vehicle.StartTime);
            }

            earliest = later;
        }

        return true;
    }

    /// <summary>The next departure with which a day that is too long may be shorter: on faster roads, after a break, or
    /// too late for one of a stop's windows. Never, if there is none.</summary>
    private Instant NextDepartureAfter(Instant tried)
    {
        if (Start is not { InDepot: true, Duty: null } || Spec.Duty is not { } rules || KeepsLimits())
        {
            return Instant.Never;
        }

        Instant next = Instant.Never;
        Consider(new Instant(Spec.Roads?.NextChange(tried.Micros) ?? long.MaxValue));
        foreach (DriverBreak rest in rules.Breaks ?? [])
        {
            Consider(BreakWindow.Of(rest).EndBeforeShift);
        }

        Duration busy = Duration.Zero;
        foreach (Visit visit in Visits)
        {
            busy += visit.Trip.Duration;
            IReadOnlyList<TimeWindow> windows = visit.Node.Stop.Site.Windows ?? [];
            for (int w = 0; w < windows.Count - 1; w++)
            {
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
    /// without them is tried first, and then ever earlier ones.</summary>
    private bool FindTimesFrom(Instant earliest)
    {
        bool fits = Schedule(earliest, rule: null);
        if (Spec.Duty?.BreakAfter is not { } rule || _isIdle || (_isTrial && !fits))
        {
            return fits;
        }

        Instant latest = Departure;
        Duration lead = Duration.Zero;
        while (!Schedule(Instant.Max(earliest, latest - lead), rule))
        {
            if (latest - lead <= earliest)
            {
                return false;
            }

            lead = Duration.Max(lead + lead, new Duration(rule.Takes));
        }

        return true;
    }

    private bool Schedule(Instant earliest, BreakRule? rule)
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
            // A trial whose times cost nothing needs only to know that there is a place for each break.
            bool needsTimes = !_isTrial || !_vehicle.HasFixedTrips || _vehicle.HasWorkingTimeRules;
            isInTime = PlaceBreaks(rules, isInTime, needsTimes);
            if (needsTimes && (isInTime || !_isTrial))
            {
                LeaveLate();
            }
        }

        return isInTime && Return <= _vehicle.ShiftEnd && KeepsLimits();
    }

    /// <summary>Places the breaks one after another, each where it lets the last tour end earliest.</summary>
    /// <returns>Whether all breaks and windows are kept.</returns>
    private bool PlaceBreaks(DutyRules rules, bool isInTime, bool needsTimes)
    {
        IReadOnlyList<DriverBreak> breaks = rules.Breaks ?? [];
        bool hasAll = true;
        int first = 0;
        for (int number = 0; number < breaks.Count; number++)
        {
            if (HasHadBreak(number) || MayFollowTours(rules, number))
            {
                continue;
            }

            // A driver who was delayed until the window is over still takes the break.
            var rest = BreakWindow.Of(breaks[number]);
            rest = Start.InDepot ? rest : rest with { Due = Instant.Max(rest.Due, _earliest) };

            bool isLast = number == breaks.Count - 1 && _rule is null;
            bool isOnlyTested = isLast && !needsTimes;
            (int place, Instant end) = isInTime || _rule is not null
                ? BestPlaceFor(rest, first, isLast, goodEnough: isOnlyTested ? _vehicle.ShiftEnd : Return)
                : (0, Instant.Never);
            if (isOnlyTested)
            {
                Return = end;
                return hasAll;
            }

            place = end < Instant.Never ? place : PlaceOnLateRoute(rest);
            ref Visit visit = ref _visits[place];
            hasAll &= place >= first && !visit.HasBreak;
            if (Start.InDepot && place == 0 && rest.EndFrom(_freeInDepot) < Instant.Never)
            {
                // In the depot any number of breaks can follow each other, but in order, as RestedBy counts them.
                _freeInDepot = rest.EndFrom(_freeInDepot);
            }
            else if (!visit.HasBreak)
            {
                visit.Break = rest;
                visit.BreakNumber = number;
                first = Start.InDepot ? 1 : 0;
            }

            isInTime = Walk(keepsBreaks: true);
        }

        return hasAll && isInTime;
    }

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
    private (int Place, Instant End) BestPlaceFor(BreakWindow rest, int first, bool isLast, Instant goodEnough)
    {
        (int Place, Instant End) best = (0, Instant.Never);
        for (int k = first; k < _count && best.End > goodEnough; k++)
        {
            ref Visit visit = ref _visits[k];
            if (k > 0 && visit.Free > rest.Due)
            {
                break;
            }

            // Waiting for the window is no better than serving the next stop meanwhile.
            bool isInDepot = k == 0 && Start.InDepot;
            bool isEarly = isLast && !isInDepot && k < Last
                && !_visits[k + 1].HasBreak && _visits[k + 1].Free <= rest.Ready;
            Instant over = rest.EndFrom(isInDepot ? _freeInDepot : visit.Free);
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

    /// <summary>On a route that is late wherever the break is: the first visit before whose trip its window is open,
    /// or else the last before it closes.</summary>
    private int PlaceOnLateRoute(BreakWindow rest)
    {
        int place = 0;
        for (int k = 0; k < _count && _visits[k].Free <= rest.Due; k++)
        {
            if (_visits[k].HasBreak)
            {
                continue;
            }

            place = k;
            if (_visits[k].Free >= rest.Ready)
            {
                break;
            }
        }

        return place;
    }
}

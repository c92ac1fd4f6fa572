using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Traffic.Driving;
using TaskSwarm.Traffic.Roads;
using TaskSwarm.Traffic.Runs;
using TaskSwarm.Traffic.Signals;

namespace TaskSwarm.Traffic.Agents;

/// <summary>
/// The roads that lead to a crossing, with their vehicles and signals: a part of the environment. It moves the vehicles
/// once a second, reports to drivers and to the signal's controller, and hands vehicles over to adjacent sections.
/// </summary>
internal sealed class RoadsAgent : Agent
{
    /// <summary>Seconds between two counts of the traffic.</summary>
    public const int CountEvery = 60;

    /// <summary>Each second is computed in its middle: what belongs to it has arrived by then, and its results arrive
    /// before it is over.</summary>
    private static readonly SimDuration Middle = SimDuration.FromMillis(500);

    private readonly TrafficPlan _plan;
    private readonly SectionPlan _section;
    private readonly SectionTraffic _traffic;
    private readonly TrafficMeter _meter;
    private readonly SignalLights _lights;

    /// <summary>For each lane ahead the vehicles on it.</summary>
    private readonly int[] _ahead;

    [Transient]
    private readonly DriveLog _log;

    private int _second;
    private int _borders;

    public RoadsAgent(TrafficPlan plan, int crossing)
    {
        _plan = plan;
        _section = plan.Sections[crossing];
        _traffic = new SectionTraffic(_section);
        _meter = new TrafficMeter(_section);
        _log = new DriveLog(_meter);
        _ahead = new int[_section.LaneCount];
        int timeout = plan.ReportEvery is int every ? 20 + (2 * every) : 0;
        _lights = new SignalLights(_section.Crossing, plan.Signals, timeout);
    }

    /// <summary>Whether a fork has changed an incident or a vehicle that is under way.</summary>
    public override bool IsOutdated => IsDarkAt(_second - 1) != _lights.IsDark
        || _traffic.Vehicles.Any(car => car.Type != _plan.TypeOf(car.Number))
        || Enumerable.Range(0, _section.LaneCount).Any(l => IsClosedAt(_second - 1, l) != _traffic.IsClosed(l));

    private IEnumerable<Incident> Incidents => _plan.IncidentsAt[_section.Crossing.Junction.Number];

    public override void OnStart(AgentContext context) => context.Schedule(Middle, StepTag.Instance);

    public override void OnScenarioChanged(AgentContext context)
    {
        foreach (Incident incident in Incidents.Where(i => i.IsOn(_second - 1) && !IsInForce(i)))
        {
            context.Emit(new IncidentNoted(incident.What, IsOver: false));
        }

        foreach (Car car in _traffic.Vehicles)
        {
            car.Type = _plan.TypeOf(car.Number);
        }

        Apply(_second - 1);
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        context.Schedule(1.Seconds(), StepTag.Instance);
        if (_second == _plan.EpisodeSeconds)
        {
            _second = 0;
            _traffic.Clear();
            Array.Clear(_ahead);
        }

        BeginIncidents(context);
        ShowPhase(context);
        _log.Begin(_second);
        _traffic.Step(_lights.IsGreen, _log);
        foreach (Car car in _log.Entered)
        {
            Enter(context, car);
        }

        NotifyDrivers(context);
        SendBorders(context);
        _second++;
        _borders = 0;
        if (!_plan.IsTraining && (_second % CountEvery == 0 || SimTime.FromSeconds(_second) >= _plan.End))
        {
            TrafficCounted counted = _meter.Take();
            context.Emit(counted);
            if (_plan.Information is AgentId information)
            {
                context.Send(information, new TimesMeasured([.. _section.OwnRoads.Select(r => TimeOn(r, counted))]));
            }
        }

        ReportIfComplete(context);
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case SectionBorder border:
                Receive(context, _section.Neighbours.First(n => _plan.Agents.RoadsOf(n.Crossing) == sender), border);
                break;
            case PhaseOrder order:
                _lights.Order(order.Phase, _second);
                break;
            case Departure departure:
                LetWait(context, departure);
                break;
            case DriverChange change:
                Change(change);
                break;
        }
    }

    /// <summary>The time that a road takes at the mean speed of the last minute.</summary>
    private static KeyValuePair<int, double> TimeOn(Road road, TrafficCounted counted)
    {
        RoadCount count = counted.Roads.FirstOrDefault(c => c.Road == road.Number);
        double speed = count.Vehicles > 0 ? Math.Max(0.1, count.Metres / count.Vehicles) : road.Limit;
        return new(road.Number, road.Length / speed);
    }

    private void BeginIncidents(AgentContext context)
    {
        foreach (Incident incident in Incidents)
        {
            bool isOn = incident.IsOn(_second);
            if (isOn != incident.IsOn(_second - 1))
            {
                context.Emit(new IncidentNoted(incident.What, IsOver: !isOn));
                Apply(_second);
            }
        }
    }

    /// <summary>Closes lanes and darkens the signal as the incidents of a second say.</summary>
    private void Apply(int second)
    {
        _lights.IsDark = IsDarkAt(second);
        for (int lane = 0; lane < _section.LaneCount; lane++)
        {
            if (IsClosedAt(second, lane) != _traffic.IsClosed(lane))
            {
                _traffic.Close(lane, !_traffic.IsClosed(lane));
            }
        }
    }

    private bool IsInForce(Incident incident) => incident switch
    {
        Incident.ClosedLane closed => _traffic.IsClosed(_section.LaneOf(closed.Road.Number, closed.Lane)),
        Incident.DarkSignal => _lights.IsDark,
        _ => true,
    };

    private bool IsDarkAt(int second) => Incidents.Any(i => i is Incident.DarkSignal && i.IsOn(second));

    private bool IsClosedAt(int second, int lane) => Incidents.OfType<Incident.ClosedLane>()
        .Any(closed => closed.IsOn(second) && _section.LaneOf(closed.Road.Number, closed.Lane) == lane);

    private void ShowPhase(AgentContext context)
    {
        int shown = _lights.Shown;
        bool isAlone = _lights.IsAlone;
        _lights.Advance(_second);
        if (_lights.Shown != shown)
        {
            context.Emit(new PhaseShown(_lights.Shown));
        }

        if (_lights.IsAlone != isAlone)
        {
            context.Emit(new FixedProgram(_lights.IsAlone));
        }
    }

    /// <summary>Puts a vehicle before a lane of its first road that serves its first turn, an open one if there
    /// is.</summary>
    private void LetWait(AgentContext context, Departure departure)
    {
        int[] lanes = [.. _section.LanesTo(departure.Route[0], departure.Route.Length > 1 ? departure.Route[1] : -1)];
        int[] open = [.. lanes.Where(lane => !IsClosed(_section.Drivables[lane]))];
        if (open.Length > 0)
        {
            lanes = open;
        }

        _traffic.Wait(
            new Car
            {
                Number = departure.Vehicle,
                Type = _plan.TypeOf(departure.Vehicle),
                Route = departure.Route,
                SpeedFactor = departure.SpeedFactor,
            },
            lanes[lanes.Length > 1 ? context.Random.NextInt(lanes.Length) : 0]);
    }

    private void Enter(AgentContext context, Car car)
    {
        car.Path = PathFor(car);
        if (_plan.InformsVehicles || (car.Leg == 0 && !_plan.IsTraining))
        {
            context.Send(_plan.Agents.VehicleOf(car.Number), new RoadEntered(
                car.Leg, car.Place, car.Path < 0 ? -1 : _section.Drivables[car.Path].To));
        }
    }

    /// <summary>The path from a vehicle's lane to its next road: to a lane that serves the turn after, an open one,
    /// with the least change of lanes.</summary>
    private int PathFor(Car car)
    {
        if (car.Leg + 1 >= car.Route.Length)
        {
            return -1;
        }

        int after = car.Leg + 2 < car.Route.Length ? car.Route[car.Leg + 2] : -1;
        (int Path, int Cost) best = (-1, int.MaxValue);
        foreach (int index in _section.Drivables[car.Place].Paths)
        {
            Drivable path = _section.Drivables[index];
            int cost = path.Lane + (after < 0 || path.Onwards.Contains(after) ? 0 : 10_000)
                + (IsClosed(_section.Drivables[path.To]) ? 100 : 0);
            if (path.Movement!.To.Number == car.Route[car.Leg + 1] && cost < best.Cost)
            {
                best = (index, cost);
            }
        }

        return best.Path;
    }

    private bool IsClosed(Drivable lane) => _plan.IsClosed(lane.Road!, lane.Lane, _second);

    /// <summary>A driver can change the way from the road after the next on, since the lane serves one turn.</summary>
    private void Change(DriverChange change)
    {
        for (int lane = 0; lane < _section.OwnLanes; lane++)
        {
            foreach (Car car in _traffic.On(lane))
            {
                if (car.Number == change.Vehicle)
                {
                    car.SpeedFactor = change.SpeedFactor;
                    if (car.Leg + 1 < car.Route.Length && car.Leg + 1 < change.Route.Length
                        && change.Route.AsSpan(0, car.Leg + 2).SequenceEqual(car.Route.AsSpan(0, car.Leg + 2)))
                    {
                        car.Route = change.Route;
                        car.Path = PathFor(car);
                    }

                    return;
                }
            }
        }
    }

    private void NotifyDrivers(AgentContext context)
    {
        if (_plan.IsTraining)
        {
            return;
        }

        foreach ((int vehicle, DriveEnded drive) in _log.Drives)
        {
            context.Send(_plan.Agents.VehicleOf(vehicle), drive);
        }

        foreach (Car car in _log.Left)
        {
            context.Send(_plan.Agents.VehicleOf(car.Number), new TripEnded(_second, car.Log));
        }
    }

    private void SendBorders(AgentContext context)
    {
        foreach (AdjacentSection neighbour in _section.Neighbours)
        {
            foreach (int lane in neighbour.Exits)
            {
                _ahead[lane] = 0;
            }

            ImmutableArray<PassedCar> passed = [];
            foreach (Car car in _log.Passed)
            {
                if (neighbour.Exits.IndexOf(car.Place) is int place and >= 0)
                {
                    _ahead[car.Place]++;
                    passed = passed.Add(PassedCar.Of(car, place));
                }
            }

            bool isEmpty = true;
            foreach (int lane in neighbour.Entrances)
            {
                isEmpty &= !_traffic.TailOf(lane).IsThere;
            }

            context.Send(_plan.Agents.RoadsOf(neighbour.Crossing), new SectionBorder(
                _second, passed, isEmpty ? [] : [.. neighbour.Entrances.Select(_traffic.TailOf)]));
        }
    }

    private void Receive(AgentContext context, AdjacentSection neighbour, in SectionBorder border)
    {
        for (int i = 0; i < neighbour.Exits.Length; i++)
        {
            // A vehicle that has just driven there is the last one, and the neighbour does not know it yet.
            LaneTail tail = border.Tails.Length > 0 ? border.Tails[i] : LaneTail.None;
            int lane = neighbour.Exits[i];
            if (_ahead[lane] == 0)
            {
                _traffic.SetTail(lane, tail, _plan.TypeOf(tail.Vehicle));
            }

            _ahead[lane] += tail.Count;
        }

        foreach (PassedCar passed in border.Cars)
        {
            var car = passed.ToCar(_plan.TypeOf(passed.Vehicle), border.Second);
            _traffic.Add(car, neighbour.Entrances[passed.Lane]);
            Enter(context, car);
        }

        _borders++;
        ReportIfComplete(context);
    }

    /// <summary>Reports to the controller once all neighbours have sent their borders of the last second.</summary>
    private void ReportIfComplete(AgentContext context)
    {
        if (_plan.ReportEvery is not int every || _borders < _section.Neighbours.Count || _second % every != 0)
        {
            return;
        }

        double factor = _plan.DetectorFactor(_section.Crossing.Junction.Number, _second);
        int[] vehicles = new int[_section.LaneCount];
        for (int lane = 0; lane < vehicles.Length; lane++)
        {
            vehicles[lane] = lane >= _section.OwnLanes ? _ahead[lane] : (int)(_traffic.On(lane).Count * factor);
        }

        int[] queued = [.. Enumerable.Range(0, _section.Incoming).Select(l => (int)(_traffic.QueueOn(l) * factor))];
        int[] room =
            [.. Enumerable.Range(_section.Incoming, _section.LaneCount - _section.Incoming).Select(_traffic.RoomOn)];
        int[] near = [.. Enumerable.Range(0, _section.Incoming).Select(SecondsToLine)];
        context.Send(_plan.Agents.SignalOf(_section.Crossing.Junction.Number), new TrafficReport(
            _second - 1, _lights.Shown, [.. vehicles], [.. queued], [.. room], [.. near]));
    }

    private int SecondsToLine(int lane) => _traffic.On(lane) is [{ IsObstacle: false } first, ..]
        ? (int)((_section.Drivables[lane].Length - first.Metres) / Math.Max(1, first.Speed))
        : -1;

    /// <summary>The only timer of roads, and of drivers.</summary>
    internal sealed record StepTag : IMessage
    {
        public static readonly StepTag Instance = new();
    }
}

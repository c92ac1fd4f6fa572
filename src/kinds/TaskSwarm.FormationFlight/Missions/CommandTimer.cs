using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>Finds when the <c>commands</c> of a mission were due for each drone. The holder of each slot gets a command
/// once, when the formation passes its waypoint, or when the holder is in its place if that is later. A drone that
/// joins on the way, or has a fresh battery and so a new plan, first gets the settings that are in force. In a show,
/// a drone has the commands of its path, as far as it has flown.</summary>
internal sealed class CommandTimer(FlightPlan plan)
{
    /// <summary>A drone is in its place within this distance of its slot, m.</summary>
    private const double InPlace = 0.3;

    /// <summary>Within this distance, m, plus its GPS error, it is in its place once it comes no nearer.</summary>
    private const double Near = 5;

    private readonly List<AutopilotCommand> _due = [];
    private readonly Carrier[] _drones = [.. plan.Drones.Select(drone => new Carrier(drone))];
    private readonly WaypointPassages?[] _passages = new WaypointPassages?[plan.Legs.Count];

    /// <summary>How many of a leg's commands the holders of a slot have got.</summary>
    private readonly Dictionary<(int Leg, int Slot), int> _given = [];

    /// <summary>What a mission, or the plans of a show, add to exported plans.</summary>
    public static AutopilotItems ItemsOf(FlightPlan plan, MissionSection? mission)
    {
        IReadOnlyList<TimedPath> paths = plan.Show?.Paths ?? [];
        bool hasCommands = plan.Legs.Any(leg => leg.Commands.Count > 0) || paths.Any(path => path.Commands.Count > 0);
        return new AutopilotItems(
            drone => mission?.Rally ?? paths.ElementAtOrDefault(drone.Index)?.Rally ?? [],
            drone => paths.ElementAtOrDefault(drone.Index)?.OwnFence ?? [],
            events => hasCommands ? new CommandTimer(plan).Read(events) : []);
    }

    /// <summary>What a command sets until another replaces it, by the numbers of MAV_CMD; null if it acts only once.
    /// </summary>
    private static Setting? SettingOf(CommandSection command) => command.Command switch
    {
        206 or 214 or 2001 => Setting.Trigger,
        2000 when command.Params is [_, > 0] or [_, > 0, 0, ..] => Setting.Trigger,
        195 or 196 or 197 or 201 => Setting.RegionOfInterest,
        205 or 1000 => Setting.Gimbal,
        530 => Setting.Mode,
        531 => Setting.Zoom,
        2500 or 2501 => Setting.Video,
        _ => null,
    };

    private List<AutopilotCommand> Read(IEnumerable<EventRecord> events)
    {
        foreach (EventRecord record in events)
        {
            double seconds = record.Time.Seconds;
            switch (record.Event)
            {
                case LegBegan began:
                    Begin(plan.Legs[began.Leg], seconds);
                    break;
                case DroneSampled { Slot: >= 0 } when plan.Show is not null:
                    _drones[record.Agent.Index].Seconds = seconds;
                    break;
                case DroneSampled sample:
                    Follow(_drones[record.Agent.Index], seconds, sample);
                    break;
                case BatteryRenewed:
                    _drones[record.Agent.Index].Settings.Clear();
                    break;
                case DroneLanded when _drones[record.Agent.Index] is { Landing: { } landing } drone:
                    Give(drone, landing.Commands, seconds);
                    drone.Landing = null;
                    break;
            }
        }

        foreach (Carrier drone in _drones)
        {
            LeaveSlot(drone);

            // A path may end between the last sample and the end of the run.
            double flown = drone.Seconds + plan.Control.Sample.Seconds;
            IEnumerable<CommandSection> timed = plan.Show?.Paths[drone.Id.Index].Commands ?? [];
            Give(drone, timed.Where(command => command.After.Seconds <= flown), arrival: 0);
        }

        return _due;
    }

    private void Begin(MissionLeg leg, double seconds)
    {
        foreach (Carrier drone in plan.DronesOf(leg).Select(id => _drones[id.Index]))
        {
            if (leg is LandingLeg landing)
            {
                drone.Landing = landing;
            }
            else
            {
                Give(drone, leg.Commands.Where(command => command.Waypoint == 0), seconds);
            }
        }
    }

    private void Follow(Carrier drone, double seconds, DroneSampled sample)
    {
        if (drone.Last is { } held && (held.Leg, held.Slot) != (sample.Leg, sample.Slot))
        {
            LeaveSlot(drone);
        }

        if (sample.Slot < 0 || plan.LegAt(sample.Leg) is not FormationLeg leg)
        {
            return;
        }

        WaypointPassages passages = _passages[leg.Number] ??= new WaypointPassages(leg);
        if (drone.Last is null)
        {
            passages.Resume(sample.Slot, seconds, sample.Target);
        }

        passages.Follow(
            sample.Slot, (drone.Last is null ? seconds : drone.Seconds, (drone.Last ?? sample).Target),
            (seconds, sample.Target));
        if (drone.InPlaceSince is null && IsInPlace(drone.Last, sample))
        {
            drone.InPlaceSince = seconds;
            CatchUp(drone, leg, sample.Slot, seconds);
        }

        drone.Step = (drone.Last ?? sample).Target.DistanceTo(sample.Target);
        drone.Last = sample;
        drone.Seconds = seconds;
        GivePassed(drone, sample);
    }

    private bool IsInPlace(DroneSampled? before, DroneSampled sample)
    {
        const double NoiseBound = 3;
        double off = sample.Position.DistanceTo(sample.Target);
        return off <= InPlace * plan.Scale || (off <= (Near * plan.Scale) + (NoiseBound * plan.Gps.Noise)
            && off >= before?.Position.DistanceTo(before.Target) && plan.Airspace.HeightAboveRest(sample.Position) > 0);
    }

    private void LeaveSlot(Carrier drone)
    {
        if (drone.Last is { } last)
        {
            _passages[last.Leg]!.Finish(last.Slot, drone.Seconds, last.Target, drone.Step + plan.Control.Tolerance);
            drone.InPlaceSince ??= last.Position.DistanceTo(last.Target) <= Near * plan.Scale ? drone.Seconds : null;
            GivePassed(drone, last);
        }

        drone.Last = null;
        drone.InPlaceSince = null;
    }

    /// <summary>Gives a drone the settings that it lacks of those from before its arrival.</summary>
    private void CatchUp(Carrier drone, FormationLeg leg, int slot, double seconds)
    {
        IEnumerable<CommandSection> inForce = plan.LegsOf(drone.Id.Index).TakeWhile(other => other.Number < leg.Number)
            .SelectMany(other => other.Commands).Concat(leg.Commands.Take(GivenIn(leg, slot)))
            .Where(command => SettingOf(command) is not null).Reverse().DistinctBy(SettingOf).Reverse();
        CommandSection[] lacking =
            [.. inForce.Where(command => drone.Settings.GetValueOrDefault(SettingOf(command)!.Value) != command)];
        foreach (CommandSection command in lacking)
        {
            Add(drone, command, seconds);
        }
    }

    private int GivenIn(MissionLeg leg, int slot) => _given.TryGetValue((leg.Number, slot), out int given)
        ? given
        : leg.Commands.TakeWhile(command => command.Waypoint == 0).Count();

    private void GivePassed(Carrier drone, DroneSampled sample)
    {
        if (drone.InPlaceSince is not double since)
        {
            return;
        }

        MissionLeg leg = plan.Legs[sample.Leg];
        IReadOnlyList<double> passed = _passages[leg.Number]!.Times;
        int next = GivenIn(leg, sample.Slot);
        for (; next < leg.Commands.Count && leg.Commands[next].Waypoint <= passed.Count; next++)
        {
            CommandSection command = leg.Commands[next];
            Give(drone, [command], Math.Max(since, passed[command.Waypoint - 1]));
        }

        _given[(leg.Number, sample.Slot)] = next;
    }

    private void Give(Carrier drone, IEnumerable<CommandSection> commands, double arrival)
    {
        foreach (CommandSection command in commands)
        {
            Add(drone, command, arrival + command.After.Seconds);
        }
    }

    private void Add(Carrier drone, CommandSection command, double seconds)
    {
        double?[] parameters =
        [
            .. Enumerable.Range(0, CommandSection.Size)
                .Select(i => command.Unset.Contains(i + 1) ? (double?)null : command.Params.ElementAtOrDefault(i)),
        ];
        _due.Add(new AutopilotCommand(drone.Id, seconds, command.Command, parameters, command.At));
        if (SettingOf(command) is Setting setting)
        {
            drone.Settings[setting] = command;
        }
    }

    private enum Setting
    {
        Trigger,
        RegionOfInterest,
        Gimbal,
        Mode,
        Zoom,
        Video,
    }

    /// <summary>What is known of a drone so far.</summary>
    private sealed class Carrier(AgentId id)
    {
        public AgentId Id => id;

        /// <summary>The last command for each setting in its present plan.</summary>
        public Dictionary<Setting, CommandSection> Settings { get; } = [];

        /// <summary>Its last sample; null if it had no slot then.</summary>
        public DroneSampled? Last { get; set; }

        /// <summary>The time of its last sample with a slot, s.</summary>
        public double Seconds { get; set; }

        /// <summary>How far its slot had moved since the sample before, m.</summary>
        public double Step { get; set; }

        public double? InPlaceSince { get; set; }

        /// <summary>The landing that it has begun and not ended.</summary>
        public LandingLeg? Landing { get; set; }
    }
}

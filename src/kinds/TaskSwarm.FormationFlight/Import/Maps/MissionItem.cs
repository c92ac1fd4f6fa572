using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.FormationFlight.Import.Maps;

/// <summary>The commands of MAVLink missions (MAV_CMD) that shape a flight.</summary>
internal enum MavCommand
{
    Waypoint = 16,
    LoiterUnlimited = 17,
    LoiterTurns = 18,
    LoiterTime = 19,
    ReturnToLaunch = 20,
    Land = 21,
    Takeoff = 22,
    LoiterToAltitude = 31,
    ArcWaypoint = 36,
    SplineWaypoint = 82,
    VtolTakeoff = 84,
    VtolLand = 85,
    Delay = 93,
    PlacePayload = 94,
    Jump = 177,
    ChangeSpeed = 178,
    InclusionVertex = 5001,
    ExclusionVertex = 5002,
    InclusionCircle = 5003,
    ExclusionCircle = 5004,
}

/// <summary>An item of a MAVLink mission.</summary>
/// <param name="Number">The number by which jumps and reports name it; -1 if it has none.</param>
/// <param name="Command">What it does.</param>
/// <param name="Frame">What its place is measured from (MAV_FRAME).</param>
/// <param name="Parameters">Its seven parameters, 0 where the file has none; the last three are latitude, longitude and
/// altitude.</param>
/// <param name="Error">Makes the exception for an error in this item, given a description of what was expected.</param>
internal sealed record MissionItem(
    int Number, MavCommand Command, int Frame, IReadOnlyList<double> Parameters,
    Func<string, InputException> Error)
{
    /// <summary>The frame of altitudes above sea level.</summary>
    public const int Global = 0;

    /// <summary>The frame of altitudes above the launch point.</summary>
    public const int Relative = 3;

    public const int AboveTerrain = 10;

    /// <summary>The value of the second parameter with which a speed change restores the vehicle's default speed.
    /// </summary>
    public const double UsualSpeed = -2;

    /// <summary>The command of a rally point, which is no step of the mission.</summary>
    public const MavCommand RallyPoint = (MavCommand)5100;

    /// <summary>The parameters that are NaN in the file, counted from 1.</summary>
    public IReadOnlyList<int> Unset { get; init; } = [];

    /// <summary>Whether a vehicle that is higher keeps its height.</summary>
    public bool OnlyClimbs { get; init; }

    /// <summary>Whether the vehicle comes to rest at its place even without a wait.</summary>
    public bool MustStop { get; init; }

    /// <summary>How high its place is above the ground there, m; null if the file does not say.</summary>
    public double? Clearance { get; init; }

    /// <summary>The value that replaces an altitude of zero. In MAVLink, zero means the vehicle's present altitude,
    /// which is represented by NaN.</summary>
    private double Zero { get; init; } = double.NaN;

    /// <summary>Whether the item has a place: one to fly to, or a part of a fence.</summary>
    public bool HasPlace => Enum.IsDefined(Command) && Command is not (
        MavCommand.ReturnToLaunch or MavCommand.Delay or MavCommand.Jump or MavCommand.ChangeSpeed);

    public bool IsFence => Command is >= MavCommand.InclusionVertex and <= MavCommand.ExclusionCircle;

    /// <summary>Whether the item has a latitude and longitude. Two zeros mean the vehicle's present position.</summary>
    public bool HasDegrees => HasPlace && (Parameters[4] != 0 || Parameters[5] != 0);

    public bool FollowsTerrain => Frame is AboveTerrain or 11;

    /// <summary>Whether the command would change an autopilot's flight: navigation commands, and those that change
    /// altitude, mode or home, or that pause, reposition, end the flight, jump to a tag, or hand over to a script.
    /// </summary>
    public bool ShapesFlight =>
        (int)Command is < 100 or 113 or 176 or 179 or 185 or 186 or 190 or 192 or 193 or 601 or 42_702 or 42_703;

    /// <summary>Whether the command is not simulated, but kept for exported plans, as those for cameras are.</summary>
    public bool IsKept => !Enum.IsDefined(Command) && !ShapesFlight && (int)Command is not 5000 and <= ushort.MaxValue;

    /// <summary>Whether the command points the camera at a place: DO_SET_ROI_LOCATION or DO_SET_ROI.</summary>
    public bool PointsAtPlace => (int)Command is 195 or 201 && (Parameters[4] != 0 || Parameters[5] != 0);

    /// <summary>The <see cref="Place"/> of an item that is not flown to, whose altitude of zero means zero.</summary>
    public GeoPlace FixedPlace => (this with { Zero = 0 }).Place;

    public GeoPlace Place =>
        Math.Abs(Parameters[4]) > GeoPlace.MaxLatitude || Math.Abs(Parameters[5]) > 180
        || Math.Abs(Parameters[6]) > GeoPlace.MaxHeight
            ? throw Error("a latitude within 85 degrees, a longitude within 180 and an altitude in metres")
            : new GeoPlace(
                new GeoPoint(Parameters[4], Parameters[5]), Parameters[6] == 0 ? Zero : Parameters[6],
                Frame switch
                {
                    Global or 5 => HeightDatum.SeaLevel,
                    2 or Relative or 6 or AboveTerrain or 11 => HeightDatum.Ground,
                    _ => throw Error("a global frame: 0 above sea level, 3 above home or 10 above terrain"),
                });

    /// <summary>A waypoint of another format than MAVLink's, with its height (m) and its wait (s).</summary>
    public static MissionItem Waypoint(
        int number, int frame, GeoPoint at, double height, double wait, Func<string, InputException> error) =>
        new(number, MavCommand.Waypoint, frame, [wait, 0, 0, 0, at.Latitude, at.Longitude, height], error) { Zero = 0 };

    /// <summary>A follow-up command with this item's number, to be carried out at the vehicle's present position.
    /// </summary>
    public MissionItem Then(MavCommand command, double second = 0, double height = 0) =>
        new(Number, command, Relative, [0, second, 0, 0, 0, 0, height], Error);

    public MissionItem TakePhoto() => Payload(2000, 0, 0, 1);

    /// <summary>Takes a photo every so many seconds, until <see cref="StopPhotos"/>.</summary>
    public MissionItem PhotosByTime(double seconds) => Payload(2000, 0, seconds);

    public MissionItem StopPhotos() => Payload(2001);

    /// <summary>Takes a photo now and then every so many metres; 0 ends that.</summary>
    public MissionItem PhotosByDistance(double metres) => Payload(206, metres, 0, metres > 0 ? 1 : 0);

    public MissionItem StartVideo() => Payload(2500);

    public MissionItem StopVideo() => Payload(2501);

    /// <summary>Tilts the gimbal to an angle above the horizon, in degrees.</summary>
    public MissionItem Tilt(double pitch) => Payload(205, pitch, 0, 0, 0, 0, 0, 2);

    public MissionItem AtSpeed(double? speed) => Then(MavCommand.ChangeSpeed, speed > 0 ? speed.Value : UsualSpeed);

    public MissionItem Climb(double height) => Then(MavCommand.Takeoff, height: height) with { OnlyClimbs = true };

    /// <summary>A follow-up command for the payload, by its number in MAV_CMD and its first parameters.</summary>
    private MissionItem Payload(int command, params double[] first) =>
        new(Number, (MavCommand)command, Relative, [.. first, .. new double[Parameters.Count - first.Length]], Error);
}

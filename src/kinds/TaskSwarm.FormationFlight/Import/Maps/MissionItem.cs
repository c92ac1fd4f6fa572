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
/// <param name="Number">The number by which a jump names it.</param>
/// <param name="Command">What it does.</param>
/// <param name="Frame">What its place is measured from (MAV_FRAME).</param>
/// <param name="Parameters">Its seven parameters, 0 where the file has none; the last three are latitude, longitude and
/// altitude.</param>
/// <param name="Error">Makes an error at the item from what was expected.</param>
internal sealed record MissionItem(
    int Number, MavCommand Command, int Frame, IReadOnlyList<double> Parameters,
    Func<string, InputException> Error)
{
    /// <summary>The frame of altitudes above sea level.</summary>
    public const int Global = 0;

    /// <summary>The frame of altitudes above the launch point.</summary>
    public const int Relative = 3;

    /// <summary>Whether it is flown to, or is a part of a fence.</summary>
    public bool HasPlace => Enum.IsDefined(Command) && Command is not (
        MavCommand.ReturnToLaunch or MavCommand.Delay or MavCommand.Jump or MavCommand.ChangeSpeed);

    public bool IsFence => Command is >= MavCommand.InclusionVertex and <= MavCommand.ExclusionCircle;

    /// <summary>Whether it has degrees: two zeros mean wherever the vehicle is.</summary>
    public bool HasDegrees => HasPlace && (Parameters[4] != 0 || Parameters[5] != 0);

    public bool FollowsTerrain => Frame is 10 or 11;

    /// <summary>Its place. An altitude of zero means that of the vehicle, and becomes NaN.</summary>
    public GeoPlace Place =>
        Math.Abs(Parameters[4]) > GeoPlace.MaxLatitude || Math.Abs(Parameters[5]) > 180
        || Math.Abs(Parameters[6]) > GeoPlace.MaxHeight
            ? throw Error("a latitude within 85 degrees, a longitude within 180 and an altitude in metres")
            : new GeoPlace(
                new GeoPoint(Parameters[4], Parameters[5]), Parameters[6] == 0 ? double.NaN : Parameters[6],
                Frame switch
                {
                    Global or 5 => HeightDatum.SeaLevel,
                    2 or Relative or 6 or 10 or 11 => HeightDatum.Ground,
                    _ => throw Error("a global frame: 0 above sea level, 3 above home or 10 above terrain"),
                });
}

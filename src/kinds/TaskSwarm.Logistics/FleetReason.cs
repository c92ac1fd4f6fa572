using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Logistics;

/// <summary>Why a vehicle refuses an order or gives it back, which constraint it does not meet, and why a dispatcher
/// moves or closes an order.</summary>
internal closed record FleetReason : ReasonData
{
    public sealed record Retired : FleetReason;

    public sealed record Busy : FleetReason;

    public sealed record Pinned : FleetReason;

    public sealed record TooSmall : FleetReason;

    public sealed record Full : FleetReason;

    public sealed record Unskilled : FleetReason;

    public sealed record NoRoad : FleetReason;

    public sealed record NoTimeOrRange : FleetReason;

    public sealed record WithoutDispatcher : FleetReason;

    public sealed record FoundNoLoad : FleetReason;

    public sealed record DispatcherUnheard : FleetReason;

    public sealed record Unavailable : FleetReason;

    public sealed record SearchedInVain : FleetReason;

    public sealed record KeepsRoute : FleetReason;

    public sealed record LacksSkills(string Names) : FleetReason;

    public sealed record LoadTooLarge : FleetReason;

    public sealed record OnTour : FleetReason;

    public sealed record NoRoundTrip : FleetReason;

    public sealed record RideTooLong(SimDuration Limit) : FleetReason;

    public sealed record NoTurn(string Place) : FleetReason;

    public sealed record TourTooLong(double RangeKm, double TourKm, bool DependsOnLoad) : FleetReason;

    public sealed record NoRoomBesideLoads : FleetReason;

    public sealed record OtherGoodsAboard : FleetReason;

    public sealed record NotWorthServing : FleetReason;

    public sealed record StopLimit(int Stops) : FleetReason;

    public sealed record DutyTooLong : FleetReason;

    public sealed record DriveTooLong : FleetReason;

    public sealed record NoTimeForBreak : FleetReason;

    public sealed record NeitherRangeNorRoom : FleetReason;

    public sealed record TooLate : FleetReason;

    public sealed record TooLateBesideStops : FleetReason;

    public sealed record FitsNoRoute : FleetReason;

    public sealed record Displaced : FleetReason;

    public sealed record NotInPlan : FleetReason;

    public sealed record LoadElsewhere : FleetReason;

    [FormerSentence("another has the load")]
    public sealed record LoadTaken : FleetReason;

    public sealed record LoadBeingTaken : FleetReason;

    public sealed record Traded : FleetReason;

    public sealed record BreakdownReported : FleetReason;

    public sealed record PassedOn(string District, string Vehicle, bool HasLoad) : FleetReason;

    public sealed record VehicleBack : FleetReason;

    /// <summary>A kept plan has lost the vehicle.</summary>
    public sealed record VehicleDropped : FleetReason;

    public override FormattableString Words => this switch
    {
        Retired => $"retired",
        Busy => $"busy",
        Pinned => $"pinned",
        TooSmall => $"too small",
        Full => $"no capacity left",
        Unskilled => $"lacks a skill",
        NoRoad => $"no road",
        NoTimeOrRange => $"no time or range left",
        WithoutDispatcher => $"without dispatcher",
        FoundNoLoad => $"found no load there",
        DispatcherUnheard => $"does not hear its dispatcher",
        Unavailable => $"is broken down, about to leave, or in a re-auction",
        SearchedInVain => $"has looked for the load there in vain",
        KeepsRoute => $"keeps the route of the plan",
        LacksSkills c => $"lacks {c.Names}",
        LoadTooLarge => $"cannot carry so much",
        OnTour => $"is on tour, and is loaded only between two tours",
        NoRoundTrip => $"has no road there and back",
        NoTurn c => $"cannot get a turn at {c.Place} in time",
        RideTooLong c => $"cannot keep the ride within {c.Limit.InWords()}",
        TourTooLong { DependsOnLoad: true } c =>
            $"has a range of {c.RangeKm:0.#} km empty, and less with a load, but the tour would be {c.TourKm:0.#} km",
        TourTooLong c => $"has a range of {c.RangeKm:0.#} km, but the tour would be {c.TourKm:0.#} km",
        NoRoomBesideLoads => $"has no room left beside its other loads",
        NotWorthServing => $"no route can take it for less than its costIfUnserved",
        OtherGoodsAboard => $"carries goods from which it must be kept apart",
        StopLimit c => $"has reached its stop limit of {c.Stops} for the shift",
        DutyTooLong => $"would be on duty for too long",
        DriveTooLong => $"would drive for too long",
        NoTimeForBreak => $"would have no time for its break",
        NeitherRangeNorRoom => $"has neither the range nor the room",
        TooLate => $"cannot be there in time",
        TooLateBesideStops => $"cannot be there in time beside its other stops",
        FitsNoRoute => $"no route has room",
        Displaced => $"more important work comes first",
        NotInPlan => $"it is not in the plan",
        LoadElsewhere => $"its load was reported elsewhere",
        LoadTaken => $"another vehicle has the load",
        LoadBeingTaken => $"another vehicle is taking its load",
        Traded => $"passed on in a re-auction",
        BreakdownReported => $"reported",
        PassedOn c =>
            $"passed on to {c.District}, whose {c.Vehicle} {(c.HasLoad ? "is back with the load" : "wins")}",
        VehicleBack => $"its vehicle is back",
        VehicleDropped => $"dropped",
    };
}

using Shouldly;
using TaskSwarm.Streets;
using Xunit;

namespace TaskSwarm.Tests.Streets;

/// <summary>What conditional tags mean for a lorry of 12 t.</summary>
public sealed class ConditionTests
{
    private static readonly StreetProfile Lorry = StreetProfile.Of("lorry")!;

    [Theory]
    [InlineData("maxweightrating=7.5,maxweightrating:conditional=none @ destination")]
    [InlineData("maxweightrating:hgv=7.5,maxweightrating:hgv:conditional=none @ (delivery)")]
    [InlineData("maxweight=7.5,maxweight:conditional=none @ (agricultural; delivery)")]
    [InlineData("maxweight=7.5,maxweight:conditional=none @ psv;destination")]
    [InlineData("maxweight=7.5,maxweight:conditional=none @ psv; none @ delivery")]
    [InlineData("hgv=no,hgv:conditional=yes @ delivery")]
    [InlineData("hgv:conditional=delivery @ (weight>7.5)")]
    [InlineData("hgv:conditional=no @ (weight>=12); yes @ destination")]
    public void An_exemption_opens_a_street_for_its_own_stops(string tags) =>
        Lorry.UseOf(Street(tags))!.Access.ShouldBe(StreetAccess.Destination);

    [Theory]
    [InlineData("maxweight=7.5,maxweight:conditional=none @ agricultural")]
    [InlineData("maxweight=7.5,maxweight:conditional=none @ (delivery AND winter)")]
    [InlineData("maxweight=10,maxweightrating=7.5,maxweightrating:conditional=none @ destination")]
    public void An_exemption_for_others_or_from_another_limit_leaves_it_closed(string tags) =>
        Lorry.UseOf(Street(tags)).ShouldBeNull();

    [Theory]
    [InlineData("hgv:conditional=no @ (22:00-06:00)", true)]
    [InlineData("access:conditional=no @ (length>10)", true)]
    [InlineData("maxweight:conditional=7.5 @ wet", true)]
    [InlineData("hgv:conditional=not at night", true)]
    [InlineData("hgv:conditional=no @ (weight>16 AND 22:00-06:00)", false)]
    [InlineData("bicycle:conditional=no @ (10:00-18:00)", false)]
    public void A_restriction_that_plans_do_not_follow_is_known_if_it_could_apply(string tag, bool couldApply) =>
        Lorry.UseOf(Street(tag))!.Unplanned.ShouldBe(couldApply ? tag : null);

    [Theory]
    [InlineData("hgv:conditional=no @ (weight>7.5)")]
    [InlineData("maxweightrating:goods=7.5")]
    public void The_map_of_an_earlier_run_keeps_its_rules(string tags)
    {
        byte[] stored = new StreetMap([], [], [], []) { ReadsConditions = false }.Pack();

        Lorry.On(StreetMap.Unpack(stored)).UseOf(Street(tags))!.Access.ShouldBe(StreetAccess.Yes);
    }

    private static OsmTags Street(string tags) => new($"highway=residential,{tags}".Replace(',', '\n'));
}

using Shouldly;
using TaskSwarm.Kernel.World;
using TaskSwarm.Maps;
using TaskSwarm.Streets.Addresses;
using Xunit;

namespace TaskSwarm.Tests.Streets;

public sealed class AddressTests : StreetTest
{
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("Mühlenstraße 12, 1111 Westdorf", 120, 20)]
    [InlineData("MÜHLENSTRASSE 12 WESTDORF", 120, 20)]
    [InlineData("muehlenstr. 12, 1111", 120, 20)]
    [InlineData("Muhlen-Str.12, Westdorf", 120, 20)]
    [InlineData("12 Mühlenstraße", 120, 20)]
    [InlineData("Bakery Ltd, Mühlenstraße Nr. 12, 2nd floor, D-1111 Westdorf, Germany", 120, 20)]
    [InlineData("1111 Westdorf, Mühlenstraße 12", 120, 20)]
    [InlineData("Mühlenstraße 12, Wesdorf", 120, 20)]
    [InlineData("Mühlenstraße 12 A", 160, 20)]
    [InlineData("Mühlenstraße 12a", 160, 20)]
    [InlineData("Mühlenstraße nº 12 / A", 160, 20)]
    [InlineData("Mühlenstraße 12 A 9", 160, 20)]
    [InlineData("Mühlenstraße 12 a. d. Kirche, Westdorf", 120, 20)]
    [InlineData("Ostdorf Bau GmbH, Flat 22, 12 Mühlenstraße", 120, 20)]
    [InlineData("Via Garibaldi 10a", 4000, 20)]
    [InlineData("V. G. Garibaldi, 10 A", 4000, 20)]
    [InlineData("Mühlenstraße 30 B 9", 420, 30)]
    [InlineData("12 Mühlenstraße #22", 120, 20)]
    [InlineData("22/12 Mühlenstraße", 120, 20)]
    [InlineData("Mühlenstraße 50", 950, 20)]
    [InlineData("Mühlenstraße 22", 300, 20)]
    [InlineData("Mühlenstraße 30", 420, 30)]
    [InlineData("Mühlenstraße 7", 600, -20)]
    [InlineData("Mühlenstraße 40", 820, 30)]
    [InlineData("Mill Street 12", 120, 20)]
    [InlineData("Hauptstraße 1, Ostdorf", 9100, 20)]
    [InlineData("Hauptstr. 1, 1111", 100, 520)]
    [InlineData("Hauptstraße 1, 2222", 9100, 20)]
    [InlineData("5 N Main St, Apt 4", 2000, 20)]
    [InlineData("5 St Mary Rd", 2500, 20)]
    [InlineData("Bödaweg 3", 3500, 20)]
    public void An_address_is_found_however_it_is_written(string text, double x, double y)
    {
        AddressMatch match = Find(text);

        match.Quality.ShouldBe(MatchQuality.Exact, match.Remark);
        Plane.ToPlane(match.At!.Value.Degrees).DistanceTo(new Vec3(x, y, 0)).ShouldBeLessThan(1);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("Mühlensrtaße 12", 120, 20, "the map has no Mühlensrtaße")]
    [InlineData("Mühlenstraße 32", 420, 30, "no number 32, and this is the nearest")]
    [InlineData("Mühlenstraße 13", 700, -20, "no number 13, and this is the nearest")]
    [InlineData("Mühlenstraße 12c", 120, 20, "no number 12c")]
    [InlineData("Feldweg 3", 500, 1000, "the middle of the street")]
    [InlineData("Obere Mühlenstraße 12", 120, 20, "'Obere' is not understood")]
    [InlineData("Mühlenstraße 12, Berlin", 120, 20, "'Berlin' is not understood")]
    [InlineData("Hauptstraße 3", 9200, 20, "the map also has Hauptstraße, Westdorf")]
    [InlineData("Hauptstraße 3, Westdorf", 100, 520, "no number 3, and this is the nearest")]
    [InlineData("Flat 3, Feldweg", 500, 1000, "it has no number")]
    [InlineData("Feldweg, 3. OG", 500, 1000, "it has no number")]
    [InlineData("Mühlenstraße 12 2", 120, 20, "'2' is not understood")]
    [InlineData("22 & 12 Mühlenstraße", 120, 20, "'22' is not understood")]
    [InlineData("12 1/2 Mühlenstraße", 120, 20, "no number 12½")]
    [InlineData("12 Alte Mühlenstraße", 120, 20, "'Alte' is not understood")]
    [InlineData("Hauptstraße 1, 1111 Ostdorf", 9100, 20, "the map does not have it in 1111")]
    [InlineData("Bodaweg 3", 3000, 20, "the map also has Bödaweg")]
    public void A_guess_says_why_it_is_one(string text, double x, double y, string why)
    {
        AddressMatch match = Find(text);

        match.Quality.ShouldBe(MatchQuality.Guessed, match.Remark);
        match.Remark.ShouldContain(why);
        Plane.ToPlane(match.At!.Value.Degrees).DistanceTo(new Vec3(x, y, 0)).ShouldBeLessThan(1);
    }

    [Theory]
    [InlineData("Hauptstraße 1", "'Hauptstraße 1, Westdorf' or 'Hauptstraße 1, 2222 Ostdorf'")]
    [InlineData("Hauptstraße 99", "it may be 'Hauptstraße 99, ")]
    [InlineData("Müllerstraße 12", "no such street; it has 'Mühlenstraße'")]
    [InlineData("Mühlenstraße 12, Ostdorf", "no such street in Ostdorf; it has 'Mühlenstraße 12, 1111 Westdorf'")]
    [InlineData("Mühlenstraße 12, 10115 Berlin", "the map has no 10115 Berlin; it has 'Mühlenstraße 12, 1111")]
    [InlineData("5 Mary Road", "it has 'Saint Mary Road'")]
    [InlineData("1111 Westdorf", "no such street")]
    [InlineData(", ;", "no such street")]
    public void An_address_without_one_place_gets_candidates(string text, string remark)
    {
        AddressMatch match = Find(text);

        match.At.ShouldBeNull();
        match.Remark.ShouldContain(remark);
    }

    [Fact]
    public void A_border_tells_the_town_of_a_house_that_is_nearer_to_the_middle_of_another()
    {
        OsmWriter map = TwoTowns();
        long[] corners = [.. new[] { At(2e3, 2e3), At(2e4, 2e3), At(2e4, 4e3), At(2e3, 4e3) }.Select(c => map.Node(c))];
        map.Relate(
            "boundary=administrative,admin_level=8,name=Ostdorf", "outer",
            map.Way("", corners[0], corners[1], corners[2]), map.Way("", corners[0], corners[3], corners[2]));
        map.Node(At(2100, 3000), "addr:street=Hauptstraße,addr:housenumber=77");

        AddressMatch match = AddressBook.Read(map.Save(Map)).Find("Hauptstraße 77, Ostdorf");

        (match.Quality, match.Address).ShouldBe((MatchQuality.Exact, "Hauptstraße 77, Ostdorf"));
    }

    [SkippableTheory]
    [Trait("Category", "Long")]
    [InlineData("helsinki")]
    [InlineData("liechtenstein")]
    public void Typed_addresses_of_real_towns_are_near_their_houses_or_are_named(string extract)
    {
        string map = Path.Combine(PublicFiles.Benchmarks, "streets", extract + ".osm.pbf");
        Skip.IfNot(File.Exists(map), "The public extracts are not there.");
        TypedSample[] samples = TypedAddresses.Draw(map, 500, seed: 1);
        var book = AddressBook.Read(map);
        double Off(TypedSample sample, GeoPoint house) =>
            book.Find(sample.Text).At is { } at ? TypedAddresses.Metres(house, at.Degrees) : double.PositiveInfinity;

        samples.Average(sample => sample.Namesakes.Min(at => Off(sample, at)) <= 30 ? 1.0 : 0)
            .ShouldBeGreaterThan(0.97);
        samples.Where(sample => book.Find(sample.Text).Quality == MatchQuality.Exact && Off(sample, sample.At) > 100)
            .Select(sample => sample.Text).ShouldBeEmpty();
    }

    private AddressMatch Find(string text) => AddressBook.Read(TwoTowns().Save(Map)).Find(text);
}

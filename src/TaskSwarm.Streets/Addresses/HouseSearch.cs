using static System.FormattableString;

namespace TaskSwarm.Streets.Addresses;

/// <summary>Finds the house of one address whose street has been recognised: first its town, then its number. Whatever
/// could put it in a wrong place becomes a doubt, and with a doubt it is a guess.</summary>
internal sealed class HouseSearch(Gazetteer areas, TypedAddress typed, StreetReading reading)
{
    /// <summary>Shops and entrances that are so near to each other are one house.</summary>
    private const double HouseMetres = 30;

    /// <summary>A doubt is named if it is about a place this far away.</summary>
    private const double DoubtMetres = 100;

    /// <summary>Places with one address that are further apart are different houses.</summary>
    private const double ApartMetres = 500;

    /// <summary>A street may be said to lie in a town that is so near.</summary>
    private const double NextTownMetres = 2500;

    /// <summary>A house across the street is as far as one that is so many numbers away.</summary>
    private const int OtherSide = 10;

    /// <summary>Shorter words and numbers are no towns or postcodes.</summary>
    private const int LeastAreaLength = 3;

    private readonly List<string> _doubts = [];
    private readonly List<Phrase> _understood = [reading.Name];

    /// <summary>The keys of the towns and postcodes of the address in which the street lies.</summary>
    private readonly List<string[]> _areas = [];
    private readonly HouseNumber? _number = HouseNumber.In(reading.Number?.Key ?? "") is [var first, ..] ? first : null;
    private Site[] _sites = [];

    /// <summary>Whether the letter after the number may be a stair, since a flat follows, as in <c>12 B 9</c>.
    /// </summary>
    private bool HasStair => _number?.Rest is [>= 'a' and <= 'z'] && typed.Phrases.Any(IsFlat);

    public AddressMatch Run()
    {
        Site[] everywhere = _sites = SitesAsSpelt();

        // A postcode is wrong more often than a town.
        List<(Phrase Words, string[] Keys)> others = [];
        foreach ((Phrase words, string[] keys) in AreasInAddress().OrderBy(area => !typed.IsPlain(area.Words)))
        {
            if (!TryNarrowTo(keys))
            {
                others.Add((words, keys));
            }
        }

        foreach ((Phrase words, string[] keys) in others)
        {
            Site[] near =
                Array.FindAll(_sites, site => keys.Any(k => areas.DistanceTo(k, site.House) < NextTownMetres));
            if (near is [] && _areas is [])
            {
                return AddressMatch.Missing($"the map has no such street in {typed.TextOf(words)}", Labels(ByTown()));
            }

            _sites = _areas is [] ? near : _sites;
            _doubts.Add($"the map does not have it in {typed.TextOf(words)}");
        }

        Site[] houses = HousesAmong(_sites);
        if (houses is [] && _areas is not [])
        {
            houses = HousesOverTheBorder(everywhere);
        }

        return houses is [] ? WithoutItsHouse() : AtOneOf(houses);
    }

    private static double Metres(Site one, Site other) => one.House.At.To(other.House.At).Length;

    /// <summary>Who types an accent means it.</summary>
    private Site[] SitesAsSpelt()
    {
        string accents = Spellings.AccentsOf(typed.TextOf(reading.Name));
        NamedStreet[] meant =
            Array.FindAll(reading.Streets, street => accents != "" && Spellings.AccentsOf(street.Name) == accents);
        return [.. (meant is [] ? reading.Streets : meant).SelectMany(s => s.Sites, (s, house) => new Site(s, house))];
    }

    /// <summary>The towns and postcodes that the map knows, the longest names first.</summary>
    private List<(Phrase Words, string[] Keys)> AreasInAddress()
    {
        _understood.AddRange(reading.Number is null ? [] : [reading.Number]);
        List<(Phrase, string[])> found = [];

        // A company before the address may have a town in its name.
        bool IsInCompany(Phrase words) => words.Last < reading.Name.First && typed.IsPlain(words) && typed.GoesOn(words)
            && !typed.AreTogether(words.Last, reading.Name.First);
        Phrase[] phrases =
        [
            .. typed.Phrases.Where(phrase => phrase.Key.Length >= LeastAreaLength && !IsInCompany(phrase))
                .OrderByDescending(phrase => phrase.Key.Length),
        ];
        void Take(Func<Phrase, string[]> find)
        {
            foreach (Phrase phrase in phrases.Where(phrase => !_understood.Exists(phrase.Overlaps)))
            {
                if (find(phrase) is [_, ..] keys)
                {
                    found.Add((phrase, keys));
                    _understood.Add(phrase);
                }
            }
        }

        Take(phrase => areas.Keys.Exactly(phrase.Key.TrimStart('0')));
        Take(phrase => typed.IsPlain(phrase) ? areas.Keys.WithTypo(phrase.Key) : []);
        return found;
    }

    private bool TryNarrowTo(string[] area)
    {
        Site[] inside = Array.FindAll(_sites, site => MembershipOf(site, area) != Membership.None);
        if (inside is not [])
        {
            _sites = inside;
            _areas.Add(area);
        }

        return inside is not [];
    }

    private Membership MembershipOf(Site site, string[] area) => area.Max(key => areas.Holds(key, site.House));

    private int FitOf(Site site) => _areas.Sum(area => (int)MembershipOf(site, area));

    /// <summary>Those with the number; else with a range that covers it; else with another letter after it; else with
    /// it after a slash, as Czech houses have.</summary>
    private Site[] HousesAmong(Site[] sites)
    {
        if (_number is not { } number)
        {
            return [];
        }

        int RankOf(House house) => house.Numbers switch
        {
            var all when all.Contains(number) => house.IsInterpolated ? 2 : 0,
            var all when all.Any(own => own.Covers(number)) => 1,
            var all when all.Contains(number with { Rest = "" }) => 3,
            var all when all.Any(own => own.Value == number.Value || own.Covers(number with { Rest = "" })) => 4,
            var all when all.Any(own => own.Rest == $"/{number}") => 5,
            _ => int.MaxValue,
        };

        // Each house has its own best rank: an interpolated one in the next town is a rival too.
        List<Site[]> houses = Apart([.. sites.Where(site => RankOf(site.House) < int.MaxValue)]);
        Site[] best = [.. houses.SelectMany(same => same.GroupBy(site => RankOf(site.House)).MinBy(rank => rank.Key)!)];
        return Array.FindAll(best, IsNumbered) is [_, ..] numbered ? numbered : best;
    }

    private bool IsNumbered(Site site) => site.House.Numbers.Any(own => own == _number || own.Covers(_number!.Value));

    /// <summary>The nearest town is not always the right one.</summary>
    private Site[] HousesOverTheBorder(Site[] everywhere)
    {
        Site[] near = Array.FindAll(
            HousesAmong(everywhere), house => Array.Exists(_sites, site => Metres(site, house) < ApartMetres));
        if (near is not [])
        {
            _doubts.Add("the map has this number just beyond that town");
        }

        return near;
    }

    /// <summary>Divides sites into those that lie together on one street.</summary>
    private static List<Site[]> Apart(Site[] sites)
    {
        List<Site[]> groups = [];
        for (List<Site> left = [.. sites]; left is [var first, ..];)
        {
            bool IsWithIt(Site site) =>
                Metres(first, site) <= (site.Street == first.Street ? ApartMetres : DoubtMetres);
            groups.Add([.. left.FindAll(IsWithIt)]);
            left.RemoveAll(IsWithIt);
        }

        return groups;
    }

    private AddressMatch AtOneOf(Site[] houses)
    {
        List<Site[]> all = Apart(houses);
        Site[][] best = [.. all.GroupBy(same => (same.Max(FitOf), same.Any(IsAsTyped))).MaxBy(equal => equal.Key)!];
        if (best is not [var house])
        {
            return AddressMatch.Question(Labels(best.Select(same => same[0])));
        }

        Site middle = MiddleOf(house);
        if (house.Max(other => Metres(middle, other)) is > DoubtMetres and var spread)
        {
            _doubts.Add(Invariant($"the map also has it {spread:0} m from there"));
        }

        if (!IsNumbered(middle) && !(HasStair && middle.House.Numbers.Contains(_number!.Value with { Rest = "" })))
        {
            _doubts.Add($"the map has no number {_number}");
        }

        int fit = house.Max(FitOf);
        Site[] rivals = [.. all.Where(same => same.Max(FitOf) == fit).Except(best).Select(same => same[0])];
        DoubtFor(middle, rivals is [] && !IsAsTyped(middle) ? _sites.Where(s => s.Street != middle.Street) : rivals);
        DoubtFor(middle, _sites.Where(site => (_areas is [] || FitOf(site) > fit) && IsInOtherTown(site, middle)));
        return At(middle);
    }

    /// <summary>The place that is near most shops and entrances of a house: one of them, or else between two. Their
    /// mean would follow those that are mapped far from the others.</summary>
    private static Site MiddleOf(Site[] house)
    {
        const int MostPaired = 20;
        IEnumerable<Site> between =
            from one in house.Take(MostPaired).Index()
            from other in house.Take(one.Index)
            select other with { House = other.House with { At = other.House.At.Towards(one.Item.House.At, 0.5) } };
        return house.Concat(between).MaxBy(site => house.Count(other => Metres(site, other) <= HouseMetres))!;
    }

    private bool IsAsTyped(Site site) =>
        Spellings.IdentityOf(typed.TextOf(reading.Name)) == Spellings.IdentityOf(site.Street.Name);

    private bool IsInOtherTown(Site site, Site other) => Metres(site, other) > ApartMetres
        && ((areas.TownOf(site.House) is { } town && town != areas.TownOf(other.House))
            || (_areas is not [] && site.House.Postcode != other.House.Postcode && other.House.Postcode is not null));

    private void DoubtFor(Site chosen, IEnumerable<Site> others)
    {
        if (others.FirstOrDefault(other => Metres(chosen, other) > DoubtMetres) is { } other)
        {
            _doubts.Add($"the map also has {LabelOf(other, null)}");
        }
    }

    /// <summary>One site for each street and town, unless it is only the end of a street in the next town.</summary>
    private List<Site> ByTown()
    {
        List<Site[]> kept = [];
        foreach (IGrouping<(NamedStreet, string?), Site> town in
            _sites.GroupBy(site => (site.Street, areas.TownOf(site.House))).OrderByDescending(town => town.Count()))
        {
            bool IsBeside(Site site) => kept.Exists(
                other => other[0].Street == site.Street && Array.Exists(other, own => Metres(own, site) < ApartMetres));
            if (!town.All(IsBeside))
            {
                kept.Add([.. town]);
            }
        }

        return kept.ConvertAll(town => town[0]);
    }

    private AddressMatch WithoutItsHouse()
    {
        int fit = _sites.Max(FitOf);
        HashSet<string?> towns = [.. _sites.Where(site => FitOf(site) == fit).Select(site => areas.TownOf(site.House))];
        _sites = Array.FindAll(_sites, site => towns.Contains(areas.TownOf(site.House)));
        _sites = Array.FindAll(_sites, IsAsTyped) is [_, ..] meant ? meant : _sites;
        if (ByTown() is [_, _, ..] streets)
        {
            return AddressMatch.Question(Labels(streets));
        }

        Site[] numbered = Array.FindAll(_sites, site => site.House.Numbers is not []);
        if (_number is { } number && numbered is not [])
        {
            int Gap(HouseNumber own) =>
                Math.Abs(own.Value - number.Value) + ((own.Value + number.Value) % 2 * OtherSide);
            _doubts.Add($"the map has no number {number}, and this is the nearest");
            return At(numbered.MinBy(site => site.House.Numbers.Min(Gap))!);
        }

        var mean = new OsmPoint((int)_sites.Average(s => s.House.At.North), (int)_sites.Average(s => s.House.At.East));
        Site middle = _sites.MinBy(site => mean.To(site.House.At).Length)!;
        _doubts.Add($"{(_number is null ? "it has no number" : "the map has no numbers there")}, so this is the "
            + "middle of the street");
        return At(middle with { House = middle.House with { Numbers = [] } });
    }

    private AddressMatch At(Site site)
    {
        if (reading.HasTypo)
        {
            _doubts.Insert(0, $"the map has no {typed.TextOf(reading.Name)}");
        }

        // A company before the address or a country after its town does no harm.
        Phrase[] unknown = Array.FindAll(typed.Phrases, p => p.First == p.Last && !_understood.Exists(p.Overlaps));
        Phrase[] elsewhere = Array.FindAll(unknown, word => _areas is [] && MayBeArea(word, site));
        if ((site.House.Postcode ?? site.House.Town) is not null
            && elsewhere.Any(IsPostcode) && elsewhere.Any(typed.IsPlain))
        {
            return AddressMatch.Missing($"the map has no {TextOf(elsewhere)}", Labels([site]));
        }

        // Before the street, a town comes with its postcode, or is one word.
        Phrase[] leading = Array.FindAll(unknown, word => _areas is [] && word.Last < reading.Name.First
            && !typed.AreTogether(word.Last, reading.Name.First) && areas.TownOf(site.House) is not null);
        bool mayBeTown = leading is [{ Key.Length: >= LeastAreaLength }] || leading.Any(IsPostcode);
        elsewhere = mayBeTown ? [.. leading, .. elsewhere] : elsewhere;
        if (Array.FindAll(unknown, word => IsBesideStreet(word) || elsewhere.Contains(word)) is [_, ..] strange)
        {
            _doubts.Add($"'{TextOf(strange)}' is not understood");
        }

        HouseNumber? number = site.House.Numbers.Select(own => (HouseNumber?)own).MaxBy(own => own == _number);
        return new AddressMatch(
            _doubts is [] ? MatchQuality.Exact : MatchQuality.Guessed, site.House.At, LabelOf(site, number),
            string.Join("; ", _doubts.Distinct()));
    }

    private static bool IsPostcode(Phrase word) => word.Key.Count(char.IsAsciiDigit) >= TypedAddress.PostcodeDigits;

    private string TextOf(Phrase[] words) => string.Join(' ', words.Select(typed.TextOf));

    private bool IsFlat(Phrase word) => word.First == reading.Number?.Last + 1 && word.Last == word.First
        && typed.AreTogether(word.First, word.First - 1) && word.Key.All(char.IsAsciiDigit) && !IsPostcode(word);

    /// <summary>Whether a word may belong to the street's name, or a number to that of the house.</summary>
    private bool IsBesideStreet(Phrase word)
    {
        bool Touches(Phrase? other) => other is not null && typed.AreTogether(word.First, other.First)
            && (word.First == other.Last + 1 || word.First == other.First - 1);
        if (typed.IsPlain(word))
        {
            return Touches(reading.Name);
        }

        return !(HasStair && IsFlat(word)) && !IsPostcode(word) && (Touches(reading.Name) || Touches(reading.Number));
    }

    private bool MayBeArea(Phrase word, Site site) => word.First > reading.Name.Last
        && word.Key.Length >= LeastAreaLength && (areas.TownOf(site.House) ?? site.House.Postcode) is not null;

    /// <summary>Addresses that tell some sites apart or, where none would, their degrees.</summary>
    private string[] Labels(IEnumerable<Site> sites)
    {
        (Site Site, string Label)[] all = [.. sites.Select(site => (site, LabelOf(site, _number)))];
        string Degrees(Site site) => Invariant($" at {site.House.At.Degrees.Latitude:0.00000}, ")
            + Invariant($"{site.House.At.Degrees.Longitude:0.00000}");
        bool IsShared(string label) => all.Count(one => one.Label == label) > 1;
        return [.. all.Select(one => one.Label + (IsShared(one.Label) ? Degrees(one.Site) : ""))];
    }

    private string LabelOf(Site site, HouseNumber? number)
    {
        string town = $"{site.House.Postcode?.Trim()} {areas.TownOf(site.House)}".Trim();
        return $"{site.Street.Name} {number}".Trim() + (town == "" ? "" : $", {town}");
    }

    private sealed record Site(NamedStreet Street, House House);
}

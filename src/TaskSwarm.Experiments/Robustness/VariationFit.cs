using System.Globalization;
using System.Numerics;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TaskSwarm.Kernel;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Experiments.Robustness;

/// <summary>Estimates how days vary from a table of stops with planned and actual times, by the method of moments.
/// Long trips weigh more: they decide what is late, and suffer least from times that are rounded to minutes.</summary>
internal sealed partial class VariationFit(string file, TableChoices choices)
{
    private const int LeastSamples = 10;
    private const int LeastDays = 5;
    private const double DaySeconds = 86_400;
    private const double Noon = DaySeconds / 2;
    private const int Minute = 60;

    /// <summary>Some drivers note their times to five minutes.</summary>
    private const int CoarsestClock = 5 * Minute;

    /// <summary>5 km in degrees of latitude.</summary>
    private const double AreaDegrees = 0.045;

    /// <summary>A time that is so many times its plan, and this many seconds more, is a break or a slip.</summary>
    private const double OutlierFactor = 4;
    private const double OutlierSeconds = 1500;

    /// <summary>Their cells may be empty, as at the start of a tour.</summary>
    private static readonly string[] Required = ["planned_arrival", "actual_arrival"];

    private static readonly TableLayout Layout = new(
        "stops",
        new KnownTitles(typeof(VariationFit).Assembly, "stops").Name(
            new("date", CellForm.Text), new("vehicle", CellForm.Text), new("tour", CellForm.Text),
            new("planned_arrival", CellForm.Clock), new("actual_arrival", CellForm.Clock),
            new("planned_departure", CellForm.Clock), new("actual_departure", CellForm.Clock),
            new("window_from", CellForm.Clock), new("status", CellForm.Text), new("lat", CellForm.Degrees),
            new("lon", CellForm.Degrees)),
        row => row);

    private readonly List<(string Field, string Value)> _settings = [];

    /// <summary>What was read, left out and assumed.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>The fields of <c>variation</c>, each as <c>path=value</c>.</summary>
    /// <exception cref="InputException">The table cannot be read, or says too little.</exception>
    public List<string> Read()
    {
        List<Problem> problems = [];
        TableReading? table =
            choices.Open(file, Layout, problems, Notes) is { } found ? new(found, Layout, choices) : null;
        LoggedStop[] stops =
            [.. table?.Read(file, Notes).Select(item => new LoggedStop(item.Record, item.Place.Line)) ?? []];
        foreach (string key in Required.Where(key => table?[key] is null))
        {
            table?.Ask(
                key, "no such column", "a time for each stop", $"say which, as in {table.Option(key, "COLUMN")}");
        }

        if (table is not null)
        {
            problems.AddRange(choices.Unused());
        }

        if (table is null || problems.Count > 0)
        {
            throw new InputException(problems);
        }

        bool hasDepartures = table["planned_departure"] is not null && table["actual_departure"] is not null;
        TimeSample[] trips = Usable("trips", stops.GroupBy(stop => (stop.Day, stop.Text("vehicle"), stop.Text("tour")))
            .SelectMany(tour => TripsOf(tour, hasDepartures)));
        if (trips.Length < LeastSamples)
        {
            throw new InputException(
                file, Invariant($"{trips.Length} trips with planned and actual times"),
                Invariant($"{LeastSamples} or more"),
                "a trip joins two stops with the same date and vehicle");
        }

        // A stay is planned in whole minutes, so only a trip's plan suffers from rounding.
        double ofClocks = RoundingOf(stops, "actual", CoarsestClock);
        double ofTrips = ofClocks + RoundingOf(stops, "planned", Minute);
        FitTravel(trips, ofTrips);
        TimeSample[] services = !hasDepartures ? trips : Usable("stays", stops.Where(s => s.IsCall && !s.IsAway).Select(
            stop => TimeSample.Of(stop, how => stop.Time(how + "_departure") - stop.Begin(how))));
        if (services.Length >= LeastSamples)
        {
            Set("service", Variance(services, hasDepartures ? ofClocks : ofTrips), MeanOf(services));
        }

        void Warn(bool isDue, string text)
        {
            if (isDue)
            {
                Notes.Add($"{file}: warning: {text}");
            }
        }

        Warn(!hasDepartures, "without departures, driving and service get the same spread, which understates both");
        Warn((table["vehicle"] ?? table["tour"]) is null, "no column names the vehicle, so a day is one tour");
        Warn(table["window_from"] is null, "without window_from, any wait for a window counts as service");
        Warn(
            Math.Abs(stops.Average(s => s.Time("actual_arrival") - s.Time("planned_arrival")) ?? 0) is > 3000 and < 5e4,
            "arrivals are an hour or more from the plan on average; all columns must be in one time zone");
        if (stops.Any(stop => stop.IsAway))
        {
            double away = stops.Where(s => s.IsCall).Average(s => s.IsAway ? 1.0 : 0);
            _settings.Add(("notAtHome", Invariant($"{away:0.##%}")));
        }

        string fitted = string.Join(", ", _settings.Select(set => $"{set.Field}: {set.Value}"));
        Notes.Add(Invariant($"{file}: {trips.Length} trips give variation: {{ {fitted} }}; the rest is not fitted"));
        return _settings.ConvertAll(set => $"variation.{set.Field}={set.Value}");
    }

    /// <summary>A trip counts only if its stops followed each other both in the plan and on the road.</summary>
    private static IEnumerable<TimeSample> TripsOf(IEnumerable<LoggedStop> tour, bool hasDepartures)
    {
        // A tour with no stop between the morning and the evening runs through the night.
        double?[] clocks = [.. tour.SelectMany(stop => Required.Append("actual_departure").Select(stop.Time))];
        bool isAtNight = clocks.Where(at => at is >= Noon and <= DaySeconds).Min() - clocks.Where(at => at < Noon).Max()
            > DaySeconds / 3;
        foreach (LoggedStop stop in tour)
        {
            stop.IsAtNight = isAtNight;
        }

        IEnumerable<(LoggedStop From, LoggedStop To)> Pairs(string how)
        {
            double? At(LoggedStop stop) => stop.Time(how + "_arrival") ?? stop.Time(how + "_departure");
            LoggedStop[] sorted = [.. tour.Where(stop => At(stop) is not null).OrderBy(At)];
            return sorted.Zip(sorted.Skip(1));
        }

        HashSet<(LoggedStop, LoggedStop)> driven = [.. Pairs("actual")];
        double? Left(LoggedStop stop, string how) => hasDepartures ? stop.Time(how + "_departure") : stop.Begin(how);
        return Pairs("planned").Select(trip => TimeSample.Of(trip.To, how =>
            how == "actual" && !driven.Contains(trip) ? null : trip.To.Time(how + "_arrival") - Left(trip.From, how)));
    }

    private static double MeanOf(TimeSample[] all) => all.Sum(s => s.Actual) / all.Sum(s => s.Planned);

    /// <summary>The variance, in square seconds, that rounding adds to the time between two clocks: a twelfth of the
    /// square of their step for each (Sheppard's correction).</summary>
    private static double RoundingOf(LoggedStop[] stops, string how, int coarsest)
    {
        BigInteger step = stops.SelectMany(stop => new[] { stop.Time(how + "_arrival"), stop.Time(how + "_departure") })
            .OfType<double>().Aggregate(
                (BigInteger)coarsest, (common, seconds) => BigInteger.GreatestCommonDivisor(common, (long)seconds));
        return (double)(step * step) / 6;
    }

    /// <summary>The variance of the samples' factors over the square of their mean, without that of rounding.</summary>
    private static double Variance(TimeSample[] all, double rounding) => Math.Max(
        0, Covariance(all, stop => stop) - (all.Length * rounding / all.Sum(s => s.Planned * s.Planned)));

    /// <summary>The covariance of the factors of two samples in one group, but not in one part of it, over the square
    /// of their mean. Without parts, a sample pairs with itself too.</summary>
    private static double Covariance(
        TimeSample[] all, Func<LoggedStop, object> group, Func<LoggedStop, object>? part = null)
    {
        double mean = MeanOf(all);
        double Squares(Func<LoggedStop, object>? key, Func<TimeSample, double> x) =>
            key is null ? 0 : all.GroupBy(sample => key(sample.Stop)).Select(own => own.Sum(x)).Sum(sum => sum * sum);
        double Products(Func<TimeSample, double> x) => Squares(group, x) - Squares(part, x);
        return Math.Max(0, Products(s => (s.Actual / mean) - s.Planned) / Math.Max(1, Products(s => s.Planned)));
    }

    private TimeSample[] Usable(string what, IEnumerable<TimeSample> all)
    {
        ILookup<bool, TimeSample> isGood = all.Where(sample => sample.Planned > 0).ToLookup(
            s => s.Actual >= 0 && s.Actual < Math.Max(OutlierFactor * s.Planned, s.Planned + OutlierSeconds)
                && s.Planned < DaySeconds / 2);
        if (isGood[false].Select(sample => sample.Stop.Line).ToArray() is [_, ..] rows)
        {
            Notes.Add(Invariant($"{file}: left out {rows.Length} {what} that lack a time, are out of order or took ")
                + $"four times as long as planned, as in row {Listing.Some(rows)}");
        }

        return [.. isGood[true]];
    }

    /// <summary>The factors of a day, an area and a trip multiply, and so do their variances plus one.</summary>
    private void FitTravel(TimeSample[] trips, double rounding)
    {
        int days = trips.DistinctBy(trip => trip.Stop.Day).Count();
        double ofArea = Covariance(trips, stop => (stop.Day, stop.Area), stop => stop);
        double ofDay = trips.DistinctBy(trip => (trip.Stop.Day, trip.Stop.Area)).Count() == days ? ofArea
            : Covariance(trips, stop => stop.Day, stop => (stop.Day, stop.Area));
        ofArea = Math.Max(ofArea, ofDay);
        Set("travel", ((1 + Variance(trips, rounding)) / (1 + ofArea)) - 1, MeanOf(trips));
        Set("areaJam", ((1 + ofArea) / (1 + ofDay)) - 1);
        if (days >= LeastDays)
        {
            Set("dayJam", ofDay * days / (days - 1));
        }
        else
        {
            Notes.Add(Invariant($"{file}: dayJam needs {LeastDays} dates or more, and there are {days}"));
        }
    }

    private void Set(string field, double variance, double? mean = null)
    {
        _settings.Add((field, Invariant($"{Math.Sqrt(Math.Clamp(variance, 0, 1)):0.#%}")));
        if (mean is not null)
        {
            _settings.Add((field + "Factor", Invariant($"{mean:0.###}")));
        }
    }

    [GeneratedRegex(
        "(not?|nobody|no.one).*home|absent|no.answer|unavailable|not.available|nicht.angetroffen|abwesend",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Away();

    /// <summary>Seconds; NaN if unknown.</summary>
    private sealed record TimeSample(LoggedStop Stop, double Planned, double Actual)
    {
        public static TimeSample Of(LoggedStop stop, Func<string, double?> length) =>
            new(stop, length("planned") ?? double.NaN, length("actual") ?? double.NaN);
    }

    private sealed record LoggedStop(JsonObject Cells, int Line)
    {
        public string Day
        {
            get
            {
                if (Text("date") is [_, ..] date)
                {
                    return date;
                }

                return (Text("planned_arrival") + Text("planned_departure")).Split(' ') is [var own, _, ..] ? own : "";
            }
        }

        /// <summary>Whether it is at a customer.</summary>
        public bool IsCall => Text("planned_arrival") != ""
            && Text("status").ToLowerInvariant() is not ("start" or "end" or "depot" or "break" or "lunch" or "pause");

        public bool IsAtNight { get; set; }

        public bool IsAway => Away().IsMatch(Text("status"));

        public (double, double) Area =>
            (Band, Math.Floor(Degrees("lon") / AreaDegrees * StableMath.Cos(Band * AreaDegrees * Math.PI / 180)));

        private double Band => Math.Floor(Degrees("lat") / AreaDegrees);

        public string Text(string key) => $"{Cells[key]}";

        /// <summary>Seconds since midnight, or since the year 1 if the cell has a date.</summary>
        public double? Time(string key)
        {
            if (ClockTimes.ClockOf(Text(key))?.TotalSeconds is { } clock)
            {
                return clock + (IsAtNight && clock < Noon ? DaySeconds : 0);
            }

            if (DateTimeOffset.TryParse(Text(key), CultureInfo.InvariantCulture, out DateTimeOffset at))
            {
                return at.Ticks / TimeSpan.TicksPerSecond;
            }

            return null;
        }

        /// <summary>Waiting for a window is no service. One that is four hours ahead has opened the day before.
        /// </summary>
        public double? Begin(string how)
        {
            double wait = Math.IEEERemainder(Time("window_from") - Time(how + "_arrival") ?? 0, DaySeconds);
            return Time(how + "_arrival") + (wait is > 0 and < Noon / 3 ? wait : 0);
        }

        private double Degrees(string key) => ColumnReader.NumberOf(Text(key)) ?? 0;
    }
}

using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Import;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Logistics.Travel;

/// <summary>Makes the travel models of a scenario's vehicles, one for each profile.</summary>
internal sealed class TravelModelBuilder(
    ScenarioReading<LogisticsSections> scenario, TimeOfDayConverter days, PedestrianZoneWindows zones)
{
    /// <summary>The profile of vehicles that name none, as with VROOM.</summary>
    private const string UsualProfile = "car";

    /// <summary>An implausibly high average speed along the straight line, in m/s; it suggests a wrong time unit.
    /// </summary>
    private const double ImplausibleSpeed = 70;

    private readonly Dictionary<string, MatrixTravelModel> _models = new(StringComparer.Ordinal);
    private readonly Dictionary<(string Profile, StreetPathFinder Streets), MatrixTravelModel> _onStreets = [];
    private readonly Dictionary<string, MatrixFile?> _files = new(StringComparer.Ordinal);
    private readonly HashSet<string> _idleProfiles = new(StringComparer.Ordinal);
    private readonly bool _hasSetups = scenario.Sections.Requests!.Any(
        r => r.Pickup?.Setup.Micros > 0 || r.Delivery?.Setup.Micros > 0);

    private readonly StreetPlaceSnapper? _streets =
        scenario.Sections.Travel?.Streets is { } extract ? new(scenario, days, zones, extract) : null;

    private IEnumerable<Vec3> Chargers => (scenario.Sections.Chargers ?? []).Select(c => c.Value);

    private TravelSection? Travel => scenario.Sections.Travel;

    /// <summary>The travel model of a vehicle group; null if plain straight-line travel is enough, which allows the
    /// fastest search.</summary>
    public ITravelModel? For(VehicleGroup group)
    {
        string name = group.Profile?.Value ?? "";
        TravelProfile? own = Travel?.Profiles?.FirstOrDefault(p => p.Key == (name == "" ? UsualProfile : name)).Value;
        TravelProfile usual = Travel?.Usual ?? TravelProfile.Straight;
        TravelProfile profile = own ?? usual with { Matrix = usual.Matrix ?? scenario.Sections.Matrix };
        if (profile.Matrix is null && _streets?.For(group, name == "" ? UsualProfile : name) is { } streets)
        {
            return _onStreets.GetValueOrDefault((name, streets))
                ?? (_onStreets[(name, streets)] = ModelOn(streets, profile));
        }

        MatrixFile? file = profile.Matrix is { } path ? Open(path) : null;
        string[] known =
            [.. (Travel?.Profiles ?? []).Select(p => p.Key), .. (file?.Profiles ?? []).Select(p => p.Profile)];
        if (name != "" && known is [] && profile.Matrix is null && _streets is null)
        {
            // Only a warning: a vehicle table may name profiles even if today's run has no streets or matrix.
            if (!IsUsual(name) && _idleProfiles.Add(name))
            {
                scenario.Note($"warning: the profile {name} changes nothing without streets or a matrix; "
                    + "its vehicles drive at their speed");
            }
        }
        else if (group.Profile is { } named && !known.Contains(name)
            && !(IsUsual(name) && file?.Profiles is null or [{ Profile: "" }])
            && (profile.Matrix is null || file is not null))
        {
            string others = _streets is null ? "of the matrix's file" : "car, van, lorry, bicycle or foot";
            scenario.Problem(named.Problem(
                $"\"{name}\", which is no profile", $"one of travel.profiles, or {others}",
                Suggestion.DidYouMean(name, known)));
            return null;
        }

        if (group.Speed is null && profile.Matrix is null)
        {
            scenario.Problem(group.Name.Problem(
                $"\"{group.Name.Value}\" without a speed",
                "a field such as speed: 40km/h, or a matrix of travel times"));
        }

        bool isNeeded = file is not null || profile.Hours?.Count > 0 || _hasSetups || group.NeedsTravelModel;
        return !isNeeded ? null : _models.GetValueOrDefault(name) ?? (_models[name] = ModelOf(name, profile, file));
    }

    /// <summary>Whether a profile is <c>car</c> or <c>van</c>, which may use the default travel times.</summary>
    private static bool IsUsual(string profile) => profile is UsualProfile or "van";

    private MatrixTravelModel ModelOn(StreetPathFinder streets, TravelProfile profile) => new(
        _streets!.Rows, PeriodsOf(profile, new(streets.Table.Times, 0.1), _ => null), new(streets.Table.Lengths, 0.1),
        Chargers)
    { IsByCoordinates = true, Streets = streets };

    private MatrixTravelModel ModelOf(string name, TravelProfile profile, MatrixFile? file)
    {
        if (file is null || profile.Matrix is not { } path || Durations(path, name, file) is not { } durations)
        {
            return new MatrixTravelModel([], PeriodsOf(profile, null, _ => null), null, Chargers);
        }

        Located<string> lengths = profile.Distances ?? path;
        Dictionary<Vec3, int> rows = new MatrixRowMatcher(scenario).RowsIn(file, path);
        TravelMatrix? ways = Choose(lengths, name, file);
        ScaledMatrix? distances =
            (ways?.Distances ?? (profile.Distances is null ? null : ways?.Durations)) is { } values
            ? new ScaledMatrix(values, Open(lengths)!.Metres ?? Travel?.LengthUnit ?? 1)
            : null;
        if (distances is null)
        {
            scenario.Note($"{path.Value} has no distances: they are estimated from travel time and speed");
        }

        const string TooShort = "are too short for these places; for another unit say --set travel.";
        CheckUnits(
            rows, durations, v => v > ImplausibleSpeed, $"{path.Value}: the travel times {TooShort}timeUnit=1min");
        CheckUnits(rows, distances, v => v > 10, $"{lengths.Value}: the distances {TooShort}lengthUnit=1km");

        // Distances mistaken for times give speeds of at most 1 m/s. Only benchmarks without a map intend that.
        CheckUnits(rows, scenario.Map is null ? null : durations, v => v < 1.01,
            $"{path.Value}: the travel times are longer than on foot; if these are distances, give a file of times");
        return new MatrixTravelModel(
            rows, PeriodsOf(profile, durations, at => Durations(at, name, file)), distances, Chargers)
        {
            IsByCoordinates = Travel?.Places is not null || (file.Points.Length > 0 && scenario.Map is not null),
        };
    }

    /// <summary>Adds <paramref name="note"/> if the matrix's unit seems wrong: for most trips from the first place,
    /// straight-line metres divided by the matrix value satisfy <paramref name="isOdd"/>. Zero values are skipped,
    /// since they fit any unit.</summary>
    private void CheckUnits(Dictionary<Vec3, int> rows, ScaledMatrix? matrix, Func<double, bool> isOdd, string note)
    {
        KeyValuePair<Vec3, int>[] places = rows.OrderBy(r => r.Value).Take(100).ToArray();
        if (places.Count(p => matrix?.Tenths(places[0].Value, p.Value) is > 0 and var tenths
            && p.Key.DistanceTo(places[0].Key) is > 2 and var metres && isOdd(10 * metres / tenths))
            > (places.Length - 1) / 2)
        {
            scenario.Note(note);
        }
    }

    private TravelPeriod[] PeriodsOf(
        TravelProfile profile, ScaledMatrix? usual, Func<Located<string>, ScaledMatrix?> read)
    {
        List<TravelPeriod> periods = [new(long.MinValue, usual)];
        IEnumerable<(TravelPeriodDeclaration Hours, ScaledMatrix? Matrix, TimeWindow At)> all = (profile.Hours ?? [])
            .Select(h => (Hours: h, Matrix: h.Matrix is { } path ? read(path) : null))
            .SelectMany(h => days.UntilTheEnd(h.Hours.During.Value).Select(at => (h.Hours, h.Matrix, At: at)));
        foreach ((TravelPeriodDeclaration hours, ScaledMatrix? matrix, TimeWindow at) in all.OrderBy(h => h.At.Ready))
        {
            if (at.Ready < periods[^1].From)
            {
                scenario.Problem(
                    hours.During.Problem("a period that overlaps another one", "periods one after another"));
                break;
            }

            periods.AddRange(new TravelPeriod(at.Ready, matrix, hours.Factor), new TravelPeriod(at.Due, usual));
        }

        return [.. periods.Where((p, i) => i + 1 == periods.Count || periods[i + 1].From > p.From)];
    }

    private ScaledMatrix? Durations(Located<string> path, string profile, MatrixFile usual)
    {
        TravelMatrix? matrix = Choose(path, profile, usual);
        if (matrix is { Durations: null })
        {
            scenario.Problem(path.Problem($"\"{path.Value}\", which has only distances", "a file with travel times"));
        }

        return matrix?.Durations is { } values
            ? new ScaledMatrix(values, Open(path)!.Seconds ?? Travel?.TimeUnit?.Seconds ?? 1)
            : null;
    }

    /// <summary>The matrix for a profile in the file at <paramref name="path"/>, which must have the same rows as the
    /// main matrix file <paramref name="usual"/>.</summary>
    private TravelMatrix? Choose(Located<string> path, string profile, MatrixFile usual)
    {
        if (Open(path) is not { } file)
        {
            return null;
        }

        if (file.Count != usual.Count || file.Names.Zip(usual.Names).Any(n => n.First != n.Second))
        {
            scenario.Problem(path.Problem($"\"{path.Value}\" with other rows", "those of the usual matrix, in order"));
            return null;
        }

        string wanted = profile == "" ? UsualProfile : profile;
        TravelMatrix? found = file.Profiles is [var only] ? only : Array.Find(file.Profiles, p => p.Profile == wanted);
        if (found is null)
        {
            scenario.Problem(path.Problem(
                $"\"{path.Value}\" without the profile {wanted}",
                $"vehicles whose profile is one of {string.Join(", ", file.Profiles.Select(p => p.Profile))}"));
        }

        return found;
    }

    private MatrixFile? Open(Located<string> path) =>
        _files.TryGetValue(path.Value, out MatrixFile? known) ? known : _files[path.Value] = Read(path);

    private MatrixFile? Read(Located<string> path)
    {
        TravelProfile[] profiles =
            Travel is null ? [] : [Travel.Usual, .. (Travel.Profiles ?? []).Select(p => p.Value)];
        bool isOfDistances = profiles.Any(p => p.Distances?.Value == path.Value && p.Matrix?.Value != path.Value);
        MatrixFile ReadFile(string at) => VrplibReader.MatrixIn(at) ?? MatrixFile.Read(
            at, new MatrixColumnDetector(scenario.Mappings.Begin("matrix", path.Value), Travel, isOfDistances));
        MatrixFile? file = null;
        bool isStored = true;
        try
        {
            // A missing file is stored as empty bytes, so that a repeated run also does without it.
            byte[] stored = scenario.ReadBytes(path.Value, at =>
            {
                isStored = false;
                bool mayLack = path == scenario.Sections.Matrix;
                return mayLack && !Path.Exists(at) ? [] : MatrixFileSerializer.Pack(file = ReadFile(at), at);
            });
            if (stored.Length == 0)
            {
                scenario.Note($"{path.Value} is not there: all travel times are estimated from straight lines");
                return null;
            }

            file ??= MatrixFileSerializer.Unpack(stored, scenario.CandidatesFor, ReadFile);
            if (MatrixFileSerializer.IsTooLarge(file))
            {
                scenario.NoteOn(
                    NoteTopic.UnstoredFile,
                    $"{path.Value} is too large to be stored with a run: keep it to resume, fork or verify");
            }
        }
        catch (FileNotFoundException e) when (isStored)
        {
            scenario.Lack(path.Problem(
                $"that {e.FileName} is gone or has changed",
                "the file that the run was made with: there, beside the store, or in the working folder"));
        }
        catch (Exception e) when (
            e is IOException or InvalidDataException or UnauthorizedAccessException or ArgumentException
            or NotSupportedException or FormatException)
        {
            string cause = e switch
            {
                InvalidDataException => e.Message,
                FileNotFoundException or DirectoryNotFoundException => "no such file",
                _ => "it cannot be read",
            };
            scenario.Problem(path.Problem(
                $"\"{path.Value}\" ({cause})", "a square table of travel times: JSON of OSRM or VROOM, or CSV"));
        }

        return file;
    }
}

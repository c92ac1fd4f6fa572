using TaskSwarm.Kernel;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Import;
using TaskSwarm.Logistics.Plans.Numbering;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Logistics.Plans;

/// <summary>Reads a plan from a table, as <c>export</c> writes it or as people type and edit it.</summary>
internal sealed class PlanSheetReader
{
    private const string ActualArrival = "actual_arrival";
    private const string ActualDeparture = "actual_departure";

    /// <summary>The upper limit for a plausible distance: the Earth's circumference.</summary>
    private const double MaxLegKm = 40_000;

    private static readonly TableColumn Vehicle =
        OrderAndVehicleColumns.Vehicles.Columns[0] with { Key = "vehicle", IsKey = false, IsRequired = true };

    private static readonly KnownTitles Titles = new(typeof(PlanSheetReader).Assembly, "plan");
    private static readonly TableColumn Arrival = new("arrival", CellForm.Clock, Titles["arrival"]);
    private static readonly TableColumn Departure = new("departure", CellForm.Clock, Titles["departure"]);

    /// <summary>The columns that say what has happened. They are read only with <see cref="FromPlanSection.Now"/>.
    /// </summary>
    private static readonly TableColumn[] Actuals = Titles.Name(
        new(ActualArrival, CellForm.Clock),
        new(ActualDeparture, CellForm.Clock),
        new(StatusColumnReader.Key, CellForm.Text));

    /// <summary>Column titles that name the vehicle in a vehicle table, but may name the customer in a plan.</summary>
    private static readonly string[] Generic = ["name", "id"];

    /// <summary>The columns of an exported sheet that are derived from other columns or describe an order. They are not
    /// reported as unknown.</summary>
    private static readonly string[] Results =
        ["begin", "window_from", "window_to", "expect_from", "expect_until", "latitude", "longitude", "x_m", "y_m"];

    private readonly TableReading _sheet;
    private readonly SheetColumnDetector _columns;
    private readonly TimeOfDayConverter _days;
    private readonly MapProjection? _map;
    private readonly bool _needsTimes;

    /// <summary>Whether the sheet is read for replanning during the day, so that all its times must be valid.</summary>
    private readonly bool _hasHappened;
    private readonly Dictionary<string, ColumnReader> _clocks = [];
    private readonly StatusColumnReader _status;

    private PlanSheetReader(
        TableReading sheet, SheetColumnDetector columns, TimeOfDayConverter days, MapProjection? map, bool needsTimes,
        PlanWarnings warnings)
    {
        _status = new StatusColumnReader(sheet, warnings);
        _sheet = sheet;
        _columns = columns;
        _days = days;
        _map = map;
        _needsTimes = needsTimes;
        _hasHappened = sheet.Layout.Columns.Contains(Actuals[0]);
        foreach (TableColumn clock in (TableColumn[])[Arrival, Departure])
        {
            if (sheet[clock.Key] is { } found)
            {
                _clocks[clock.Key] = needsTimes ? found : new ColumnReader(sheet, found.Place, clock, []);
            }
        }

        foreach (string key in Actuals.Select(column => column.Key)
            .Where(key => _hasHappened && sheet[key] is not null))
        {
            _clocks[key] = sheet[key]!;
        }
    }

    /// <summary>Creates the checker for a vehicle's hand-entered times, by vehicle name. It gives null if the day has
    /// not begun or the vehicle is unknown.</summary>
    private Func<string, EnteredTimeChecker?> ClockOf { get; init; } = _ => null;

    private bool HasActualTimes => (_sheet[ActualArrival] ?? _sheet[ActualDeparture]) is not null;

    private bool SaysWhatIsDone => _hasHappened && (HasActualTimes || _sheet[StatusColumnReader.Key] is not null);

    /// <exception cref="InputException">The file is not a plan.</exception>
    public static List<PlanRow> Read(
        ScenarioReading<LogisticsSections> scenario, FleetPlan plan, string path, byte[] bytes, PlanWarnings warnings)
    {
        FromPlanSection section = scenario.Sections.FromPlan!;
        bool needsTimes = section.Timed == true || section.Now is not null;
        IEnumerable<string> remarks = (scenario.Sections.Requests ?? []).SelectMany(request => request.Notes ?? [])
            .Concat((scenario.Sections.Vehicles ?? []).SelectMany(vehicle => vehicle.Notes ?? []));
        HashSet<string> exported =
            [.. Results, .. new SheetNoteCellBuilder().Of([.. remarks])!.Select(note => note.Key)];
        TableLayout[] layouts = [.. Layouts(needsTimes, section.Now is null ? [] : Actuals)];
        TableReading? Open(TableLayout layout, List<Problem> problems)
        {
            int Fit(TextTable head) => new TableReading(head, layout, ChoicesOf(section)).Fit;
            TextTable? table = scenario.Mappings.Begin("plan", path).Open(bytes, problems, Fit);
            TableChoices choices = ChoicesOf(section);
            TableReading? sheet = table is null ? null : new(table, layout with { HarmlessTitles = exported }, choices);
            problems.InsertRange(0, sheet is null ? [] : choices.Unused());
            return sheet;
        }

        foreach (TableLayout layout in layouts)
        {
            List<Problem> problems = [];
            List<string> notes = [];
            if (Open(layout, problems) is not { Fit: > 0 } sheet)
            {
                continue;
            }

            var days = new TimeOfDayConverter(scenario);
            var columns = new SheetColumnDetector(sheet, days, path);
            columns.FindKinds();
            columns.AssumeOrderOfRows();
            if (section.Timed != false || needsTimes)
            {
                columns.FindTimes();
                columns.WarnOfLostTimes();
            }

            Func<string, int> vehicleOf = PlanMatcher.VehicleIndexOf(plan);
            var reader = new PlanSheetReader(sheet, columns, days, scenario.Map, needsTimes, warnings)
            {
                ClockOf = name => scenario.Sections.Now is { } now
                    && plan.Fleet.ElementAtOrDefault(vehicleOf(name)) is { } van
                    ? new EnteredTimeChecker(van, days, days.Start + now.Micros, warnings)
                    : null,
            };
            var mapper = new Lazy<TableMapper>(sheet.Mapper);
            List<SheetRow> all = new RoundedIdRestorer(plan, mapper, reader.PositionIn).Restore(reader.SheetRows(path));
            List<PlanRow> rows = new PlanRowRenamer(scenario, plan, mapper)
                .Apply(reader.Rows(all), () => new SheetStopReader(sheet.Table, scenario).Of(all, reader.PositionIn));
            sheet.Report(notes);
            foreach (string note in notes)
            {
                scenario.Note(note);
            }

            return problems.Count == 0 ? rows : throw new InputException([.. problems.Distinct()]);
        }

        // No layout fits, so report the problems and the column mapping of the first (usual) layout.
        List<Problem> ofUsual = [];
        Open(layouts[0], ofUsual)?.Report([]);
        throw new InputException([.. ofUsual.Distinct()]);
    }

    /// <summary>Whether an extra column with this title could be mistaken for a standard column when an exported sheet
    /// is read again. The vehicle column is exempt, because its exported title always wins.</summary>
    public static bool MayBeMistakenForColumn(string title) => Layouts(needsTimes: true, Actuals).First().Columns
        .Any(column => column.Key != "vehicle" && new ColumnTitle(title, "", "").Match(column, []) is not null);

    /// <summary>The layouts to try: the usual one, then one without stop numbers, for sheets whose column <c>stop</c>
    /// or <c>id</c> holds names.</summary>
    private static IEnumerable<TableLayout> Layouts(bool needsTimes, TableColumn[] actuals)
    {
        // Times that are not needed are read as text, so that an invalid time cannot make the sheet fail.
        TableColumn Time(TableColumn clock) => needsTimes ? clock : clock with { Form = CellForm.Text, Units = [] };
        TableColumn[] common =
        [
            OrderAndVehicleColumns.Orders.Columns[0] with { Key = "order", IsKey = false, IsRequired = true },
            new("what", CellForm.Text, "what"), new("tour", CellForm.Text, Titles["tour"]),
            new("pinned", CellForm.Text, Titles["pinned"]), Time(Arrival), Time(Departure),
            new("leg_km", CellForm.Text, "leg_km"), new("total_km", CellForm.Text, "total_km"),

            // These columns are mapped even before the day, so that the same mapping works for replanning later.
            .. actuals is [] ? Actuals.Select(one => new TableColumn(one.Key, CellForm.Text, one.Names)) : actuals,
        ];
        string[] names =
        [
            .. Vehicle.Names.Except(Generic), "route?", "route_name?", "route_id?", "route_no?",
            .. Generic.Select(name => name + "?"),
        ];
        var stop = new TableColumn("stop", CellForm.Text, Titles["stop"]);
        yield return new TableLayout("fromPlan", [Vehicle with { Names = names }, .. common, stop], row => row);
        yield return new TableLayout("fromPlan", [Vehicle, .. common], row => row);
    }

    /// <summary>The user's column choices. Hints suggest command-line options if an option named the file, and scenario
    /// fields otherwise.</summary>
    private static TableChoices ChoicesOf(FromPlanSection section) => new()
    {
        Columns = [.. (section.Columns ?? []).Select(column => (column.Key, column.Value))],
        Place = section.File.Place.File.StartsWith("--", StringComparison.Ordinal) ? null : section.File.Place,
    };

    private static string Some(IEnumerable<int> lines)
    {
        int[] all = [.. lines.Order()];
        return (all is [_] ? "row " : "rows ") + Listing.Some(all);
    }

    private List<SheetRow> SheetRows(string path)
    {
        List<SheetRow> all = [.. _sheet.Table.Rows.Select(RowOf)];
        if (FillVehiclesDown(all) is [_, ..] filled)
        {
            _sheet.Mapper.Note($"{path}: the vehicle above also holds for {Some(filled)}");
        }

        return all;
    }

    private List<PlanRow> Rows(List<SheetRow> all)
    {
        List<PlanRow> rows = [];
        foreach (IGrouping<string, SheetRow> own in
            all.Where(row => row.Vehicle != "").GroupBy(row => row.Vehicle.ToLowerInvariant()))
        {
            ILookup<bool, SheetRow> isByTime =
                own.ToLookup(row => row.What == PlanRow.Stranded || row is { What: PlanRow.Breakdown, Stop: null });
            var tours = new SheetTourSorter([.. isByTime[false]], TourOf);
            if (tours.Overruled is [_, ..] moved && !_sheet.IsChosen("stop"))
            {
                _sheet.Mapper.Assume(
                    "", $"{own.First().Vehicle} follows its stop numbers, not the order of the rows",
                    "renumber the stops, or delete their column to follow the rows", moved.Order());
            }

            _columns.WarnIfToursAreLost(own.First().Vehicle, tours);
            rows.AddRange(PlanRowsOf(tours, isByTime[true], ClockOf(own.First().Vehicle)));
        }

        return rows;
    }

    /// <summary>Fills each empty vehicle cell from the row above, and returns the lines of the filled rows that have an
    /// order. A vehicle whose name is repeated in its rows is not filled down: there, the user cleared the cell to
    /// unassign the order.</summary>
    private static List<int> FillVehiclesDown(List<SheetRow> rows)
    {
        HashSet<string> repeated =
        [
            .. rows.Zip(rows.Skip(1))
                .Where(pair => pair.First.Vehicle == pair.Second.Vehicle && pair.Second.Order != "")
                .Where(pair => pair.First.Tour == pair.Second.Tour)
                .Select(pair => pair.First.Vehicle),
        ];
        List<int> filled = [];
        string above = "";
        for (int i = 0; i < rows.Count; i++)
        {
            SheetRow row = rows[i];
            if (row.Vehicle != "" || row.What is "not done" or "finding")
            {
                above = repeated.Contains(row.Vehicle) ? "" : row.Vehicle;
            }
            else if (above != "")
            {
                rows[i] = row with { Vehicle = above };
                if (row.Order != "")
                {
                    filled.Add(row.Cells.Line);
                }
            }
        }

        return filled;
    }

    /// <summary>Converts one vehicle's rows: those of its tours, then the breakdowns and stranded loads in
    /// <paramref name="byTime"/>, which are ordered by time.</summary>
    private IEnumerable<PlanRow> PlanRowsOf(
        SheetTourSorter tours, IEnumerable<SheetRow> byTime, EnteredTimeChecker? clock)
    {
        var timer = new StopTimingTracker();
        List<PlanRow> rows = [];
        bool isExport = _hasHappened && _sheet["leg_km"] is not null && !tours.IsEdited;
        long? left = null;
        foreach (TourRow placed in tours.Rows)
        {
            PlanRow read = PlanRowOf(placed, clock);
            if (isExport && read.What != PlanRow.Delay)
            {
                read = read with { ExportedTripMicros = ExportedTime(placed.Row, Arrival.Key) - left };
                left = ExportedTime(placed.Row, Departure.Key);
            }

            rows.Add(timer.Next(read, read.Arrival, read.Departure));
        }

        bool isEdited = tours.IsEdited || timer.HasGaps;
        foreach (SheetRow row in byTime)
        {
            // A stranded load belongs to the breakdown with the same tour and stop number, or else to the tour of the
            // row above.
            int own = Array.FindIndex(tours.Rows, other => other.Row.What == PlanRow.Breakdown
                && (other.Row.Tour, other.Row.Stop) == (row.Tour, row.Stop));
            PlanRow? before = own >= 0 ? rows[own] : rows.Take(tours.Rows.Length).LastOrDefault(IsAbove);
            int tour = row.What == PlanRow.Stranded ? before?.Tour ?? 1 : PlanRow.NoTour;
            PlanRow read = PlanRowOf(new TourRow(row, tour, IsLoose: false), clock: null);
            rows.Add(own < 0 ? read : read with { Arrival = rows[own].Arrival, Timing = rows[own].Timing });

            bool IsAbove(PlanRow other) => other.Place.Line < row.Cells.Line;
        }

        rows = rows.ConvertAll(row => isEdited || row.IsDone is not null ? row with { LegMillimetres = null } : row);
        PlanRow[] others = [.. rows.Where(row => row.Order == "")];
        return rows.Where(row => row.Order != "" || row.IsPinned || row.What is PlanRow.Breakdown or PlanRow.Turn)
            .Select(row => row with { IsEdited = isEdited, Back = timer.Latest, Others = others });
    }

    private PlanRow PlanRowOf(TourRow placed, EnteredTimeChecker? clock)
    {
        SheetRow row = placed.Row;
        long? arrived = Time(row, ActualArrival, clock);
        long? left = Time(row, ActualDeparture, clock);
        bool hasActual = (arrived ?? left) is not null;
        RowStatus status =
            _hasHappened && !IsExportedAttempt(row.Cells) ? _status.Of(row.Cells, hasActual) : RowStatus.Unstated;
        bool isStop = row.Order != "";

        // An actual time overrides the status "not done", except for a stop or a break that has an end time.
        bool mayBeDenied = isStop || !hasActual || (row.What == "break" && left is not null);
        bool isDenied = mayBeDenied && status is RowStatus.Open or RowStatus.Failed;
        bool isDone = !isDenied && (hasActual || status == RowStatus.Done);
        bool hasFailed = isStop && isDenied && (status == RowStatus.Failed || left is not null);

        // Without columns for actual times, users enter them in the planned-time columns, unless the sheet is an export
        // (has leg_km).
        bool isNoted = !HasActualTimes && _sheet["leg_km"] is null && (isDone || hasFailed || !SaysWhatIsDone);
        EnteredTimeChecker? ofPlanned = isNoted ? clock : null;
        bool keepsArrival = !hasActual || (row.What == PlanRow.Breakdown && arrived is null);
        return new PlanRow(_sheet.Table.PlaceOf(row.Cells.Line), row.Vehicle, placed.Tour, row.Order, row.What)
        {
            IsPinned = IsPinned(row.Cells),
            IsLoose = placed.IsLoose,
            IsDone = SaysWhatIsDone ? isDone : null,
            IsDenied = isDenied,
            WasTried = hasFailed || (isStop && isDenied && hasActual),
            HasFailed = hasFailed,
            Failure = FailureIn(row.Cells, status),
            Attempted = IsExportedAttempt(row.Cells) ? OrderIn(row.Cells) : null,
            Arrival = keepsArrival ? Time(row, Arrival.Key, ofPlanned) : arrived,
            Begin = hasActual ? null : ExportedTime(row, "begin"),
            Departure = hasActual ? left : Time(row, Departure.Key, ofPlanned),
            IsPlannedLate = Exported(row.Cells, "late_min").Select(ColumnReader.NumberOf).FirstOrDefault() > 0,
            At = PositionIn(row.Cells),
            LegMillimetres = row.LegKm is >= 0 and < MaxLegKm ? (long)Math.Round(row.LegKm.Value * 1e6) : null,
        };
    }

    /// <summary>The row's cell under a title that only exports write; an empty sequence if the sheet lacks that column.
    /// </summary>
    private IEnumerable<string> Exported(TableRow row, string title) => _sheet.Table.Names.Index()
        .Where(name => name.Item.Equals(title, StringComparison.OrdinalIgnoreCase))
        .Select(name => row.Cells[name.Index]);

    private long? ExportedTime(SheetRow row, string title) =>
        Exported(row.Cells, title).Select(_days.InstantOf).FirstOrDefault();

    private Vec3? PositionIn(TableRow row)
    {
        double? Under(string title) => Exported(row, title).Select(ColumnReader.NumberOf).FirstOrDefault();
        if ((Under("latitude"), Under("longitude")) is ({ } north, { } east) && Math.Abs(north) <= 90
            && _map is { } map)
        {
            return map.ToPlane(new GeoPoint(north, east));
        }

        return (Under("x_m"), Under("y_m")) is ({ } x, { } y) && Math.Abs(x) + Math.Abs(y) < 1e3 * MaxLegKm
            ? new Vec3(x, y, 0)
            : null;
    }

    private SheetRow RowOf(TableRow row) => new(
        row, Cell(row, "vehicle"), IsExportedAttempt(row) ? "" : OrderIn(row), WhatOf(row))
    {
        Tour = Number(row, "tour"),
        Stop = Number(row, "stop"),
        LegKm = Number(row, "leg_km"),
        TotalKm = Number(row, "total_km"),
    };

    private string OrderIn(TableRow row) => Cell(row, "order").TrimStart('#');

    /// <summary>Whether the row is an exported failed attempt. It records only the drive; an order that is still wanted
    /// has another row.</summary>
    private bool IsExportedAttempt(TableRow row) =>
        Cell(row, "what").Equals(PlanRow.Failed, StringComparison.OrdinalIgnoreCase);

    private string FailureIn(TableRow row, RowStatus status)
    {
        string word =
            status == RowStatus.Failed ? Cell(row, StatusColumnReader.Key) : Exported(row, "reason").FirstOrDefault("");
        return word == "" ? "not done" : word;
    }

    private string WhatOf(TableRow row) => Cell(row, "what").ToLowerInvariant() switch
    {
        PlanRow.Failed => PlanRow.Turn,
        "lunch" or "lunch break" or "pause" => "break",
        "wait" or "waiting" or "jam" or "traffic" or "traffic jam" => PlanRow.Delay,
        var what => what,
    };

    private string Cell(TableRow row, string key) => _sheet[key]?.TextIn(row) ?? "";

    private double? Number(TableRow row, string key) => ColumnReader.NumberOf(Cell(row, key).TrimStart('#'));

    private int? TourOf(SheetRow row) =>
        Cell(row.Cells, "tour") == "" ? null : row.Cells.Whole(_sheet["tour"]!.Place, int.MaxValue);

    private long? Time(SheetRow row, string key, EnteredTimeChecker? check)
    {
        string text = Cell(row.Cells, key);
        if (text == "" || !_clocks.TryGetValue(key, out ColumnReader? clock))
        {
            return null;
        }

        bool isNeeded = _needsTimes && (row.What is "start" or "break" || _hasHappened);
        long? time = _days.InstantOf(text)
            ?? _days.InstantOf($"{(isNeeded ? clock.Read(row.Cells) : clock.Peek(row.Cells))}");
        if (check is null || time is not { } written)
        {
            return time;
        }

        bool IsUnset(string actual) =>
            Cell(row.Cells, actual) is var cell && (cell == "" || EnteredTimeChecker.IsZero(cell));
        bool isAllZero = HasActualTimes && row.What != "start" && IsUnset(ActualArrival) && IsUnset(ActualDeparture);
        return check.Check(row, clock, written, isAllZero);
    }

    private bool IsPinned(TableRow row)
    {
        string word = Cell(row, "pinned").ToLowerInvariant();
        if (word is "x" or "y" or "yes" or "true" or "1" or "ja" or "wahr")
        {
            return true;
        }

        if (word is not ("" or "n" or "no" or "false" or "0" or "nein" or "falsch"))
        {
            row.Refuse(_sheet["pinned"]!.Place, "yes, x, no or nothing");
        }

        return false;
    }
}

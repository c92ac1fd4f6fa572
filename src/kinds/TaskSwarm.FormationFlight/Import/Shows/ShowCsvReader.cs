using TaskSwarm.FormationFlight.Import.Maps;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;
using static TaskSwarm.FormationFlight.Import.Maps.PlaceTableReader;

namespace TaskSwarm.FormationFlight.Import.Shows;

/// <summary>A CSV file of a show, whose columns have names or the usual order. It is read line by line, since shows
/// have millions of them.</summary>
internal sealed class ShowCsvReader
{
    /// <summary>The number of columns that are read of a polynomial piece: its duration, and 8 coefficients each for x,
    /// y and z.</summary>
    public const int PolynomialColumns = 25;

    private static readonly string[] Usual = ["ms", "x", "y", "z", "r", "g", "b"];

    private static readonly (string, double)[] Lengths = [("m", 1), ("cm", 0.01), ("mm", 0.001), ("ft", 0.3048)];

    private static readonly OrderedDictionary<string, HeightDatum> Heights = new(StringComparer.Ordinal)
    {
        ["z"] = HeightDatum.Ground,
        ["height"] = HeightDatum.Ground,
        ["agl"] = HeightDatum.Ground,
        ["alt"] = HeightDatum.Either,
        ["altitude"] = HeightDatum.Either,
        ["amsl"] = HeightDatum.SeaLevel,
        ["msl"] = HeightDatum.SeaLevel,
        ["elevation"] = HeightDatum.SeaLevel,
        ["ele"] = HeightDatum.SeaLevel,
    };

    private readonly char _separator;
    private readonly int _skipped;
    private readonly string[] _names;
    private readonly TableMapper _mapper;

    private ShowCsvReader(FlightImportFile file, string first, int titles, TableMapper mapper)
    {
        File = file;
        _mapper = mapper;
        _separator = ";\t,|".FirstOrDefault(first.Contains, ',');
        string[] cells = TextTable.CellsOf(first, _separator);
        bool hasHeader = cells.Length > 0 && NumberIn(cells[0]) is null;
        _skipped = hasHeader ? titles + 1 : 0;
        if (hasHeader)
        {
            _names = [.. cells.Select(TableColumn.Fold)];
        }
        else if (titles > 0)
        {
            _names = [];
        }
        else if (cells.Length >= PolynomialColumns)
        {
            _names = ["duration", "x_0"];
        }
        else if (cells.Length >= Usual.Length)
        {
            _names = Usual;
        }
        else
        {
            _names = Usual[..Math.Min(cells.Length, 4)];
        }

        string[] written = hasHeader ? cells : _names;
        mapper.Begin(IsPolynomial ? [] : written, "time", "x", "y", "z", "red", "green", "blue", "drone");
        (int Column, double? Size)[] times = Measured("us", "timestamp", "time", "t", "");
        int column = Choose("time", times.Select(time => time.Column));
        Time = (column, 1e6 / Array.Find(times, time => time.Column == column).Size ?? 0);
        IsInDegrees = Measured("m", "x", "px") is [] && Find(Latitudes) >= 0;
        Place = IsInDegrees
            ? [(Choose("x", All(Longitudes)), 1), (Choose("y", All(Latitudes)), 1), AxisOf("z", [.. Heights.Keys])]
            : [AxisOf("x", "x", "px"), AxisOf("y", "y", "py"), AxisOf("z", "z", "pz")];
        Colour = [.. ((string[])["red", "green", "blue"]).Select(name => Choose(name, All(name, name[..1])))];
        Drone = Choose("drone", All("drone", "agent", "name", "drone_id", "id"));
    }

    public FlightImportFile File { get; }

    /// <summary>The time column, and its units per second; these are 0 if the column's name gives no unit.</summary>
    public (int Column, double PerSecond) Time { get; }

    public bool IsPolynomial => _names is ["duration", "x_0", ..];

    /// <summary>Whether it is PX4's <c>vehicle_local_position</c> as <c>ulog2csv</c> writes it.</summary>
    public bool IsUlog => Find("timestamp") >= 0 && Find("xy_valid", "ref_lat") >= 0;

    /// <summary>Whether the table is a real drone's log with estimated positions. An exported run has exact positions,
    /// and is recognised by its colour columns.</summary>
    public bool IsEstimated => IsUlog && Find("red") < 0;

    /// <summary>The columns of x, y and z with their units in metres; -1 for one that is missing.</summary>
    public (int Column, double Unit)[] Place { get; }

    /// <summary>Whether x and y are the longitude and the latitude. Such a table may lack heights.</summary>
    public bool IsInDegrees { get; }

    /// <summary>What the heights of a table in degrees are measured from.</summary>
    public HeightDatum Datum =>
        Heights.GetValueOrDefault(_names.ElementAtOrDefault(Place[2].Column)?.Split('_')[0] ?? "");

    /// <summary>The columns of red, green and blue; -1 for one that is missing.</summary>
    public int[] Colour { get; }

    /// <summary>The column of the drones' names; -1 if the file has one drone.</summary>
    public int Drone { get; }

    /// <summary>The rows below the header.</summary>
    public IEnumerable<(int Line, string[] Cells)> Rows =>
        LinesOf(File).Skip(_skipped).Select(line => (line.Number, TextTable.CellsOf(line.Text, _separator)));

    /// <summary>The table of a file; null if it holds no paths.</summary>
    public static ShowCsvReader? Open(FlightImportFile file, TableMapper mapper) =>
        LinesOf(file).Take(TextTable.TitleRows)
            .Select((line, i) => new ShowCsvReader(file, line.Text, i, mapper)).FirstOrDefault(
                table => table.IsPolynomial || (table.Time.Column >= 0
                    && table.Place.Take(table.IsInDegrees ? 2 : 3).All(axis => axis.Column >= 0)));

    /// <summary>The units per second of the time column.</summary>
    /// <param name="areMillis">Whether milliseconds are likelier than seconds, if the title does not say.</param>
    public double PerSecond(bool areMillis)
    {
        (string, double)[] units = areMillis ? [("ms", 1e3), ("s", 1)] : [("s", 1), ("ms", 1e3)];
        return _mapper.ChooseUnit(Time.Column, Time.PerSecond > 0 ? Time.PerSecond : null, units);
    }

    /// <summary>The value that means full brightness: 255, or 1 if no colour value is larger than 1.</summary>
    public double FullColour()
    {
        IEnumerable<double> values = Rows.SelectMany(row => Colour.Select(column => Optional(row, column) ?? 0));
        bool areShares = values.All(value => value <= 1) && values.Any(value => value > 0);
        return _mapper.ChooseUnit(Colour[0], areShares ? null : 255, ("up-to-1", 1), ("up-to-255", 255));
    }

    /// <summary>The first column with one of the given names, as normalised by <see cref="TableColumn.Fold"/>; -1 if
    /// there is none.</summary>
    public int Find(params string[] names) => All(names).FirstOrDefault(-1);

    public double? Optional((int Line, string[] Cells) row, int column) =>
        NumberIn(row.Cells.ElementAtOrDefault(column) ?? "");

    /// <summary>The number in a cell, which must be there and within bounds.</summary>
    public double Number((int Line, string[] Cells) row, int column, double min, double max) =>
        column < row.Cells.Length && NumberIn(row.Cells[column]) is { } number && number >= min && number <= max
        && !MayBeThousands(row.Cells[column], column)
            ? number
            : throw File.Error(
                row.Line, _names.ElementAtOrDefault(column) ?? Invariant($"column {column + 1}"),
                column < row.Cells.Length ? InstanceText.Quoted(row.Cells[column]) : "the end of the line",
                Invariant($"a number from {min} to {max}"),
                MayBeThousands(row.Cells.ElementAtOrDefault(column), column) ? "do not separate thousands" : null);

    /// <summary>Whether a time in milliseconds may have a thousands separator: <c>4.000</c> in a spreadsheet is hardly
    /// four milliseconds.</summary>
    private bool MayBeThousands(string? cell, int column) =>
        _separator != ',' && Time == (column, 1e3) && cell is [not '0', '.' or ',', _, _, _];

    /// <summary>The lines without comments and empty rows. NumPy writes its header as a comment.</summary>
    private static IEnumerable<(int Number, string Text)> LinesOf(FlightImportFile file) =>
        file.Lines.Where(line => line.Text[0] != '#' && line.Text.AsSpan().ContainsAnyExcept(",;|"));

    /// <summary>The columns with one of the given names, each with the size of the unit in its title, if any. Columns
    /// with a unit come first.</summary>
    private (int Column, double? Size)[] Measured(string unit, params string[] names) => (
        from name in names
        from column in _names.Index()
        where name == "" ? column.Item is "ms" or "msec" or "seconds" : column.Item.Split('_')[0] == name
        let size = UnitWords.SizeOf(column.Item[name.Length..].TrimStart('_'), unit)
        where size is not null || column.Item == name
        orderby size is null
        select (column.Index, size)).ToArray();

    private IEnumerable<int> All(params string[] names) =>
        names.Select(name => Array.IndexOf(_names, name)).Where(column => column >= 0);

    private int Choose(string field, IEnumerable<int> candidates) =>
        _mapper.Choose(field, IsPolynomial ? [] : candidates, rivalsMatter: field != "drone");

    /// <summary>The column of an axis, and its unit in metres. The default is metres, which all show software uses.
    /// </summary>
    private (int Column, double Unit) AxisOf(string axis, params string[] names)
    {
        (int Column, double? Size)[] found = Measured("m", names);
        int column = Choose(axis, found.Select(one => one.Column));
        double stated = Array.Find(found, one => one.Column == column).Size ?? 1;
        return (column, column < 0 ? 1 : _mapper.ChooseUnit(column, stated, Lengths));
    }

    private double? NumberIn(string cell) =>
        FlightImportFile.NumberIn(_separator == ',' ? cell : cell.Replace(',', '.'));
}

using TaskSwarm.Kernel.Random;
using static System.FormattableString;
using static TaskSwarm.Regret.Written;

namespace TaskSwarm.Regret;

/// <summary>The formations of a random mission in three dimensions: flat, upright and solid shapes, on a course, over a
/// hill, or as a light show above the pads; under a ceiling, and past a building.</summary>
internal sealed class FlightSite
{
    private const int MaxRows = 5;

    /// <summary>So many drones can write a letter.</summary>
    private const int DronesPerLetter = 8;

    private readonly RandomStream _random;
    private readonly int _drones;
    private readonly int _height;
    private readonly int _hill;
    private readonly bool _isShow;
    private readonly List<string> _traits = [];

    /// <summary>An upper bound on the height of its formations, m.</summary>
    private int _tallest;

    /// <param name="random">The scenario's stream.</param>
    /// <param name="drones">The size of the fleet.</param>
    /// <param name="padsReach">How far pads may be from the origin, m.</param>
    public FlightSite(RandomStream random, int drones, int padsReach)
    {
        _random = random;
        _drones = drones;
        _isShow = random.OneIn(4);
        bool hasHill = !_isShow && random.OneIn(3);

        // A wide formation needs more height on a slope.
        _height = random.LogBetween(hasHill ? 16 + (drones / 3) : 12, 50);
        _hill = hasHill ? random.Between(_height / 2, _height + 15) : 0;
        int count = _isShow ? random.Between(2, 3) : random.Between(1, 2);
        string formations = string.Concat(Enumerable.Range(0, count).Select(f => $"  f{f}: {{ {Shape()} }}\n"));
        string mission = _hill > 0 ? OverHill(count, padsReach) : OverPlain(count, padsReach);
        string fence = Invariant($"fence: {{ ceiling: {_hill + _height + _tallest + random.Between(8, 30)}m }}\n");
        Text = $"control: {{ tick: 100ms, separation: {(_isShow ? 2 : 3)}m }}\nformations:\n{formations}{mission}"
            + Sometimes(2, "a ceiling", fence);
    }

    /// <summary>The sections of the scenario.</summary>
    public string Text { get; }

    public string Traits => string.Concat(_traits.Distinct().Select(trait => $", {trait}"));

    private string Sometimes(int oneIn, string trait, string text)
    {
        if (!_random.OneIn(oneIn))
        {
            return "";
        }

        _traits.Add(trait);
        return text;
    }

    private string Shape()
    {
        int spacing = _isShow ? _random.Between(4, 6) : _random.Between(6, 9);
        int side = (int)Math.Ceiling(Math.Sqrt(_drones));
        switch (_random.Between(1, _isShow ? 3 : 5))
        {
            case 1 when _drones > DronesPerLetter && _hill == 0:
                string word = _random.Pick("SWARM2027", "HELLO4YOU")[..Math.Min(9, _drones / DronesPerLetter)];
                _tallest = Math.Max(_tallest, spacing * (_drones / word.Length));
                _traits.Add("upright");
                return Invariant($"shape: text, text: {word}, spacing: {spacing}m");
            case 1 or 2:
                return Block("upright", spacing, deep: 1, high: Math.Min(MaxRows, side));
            case 3:
                return Block("solid", spacing, deep: Math.Max(2, side / 2), high: Math.Max(2, side / 2));
            default:
                // On a slope, the ends of a long formation would be in the ground.
                string flat = _hill > 0 || side > MaxRows
                    ? "grid"
                    : _random.Pick("vee", "line", "column", "circle", "grid");
                return Invariant($"shape: {flat}, spacing: {spacing}m");
        }
    }

    private string Block(string trait, int spacing, int deep, int high)
    {
        int middle = _drones / (deep * high) / 2;
        int Column(int slot) => (slot / high / deep) - middle;
        _tallest = Math.Max(_tallest, spacing * (high - 1));
        _traits.Add(trait);
        IEnumerable<string> offsets = Enumerable.Range(0, _drones).Select(slot => Invariant(
            $"[{-spacing * (slot / high % deep)}, {spacing * Column(slot)}, {spacing * (slot % high)}]"));
        return $"shape: custom, offsets: [{string.Join(", ", offsets)}]";
    }

    private string OverPlain(int count, int padsReach)
    {
        string Place(int reach) =>
            Invariant($"[{_random.Between(-reach, reach)}, {_random.Between(-reach, reach)}, {_height}]");
        string Leg(int f) => $"formation: f{f}, " + (_isShow
            ? Invariant($"hold: {_random.Between(2, 10)}s, light: \"#ffb000\"")
            : Invariant($"waypoints: [{Place(60)}, {Place(60)}], speed: {_random.Between(4, 8)}m/s"));
        _traits.Add(_isShow ? "a show" : "a course");
        int wall = padsReach + 8;
        string house = Invariant(
            $"obstacles: [{{ name: house, box: [{wall}, -20, 0], to: [{wall + 20}, 20, {_height - 5}] }}]\n");
        return $"mission:\n  at: {Place(_random.LogBetween(10, _isShow ? 50 : 150))}\n"
            + $"  legs:\n{Lines(Enumerable.Range(0, count).Select(Leg).Append("land: home"), indent: 4)}"
            + Sometimes(5, "a building", house);
    }

    /// <summary>Out over a ridge in the east, down behind it, and back. The formation keeps its heading.</summary>
    private string OverHill(int count, int padsReach)
    {
        int foot = padsReach + 15;
        int slope = Math.Max(50, 2 * _hill);
        int speed = _random.Between(6, 8);
        string top = Invariant($"[{foot + slope}, 0, {_hill + _height}]");
        string behind = Invariant($"[{foot + (2 * slope)}, 0, {_height}]");
        string home = Invariant($"[{foot}, 0, {_height}]");
        string[] legs =
        [
            Invariant($"formation: f0, heading: [0, 1], waypoints: [{top}, {behind}], speed: {speed}m/s, hold: 5s"),
            Invariant($"formation: f{count - 1}, heading: [0, 1], waypoints: [{top}, {home}], speed: {speed}m/s"),
            "land: home",
        ];
        _traits.Add("a hill");
        return $"mission:\n  at: {home}\n  legs:\n{Lines(legs, indent: 4)}"
            + Invariant($"  ground: [[{foot}, 0, 0], [{foot + slope}, 0, {_hill}], [{foot + (2 * slope)}, 0, 0]]\n");
    }
}

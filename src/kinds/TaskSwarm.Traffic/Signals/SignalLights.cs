using TaskSwarm.Kernel.Codec;
using TaskSwarm.Traffic.Roads;

namespace TaskSwarm.Traffic.Signals;

/// <summary>
/// The lights of a crossing. They show phases as the controller orders, with yellow before each change, or the fixed
/// program if there is no controller or it is silent.
/// </summary>
/// <remarks>The timeout is the seconds of silence until the fixed program runs; 0 without a controller.</remarks>
internal sealed class SignalLights(SignalCrossing crossing, SignalSection signals, int timeout)
{
    /// <summary>Instead of a phase: yellow, with free turns only.</summary>
    public const int Yellow = -1;

    /// <summary>The movements that may go: at yellow, in each phase, and at a dark signal.</summary>
    [Transient]
    private readonly bool[][] _greens =
    [
        [.. crossing.Movements.Select(m => crossing.StaysGreen(m, signals))],
        .. crossing.Phases.Select(p => p.IsGreen.ToArray()),
        [.. crossing.Movements.Select(_ => true)],
    ];

    private readonly int _green = (int)signals.Green.Seconds;
    private readonly int _yellow = (int)signals.Yellow.Seconds;
    private readonly int _cycle = crossing.Cycle;
    private readonly SignalProgram? _program = crossing.Program;

    /// <summary>The step of that program in this second; null while a controller decides.</summary>
    [Transient]
    private ProgramStep? _step;

    private int _ordered;
    private int _lastOrder;
    private int _next;
    private int _yellowLeft;

    /// <summary>The phase that is shown, or <see cref="Yellow"/>.</summary>
    public int Shown { get; private set; }

    /// <summary>Whether the fixed program runs because the controller is silent.</summary>
    public bool IsAlone { get; private set; }

    /// <summary>Whether the lights are off: everybody may drive, and gives way.</summary>
    public bool IsDark { get; set; }

    public ReadOnlySpan<bool> IsGreen
    {
        get
        {
            if (IsDark)
            {
                return _greens[^1];
            }

            return _step is null ? _greens[Shown + 1] : _step.IsGreen.AsSpan();
        }
    }

    public void Order(int phase, int second)
    {
        _ordered = phase;
        _lastOrder = second;
    }

    public void Advance(int second)
    {
        IsAlone = timeout > 0 && second - _lastOrder > timeout;
        _step = null;
        if ((timeout == 0 || IsAlone) && _program is not null)
        {
            (_step, _next) = _program.At(second);
            Shown = _step.IsClearing ? Yellow : _next;
            _yellowLeft = 0;
            return;
        }

        if (timeout == 0 || IsAlone)
        {
            int at = second % (_cycle * (_green + _yellow));
            Shown = at % (_green + _yellow) < _green ? at / (_green + _yellow) : Yellow;
            _next = at / (_green + _yellow);
            _yellowLeft = 0;
            return;
        }

        _yellowLeft = Math.Max(0, _yellowLeft - 1);
        if (Shown == Yellow && _yellowLeft == 0)
        {
            Shown = _next;
        }

        if (_yellowLeft == 0 && Shown != _ordered)
        {
            Shown = Yellow;
            _next = _ordered;
            _yellowLeft = _yellow;
        }
    }
}

using TaskSwarm.Kernel.Time;

namespace TaskSwarm.ModelCollaboration;

/// <summary>Lengthens a <see cref="DefaultDeadline"/> when members are slower than known, as TCP does its timeout: to
/// twice the time of the last answer, or to twice the wait if nobody has answered.</summary>
internal sealed class AnswerTimes
{
    private SimTime _askedAt = SimTime.Never;
    private SimDuration _needed;
    private bool _isAnswered;

    /// <summary>The deadline for a round that usually needs no more than some time.</summary>
    public SimDuration DeadlineFor(SimDuration usual) => _needed > usual ? _needed : usual;

    /// <summary>Begins a request; one whose deadline is fixed teaches nothing.</summary>
    public void OnAsked(SimTime now, bool isMeasured)
    {
        _askedAt = isMeasured ? now : SimTime.Never;
        _isAnswered = false;
    }

    public void OnAnswered(SimTime now)
    {
        _isAnswered = true;
        Learn(now);
    }

    public void OnDeadline(SimTime now)
    {
        if (!_isAnswered)
        {
            Learn(now);
        }
    }

    private void Learn(SimTime now)
    {
        if (_askedAt < SimTime.Never)
        {
            _needed = SimDuration.FromSeconds(Math.Min(DefaultDeadline.LongestSeconds, 2 * (now - _askedAt).Seconds));
        }
    }
}

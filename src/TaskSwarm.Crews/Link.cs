using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews;

/// <summary>
/// The time slot of a transfer on a shared link. A transfer that is split across gaps is recorded as one slot that ends
/// when its last piece ends.
/// </summary>
internal readonly record struct LinkTurn(SimTime From, SimTime Until);

/// <summary>One direction of an agent's link that transfers share, first come first served.</summary>
internal sealed class Link
{
    /// <summary>The busy intervals, ascending.</summary>
    private readonly List<(SimTime From, SimTime Until)> _used = [];

    /// <summary>The end of its last transfer.</summary>
    public SimTime FreeFrom => _used.Count == 0 ? SimTime.Zero : _used[^1].Until;

    /// <summary>
    /// When the given inputs have all reached an agent, assuming no other transfers. Each input has a sender, a size,
    /// and a time from which it can be sent.
    /// </summary>
    public static SimTime ArrivalOf(
        CrewPlan plan, int agent, IEnumerable<(int From, double Bytes, SimTime Since)> inputs)
    {
        SimTime arrival = SimTime.Zero;
        SimTime free = SimTime.Zero;
        foreach ((int from, double bytes, SimTime since) in plan.SharesLinks ? inputs.OrderBy(i => i.Since) : inputs)
        {
            long micros = from == InputSource.Unknown ? 0 : plan.Whole.TransferMicros(from, agent, bytes);
            if (plan.SharesLinks && micros > 0)
            {
                free = SimTime.Max(free, since) + TimeFor(plan, agent, bytes);
            }

            arrival = SimTime.Max(SimTime.Max(arrival, free), since + new SimDuration(micros));
        }

        return arrival;
    }

    /// <summary>
    /// The earliest sending time of an input that an agent requests at <paramref name="asked"/>. Adds the latency of
    /// the request and the usual latency of the answer, which an early commit can no longer hide.
    /// </summary>
    public static SimTime FetchedFrom(CrewPlan plan, int from, int agent, SimTime asked) =>
        from == agent || from == InputSource.Unknown
            ? asked
            : asked + plan.LatencyOf(agent, from)
                + new SimDuration(Math.Min(plan.Latency.Micros, plan.LatencyOf(from, agent).Micros));

    /// <summary>How long some bytes occupy the link of an agent.</summary>
    public static SimDuration TimeFor(CrewPlan plan, int agent, double bytes) =>
        new(plan.Whole.TransferMicros(InputSource.Store, agent, bytes));

    /// <summary>
    /// When an agent's link, which is busy until <paramref name="free"/>, has also carried the transfers that are ready
    /// by <paramref name="by"/>.
    /// </summary>
    public static SimTime FreeAfter(
        CrewPlan plan, int agent, SimTime free, IEnumerable<(SimTime Ready, double Bytes)> transfers, SimTime by)
    {
        foreach ((SimTime ready, double bytes) in transfers.Where(t => t.Ready <= by).OrderBy(static t => t.Ready))
        {
            free = SimTime.Max(free, ready) + TimeFor(plan, agent, bytes);
        }

        return free;
    }

    public void Clear() => _used.Clear();

    /// <summary>Like <see cref="Reserve"/>, but returns the whole time slot.</summary>
    public LinkTurn TakeTurn(SimTime now, SimTime from, SimDuration length)
    {
        SimTime end = Reserve(now, from, length);
        return new LinkTurn(end - length, end);
    }

    /// <summary>What <see cref="Reserve"/> would return.</summary>
    public SimTime EndIfReserved(SimTime from, SimDuration length)
    {
        for (int next = FirstEndingFrom(from); next < _used.Count && _used[next].From < from + length; next++)
        {
            length -= SimTime.Max(from, _used[next].From) - from;
            from = SimTime.Max(from, _used[next].Until);
        }

        return from + length;
    }

    /// <summary>Frees the time slot of an interrupted transfer.</summary>
    public void Release(LinkTurn turn)
    {
        int at = _used.FindIndex(use => use.From < turn.Until && turn.Until <= use.Until);
        if (at < 0)
        {
            return;
        }

        (SimTime From, SimTime Until)[] rest = [(_used[at].From, turn.From), (turn.Until, _used[at].Until)];
        _used.RemoveAt(at);
        _used.InsertRange(at, rest.Where(static use => use.From < use.Until));
    }

    /// <summary>
    /// Reserves the earliest free time from <paramref name="from"/> on, split across gaps between earlier reservations.
    /// </summary>
    /// <returns>The end of the transfer.</returns>
    public SimTime Reserve(SimTime now, SimTime from, SimDuration length)
    {
        while (_used.Count > 0 && _used[0].Until <= SimTime.Min(now, from))
        {
            _used.RemoveAt(0);
        }

        int first = FirstEndingFrom(from);
        SimTime begin = from;
        SimTime at = from;
        while (first < _used.Count && _used[first].From < at + length)
        {
            length -= SimTime.Max(at, _used[first].From) - at;
            begin = SimTime.Min(begin, _used[first].From);
            at = SimTime.Max(at, _used[first].Until);
            _used.RemoveAt(first);
        }

        _used.Insert(first, (begin, at + length));
        return at + length;
    }

    private int FirstEndingFrom(SimTime from)
    {
        int first = _used.Count;
        while (first > 0 && _used[first - 1].Until >= from)
        {
            first--;
        }

        return first;
    }
}

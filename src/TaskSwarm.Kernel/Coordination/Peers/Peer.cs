using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// The interface through which a <see cref="PeerProtocol"/> observes and acts during one callback; do not keep it
/// beyond the callback. A path is a list of tasks that the robot would do in that order, after the tasks that it has
/// begun.
/// </summary>
public sealed class Peer
{
    private readonly AgentContext _context;
    private readonly PeerWork _work;
    private readonly ProtocolHost _host;

    /// <summary>
    /// Caches the schedule of the last path, since protocols usually ask for many bids on the same path.
    /// </summary>
    private (TaskId[] Path, int Changes, Func<TaskSpec, PathBid?> Bids)? _priced;

    internal Peer(AgentContext context, PeerWork work, ProtocolHost host)
    {
        _context = context;
        _work = work;
        _host = host;
    }

    /// <summary>This robot.</summary>
    public AgentId Self => Board.Self;

    /// <summary>The simulated time, which all peers share.</summary>
    public SimTime Now => _context.Now;

    /// <summary>Where the robot is, in metres.</summary>
    public Vec3 Position => _work.PositionAt(Now);

    /// <summary>The robot's own stream of random numbers.</summary>
    public RandomStream Random => _context.Stream(nameof(PeerProtocol));

    /// <summary>
    /// The other peers that this peer has heard of recently, directly or through other peers; ascending.
    /// </summary>
    public IReadOnlyList<AgentId> Others => field ??= [.. _work.Contacts.Live];

    /// <summary>The tasks that this peer believes to be ready and without a holder, the most urgent first.</summary>
    public IReadOnlyList<TaskId> Open =>
        [.. Board.Vacancies.Where(vacancy => vacancy.From <= Now).Select(static vacancy => vacancy.Task)];

    /// <summary>The robot's current path: the tasks that it holds and has not begun.</summary>
    public IReadOnlyList<TaskId> Path =>
        [.. _work.Waiting.Where(task => Board.IsHeld(task) && !_work.IsSetAside(task))];

    /// <summary>
    /// Whether the robot holds no task, begun or not. Tasks whose part is in another machine do not count.
    /// </summary>
    public bool IsIdle => _work.Contacts.Own.Claims.All(claim => _work.IsSetAside(claim.Task));

    /// <summary>
    /// The start of the next round, on a clock shared by all peers. A round is long enough for each peer to send a
    /// broadcast of the size of this peer's last broadcast.
    /// </summary>
    public SimTime NextRound => _host.Radio.NextRound(_context);

    /// <summary>The most rounds that news can need to reach all <see cref="Others"/> if nothing is lost; at least 1.
    /// </summary>
    public int Hops => Board.Plan.IsOneHop ? 1 : Math.Max(1, Others.Count);

    /// <summary>For protocols in which one peer awards tasks to another.</summary>
    public PeerClaims Claims => field ??= new PeerClaims(_context, _work);

    private PeerBoard Board => _work.Board;

    /// <summary>The description of a task that this peer has heard of.</summary>
    public TaskSpec SpecOf(TaskId task) => Board.SpecOf(task);

    /// <summary>The robot's share of the scenario's objective if it followed a path; null if it cannot.</summary>
    public double? CostOf(IReadOnlyList<TaskId> path) =>
        path.All(IsPossible) ? _work.CostOf(_context, path) * _context.BidFactor : null;

    /// <summary>The robot's bid for adding a task to a path; null if it cannot do both the path and the task.</summary>
    public PathBid? BidFor(TaskId task, IReadOnlyList<TaskId> path)
    {
        if (_priced is not { } priced || priced.Changes != Board.Changes || !priced.Path.SequenceEqual(path))
        {
            _priced = priced =
                ([.. path], Board.Changes, path.All(IsPossible) ? _work.BidsOn(_context, path) : static _ => null);
        }

        return IsPossible(task) && !priced.Path.Contains(task) && priced.Bids(SpecOf(task)) is { } bid
            ? bid with { Cost = bid.Cost * _context.BidFactor }
            : null;
    }

    /// <summary>
    /// Adopts a path: the robot takes the open tasks in it that it can do, and gives up the tasks of its former path
    /// that are not in it. A van chooses the order of its stops itself.
    /// </summary>
    public void Follow(IReadOnlyList<TaskId> path)
    {
        bool IsOpen(TaskId task) => Board.VacancyOf(task)?.From <= Now && IsPossible(task);

        IReadOnlyList<TaskId> former = Path;
        foreach (TaskId task in former.Except(path))
        {
            _work.Release(_context, task);
        }

        _work.Follow(_context, [.. path.Distinct().Where(task => former.Contains(task) || IsOpen(task))]);
    }

    /// <summary>Sends a copy of a message, which must be an immutable record, to one peer.</summary>
    /// <exception cref="ArgumentException">There is no such peer, or the message cannot be sent.</exception>
    public void Send(AgentId to, IMessage message) => _host.Send(_context, to, message);

    /// <summary>Sends a copy of a message to all peers in reach.</summary>
    /// <exception cref="ArgumentException">The message cannot be sent.</exception>
    public void Broadcast(IMessage message) => _host.Radio.Broadcast(_context, message);

    /// <summary>
    /// Sets the protocol's single timer, replacing any earlier setting. <see cref="SimTime.Never"/> cancels it.
    /// </summary>
    public void WakeAt(SimTime instant) => _host.WakeAt = instant;

    private bool IsPossible(TaskId task) => Board.Find(task) is { } known
        && (Board.IsHeld(task) || (known.Refusal is null && Board.Plan.CanDo(Self, task) && Board.IsReady(task)));
}

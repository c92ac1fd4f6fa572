using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>Tells the holder of a place in a team that all members are there, or that they have stayed long enough.
/// It is repeated while that holds.</summary>
internal sealed record TeamPresent(TaskId Task, bool IsDone) : IUnrecordedMessage;

/// <summary>The ground station's part in the points that need a team. Each member's place is a point of its own, which
/// is sold like any other. The station counts the common stay from the members' reports, and gives up the whole team
/// if it cannot be complete.</summary>
internal sealed class TeamControl(FlightPlan plan, Fleet fleet, ContractNetInitiator contracts, PointBook book)
{
    /// <summary>For each place whose holder is there: since when without a break, and its latest report.</summary>
    private readonly SortedDictionary<int, (SimTime Since, SimTime Until)> _present = [];

    /// <summary>The places whose holders have stayed long enough by their own, stricter count.</summary>
    private readonly SortedSet<int> _stayed = [];

    /// <summary>The teams that have stayed long enough, by their first points.</summary>
    private readonly SortedSet<int> _done = [];

    private VisitLeg Leg => book.Leg;

    public void Begin()
    {
        _present.Clear();
        _stayed.Clear();
        _done.Clear();
    }

    public void OnAwarded(int point) => _present.Remove(point);

    public void Note(SimTime now, AgentId drone, StatusReport report)
    {
        if (report.Rest?.Task is not TaskId task || plan.LegOf(task).Number != book.LegNumber
            || Leg.IndexOf(task) is var index && Leg.Points[index] is var point && point.Team is null
            || book.HolderOf(index) != drone)
        {
            return;
        }

        bool was = _present.TryGetValue(index, out (SimTime Since, SimTime Until) span) && IsFresh(span.Until, now);
        double reach = VisitPilot.ReachIn(plan) * (was ? SlotArrivals.Hysteresis : 1);
        _present.Remove(index);
        _stayed.Remove(index);
        _stayed.UnionWith(report.Rest.HasStayed ? [index] : []);
        if (now >= point.Release && report.Body.Position.DistanceTo(point.At) <= reach)
        {
            _present[index] = (was ? span.Since : now, now);
        }
    }

    /// <summary>Takes the steps that are due for the teams among the announced points.</summary>
    public void Proceed(AgentContext context, IReadOnlySet<int> announced)
    {
        foreach (PointTeam team in Leg.Teams.Where(team => announced.Contains(team.First)))
        {
            int[] open = [.. team.Points.Where(point => contracts.Find(Leg.TaskOf(point)) is not null)];
            if (_done.Contains(team.First) || (open.Length == team.Size && IsComplete(team, context.Now)))
            {
                Confirm(context, team, open);
            }
            else if (open.Length < team.Size || !CanStaff(context, team))
            {
                foreach (int point in open)
                {
                    contracts.Abandon(context, Leg.TaskOf(point), new FlightReason.NoTeam());
                }
            }
        }
    }

    private bool IsFresh(SimTime report, SimTime now) => now - report <= VisitPilot.TeamTimeout(plan);

    private bool IsComplete(PointTeam team, SimTime now) => team.Points.All(point =>
        book.HolderOf(point) != AgentId.None && _present.TryGetValue(point, out (SimTime Since, SimTime Until) span)
        && IsFresh(span.Until, now));

    private void Confirm(AgentContext context, PointTeam team, int[] open)
    {
        if (!_done.Contains(team.First) && team.Points.All(_stayed.Contains)
            && team.Points.Min(point => _present[point].Until)
            >= team.Points.Max(point => _present[point].Since) + Leg.Points[team.First].Stay)
        {
            _done.Add(team.First);
        }

        foreach (int point in open)
        {
            if (book.HolderOf(point) is var holder && holder != AgentId.None)
            {
                context.Send(holder, new TeamPresent(Leg.TaskOf(point), _done.Contains(team.First)));
            }
            else
            {
                contracts.CancelTask(context, Leg.TaskOf(point), new FlightReason.Unwanted());
            }
        }
    }

    /// <summary>Whether the drones that are left can fill a team. If they can only by changing places, as when the one
    /// drone with a lamp has won the camera's place, those places are offered again.</summary>
    private bool CanStaff(AgentContext context, PointTeam team)
    {
        if (!team.Points.Any(book.PutOff.Contains))
        {
            return true;
        }

        AgentId[] drones = [.. plan.DronesOf(Leg).Where(fleet.MayFly)];
        bool Stays(AgentId drone, int point) =>
            book.HolderOf(point) == AgentId.None ? book.MayTake(drone, point) : book.HolderOf(point) == drone;
        if (team.Staffing(drones, Stays) is not null)
        {
            return true;
        }

        Dictionary<AgentId, int>? places = team.Staffing(drones, book.MayTake);
        foreach (int point in places is null ? [] : team.Points)
        {
            if (book.HolderOf(point) is var holder && places!.GetValueOrDefault(holder, point) != point)
            {
                book.Refuse(point, holder, new FlightReason.NoSkill());
                contracts.Reannounce(context, Leg.TaskOf(point), new FlightReason.NoTeam());
                book.EnqueueAll([.. team.Points.Where(book.PutOff.Contains)]);
            }
        }

        // A silent drone may come back, so it still counts before the team is given up.
        return places is not null
            || team.Staffing([.. plan.DronesOf(Leg).Where(fleet.MaySearch)], book.MayTake) is not null;
    }
}

using System.Text.Json.Nodes;

namespace TaskSwarm.Tests.Reports.Explain.Law;

/// <summary>Every phrase in which an explanation names an agent, a task or an instant. Earlier ones are matched first.
/// </summary>
internal static class Phrases
{
    private const double CostRounding = 0.00051;

    public static Phrase[] OfConclusions { get; } = [.. Outcomes(), .. Delays(), .. Obstacles(), .. Losses()];

    public static Phrase[] OfHistories { get; } = [.. Negotiation(), .. Work(), .. Losses(), .. Notes()];

    private static Phrase[] Outcomes() =>
    [
        new("^{task} was done by {agent} at {at}", IsDone),
        new(", (but picked up )?{span} late(?=, because)", IsLate),
        new("{span} after its release", s => s.Span.Is(s.Run.EndOf(s.Task) - s.Run.Seconds(s.Task, "release_s"))),
        new("{span} to spare", s => s.Run.EndOf(s.Task) + s.Span.Earliest <= s.Run.Seconds(s.Task, "due_s")),
        new("{task} (was given up|was left out|expired|was cancelled|was dropped) at {at}", EndsUndone),
        new("{task} was not done when the run ended at {at}", EndsUndone),
        new("^{agent} was asked about .* won {number}", s => s.Number <= Won(s) && (s.Number > 0 || !HasDoneAny(s))),
        new("It waited {span} for {agent} to begin", s => s.IsHolder && Starts(s).Any(
            e => e.Time - s.Run.Seconds(s.Task, "release_s") >= s.Span.Earliest)),
    ];

    private static Phrase[] Delays() =>
    [
        new("it stayed until {at} with {agent}(, which was at {tasks})?", s => !s.IsHolder && s.HeldFrom <= s.At.Latest
            && (s.Happens("TaskAwarded") || s.Happens("TaskReannounced")) && WasAtAll(s, s.At.Latest)),
        new("it was with {agents} until each crashed, the last at {at}",
            s => s.Agents.All(agent => s.Run.Awards(s.Task, agent).Any() && s.Run.Outages(agent).Any())),
        new("{agent} was at {tasks} (first|at the same time)", s => s.IsHolder && WasAtAll(s, s.Run.EndOf(s.Task))),
        new("its team waited for {agent}, which was at {tasks}", s => !s.IsHolder && s.Tasks.All(
            other => s.Run.Events(other, "TaskStarted").Any(e => e.Time < s.Run.EndOf(s.Task)))),
        new("behind {tasks} in the queue of {agent}", s => s.IsHolder && WasAtAll(s, s.Run.EndOf(s.Task))),
        new("{tasks} came first(?=, and the shift of {agent})", s => WasAtAll(s, s.Run.EndOf(s.Task))),
        new("{task} was a straggler, and took {span}", Took),
        new("begun by {agent} at {at}", s => s.IsHolder && Begins(s)),
        new("{agent} was still at it, having begun at {at}", s => s.IsHolder && Begins(s)),
        new("{agent} was (on its way or waiting until|to begin it only at) {at}", s => s.IsHolder && Begins(s)),
        new("{agent}, which held it from {at} on, had not begun it", s => s.IsHolder && IsAwarded(s)
            && !Starts(s).Any(e => e.Time > s.At.Latest && e.Time < s.Run.EndOf(s.Task))),
        new("it was assigned only at {at}", s => s.Happens("TaskAwarded")),
        new("released only at {at}", s => s.At.Is(s.Run.Seconds(s.Task, "release_s"))),
        new("window open(ed|s) only at {at}", s => !s.Run.IsDone(s.Task) || s.At.Earliest <= s.Run.EndOf(s.Task)),
        new("output of {task}, which was there at {at}", s => s.Run.IsDone(s.Task) && s.At.Is(s.Run.EndOf(s.Task))),
        new("still needed the output of {task}|{task}, whose output it needs", s => !s.Run.IsDone(s.Task)),
        new("the output of {tasks} was on its way to {agent}", s => s.IsHolder && Emits(s, "InputMoved")),
        new("the way of {agent}|traffic held {agent} up", s => s.IsHolder && Emits(s, "LegDriven")),
        new("{agent} waited (for further orders until {at}|until {at}, to keep a ride short)",
            s => s.IsHolder && s.Run.OfAgent[s.Agent].Any(e => e.Name == "VehicleWaited" && s.At.Is(e.Time))),
        new(@"{agent} queued at \S+ until {at}", s => s.IsHolder && Visits(s).Any(e => s.At.Is(e.Seconds("began_s")))),
        new("{agent} was loaded until {at}", s => s.IsHolder && Visits(s).Any(e => s.At.Is(e.Seconds("until_s")))),
        new("{agent} could serve {task} only from {at} on", s => s.HasHeld
            && s.Run.Events(s.Task, "StopServed").Any(stop => s.At.Is(stop.Seconds("began_s")))),
        new("{agent} had to be set up", s => s.IsHolder && Emits(s, "TravelBegan")),
        new("{agent} was (in maintenance|busy with other work)", s => s.IsHolder),
        new("shift of {agent} was closed until {at}", s => s.IsHolder && s.Now.Is(s.At.Seconds)),
        new("{agent} (was out of its shift from|had paused since) {at}", s => s.IsHolder && s.Now.Is(s.At.Seconds)),
        new("The work paused at {at}", s => s.Run.Events(s.Task, "TaskStarted").Any(e => e.Time <= s.At.Latest)),
        new("{agent} cannot arrive before the window closes at {at}: even going straight there at {until}",
            s => s.IsHolder && Closes(s) && s.Until.Seconds <= s.At.Seconds),
        new("a fault slowed {agent} to .*? from {at} on",
            s => s.IsHolder && s.Referee.SlowDowns.Any(slow => slow.Agent == s.Agent && s.At.Is(slow.From))),
        new("delayed {task}, which comes before it", s => s.Run.IsDone(s.Task)),
    ];

    private static Phrase[] Obstacles() =>
    [
        new("{agent} (crashed|left the run) at {at}( \\([^)]*\\))?( and is down until {until}, after the run's end)?",
            s => s.HasHeld && Outages(s).Any() && (!s.Has("until") || IsRepairedAfterEnd(s))),
        new("{agents} (was|were) down|were down: {agents}|its holder {agents} is down", AreDown),
        new("{agents}, which held the role, is down", AreDown),
        new(@"{agents} broke down|lost for good \({agents}",
            s => s.Agents.All(agent => s.Run.Outages(agent).Any())),
        new("{agents} (was|were) cut off from {other}", s => s.Agents.Append(s.Other).Intersect(s.Referee.Cut).Any()),
        new("the messages of {agent}, which was up|it was taken from {agent}", s => s.HasHeld),
        new("{agent} gave it up", s => s.Run.Messages(s.Agent, s.Task).Any(m => m.Name == "InformFailure")),
        new("{agent} never confirmed the assignment of {at}|the assignment to {agent} at {at}", IsAwarded),
        new("the report of {agent}|{agent} did it, but", s => s.HasSent(s.Agent, "InformDone")),
        new("refused: [^;]*; {agent}", s => s.HasSent(s.Agent, "Refuse")),
        new("no agent can: [^;]*; {agent}", s => !s.Run.IsDone(s.Task)),
        new("displaced by {task}, which has a higher priority", s => s.Run.Events(s.Task, "TaskStarted").Any()),

        // A remedy is about a day that did not take place.
        new("(: fits |even without other orders).*", s => !s.Run.IsDone(s.Task)),
    ];

    private static Phrase[] Losses() =>
    [
        new("waited for {task}, which was not done", s => !s.Run.IsDone(s.Task)),
        new("lost, since {agents} was down", AreDown),
        new("the (better )?bids? of {agents}", s => s.Agents.All(agent => s.HasSent(agent, "Propose"))),
        new("the calls? to {agents}", s => s.Agents.All(agent => IsCalled(s, agent))),
        new("(reply-by time|answers counted until) {at}", s => s.At.Earliest <= s.Now.Latest),
    ];

    private static Phrase[] Negotiation() =>
    [
        new("^announced", s => s.Happens("TaskAnnounced")),
        new("released at {at}", s => s.At.Is(s.Run.Seconds(s.Task, "release_s"))),
        new("due at {at}", s => s.At.Is(s.Run.Seconds(s.Task, "due_s"))),
        new("its window closes at {at}", Closes),
        new("^{agent} calls {agents} for bids(.*due by {until})?", s => s.SentBy(s.Agent).Any()
            && s.Agents.All(called => s.Run.Messages(s.Agent, s.Task).Any(m => m.IsSent && m.Peer == called
                && (!s.Has("until") || m.Task is null || s.Until.Is(m.Seconds("reply_by_s")))))),
        new("^({agent} )?(bids|claims it with a score of) {number}( [sm])?( for {task})?(.*from {at} to {until})?",
            Bids),
        new("^{agents}( refuses?)?: ", s => s.Agents.All(agent => s.HasSent(agent, "Refuse"))
            && s.Agents.Any(agent => s.Agents.Length > 4 || s.SentBy(agent).Any())),
        new("^refuses {task}|^the answer of {agent}", s => s.SentBy(s.Agent).Any()),
        new(@"^(refuses|misses) \d+ calls until {until}|\d+ times, until {until}", IsLater),
        new("^its bid for {task}|^does not get {task}: no", s => s.HasSent(s.Agent, "Propose")),
        new("^is called for {task}", s => IsCalled(s, s.Agent)),
        new("^loses {task} to {agent}|^does not get {task}: it goes to {agent}", IsAwarded),
        new("^assigned to {agent}(, | and ){agents} as a team|^(wins|is assigned) {task} in a team with {agents}",
            s => IsAwarded(s) && s.Agents.All(member => IsTeamMember(s, member))),
        new("and led by {agent}", IsAwarded),
        new("^assigned to {agent}|^(wins|is assigned) {task}", IsAwarded),
        new("^is in the team of {agent} for {task}", IsAwarded),
        new("^passed on from {other} to {agent}", s => IsAwarded(s) && s.Other != s.Agent
            && s.Run.Awards(s.Task, s.Other).Any(e => e.Time <= s.Now.Latest)),
        new(@"^assigned \d+ more times until {until}, to {agents}", s => IsLater(s) && s.Agents.All(
            agent => s.Run.Awards(s.Task, agent).Any(e => e.Time >= s.Now.Earliest && e.Time <= s.Until.Latest))),
        new("by the interim leader {agent}", s => Emits(s, "InterimBegan")),
        new("^the assignment to {agent}", s => s.HeldFrom <= s.Now.Latest),
        new("^(taken back|still waiting): ({agent})?",
            s => s.Happens("TaskReannounced") && (!s.Has("agent") || s.HeldFrom <= s.Now.Latest)),
        new("^{tasks} (is|are) taken back: ({agent})?", s => s.Tasks.All(task => s.Run.Awards(task, s.Agent).Any()
            && s.Run.Events(task, "TaskReannounced").Any(e => s.Now.Is(e.Time)))),
    ];

    private static Phrase[] Work() =>
    [
        new("^({agent} )?begins( {task})?$", Begins),
        new("^{agent} goes on where it is|^goes on with {task}", IsAwarded),
        new("^({agent} )?cannot do (it|{task}) after all", s => s.SentBy(s.Agent).Any(m => m.Name == "InformFailure")),
        new("^{agent} reports it done|^has done {task}, but", s => s.SentBy(s.Agent).Any(m => m.Name == "InformDone")),
        new("^(done by {agent}|has done {task})(, {span} late)?", s => IsDone(s) && (!s.Has("span") || IsLate(s))),
        new("^its team has done {task}", s => s.Run.IsDone(s.Task) && s.Now.Is(s.Run.EndOf(s.Task))),
        new("^(not done|cancelled|dropped): ({agent})?|^the run ends.*",
            s => EndsUndone(s) && (!s.Has("agent") || s.HasHeld)),
        Outage("is down until {until}, after the run's end", IsRepairedAfterEnd),
        Outage("is down until {until}", s => Outages(s).Any(o => s.Until.Is(o.Until))),
        Outage("is succeeded by {other} at {until}", s => TakesOver(s, s.Other, s.Agent, s.Until)),
        Outage("does not come back", s => Outages(s).Any(o => o.Until > s.Run.End
            && (o.Start.Text("directive") == "Stop" || Emits(s, "AgentStopped")))),
        Outage("(stays down|waits for its supervisor)", s => Outages(s).Any(o => o.Until > s.Run.End)),
        new("^{agent} works at .* of its speed (until {until}|for good)",
            s => (s.HasHeld || s.Run.Events(s.Task, "WorkBegan").Any(work => s.Run.IsInTeam(work, s.Agent)))
                && s.Referee.SlowDowns.Any(slow => slow.Agent == s.Agent && s.Now.Is(slow.From))),
        new("^{agent} is cut off from the others (until {until}|for good)",
            s => s.HasHeld && s.Referee.Cut.Contains(s.Agent)),
        new("^takes over the role of {other}", s => TakesOver(s, s.Agent, s.Other, s.Now)),
    ];

    /// <summary>What the events of kinds say in their own words.</summary>
    private static Phrase[] Notes() =>
    [
        new("^({agent}|{task}:) (auctions it|gets the claims to it)[^:]*: {other} wins with {number}"
            + @"( [sm])?(, {agents} bids [-\d,.]+( [sm])?)?",
            s => IsSold(s) && !s.Agents.Contains(s.Other)),
        new("^({agent}|{task}:) agrees that {other} does it ahead of {tasks}, from {at}",
            s => s.Run.OfTask[s.Task].Any(e => e.Name == "TaskMovedAhead" && s.Now.Is(e.Time)
                && e.Text("holder") == s.Other && e.Text("overtaken") == s.Tasks[0] && s.At.Is(e.Seconds("start_s")))),
        new("^{agent} (re-auctions|ends a re-auction|plans)", s => EmitsNow(s) && s.Run.OfTask[s.Task].Any(
            e => e.Name is "TaskAwarded" or "TaskReannounced" or "TaskFailed" && e.Time >= s.Now.Earliest)),
        new("^{task}: splits it into {number}", s => Splits(s, s.Number)),
        new("^{task}: leaves it in one part", s => Splits(s, parts: 1)),
        new("^(is elected to succeed|cannot reach the journal of) {other}", s => s.Run.OfAgent[s.Agent].Any(
            e => s.Now.Is(e.Time) && e.Text("leader") == s.Other)),
        new("^({agent} |{task}: ).*first token at {at}", s => s.Run.OfTask[s.Task].Any(
            e => e.Agent == s.Agent && s.Now.Is(e.Time) && s.At.Is(e.Seconds("first_token_s")))),
        new("^({agent} |{task}: (.*: {agent})?)",
            s => s.Run.OfTask[s.Task].Any(e => e.Agent == s.Agent && s.Now.Is(e.Time))),
    ];

    /// <summary>In a crew, the award follows only when the holder has returned the task.</summary>
    private static bool IsSold(Statement s) => s.Run.Awards(s.Task, s.Other)
        .Concat(s.Run.OfTask[s.Task].Where(e => e.Name is "TaskAuctioned" or "TaskWonInPass"))
        .Any(e => s.Now.Is(e.Time));

    private static Phrase Outage(string end, Func<Statement, bool> isTrue) =>
        new("^({agent} )?(crashes|leaves the run|stops leading).* and " + end, s => Outages(s).Any() && isTrue(s));

    private static IEnumerable<(ExportedLine Start, double Until)> Outages(Statement s) =>
        s.Run.Outages(s.Agent).Where(outage => s.At.Is(outage.Start.Time));

    private static bool Splits(Statement s, double parts) => s.Run.Parts[s.Task].Count() == parts
        && s.Run.OfAgent[s.Agent].Any(e => e.Name == "TaskSplit" && s.Now.Is(e.Time));

    private static bool IsRepairedAfterEnd(Statement s) => s.Until.Latest >= s.Run.End
        && Outages(s).Any(o => o.Until > s.Run.End && s.Until.Is(o.Start.Seconds("up_at_s")));

    /// <summary>A message takes less than a second.</summary>
    private static bool AreDown(Statement s) => s.Agents.All(a => s.Run.WasDown(a, s.Now.Earliest, s.Now.Latest + 1));

    private static bool TakesOver(Statement s, string successor, string leader, PrintedTime at) =>
        s.Run.OfAgent[leader].Any(e => e.Name == "RoleTakenOver" && e.Text("holder") == successor && at.Is(e.Time));

    /// <summary>A central plan takes no bids, so its teams show only in their work.</summary>
    private static bool IsTeamMember(Statement s, string agent) => s.HasSent(agent, "Propose")
        || s.Run.Events(s.Task, "WorkBegan").Any(work => s.Run.IsInTeam(work, agent));

    private static bool IsDone(Statement s) => s.Run.IsDone(s.Task) && s.IsHolder && s.At.Is(s.Run.EndOf(s.Task));

    private static bool EndsUndone(Statement s) => !s.Run.IsDone(s.Task) && s.At.Is(s.Run.EndOf(s.Task));

    private static bool IsLater(Statement s) => s.Until.Latest >= s.Now.Earliest && s.Until.Earliest <= s.Run.End;

    /// <summary>The export lacks the limits for tokens, by which an answer is late.</summary>
    private static bool IsLate(Statement s) => s.Span.Is(s.Run.EndOf(s.Task) - s.Run.Seconds(s.Task, "due_s"))
        || s.Run.Events(s.Task, "StopServed").Any(stop => s.Span.Is(LateSeconds(stop)))
        || s.Run.OfTask[s.Task].Any(e => e.Data["first_token_s"] is not null);

    private static double LateSeconds(ExportedLine stop) => (double)stop.Data["late_micros"]! / 1e6;

    private static IEnumerable<ExportedLine> Visits(Statement s) =>
        s.Run.OfAgent[s.Agent].Where(e => e.Name == "PlaceLeft");

    private static bool Closes(Statement s) => s.At.Earliest <= s.Run.Seconds(s.Task, "due_s")
        && s.Run.Events(s.Task, "StopServed").Where(stop => stop.Text("kind") != "Pickup" && LateSeconds(stop) > 0)
            .All(stop => s.At.Is(stop.Seconds("began_s") - LateSeconds(stop)));

    /// <summary>Only an upper bound: work that a crash breaks off has no event for its end.</summary>
    private static bool Took(Statement s)
    {
        ExportedLine[] starts = [.. s.Run.Events(s.Task, "TaskStarted")];
        return starts is [var only] && s.Run.IsDone(s.Task) && s.Run.Events(s.Task, "WorkCommitted").Any()
            ? only.Time + s.Span.Earliest <= s.Run.EndOf(s.Task)
            : starts.Any(start => start.Time + s.Span.Earliest <= s.Run.End);
    }

    private static int Won(Statement s) => s.Run.Tasks.Keys.Count(task => s.Run.Awards(task, s.Agent).Any());

    private static bool HasDoneAny(Statement s) =>
        s.Run.Tasks.Keys.Any(task => s.Run.IsDone(task) && s.Run.IsHolder(task, s.Agent));

    private static bool IsAwarded(Statement s) => s.Run.Awards(s.Task, s.Agent).Any(e => s.At.Is(e.Time));

    private static IEnumerable<ExportedLine> Starts(Statement s) =>
        s.Run.Events(s.Task, "TaskStarted").Where(e => e.Agent == s.Agent);

    private static bool Begins(Statement s) => Starts(s).Any(e => s.At.Is(e.Time));

    private static bool Emits(Statement s, string name) => s.Run.OfAgent[s.Agent].Any(e => e.Name == name);

    private static bool EmitsNow(Statement s) => s.Run.OfAgent[s.Agent].Any(e => s.Now.Is(e.Time));

    private static bool WasAtAll(Statement s, double until) =>
        s.Tasks.All(other => other != s.Task && s.Run.WasAt(s.Agent, other, s.HeldFrom, until));

    private static bool IsCalled(Statement s, string agent) =>
        s.Run.Agents.Any(caller => s.SentBy(caller).Any(m => m.Peer == agent));

    private static bool Bids(Statement s)
    {
        bool HasTimes(JsonNode? terms) => s.At.Is((double?)terms?["start_s"]) && s.Until.Is((double?)terms?["end_s"]);
        return s.SentBy(s.Agent).Any(m => m.Task is null || (m.Name == "Propose"
            && Math.Abs((double)m.Data["cost"]! - s.Number) <= CostRounding
            && (!s.Has("at") || HasTimes(m.Data["terms"]))));
    }
}

using System.Collections.Immutable;
using System.Text.RegularExpressions;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Serving.Outcomes;
using TaskSwarm.Serving.Teams.Forecasts;
using TaskSwarm.Serving.Teams.Rules;
using static System.FormattableString;

namespace TaskSwarm.Serving.Teams;

/// <summary>Builds the simulation of a scenario with the section <c>outcomes</c>.</summary>
internal sealed partial class TeamBuilder(ScenarioReading scenario, OutcomesSection section)
{
    private const int UsualShareLearnt = 5;
    private const int UsualMaxLearnt = 1000;

    /// <summary>With fewer, a share of right answers is known to no better than about a fifth.</summary>
    private const int FewLearnt = 20;

    /// <summary>Tasks arrive so fast that about so many answers are under way.</summary>
    private const int UsualUnderWay = 10;

    private string File => section.Table.Value[0];

    /// <summary>The simulation; null if problems were reported.</summary>
    public Simulation? Build()
    {
        if (scenario.Allocation.Strategy.Name != "contract-net")
        {
            scenario.RefuseStrategy("with outcomes, the models bid in a contract net");
            return null;
        }

        var reader = new OutcomeReader(scenario, section);
        if (reader.Read() is not OutcomeTable table
            || MembersOf(table) is not TeamMember[] members
            || CountLearnt(table, members) is not int learnt
            || !HasColumns(table, members) || !CanVote(table, members.Length))
        {
            return null;
        }

        int[] order = [.. Enumerable.Range(0, table.Tasks.Length)];
        new RandomStream(scenario.Seed, "outcomes", "order").Shuffle(order.AsSpan());
        reader.RefillGaps(table, order[..learnt]);
        var traits = new TaskTraits(table, section.Columns.Describe, order[..learnt]);
        var plan = new TeamPlan(section, table, members, traits, order[..learnt], order[learnt..], scenario.Seed);
        plan = plan with { Experience = new Experience(plan) };
        plan = WithTimes(plan) with { Curve = section.Budget is null ? null : new SpendingCurve(plan) };
        Tell(plan);
        return Assemble(plan);
    }

    /// <summary>A name that fields of agents accept, such as <c>GPT-4o-2024-08-06</c> for <c>GPT-4o (2024-08-06)</c>.
    /// </summary>
    private static string AgentNameOf(string model)
    {
        const int Longest = 60;
        string name = Unnameable().Replace(model, "-").Trim('-', '.');
        name = name[..Math.Min(name.Length, Longest)];
        return name.Length > 0 && char.IsLetter(name[0]) ? name : "model-" + name;
    }

    private TeamMember[]? MembersOf(OutcomeTable table)
    {
        var taken = new HashSet<string>([TeamPlan.RouterName, OutsideRules.BidFunction, OutsideRules.AwardRule]);
        var members = new List<TeamMember>();
        foreach (string name in table.Models.Select(AgentNameOf))
        {
            members.Add(new TeamMember(
                Enumerable.InfiniteSequence(1, 1).Select(n => n == 1 ? name : Invariant($"{name}-{n}"))
                    .First(free => !taken.Contains(free))));
            taken.Add(members[^1].Name);
        }

        foreach (MemberSection listed in section.Models)
        {
            string name = listed.Name.Value;
            int model = Math.Max(Array.IndexOf(table.Models, name), members.FindIndex(member => member.Name == name));
            if (listed.Live is null && model >= 0)
            {
                members[model] = members[model] with { Concurrency = listed.Concurrency, PerMinute = listed.PerMinute };
            }
            else if (listed.Live is not null && taken.Add(AgentNameOf(name)))
            {
                members.Add(new TeamMember(AgentNameOf(name), listed.Concurrency, listed.PerMinute, listed.Live));
            }
            else
            {
                scenario.Problem(listed.Live is null
                    ? listed.Name.Problem(
                        $"\"{name}\"", $"a model of {File}, or one with the section live",
                        Suggestion.DidYouMean(name, table.Models))
                    : listed.Name.Problem($"\"{name}\"", "a name that no other model has"));
                return null;
            }
        }

        if (members.Count == 0)
        {
            scenario.Problem(section.Table.Problem(
                "no outcomes of models", "a column called model and one called correct, or a column for each model",
                "--set outcomes.columns.model=TITLE or --set \"outcomes.columns.models=[TITLE, TITLE]\" names them"));
        }

        return members.Count == 0 ? null : [.. members];
    }

    private int? CountLearnt(OutcomeTable table, TeamMember[] members)
    {
        int tasks = table.Tasks.Length;
        int least = table.Models.Length > 0 ? 1 : 0;
        bool hasChoice = members.Length > 1 && members.Any(member => member.Live is not { ReadsCalls: true });
        int usual = least > 0 || hasChoice ? Math.Clamp(tasks / UsualShareLearnt, least, UsualMaxLearnt) : 0;
        int learnt = section.LearnFrom?.Value ?? usual;
        if (tasks <= least)
        {
            scenario.Problem(section.Table.Problem(
                $"{Counted.Of(tasks, "task")} that all models have", "some to learn from, and some to count"));
            return null;
        }

        if (learnt < least || learnt >= tasks)
        {
            scenario.Problem(section.LearnFrom!.Value.Problem(
                Invariant($"{learnt}"), Invariant($"{least} to {tasks - 1}, since {File} has ")
                + Counted.Of(tasks, "task")));
            return null;
        }

        return learnt;
    }

    private bool HasColumns(OutcomeTable table, TeamMember[] members)
    {
        string[] titles = [.. table.Descriptions.Select(column => column.Title)];
        if (section.Columns.Describe?.FirstOrDefault(title => !titles.Contains(title)) is string unknown)
        {
            scenario.Problem(section.Table.Problem(
                $"no column \"{unknown}\" that is the same for all models of a task",
                $"outcomes.columns.describe to name some of: {string.Join(", ", titles)}"));
            return false;
        }

        bool canAsk = table.Column(OutcomeTable.Prompt) is not null && table.Column(OutcomeTable.Expected) is not null;
        if (!canAsk && members.Any(member => member.Live is not null))
        {
            scenario.Problem(section.Table.Problem(
                "no texts and right answers of tasks", "the columns prompt and expected, for the live models"));
            return false;
        }

        return true;
    }

    private bool CanVote(OutcomeTable table, int members)
    {
        int votes = section.Votes.Value;
        if (votes > members || (votes > 1 && table.Models.Length > 0 && !HasOwnAnswers(table)))
        {
            scenario.Problem(votes > members
                ? section.Votes.Problem(Invariant($"{votes}"), Invariant($"at most {members}, the number of models"))
                : section.Votes.Problem(
                    Invariant($"{votes}"), $"1, since {File} does not have the answers that the models gave",
                    "--set outcomes.columns.answer=TITLE names their column"));
            return false;
        }

        return true;
    }

    /// <summary>A column with the right answer of each task is the same for all models, and so no ballot.</summary>
    private static bool HasOwnAnswers(OutcomeTable table)
    {
        int tasks = table.Tasks.Length;
        RecordedOutcome[] all = table.Outcomes;
        bool isDisputed = all.Where((outcome, i) => outcome.Ballot != all[i % tasks].Ballot).Any();
        bool isUnanimous = !all.Where((outcome, i) => outcome.Score != all[i % tasks].Score).Any();
        return isDisputed || (isUnanimous && table.Outcomes.Any(outcome => outcome.Ballot != 0));
    }

    private TeamPlan WithTimes(TeamPlan plan)
    {
        SimDuration[] times = [.. plan.Members.Select((_, m) => SimDuration.FromSeconds(plan.PriorOf(m).Seconds))];
        double seconds = times.Average(time => time.Seconds);
        SimDuration every = section.Every ?? SimDuration.CeilingSeconds(Math.Max(0.001, seconds / UsualUnderWay));
        ContractNetOptions net =
            scenario.ForWork(times, every * plan.Tasks.Length, section.Deadline, plan.Members.Count).ContractNet;
        SimDuration reading = plan.Members.Max(m => m.Live is { ReadsCalls: true } live ? live.Time : SimDuration.Zero);
        if (reading > SimDuration.Zero)
        {
            net = net with { ReplyWithin = net.ReplyWithin + reading };
        }

        // Each model may have its try, beside the announcements that faults cause.
        int tries = net.KeepsPossibleTasks ? plan.Members.Count : 0;
        return plan with
        {
            UsualTime = SimDuration.FromSeconds(seconds),
            Every = every,
            ContractNet = net with
            {
                Directory = null,
                StaleBids = StaleBidPolicy.Trust,
                MaxReannouncements = net.MaxReannouncements + tries,
            },
        };
    }

    private void Tell(TeamPlan plan)
    {
        string traits = plan.Traits.Titles.Any() ? $", described by {string.Join(", ", plan.Traits.Titles)}" : "";
        string models = Counted.Of(plan.Members.Count, "model");
        scenario.Note($"{File}: {models} and {Counted.Of(plan.Table.Tasks.Length, "task")}{traits}; "
            + Invariant($"they learn from {plan.Learnt.Length}"));
        TellOfHindsight(plan);
        if (plan.Table.Models.Length > 0 && plan.Learnt.Length < FewLearnt)
        {
            scenario.Note($"{File}: warning: with so few tasks to learn from, the team depends much on the seed");
        }

        if (section.Budget?.Value is double budget && budget < plan.Curve!.Least * (1 - 1e-9))
        {
            scenario.Note($"warning: the budget is below the {ShareAndPrice.Dollars(plan.Curve.Least)} USD that the "
                + "first answers to a task are expected to cost");
        }

        if (!plan.HasPrices)
        {
            scenario.WarnIfGiven("the models have no prices", "outcomes.checker.price");
        }

        foreach (TeamMember member in plan.Members)
        {
            if (member.Live is { InputPrice: 0, OutputPrice: 0, KeyFrom: not null })
            {
                scenario.Note(
                    $"warning: {member.Name} has no inputPrice and outputPrice, so only --max-tokens limits it");
            }
        }

        scenario.WarnIfGiven(
            "the models bid their chance against their price, and the lowest bid wins", "allocation.objective",
            "allocation.rule", "allocation.maxRounds", "allocation.thinking", "allocation.directory",
            "allocation.effort");
        scenario.WarnIfGiven("models have no places", ScenarioReading.FieldsOfDistance);
        scenario.WarnIfGiven("it is for instances, not for outcomes", "accelerators", "routing", "scaling", "learning");
        scenario.WarnOfOtherStrategies();
    }

    /// <summary>Names the columns whose values suggest that they were filled in after the answers.</summary>
    private void TellOfHindsight(TeamPlan plan)
    {
        foreach (TaskColumn column in section.Columns.Describe is null ? plan.Table.Descriptions : [])
        {
            bool Tells(int model) => column.Values.Select((flag, row) => (flag, plan.OutcomeOf(model, row).Chance))
                .Distinct().ToArray() is [var one, var other] && one.flag != other.flag && one.Chance != other.Chance;
            if (plan.Traits.Known.All(known => known.Title != column.Title))
            {
                scenario.Note($"{File}: left out {column.Title}, which names models, as known only afterwards");
            }
            else if (column.Values.All(flag => flag is "0" or "1" || OutcomeCells.ScoreOfWord(flag) is not null)
                && plan.Table.Models.Where((_, model) => Tells(model)).FirstOrDefault() is string told)
            {
                scenario.Note($"{File}: warning: {column.Title} says exactly when {told} is right; if it is known "
                    + "only afterwards, list the other columns in outcomes.columns.describe");
            }
        }
    }

    private Simulation Assemble(TeamPlan plan)
    {
        IAwardRule rule = scenario.AwardRule;
        Simulation simulation = scenario.Assemble(
        [
            .. plan.Members.Select(
                (member, model) => new AgentBlueprint(member.Name, () => new TeamModel(plan, model))),
            new AgentBlueprint(TeamPlan.RouterName, () => new TeamRouter(plan, rule)) { IsLeader = true },
        ]);
        simulation = simulation with { End = SimTime.Min(simulation.End, LatestEnd(plan)) };
        var baselines = new TeamBaselines(
            plan, new RivalRun(plan, scenario.HasOutsideRules ? WithoutOutsideRules(simulation) : simulation));
        return simulation with
        {
            Facts = new TeamFacts(plan, baselines),
            ChatEndpoints = [.. plan.Members.Where(member => member.Live is not null).Select(EndpointOf)],
            CreateReaders = () => [new TeamLog(plan, baselines)],
            CreateAudits = () => [new TeamAudit(plan)],
            Sweep = BudgetsToTry(plan),
            Scene = () => new Scene
            {
                Space = SceneSpace.Graph,
                Groups = [new AgentGroup("router", [plan.Router]), new AgentGroup("models", plan.Models)],
            },
        };
    }

    private static Simulation WithoutOutsideRules(Simulation simulation) => new()
    {
        Name = simulation.Name,
        Kind = simulation.Kind,
        Strategy = simulation.Strategy,
        Seed = simulation.Seed,
        End = simulation.End,
        Network = simulation.Network,
        Agents = simulation.Agents,
        Squads = simulation.Squads,
        Faults = simulation.Faults,
    };

    private static ChatEndpoint EndpointOf(TeamMember member) => new(
        member.Name, member.Live!.Address, member.Live.KeyFrom, member.Live.InputPrice, member.Live.OutputPrice,
        member.Live.Timeout.Seconds)
    {
        Omitted = string.Join(' ', member.Live.Omit ?? []),
    };

    /// <summary>A day after ten times what all models would take for all tasks. A run that has lost its router for
    /// good would otherwise send heartbeats for the whole duration.</summary>
    private static SimTime LatestEnd(TeamPlan plan)
    {
        const int Margin = 10;
        double seconds = plan.Every.Seconds * plan.Tasks.Length;
        foreach ((int model, TeamMember member) in plan.Members.Index())
        {
            double each = plan.PriorOf(model).Seconds;
            seconds += each + (plan.Tasks.Length * Math.Max(member.Pace.Seconds, each / member.Concurrency ?? 0));
        }

        return SimTime.FromSeconds(Math.Min(SimDuration.LongestRun.Seconds, (Margin * seconds) + 1.Days().Seconds));
    }

    /// <summary>Budgets in equal ratios from the price of the cheapest model that is not free to that of the dearest.
    /// </summary>
    private static string BudgetsToTry(TeamPlan plan)
    {
        const int Steps = 4;
        const int WidestRatio = 30;
        double dearest = plan.Members.Select((_, model) => plan.PriorOf(model).Usd).Max() + plan.CheckPrice;
        double cheapest = plan.Members.Select((_, model) => plan.PriorOf(model).Usd).Min() + plan.CheckPrice;
        if (cheapest == dearest || plan.Members.Any(member => member.Live is not null))
        {
            return "";
        }

        double lowest = Math.Max(cheapest * 1.1, dearest / WidestRatio);
        IEnumerable<string> budgets = Enumerable.Range(0, Steps + 1).Select(
            step => ShareAndPrice.Dollars(lowest * StableMath.Pow(dearest / lowest, (double)step / Steps)));
        return "outcomes.budget=" + string.Join(',', budgets.Distinct());
    }

    [GeneratedRegex(@"[^\p{L}\p{Nd}._]+")]
    private static partial Regex Unnameable();
}

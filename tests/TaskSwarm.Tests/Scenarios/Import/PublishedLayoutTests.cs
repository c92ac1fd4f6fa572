using Shouldly;
using TaskSwarm.Logistics.Import;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using Xunit;

namespace TaskSwarm.Tests.Scenarios.Import;

/// <summary>The layouts in which benchmark instances are published and copied, with invented values.</summary>
public sealed class PublishedLayoutTests
{
    private const string TwoGaps = " 2\n 1 2\n 4 5\n 1 2\n 9\n 2 1\n 7\n 8\n 3\n 2\n 5 6\n";

    private const string Shop = "2 2\n0 4 1 6\n1 3 0 5\n";

    private const string OrLibrary = """
        This file contains 2 instances, from
        1990 on.
         +++++++++
         instance aa1
         +++++++++
         Invented 1x1 instance
         1 1
         0 9
         +++++++++
         instance aa2
         +++++++++
         Invented 2x2 instance
         2 2
         0 4 1 6
         1 3 0 5
        ++++ EOF ++++
        """;

    private const string Taillard = """
        Nb of jobs, Nb of Machines, Time seed, Machine seed, Upper bound, Lower bound
        2 2 11 12 20 15
        Times
        4 6
        3 5
        Machines
        1 2
        2 1

        """;

    private const string Nodes = "0 4 5 0 0 99 0\n1 6 7 10 20 30 9\n";

    private const string Titles = "VEHICLE\nNUMBER CAPACITY\n25 700\nCUSTOMER\nCUST NO. XCOORD.\n";

    private const string Vrplib = """
        NAME : some
        DIMENSION : 3
        CAPACITY : 10
        SERVICE_TIME : 9
        NODE_COORD_SECTION
        1 0 0
        3 5 6
        2 3 4
        DEMAND_SECTION
        1 0
        2 7
        3 8

        """;

    private const string Mrta = """
        { "Q": [[1]], "R": [[0], [1], [0]], "T_e": [0, 5, 0], "task_locations": [[0, 0], [3, 4], [0, 0]],
          "T_t": [[0, 5, 0], [5, 0, 5], [0, 5, 0]], "precedence_constraints": null }
        """;

    [Fact]
    public void A_problem_of_several_is_chosen_by_its_number() => Imported("gap", TwoGaps, "2").Scenario!
        .ShouldSatisfyAllConditions(
            s => s.ShouldContain("name: some-2\n"), s => s.ShouldContain("\nsense: min\n"),
            s => s.ShouldContain("name: agent-2, budget: 6"), s => s.ShouldContain("[7, 8],\n      need: [3, 2]"));

    [Fact]
    public void Five_problems_of_the_size_of_gap1_are_maximised_and_have_its_names()
    {
        string problem = "5 15\n" + string.Concat(Enumerable.Repeat("9\n", 155));

        ImportResult result = Imported("gap", "5\n" + string.Concat(Enumerable.Repeat(problem, 5)), "C515-4");

        result.Scenario!.ShouldContain("\nsense: max\n");
        result.Scenario!.ShouldContain("some.txt, instance 4 (");
        result.Notes.ShouldHaveSingleItem().ShouldContain("maximised");
    }

    [Fact]
    public void A_problem_may_have_more_lines_than_an_instance_has_nodes() =>
        Import("gap", "100 101\n" + string.Concat(Enumerable.Repeat("1\n", 20_300))).Problems.ShouldBeEmpty();

    [Theory]
    [InlineData(null, "found 2 instances")]
    [InlineData("3", "found no instance '3'")]
    [InlineData("0", "found no instance '0'")]
    public void Instances_are_listed_unless_one_is_chosen(string? instance, string found)
    {
        ImportResult result = Import("jobshop", OrLibrary, instance);

        result.Notes.ShouldBe(["   1  'aa1': 1 jobs, 1 machines", "   2  'aa2': 2 jobs, 2 machines"]);
        result.Problems.ShouldHaveSingleItem().ToString().ShouldBe(
            $"some.txt: {found}; expected --instance with a number from 1 to 2 or a name such as aa1");
    }

    [Theory]
    [InlineData(OrLibrary, "aa2")]
    [InlineData(OrLibrary, "2")]
    [InlineData(Taillard, null)]
    [InlineData("Nb of jobs, Nb of Machines\n1 1\nTimes\n9\nMachines\n1\n" + Taillard, "2")]
    [InlineData("2 2\n4 6\n3 5\n1 2\n2 1\n", null)]
    [InlineData("2 2\n0 4 1 6 -1 -1\n1 3 0 5 -1 -1\n\u001A", null)]
    [InlineData("""
        { "machines": 2, "jobs": [[[{"machine": 0, "processing": 4}], [{"machine": 1, "processing": 6}]],
          [[{"machine": 1, "processing": 3}], [{"machine": 0, "processing": 5}]]] }
        """, null)]
    [InlineData("""
        { "jobs": 2, "machines": 2, "data": [
          {"job": 1, "operation": 1, "machine": 0, "duration": 5}, {"job": 1, "operation": 0, "machine": 1,
          "duration": 3}, {"job": 0, "operation": 0, "machine": 0, "duration": 4}, {"job": 0, "operation": 1,
          "machine": 1, "duration": 6}] }
        """, null)]
    [InlineData("""
        { "operations": [{"operation": 0, "machine": 1, "duration": 6}, {"operation": 1, "machine": 0, "duration": 4},
            {"operation": 2, "machine": 1, "duration": 3}, {"operation": 3, "machine": 0, "duration": 5}],
          "precedences": [{"before": 2, "after": 3}, {"before": 1, "after": 0}] }
        """, null)]
    [InlineData("""
        { "a": { "duration_matrix": [[1]], "machines_matrix": [[0]] },
          "b": { "duration_matrix": [[4, 6], [3, 5]], "machines_matrix": [[0, 1], [[1], [0]]] } }
        """, "b")]
    public void Every_layout_of_a_job_shop_gives_the_same_jobs(string text, string? instance) =>
        From("\nmachines:", Imported("jobshop", text, instance))
            .ShouldBe(From("\nmachines:", Imported("jobshop", Shop)));

    [Fact]
    public void An_operation_may_take_no_time() =>
        Imported("jobshop", "1 2\n0 4 1 0").Scenario!.ShouldContain("{ on: m-2, takes: 0s }");

    [Fact]
    public void An_operation_in_JSON_keeps_all_its_machines() => Imported(
        "fjsp", """{"machines": 3, "jobs": [[[{"machine": 0, "processing": 2}, {"machine": 2, "processing": 7}]]]}""")
        .Scenario!.ShouldContain("{ on: [m-1, m-3], takes: [2s, 7s] }");

    [Theory]
    [InlineData("3\n4 0 1 1\n3 5 1 0\n1 7 2 3 2\n2 6 1 3\n0 0 0\n", 0)]
    [InlineData("3\n1 7 2 3 2\n2 6 1 3\n3 5 0\n4 0 1 1\n", 0)]
    [InlineData("4\n0 0 0\n1 7 2 3 2\n2 6 1 3\n3 5 0\n", 1)]
    public void Nodes_of_a_task_graph_may_have_any_order_and_no_entry_or_exit(string text, int notes)
    {
        ImportResult result = Imported("stg", text);

        result.Notes.Count.ShouldBe(notes);
        From("\ntasks:", result).ShouldBe("""

            tasks:
              - { name: "1", work: 7,
                  after: ["3", "2"] }
              - { name: "2", work: 6,
                  after: ["3"] }
              - { name: "3", work: 5 }

            """.ReplaceLineEndings("\n"));
    }

    [Fact]
    public void A_circle_in_a_task_graph_is_reported_at_its_line()
    {
        ImportResult result = Import("stg", "2\n0 0 0\n1 7 1 2\n2 6 1 1\n3 0 0\n");

        Problem circle = result.AtItsRow(Load(result).Problems.ShouldHaveSingleItem());

        circle.Place.ToString().ShouldMatch(@"^some\.txt:[34]:1$");
    }

    [Theory]
    [InlineData("jobs", "runtime", "size", "\"make\"", "", 1)]
    [InlineData("tasks", "runtime", "size", "\"make\"", "", 1)]
    [InlineData("tasks", "runtimeInSeconds", "sizeInBytes", "\"ID1\"", "", 0)]
    [InlineData("tasks", "runtimeInSeconds", "sizeInBytes", "", "\"use\"", 0)]
    [InlineData("tasks", "runtimeInSeconds", "sizeInBytes", "", "", 1)]
    public void Older_versions_of_WfFormat_give_the_same_tasks(
        string list, string runtime, string size, string parents, string children, int notes)
    {
        ImportResult result = Imported("wfformat", $$"""
            { "workflow": { "{{list}}": [
              { "name": "make", "id": "ID1", "{{runtime}}": 1.5, "children": [{{children}}],
                "files": [{ "link": "output", "name": "a", "{{size}}": 500 }] },
              { "name": "use", "id": "ID2", "{{runtime}}": 2, "parents": [{{parents}}],
                "files": [{ "link": "input", "name": "a", "{{size}}": 500 },
                  { "link": "input", "name": "a", "path": "other/", "{{size}}": 7 }] } ] } }
            """);

        result.Notes.Count.ShouldBe(notes);
        result.Scenario!.ShouldEndWith(
            "{ name: \"make\", work: 1.5, storage: 500B }\n  - { name: \"use\", work: 2, storage: 507B,\n"
            + "      inputs: [{ from: \"make\", bytes: 500B }] }\n");
    }

    [Fact]
    public void Recorded_tasks_of_one_name_get_their_ids() => Imported("wfformat", """
        { "workflow": { "tasks": [{ "name": "trim", "id": "4", "runtimeInSeconds": 1 },
          { "name": "trim", "id": "9", "runtimeInSeconds": 2, "parents": ["4"] }] } }
        """).Scenario!.ShouldContain("{ name: \"trim_9\", work: 2,\n      after: [\"trim_4\"] }");

    [Theory]
    [InlineData(Titles + Nodes, 0)]
    [InlineData("From a course\nc201\n" + Titles + Nodes, 0)]
    [InlineData("25 700\n" + Nodes, 1)]
    [InlineData(Nodes, 1)]
    [InlineData("CUST NO. XCOORD.\n1 4.00 5.00 0.00 0.00 99.00 0.00\n2 6 7 10 20 30 9\n", 2)]
    public void Copies_of_a_Solomon_file_give_the_same_instance(string text, int notes)
    {
        InstanceReadResult result = InstanceReader.Read(text, "c201.txt");

        RoutingInstance instance = result.Instance.ShouldNotBeNull();
        (instance.Name, instance.Vehicles, instance.Capacity, result.Notes.Count).ShouldBe(("c201", 25, 700.0, notes));
        instance.Nodes.ShouldBe([new RoutingNode(0, 4, 5, 0, 0, 99, 0), new RoutingNode(1, 6, 7, 10, 20, 30, 9)]);
    }

    [Fact]
    public void An_instance_of_CVRPLIB_keeps_its_windows_service_times_and_vehicles()
    {
        string text = $"VEHICLES : 7\n{Vrplib}TIME_WINDOW_SECTION\n1 0 99\n2 20 30\n3 40 50\n";

        InstanceReadResult result = VrplibReader.Read(text, "some.vrp");

        result.Notes.ShouldBeEmpty();
        result.Instance!.Vehicles.ShouldBe(7);
        result.Instance.Nodes.ShouldBe(
            [new(0, 0, 0, 0, 0, 99, 0), new(1, 3, 4, 7, 20, 30, 9), new(2, 5, 6, 8, 40, 50, 9)]);
    }

    [Fact]
    public void The_longest_route_of_CVRPLIB_is_the_shift_and_other_rules_get_a_note()
    {
        ImportResult result = Imported("vrplib", $"DISTANCE : 80\n{Vrplib}BACKHAUL_SECTION\n3\n");

        result.Scenario!.ShouldContain("shift: [0min, 80min]");
        result.Notes.ShouldHaveSingleItem().ShouldStartWith("some.txt: left out 'BACKHAUL_SECTION', so");
    }

    [Fact]
    public void Travel_times_of_robots_may_repeat_their_distances_and_no_others()
    {
        Imported("mrta", Mrta);

        Import("mrta", Mrta.Replace("[5, 0, 5]", "[5, 0, 8]", StringComparison.Ordinal)).Problems.ShouldHaveSingleItem()
            .ToString().ShouldContain("T_t[1][2]: found 8; expected 5,");
    }

    [Theory]
    [InlineData("gap", "2\n1 1 4 1 9\n1 2 4 5", "3:1: problem 2: found 4 numbers; expected 7 for 1 agents and 2 tasks")]
    [InlineData("gap", "2\n1 1 4 1 9", "problems: found 1; expected 2, as the first number says")]
    [InlineData("jobshop", "2 2\nTimes\n4 6\n3 5\nMachines\n1 2", "found 4 times and 2 machines; expected 4 of each")]
    [InlineData("jobshop", "1 1 7\nprocessing times :\n4", "flow shops and open shops")]
    [InlineData("jobshop", "1 2\n2 1 1 3 1 2 4", "machine and time; it reads as a flexible job shop: use import fjsp")]
    [InlineData("fjsp", "1 2\n1 2", "as many as its operations and their machines need")]
    [InlineData("fjsp", """{"jobs": [[[]]]}""", "jobs[0][0]: found an operation without machines")]
    [InlineData("fjsp", """{"tasks": []}""", "expected a list named jobs, data, operations or duration_matrix")]
    [InlineData("stg", "2\n0 0 0\n1 7 1 0\n1 6 1 0\n3 0 0", "4:1: node number: found 1, as in line 3")]
    [InlineData("stg", "3\n0 0 0\n1 7 1 0\n2 6 1 0\n", "found no node 3; expected the tasks 1 to 3; is the file trunc")]
    [InlineData("stg", "1\n0 0 0\n1 7 1\n0 3\n2 0 1\n1 0", "without communication costs")]
    [InlineData("solomon", Nodes, "1:1: vehicles: found 0 numbers above the nodes")]
    [InlineData("li-lim", Titles + Nodes, "use import solomon")]
    public void A_file_that_cannot_be_read_gets_its_cause(string format, string text, string message) =>
        Import(format, text).Problems.ShouldHaveSingleItem().ToString().ShouldContain(message);

    private static string From(string key, ImportResult result) =>
        result.Scenario![result.Scenario!.IndexOf(key, StringComparison.Ordinal)..];

    private static ImportResult Import(string format, string text, string? instance = null) =>
        (instance is null ? Shipped.Importer(format) : Shipped.Importer(format).ForInstance(instance)!)
        .Import(text, "some.txt");

    private static ImportResult Imported(string format, string text, string? instance = null)
    {
        ImportResult result = Import(format, text, instance);
        result.Problems.ShouldBeEmpty();
        Load(result).Problems.ShouldBeEmpty();
        return result;
    }

    private static ScenarioResult Load(ImportResult result) =>
        Shipped.Loader.LoadText("some.yaml", result.Scenario!, ScenarioOverrides.None);
}

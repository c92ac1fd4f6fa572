using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Tests.AllKinds;
using TaskSwarm.Tests.Kinds.Logistics;
using Xunit;

namespace TaskSwarm.Tests.Scenarios.Import;

public sealed class CrewTableTests : DispatcherTest
{
    private const string Start = "taskswarm: 1\nname: day\nstart: 2026-03-02T06:00\nduration: 1d\n";

    /// <summary>Each is half an hour on the saw, and then an hour on either lathe.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("order,operation,work center,minutes\nA,100,Turn,60\nA,20,Saw,30")]
    [InlineData("Job No.,Operation,Machine,Setup Hrs,Run Hrs\nA,cut,SAW,0.25,0.25\nA,face,lathe 1|lathe 2,0,1")]
    [InlineData("Auftrag;Vorgang;Arbeitsplatz;Menge;Stückzeit (min)\nA;0010;Sägen;20;1,5\nA;0020;Drehen;20;3")]
    [InlineData("WO,Seq,Resource,Duration,Release\nA,1,SAW,0:30,2026-02-20\nA,2,LATHE-1,1h,\nA,2,LATHE-2,1h,")]
    [InlineData("name,operations\nA,\"[{ on: SAW, takes: 30min }, { on: LATHE, takes: 1h }]\"")]
    [InlineData("Order,Op,Machine,Input Quantity,Cycle Time (min)\nA,10,SAW,10,3\n,20,LATHE,,6")]
    [InlineData("Auftrag;Arbeitsplatz;Menge;Stückzeit (min);Basismenge\nA;SAW;200;15;100\nA;LATHE;200;0,3;1")]
    [InlineData("Order,Machine,Qty,Machine Time (min),Base Quantity\nA,SAW,200,15,100\nA,LATHE,200,3,10")]
    [InlineData("Job,Machine,Qty,Run Hrs/Pc\nA,SAW,10,0.05\nA,LATHE,10,0.1")]
    [InlineData("Job,Machine,Qty,Min/Pc\nA,SAW,10,3\nA,LATHE,10,6")]
    [InlineData("Job,Machine,Qty,Run Rate (pcs/hr)\nA,SAW,7,14\nA,LATHE,7,7")]
    [InlineData("Job,Machine,Qty,Pieces per Minute\nA,SAW,60,2\nA,LATHE,60,1")]
    [InlineData("name,step,on,quantity,each\nA,1,SAW,10,3min\nA,2,LATHE,10,6min")]
    [InlineData("name,on,quantity,each (min),base\nA,SAW,10,6,2\nA,LATHE,10,6,1")]
    public void Rows_of_operations_run_as_the_job_that_they_describe(string table) =>
        TextRuns.Run(Shop($"{{ table: '{Save("erp.csv", table)}' }}")).Digest.ShouldBe(TextRuns.Run(
            Shop("[{ name: A, operations: [{ on: SAW, takes: 30min }, { on: LATHE-*, takes: 1h }] }]")).Digest);

    [Theory]
    [InlineData("order,op,machine,minutes\nA,1,SAW,5\nA,1,SAW,5", "erp.csv:3:1: step: found 1 on SAW again")]
    [InlineData("order,machine,run time\nA,SAW,1.5", "a unit for these numbers")]
    [InlineData("order,machine,effort\nA,SAW,15", "found no time")]
    [InlineData("order,machine,minutes\nA,Oven,15", "\"Oven\", which no agent is called")]
    [InlineData("job,asm,op,machine,minutes\nA,0,1,SAW,5\nA,1,1,LATHE,5", "1 again with another assembly")]
    [InlineData("order,machine,run time,qty\nA,SAW,2,50", "columns: { each: \"run time:min\" }")]
    [InlineData("order,machine,cycle time,amount\nA,SAW,20,50", "columns: { quantity: COLUMN }")]
    [InlineData("order,machine,cycle time,qty\nA,SAW,20,", "erp.csv:2:1: quantity: found nothing")]
    [InlineData("order,op,machine,minutes\nA,2,SAW,5\n,1,SAW,5", "erp.csv:3:1: name: found nothing")]
    [InlineData("thing,machine,minutes\nA,SAW,5", "columns: { name: COLUMN }")]
    public void An_unclear_operation_is_refused(string table, string said)
    {
        Save("erp.csv", table);

        Try("validate", Save("shop.yaml", Shop("{ table: erp.csv }"))).ShouldBe(ExitCode.Usage);

        Said.ShouldContain(said);
        Said.ShouldNotContain("found no job");
    }

    [Theory]
    [InlineData(@".\tasks.csv", ExitCode.Done, "1 row of jobs")]
    [InlineData("\".\\tasks.csv\"", ExitCode.Done, "1 row of jobs")]
    [InlineData("\".\\tools.csv\"", ExitCode.Usage, "put a path in single quotes")]
    [InlineData("\"\\Users\\tasks.csv\"", ExitCode.Usage, "put a path in single quotes")]
    public void A_path_from_Windows_is_read_or_gets_advice(string path, int code, string said)
    {
        Save("tasks.csv", "order,machine,minutes\nA,SAW,5");

        Try("validate", Save("shop.yaml", Shop($"{{ table: {path} }}"))).ShouldBe(code);

        Said.ShouldContain(said);
    }

    [SkippableFact]
    public void A_path_with_a_drive_letter_gets_advice()
    {
        Skip.If(OperatingSystem.IsWindows(), "this system has drives");

        Try("validate", Save("shop.yaml", Shop(@"{ table: D:\shop\tasks.csv }"))).ShouldBe(ExitCode.Usage);

        Said.ShouldContain("write the path from the scenario's folder");
    }

    [Fact]
    public void The_hours_of_a_crew_include_its_last_task()
    {
        string day = Start + "kind: assignment\nagents: [{ name: ann, at: [0, 0], speed: 1m/s }]\n"
            + "tasks: [{ name: pump, at: [0, 0], duration: 15min }]";
        Do("run", Save("day.yaml", day), "--host", "sequential");

        Do("diff", "last", "last", "--format", "json");

        _out.ToString().ShouldContain("\"hours\": 0.25");
    }

    /// <summary>The day starts at 06:00. Four hours are left of the shift, which begins again 16 hours later.</summary>
    [Fact]
    public void A_shift_that_is_under_way_at_the_start_is_worked_to_its_end() =>
        TextRuns.Run(Shop("[{ name: A, operations: [{ on: SAW, takes: 5h }] }]")
                + "\nshifts: { pause: true, open: [{ from: '02:00', for: 8h }] }")
            .Metrics.Find("crew.makespan.seconds").ShouldNotBeNull().ShouldBe(21 * 3600, 15);

    [Fact]
    public void What_is_assumed_of_operations_is_noted_with_their_rows()
    {
        Save("erp.csv", "order,op,machine,minutes,qty\nA,1,SAW,5,9\n,1,LATHE,5,\nB,1,SAW,5,9");

        Do("validate", Save("shop.yaml", Shop("{ table: erp.csv }")));

        Said.ShouldContain("erp.csv: rows 2, 3: of an order's rows with one operation number, only one is run");
        Said.ShouldContain("erp.csv: row 3: no order, so that of the row above is taken");
        Said.ShouldContain("erp.csv: minutes is the time of the whole lot");
    }

    [Theory]
    [InlineData("Appointment", "10:00", "0.0", "maxTasks: 2")]
    [InlineData("Arrival Window", "10-11", "0.0", "--vehicles TECHNICIANS` keeps shifts")]
    [InlineData("Window", "10:00-11:00 / 15:00-17:00", "30.0", "only the first window counts")]
    public void An_appointment_limits_the_arrival_and_a_window_the_end(
        string title, string cell, string late, string said)
    {
        Save("techs.csv", "Technician,Lat,Lon,Shift,Max jobs\nAnn,48,11,8-16,2\nBob,48.1,11,8-16,2");
        Save("jobs.csv", $"Job,Lat,Lon,Minutes,Only,{title}\nboiler,48.1,11,90,Ann,{cell}");
        string day = Start + "kind: assignment\nagents: { table: techs.csv }\ntasks: { table: jobs.csv }";

        Do("run", Save("day.yaml", day), "--host", "sequential");

        Said.ShouldContain(said);
        Sheet("vehicle what departure late_min").ShouldContain($"Ann visit 2026-03-02 11:30 {late}");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("Arrival Window", "8:00-9:00", "")]
    [InlineData("Arrival Window Start,Arrival Window End", "8:00 AM,9:00 AM", "")]
    [InlineData("From,Arrival End", "2026-03-02 08:00,2026-03-02 09:00", ", columns: { to: Arrival End }")]
    public void The_sheet_shows_an_arrival_window_as_it_was_given(string titles, string cells, string choice)
    {
        Save("techs.csv", "Technician,Lat,Lon\nAnn,48,11");
        Save("jobs.csv", $"Job,Lat,Lon,Minutes,{titles}\nboiler,48.1,11,90,{cells}");
        string day = Start + $"kind: assignment\nagents: {{ table: techs.csv }}\ntasks: {{ table: jobs.csv{choice} }}";

        Do("run", Save("day.yaml", day), "--host", "sequential");

        Sheet("window_from window_to late_min").ShouldContain("2026-03-02 08:00 2026-03-02 09:00 0.0");
    }

    /// <summary>A tenth of a degree north is 11.119 km here, or 22 min 14 s at 30 km/h.</summary>
    [Theory]
    [InlineData("Technician,Home Lat,Home Lon,Skills,Phone\nAnn,48,11,Gas; Water,123")]
    [InlineData("name,at.lat,at.lon,skills,speed\nAnn,48,11,gas; water,30km/h")]
    public void Technicians_from_tables_get_a_route_sheet(string technicians)
    {
        Save("techs.csv", technicians);
        Save("jobs.csv", """
            Job ID,lat,lon,Required skill,Duration (min),Window,Address
            boiler,48.1,11,gas,45,09:00-09:30,Elm 1
            fuse,48.1,11.1,electric,10,,Oak 2
            """);
        string day = Start + "kind: assignment\nagents: { table: techs.csv }\ntasks: { table: jobs.csv }";

        Do("run", Save("day.yaml", day), "--host", "sequential");

        Said.ShouldContain("jobs.csv:3:1: tasks[1]: warning: fuse fits no agent: none has the skill electric");
        Sheet("vehicle what order departure late_min leg_km address").ShouldBe(
        [
            "Ann start 2026-03-02 08:37:46 0.0", "Ann visit boiler 2026-03-02 09:45 15.0 11.119 Elm 1",
            "not done fuse Oak 2",
        ]);
    }

    private static string Shop(string jobs) =>
        Start + "kind: manufacturing\nmachines: [{ name: SAW }, { name: LATHE, count: 2 }]\njobs: " + jobs;
}

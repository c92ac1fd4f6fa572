using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Tests.Scenarios.Logistics;
using Xunit;

namespace TaskSwarm.Tests.Scenarios.Import;

public sealed class CrewTableTests : DispatcherTest
{
    private const string Start = "taskswarm: 1\nname: day\nstart: 2026-03-02T06:00\nduration: 1d\n";

    /// <summary>Each is half an hour on the saw, and then an hour on either lathe.</summary>
    [Theory]
    [InlineData("order,operation,work center,minutes\nA,100,Turn,60\nA,20,Saw,30")]
    [InlineData("Job No.,Operation,Machine,Setup Hrs,Run Hrs\nA,cut,SAW,0.25,0.25\nA,face,lathe 1|lathe 2,0,1")]
    [InlineData("Auftrag;Vorgang;Arbeitsplatz;Menge;Stückzeit (min)\nA;0010;Sägen;20;1,5\nA;0020;Drehen;20;3")]
    [InlineData("WO,Seq,Resource,Duration,Release\nA,1,SAW,0:30,2026-02-20\nA,2,LATHE-1,1h,\nA,2,LATHE-2,1h,")]
    [InlineData("name,operations\nA,\"[{ on: SAW, takes: 30min }, { on: LATHE, takes: 1h }]\"")]
    public void Rows_of_operations_run_as_the_job_that_they_describe(string table) =>
        TextRuns.Run(Shop($"{{ table: '{Save("erp.csv", table)}' }}")).Digest.ShouldBe(TextRuns.Run(
            Shop("[{ name: A, operations: [{ on: SAW, takes: 30min }, { on: LATHE-*, takes: 1h }] }]")).Digest);

    [Theory]
    [InlineData("order,op,machine,minutes\nA,1,SAW,5\nA,1,SAW,5", "erp.csv:3:1: step: found 1 on SAW again")]
    [InlineData("order,machine,run time\nA,SAW,1.5", "a unit for these numbers")]
    [InlineData("order,machine,effort\nA,SAW,15", "found no time")]
    [InlineData("order,machine,minutes\nA,Oven,15", "\"Oven\", which no agent is called")]
    public void An_unclear_operation_is_refused(string table, string said)
    {
        Save("erp.csv", table);

        Try("validate", Save("shop.yaml", Shop("{ table: erp.csv }"))).ShouldBe(ExitCode.Usage);

        Said.ShouldContain(said);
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

using System.Text;
using System.Text.RegularExpressions;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Scenarios.Import.Encodings;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics.Import;

/// <summary>Tables whose titles and words TaskSwarm does not know.</summary>
public sealed class ForeignTableTests : DispatcherTest
{
    private const string Van = "vehicle,lat,lon,shift,max_kg\nvan,48.15,11.55,08:00-18:00,500";

    private string[] Mapping => ["--mapping", PathOf("mapping.yaml")];

    [Fact]
    public void Degrees_times_and_loads_are_proposed_from_the_cells()
    {
        string day = Import(
            "单号,经度,纬度,重量(kg),最早,最晚\nS1,121.4737,31.2304,320,09:00,11:00",
            "Véhicule;Est;Nord;PTAC (kg);Charge utile (kg);Horaires\nV1;121,4;31,2;3500;600;7h30-17h");

        day.ShouldMatch("S1.*kg: 320.*lat: 31.2304, lon: 121.4737.*09:00-11:00");
        day.ShouldMatch("V1.*kg: 600.*07:30-17:00");
        day.ShouldContain("lat: 31.2, lon: 121.4 ");
        Said.ShouldContain("warning: Charge utile (kg): it is read as the payload");
    }

    [Fact]
    public void Of_gross_and_net_weight_the_gross_is_assumed()
    {
        Import("lat,lon,Nettogewicht kg,Bruttogewicht kg\n48.16,11.54,60,64").ShouldContain("kg: 64");

        Said.ShouldContain("warning: Nettogewicht kg: it is ignored");
    }

    [Theory]
    [InlineData("Leave it with the neighbour on the left unless you come after 2pm")]
    [InlineData("14点以后")]
    [InlineData("下午两点")]
    [InlineData("fermé dès 14h30")]
    [InlineData("１４時は不在")]
    [InlineData("stängt 12.30-13.30")]
    public void One_remark_with_a_time_names_its_column(string remark)
    {
        Import($"lat,lon,Notes\n48.1,11.5,ring\n48.2,11.5,knock\n48.3,11.5,yard\n48.16,11.54,{remark}");

        Said.ShouldContain("warning: Notes: the times in its text");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("下午2点到4点半", "window", "14:00-16:30")]
    [InlineData("晚上10点到2点", "window", "22:00-02:00")]
    [InlineData("晚上8点到12点", "window", "20:00-24:00")]
    [InlineData("１４～１６時", "window", "14:00-16:00")]
    [InlineData("오전 11시까지", "window", "00:00-11:00")]
    [InlineData("с 9:00 до 12:00", "window:с=:до=-", "09:00-12:00")]
    [InlineData("до 12:00", "window:с=:до=-", "00:00-12:00")]
    [InlineData("с 9 до 13", "window:с=from:до=until", "09:00-13:00")]
    [InlineData("до 14-00", "window:с=from:до=until", "00:00-14:00")]
    [InlineData("с 10-00 до 18-30", "window:с=from:до=until", "10:00-18:30")]
    [InlineData("до 14ч05", "window:до=until:10ч05=10:05:14ч05=14:05", "00:00-14:05")]
    [InlineData("10:00 q", "window:9:00 q=09:00-10:00:10:00 q=10:00-11:00", "10:00-11:00")]
    [InlineData("14:00 asti", "window:asti=until", "00:00-14:00")]
    [InlineData("entre 9 et 12", "window:entre=between:et=and", "09:00-12:00")]
    [InlineData("2h - 4h chiều", "window:chiều=pm", "14:00-16:00")]
    [InlineData("before 10h am", "window", "00:00-10:00")]
    [InlineData("13h30min às 17h", "window:às=until", "13:30-17:00")]
    [InlineData("Noon - 4 PM", "window", "12:00-16:00")]
    [InlineData("7a-3p", "window", "07:00-15:00")]
    [InlineData("1400 hrs - 1600 hrs", "window", "14:00-16:00")]
    [InlineData("14:00-", "window", "14:00-24:00")]
    [InlineData("18:00-25:00", "window", "18:00-01:00")]
    [InlineData("9:00 a. m. - 1:00 p. m.", "window", "09:00-13:00")]
    [InlineData("08.00 s/d 12.00 WIB", "window:s/d=-:WIB=", "08:00-12:00")]
    [InlineData("8:00-12:00", "window:-=:0=", "08:00-12:00")]
    [InlineData("avant 11h", "window:avant=before", "00:00-11:00")]
    [InlineData("14 ish", "window:a=08:00-09:00:14 ish=13:30-14:30", "13:30-14:30")]
    [InlineData("Note: late", "window\n  cells: { T: { 'Note: late': 15:00-17:00 } }", "15:00-17:00")]
    public void A_mapping_settles_a_window_in_any_words(string cell, string entry, string window)
    {
        Save("mapping.yaml", $"orders:\n  columns:\n    T: {entry}");

        Import($"lat,lon,T\n48.16,11.54,{cell}", Van, Mapping).ShouldContain($"window: {window}");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("30,", "A: kg:0.5kg", "kg: 15 ")]
    [InlineData("2.5 q.li,", "A: kg:q.li=100kg", "kg: 250 ")]
    [InlineData("1.2,t", "A: kg, B: unit", "kg: 1200 ")]
    [InlineData("0.30,", "A: service:h-min", "service: 1800s")]
    [InlineData("1.3,", "A: service:clock", "service: 5400s")]
    [InlineData("2.30,", "A: service:min-s", "service: 150s")]
    [InlineData("9-30,14-00", "A: from, B: to", "09:30-14:00")]
    [InlineData("froid|hayon,", "A: requires:froid=cold:hayon=lift", "[cold, lift]")]
    [InlineData("R,", "A: [type:R=pickup, priority:R=high]", "priority: high")]
    [InlineData("deux,t", "A: kg:deux=2, B: unit", "kg: 2000 ")]
    [InlineData("15 de marzo de 2027,", "A: date:marzo=March:de=", "2027-03-15")]
    [InlineData("1.30 hrs,", "A: service:h-min", "service: 5400s")]
    [InlineData("1.5 hrs,", "A: service:h-min", "service: 1.5h")]
    [InlineData("1/2 hr,", "A: service", "service: 0.5h")]
    [InlineData("2,tấn", "A: kg, B: unit:tấn=t", "kg: 2000 ")]
    [InlineData("080000,133000", "A: from, B: to", "08:00-13:30")]
    [InlineData("15 March 70,", "A: date:70=2570", "2027-03-15")]
    [InlineData("2027-03-15 24:00,", "A: to", "2027-03-15 23:59:59")]
    [InlineData("1h15,", "A: service", "service: 4500s")]
    [InlineData("18:00,25:30", "A: from, B: to", "18:00-01:30")]
    public void A_mapping_settles_local_units_and_times(string cells, string entries, string read)
    {
        Save("mapping.yaml", $"orders:\n  columns: {{ {entries} }}");

        Import($"lat,lon,A,B\n48.16,11.54,{cells}", Van, Mapping).ShouldContain(read);
    }

    [Theory]
    [InlineData("https://maps.example/?q=48.16%2C11.54")]
    [InlineData("https://maps.example/place/Shop/@48.1,11.5,17z/data=!3d48.16!4d11.54")]
    [InlineData("https://maps.example/?mlat=48.16&mlon=11.54")]
    public void A_link_to_a_map_gives_the_place_of_its_marker(string link) =>
        Import($"order;location\nA;{link}").ShouldContain("lat: 48.16, lon: 11.54");

    [Theory]
    [InlineData("116/03/05")]
    [InlineData("民國116年3月5日")]
    [InlineData("令和9年3月5日")]
    [InlineData("05.03.2570")]
    [InlineData("۱۴۰۵/۱۲/۱۴")]
    [InlineData("5. 3. 2027.")]
    [InlineData("20270305")]
    public void Dates_of_other_calendars_and_countries_are_read(string date) =>
        Import($"lat,lon,delivery_date\n48.16,11.54,{date}").ShouldContain("2027-03-05");

    [Theory]
    [InlineData("ready_min,due_min", "3,600")]
    [InlineData("from,to", "5:00,14:00")]
    public void An_early_time_that_leaves_no_doubt_is_no_assumption(string titles, string cells)
    {
        Import($"lat,lon,{titles}\n48.16,11.54,{cells}");

        Said.ShouldNotContain("at night");
    }

    [Theory]
    [InlineData("window", "2 to 5", "02:00-05:00", "'2 to 5' is read as at night")]
    [InlineData("window", "9-12 & 2.30-5", "14:30-17:00", "is read as ending after noon")]
    [InlineData("window", "10 to 1\n48.1,11.5,2 to 5", "14:00-17:00", "'10 to 1' is read as ending after noon")]
    [InlineData("service_h", "0.30", "0.3h", "service_h:h-min reads hours and minutes")]
    [InlineData("service", "1.30 hrs", "1.3h", "service:h-min reads hours and minutes")]
    [InlineData("service,unit", "1.30,h", "1.3h", "service:h-min reads hours and minutes")]
    [InlineData("delivery_date", "15/03/70", "1970-03-15", "is read as in the year 1970")]
    public void A_time_with_two_readings_is_named(string title, string cells, string read, string warning)
    {
        Import($"lat,lon,{title}\n48.16,11.54,{cells}").ShouldContain(read);

        Said.ShouldContain(warning);
    }

    [Theory]
    [InlineData("order,place,,weight\n,lat,lon,(kg)")]
    [InlineData("order,place,,kg\n,lat,lon,")]
    public void A_header_of_two_rows_keeps_the_titles_of_both(string header) =>
        Import($"{header}\nA7,48.16,11.54,5").ShouldMatch("name: A7.*kg: 5.*lat: 48.16");

    [Theory]
    [InlineData("Szőke Tóth Szűcs", 1250)]
    [InlineData("Prénom invitéàçù", 1252)]
    [InlineData("Simões Araújo", 1252)]
    [InlineData("Tõnu Jõgi", 1252)]
    public void Hungarian_is_told_from_Western_languages(string text, int page) =>
        CodePageDetector.Detect(CodePagesEncodingProvider.Instance.GetEncoding(page)!.GetBytes(text))!.Number
            .ShouldBe(page);

    [Fact]
    public void A_monthly_cost_is_offered_as_a_share_for_each_day()
    {
        const string Leased = "vehicle,cost_per_month\nvan,900";
        Import("lat,lon\n48.1,11.5", Leased);
        Said.ShouldContain("costPerDay=cost_per_month reads it as the daily cost, if :0.05eur");

        Import("lat,lon\n48.1,11.5", Leased, "--force", "--column", "vehicles.costPerDay=cost_per_month:0.05eur")
            .ShouldContain("costPerDay: 45");
    }

    [Fact]
    public void Comparing_days_confirms_that_a_bare_date_is_the_day_of_delivery() => Do(
        "compare", Save("o.csv", "lat,lon,kg,date\n48.1,11.5,5,2026-03-06\n48.1,11.6,5,2026-03-09"), "--vehicles",
        Save("a.csv", Van), Save("b.csv", Van), "--days", "2", "--effort", "0.01", "--no-assumptions");

    [Theory]
    [InlineData("07:00", true)]
    [InlineData("01:00", false)]
    [InlineData("09:00", false)]
    public void A_time_shortly_before_the_start_is_said_to_mean_the_next_day(string release, bool isSaid)
    {
        string day = Import($"lat,lon,release\n48.16,11.54,{release}");

        Do("validate", Save("dated.yaml", $"{day}\nstart: 2026-03-02T08:00\n"));

        Said.Contains("is before start, so it means the next day", StringComparison.Ordinal).ShouldBe(isSaid);
    }

    [Fact]
    public void A_mapping_shows_the_cells_to_translate_and_the_remarks_that_are_not_read()
    {
        string usual = string.Concat(Enumerable.Range(10, 9).Select(hour => $"48.1,11.5,08:00-{hour}:00,\n"));
        string orders = Save("o.csv", $"lat,lon,window,Notes\n{usual}48.1,11.5,matin,do not ship");

        Try(["validate", orders, "--vehicles", Save("v.csv", Van), .. Mapping]).ShouldBe(ExitCode.Usage);

        File.ReadAllText(Mapping[1]).ShouldMatch("(?s)translate for window: 'matin'.*not read.*'do not ship'.* status");
    }

    [Fact]
    public void A_total_in_any_word_needs_no_second_edit_although_it_counts_a_cancelled_row()
    {
        string orders = "编号,东西,南北,重量,状态\n甲,3,0,10,新\n乙,3,4,20,新\n丙,9,9,40,取消\n合计,,,70,";
        string[] command =
            ["validate", Save("o.csv", orders), "--vehicles", Save("v.csv", "van,x_km,y_km,kg\nV,0,0,99"), .. Mapping];
        Try(command).ShouldBe(ExitCode.Usage);

        FillIn("编号: name", "东西: x:km", "南北: y:km", "重量: kg:0.5kg", "状态: status:取消=skip");
        Do([.. command, "--no-assumptions"]);

        Said.ShouldContain("2 rows of orders");
    }

    [Theory]
    [InlineData("vehicle")]
    [InlineData("remark")]
    public void A_roster_is_told_that_vehicles_have_no_dates(string title)
    {
        string roster = Save("v.csv", $"{title},max_kg,date\nvan,500,2026-03-16\nvan,500,2026-03-17");

        Try(["validate", Save("o.csv", "lat,lon\n48.1,11.5"), "--vehicles", roster]);

        Said.ShouldContain("vehicles have no dates");
    }

    [Theory]
    [InlineData("days\nvan,1-5", "every vehicle works on every date")]
    [InlineData("notes\nvan,Mon-Fri", "every vehicle works on every date")]
    [InlineData("shift\nvan,06:00-12:00\nvan,14:00-20:00", "both periods in its shift")]
    [InlineData("Lease EUR/day\nvan,200", "ignored; --column vehicles.costPerDay=")]
    public void What_is_not_read_of_a_vehicle_gets_its_own_advice(string column, string advice)
    {
        Try(["validate", Save("o.csv", "lat,lon\n48.1,11.5"), "--vehicles", Save("v.csv", $"vehicle,{column}")]);

        Said.ShouldContain(advice);
    }

    [Theory]
    [InlineData("B1", "B2", "name=")]
    [InlineData("05/abr/2027", "06/abr/2027", "date=")]
    [InlineData("15.03.2027 0:00:00", "16.03.2027 0:00:00", "date=")]
    [InlineData("das 08h às 12h", "13h30min às 17h", "window=")]
    [InlineData("8,30", "9,00", "from=")]
    [InlineData("P", "C", "type=[^;]*if :CELL=pickup[^;]*'C'")]
    public void The_field_that_fits_the_cells_is_offered_first(string first, string second, string offer)
    {
        Import($"Údaj;lat;lon\n{first};48.1;11.5\n{second};48.2;11.5");

        Said.ShouldMatch($"ignored; --column {offer}");
    }

    [Fact]
    public void A_column_of_units_under_any_title_is_assumed_and_can_be_confirmed()
    {
        const string Orders = "lat;lon;Gewicht;GewEh\n48,1;11,5;0,250;TO\n48,2;11,5;500;G";
        Import(Orders, Van, Mapping).ShouldMatch("(?s)kg: 250 .*kg: 0.5 ");
        Said.ShouldContain("GewEh: it is read as the units of Gewicht");

        Import(Orders, Van, [.. Mapping, "--force", "--no-assumptions"]).ShouldContain("kg: 250 ");
    }

    [Fact]
    public void A_first_number_beyond_90_degrees_is_the_longitude() =>
        Import("order;location\nA;121.45,31.21", "vehicle\nvan").ShouldContain("lat: 31.21, lon: 121.45");

    [Fact]
    public void A_value_that_only_the_scenario_refuses_ends_in_a_mapping_too()
    {
        Try(["validate", Save("o.csv", "lat,lon\n88.1,11.5"), "--vehicles", Save("v.csv", Van), .. Mapping]);

        Said.ShouldContain("written; fill it in");
    }

    [Fact]
    public void A_mapping_can_name_a_code_page_of_DOS()
    {
        File.WriteAllBytes(PathOf("o.csv"), [.. "lat,lon,customer\n48.1,11.5,Dvo"u8, 0xFD, 0xA0, .. "k"u8]);
        Save("mapping.yaml", "orders:\n  encoding: cp852");

        Do(["validate", PathOf("o.csv"), "--vehicles", Save("v.csv", Van), .. Mapping]);

        Said.ShouldContain("Dvořák");
    }

    [Fact]
    public void A_fixed_cost_per_day_is_a_daily_cost() =>
        Import("lat,lon\n48.1,11.5", "vehicle,Fixed cost per day\nvan,100").ShouldContain("costPerDay: 100");

    [Fact]
    public void A_field_without_effect_is_reported_at_its_row()
    {
        Do("validate", Save("o.csv", "lat,lon\n48.1,11.5"), "--vehicles", Save("v.csv", "vehicle,gvw\nvan,3.5 t"));

        Said.ShouldContain("v.csv:2:1: vehicles[0].tonnes");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_refusal_ends_in_one_mapping_for_all_tables_whose_questions_stay_open_until_it_is_edited()
    {
        string[] command =
        [
            "run", InChinese("o.csv", "订单编号,东西方向,南北方向,订单状态\n甲,3,0,待配送\n乙,3,4,待配送\n丙,9,9,已取消"),
            "--vehicles", InChinese("v.csv", "车牌,东,北\n货车,0,0"),
            "--from-plan", InChinese("p.csv", "车,单\n货车,乙\n货车,甲"), "--as-is", "--host=sequential",
        ];
        Try(command).ShouldBe(ExitCode.Usage);
        Said.ShouldMatch("(?s)orders:.*订单状态: todo +# cells: '待配送', '已取消'.* status.*vehicles:.*plan:");
        Try([.. command, .. Mapping]).ShouldBe(ExitCode.Usage);
        Try([.. command, .. Mapping]).ShouldBe(ExitCode.Usage);

        FillIn("订单编号: name", "东西方向: x:km", "南北方向: y:km", "订单状态: status:已取消=skip");
        FillIn("车牌: name", "东: x:km", "北: y:km", "车: vehicle", "单: order");
        Do([.. command, .. Mapping, "--no-assumptions"]);

        Sheet("what order")[1..3].ShouldBe(["visit 乙", "visit 甲"]);
        Do("replay", "last", "--verify");
    }

    [Fact]
    public void A_table_without_places_can_be_filled_in_as_outcomes_of_models()
    {
        string[] command = ["validate", Outcomes("模型,题号,结果", "对", "错"), .. Mapping];
        Try(command).ShouldBe(ExitCode.Usage);

        FillIn("模型: model", "题号: task", "结果: right:对=1:错=0");
        Do(command);

        Said.ShouldContain("2 models and 20 tasks");
    }

    [Fact]
    public void The_only_column_of_scores_beside_models_and_tasks_is_assumed_to_say_what_is_right()
    {
        Do("validate", Outcomes("model,example_id,pass1", "1", "0"));

        Said.ShouldContain("warning: pass1: it is read as right or wrong");
    }

    private string Outcomes(string titles, string right, string wrong) => Save("scores.csv", titles + string.Concat(
        Enumerable.Range(0, 40).Select(i => $"\nm{i % 2},t{i / 2},{(i % 3 > 0 ? right : wrong)}")));

    private string InChinese(string name, string text)
    {
        File.WriteAllBytes(PathOf(name), CodePagesEncodingProvider.Instance.GetEncoding(936)!.GetBytes(text));
        return PathOf(name);
    }

    private void FillIn(params string[] lines) => Save("mapping.yaml", lines.Aggregate(
        File.ReadAllText(Mapping[1]), (text, line) => Regex.Replace(text, $@" {line.Split(':')[0]}: \S+", " " + line)));

    private string Import(string orders, string vehicles = Van, params string[] options)
    {
        string day = PathOf("day.yaml");
        Do(["import", Save("o.csv", orders), "--vehicles", Save("v.csv", vehicles), "--out", day, .. options]);
        return File.ReadAllText(day);
    }
}

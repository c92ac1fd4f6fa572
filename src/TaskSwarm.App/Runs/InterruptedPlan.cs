using TaskSwarm.App.Output;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Export;

namespace TaskSwarm.App.Runs;

/// <summary>Saves the best plan of an interrupted planning, for <c>--from-plan</c>.</summary>
internal static class InterruptedPlan
{
    /// <summary>Writes <c>NAME-plan.csv</c>, with a number if that exists, and returns it; null on failure.</summary>
    public static string? Save(Terminal terminal, PlanningProgress planning, string name)
    {
        List<string> rows = [CsvWriter.Line("vehicle", "tour", "what", "order")];
        foreach ((string vehicle, IReadOnlyList<Stop> stops) in planning.Best())
        {
            int tour = 1;
            foreach (Stop stop in stops)
            {
                if (stop.Kind == StopKind.Reload)
                {
                    tour++;
                    continue;
                }

                string what = "delivery";
                if (stop.Kind == StopKind.Pickup || stop.Request.IsReturn)
                {
                    what = "pickup";
                }
                else if (stop.Kind == StopKind.Collection)
                {
                    what = "visit";
                }

                rows.Add(CsvWriter.Line(vehicle, tour, what, stop.Request.Name));
            }
        }

        string file = OutputFile.FreeName(name + "-plan", ".csv", Path.Exists);
        string lacks = planning.Unplaced == 0 ? "" : $"leaves out {Readable.Of(planning.Unplaced, "order")} and ";
        return OutputFile.Report(
            terminal, file, OutputFile.WriteText(file, string.Concat(rows)),
            $"the best plan so far, for --from-plan; it {lacks}costs {Readable.Digits(planning.Cost)}") == ExitCode.Done
            ? file
            : null;
    }
}

// A solver for the dynamic track of the EURO Meets NeurIPS 2022 competition, whose controller starts it:
//   python3 controller.py --instance FILE --instance_seed SEED -- dotnet DispatchWaves.dll [--effort X]
// Each hour orders arrive. TaskSwarm's sampled futures decide which of the open ones leave now, and on which routes.
using System.Globalization;
using DispatchWaves;

const string Usage = """
    usage: DispatchWaves [--effort X]

    Speaks the protocol of the controller of EURO Meets NeurIPS 2022 on standard input and output.
      --effort X   scales the work for each wave (default: 1)
    """;

// A wave that may take fewer seconds than this gets a share of the effort.
const double SecondsForFullEffort = 60;
const double MaxEffort = 1000;

if (args is ["--help" or "-h"])
{
    Console.WriteLine(Usage);
    return 0;
}

double effort = 1;
bool isUnderstood = args is []
    || (args is ["--effort", var text] && double.TryParse(text, CultureInfo.InvariantCulture, out effort));
if (!isUnderstood || effort is not (> 0 and <= MaxEffort))
{
    Console.Error.WriteLine($"error: found {string.Join(' ', args)}, expected --effort with a number above 0, "
        + $"up to {MaxEffort}\n{Usage}");
    return 2;
}

try
{
    var controller = new Controller(Console.In, Console.Out);
    (Wave? wave, Day day) = controller.Reset();
    var dispatcher = new WaveDispatcher(day, effort * Math.Min(1, day.SecondsForWave / SecondsForFullEffort));
    for (int number = 1; wave is not null; number++)
    {
        TimeSpan before = Environment.CpuUsage.TotalTime;
        int[][] routes = dispatcher.RoutesFor(wave);
        double seconds = (Environment.CpuUsage.TotalTime - before).TotalSeconds;
        Console.Error.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"wave {number}: {routes.Sum(route => route.Length)} of {wave.Ids.Length - 1} open orders leave on "
            + $"{routes.Length} routes; {seconds:0.0} s of processor time"));
        wave = controller.Step(routes);
    }

    return 0;
}
catch (InvalidDataException e)
{
    Console.Error.WriteLine($"error: {e.Message}");
    return 1;
}

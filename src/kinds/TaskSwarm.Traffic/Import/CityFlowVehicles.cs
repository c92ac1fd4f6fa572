using System.Text;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Traffic.Driving;
using static System.FormattableString;

namespace TaskSwarm.Traffic.Import;

/// <summary>The flows of CityFlow as the sections <c>types</c> and <c>vehicles</c>.</summary>
internal sealed class CityFlowVehicles
{
    private const double Hour = 3600;

    private readonly OrderedDictionary<string, string> _types = [];
    private readonly List<Flow> _flows = [];
    private readonly CityFlowNetwork _network;

    public CityFlowVehicles(IReadOnlyList<Flow> flows, CityFlowNetwork network, ImportNotes notes)
    {
        _network = network;
        foreach (Flow flow in flows)
        {
            if (flow.End != Flow.Endless && flow.End < flow.Start)
            {
                notes.Add("left out, as in CityFlow, flows that end before they or the run begin", flow.Field);
            }
            else if (!network.CanDrive(flow))
            {
                notes.Add("left out, as in CityFlow, flows whose route has no way through the network", flow.Field);
            }
            else
            {
                _flows.Add(flow);
                string number = _types.Count == 0 ? "" : Invariant($"-{_types.Count + 1}");
                _types.TryAdd(flow.Type, VehicleType.Car + number);
            }
        }

        double first = _flows.Select(flow => flow.Start).DefaultIfEmpty().Min();
        Hours = first < Hour ? 1 : (int)Math.Ceiling(first / Hour) + 1;
        double last = _flows.Select(flow => Math.Max(flow.Start, flow.End)).DefaultIfEmpty().Max();
        if (last > Hours * Hour)
        {
            notes.Add(Invariant($"the run lasts {Hours}h, but vehicles start until {last}s: see duration"));
        }
    }

    /// <summary>Length of the run, which CityFlow's files lack: at least an hour from the first vehicle.
    /// </summary>
    public int Hours { get; }

    public void Write(StringBuilder yaml)
    {
        yaml.Append("types:\n");
        foreach ((string fields, string name) in _types)
        {
            yaml.Append(Invariant($"  - {{ name: {name}, {fields} }}\n"));
        }

        yaml.Append("vehicles:\n");
        foreach (Flow flow in _flows)
        {
            yaml.Append("  - { ").Append(_types[flow.Type] == VehicleType.Car ? "" : $"type: {_types[flow.Type]}, ");
            yaml.Append("route: ").Append(ImportText.List(flow.Route.Select(_network.NameOf)));
            yaml.Append(flow.Start > 0 ? $", at: {ImportText.Seconds(flow.Start)}" : "");
            if (flow.End == Flow.Endless || flow.End >= flow.Start + flow.Interval)
            {
                yaml.Append(", every: ").Append(ImportText.Seconds(flow.Interval))
                    .Append(flow.End == Flow.Endless ? "" : $", until: {ImportText.Seconds(flow.End)}");
            }

            yaml.Append(" }\n");
        }
    }
}

using System.Text.Json;
using System.Text.Json.Serialization;

namespace TaskSwarm.Experiments.Comparison;

/// <summary>Keeps a member of an enum by its name, such as <c>completed</c>, as all results files and jobs have it.
/// </summary>
internal sealed class EnumWordConverter<T>()
    : JsonStringEnumConverter<T>(JsonNamingPolicy.CamelCase, allowIntegerValues: false)
    where T : struct, Enum;

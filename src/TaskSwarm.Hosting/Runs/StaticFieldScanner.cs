using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.Hosting.Runs;

/// <summary>Finds the static fields that methods of a user's program read, directly or through calls. Reading all
/// static fields instead would run the initializers of classes that have nothing to do with the run.</summary>
internal sealed class StaticFieldScanner
{
    /// <summary>The last bytes of the instructions whose operand is a field to read or a method to call.</summary>
    private static readonly byte[] Instructions =
    [
        .. new[] { OpCodes.Ldsfld, OpCodes.Ldsflda, OpCodes.Call, OpCodes.Callvirt, OpCodes.Newobj, OpCodes.Ldftn }
            .Select(static code => (byte)code.Value),
    ];

    /// <summary>The tables of fields, methods, references to members, and generic methods (ECMA-335, II.22).</summary>
    private static readonly byte[] Tables = [0x04, 0x06, 0x0A, 0x2B];

    private readonly HashSet<MemberInfo> _found = [];

    /// <summary>The methods that an instance of a type has from the user's program.</summary>
    public static IEnumerable<MethodBase> MethodsOf(Type type)
    {
        for (Type? own = type; own is not null && UserAssemblies.Includes(own.Assembly); own = own.BaseType)
        {
            foreach (MethodInfo method in own.GetMethods(FieldTypeClassifier.Declared).OrderBy(m => m.MetadataToken))
            {
                yield return method;
            }
        }
    }

    /// <summary>The fields that no earlier call has returned, in an order that depends only on the code.</summary>
    public List<FieldInfo> FurtherFieldsOf(IEnumerable<MethodBase> methods)
    {
        List<FieldInfo> fields = [];
        var open = new Queue<MemberInfo>(methods);
        while (open.TryDequeue(out MemberInfo? member))
        {
            if (member.DeclaringType is not Type owner || !_found.Add(member)
                || !UserAssemblies.Includes(owner.Assembly))
            {
                continue;
            }

            // The compiler's own static fields cache lambdas.
            if (member is FieldInfo { IsStatic: true } field && !owner.ContainsGenericParameters
                && !owner.IsDefined(typeof(CompilerGeneratedAttribute)))
            {
                fields.Add(field);
            }

            foreach (MemberInfo used in member is MethodBase method ? UsedBy(method) : [])
            {
                open.Enqueue(used);
            }
        }

        return fields;
    }

    /// <summary>Tries every offset instead of decoding the instructions. A chance match only adds a member.</summary>
    private static List<MemberInfo> UsedBy(MethodBase method)
    {
        // The code of an iterator is in a class of its own.
        List<MemberInfo> used =
            [.. method.GetCustomAttribute<StateMachineAttribute>() is { } its ? MethodsOf(its.StateMachineType) : []];
        byte[] code = method.GetMethodBody()?.GetILAsByteArray() ?? [];
        for (int at = 0; at + sizeof(int) < code.Length; at++)
        {
            if (Instructions.Contains(code[at]) && Tables.Contains(code[at + sizeof(int)])
                && Resolve(method, BitConverter.ToInt32(code, at + 1)) is MemberInfo member)
            {
                used.Add(member);
            }
        }

        return used;
    }

    private static MemberInfo? Resolve(MethodBase method, int token)
    {
        try
        {
            return method.Module.ResolveMember(
                token, method.DeclaringType!.GetGenericArguments(),
                method.IsGenericMethod ? method.GetGenericArguments() : null);
        }
        catch (Exception e) when (e is ArgumentException or BadImageFormatException or IOException or TypeLoadException)
        {
            return null;
        }
    }
}

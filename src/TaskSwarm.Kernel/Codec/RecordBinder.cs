using System.Collections.Immutable;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace TaskSwarm.Kernel.Codec;

/// <summary>Converts a stored value into a type.</summary>
/// <returns>Whether the conversion is exact.</returns>
internal delegate bool Conversion(object? value, Type target, out object? converted);

/// <summary>Creates objects of a current type from the fields that another version stored.</summary>
internal sealed class RecordBinder
{
    private readonly Type _type;
    private readonly RecordLayout? _layout;
    private readonly Member[] _parameters = [];
    private readonly Member[] _others;

    /// <summary>Matches each current field of a type with a stored field.</summary>
    public RecordBinder(TypeShape stored, Type type)
    {
        _type = type;
        if (FieldTypes.KindOf(type) == FieldKind.Object)
        {
            _others = [.. ObjectLayout.AllOf(type).Select(f => Member.Of(stored, f, f.FieldType, f.SetValue))];
            return;
        }

        _layout = RecordLayout.Of(type);
        ParameterInfo[] parameters = _layout.Constructor?.GetParameters() ?? [];
        _parameters =
        [
            .. _layout.Parameters.Select((p, i) => Member.Of(stored, p, p.PropertyType, null, parameters[i])),
        ];
        _others = [.. _layout.Others.Select(p => Member.Of(stored, p, p.PropertyType, p.SetValue))];
    }

    /// <summary>Whether a member has a name, or had it in an earlier version, in which not all private fields
    /// began with an underscore.</summary>
    public static bool HasName(MemberInfo member, string name) =>
        ObjectLayout.NameOf(member) == name || member.Name == "_" + name
        || member.GetCustomAttributes<FormerNameAttribute>().Any(a => a.Name == name);

    /// <summary>Creates an object from the values of the stored fields.</summary>
    /// <returns>The object; null if a value cannot be converted exactly.</returns>
    public object? Bind(object?[] values, Conversion convert)
    {
        object?[] arguments = new object?[_parameters.Length];
        for (int i = 0; i < arguments.Length; i++)
        {
            if (!_parameters[i].TryFind(values, convert, out arguments[i]))
            {
                return null;
            }
        }

        object made = Make(arguments);
        foreach (Member member in _others)
        {
            if (!member.TryFind(values, convert, out object? value))
            {
                return null;
            }

            member.Set!(made, value);
        }

        return made;
    }

    private object Make(object?[] arguments) =>
        _layout is null ? ObjectLayout.Create(_type)
        : _layout.Constructor is not ConstructorInfo constructor ? RuntimeHelpers.GetUninitializedObject(_type)
        : arguments.Length > 0 || _others.Length > 0 ? constructor.Invoke(arguments)
        : RecordTypes.CodecOf(_type).Read(new StateReader(default));

    /// <summary>A field of the object.</summary>
    /// <param name="Index">The index of the stored field; -1 if none was stored.</param>
    /// <param name="Type">Its type.</param>
    /// <param name="Default">Its value if none was stored.</param>
    /// <param name="Set">Assigns it; null for a parameter of the constructor.</param>
    private sealed record Member(int Index, Type Type, object? Default, Action<object, object?>? Set)
    {
        public static Member Of(
            TypeShape stored, MemberInfo member, Type type, Action<object, object?>? set,
            ParameterInfo? parameter = null)
        {
            int index = stored.Fields.ToList().FindIndex(f => HasName(member, f.Name)
                || parameter?.GetCustomAttributes<FormerNameAttribute>().Any(a => a.Name == f.Name) == true);
            return new Member(index, type, DefaultOf(member, type, parameter), set);
        }

        public bool TryFind(object?[] values, Conversion convert, out object? value)
        {
            value = Default;
            return Index < 0 || convert(values[Index], Type, out value);
        }

        /// <summary>The parameter's default; else an empty text or list where null is not allowed.</summary>
        private static object? DefaultOf(MemberInfo member, Type type, ParameterInfo? parameter)
        {
            if (parameter is { HasDefaultValue: true, DefaultValue: object given })
            {
                return type.IsEnum ? Enum.ToObject(type, given) : given;
            }

            var nullability = new NullabilityInfoContext();
            bool mayBeNull = (member is FieldInfo field
                ? nullability.Create(field)
                : nullability.Create((PropertyInfo)member)).ReadState != NullabilityState.NotNull;
            return FieldTypes.IsGeneric(type, typeof(ImmutableArray<>))
                || (!mayBeNull && ValueConversion.IsSequence(type))
                    ? ValueConversion.Sequence([], type)
                : type.IsValueType ? RuntimeHelpers.GetUninitializedObject(type)
                : type == typeof(string) && !mayBeNull ? ""
                : null;
        }
    }
}

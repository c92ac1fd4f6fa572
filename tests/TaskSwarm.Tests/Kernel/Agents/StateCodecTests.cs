using System.Collections.Immutable;
using FsCheck;
using FsCheck.Fluent;
using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.Kernel.Agents;

public sealed class StateCodecTests
{
    /// <summary>One write of each kind with the matching read.</summary>
    private static readonly Gen<(Action<StateWriter> Write, Func<StateReader, object?> Read, object? Value)> Field =
        Gen.OneOf(
            Numbers().Select(v => Make(w => w.Write(v), r => r.ReadInt64(), v)),
            Numbers().Select(v => Make(w => w.Write((ulong)v), r => r.ReadUInt64(), (ulong)v)),
            Numbers().Select(v => Make(w => w.Write((int)v), r => r.ReadInt32(), (int)v)),
            Numbers().Select(v => Make(w => w.Write(v > 0), r => r.ReadBoolean(), v > 0)),
            Doubles().Select(v => Make(w => w.Write(v), r => r.ReadDouble(), v)),
            Numbers().Select(v => Make(w => w.Write(new SimTime(v)), r => r.ReadTime(), new SimTime(v))),
            Numbers().Select(v => Make(w => w.Write(new SimDuration(v)), r => r.ReadDuration(), new SimDuration(v))),
            Numbers().Select(v => Make(w => w.Write(new AgentId((int)v)), r => r.ReadAgentId(), new AgentId((int)v))),
            Doubles().Select(v => Of(new Vec3(v, 1, -v))),
            Doubles().Select(v => Of(Body.At(new Vec3(0, v, 2)))),
            Texts().Select(v => Make(w => w.Write(v), r => r.ReadString(), v)));

    [Property]
    public Property What_is_written_is_read_back_in_the_same_order() => Prop.ForAll(
        Field.ListOf().ToArbitrary(),
        fields =>
        {
            var writer = new StateWriter();
            foreach ((Action<StateWriter> Write, Func<StateReader, object?> Read, object? Value) field in fields)
            {
                field.Write(writer);
            }

            var reader = new StateReader(writer.ToArray());
            foreach ((Action<StateWriter> Write, Func<StateReader, object?> Read, object? Value) field in fields)
            {
                field.Read(reader).ShouldBe(field.Value);
            }

            reader.AtEnd.ShouldBeTrue();
        });

    [Property]
    public Property A_writer_in_pieces_gives_the_same_bytes_and_a_reader_takes_them_cut_anywhere() => Prop.ForAll(
        Field.ListOf().ToArbitrary(),
        Gen.Choose(1, 300).ToArbitrary(),
        Gen.Choose(1, 20).ToArbitrary(),
        (fields, written, read) =>
        {
            (StateWriter one, StateWriter many) = (new(), new() { PieceBytes = written });
            foreach ((Action<StateWriter> Write, Func<StateReader, object?> Read, object? Value) field in fields)
            {
                field.Write(one);
                field.Write(many);
            }

            many.ToArray().AsSpan().SequenceEqual(one.Written.Span).ShouldBeTrue();
            var reader = StateReader.Of(BytePieces.Join(
                one.ToArray().Chunk(read).SelectMany(piece => (ReadOnlyMemory<byte>[])[piece, default])));
            foreach ((Action<StateWriter> Write, Func<StateReader, object?> Read, object? Value) field in fields)
            {
                field.Read(reader).ShouldBe(field.Value);
            }

            reader.AtEnd.ShouldBeTrue();
        });

    [Fact]
    public void Arrays_longer_than_a_piece_are_read_back()
    {
        float[] weights = [.. Enumerable.Range(0, 40_000).Select(i => i / 7f)];
        byte[] bytes = [.. weights.Select(w => (byte)w)];
        var writer = new StateWriter { PieceBytes = 1001 };
        writer.Write(ImmutableArray.Create(weights));
        writer.Write(bytes.AsSpan());

        var reader = StateReader.Of(writer.Content);

        reader.ReadSingles().SequenceEqual(weights).ShouldBeTrue();
        reader.ReadBytes().SequenceEqual(bytes).ShouldBeTrue();
    }

    [Fact]
    public void A_state_of_more_than_4_GB_is_written_and_read_in_pieces()
    {
        ReadOnlyMemory<byte> megabyte = new byte[1 << 20];
        var writer = new StateWriter();
        writer.WriteSequence(BytePieces.Join(Enumerable.Repeat(megabyte, 5000)));
        writer.Write("last");

        var reader = StateReader.Of(writer.Content);

        reader.ReadSequence().Length.ShouldBe(5000L << 20);
        reader.ReadString().ShouldBe("last");
    }

    [Property]
    public Property State_cut_off_anywhere_is_an_error_that_names_the_byte() => Prop.ForAll(
        Field.NonEmptyListOf().ToArbitrary(),
        Gen.Choose(0, 1_000_000).ToArbitrary(),
        (fields, cut) =>
        {
            var writer = new StateWriter();
            foreach ((Action<StateWriter> Write, Func<StateReader, object?> Read, object? Value) field in fields)
            {
                field.Write(writer);
            }

            byte[] whole = writer.ToArray();
            var reader = new StateReader(whole.AsMemory(0, cut % whole.Length));
            Should.Throw<InvalidOperationException>(() =>
            {
                foreach ((Action<StateWriter> Write, Func<StateReader, object?> Read, object? Value) field in fields)
                {
                    field.Read(reader);
                }
            }).Message.ShouldContain("ends at byte");
        });

    [Fact]
    public void Lists_keep_their_order_and_may_be_empty()
    {
        var writer = new StateWriter();
        FieldCodec<IReadOnlyList<string>>.Write(writer, ["b", "a"]);
        FieldCodec<IReadOnlyList<string>>.Write(writer, []);
        var reader = new StateReader(writer.ToArray());
        reader.ReadList(static r => r.ReadString()).ShouldBe(["b", "a"]);
        reader.ReadList(static r => r.ReadString()).ShouldBeEmpty();
        reader.AtEnd.ShouldBeTrue();
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(int.MinValue)]
    public void A_list_with_a_negative_count_is_the_reader_and_writer_disagreeing(int count)
    {
        var writer = new StateWriter();
        writer.Write(count);
        Should.Throw<InvalidOperationException>(
            () => new StateReader(writer.ToArray()).ReadList(static r => r.ReadInt32()));
    }

    [Fact]
    public void A_list_that_claims_more_items_than_bytes_reserves_no_memory_for_them()
    {
        var writer = new StateWriter();
        writer.Write(int.MaxValue);
        Should.Throw<InvalidOperationException>(
            () => new StateReader(writer.ToArray()).ReadList(static r => r.ReadInt32()));
    }

    [Fact]
    public void A_task_survives_the_codec_with_every_field()
    {
        var task = new TaskSpec(new TaskId(3), "job-3")
        {
            Skills = ["weld", "lift"],
            IsTeamwork = true,
            Demand = new Demand(1, 2, 3, 4),
            Duration = SimDuration.FromMillis(5),
            Work = 6.5,
            Release = new SimTime(7),
            Due = new SimTime(8),
            Deadline = new SimTime(9),
            WindowStart = new SimTime(10),
            WindowEnd = new SimTime(11),
            Locations = [new Vec3(1, 2, 3), new Vec3(4, 5, 6)],
            After = [new TaskId(1), new TaskId(2)],
            Priority = 12,
            Value = 13.5,
            Parts = (2, 14),
        };
        foreach (System.Reflection.PropertyInfo property in typeof(TaskSpec).GetProperties())
        {
            property.GetValue(task).ShouldNotBe(
                property.GetValue(new TaskSpec(default, "")), $"{property.Name} must differ from its default");
        }

        var writer = new StateWriter();
        FieldCodec<TaskSpec>.Write(writer, task);
        var reader = new StateReader(writer.ToArray());
        TaskSpec again = FieldCodec<TaskSpec>.Read(reader);
        reader.AtEnd.ShouldBeTrue();
        DeepState.Differences(task, again).ShouldBeEmpty();
    }

    private static (Action<StateWriter> Write, Func<StateReader, object?> Read, object? Value) Of<T>(T value) =>
        Make(w => FieldCodec<T>.Write(w, value), r => FieldCodec<T>.Read(r), value);

    private static Gen<long> Numbers() => Gen.Choose(int.MinValue, int.MaxValue).Select(i => i * 4_000_000_000L);

    private static Gen<double> Doubles() => Gen.Elements(
        0.0, -0.0, 1.5, -1e300, double.Epsilon, double.MaxValue, double.PositiveInfinity, double.NaN);

    private static Gen<string?> Texts() => Gen.Elements(null, "", "drone-07", "Größe", "\ud83d\ude81", "a\0b");

    private static (Action<StateWriter> Write, Func<StateReader, object?> Read, object? Value) Make(
        Action<StateWriter> write, Func<StateReader, object?> read, object? value) => (write, read, value);
}

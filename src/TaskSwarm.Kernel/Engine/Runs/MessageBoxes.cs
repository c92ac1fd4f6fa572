using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Events;

namespace TaskSwarm.Kernel.Runs;

/// <summary>
/// A pool of boxes for messages that are structs, so that sending allocates nothing in steady state. Each region has
/// its own, to avoid false sharing.
/// </summary>
internal sealed class MessageBoxes
{
    private Shelf[] _shelves = [];

    /// <summary>A message that outlives the window, after which the box of a structure is reused.</summary>
    public static IMessage Keep(IMessage message) => (IMessage)RuntimeHelpers.GetObjectValue(message);

    public IMessage Box<TMessage>(in TMessage message)
        where TMessage : struct, IMessage => ((Shelf<TMessage>)ShelfOf(typeof(TMessage))).Box(message);

    /// <summary>A copy of a message; a message that is an object is not copied.</summary>
    public IMessage CopyOf(IMessage message) =>
        message is ValueType ? ShelfOf(message.GetType()).CopyOf(message) : message;

    /// <summary>A box with a message until <see cref="Rewind"/>. These boxes lie in memory in the order of the calls,
    /// in which another processor then reads them.</summary>
    public IMessage LineUp<TMessage>(in TMessage message)
        where TMessage : struct, IMessage => ((Shelf<TMessage>)ShelfOf(typeof(TMessage))).LineUp(message);

    /// <summary>Reuses all boxes that were lined up.</summary>
    public void Rewind()
    {
        foreach (Shelf shelf in _shelves)
        {
            shelf.Rewind();
        }
    }

    /// <summary>Takes back the box of a message that nobody uses any longer.</summary>
    public void Return(IMessage message)
    {
        if (message is ValueType)
        {
            ShelfOf(message.GetType()).Return(message);
        }
    }

    /// <summary>Leaves all free boxes to the garbage collector.</summary>
    public void Clear() => _shelves = [];

    private Shelf ShelfOf(Type type)
    {
        foreach (Shelf shelf in _shelves)
        {
            if (ReferenceEquals(shelf.Type, type))
            {
                return shelf;
            }
        }

        var added = (Shelf)Activator.CreateInstance(typeof(Shelf<>).MakeGenericType(type))!;
        _shelves = [.. _shelves, added];
        return added;
    }

    /// <summary>The free boxes of one type.</summary>
    private abstract class Shelf(Type type)
    {
        /// <summary>Boxes kept of each type; more are left to the garbage collector.</summary>
        private const int MaxBoxes = 1 << 20;

        /// <summary>Prefetch distance, in boxes: a free box is rarely still in the cache.</summary>
        private const int Ahead = 8;

        private object[] _boxes = new object[64];
        private int _count;
        private int _linedUp;

        public Type Type => type;

        public abstract IMessage CopyOf(IMessage message);

        public void Rewind() => _linedUp = 0;

        public void Return(object box)
        {
            if (_count == _boxes.Length && _count < MaxBoxes)
            {
                Array.Resize(ref _boxes, _count * 2);
            }

            if (_count < _boxes.Length)
            {
                _boxes[_count++] = box;
            }
        }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        protected object? Take()
        {
            if (_count == 0)
            {
                return null;
            }

            ProcessorCache.ReadObject(_boxes[Math.Max(0, _count - Ahead)], 24);
            return _boxes[--_count];
        }

        protected object? TakeNext() => _linedUp == _count ? null : _boxes[_linedUp++];

        protected void AddNext(object box)
        {
            Return(box);
            _linedUp = _count;
        }
    }

    private sealed class Shelf<TMessage>() : Shelf(typeof(TMessage))
        where TMessage : struct, IMessage
    {
        public IMessage Box(in TMessage message)
        {
            if (Take() is not object box)
            {
                return message;
            }

            Unsafe.Unbox<TMessage>(box) = message;
            return Unsafe.As<IMessage>(box);
        }

        public override IMessage CopyOf(IMessage message) => Box(Unsafe.Unbox<TMessage>(message));

        public IMessage LineUp(in TMessage message)
        {
            if (TakeNext() is object box)
            {
                Unsafe.Unbox<TMessage>(box) = message;
                return Unsafe.As<IMessage>(box);
            }

            IMessage added = message;
            AddNext(added);
            return added;
        }
    }
}
